//! Why a bundle is held back. It follows from the states alone, so a partner holds back the same.

use std::sync::Arc;

use voting_api::codes::Code;
use voting_api::{PartnerName, VoteObstacle};
use voting_core::election::Secrecy;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::disclosure::{
    Disclosure, has_public_sealed_ballots, has_unexamined_figures, has_unpublished_result, why_hidden,
};

use super::view::obstacle;

/// Something in a bundle that the public must not learn yet.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Withheld {
    /// The tellers' figures of a secret vote, whose result may still be held.
    TellersFigures,
    /// The ballots of the unfinished vote by name with this title.
    RunningVote(String),
    /// The decryption of the held vote with this title.
    HeldVote(String),
    /// The decryption of the vote with this title, whose result is not out yet. It may wait for the decision of a tie.
    UnpublishedVote(String),
}

impl Withheld {
    /// Examines an election, or a meeting and its `votes`. Whether an election's own ballots are public is a separate question.
    pub fn in_bundle(root: &ElectionState, votes: &[Arc<ElectionState>]) -> Vec<Self> {
        let has_figures = has_unexamined_figures(root) || votes.iter().any(|vote| has_unexamined_figures(vote));
        let unpublished = votes.iter().find(|vote| has_unpublished_result(vote));
        let found = [
            has_figures.then_some(Self::TellersFigures),
            running_title(root, votes).map(Self::RunningVote),
            held_title(votes).map(Self::HeldVote),
            unpublished.map(|vote| Self::UnpublishedVote(vote.definition().title.clone())),
        ];
        found.into_iter().flatten().collect()
    }

    /// Whether those who run the election, and its trustees, get the bundle all the same.
    pub const fn is_shown_to_officers(&self) -> bool {
        !matches!(self, Self::RunningVote(_))
    }

    pub fn problem(&self) -> Problem {
        let detail = match self {
            Self::TellersFigures => {
                "the record has the tellers' figures of a secret vote, which could show how people voted: wait for its result"
                    .to_owned()
            }
            Self::RunningVote(title) => format!("the record would show how `{title}` stands: wait for its result"),
            Self::HeldVote(title) => {
                format!("the record has the figures of `{title}`, which are held back because they would show how members voted")
            }
            Self::UnpublishedVote(title) => format!("the record has the figures of `{title}`: wait for its result"),
        };
        Problem::new(Code::ResultsHidden, detail)
    }
}

/// Refuses the bundle of a sealed election, or of a meeting with these `votes`, unless everybody may read it.
pub fn check_bundle_is_public(root: &ElectionState, votes: &[Arc<ElectionState>]) -> Result<(), Problem> {
    match Withheld::in_bundle(root, votes).first() {
        Some(withheld) => Err(withheld.problem()),
        None if root.is_meeting() || has_public_sealed_ballots(root) => Ok(()),
        None => Err(why_hidden(root)),
    }
}

/// Trustees decrypt only what they have verified in the bundle, and have no accounts. So an unfinished vote by name is no reason to
/// hold it back while a vote waits for them. A partner has a feed of its own.
fn running_title(meeting: &ElectionState, votes: &[Arc<ElectionState>]) -> Option<String> {
    let is_running =
        |vote: &ElectionState| vote.definition().secrecy == Secrecy::Open && !vote.phase().is_finished() && vote.ballots() > 0;
    let is_needed =
        PartnerName::of(meeting.definition()).is_none() && votes.iter().any(|vote| obstacle(vote) == Some(VoteObstacle::Trustees));
    votes.iter().find(|vote| !is_needed && is_running(vote)).map(|vote| vote.definition().title.clone())
}

pub(super) fn held_title(votes: &[Arc<ElectionState>]) -> Option<String> {
    votes.iter().find(|vote| Disclosure::of(vote).is_some()).map(|vote| vote.definition().title.clone())
}
