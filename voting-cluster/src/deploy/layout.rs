//! The queue layout and file names that all parts of a deployment must agree on.

use voting_core::ids::PartitionId;

use crate::embedded::QUEUE_CAPACITY;
use crate::queue::{DEFAULT_BUCKETS, QueueLayout};

/// The marker file in the data folder of an authority whose key has never voted. `voting cluster init` creates it, and the first
/// start deletes it.
pub(super) const FIRST_START: &str = "first-start";

/// Returns the layout of a chain's queue.
pub(super) const fn queue_layout(partition: PartitionId) -> QueueLayout {
    QueueLayout { partition, buckets: DEFAULT_BUCKETS, capacity: QUEUE_CAPACITY }
}

/// Returns the name of a chain's ledger in the data folder of an authority.
pub(super) fn ledger_file(partition: PartitionId) -> String {
    crate::ledger::file_name("ledger", partition)
}

/// Returns the name of a follower's cache of a chain's blocks.
pub(super) fn cache_file(partition: PartitionId) -> String {
    crate::ledger::file_name("blocks", partition)
}
