//! Holds back what would promise that a block lasts, until the block is in the server's continuous copy.
//!
//! This concerns only a server that waits for its copy. It holds back receipts, the status `final`, `hasVoted`, confirmation mails, signed checkpoints, and the
//! bundle of a closed election, whose trustees must never decrypt sums that a restore could change. Everything that a voter needs
//! in order to cast a ballot goes on.

use std::sync::Arc;
use std::time::Duration;

use voting_api::codes::Code;
use voting_core::ids::{ElectionId, Height, PartitionId};
use voting_gateway_base::problem::Problem;

use super::copy_progress::{CopyProgress, CopyReport};
use super::service::Ledgers;

impl Ledgers {
    pub fn set_copy(&self, monitor: Option<Arc<dyn CopyProgress>>) {
        if std::mem::replace(&mut *self.copy.write(), monitor).is_some() {
            metrics::gauge!("backup_copy_failing").set(0.0); // an alert must not outlive its copy
        }
    }

    pub fn copy_report(&self) -> Option<CopyReport> {
        self.copy.read().as_ref().map(|copy| copy.report(self.clock.now()))
    }

    /// Whether voters may be told that the block at `height` of an election's chain is recorded.
    pub fn is_safe(&self, election: ElectionId, height: Height) -> bool {
        self.copy.read().as_ref().is_none_or(|copy| copy.allows(PartitionId::of_election(election), height))
    }

    /// Like [`Self::is_safe`], but waits up to `patience`.
    pub async fn becomes_safe(&self, election: ElectionId, height: Height, patience: Duration) -> bool {
        let Some(copy) = self.copy.read().clone() else { return true };
        tokio::time::timeout(patience, copy.allowed(PartitionId::of_election(election), height)).await.is_ok()
    }

    /// Waits as long as a ballot would, and then refuses.
    pub async fn require_safe(&self, election: ElectionId, height: Height) -> Result<(), Problem> {
        if self.becomes_safe(election, height, self.waits.ballot).await { Ok(()) } else { Err(Code::NotCopiedYet.into()) }
    }

    /// Like [`Self::require_safe`], for all that officers have done in an election. It comes before a decision that can change the
    /// winner is confirmed or mailed.
    pub async fn require_safe_acts(&self, election: ElectionId) -> Result<(), Problem> {
        let height = self.current(election)?.acts().last().map_or(Height(0), |act| act.position.height);
        self.require_safe(election, height).await
    }

    /// Waits up to `patience` until the copy has everything that is in the store now. Without a copy, it returns false at once.
    pub async fn secure_store(&self, patience: Duration) -> bool {
        let Some(copy) = self.copy.read().clone() else { return false };
        tokio::time::timeout(patience, copy.secured()).await.is_ok()
    }

    /// Sets the gauges of the copy. A server without one has none.
    pub fn measure_copy(&self) {
        if let Some(CopyReport { is_current, error, waits, .. }) = self.copy_report() {
            metrics::gauge!("backup_copy_failing").set(f64::from(!is_current || error.is_some()));
            metrics::gauge!("backup_copy_waits").set(f64::from(waits));
        }
    }
}
