//! Finds the online ballots that paper has taken out of the count.

use std::collections::{BTreeMap, BTreeSet};

use voting_core::codec::Canonical as _;
use voting_core::entry::Entry;
use voting_core::ids::ElectionId;
use voting_core::state::Position;

use super::service::Ledgers;
use crate::problem::Problem;

impl Ledgers {
    /// Returns those of an election's ballots whose voter's paper counts instead. It reads no block unless there are any.
    pub async fn replaced_by_paper(&self, id: ElectionId, ballots: &[Position]) -> Result<BTreeSet<Position>, Problem> {
        let mut replaced = BTreeSet::new();
        let Some(election) = self.chains.election(id) else { return Ok(replaced) };
        let Some(paper) = election.paper().filter(|paper| paper.replaced() > 0) else { return Ok(replaced) };
        let meeting = self.meeting_of(&election);
        let mut by_block: BTreeMap<_, Vec<Position>> = BTreeMap::new();
        for ballot in ballots {
            by_block.entry(ballot.height).or_default().push(*ballot);
        }
        for (height, ballots) in by_block {
            let finalized = self.chains.of(id).ledger.block(height).await.map_err(Problem::internal)?;
            let finalized = finalized.ok_or_else(|| Problem::internal(format!("block {height} is not in the ledger")))?;
            let is_replaced = |ballot: &Position| {
                let entry = finalized.block.entries.get(ballot.index as usize).map(|bytes| Entry::from_canonical(bytes.as_slice()));
                let Some(Ok(Entry::Cast(signed))) = entry else { return false };
                election.voter_of_ballot(&meeting, &signed.ballot).is_some_and(|(voter, _)| paper.has_replaced_ballot(&voter))
            };
            replaced.extend(ballots.into_iter().filter(is_replaced));
        }
        Ok(replaced)
    }
}
