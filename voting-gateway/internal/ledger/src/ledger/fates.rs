//! Reads the blocks on which [a ballot's fate](ElectionState::fate_of) depends. As long as every ballot counts, there are none.

use std::collections::BTreeMap;
use std::sync::Arc;

use voting_core::block::{EntryBytes, FinalizedBlock};
use voting_core::codec::Canonical as _;
use voting_core::entry::Entry;
use voting_core::ids::{ElectionId, Height};
use voting_core::state::{BallotOrigins, ElectionState, Fate, Position, UnreadBallot};
use voting_gateway_base::problem::Problem;

use super::chains::block_at;
use super::service::Ledgers;

/// A fate depends on the ballot itself, and on the one that has replaced it.
const MAX_ORIGINS_PER_FATE: usize = 2;

impl Ledgers {
    /// Returns the origins that the fates of these ballots need. It reads each block at most twice.
    pub async fn ballot_origins(&self, election: &ElectionState, ballots: &[Position]) -> Result<BallotOrigins, Problem> {
        let meeting = election.meeting_id().and_then(|id| self.chains.election(id));
        let meeting = meeting.as_deref().unwrap_or(election);
        let mut origins = BallotOrigins::default();
        for _ in 0..=MAX_ORIGINS_PER_FATE {
            let mut unread = BTreeMap::<Height, Vec<u32>>::new();
            for &ballot in ballots {
                if let Err(UnreadBallot(position)) = election.fate_of(meeting, ballot, &origins) {
                    unread.entry(position.height).or_default().push(position.index);
                }
            }
            if unread.is_empty() {
                return Ok(origins);
            }
            for (height, indexes) in unread {
                let finalized = self.block_of(election.id(), height).await?;
                note_origins(&mut origins, height, &finalized.block.entries, &indexes)?;
            }
        }
        Err(Problem::internal("the ledger's ballots do not settle a fate"))
    }

    /// Returns the fate of each ballot that paper or a strike has taken out of the count for good, and `None` for the others.
    pub async fn taken_out(&self, id: ElectionId, ballots: &[Position]) -> Result<Vec<Option<Fate>>, Problem> {
        let has_paper = |election: &ElectionState| election.paper().is_some_and(|paper| paper.replaced() > 0);
        let election = self.chains.election(id);
        let Some(election) = election.filter(|election| has_paper(election) || election.determinations().struck_ballots() > 0)
        else {
            return Ok(vec![None; ballots.len()]);
        };
        let origins = self.ballot_origins(&election, ballots).await?;
        let meeting = self.meeting_of(&election);
        let mut fates = Vec::new();
        for &ballot in ballots {
            let fate = election.fate_of(&meeting, ballot, &origins).map_err(Problem::internal)?;
            // Until the paper is settled, a mark can be taken back.
            let is_out = fate == Fate::Struck || (fate == Fate::ReplacedByPaper && has_paper(&election));
            fates.push(is_out.then_some(fate));
        }
        Ok(fates)
    }

    /// Counts the voters of a counted election who had a ballot replaced by one from another key.
    pub async fn replaced_elsewhere(&self, election: &ElectionState) -> Result<u64, Problem> {
        if election.report().is_none() || election.ballots() == election.voted() {
            return Ok(0);
        }
        // The lock is held throughout, because all members may ask for a new result at once.
        let mut counts = self.replacement_counts.lock().await;
        if let Some(count) = counts.get(&election.digest()) {
            return Ok(*count);
        }
        let copy = election.clone();
        let uncounted = tokio::task::spawn_blocking(move || copy.uncounted_ballots()).await.map_err(Problem::internal)?;
        let origins = self.ballot_origins(election, &uncounted).await?;
        let meeting = election.meeting_id().and_then(|id| self.chains.election(id));
        let count = election.replaced_elsewhere(meeting.as_deref().unwrap_or(election), &uncounted, &origins);
        let count = count.map_err(Problem::internal)?;
        counts.put(election.digest(), count);
        Ok(count)
    }

    async fn block_of(&self, id: ElectionId, height: Height) -> Result<Arc<FinalizedBlock>, Problem> {
        let chain = self.chains.of(id);
        match chain.replica.recent(height) {
            Some(committed) => Ok(Arc::clone(&committed.block)),
            None => block_at(&chain, height).await.map(Arc::new),
        }
    }
}

/// Notes the ballots at some indexes of a block. The others are not decoded: there may be a thousand.
fn note_origins(origins: &mut BallotOrigins, height: Height, entries: &[EntryBytes], indexes: &[u32]) -> Result<(), Problem> {
    for &index in indexes {
        let position = Position { height, index };
        let missing = || Problem::internal(UnreadBallot(position));
        let bytes = entries.get(index as usize).ok_or_else(missing)?;
        let Entry::Cast(signed) = Entry::from_canonical(bytes.as_slice()).map_err(Problem::internal)? else {
            return Err(missing());
        };
        origins.note(position, &signed.ballot);
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use voting_core::ids::ChainId;
    use voting_core::testing::{ballot, definition, key};

    use super::*;

    #[test]
    fn only_the_ballots_that_are_asked_for_are_decoded() {
        let cast = Entry::Cast(ballot(ChainId([7; 32]), &definition(1, &["Ada", "Bob"]), &key(0), &[0]));
        let entries = [EntryBytes::new(b"no entry".to_vec()), cast.to_bytes()];
        let height = Height(3);
        let mut origins = BallotOrigins::default();
        assert!(note_origins(&mut origins, height, &entries, &[1]).is_ok());
        assert!(origins.has(Position { height, index: 1 }));
        assert!(note_origins(&mut origins, height, &entries, &[0]).is_err());
        assert!(note_origins(&mut origins, height, &entries, &[2]).is_err());
    }
}
