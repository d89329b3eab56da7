//! The service that runs meetings.

use std::sync::Arc;

use voting_api::full::{Meeting, MeetingVote};
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::agenda::Outline;
use voting_gateway_elections::elections::Elections;
use voting_gateway_ledger::ledger::Ledgers;
use voting_gateway_rolls::roll::Rolls;

use super::feed::Feeds;
use super::view::{disclosed_vote, meeting_model, vote_model};

/// Carries out what the chair does. Whether the caller may is for its callers to check.
pub struct Meetings {
    pub(super) ledgers: Arc<Ledgers>,
    pub(super) rolls: Arc<Rolls>,
    pub(super) elections: Arc<Elections>,
    pub feeds: Feeds,
}

impl Meetings {
    pub fn new(ledgers: Arc<Ledgers>, rolls: Arc<Rolls>, elections: Arc<Elections>) -> Self {
        Self { feeds: Feeds::new(Arc::clone(&ledgers)), ledgers, rolls, elections }
    }

    /// Describes every meeting. It leaves the feeds alone, which a long list would push out.
    pub fn list(&self, is_shown: impl Fn(&ElectionState) -> bool) -> Vec<Meeting> {
        let (snapshot, mut meetings) = (self.ledgers.chains().snapshot(), Vec::new());
        for state in snapshot.states() {
            let shown = state.elections().filter(|election| election.is_meeting() && is_shown(election));
            meetings.extend(shown.map(|meeting| meeting_model(state, meeting, vote_model)));
        }
        meetings
    }

    /// Describes a vote as it is now.
    pub fn vote(&self, id: ElectionId) -> Result<MeetingVote, Problem> {
        let state = self.ledgers.chains().of(id).replica.state();
        let vote = state.election(id).ok_or_else(|| Problem::no_election(id))?;
        Ok(disclosed_vote(&state, vote))
    }

    /// Reads something from a meeting's agenda as it is now.
    pub(super) fn outlined<T>(
        &self,
        meeting: ElectionId,
        read: impl FnOnce(&Outline<'_>) -> Result<T, Problem>,
    ) -> Result<T, Problem> {
        let now = self.ledgers.basis(meeting);
        let outline = Outline::of(now.state(), now.election()?);
        read(&outline)
    }

    /// Returns the current state of a meeting or a vote.
    pub fn current(&self, id: ElectionId) -> Result<Arc<ElectionState>, Problem> {
        self.ledgers.current(id)
    }
}
