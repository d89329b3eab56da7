//! Changes a vote so that every member has one vote, where their weights would reveal their choices.

use voting_api::codes::Code;
use voting_core::election::{Phase, VoteOf};
use voting_core::ids::ElectionId;
use voting_core::state::{ElectionState, MeetingRefusal, Refusal};
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::agenda::keeping_origin;
use voting_gateway_elections::elections::by_head::{by_head, condition_by_weight};
use voting_gateway_elections::elections::derive::{Derived, Start, derive};

use super::service::Meetings;
use super::warnings::may_have_absent_voters;

/// The public reason for cancelling the weighted vote.
const CALLED_AGAIN: &str = voting_api::ServerReason::CalledAgain.as_str();

impl Meetings {
    /// Returns the id of the vote that is counted by head. A vote on the agenda is changed. One that has been called is cancelled
    /// unread, and called again, because its ballots are bound to its rules. Repeating it goes no further.
    /// `is_confirmed` is whether the chair knows that this sets its early ballots aside.
    pub async fn count_by_head(
        &self,
        meeting: &ElectionState,
        vote: &ElectionState,
        is_confirmed: bool,
    ) -> Result<ElectionId, Problem> {
        if (0..vote.definition().contests.len()).all(|at| vote.terms().question(at).is_by_head) {
            return Ok(vote.id());
        }
        if let Some(title) = condition_by_weight(&vote.charter()) {
            return Err(Problem::worded(Code::OutOfOrder, "refusal-needs-weights", &[("title", title)]));
        }
        let wrong_phase = |detail| Err(Problem::new(Code::WrongPhase, detail));
        match vote.phase() {
            // The mark also lets next year's copy tell this step from an edit.
            Phase::Draft => {
                self.redefine(meeting, vote, keeping_origin(vote, by_head(vote.charter())), true).await.map(|()| vote.id())
            }
            Phase::Open if may_have_absent_voters(vote) => {
                wrong_phase("this vote was opened for early voting, and members who are not here could not vote again")
            }
            Phase::Open => {
                self.check_early_ballots(vote, is_confirmed)?;
                self.call_again_by_head(meeting, vote).await
            }
            Phase::Cancelled if vote.cancel_reason() == Some(CALLED_AGAIN) => self.call_again_by_head(meeting, vote).await,
            _ => wrong_phase("this vote is closed, so its rules cannot change"),
        }
    }

    /// Returns the vote that [`Self::count_by_head`] would put in the place of this one.
    pub fn derive_by_head(&self, meeting: &ElectionState, vote: &ElectionState) -> Result<Derived, Problem> {
        derive(vote, Start::BoundWords, |weighted| {
            let mut charter = by_head(self.same_again(vote, weighted)?);
            charter.terms = charter.terms.with_vote(VoteOf { meeting: meeting.id(), follows: Some(vote.id()) });
            Ok(charter)
        })
    }

    async fn call_again_by_head(&self, meeting: &ElectionState, vote: &ElectionState) -> Result<ElectionId, Problem> {
        let charter = self.derive_by_head(meeting, vote)?.charter;
        // A new vote that is sure to be refused must not cost the old one.
        charter.check()?;
        if let Some(quorum) = meeting.quorum().filter(|quorum| !quorum.is_met()) {
            let inquorate = Problem::from(Refusal::from(MeetingRefusal::NoQuorum(quorum)));
            return Err(self.in_votes(meeting, inquorate).await);
        }
        self.end_vote(vote.id(), CALLED_AGAIN.to_owned()).await?;
        self.call_derived(meeting, charter).await
    }
}
