//! Requests that a second organiser must agree to: adding late voters, striking voters, and withdrawing a candidate.

use voting_client::api::ChangeRisk;
use voting_client::api::full::WithdrawalRequest;
use voting_client::office::Election;
use voting_core::ElectionId;
use voting_core::election::Phase;

use crate::consent::Consent;
use crate::exit::Result;
use crate::output::Output;

/// The state of a request that nobody has answered.
const ASKED: &str = "asked";
/// The state of a withdrawal whose approval was interrupted.
const AGREED: &str = "agreed";
/// The state of a withdrawal that has taken effect.
const LEFT_OUT: &str = "left-out";
/// What a command could not check if the requests cannot be read.
pub(crate) const UNANSWERED_WITHDRAWAL: &str = "whether a request to withdraw a candidate is unanswered";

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
    let withdraws = warn_of_unanswered_withdrawal(election, out).await;
    adds || withdraws
}

/// Warns if a request to withdraw a candidate is known to be unanswered, and returns whether it did.
///
/// Such a request can be granted until the count. So every command that can finish a count, cancel a vote or decide it without a
/// ballot calls this first, and so does one that publishes a result.
pub(crate) async fn warn_of_unanswered_withdrawal(election: &Election, out: &Output) -> bool {
    let answer = election.withdrawals_full().await;
    // A teller may not read the requests, and an older gateway has none.
    if answer.as_ref().is_err_and(|error| !error.is_transient()) {
        return false;
    }
    let Some(all) = out.checked(UNANSWERED_WITHDRAWAL, answer) else { return false };
    if !all.requests.iter().any(|request| is_pending(request, &all.requests)) {
        return false;
    }
    let fate = if is_too_late_to_withdraw(election).await {
        "and has lapsed, so they were not left out"
    } else {
        "so that candidate can still be elected. It lapses once the vote is counted, decided or cancelled"
    };
    out.warn(format!("a request to withdraw a candidate is unanswered, {fate}: voting elections withdraw {}", election.id()));
    true
}

/// Warns a teller or a trustee that a request to withdraw a candidate is unanswered. They may not read the request itself.
pub(crate) fn warn_before_counting(out: &Output) {
    out.warn(
        "a request to withdraw a candidate is unanswered, so that candidate can still be elected. It lapses once the vote is counted: \
         ask an organiser whether to wait",
    );
}

/// Like [`warn_of_unanswered_withdrawal`], for a command that would not ask for confirmation otherwise.
pub(crate) async fn confirm_unanswered_withdrawal(
    election: &Election,
    consent: Consent,
    out: &Output,
    refused: &str,
) -> Result<()> {
    if warn_of_unanswered_withdrawal(election, out).await {
        consent.confirm(out, "Go on anyway?", refused)?;
    }
    Ok(())
}

/// Whether an election is known to be counted or cancelled.
pub(crate) async fn is_too_late_to_withdraw(election: &Election) -> bool {
    election.show().await.is_ok_and(|shown| shown.election.phase > Phase::Closed)
}

/// Whether a request may still change who can be elected.
fn is_pending(request: &WithdrawalRequest, all: &[WithdrawalRequest]) -> bool {
    if let Some(pending) = request.pending {
        return pending;
    }
    // An older gateway gives only the states.
    let is_out =
        all.iter().any(|other| other.state == LEFT_OUT && other.contest == request.contest && other.option == request.option);
    (request.state == ASKED || request.state == AGREED) && !is_out
}

/// Warns of what agreeing to a request would do to the result, or to the secrecy of ballots.
pub(crate) fn warn_of_risks(number: u32, risks: &[ChangeRisk], out: &Output) {
    for risk in risks {
        out.warn(format!("request {number}: {}", risk.message));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_older_gateways_request_is_pending_until_it_is_declined_or_its_candidate_is_out() {
        let mut all = Vec::new();
        for (option, state) in [(0, LEFT_OUT), (0, ASKED), (1, "declined"), (2, ASKED), (3, AGREED)] {
            let mut request = WithdrawalRequest::default();
            request.option = option;
            request.state = state.to_owned();
            all.push(request);
        }
        let pending: Vec<bool> = all.iter().map(|request| is_pending(request, &all)).collect();
        assert_eq!(pending, [false, false, false, true, true]);
    }
}
