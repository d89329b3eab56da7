//! Follows a submitted entry until its fate is certain.
//!
//! A refusal is one authority's opinion on the state that it had. So the gateway waits for the height at which the entry was judged,
//! catches up with the other authorities, and judges the entry again on its own replica:
//!
//! | the replica finds the entry | the entry is |
//! |---|---|
//! | in the ledger | final |
//! | invalid, or an act whose number another has taken | refused |
//! | early, for the reason that the authority gave after holding it | refused |
//! | valid, valid behind its certification, or early for another reason | pending, and submitted again |
//!
//! So when a caller gets a refusal, the replica already has the block that caused it.

use std::sync::Arc;
use std::time::Duration;

use tokio::time::{Instant, timeout, timeout_at};
use voting_api::codes::Code;
use voting_cluster::replica::Submitted;
use voting_cluster::{Chain, EntryStatus};
use voting_core::entry::{Entry, EntryBytes, VerifiedEntry};
use voting_core::ids::ElectionId;
use voting_core::mempool::{Admission, Mempool, Tip};
use voting_core::seams::QueueError;
use voting_core::state::{LedgerState, Refusal};
use voting_core::time::Timestamp;
use voting_gateway_base::problem::explanation;

/// The pause before an entry is submitted again. The other authorities usually have it already, and record it sooner than this.
const RESUBMIT_AFTER: Duration = Duration::from_millis(250);
/// How long the replica may take to reach a height that authorities report. A faulty one can name a height that never comes.
pub(super) const CATCH_UP_WAIT: Duration = Duration::from_secs(3);

/// An entry on its way to the ledger.
#[derive(Clone)]
pub(super) struct Submission {
    entry: EntryBytes,
    /// The election and the number of an officer's act.
    act: Option<(ElectionId, u32)>,
    /// The certification that goes with a voter's first ballot.
    certification: Option<EntryBytes>,
}

impl Submission {
    pub(super) fn of(entry: &Entry) -> Self {
        let act = if let Entry::Act(signed) = entry { Some((signed.content.election, signed.content.sequence)) } else { None };
        Self { entry: entry.to_bytes(), act, certification: None }
    }

    pub(super) const fn ballot(entry: EntryBytes, certification: Option<EntryBytes>) -> Self {
        Self { entry, act: None, certification }
    }

    /// Returns an act's status once any act has its number. That settles it, even if no refusal ever arrives.
    fn by_number(&self, state: &LedgerState) -> Option<EntryStatus> {
        let (election, actual) = self.act?;
        let election = state.election(election)?;
        let expected = election.acts().len() as u32 + 1;
        if actual >= expected {
            return None;
        }
        let (position, overtaken) = (election.entry_position(self.entry.hash()), Refusal::ActSequence { actual, expected });
        Some(position.map_or_else(|| refused(overtaken.code(), overtaken.to_string()), EntryStatus::Final))
    }
}

/// What this replica says to an authority's refusal.
pub(super) enum Verdict {
    /// The entry is final or refused.
    Decided(EntryStatus),
    /// The replica lacks blocks that the authorities have.
    Behind,
    /// The entry may still be recorded.
    Overruled,
}

/// Puts an entry into its chain's queue, unless its outcome is known.
pub(super) async fn enqueue(chain: &Chain, submission: &Submission) -> Result<Submitted, QueueError> {
    if let Some(status) = submission.by_number(&chain.replica.state()) {
        return Ok(Submitted::Decided(status));
    }
    // The ballot goes first: it waits for its certification, whereas that would start a block without it.
    let submitted = chain.replica.submit(chain.queue.as_ref(), submission.entry.clone()).await?;
    if let Some(certification) = &submission.certification {
        let height = chain.replica.state().height();
        chain.queue.submit_at(certification.clone(), height).await?;
    }
    Ok(submitted)
}

/// Waits until an entry that [`enqueue`] has submitted is final, or its refusal is confirmed. Returns `Pending` after `wait`.
pub(super) async fn outcome(chain: &Chain, submission: &Submission, mut submitted: Submitted, wait: Duration) -> EntryStatus {
    let followed = async move {
        loop {
            let status = match submitted {
                Submitted::Decided(status) => status,
                Submitted::Waiting(waiter) => waiter.wait(wait).await,
            };
            let EntryStatus::Refused { code, reason } = &status else { return status };
            // Boxed, so that a ballot that is not refused does not pay for it.
            if let Some(decided) = Box::pin(await_confirmation(chain, submission, code, reason)).await {
                return decided;
            }
            // A full queue is no answer, because another authority may have the entry.
            submitted = enqueue(chain, submission).await.unwrap_or(Submitted::Decided(status));
        }
    };
    tokio::select! {
        biased;
        Some(status) = await_number(chain, submission) => status,
        status = timeout(wait, followed) => status.unwrap_or(EntryStatus::Pending),
    }
}

/// Waits until some act has the number of this one. Returns `None` for any other entry.
async fn await_number(chain: &Chain, submission: &Submission) -> Option<EntryStatus> {
    let mut heights = submission.act.map(|_| chain.replica.heights())?;
    loop {
        if let Some(status) = submission.by_number(&chain.replica.state()) {
            return Some(status);
        }
        heights.changed().await.ok()?;
    }
}

/// Reviews a refusal after each block. Returns `None` when it is time to submit the entry again.
async fn await_confirmation(chain: &Chain, submission: &Submission, code: &str, reason: &str) -> Option<EntryStatus> {
    let (mut heights, refused_at) = (chain.replica.heights(), Instant::now());
    loop {
        heights.mark_unchanged();
        let verdict = review(chain, submission, code, reason).await;
        let until = match verdict {
            Verdict::Decided(status) => return Some(status),
            Verdict::Behind => refused_at + CATCH_UP_WAIT,
            Verdict::Overruled => refused_at + RESUBMIT_AFTER,
        };
        if Instant::now() >= until {
            return None;
        }
        timeout_at(until, heights.changed()).await.ok()?.ok()?;
    }
}

/// Judges an entry that an authority has refused with `code` and `reason`. It does not wait for the height of the refusal.
pub(super) async fn review(chain: &Chain, submission: &Submission, code: &str, reason: &str) -> Verdict {
    let (replica, hash) = (&chain.replica, submission.entry.hash());
    if let status @ EntryStatus::Final(_) = replica.status(&hash) {
        return Verdict::Decided(status);
    }
    // An older authority cannot read a new kind of entry. No block changes that, and it has shared the entry with nobody.
    if code == Code::MalformedEntry.as_str() {
        return Verdict::Decided(refused(Code::MalformedEntry.as_str(), reason.to_owned()));
    }
    let lacks_its_height = replica.refused_at(&hash).is_some_and(|height| height > replica.state().height());
    if lacks_its_height || !chain.catch_up(CATCH_UP_WAIT).await {
        return Verdict::Behind;
    }
    let tip = replica.tip();
    if let Some(status) = submission.by_number(&tip.state) {
        return Verdict::Decided(status);
    }
    let entries: Vec<_> = std::iter::once(&submission.entry).chain(&submission.certification).cloned().collect();
    let mut results = replica.verifier().verify_all(entries, &tip.state).await.into_iter();
    let verified = match results.next() {
        Some(Ok(verified)) => verified,
        Some(Err(error)) => return Verdict::Decided(refused(error.code(), error.to_string())),
        None => return Verdict::Overruled,
    };
    // Another authority may have taken the certification, and be slow with it.
    if let (Some(Ok(certification)), Entry::Cast(signed)) = (results.next(), verified.entry())
        && tip.state.check_ballot_after(&certification, &signed.ballot).is_ok()
    {
        return Verdict::Overruled;
    }
    let (now, code) = (chain.network.now(), code.to_owned());
    // The last part of a mix takes seconds to verify.
    tokio::task::spawn_blocking(move || judge(&tip, now, &verified, &code)).await.unwrap_or(Verdict::Overruled)
}

/// Judges an entry as an authority with this state would. `code` is that of the refusal under review.
fn judge(tip: &Tip, now: Timestamp, entry: &Arc<VerifiedEntry>, code: &str) -> Verdict {
    if let Some(position) = tip.state.position_of(entry) {
        return Verdict::Decided(EntryStatus::Final(position));
    }
    let mut mempool = Mempool::default();
    mempool.set_time(now);
    let refusal = match mempool.admit(Arc::clone(entry), tip, Duration::ZERO) {
        Admission::Refused(refusal) => Some(refusal),
        // An act whose number is too high was signed on final blocks that this replica lacks.
        Admission::Held => {
            let refusal = tip.state.could_follow_at(tip.hash, now, entry).err();
            refusal.filter(|refusal| refusal.code() == code && !matches!(refusal, Refusal::ActSequence { .. }))
        }
        Admission::Ready | Admission::Known | Admission::Final | Admission::Full => None,
    };
    refusal.map_or(Verdict::Overruled, |refusal| Verdict::Decided(refused(refusal.code(), explanation(&refusal))))
}

/// Returns the status of a refused entry.
pub(super) fn refused(code: &'static str, reason: String) -> EntryStatus {
    EntryStatus::Refused { code: code.into(), reason }
}

#[cfg(test)]
mod tests {
    use voting_cluster::clock::SystemClock;
    use voting_cluster::ledger::MemoryLedger;
    use voting_cluster::queue::MemoryQueue;
    use voting_cluster::{Embedded, EmbeddedConfig};
    use voting_core::ids::Height;

    use super::*;

    #[tokio::test]
    async fn a_height_that_never_comes_is_waited_for_only_so_long() {
        // The network only lends its parts. The test plays the authority.
        let network = Embedded::start(EmbeddedConfig::default()).await.unwrap();
        let queue = Arc::new(MemoryQueue::new(9, Arc::new(SystemClock::new())));
        let chain = Chain::new(Arc::clone(network.replica()), Arc::new(MemoryLedger::new()), queue, network.view());
        network.shutdown().await.unwrap();
        tokio::time::pause();

        let (submission, patience) = (Submission::ballot(EntryBytes::new(vec![0]), None), 2 * CATCH_UP_WAIT);
        let submitted = enqueue(&chain, &submission).await.unwrap();
        let authority = async {
            let hash = chain.queue.take("test", 9, patience).await.unwrap()[0].hash;
            chain.replica.note_refused_at(hash, Height(u64::MAX), "inquorate", "too few".to_owned());
            chain.queue.acknowledge(&[hash]).await.unwrap();
            let refused_at = Instant::now();
            assert_eq!(chain.queue.take("test", 9, patience).await.unwrap().len(), 1, "it is submitted again");
            refused_at.elapsed()
        };
        let (status, waited) = tokio::join!(outcome(&chain, &submission, submitted, patience), authority);
        assert_eq!((status, waited.as_secs()), (EntryStatus::Pending, CATCH_UP_WAIT.as_secs()));
    }
}
