//! Fetches an election, and explains whether and how the caller can vote in it.

use voting_core::ElectionId;
use voting_core::election::BallotForm;
use voting_gateway::api::ParsedElection;

use crate::client::{Auth, Client};
use crate::exit::Result;

/// Fetches an election with all its details.
pub(crate) async fn fetch(client: &Client, id: ElectionId) -> Result<ParsedElection> {
    client.get(&format!("/elections/{id}"), Auth::IfSignedIn).await
}

/// Explains the server's code for why the caller cannot vote.
pub(crate) fn explain_reason(reason: &str) -> &str {
    match reason {
        "not_signed_in" => "you are not signed in",
        "not_on_roll" => "you are not on the roll",
        "not_open_yet" => "it is not open yet",
        "closed" => "it is closed",
        "already_voted" => "you have voted already",
        "cancelled" => "it was cancelled",
        other => other,
    }
}

/// Returns the option of `voting vote` for a ballot form.
pub(crate) const fn vote_option(form: BallotForm) -> &'static str {
    match form {
        BallotForm::Marks => "--choice NAME",
        BallotForm::Ranking => "--rank NAME --rank NAME, the best first",
        BallotForm::Scores => "--score NAME=SCORE",
    }
}
