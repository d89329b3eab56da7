//! Follows a submitted entry until its fate is certain.
//!
//! A refusal is one authority's opinion on the state that it had. It may lag, and the others may record the entry. So the gateway
//! waits for the height at which the entry was judged, and judges it again on its own replica:
//!
//! | the replica finds the entry | the entry is |
//! |---|---|
//! | in the ledger | final |
//! | invalid | refused |
//! | early, for the reason that the authority gave after holding it | refused |
//! | valid, or early for another reason | pending, and submitted again |
//!
//! So when a caller gets a refusal, the replica already has the block that caused it.

use std::sync::Arc;
use std::time::Duration;

use tokio::time::{Instant, timeout, timeout_at};
use voting_cluster::replica::Submitted;
use voting_cluster::{Chain, EntryStatus};
use voting_core::entry::{EntryBytes, VerifiedEntry};
use voting_core::ids::EntryHash;
use voting_core::mempool::{Admission, Mempool, Tip};
use voting_core::seams::QueueError;
use voting_core::state::Refusal;
use voting_core::time::Timestamp;

use crate::codes::Code;

/// The pause before an entry is submitted again. The other authorities usually have it already, and record it sooner than this.
const RESUBMIT_AFTER: Duration = Duration::from_millis(250);
/// How long the replica may take to reach the height of a refusal. A faulty authority can name one that never comes.
const CATCH_UP_WAIT: Duration = Duration::from_secs(3);

/// What this replica says to an authority's refusal.
pub(super) enum Verdict {
    /// The entry is final or refused.
    Decided(EntryStatus),
    /// The replica lacks blocks that the authority had.
    Behind,
    /// The entry may still be recorded.
    Overruled,
}

/// Puts an entry into its chain's queue, unless its outcome is known.
pub(super) async fn enqueue(chain: &Chain, entry: &EntryBytes) -> Result<Submitted, QueueError> {
    let submitted = chain.replica.submit(chain.queue.as_ref(), entry.clone()).await?;
    if matches!(submitted, Submitted::Waiting(_)) {
        chain.replica.note_pending(entry.hash());
    }
    Ok(submitted)
}

/// Waits until an entry that [`enqueue`] has submitted is final, or its refusal is confirmed. Returns `Pending` after `wait`.
pub(super) async fn outcome(chain: &Chain, entry: &EntryBytes, mut submitted: Submitted, wait: Duration) -> EntryStatus {
    let followed = async move {
        loop {
            let status = answer(chain, entry.hash(), submitted, wait).await;
            let EntryStatus::Refused { code, reason } = &status else { return status };
            // Boxed, so that a ballot that is not refused does not pay for it.
            if let Some(decided) = Box::pin(await_confirmation(chain, entry, code, reason)).await {
                return decided;
            }
            // A full queue is no answer, because another authority may have the entry.
            submitted = enqueue(chain, entry).await.unwrap_or(Submitted::Decided(status));
        }
    };
    timeout(wait, followed).await.unwrap_or(EntryStatus::Pending)
}

/// Waits for a block with the entry, or for the first authority that refuses it.
async fn answer(chain: &Chain, entry: EntryHash, submitted: Submitted, wait: Duration) -> EntryStatus {
    let status = match submitted {
        Submitted::Decided(status) => return status,
        Submitted::Waiting(waiter) => waiter.wait(wait).await,
    };
    // `note_pending` may have overwritten a refusal that arrived just before it.
    if let EntryStatus::Refused { code, reason } = &status {
        chain.replica.note_refused(entry, code.clone(), reason.clone());
    }
    status
}

/// Reviews a refusal after each block. Returns `None` when it is time to submit the entry again.
async fn await_confirmation(chain: &Chain, entry: &EntryBytes, code: &str, reason: &str) -> Option<EntryStatus> {
    let (mut heights, refused_at) = (chain.replica.heights(), Instant::now());
    loop {
        heights.mark_unchanged();
        let verdict = review(chain, entry, code, reason).await;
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

/// Judges an entry that an authority has refused with `code` and `reason`. It waits for no block.
pub(super) async fn review(chain: &Chain, entry: &EntryBytes, code: &str, reason: &str) -> Verdict {
    let (replica, hash) = (&chain.replica, entry.hash());
    if let status @ EntryStatus::Final(_) = replica.status(&hash) {
        return Verdict::Decided(status);
    }
    // An older authority cannot read a new kind of entry. No block changes that, and it has shared the entry with nobody.
    if code == Code::MalformedEntry.as_str() {
        return Verdict::Decided(refused(Code::MalformedEntry.as_str(), reason.to_owned()));
    }
    let tip = replica.tip();
    if replica.refused_at(&hash).is_some_and(|height| height > tip.state.height()) {
        return Verdict::Behind;
    }
    let verified = replica.verifier().verify_all(vec![entry.clone()], &tip.state).await.pop();
    let verified = match verified {
        Some(Ok(verified)) => verified,
        Some(Err(error)) => return Verdict::Decided(refused(error.code(), error.to_string())),
        None => return Verdict::Overruled,
    };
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
    refusal.map_or(Verdict::Overruled, |refusal| Verdict::Decided(refused(refusal.code(), refusal.to_string())))
}

/// Returns the status of a refused entry.
pub(super) fn refused(code: &'static str, reason: String) -> EntryStatus {
    EntryStatus::Refused { code: code.into(), reason }
}
