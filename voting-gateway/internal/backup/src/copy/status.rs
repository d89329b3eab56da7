//! How far the copy has got, for those who wait for it and for those who watch it.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use futures_util::future::BoxFuture;
use tokio::sync::{Notify, watch};
use voting_core::ids::{Height, PartitionId};
use voting_core::time::Timestamp;
use voting_gateway_ledger::ledger::copy_progress::CopyProgress;
pub use voting_gateway_ledger::ledger::copy_progress::CopyReport;

use crate::item::Extent;

/// A copy that is not known to be complete for this long counts as behind. It is normally checked every second.
const MAX_LAG: Duration = Duration::from_secs(30);

#[derive(Debug, Clone, Default)]
pub(super) struct Progress {
    /// What the copy is known to have.
    pub(super) extent: Extent,
    /// The last moment at which it had everything.
    pub(super) complete_at: Option<Timestamp>,
    /// The number of [requests](Shared::requests) when the last confirmed round began.
    pub(super) answered: u64,
    /// Why the last attempt to write changes failed.
    pub(super) write_error: Option<String>,
    /// Why the last periodic check failed.
    pub(super) check_error: Option<String>,
}

/// A view of a running [`Copier`](super::Copier). Cheap to clone.
#[derive(Debug, Clone)]
pub struct CopyMonitor(pub(super) Arc<Shared>);

#[derive(Debug)]
pub(super) struct Shared {
    pub(super) place: String,
    pub(super) waits: bool,
    pub(super) progress: watch::Sender<Progress>,
    /// Tells the copier that somebody is waiting.
    pub(super) wanted: Notify,
    /// Counts the requests for a round that begins after them.
    pub(super) requests: AtomicU64,
}

impl CopyMonitor {
    pub(super) fn new(place: &str, waits: bool, progress: Progress) -> Self {
        let (place, progress) = (place.to_owned(), watch::Sender::new(progress));
        Self(Arc::new(Shared { place, waits, progress, wanted: Notify::new(), requests: AtomicU64::new(0) }))
    }

    /// Returns the state of the copy at `now`.
    #[must_use]
    pub fn report(&self, now: Timestamp) -> CopyReport {
        let Progress { complete_at, write_error, check_error, .. } = self.0.progress.borrow().clone();
        let is_current = complete_at.is_some_and(|at| now.since(at) <= MAX_LAG);
        CopyReport::new(self.0.place.clone(), self.0.waits, complete_at, is_current, write_error.or(check_error))
    }

    /// Whether a block may be confirmed to voters: it is in the copy, or the server does not wait for that.
    #[must_use]
    pub fn allows(&self, chain: PartitionId, height: Height) -> bool {
        !self.0.waits || self.0.progress.borrow().extent.height(chain) >= height
    }

    /// Waits until [`Self::allows`] holds for a block that is final.
    pub async fn allowed(&self, chain: PartitionId, height: Height) {
        if !self.allows(chain, height) {
            self.0.wanted.notify_one();
            // The sender lives in `self`, so waiting cannot fail.
            let _ = self.0.progress.subscribe().wait_for(|progress| progress.extent.height(chain) >= height).await;
        }
    }
}

impl CopyProgress for CopyMonitor {
    fn report(&self, now: Timestamp) -> CopyReport {
        Self::report(self, now)
    }

    fn allows(&self, chain: PartitionId, height: Height) -> bool {
        Self::allows(self, chain, height)
    }

    fn allowed(&self, chain: PartitionId, height: Height) -> BoxFuture<'_, ()> {
        Box::pin(Self::allowed(self, chain, height))
    }

    fn secured(&self) -> BoxFuture<'_, ()> {
        // A round that is under way may have read the store already, so only a later one counts.
        let request = self.0.requests.fetch_add(1, Ordering::SeqCst) + 1;
        self.0.wanted.notify_one();
        Box::pin(async move {
            let _ = self.0.progress.subscribe().wait_for(|progress| progress.answered >= request).await;
        })
    }
}
