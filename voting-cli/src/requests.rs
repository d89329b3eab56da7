//! Requests that a second organiser must agree to: adding late voters, striking voters, and withdrawing a candidate.

use voting_client::api::ChangeRisk;
use voting_client::office::Election;
use voting_core::ElectionId;

use crate::output::Output;

/// The state of a request that nobody has answered.
const ASKED: &str = "asked";

/// Says who can agree to a request that has just been made.
pub(crate) fn note_who_can_agree(id: ElectionId, out: &Output) {
    out.note(format!(
        "only an administrator or somebody who runs this election can agree; to add a helper: voting elections helpers {id} --add EMAIL"
    ));
}

/// Returns a request's state for people. `is_too_late` says that it can no longer be granted.
pub(crate) fn describe_state(state: &str, is_too_late: bool) -> String {
    if is_too_late && state == ASKED { "lapsed".to_owned() } else { state.to_owned() }
}

/// Warns of the requests that closing an election leaves unanswered. Returns whether there are any. A warning is not worth an
/// error.
pub(crate) async fn warn_of_unanswered(election: &Election, out: &Output) -> bool {
    let id = election.id();
    let adds = election.late_voters().await.is_ok_and(|all| all.requests.iter().any(|request| request.state == ASKED));
    if adds {
        out.warn(format!("a request to add voters is unanswered, and lapses when voting closes: voting voters late {id}"));
    }
    let withdraws = has_unanswered_withdrawal(election).await;
    if withdraws {
        out.warn(format!(
            "a request to withdraw a candidate is unanswered, so they are still in the count: voting elections withdraw {id}"
        ));
    }
    adds || withdraws
}

/// Whether a request to withdraw a candidate is known to be unanswered.
pub(crate) async fn has_unanswered_withdrawal(election: &Election) -> bool {
    election.withdrawals().await.is_ok_and(|all| all.requests.iter().any(|request| request.state == ASKED))
}

/// Warns of what agreeing to a request would do to the result, or to the secrecy of ballots.
pub(crate) fn warn_of_risks(number: u32, risks: &[ChangeRisk], out: &Output) {
    for risk in risks {
        out.warn(format!("request {number}: {}", risk.message));
    }
}
