//! Tracks the progress of imports, and shares it with other gateways through the store.

use std::collections::HashMap;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Weak};
use std::time::Duration;

use parking_lot::Mutex;
use voting_core::ids::ElectionId;
use voting_core::seams::{Condition, KeyClass, Store, StoreError, StoreKey};
use voting_gateway_base::jobs;
use voting_gateway_base::store::{from_json, to_json};

/// How often to write the progress to the store.
const PUBLISH_INTERVAL: Duration = Duration::from_millis(500);
/// Stored progress expires after this long, in case its gateway crashes.
const PROGRESS_TTL: Duration = Duration::from_secs(5);

/// The progress of one import. Comparing a voter is one step, and writing one is another.
#[derive(Debug, Default)]
pub struct Progress {
    done: AtomicU64,
    of: AtomicU64,
    voters: u64,
}

/// The running imports.
pub(crate) struct Imports {
    local: Mutex<HashMap<ElectionId, Weak<Progress>>>,
    store: Arc<dyn Store>,
}

/// Returns the store key of an import's progress.
fn key_of(election: ElectionId) -> Result<StoreKey, StoreError> {
    StoreKey::new(format!("import:{election}"), KeyClass::Ephemeral, "steps")
}

impl Progress {
    pub(super) fn step(&self, by: usize) {
        self.done.fetch_add(by as u64, Ordering::Relaxed);
        let (done, of) = self.steps();
        jobs::report(done, of);
    }

    pub(super) fn start_again(&self) {
        self.done.store(0, Ordering::Relaxed);
        self.of.store(2 * self.voters, Ordering::Relaxed);
    }

    /// Sets the number of writes, once the comparison is complete.
    pub(super) fn expect(&self, writes: usize) {
        self.of.store(self.voters + writes as u64, Ordering::Relaxed);
    }

    /// Returns the completed and the total number of steps.
    fn steps(&self) -> (u64, u64) {
        let of = self.of.load(Ordering::Relaxed);
        (self.done.load(Ordering::Relaxed).min(of), of)
    }
}

impl Imports {
    pub(super) fn new(store: Arc<dyn Store>) -> Self {
        Self { local: Mutex::default(), store }
    }

    /// Begins an import; it is over when the progress is dropped.
    pub(super) fn begin(&self, election: ElectionId, voters: usize) -> Arc<Progress> {
        let progress = Arc::new(Progress { voters: voters as u64, ..Progress::default() });
        progress.start_again();
        let mut local = self.local.lock();
        local.retain(|_, other| other.strong_count() > 0);
        local.insert(election, Arc::downgrade(&progress));
        drop(local);
        let (store, known) = (Arc::clone(&self.store), Arc::downgrade(&progress));
        tokio::spawn(async move {
            // Short imports finish before the first write. A failed write only hides the progress bar.
            let mut is_published = false;
            tokio::time::sleep(PUBLISH_INTERVAL).await;
            while let Some(steps) = known.upgrade().map(|progress| progress.steps()) {
                is_published |= publish(store.as_ref(), election, Some(steps)).await.is_ok();
                tokio::time::sleep(PUBLISH_INTERVAL).await;
            }
            if is_published {
                let _ = publish(store.as_ref(), election, None).await;
            }
        });
        progress
    }

    /// Returns the completed and the total number of steps, or `None` if no import is running.
    pub(super) async fn of(&self, election: ElectionId) -> Result<Option<(u64, u64)>, StoreError> {
        let local = self.local.lock().get(&election).and_then(Weak::upgrade);
        match local {
            Some(progress) => Ok(Some(progress.steps())),
            None => self.store.get(&key_of(election)?).await?.map(|found| from_json(&found.value)).transpose(),
        }
    }
}

/// Stores an import's progress, or deletes it.
async fn publish(store: &dyn Store, election: ElectionId, steps: Option<(u64, u64)>) -> Result<(), StoreError> {
    match steps {
        Some(steps) => store.put(key_of(election)?, to_json(&steps)?, Condition::Any, Some(PROGRESS_TTL)).await,
        None => store.delete(key_of(election)?, Condition::Any).await,
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use voting_cluster::store::MemoryStore;
    use voting_core::seams::ManualClock;

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn others_are_told_of_an_import_that_takes_a_while() {
        let store: Arc<dyn Store> = Arc::new(MemoryStore::new(Arc::new(ManualClock::default())));
        let (local, remote) = (Imports::new(Arc::clone(&store)), Imports::new(Arc::clone(&store)));
        let (short, long) = (ElectionId([1; 16]), ElectionId([2; 16]));
        drop(local.begin(short, 10));
        let progress = local.begin(long, 10);
        progress.step(4);
        tokio::time::sleep(PUBLISH_INTERVAL * 3 / 2).await;
        assert_eq!((remote.of(short).await.unwrap(), remote.of(long).await.unwrap()), (None, Some((4, 20))));
        drop(progress);
        tokio::time::sleep(PUBLISH_INTERVAL).await;
        assert_eq!(remote.of(long).await.unwrap(), None);
    }

    #[tokio::test]
    async fn another_gateway_knows_how_far_an_import_is() {
        let store: Arc<dyn Store> = Arc::new(MemoryStore::new(Arc::new(ManualClock::default())));
        let (local, remote) = (Imports::new(Arc::clone(&store)), Imports::new(Arc::clone(&store)));
        let election = ElectionId([1; 16]);
        let progress = local.begin(election, 10);
        progress.step(4);
        publish(store.as_ref(), election, Some(progress.steps())).await.unwrap();
        assert_eq!(remote.of(election).await.unwrap(), Some((4, 20)));
        progress.step(1);
        assert_eq!(local.of(election).await.unwrap(), Some((5, 20)), "as it is now");
        drop(progress);
        publish(store.as_ref(), election, None).await.unwrap();
        assert_eq!((local.of(election).await.unwrap(), remote.of(election).await.unwrap()), (None, None));
    }
}
