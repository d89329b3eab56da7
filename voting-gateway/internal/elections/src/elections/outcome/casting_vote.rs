//! Who has a seat once the chair has given the casting vote on a round of ballots, and what is left for a run-off.

use std::sync::LazyLock;

use voting_api::motions::is_proposal;
use voting_core::declared::{option_named, seated_after_casting_vote};
use voting_core::election::Contest;
use voting_core::entry::{Decision, Ruling, Wording};
use voting_core::ids::Digest;
use voting_core::state::ElectionState;

use super::counted::{Counted, Seat};
use crate::elections::disclosure::Memo;

/// The seats after each casting vote. Finding them takes several counts.
static SEATS: LazyLock<Memo<Vec<Seat>>> = LazyLock::new(Memo::default);

/// Returns all seats of the decision's question, also those that the ballots gave.
pub(super) fn seats_after(vote: &ElectionState, decision: &Decision) -> Vec<Seat> {
    let question = decision.contest;
    let by_ballots = || Counted::of(vote, question).map(|counted| counted.seats).unwrap_or_default();
    let Ruling::Elected(names) = &decision.ruling else { return by_ballots() };
    let key = Digest::of_parts("casting vote", &[&vote.digest().0, &question.to_be_bytes(), names.join("\n").as_bytes()]);
    SEATS.get(key, || {
        let Some(holders) = seated_after_casting_vote(vote, decision) else {
            return with_named(by_ballots(), vote, question, names);
        };
        let mut seats = Vec::new();
        for holder in holders {
            seats.push(Seat { place: Wording::Option { question, option: holder.option }, seats: 1, name: holder.seat });
        }
        seats
    })
}

/// Returns the options that have a seat after a casting vote, also those that the ballots elected.
pub fn seated_options(vote: &ElectionState, decision: &Decision) -> Vec<u16> {
    seats_after(vote, decision).iter().map(Seat::position).collect()
}

/// Whether a later vote with these contests leaves a casting vote standing, because it is only for the seats that are still open.
pub fn is_for_seats_left(vote: &ElectionState, decision: &Decision, later: &[Contest]) -> bool {
    let Some(tied) = vote.rules().contests.get(usize::from(decision.contest)) else { return false };
    let [again] = later else { return false };
    let seated = seated_options(vote, decision);
    let stands_again = |option: &u16| tied.options.get(usize::from(*option)).is_some_and(|entry| again.options.contains(entry));
    !is_proposal(tied) && usize::from(again.seats) + seated.len() <= usize::from(tied.seats) && !seated.iter().any(stands_again)
}

/// Adds those whom the chair has named to the ballots' winners. The minutes keep the chair's word even where the count would not have
/// asked for it.
fn with_named(mut seats: Vec<Seat>, vote: &ElectionState, question: u16, names: &[String]) -> Vec<Seat> {
    for place in names.iter().filter_map(|name| place_of(vote, question, name)) {
        if seats.iter().all(|seat| seat.place != place) {
            seats.push(Seat { place, seats: 1, name: None });
        }
    }
    seats
}

/// Returns the place of the option with this name.
pub(super) fn place_of(vote: &ElectionState, question: u16, name: &str) -> Option<Wording> {
    option_named(vote, question, name).map(|option| Wording::Option { question, option })
}
