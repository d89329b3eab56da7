//! Hides drafts, and the turnout of cancelled elections.

use voting_api::codes::Code;
use voting_core::election::Phase;
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;

/// The cancellation reason that marks a draft as deleted on the ledger.
pub const DELETED_REASON: &str = "This draft was deleted.";

/// Whether an election is visible. A draft, even a cancelled one, needs `sees_drafts`. A deleted draft is never visible,
/// nor is the envelope of a record.
pub fn is_visible(election: &ElectionState, sees_drafts: bool) -> bool {
    election.was_announced() || (sees_drafts && !is_deleted(election) && election.is_real())
}

/// Whether it is a draft that was deleted.
pub fn is_deleted(election: &ElectionState) -> bool {
    !election.was_announced() && election.cancel_reason() == Some(DELETED_REASON)
}

/// Whether it belongs in lists of elections. Meetings have their own, which includes their votes.
pub fn is_listed(election: &ElectionState) -> bool {
    !election.is_meeting() && election.meeting_id().is_none()
}

/// Returns the problem for an election that does not exist, or that the caller may not see or run.
///
/// It repeats only what is no id, so that the response is the same in each case.
pub fn unknown_election(id: &str) -> Problem {
    if id.parse::<ElectionId>().is_ok() {
        let detail = "there is no election with this id, or it is for members only, or you do not run it";
        return Problem::new(Code::UnknownElection, detail);
    }
    Problem::new(Code::UnknownElection, format!("there is no election `{}`", id.chars().take(64).collect::<String>()))
}

/// The turnout that the API shows.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Turnout {
    /// Voters whose ballot counts.
    pub voted: u64,
    /// Ballots recorded, replaced ones included.
    pub ballots: u64,
}

impl Turnout {
    /// Returns an election's turnout, which is zero once it is cancelled.
    pub fn of(election: &ElectionState) -> Self {
        if election.phase() == Phase::Cancelled {
            return Self::default();
        }
        Self { voted: election.voted(), ballots: election.ballots() }
    }

    /// Like `voted`, but with those whose paper ballot counts.
    pub fn with_paper(election: &ElectionState) -> u64 {
        if election.phase() == Phase::Cancelled { 0 } else { counted_voters(election) }
    }
}

/// Returns the number of voters whose ballot counts, online or on paper. Paper counts once it is settled.
pub fn counted_voters(election: &ElectionState) -> u64 {
    election.voted() + election.paper().filter(|paper| paper.is_settled()).map_or(0, |paper| paper.counted())
}
