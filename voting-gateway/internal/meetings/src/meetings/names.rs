//! Shows how each member voted in a vote by name, but not before it is published.

use voting_api::codes::Code;
use voting_api::{MemberVote, NamedAnswer, NamedBallot};
use voting_core::election::{Phase, Secrecy};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_rolls::roll::Voter;

use super::service::Meetings;

/// A member, and their ballot that counts.
pub struct NamedVote {
    pub label: String,
    pub name: String,
    pub vote: MemberVote,
}

impl NamedVote {
    /// Returns the API's model, which has only online ballots, and an empty text wherever nothing was chosen.
    pub fn into_online_ballot(self) -> Option<NamedBallot> {
        let Self { label, name, vote } = self;
        if vote.is_on_paper {
            return None;
        }
        let text = |answer: NamedAnswer| if let NamedAnswer::Chose(text) = answer { text } else { String::new() };
        Some(NamedBallot { label, name, by_proxy: vote.is_by_proxy, choices: vote.answers.into_iter().map(text).collect() })
    }
}

impl Meetings {
    /// Returns the ballots that count, online or on paper, ordered by label.
    pub async fn names(&self, meeting: &ElectionState, vote: &ElectionState) -> Result<Vec<NamedVote>, Problem> {
        if vote.definition().secrecy != Secrecy::Open {
            return Err(Problem::new(Code::ResultsHidden, "this vote is secret: nobody knows how a member voted"));
        }
        if vote.phase() != Phase::Published {
            return Err(Problem::new(Code::WrongPhase, "the names are shown once the vote's result is published"));
        }
        let secret = self.rolls.secret(meeting.id()).await?;
        let named = |Voter { label, name, .. }| {
            let vote = MemberVote::of(vote, &secret.pseudonym(&label))?;
            Some(NamedVote { label, name, vote })
        };
        let mut ballots = Vec::new();
        let mut reader = self.rolls.reader(meeting.id());
        while let Some(voters) = reader.batch().await? {
            ballots.extend(voters.into_iter().filter_map(named));
        }
        ballots.sort_by(|one, other| one.label.cmp(&other.label));
        Ok(ballots)
    }
}
