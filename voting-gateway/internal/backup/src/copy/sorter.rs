//! Holds the newest value of each key of a copy on disk, and returns them in the order that a backup needs.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;

use voting_cluster::clock::SystemClock;
use voting_cluster::store::RedbStore;
use voting_core::seams::store::MAX_BATCH_OPS;
use voting_core::seams::{Condition, KeyClass, Op, Store as _, StoreError, StoreKey, Versioned};
use voting_gateway_base::store::Pager;

use crate::item::Item;

pub(super) struct Sorter {
    store: RedbStore,
    /// Counts how often the store was cleared. Each time, the values go under a new tag.
    round: u64,
    waiting: BTreeMap<StoreKey, Option<Vec<u8>>>,
    waiting_bytes: usize,
}

impl Sorter {
    /// Joins tag and path. It sorts before every other character of a key.
    const SEPARATOR: char = '!';
    /// Bytes of values in one write.
    const BYTES_PER_WRITE: usize = 1024 * 1024;
    /// Values in memory at a time. The parts of files follow each other, and take a quarter of a megabyte each.
    const PAGE_LEN: usize = 100;

    pub(super) fn open(path: &Path) -> Result<Self, StoreError> {
        let store = RedbStore::open(path, Arc::new(SystemClock::new()))?;
        Ok(Self { store, round: 0, waiting: BTreeMap::new(), waiting_bytes: 0 })
    }

    fn tag(&self) -> String {
        self.round.to_string()
    }

    /// Sets or removes a value.
    pub(super) async fn set(&mut self, tag: &str, path: &str, value: Option<Vec<u8>>) -> Result<(), StoreError> {
        self.waiting_bytes += value.as_ref().map_or(0, Vec::len);
        self.waiting.insert(StoreKey::new(self.tag(), KeyClass::Account, format!("{tag}{}{path}", Self::SEPARATOR))?, value);
        if self.waiting.len() >= MAX_BATCH_OPS || self.waiting_bytes >= Self::BYTES_PER_WRITE { self.flush().await } else { Ok(()) }
    }

    pub(super) fn clear(&mut self) {
        self.waiting.clear();
        self.round += 1;
    }

    /// Returns all values, each of which [`Sorter::record`] converts.
    pub(super) async fn sorted(&mut self) -> Result<Pager<'_>, StoreError> {
        self.flush().await?;
        Ok(Pager::new(&self.store, self.tag(), "").with_page_len(Self::PAGE_LEN))
    }

    pub(super) fn record((key, Versioned { value, version }): (StoreKey, Versioned)) -> Option<Item> {
        let (tag, path) = key.path().split_once(Self::SEPARATOR)?;
        Some(Item::Record { tag: tag.to_owned(), path: path.to_owned(), version, value })
    }

    async fn flush(&mut self) -> Result<(), StoreError> {
        let op = |(key, value)| match value {
            Some(value) => Op::Put { key, value, condition: Condition::Any, expires_in: None },
            None => Op::Delete { key, condition: Condition::Any },
        };
        let ops: Vec<_> = std::mem::take(&mut self.waiting).into_iter().map(op).collect();
        self.waiting_bytes = 0;
        if ops.is_empty() { Ok(()) } else { self.store.batch(ops).await }
    }
}
