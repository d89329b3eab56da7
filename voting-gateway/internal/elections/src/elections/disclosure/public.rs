//! What everybody may see of a sealed election. It follows from the state alone, so a partner holds back the same.

use voting_api::codes::Code;
use voting_core::election::{Phase, ResultVisibility};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;

use super::Disclosure;

/// Whether an election has sealed ballots that everybody may read. They are public from the announcement on, except between the
/// decryption and the publication, and if it was cancelled in between.
///
/// It is the bundle that would give the result away. The board's ballots go with it, because verifiers take an election that shows
/// only one of the two for a forgery. They know that a meeting's bundle can be missing, so its votes keep their boards unless they are held.
pub fn has_public_sealed_ballots(election: &ElectionState) -> bool {
    election.definition().secrecy.trustees().is_some()
        && match election.phase() {
            Phase::Draft | Phase::Ready => false,
            Phase::Cancelled => election.tally().is_none(),
            _ if election.meeting_id().is_none() && has_unpublished_result(election) => false,
            _ => Disclosure::of(election).is_none(),
        }
}

/// Whether a sealed election or vote is decrypted, but its result is not for everybody yet. Whoever has its bundle can count it.
pub fn has_unpublished_result(election: &ElectionState) -> bool {
    election.definition().secrecy.trustees().is_some()
        && election.definition().results != ResultVisibility::Public
        && matches!(election.phase(), Phase::Closed | Phase::Tallied)
        && election.tally().is_some()
}

/// Returns the problem for somebody who may not see an election's result or its ballots.
pub fn why_hidden(election: &ElectionState) -> Problem {
    if election.phase() == Phase::Cancelled {
        return Problem::cancelled(election.cancel_reason());
    }
    if Disclosure::of(election).is_some() {
        // The cause stays private: it could be that all have voted alike.
        let reason = "an organiser must review this result before it is published, in case it shows how individuals voted";
        return Problem::new(Code::ResultsHidden, reason);
    }
    if has_unpublished_result(election) {
        return Problem::new(Code::ResultsHidden, "the result has not been published yet");
    }
    if election.definition().secrecy.trustees().is_some() && !matches!(election.phase(), Phase::Tallied | Phase::Published) {
        let reason = "ballots are sealed: nobody knows how the election stands before it is closed and decrypted";
        return Problem::new(Code::ResultsHidden, reason);
    }
    Code::ResultsHidden.into()
}
