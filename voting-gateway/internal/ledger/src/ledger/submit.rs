//! Submits signed entries, and waits for a [confirmed](super::confirm) outcome.
//!
//! What the gateway signs comes here through [`Ledgers::ensure`]. The entries of trustees and authorities have nothing to plan.

use std::sync::Arc;

use voting_api::codes::Code;
use voting_cluster::{Chain, EntryStatus};
use voting_core::entry::{Entry, VerifiedEntry};
use voting_core::ids::{BlockHash, ElectionId};
use voting_core::sealed::ceremony::CeremonyRefusal;
use voting_core::state::{Position, Refusal};
use voting_gateway_base::problem::Problem;

use super::confirm::{CATCH_UP_WAIT, Submission, enqueue, outcome};
use super::service::Ledgers;

impl Ledgers {
    /// Waits until the replica of an election's chain has the blocks that are final now. A client may have seen them at another gateway.
    pub async fn catch_up(&self, id: ElectionId) -> Result<(), Problem> {
        let chain = self.chains.of(id);
        if chain.catch_up(CATCH_UP_WAIT).await {
            return Ok(());
        }
        Err(Problem::new(Code::Timeout, "this gateway has fallen behind the authorities; try again"))
    }

    /// Checks that the next block could contain `entry`, so that strangers cannot fill the queue.
    ///
    /// A ceremony step in the wrong phase passes. It may be the repetition of one that is recorded, and has ended its phase.
    pub async fn check_entry(&self, entry: &Arc<VerifiedEntry>) -> Result<(), Problem> {
        let (state, now, entry) = (self.chain_for(entry.entry()).replica.state(), self.clock.now(), Arc::clone(entry));
        // The last part of a mix takes seconds to verify. The parent's hash only seeds lots, which these entries do not use.
        let judged = tokio::task::spawn_blocking(move || state.could_follow_at(BlockHash::GENESIS, now, &entry));
        match judged.await.map_err(Problem::internal)? {
            Ok(()) | Err(Refusal::Ceremony(CeremonyRefusal::Phase { .. })) => Ok(()),
            Err(refusal) => Err(refusal.into()),
        }
    }

    fn chain_for(&self, entry: &Entry) -> Arc<Chain> {
        entry.election().map_or_else(|| Arc::clone(self.chains.main()), |election| self.chains.of(election))
    }

    /// Submits an entry to its chain, and waits until it is final or its refusal is confirmed. Returns `Pending` if that takes too
    /// long. After a refusal with `act_sequence`, the replica has the act that took the number.
    pub(super) async fn submit(&self, entry: &Entry) -> Result<EntryStatus, Problem> {
        let (chain, submission) = (self.chain_for(entry), Submission::of(entry));
        let submitted = enqueue(&chain, &submission).await?;
        Ok(Box::pin(outcome(&chain, &submission, submitted, self.waits.act)).await)
    }

    /// Like [`Self::submit`], but returns where the entry was recorded, or else the problem.
    pub async fn record(&self, entry: &Entry) -> Result<Position, Problem> {
        match self.submit(entry).await? {
            EntryStatus::Final(position) => Ok(position),
            EntryStatus::Refused { code, reason } => Err(Problem::refused(&code, reason)),
            EntryStatus::Pending | EntryStatus::Unknown => Err(Code::NoQuorum.into()),
        }
    }
}
