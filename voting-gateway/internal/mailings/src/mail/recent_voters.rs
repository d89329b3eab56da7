//! Finds out whose ballots may still need a confirmation.
//!
//! Where voters may vote again, the store keeps a record for each of them until the end. Reading them all after every ballot would
//! take ever longer, so a sender reads the blocks since its last look instead.

use std::collections::BTreeSet;

use voting_core::election::{Phase, RevoteRule};
use voting_core::entry::Entry;
use voting_core::ids::{Height, Pseudonym};
use voting_core::seams::StoreError;
use voting_core::state::{ElectionState, Position};
use voting_core::time::Timestamp;
use voting_gateway_ledger::ledger::Ledgers;
use voting_gateway_ledger::ledger::events::MAX_BLOCKS;

/// An election as a sender has seen it at one height.
#[derive(Clone, Copy)]
pub(super) struct Look {
    pub(super) height: Height,
    ballots: u64,
    pub(super) is_over: bool,
}

impl Look {
    pub(super) fn at(election: &ElectionState, height: Height) -> Self {
        let is_over = !matches!(election.phase(), Phase::Draft | Phase::Ready | Phase::Scheduled | Phase::Open);
        Self { height, ballots: election.ballots(), is_over }
    }

    pub(super) const fn has_news_since(self, earlier: Self) -> bool {
        self.ballots != earlier.ballots || self.is_over != earlier.is_over
    }

    /// Returns the voters who have cast a ballot since an earlier look, or `None` if all stored voters must be checked.
    pub(super) async fn voters_since(
        self,
        earlier: Option<Self>,
        ledgers: &Ledgers,
        election: &ElectionState,
    ) -> Result<Option<BTreeSet<Pseudonym>>, StoreError> {
        let Some(earlier) = earlier else { return Ok(None) };
        // Otherwise the store has only those who are still to be told.
        let keeps_voters = election.definition().revote != RevoteRule::FirstCounts;
        let fits_one_scan = self.height.0 <= earlier.height.0.saturating_add(MAX_BLOCKS);
        // A last check of everybody makes up for a confirmation that the store has lost.
        if !keeps_voters || !fits_one_scan || self.is_over {
            return Ok(None);
        }
        let voter = |_: Position, _: Timestamp, entry: &Entry| {
            let Entry::Cast(signed) = entry else { return None };
            Some(election.voter_of_key(&signed.ballot.voter)?.0)
        };
        let after = Position { height: earlier.height, index: u32::MAX };
        match ledgers.scan(election, Some(after), usize::MAX, voter).await {
            Ok(scan) => Ok(Some(scan.found.into_iter().collect())),
            Err(problem) => Err(StoreError::Unavailable(problem.code().to_owned())),
        }
    }
}
