//! A store whose calls for some keys a test can hold back or fail.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};

use async_trait::async_trait;
use parking_lot::Mutex;
use tokio::sync::Notify;
use voting_core::seams::{KeyClass, Op, Store, StoreError, StoreKey, Versioned};

/// What happens to a call.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fault {
    /// The write waits for [`FaultyStore::released`].
    Held,
    /// The write and all later ones fail, as if their gateway had died.
    Cut,
    /// Like `Cut`, but the store has carried them out.
    Unanswered,
    /// A listing waits for [`FaultyStore::released`].
    ListingHeld,
    /// Every call fails, as if its shard had died.
    Unreadable,
}

pub struct FaultyStore {
    inner: Arc<dyn Store>,
    /// The fault, the beginning of the tags that it strikes, and the number of calls that pass first.
    plan: Mutex<Option<(Fault, &'static str, usize)>>,
    writes: AtomicUsize,
    listed: AtomicUsize,
    has_struck: AtomicBool,
    /// Notified when a call is held back or cut off.
    pub reached: Notify,
    pub released: Notify,
}

impl FaultyStore {
    pub fn new(inner: Arc<dyn Store>) -> Arc<Self> {
        Arc::new(Self {
            inner,
            plan: Mutex::default(),
            writes: AtomicUsize::new(0),
            listed: AtomicUsize::new(0),
            has_struck: AtomicBool::new(false),
            reached: Notify::new(),
            released: Notify::new(),
        })
    }

    pub fn plan(&self, fault: Fault, tag: &'static str, after: usize) {
        *self.plan.lock() = Some((fault, tag, after));
    }

    pub fn mend(&self) {
        *self.plan.lock() = None;
    }

    pub fn has_struck(&self) -> bool {
        self.has_struck.load(Ordering::SeqCst)
    }

    /// The number of writes that were attempted.
    pub fn writes(&self) -> usize {
        self.writes.load(Ordering::SeqCst)
    }

    /// The number of records that listings have returned.
    pub fn listed(&self) -> usize {
        self.listed.load(Ordering::SeqCst)
    }

    fn check_readable(&self, tag: &str) -> Result<(), StoreError> {
        match *self.plan.lock() {
            Some((Fault::Unreadable, struck, _)) if tag.starts_with(struck) => Err(cut_off()),
            _ => Ok(()),
        }
    }

    /// Counts a call. Returns the fault if it strikes this one.
    fn strike(&self, tag: &str, is_listing: bool) -> Option<Fault> {
        let mut plan = self.plan.lock();
        let (fault, struck, passes) = plan.as_mut()?;
        let fault = *fault;
        if !tag.starts_with(*struck) || is_listing != (fault == Fault::ListingHeld) {
            return None;
        }
        if *passes > 0 {
            *passes -= 1;
            return None;
        }
        if matches!(fault, Fault::Held | Fault::ListingHeld) {
            *plan = None;
        }
        self.has_struck.store(true, Ordering::SeqCst);
        self.reached.notify_one();
        Some(fault)
    }
}

fn cut_off() -> StoreError {
    StoreError::Unavailable("cut off".to_owned())
}

#[async_trait]
impl Store for FaultyStore {
    async fn get(&self, key: &StoreKey) -> Result<Option<Versioned>, StoreError> {
        self.check_readable(key.tag())?;
        self.inner.get(key).await
    }

    async fn batch(&self, ops: Vec<Op>) -> Result<(), StoreError> {
        self.writes.fetch_add(1, Ordering::SeqCst);
        let tag = ops.first().map_or("", |op| op.key().tag());
        self.check_readable(tag)?;
        match self.strike(tag, false) {
            None => {}
            Some(Fault::Held) => self.released.notified().await,
            Some(Fault::Unanswered) => {
                self.inner.batch(ops).await?;
                return Err(cut_off());
            }
            Some(_) => return Err(cut_off()),
        }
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
        self.check_readable(tag)?;
        if self.strike(tag, true).is_some() {
            self.released.notified().await;
        }
        let records = self.inner.list(tag, class, prefix, after, limit).await?;
        self.listed.fetch_add(records.len(), Ordering::SeqCst);
        Ok(records)
    }
}
