//! What everybody may see of a sealed election. It follows from the state alone, so a partner holds back the same.

use voting_core::election::{Phase, ResultVisibility};
use voting_core::state::ElectionState;

use super::Disclosure;
use crate::codes::Code;
use crate::problem::Problem;

/// Whether an election has sealed ballots that everybody may read. They are public from the announcement on, unless the election
/// was cancelled after its decryption, or its tally would reveal individual votes.
pub fn has_public_sealed_ballots(election: &ElectionState) -> bool {
    election.definition().secrecy.trustees().is_some()
        && match election.phase() {
            Phase::Draft | Phase::Ready => false,
            Phase::Cancelled => election.tally().is_none(),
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

/// Whether everybody may read a sealed election's bundle. Unlike the board, it has the decryption as well as the ballots.
pub fn has_public_bundle(election: &ElectionState) -> bool {
    has_public_sealed_ballots(election) && !has_unpublished_result(election)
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
