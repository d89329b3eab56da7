//! Fetches an election, and explains whether and how the caller can vote in it.

use voting_core::ElectionId;
use voting_core::election::BallotForm;
use voting_gateway::api::{CannotVoteReason, ParsedElection};

use crate::client::{Auth, Client};
use crate::exit::Result;

/// Fetches an election with all its details.
pub(crate) async fn fetch(client: &Client, id: ElectionId) -> Result<ParsedElection> {
    client.get(&format!("/elections/{id}"), Auth::IfSignedIn).await
}

/// Explains the server's code for why the caller cannot vote.
pub(crate) fn explain_reason(reason: &str) -> &str {
    CannotVoteReason::named(reason).map_or(reason, |known| known.explanation())
}

/// Returns the option of `voting vote` for a ballot form.
pub(crate) const fn vote_option(form: BallotForm) -> &'static str {
    match form {
        BallotForm::Marks => "--choice NAME",
        BallotForm::Ranking => "--rank NAME --rank NAME, the best first",
        BallotForm::Scores => "--score NAME=SCORE",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reason_of_a_newer_gateway_is_shown_by_its_name() {
        assert_eq!(explain_reason("not_on_roll"), "you are not on the roll");
        assert_eq!(explain_reason("dues_unpaid"), "dues_unpaid");
    }
}
