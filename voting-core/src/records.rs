//! An ordered map whose records can move from memory to a [`Scratch`] disk or to an archive.

mod finished;

use std::cmp::Ordering;
use std::io;
use std::sync::atomic::{self, AtomicU32};
use std::sync::{Arc, OnceLock};

use borsh::BorshDeserialize;
use imbl::OrdMap;

use crate::codec::encode;
use crate::paged::{Index, Pages, Reader, Storable};
use crate::seams::Scratch;
use finished::{FinishedRecords, Storage};

/// Number of records per disk read during a full scan.
const SCAN_BATCH_RECORDS: usize = 1_024;

/// The scratch disk of one verification, with its first error.
#[derive(Debug, Clone)]
pub(crate) struct Disk(Arc<DiskState>);

#[derive(Debug)]
struct DiskState {
    scratch: Arc<dyn Scratch>,
    tables: AtomicU32,
    fault: OnceLock<String>,
}

impl Disk {
    pub(crate) fn new(scratch: Arc<dyn Scratch>) -> Self {
        Self(Arc::new(DiskState { scratch, tables: AtomicU32::new(0), fault: OnceLock::new() }))
    }

    /// The first I/O error. After it, records appear to be missing, so every result based on them must be discarded.
    pub(crate) fn fault(&self) -> Option<&str> {
        self.0.fault.get().map(String::as_str)
    }

    fn access<T: Default>(&self, work: impl FnOnce(&dyn Scratch) -> io::Result<T>) -> T {
        if self.0.fault.get().is_some() {
            return T::default();
        }
        work(self.0.scratch.as_ref()).unwrap_or_else(|error| {
            self.0.fault.get_or_init(|| error.to_string());
            T::default()
        })
    }
}

/// A table on a disk.
#[derive(Debug, Clone)]
struct Table {
    disk: Disk,
    number: u32,
}

/// An ordered map. Keys must sort like their encodings. Cloning is O(1).
///
/// Clones share their table on a [`Disk`]. After one clone calls [`Records::settle`], the others must not be used.
#[derive(Debug, Clone)]
pub(crate) struct Records<K: Ord, V> {
    /// Recent writes, which take precedence over settled records.
    recent: OrdMap<K, V>,
    settled: Option<SettledRecords<K, V>>,
    len: u64,
}

/// The storage of all records that are not recent.
#[derive(Debug, Clone)]
enum SettledRecords<K: Ord, V> {
    Scratch(Table),
    Finished(FinishedRecords<K, V>),
}

impl<K: Ord, V> Default for Records<K, V> {
    fn default() -> Self {
        Self { recent: OrdMap::new(), settled: None, len: 0 }
    }
}

impl<K: Storable + Ord, V: Storable> Records<K, V> {
    /// The records of a table in an archive.
    pub(crate) fn archived(index: Index<K>, reader: &Reader) -> Self {
        let pages = Pages::new(index, reader);
        Self {
            recent: OrdMap::new(),
            len: pages.len(),
            settled: Some(SettledRecords::Finished(FinishedRecords::new(Storage::Archive(pages)))),
        }
    }

    pub(crate) const fn len(&self) -> u64 {
        self.len
    }

    pub(crate) const fn is_empty(&self) -> bool {
        self.len == 0
    }

    pub(crate) fn get(&self, key: &K) -> Option<V> {
        self.recent.get(key).cloned().or_else(|| self.settled.as_ref()?.get(key))
    }

    pub(crate) fn contains(&self, key: &K) -> bool {
        self.recent.contains_key(key) || self.settled.as_ref().is_some_and(|settled| settled.get(key).is_some())
    }

    /// False only if no key begins with the same four bytes. Reads no disk.
    pub(crate) fn may_contain(&self, key: &K) -> bool {
        self.pages().is_none_or(|pages| pages.may_contain(key))
    }

    /// Inserts a record unless the key exists. Returns whether it was inserted.
    #[must_use]
    pub(crate) fn add(&mut self, key: K, value: V) -> bool {
        let is_new = !self.contains(&key);
        if is_new {
            self.add_new(key, value);
        }
        is_new
    }

    /// Inserts a record. The key must not exist.
    pub(crate) fn add_new(&mut self, key: K, value: V) {
        debug_assert!(!self.contains(&key), "there is no record yet");
        self.recent.insert(key, value);
        self.len += 1;
    }

    /// Overwrites a record. The key must exist.
    pub(crate) fn replace(&mut self, key: K, value: V) {
        debug_assert!(self.contains(&key), "there is a record to replace");
        self.recent.insert(key, value);
    }

    /// Returns the first record at or after `key`.
    pub(crate) fn first_from(&self, key: &K) -> Option<(K, V)> {
        let recent = first_in(&self.recent, key);
        let settled = self.settled.as_ref().and_then(|settled| settled.first_from(key));
        match (recent, settled) {
            (Some(recent), Some(settled)) => Some(if settled.0 < recent.0 { settled } else { recent }),
            (recent, settled) => recent.or(settled),
        }
    }

    /// Every record, in the order of the keys.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (K, V)> + use<K, V> {
        let mut recent = self.recent.clone().into_iter().peekable();
        let settled = self.settled.clone().into_iter().flat_map(|settled| settled.iter());
        let mut settled = settled.peekable();
        std::iter::from_fn(move || {
            let order = match (settled.peek(), recent.peek()) {
                (Some((older, _)), Some((latest, _))) => older.cmp(latest),
                (Some(_), None) => Ordering::Less,
                (None, _) => Ordering::Greater,
            };
            match order {
                Ordering::Less => return settled.next(),
                Ordering::Equal => drop(settled.next()), // replaced by the recent one
                Ordering::Greater => {}
            }
            recent.next()
        })
    }

    /// Moves the recent records to the disk once they fill a batch.
    pub(crate) fn settle(&mut self, disk: &Disk) {
        if self.recent.len() < disk.0.scratch.batch() {
            return;
        }
        let new =
            || SettledRecords::Scratch(Table { disk: disk.clone(), number: disk.0.tables.fetch_add(1, atomic::Ordering::Relaxed) });
        let SettledRecords::Scratch(table) = self.settled.get_or_insert_with(new) else { return };
        let recent = std::mem::take(&mut self.recent);
        let mut records = recent.iter().map(|(key, value)| (encode(key), encode(value)));
        table.disk.access(|scratch| scratch.put(table.number, &mut records));
    }

    /// Marks the records as complete, so that an archive can replace them. Records on a scratch disk stay there.
    pub(crate) fn finish(&mut self) {
        self.settled.get_or_insert_with(|| {
            SettledRecords::Finished(FinishedRecords::new(Storage::Memory(std::mem::take(&mut self.recent))))
        });
    }

    /// Switches this map, and all clones made since [`Records::finish`], to an archive with the same records.
    pub(crate) fn read_from(&self, archived: &Self) {
        if let (Some(SettledRecords::Finished(finished)), Some(pages)) = (&self.settled, archived.pages()) {
            finished.move_to(Storage::Archive(pages));
        }
    }

    pub(crate) fn is_archived(&self) -> bool {
        self.pages().is_some()
    }

    fn pages(&self) -> Option<Pages<K, V>> {
        let Some(SettledRecords::Finished(finished)) = &self.settled else { return None };
        let Storage::Archive(pages) = finished.storage() else { return None };
        Some(pages)
    }
}

impl<K: Storable + Ord, V: Storable> SettledRecords<K, V> {
    fn get(&self, key: &K) -> Option<V> {
        match self {
            Self::Scratch(table) => table.get(key),
            Self::Finished(finished) => finished.get(key),
        }
    }

    fn first_from(&self, key: &K) -> Option<(K, V)> {
        match self {
            Self::Scratch(table) => table.scan(encode(key), 1).next(),
            Self::Finished(finished) => finished.first_from(key),
        }
    }

    fn iter(&self) -> Box<dyn Iterator<Item = (K, V)>> {
        match self {
            Self::Scratch(table) => Box::new(table.scan(Vec::new(), SCAN_BATCH_RECORDS)),
            Self::Finished(finished) => finished.iter(),
        }
    }
}

fn first_in<K: Storable + Ord, V: Storable>(records: &OrdMap<K, V>, from: &K) -> Option<(K, V)> {
    records.range(from.clone()..).next().map(|(key, value)| (key.clone(), value.clone()))
}

impl Table {
    fn get<K: Storable, V: Storable>(&self, key: &K) -> Option<V> {
        self.disk.access(|scratch| scratch.get(self.number, &encode(key))?.map(|value| decode(&value)).transpose())
    }

    /// Iterates over the records at or after `from`, reading them in batches.
    fn scan<K: Storable, V: Storable>(&self, from: Vec<u8>, batch_len: usize) -> impl Iterator<Item = (K, V)> + use<K, V> {
        let (disk, number) = (self.disk.clone(), self.number);
        let mut next = Some(from);
        let records = std::iter::from_fn(move || {
            let from = next.take()?;
            let found = disk.access(|scratch| {
                let found = scratch.scan(number, &from, batch_len)?;
                next = found.last().filter(|_| found.len() == batch_len).map(|(key, _)| [key.as_slice(), &[0]].concat());
                found.iter().map(|(key, value)| Ok((decode(key)?, decode(value)?))).collect::<io::Result<Vec<_>>>()
            });
            Some(found)
        });
        records.flatten()
    }
}

fn decode<T: BorshDeserialize>(bytes: &[u8]) -> io::Result<T> {
    T::try_from_slice(bytes)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use proptest::prelude::*;

    use super::*;
    use crate::ids::BallotHash;
    use crate::testing::MemoryScratch;

    /// Draws from a small set of keys, so that keys repeat.
    fn key(number: u8) -> BallotHash {
        let mut key = BallotHash([number % 3; 32]);
        key.0[7] = number;
        key
    }

    #[derive(Debug, Clone, Copy)]
    enum Step {
        Put(u8, u32),
        Settle,
    }

    fn step() -> impl Strategy<Value = Step> {
        prop_oneof![4 => (0u8..40, any::<u32>()).prop_map(|(key, value)| Step::Put(key, value)), 1 => Just(Step::Settle)]
    }

    proptest! {
        #[test]
        fn records_are_the_same_wherever_they_are(steps in prop::collection::vec(step(), 0..120), batch in 1usize..20) {
            let scratch = Arc::new(MemoryScratch::new(batch));
            let disk = Disk::new(Arc::<MemoryScratch>::clone(&scratch));
            let (mut records, mut model) = (Records::default(), BTreeMap::new());
            for step in steps {
                match step {
                    Step::Put(number, value) => {
                        let is_new = records.add(key(number), value);
                        prop_assert_eq!(is_new, model.insert(key(number), value).is_none());
                        if !is_new {
                            records.replace(key(number), value);
                        }
                    }
                    Step::Settle => {
                        let many = records.recent.len() >= batch;
                        records.settle(&disk);
                        prop_assert!(records.recent.len() < batch && (!many || !scratch.is_empty()));
                    }
                }
            }
            prop_assert_eq!((records.len(), records.is_empty()), (model.len() as u64, model.is_empty()));
            prop_assert_eq!(records.iter().collect::<Vec<_>>(), model.clone().into_iter().collect::<Vec<_>>());
            for number in 0..40 {
                prop_assert_eq!(records.get(&key(number)), model.get(&key(number)).copied());
                let next = model.range(key(number)..).next().map(|(key, value)| (*key, *value));
                prop_assert_eq!(records.first_from(&key(number)), next);
            }
            prop_assert_eq!(disk.fault(), None);
        }
    }

    #[test]
    fn a_disk_that_is_full_says_so_and_is_not_asked_again() {
        let disk = Disk::new(Arc::new(MemoryScratch::with_room(2, 3)));
        let mut records = Records::default();
        for number in 0..4 {
            records.add_new(key(number), number);
            records.settle(&disk);
        }
        assert!(disk.fault().is_some_and(|fault| fault.contains("full") || fault.contains("space")), "{:?}", disk.fault());
        assert_eq!(records.get(&key(0)), None);
    }
}
