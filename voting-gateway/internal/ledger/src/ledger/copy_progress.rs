//! What the ledgers need to know of the continuous copy, which a later crate makes.

use futures_util::future::BoxFuture;
use voting_core::ids::{Height, PartitionId};
use voting_core::time::Timestamp;

/// How far the continuous copy has got.
pub trait CopyProgress: Send + Sync {
    fn report(&self, now: Timestamp) -> CopyReport;

    /// Whether a block may be confirmed to voters.
    fn allows(&self, chain: PartitionId, height: Height) -> bool;

    /// Waits until it may.
    fn allowed(&self, chain: PartitionId, height: Height) -> BoxFuture<'_, ()>;

    /// Waits until the copy has everything that the server has stored by now, even if voters do not wait for it.
    fn secured(&self) -> BoxFuture<'_, ()>;
}

/// The state of the copy.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct CopyReport {
    /// The folder or bucket.
    pub place: String,
    /// Whether ballots are confirmed only once they are in the copy.
    pub waits: bool,
    /// The last moment at which the copy is known to have had everything.
    pub complete_at: Option<Timestamp>,
    /// Whether that moment is at most half a minute ago.
    pub is_current: bool,
    /// Why the copy cannot be written or checked.
    pub error: Option<String>,
}

impl CopyReport {
    #[doc(hidden)]
    pub const fn new(place: String, waits: bool, complete_at: Option<Timestamp>, is_current: bool, error: Option<String>) -> Self {
        Self { place, waits, complete_at, is_current, error }
    }
}
