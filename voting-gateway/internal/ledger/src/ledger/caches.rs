//! In-memory caches of ledger data: submitted ballots, receipts, counts of replacements and vacant keys.

use std::num::NonZeroUsize;
use std::sync::LazyLock;
use std::time::Duration;

use lru::LruCache;
use parking_lot::{Mutex, MutexGuard};
use tokio::time::Instant;
use voting_cluster::EntryStatus;
use voting_cluster::embedded::QUEUE_CAPACITY;
use voting_cluster::replica::REMEMBERED_ENTRIES;
use voting_core::crypto::PublicKey;
use voting_core::ids::{BallotHash, ElectionId, EntryHash, Pseudonym};

use super::confirm::Submission;

/// As many as the replica remembers the status of.
pub(super) const MAX_SUBMITTED_BALLOTS: NonZeroUsize = NonZeroUsize::new(REMEMBERED_ENTRIES).expect("not zero");
/// As many as a queue usually holds. These keep their bytes, so they cost far more.
const MAX_UNRECORDED_BALLOTS: NonZeroUsize = NonZeroUsize::new(QUEUE_CAPACITY).expect("not zero");
/// How long the gateway may submit a ballot again by itself. After that, the reason for its refusal may have gone away, and only its
/// voter can say whether it should still count.
const UNDECIDED_FOR: Duration = Duration::from_secs(60);
/// Voters ask for receipts right after their block is final, so a few blocks for each busy chain are enough.
pub(super) const MAX_RECEIPT_BLOCKS: NonZeroUsize = NonZeroUsize::new(64).expect("not zero");
/// Far more results than anybody reads at one time.
pub(super) const MAX_REPLACEMENT_COUNTS: NonZeroUsize = NonZeroUsize::new(1_024).expect("not zero");
/// Several full halls, in about 2 MB.
const MAX_VACANT_KEYS: NonZeroUsize = NonZeroUsize::new(16_384).expect("not zero");

/// Where to look for the outcome of a ballot.
#[derive(Clone, Copy)]
pub struct SubmittedBallot {
    pub election: ElectionId,
    pub entry: EntryHash,
}

/// What is known of a ballot that was not seen recorded.
#[derive(Clone)]
pub(super) enum Unrecorded {
    /// What was submitted, which is needed to review a refusal.
    Undecided(Submission),
    /// Its confirmed refusal.
    Refused(EntryStatus),
}

/// The newest ballots that this gateway has submitted and not seen recorded.
pub(crate) struct UnrecordedBallots {
    /// With the time of their submission, oldest first.
    undecided: Mutex<LruCache<BallotHash, (Submission, Instant)>>,
    refused: Mutex<LruCache<BallotHash, EntryStatus>>,
}

impl UnrecordedBallots {
    pub(super) fn new() -> Self {
        Self {
            undecided: Mutex::new(LruCache::sparse(MAX_UNRECORDED_BALLOTS)),
            refused: Mutex::new(LruCache::sparse(MAX_UNRECORDED_BALLOTS)),
        }
    }

    pub(super) fn insert(&self, ballot: BallotHash, submission: Submission) {
        self.refused.lock().pop(&ballot);
        self.recent().put(ballot, (submission, Instant::now()));
    }

    /// Notes a ballot's confirmed status.
    pub(super) fn note(&self, ballot: BallotHash, status: &EntryStatus) {
        match status {
            EntryStatus::Final(_) => drop(self.refused.lock().pop(&ballot)),
            EntryStatus::Refused { .. } => drop(self.refused.lock().put(ballot, status.clone())),
            EntryStatus::Pending | EntryStatus::Unknown => return,
        }
        self.undecided.lock().pop(&ballot);
    }

    pub(super) fn get(&self, ballot: &BallotHash) -> Option<Unrecorded> {
        let undecided = self.recent().peek(ballot).map(|(submission, _)| Unrecorded::Undecided(submission.clone()));
        self.refused.lock().peek(ballot).cloned().map(Unrecorded::Refused).or(undecided)
    }

    /// Returns the undecided ballots, without those that are too old.
    fn recent(&self) -> MutexGuard<'_, LruCache<BallotHash, (Submission, Instant)>> {
        let mut undecided = self.undecided.lock();
        while undecided.peek_lru().is_some_and(|(_, (_, since))| since.elapsed() >= UNDECIDED_FOR) {
            undecided.pop_lru();
        }
        undecided
    }
}

/// Like [`PublicKey::vacant`], whose search for a curve point would be a tenth of what it costs to tell a member of a call.
pub(super) fn vacant_key(meeting: ElectionId, member: &Pseudonym) -> PublicKey {
    type Keys = LruCache<(ElectionId, Pseudonym), PublicKey>;
    static KEYS: LazyLock<Mutex<Keys>> = LazyLock::new(|| Mutex::new(LruCache::sparse(MAX_VACANT_KEYS)));
    let known = KEYS.lock().get(&(meeting, *member)).copied();
    known.unwrap_or_else(|| {
        let key = PublicKey::vacant(meeting, member);
        KEYS.lock().put((meeting, *member), key);
        key
    })
}

#[cfg(test)]
mod tests {
    use voting_core::entry::EntryBytes;

    use super::super::confirm::refused;
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn an_old_ballot_cannot_be_submitted_again_but_its_refusal_is_remembered() {
        let ballots = UnrecordedBallots::new();
        let [waiting, rejected] = [1, 2].map(|byte| BallotHash([byte; 32]));
        for ballot in [waiting, rejected] {
            ballots.insert(ballot, Submission::ballot(EntryBytes::new(vec![0]), None));
        }
        ballots.note(rejected, &refused("wrong_phase", "it is closed".to_owned()));
        assert!(matches!(ballots.get(&waiting), Some(Unrecorded::Undecided(_))));

        tokio::time::advance(UNDECIDED_FOR).await;
        assert!(ballots.get(&waiting).is_none());
        assert!(matches!(ballots.get(&rejected), Some(Unrecorded::Refused(_))));
    }
}
