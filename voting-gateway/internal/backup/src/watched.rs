//! A store that notes which of its backed-up keys change, and can hold such writes back for a moment.

use std::collections::BTreeSet;
use std::sync::{Arc, Weak};

use async_trait::async_trait;
use parking_lot::Mutex;
use tokio::sync::{RwLock, RwLockWriteGuard};
use voting_core::seams::{KeyClass, Op, Store, StoreError, StoreKey, Versioned};

use super::classify;

/// Keys that one reader remembers, about 50 MB. Beyond that, as during a long outage of the copy, it reads the whole store again.
const MAX_CHANGED_KEYS: usize = 200_000;

/// The keys that a reader has yet to read.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) enum Changed {
    #[default]
    Everything,
    Keys(BTreeSet<StoreKey>),
}

impl Changed {
    pub(super) const NOTHING: Self = Self::Keys(BTreeSet::new());

    fn add(&mut self, keys: impl IntoIterator<Item = StoreKey>) {
        if let Self::Keys(known) = self {
            known.extend(keys);
            if known.len() > MAX_CHANGED_KEYS {
                *self = Self::Everything;
            }
        }
    }
}

/// One reader's list of changes. It begins with everything.
#[derive(Debug, Default)]
pub(super) struct Watcher(Mutex<Changed>);

impl Watcher {
    pub(super) fn take(&self) -> Changed {
        std::mem::replace(&mut self.0.lock(), Changed::NOTHING)
    }

    /// Returns changes that were taken, but could not be copied.
    pub(super) fn put_back(&self, taken: Changed) {
        match taken {
            Changed::Everything => *self.0.lock() = Changed::Everything,
            Changed::Keys(keys) => self.0.lock().add(keys),
        }
    }
}

pub(super) struct WatchedStore {
    inner: Arc<dyn Store>,
    /// Each write of a backed-up key holds a read guard until it is done.
    writes: Arc<RwLock<()>>,
    watchers: Mutex<Vec<Weak<Watcher>>>,
}

impl WatchedStore {
    pub(super) fn new(inner: Arc<dyn Store>) -> Self {
        Self { inner, writes: Arc::default(), watchers: Mutex::default() }
    }

    pub(super) fn watch(&self) -> Arc<Watcher> {
        let (watcher, mut watchers) = (Arc::default(), self.watchers.lock());
        watchers.retain(|known| known.strong_count() > 0);
        watchers.push(Arc::downgrade(&watcher));
        watcher
    }

    /// Waits for the writes in progress, and holds back further ones until the guard is dropped.
    pub(super) async fn pause(&self) -> RwLockWriteGuard<'_, ()> {
        self.writes.write().await
    }
}

#[async_trait]
impl Store for WatchedStore {
    async fn get(&self, key: &StoreKey) -> Result<Option<Versioned>, StoreError> {
        self.inner.get(key).await
    }

    async fn batch(&self, ops: Vec<Op>) -> Result<(), StoreError> {
        let is_backed_up = |key: &&StoreKey| key.class() == KeyClass::Account && classify(key.tag(), key.path()).is_some();
        let keys: Vec<_> = ops.iter().map(Op::key).filter(is_backed_up).cloned().collect();
        if keys.is_empty() {
            return self.inner.batch(ops).await;
        }
        let writing = Arc::clone(&self.writes).read_owned().await;
        for watcher in self.watchers.lock().iter().filter_map(Weak::upgrade) {
            watcher.0.lock().add(keys.iter().cloned());
        }
        // A write goes on when its caller is cancelled, so a task of its own must hold the guard.
        let inner = Arc::clone(&self.inner);
        let written = tokio::spawn(async move {
            let _writing = writing;
            inner.batch(ops).await
        });
        written.await.map_err(|error| StoreError::Unavailable(error.to_string()))?
    }

    async fn list(
        &self,
        tag: &str,
        class: KeyClass,
        prefix: &str,
        after: Option<&str>,
        limit: usize,
    ) -> Result<Vec<(StoreKey, Versioned)>, StoreError> {
        self.inner.list(tag, class, prefix, after, limit).await
    }

    async fn snapshot(&self) -> Result<Option<Arc<dyn Store>>, StoreError> {
        self.inner.snapshot().await
    }

    async fn purge(&self) -> Result<bool, StoreError> {
        self.inner.purge().await
    }

    async fn close(&self) -> Result<(), StoreError> {
        self.inner.close().await
    }
}

#[cfg(test)]
mod tests {
    use voting_core::ids::ElectionId;

    use super::*;

    fn team(number: u128) -> StoreKey {
        StoreKey::new("teams", KeyClass::Account, format!("election:{}", ElectionId(number.to_le_bytes()))).unwrap()
    }

    #[test]
    fn changes_that_were_not_copied_come_back_and_too_many_become_everything() {
        let watcher = Watcher::default();
        assert_eq!((watcher.take(), watcher.take()), (Changed::Everything, Changed::NOTHING));
        watcher.0.lock().add([team(0)]);
        let taken = watcher.take();
        watcher.0.lock().add([team(1)]);
        watcher.put_back(taken);
        assert_eq!(watcher.take(), Changed::Keys([team(0), team(1)].into()));
        watcher.0.lock().add((0..=MAX_CHANGED_KEYS as u128).map(team));
        assert_eq!(watcher.take(), Changed::Everything);
    }
}
