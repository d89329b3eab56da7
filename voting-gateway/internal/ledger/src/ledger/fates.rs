//! Reads the blocks on which [a ballot's fate](ElectionState::fate_of) depends. As long as every ballot counts, there are none.

use voting_core::codec::Canonical as _;
use voting_core::entry::Entry;
use voting_core::ids::{ElectionId, Height};
use voting_core::state::{BallotOrigins, ElectionState, Fate, Position, UnreadBallot};
use voting_gateway_base::problem::Problem;

use super::chains::block_at;
use super::service::Ledgers;

impl Ledgers {
    /// Returns the origins that the fates of these ballots need. It reads each block once.
    pub async fn ballot_origins(&self, election: &ElectionState, ballots: &[Position]) -> Result<BallotOrigins, Problem> {
        let meeting = election.meeting_id().and_then(|id| self.chains.election(id));
        let meeting = meeting.as_deref().unwrap_or(election);
        let mut origins = BallotOrigins::default();
        for &ballot in ballots {
            while let Err(unread @ UnreadBallot(position)) = election.fate_of(meeting, ballot, &origins) {
                let was_read = origins.has(position);
                self.read_origins(election.id(), position.height, &mut origins).await?;
                if was_read || !origins.has(position) {
                    return Err(Problem::internal(unread));
                }
            }
        }
        Ok(origins)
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

    async fn read_origins(&self, id: ElectionId, height: Height, origins: &mut BallotOrigins) -> Result<(), Problem> {
        let chain = self.chains.of(id);
        let finalized = match chain.replica.recent(height) {
            Some(committed) => committed.block.as_ref().clone(),
            None => block_at(&chain, height).await?,
        };
        for (index, bytes) in (0_u32..).zip(&finalized.block.entries) {
            if let Entry::Cast(signed) = Entry::from_canonical(bytes.as_slice()).map_err(Problem::internal)? {
                origins.note(Position { height, index }, &signed.ballot);
            }
        }
        Ok(())
    }
}
