//! An in-memory scratch disk with a configurable batch size and capacity.

use std::collections::BTreeMap;
use std::io;
use std::panic::RefUnwindSafe;
use std::sync::atomic::{AtomicUsize, Ordering};

use parking_lot::Mutex;

use crate::seams::Scratch;
use crate::seams::scratch::Record;

type Tables = BTreeMap<u32, BTreeMap<Vec<u8>, Vec<u8>>>;

/// Tables in memory.
#[derive(Debug)]
pub struct MemoryScratch {
    batch: usize,
    /// Records that may still be written.
    room: AtomicUsize,
    tables: Mutex<Tables>,
}

// Callers may use it across `catch_unwind`, which `parking_lot` locks alone would forbid.
impl RefUnwindSafe for MemoryScratch {}

impl MemoryScratch {
    /// Creates an unlimited disk with this batch size.
    #[must_use]
    pub const fn new(batch: usize) -> Self {
        Self::with_room(batch, usize::MAX)
    }

    /// Creates a disk that is full after `records` writes.
    #[must_use]
    pub const fn with_room(batch: usize, records: usize) -> Self {
        Self { batch, room: AtomicUsize::new(records), tables: Mutex::new(BTreeMap::new()) }
    }

    /// Records written so far, in all tables.
    #[must_use]
    pub fn len(&self) -> usize {
        self.tables.lock().values().map(BTreeMap::len).sum()
    }

    /// Whether nothing was written yet.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }
}

impl Scratch for MemoryScratch {
    fn batch(&self) -> usize {
        self.batch
    }

    fn get(&self, table: u32, key: &[u8]) -> io::Result<Option<Vec<u8>>> {
        Ok(self.tables.lock().get(&table).and_then(|table| table.get(key).cloned()))
    }

    fn put(&self, table: u32, records: &mut dyn Iterator<Item = Record>) -> io::Result<()> {
        for (key, value) in records {
            let taken = self.room.try_update(Ordering::Relaxed, Ordering::Relaxed, |room| room.checked_sub(1));
            taken.map_err(|_| io::Error::from(io::ErrorKind::StorageFull))?;
            self.tables.lock().entry(table).or_default().insert(key, value);
        }
        Ok(())
    }

    fn scan(&self, table: u32, from: &[u8], most: usize) -> io::Result<Vec<Record>> {
        let copied = |(key, value): (&Vec<u8>, &Vec<u8>)| (key.clone(), value.clone());
        Ok(match self.tables.lock().get(&table) {
            Some(table) => table.range(from.to_vec()..).take(most).map(copied).collect(),
            None => Vec::new(),
        })
    }
}
