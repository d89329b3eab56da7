//! The queue layout and file names that all parts of a deployment must agree on.

use voting_core::ids::PartitionId;

use crate::embedded::QUEUE_CAPACITY;
use crate::queue::{DEFAULT_BUCKETS, QueueLayout};

/// The only partition that deployed processes use.
pub(super) const PARTITION: PartitionId = PartitionId(0);

/// The queue layout that all processes of a network share.
pub(super) const QUEUE: QueueLayout = QueueLayout { partition: PARTITION, buckets: DEFAULT_BUCKETS, capacity: QUEUE_CAPACITY };

/// The marker file in the data folder of an authority whose key has never voted. `voting cluster init` creates it, and the first
/// start deletes it.
pub(super) const FIRST_START: &str = "first-start";

/// The ledger file in the data folder of an authority.
pub(super) const LEDGER_FILE: &str = "ledger.redb";
