//! What the chair asks and does about a secret vote that may show how members voted: before it, and once it is [held](super::held).

use voting_api::SecrecyWarning;
use voting_api::codes::Code;
use voting_core::election::{Phase, Question};
use voting_core::state::{ElectionState, Record};
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::disclosure::is_held;

use super::service::Meetings;
use super::warnings::{motion, warning, warning_before};
use super::withheld;

/// A vote that the chair is about to call.
pub enum Planned<'a> {
    /// One that is on the agenda or open ahead, or else the repeat of one that has been called.
    Vote(&'a ElectionState),
    /// A motion from the floor, for everybody or for one of the meeting's audiences. `question` has its other terms.
    Motion { audience: Option<&'a str>, question: Question },
}

impl Meetings {
    /// Returns what a vote may reveal if it is called now.
    pub async fn warning_before(&self, meeting: &ElectionState, planned: Planned<'_>) -> Result<SecrecyWarning, Problem> {
        let (charter, vote) = match planned {
            // Those who have voted early on an amended motion will not be entitled.
            Planned::Vote(vote) => (vote.charter(), (!self.is_superseded(meeting, vote)).then_some(vote.id())),
            Planned::Motion { audience, question } => (motion(meeting, audience, question)?, None),
        };
        let (id, state) = (meeting.id(), self.ledgers.chains().of(meeting.id()).replica.state());
        let examined = tokio::task::spawn_blocking(move || {
            let vote = vote.and_then(|vote| state.election(vote)).map(|vote| &**vote);
            Some(warning_before(&state, state.election(id)?, &charter, vote))
        });
        examined.await.map_err(Problem::internal)?.ok_or_else(|| Problem::no_election(id))
    }

    fn is_superseded(&self, meeting: &ElectionState, vote: &ElectionState) -> bool {
        matches!(self.successor_of(meeting.id(), vote), Ok(Some(_)))
    }

    /// Returns what a vote may reveal, from its call to its close.
    pub fn warning(&self, vote: &ElectionState) -> Option<SecrecyWarning> {
        warning(&self.ledgers.chains().of(vote.id()).replica.state(), vote)
    }

    /// Makes the outcome of a held vote public, without its figures. Repeating it changes nothing.
    pub async fn announce_verdict(&self, vote: &ElectionState) -> Result<(), Problem> {
        match vote.phase() {
            Phase::Published => Err(Problem::new(Code::WrongPhase, "the figures of this vote are already public")),
            _ if is_held(vote) => self.ledgers.ensure_record(vote.id(), Record::VerdictOnly).await,
            _ => Err(Problem::new(Code::WrongPhase, "only a vote whose figures are held back can be announced without them")),
        }
    }

    /// Publishes the figures of a counted vote, whatever they reveal. Repeating it changes nothing.
    pub async fn publish_vote(&self, vote: &ElectionState) -> Result<(), Problem> {
        match vote.phase() {
            Phase::Published => Ok(()),
            Phase::Tallied => self.elections.publish_result(vote).await,
            _ => Err(Problem::new(Code::WrongPhase, "a vote can be published once it is counted")),
        }
    }

    /// Returns the title of a vote whose decryption the meeting's bundle must not give away.
    pub fn held_title(&self, meeting: &ElectionState) -> Option<String> {
        withheld::held_title(&self.ledgers.votes_of(meeting))
    }
}
