//! A store that notes its durable keys, because no store can list them all.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};

use async_trait::async_trait;
use voting_core::seams::{KeyClass, Op, Store, StoreError, StoreKey, Versioned};

/// Every durable key that was ever written. It outlasts a restart.
pub(crate) type Keys = Arc<Mutex<BTreeSet<StoreKey>>>;

pub(crate) struct NotedStore {
    pub(crate) inner: Arc<dyn Store>,
    pub(crate) keys: Keys,
}

#[async_trait]
impl Store for NotedStore {
    async fn get(&self, key: &StoreKey) -> Result<Option<Versioned>, StoreError> {
        self.inner.get(key).await
    }

    async fn batch(&self, ops: Vec<Op>) -> Result<(), StoreError> {
        self.keys.lock().unwrap().extend(ops.iter().map(Op::key).filter(|key| key.class() == KeyClass::Account).cloned());
        self.inner.batch(ops).await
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
