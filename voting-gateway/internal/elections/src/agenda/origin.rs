//! Tells the announced votes from those that came from the floor.
//!
//! The ledger calls a vote *prepared* only while its questions are exactly as they were before the meeting opened, and keeps no
//! earlier version in its state. Counting by head, or putting a sole candidate as For or Against, changes them and leaves the subject
//! as it was announced. The gateway then dates the vote's start to when it was set up. No request can give a vote a start, so any
//! other edit drops that mark.

use voting_core::election::Charter;
use voting_core::state::{ElectionState, VoteState};
use voting_core::time::Timestamp;

/// Whether a vote's subject was set up or changed after its meeting had opened.
pub fn is_from_floor(vote: &ElectionState) -> bool {
    !vote.vote().is_some_and(VoteState::is_prepared) && set_up_at(vote) != Some(vote.definition().opens_at)
}

/// Marks a charter that puts the subject of `vote` in another way, if that subject was announced.
pub fn keeping_origin(vote: &ElectionState, mut charter: Charter) -> Charter {
    if let Some(at) = set_up_at(vote).filter(|_| !is_from_floor(vote)) {
        charter.definition.opens_at = at;
    }
    charter
}

fn set_up_at(vote: &ElectionState) -> Option<Timestamp> {
    vote.acts().first().map(|act| act.timestamp)
}
