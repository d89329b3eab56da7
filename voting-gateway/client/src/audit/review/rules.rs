//! Compares the rules of a repeat, a run-off or an amended motion with those of the vote that it comes from.
//!
//! Two differences are lawful. A run-off has fewer candidates and seats, and its limits allow for those who are elected. And a
//! vote whose weights would reveal choices is cancelled, and called again by head.

use std::collections::BTreeSet;

use voting_core::count::QuorumOf;
use voting_core::count::bylaws::{Bylaws, Condition};
use voting_core::election::Phase;
use voting_core::state::Proceedings;
use voting_core::text::join_with_and;

use super::contradiction::{Contradiction, ContradictionKind};
use super::record::MeetingRecord;
use super::round::Round;

pub(super) fn check(record: &MeetingRecord<'_>) -> Vec<Contradiction> {
    let mut found = Vec::new();
    for &vote in record.votes.iter().filter(|vote| vote.is_called()) {
        for again in Round::all(vote) {
            let before = match record.replaced_by(vote) {
                Some(replaced) => Round::all(replaced).nth(again.index.into()),
                // A vote that asks another question is a breach, of which the verifier warns already.
                None => record.followed_by(vote).and_then(|earlier| again.asked_in(earlier)),
            };
            let Some(before) = before else { continue };
            let changed = differences(before, again, record.proceedings);
            if !changed.is_empty() {
                let earlier = &before.vote.definition().title;
                let message = format!("It comes from the vote “{earlier}”, but has {}.", join_with_and(&changed));
                found.push(Contradiction::in_vote(ContradictionKind::ChangedRules, vote, message));
            }
        }
    }
    found
}

fn differences<'a>(before: Round<'a>, again: Round<'a>, proceedings: &'a Proceedings) -> Vec<&'static str> {
    let method = |round: Round<'_>| (round.contest.method, round.bylaws().method, round.bylaws().ballot);
    let majority = |round: Round<'_>| (round.contest.thresholds.required(), round.contest.thresholds.is_motion());
    let was_cancelled = before.vote.is_called() && before.vote.phase() == Phase::Cancelled;
    let is_by_head = again.question().is_by_head;
    let keeps_weights = is_by_head == before.question().is_by_head || (is_by_head && was_cancelled);
    let keeps_limits = has_limits_of(before, again, &[]) || has_limits_of(before, again, &before.winners(proceedings));
    let compared = [
        (method(before) == method(again), "a different method"),
        (majority(before) == majority(again), "a different majority"),
        (quorum(before) == quorum(again), "a different quorum"),
        (has_conditions_of(before, again), "different conditions"),
        (keeps_limits, "different limits"),
        (again.contest.seats <= before.contest.seats, "more seats"),
        (group(before) == group(again), "different voters"),
        (keeps_weights, "different weights"),
    ];
    compared.into_iter().filter(|(is_kept, _)| !is_kept).map(|(_, difference)| difference).collect()
}

fn quorum(round: Round<'_>) -> Option<(u8, QuorumOf)> {
    let thresholds = round.contest.thresholds;
    if thresholds.quorum_percent == 0 { None } else { Some((thresholds.quorum_percent, thresholds.quorum_of())) }
}

fn group(round: Round<'_>) -> Option<&str> {
    round.vote.terms().audience_name(round.index.into())
}

/// Whether everybody who stands again has the same conditions to meet.
fn has_conditions_of<'a>(before: Round<'a>, again: Round<'a>) -> bool {
    let mut names: Vec<&str> = again.standing().collect();
    names.extend(again.bylaws().list_names(again.contest));
    names.into_iter().all(|name| conditions_for(before.bylaws(), before.on_ballot(name)) == conditions_for(again.bylaws(), name))
}

/// Returns the conditions that apply to one name, without what they say about others.
fn conditions_for(bylaws: &Bylaws, name: &str) -> Vec<Condition> {
    let mut conditions = bylaws.conditions.clone();
    conditions.retain(|condition| condition.applies_to(name, bylaws.labels_of(name)));
    for condition in &mut conditions {
        condition.only.clear();
        condition.except.clear();
    }
    conditions
}

/// Whether the limits leave and reserve as many seats for everybody who stands again, once the `elected` have theirs.
fn has_limits_of<'a>(before: Round<'a>, again: Round<'a>, elected: &[&str]) -> bool {
    let limits = before.bylaws().limits.iter().chain(&again.bylaws().limits);
    let labels: BTreeSet<&str> = limits.map(|limit| limit.label.as_str()).collect();
    let mut names: Vec<&str> = again.standing().collect();
    if again.bylaws().has_closed_lists() {
        names.extend(again.bylaws().candidates.iter().map(|person| person.name.as_str()));
    }
    let seats = again.contest.seats;
    for label in labels {
        for &name in &names {
            let due = seat_range(before.bylaws(), label, before.on_ballot(name), elected, seats);
            if seat_range(again.bylaws(), label, name, &[], seats) != due {
                return false;
            }
        }
    }
    true
}

/// Returns the fewest and the most of these `seats` that go to those who share a candidate's value of a label.
fn seat_range(bylaws: &Bylaws, label: &str, name: &str, elected: &[&str], seats: u16) -> (u16, u16) {
    let mut fewest = 0;
    let mut most = seats;
    let Some(value) = value_of(bylaws, name, label) else { return (fewest, most) };
    let sharing = elected.iter().filter(|winner| value_of(bylaws, winner, label) == Some(value)).count();
    for limit in &bylaws.limits {
        if limit.label != label || limit.value.as_deref().is_some_and(|only| only != value) {
            continue;
        }
        let held = limit.held_by(value).saturating_add(u16::try_from(sharing).unwrap_or(u16::MAX));
        fewest = fewest.max(limit.at_least.saturating_sub(held).min(seats));
        if let Some(at_most) = limit.at_most {
            most = most.min(at_most.saturating_sub(held));
        }
    }
    (fewest, most)
}

fn value_of<'a>(bylaws: &'a Bylaws, name: &str, label: &str) -> Option<&'a str> {
    bylaws.labels_of(name)?.get(label)
}
