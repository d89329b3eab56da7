//! Immutable records. All clones share them, so one call moves them to an archive for every live state.

use std::sync::Arc;

use imbl::OrdMap;
use parking_lot::RwLock;

use crate::paged::{Pages, Stored};

#[derive(Debug, Clone)]
pub(super) struct Finished<K: Ord, V>(Arc<RwLock<Home<K, V>>>);

/// The storage that holds the records. Cloning is O(1).
#[derive(Debug, Clone)]
pub(super) enum Home<K: Ord, V> {
    Memory(OrdMap<K, V>),
    Archive(Pages<K, V>),
}

impl<K: Stored + Ord, V: Stored> Finished<K, V> {
    pub(super) fn new(home: Home<K, V>) -> Self {
        Self(Arc::new(RwLock::new(home)))
    }

    pub(super) fn home(&self) -> Home<K, V> {
        self.0.read().clone()
    }

    pub(super) fn move_to(&self, home: Home<K, V>) {
        let former = std::mem::replace(&mut *self.0.write(), home);
        drop(former); // outside the lock: freeing millions of records takes a while
    }

    pub(super) fn get(&self, key: &K) -> Option<V> {
        match self.home() {
            Home::Memory(records) => records.get(key).cloned(),
            Home::Archive(pages) => pages.find(key).map(|(_, value)| value),
        }
    }

    pub(super) fn first_from(&self, key: &K) -> Option<(K, V)> {
        match self.home() {
            Home::Memory(records) => super::first_in(&records, key),
            Home::Archive(pages) => pages.first_from(key),
        }
    }

    pub(super) fn iter(&self) -> Box<dyn Iterator<Item = (K, V)>> {
        match self.home() {
            Home::Memory(records) => Box::new(records.into_iter()),
            Home::Archive(pages) => Box::new(pages.starting_at(0)),
        }
    }
}
