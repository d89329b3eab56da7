//! Immutable records. All clones share them, so one call moves them to an archive for every live state.

use std::sync::Arc;

use imbl::OrdMap;
use parking_lot::RwLock;

use crate::paged::{Pages, Storable};

#[derive(Debug, Clone)]
pub(super) struct FinishedRecords<K: Ord, V>(Arc<RwLock<Storage<K, V>>>);

/// The storage that holds the records. Cloning is O(1).
#[derive(Debug, Clone)]
pub(super) enum Storage<K: Ord, V> {
    Memory(OrdMap<K, V>),
    Archive(Pages<K, V>),
}

impl<K: Storable + Ord, V: Storable> FinishedRecords<K, V> {
    pub(super) fn new(storage: Storage<K, V>) -> Self {
        Self(Arc::new(RwLock::new(storage)))
    }

    pub(super) fn storage(&self) -> Storage<K, V> {
        self.0.read().clone()
    }

    pub(super) fn move_to(&self, storage: Storage<K, V>) {
        let former = std::mem::replace(&mut *self.0.write(), storage);
        drop(former); // outside the lock: freeing millions of records takes a while
    }

    pub(super) fn get(&self, key: &K) -> Option<V> {
        match self.storage() {
            Storage::Memory(records) => records.get(key).cloned(),
            Storage::Archive(pages) => pages.find(key).map(|(_, value)| value),
        }
    }

    pub(super) fn first_from(&self, key: &K) -> Option<(K, V)> {
        match self.storage() {
            Storage::Memory(records) => super::first_in(&records, key),
            Storage::Archive(pages) => pages.first_from(key),
        }
    }

    pub(super) fn iter(&self) -> Box<dyn Iterator<Item = (K, V)>> {
        match self.storage() {
            Storage::Memory(records) => Box::new(records.into_iter()),
            Storage::Archive(pages) => Box::new(pages.starting_at(0)),
        }
    }
}
