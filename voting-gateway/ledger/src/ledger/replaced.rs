//! Finds the online ballots that paper or a strike has taken out of the count.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use voting_core::codec::Canonical as _;
use voting_core::entry::Entry;
use voting_core::ids::{ElectionId, Pseudonym};
use voting_core::state::{ElectionState, Position};

use super::service::Ledgers;
use crate::problem::Problem;

impl Ledgers {
    /// Returns those of an election's ballots whose voter's paper counts instead. It reads no block unless there are any.
    pub async fn replaced_by_paper(&self, id: ElectionId, ballots: &[Position]) -> Result<BTreeSet<Position>, Problem> {
        let Some(election) = self.chains.election(id) else { return Ok(BTreeSet::new()) };
        let Some(paper) = election.paper().filter(|paper| paper.replaced() > 0) else { return Ok(BTreeSet::new()) };
        self.cast_by(&election, ballots, &|voter| paper.has_replaced_ballot(voter)).await
    }

    /// Returns those of an election's ballots whose voter has been struck from the roll. It reads no block unless there are any.
    pub async fn struck_ballots(&self, id: ElectionId, ballots: &[Position]) -> Result<BTreeSet<Position>, Problem> {
        let election = self.chains.election(id).filter(|election| election.determinations().struck_ballots() > 0);
        let Some(election) = election else { return Ok(BTreeSet::new()) };
        self.cast_by(&election, ballots, &|voter| election.determinations().is_struck(voter)).await
    }

    /// Returns those of the ballots whose voter `is_wanted`.
    async fn cast_by(
        &self,
        election: &Arc<ElectionState>,
        ballots: &[Position],
        is_wanted: &(dyn Fn(&Pseudonym) -> bool + Sync),
    ) -> Result<BTreeSet<Position>, Problem> {
        let (id, meeting, mut found) = (election.id(), self.meeting_of(election), BTreeSet::new());
        let mut by_block: BTreeMap<_, Vec<Position>> = BTreeMap::new();
        for ballot in ballots {
            by_block.entry(ballot.height).or_default().push(*ballot);
        }
        for (height, ballots) in by_block {
            let finalized = self.chains.of(id).ledger.block(height).await.map_err(Problem::internal)?;
            let finalized = finalized.ok_or_else(|| Problem::internal(format!("block {height} is not in the ledger")))?;
            let is_theirs = |ballot: &Position| {
                let entry = finalized.block.entries.get(ballot.index as usize).map(|bytes| Entry::from_canonical(bytes.as_slice()));
                let Some(Ok(Entry::Cast(signed))) = entry else { return false };
                election.voter_of_ballot(&meeting, &signed.ballot).is_some_and(|(voter, _)| is_wanted(&voter))
            };
            found.extend(ballots.into_iter().filter(is_theirs));
        }
        Ok(found)
    }
}
