//! Submits signed entries, and waits for a [confirmed](super::confirm) outcome.
//!
//! What the gateway signs comes here through [`Ledgers::ensure`]. Other entries have nothing to plan: those of trustees and
//! authorities, and the acts that a roll has stored beside its pending change.

use std::sync::Arc;
use std::time::Duration;

use tokio::time::{Instant, timeout_at};
use voting_cluster::{Chain, EntryStatus};
use voting_core::entry::{Entry, OfficerAct, VerifiedEntry};
use voting_core::ids::{BlockHash, EntryHash};
use voting_core::sealed::ceremony::CeremonyRefusal;
use voting_core::state::{Position, Refusal};

use super::confirm::{enqueue, outcome, refused};
use super::service::Ledgers;
use crate::codes::Code;
use crate::problem::Problem;

/// How long a check waits for a block that the client may have seen at another gateway. Clients do not say which height they saw.
pub(super) const CLIENT_LEAD: Duration = Duration::from_millis(500);

impl Ledgers {
    /// Checks that the next block could contain `entry`, so that strangers cannot fill the queue.
    ///
    /// This replica may not have the previous step yet. So a ceremony step in the wrong phase passes, and a mix step out of order is
    /// judged again after the next block.
    pub(crate) async fn check_entry(&self, entry: &Arc<VerifiedEntry>) -> Result<(), Problem> {
        let replica = &self.chain_for(entry.entry()).replica;
        let (mut heights, until) = (replica.heights(), Instant::now() + CLIENT_LEAD);
        loop {
            let (state, now, entry) = (replica.state(), self.clock.now(), Arc::clone(entry));
            // The last part of a mix takes seconds to verify. The parent's hash only seeds lots, which these entries do not use.
            let judged = tokio::task::spawn_blocking(move || state.could_follow_at(BlockHash::GENESIS, now, &entry));
            let refusal = match judged.await.map_err(Problem::internal)? {
                Ok(()) | Err(Refusal::Ceremony(CeremonyRefusal::Phase { .. })) => return Ok(()),
                Err(refusal) => refusal,
            };
            let may_be_early = matches!(Code::parse(refusal.code()), Some(Code::MixOrder | Code::MixStale | Code::MixUnfinished));
            if !may_be_early || !matches!(timeout_at(until, heights.changed()).await, Ok(Ok(()))) {
                return Err(refusal.into());
            }
        }
    }

    fn chain_for(&self, entry: &Entry) -> Arc<Chain> {
        entry.election().map_or_else(|| Arc::clone(self.chains.main()), |election| self.chains.of(election))
    }

    /// Submits an entry to its chain, and waits until it is final or its refusal is confirmed. Returns `Pending` if that takes too
    /// long. After a refusal with `act_sequence`, the replica has the act that took the number.
    pub(crate) async fn submit(&self, entry: &Entry) -> Result<EntryStatus, Problem> {
        let (chain, bytes) = (self.chain_for(entry), entry.to_bytes());
        let mut heights = chain.replica.heights();
        // The ledger settles an act as soon as any act has its number, even if no refusal ever arrives.
        let by_number = || if let Entry::Act(signed) = entry { fate_of(&chain, &signed.content, bytes.hash()) } else { None };
        if let Some(status) = by_number() {
            return Ok(status);
        }
        let submitted = enqueue(&chain, &bytes).await?;
        let mut decided = Box::pin(outcome(&chain, &bytes, submitted, self.waits.act));
        loop {
            tokio::select! {
                status = &mut decided => return Ok(status),
                Ok(()) = heights.changed() => {
                    if let Some(status) = by_number() {
                        return Ok(status);
                    }
                }
            }
        }
    }

    /// Like [`Self::submit`], but returns where the entry was recorded, or else the problem.
    pub(crate) async fn record(&self, entry: &Entry) -> Result<Position, Problem> {
        match self.submit(entry).await? {
            EntryStatus::Final(position) => Ok(position),
            status => Err(undecided(status)),
        }
    }
}

/// Returns an act's status if the replica has an act with its number. `hash` is that of its entry.
fn fate_of(chain: &Chain, act: &OfficerAct, hash: EntryHash) -> Option<EntryStatus> {
    let state = chain.replica.state();
    let election = state.election(act.election)?;
    let expected = election.acts().len() as u32 + 1;
    if act.sequence >= expected {
        return None;
    }
    let overtaken = Refusal::ActSequence { actual: act.sequence, expected };
    Some(election.entry_position(hash).map_or_else(|| refused(overtaken.code(), overtaken.to_string()), EntryStatus::Final))
}

/// Returns the problem for an entry that did not become final.
pub(super) fn undecided(status: EntryStatus) -> Problem {
    match status {
        EntryStatus::Refused { code, reason } => Problem::refused(&code, reason),
        _ => Code::NoQuorum.into(),
    }
}
