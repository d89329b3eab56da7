//! In-memory caches of ledger data: submitted ballots and receipts.

use std::num::NonZeroUsize;
use std::sync::Arc;

use lru::LruCache;
use parking_lot::Mutex;
use voting_cluster::EntryStatus;
use voting_cluster::embedded::QUEUE_CAPACITY;
use voting_cluster::replica::REMEMBERED_ENTRIES;
use voting_core::entry::EntryBytes;
use voting_core::ids::{BallotHash, ElectionId, EntryHash, Height, PartitionId};
use voting_core::receipt::BlockReceipts;

/// As many as the replica remembers the status of.
const MAX_SUBMITTED_BALLOTS: NonZeroUsize = NonZeroUsize::new(REMEMBERED_ENTRIES).expect("not zero");
/// As many as a queue usually holds. These keep their bytes, so they cost far more.
const MAX_UNRECORDED_BALLOTS: NonZeroUsize = NonZeroUsize::new(QUEUE_CAPACITY).expect("not zero");
/// Voters ask for receipts right after their block is final, so a few blocks for each busy chain are enough.
const MAX_RECEIPT_BLOCKS: NonZeroUsize = NonZeroUsize::new(64).expect("not zero");

/// Where to look for the outcome of a ballot.
#[derive(Clone, Copy)]
pub(crate) struct SubmittedBallot {
    pub(crate) election: ElectionId,
    pub(crate) entry: EntryHash,
}

/// The newest ballots that this gateway has submitted.
pub(crate) struct SubmittedBallots(Mutex<LruCache<BallotHash, SubmittedBallot>>);

impl SubmittedBallots {
    pub(crate) fn new() -> Self {
        Self(Mutex::new(LruCache::sparse(MAX_SUBMITTED_BALLOTS)))
    }

    pub(crate) fn insert(&self, ballot: BallotHash, submitted: SubmittedBallot) {
        self.0.lock().put(ballot, submitted);
    }

    pub(crate) fn get(&self, ballot: &BallotHash) -> Option<SubmittedBallot> {
        self.0.lock().peek(ballot).copied()
    }
}

/// What is known of a ballot that was not seen recorded.
#[derive(Clone)]
pub(super) enum Unrecorded {
    /// Its entry, which is needed to review a refusal.
    Undecided(EntryBytes),
    /// Its confirmed refusal.
    Refused(EntryStatus),
}

/// The newest ballots that this gateway has submitted and not seen recorded.
pub(crate) struct UnrecordedBallots(Mutex<LruCache<BallotHash, Unrecorded>>);

impl UnrecordedBallots {
    pub(super) fn new() -> Self {
        Self(Mutex::new(LruCache::sparse(MAX_UNRECORDED_BALLOTS)))
    }

    pub(super) fn insert(&self, ballot: BallotHash, entry: EntryBytes) {
        self.0.lock().put(ballot, Unrecorded::Undecided(entry));
    }

    /// Notes a ballot's confirmed status.
    pub(super) fn note(&self, ballot: BallotHash, status: &EntryStatus) {
        match status {
            EntryStatus::Final(_) => drop(self.0.lock().pop(&ballot)),
            EntryStatus::Refused { .. } => drop(self.0.lock().put(ballot, Unrecorded::Refused(status.clone()))),
            EntryStatus::Pending | EntryStatus::Unknown => {}
        }
    }

    pub(super) fn get(&self, ballot: &BallotHash) -> Option<Unrecorded> {
        self.0.lock().peek(ballot).cloned()
    }
}

/// The data that all receipts of a block share, for the most recently prepared blocks.
pub(crate) struct ReceiptCache(Mutex<LruCache<(PartitionId, Height), Arc<BlockReceipts>>>);

impl ReceiptCache {
    pub(crate) fn new() -> Self {
        Self(Mutex::new(LruCache::new(MAX_RECEIPT_BLOCKS)))
    }

    pub(super) fn insert(&self, chain: PartitionId, block: &Arc<BlockReceipts>) {
        self.0.lock().put((chain, block.header().height), Arc::clone(block));
    }

    pub(super) fn get(&self, chain: PartitionId, height: Height) -> Option<Arc<BlockReceipts>> {
        self.0.lock().peek(&(chain, height)).cloned()
    }
}
