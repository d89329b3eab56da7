//! Real scratch files with a small batch and injectable faults.

use std::collections::BTreeSet;
use std::io;
use std::path::Path;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use voting_cluster::scratch::ScratchFile;
use voting_core::seams::Scratch;
use voting_core::seams::scratch::Record;

/// So small that the elections of tests spill.
pub(crate) const BATCH: usize = 16;

#[derive(Debug, Default)]
pub(crate) struct FaultyScratch {
    files: ScratchFile,
    /// How long each write takes.
    delay: Duration,
    /// Writes hang while a test holds this.
    pub(crate) stall: tokio::sync::Mutex<()>,
    pub(crate) is_unreadable: AtomicBool,
    pub(crate) largest_write: AtomicUsize,
    pub(crate) written: AtomicUsize,
    tables: Mutex<BTreeSet<u32>>,
}

impl FaultyScratch {
    /// Writes fail while the folder is missing.
    pub(crate) fn within(folder: &Path, delay: Duration) -> Arc<Self> {
        Arc::new(Self { files: ScratchFile::within(folder), delay, ..Self::default() })
    }

    /// The number of tables that were written and not discarded.
    pub(crate) fn tables(&self) -> usize {
        self.tables.lock().unwrap().len()
    }

    fn check_readable(&self) -> io::Result<()> {
        if self.is_unreadable.load(Ordering::SeqCst) { Err(io::Error::other("input/output error")) } else { Ok(()) }
    }
}

impl Scratch for FaultyScratch {
    fn batch(&self) -> usize {
        BATCH
    }

    fn get(&self, table: u32, key: &[u8]) -> io::Result<Option<Vec<u8>>> {
        self.check_readable().and_then(|()| self.files.get(table, key))
    }

    fn put(&self, table: u32, records: &mut dyn Iterator<Item = Record>) -> io::Result<()> {
        drop(self.stall.blocking_lock());
        std::thread::sleep(self.delay);
        let records: Vec<_> = records.collect();
        self.largest_write.fetch_max(records.len(), Ordering::SeqCst);
        self.written.fetch_add(records.len(), Ordering::SeqCst);
        self.files.put(table, &mut records.into_iter())?;
        self.tables.lock().unwrap().insert(table);
        Ok(())
    }

    fn scan(&self, table: u32, from: &[u8], most: usize) -> io::Result<Vec<Record>> {
        self.check_readable().and_then(|()| self.files.scan(table, from, most))
    }

    fn copy(&self, from: u32, to: u32) -> io::Result<()> {
        self.files.copy(from, to)
    }

    fn discard(&self, table: u32) {
        self.tables.lock().unwrap().remove(&table);
        self.files.discard(table);
    }
}
