//! Says which questions the chair's casting vote does not reach, so that nobody relies on it there.

use voting_core::count::Ties;
use voting_core::count::bylaws::{Bylaws, TieStep};
use voting_core::declared::is_beyond_casting_vote;
use voting_core::election::Contest;
use voting_core::state::ElectionState;

/// Returns the id of the message for such a question, which takes its `$title`.
pub fn exception_to_casting_vote(meeting: &ElectionState, contest: &Contest, bylaws: &Bylaws) -> Option<&'static str> {
    if !is_beyond_casting_vote(contest.method, bylaws) || !meeting.proceedings().procedure().has_casting_vote {
        return None;
    }
    match bylaws.ties.last() {
        // That person may well be the chair.
        Some(TieStep::Person) => None,
        None if contest.thresholds.ties() == Ties::Fail => Some("result-no-casting-vote"),
        Some(TieStep::Lot) | None => Some("result-no-casting-vote-but-lot"),
        Some(_) => Some("result-no-casting-vote"),
    }
}
