//! Finds the ballots that holders cast for members whose own early ballots on the same question had been set aside.

use std::collections::BTreeMap;

use voting_core::ids::{ItemId, Pseudonym};
use voting_core::state::{ElectionState, Position};
use voting_core::text::pluralize;

use super::contradiction::{Contradiction, ContradictionKind};
use super::record::{Business, MeetingRecord, called_at, is_ballot};
use super::round::Round;
use super::wording::wording_of;

pub(super) fn check(record: &MeetingRecord<'_>, businesses: &BTreeMap<ItemId, Business<'_>>) -> Vec<Contradiction> {
    let mut found = Vec::new();
    for (id, business) in businesses {
        if business.votes.len() < 2 {
            continue;
        }
        let Some(first) = record.vote(id.vote()) else { continue };
        let members = own_early_voters(first);
        for &later in business.votes.iter().filter(|vote| vote.id() != first.id() && is_ballot(vote)) {
            let by_proxy = members.iter().filter(|(member, _)| has_proxy_ballot(later, member));
            let overruled = by_proxy.filter(|(_, cast_at)| asks_the_same(record, first, *cast_at, later)).count() as u64;
            if overruled > 0 {
                let members = pluralize(overruled, "member", "members");
                let message = format!(
                    "It counts ballots cast by proxy for {members} who had voted early on the same question. Their own ballots were \
                     set aside."
                );
                found.push(Contradiction::in_vote(ContradictionKind::EarlyBallot, later, message));
            }
        }
    }
    found
}

/// Returns the members whose counted ballots they cast themselves, before the vote was called, each with that moment.
fn own_early_voters(vote: &ElectionState) -> Vec<(Pseudonym, Position)> {
    let call = called_at(vote);
    let mut members = Vec::new();
    for voice in vote.online_voices() {
        let Some(ballot) = vote.voter(&voice.member).and_then(|voter| voter.counted) else { continue };
        if vote.proxy_number(ballot.sequence) == 0 && call.is_none_or(|call| ballot.position < call) {
            members.push((voice.member, ballot.position));
        }
    }
    members
}

fn has_proxy_ballot(vote: &ElectionState, member: &Pseudonym) -> bool {
    vote.voter(member).and_then(|voter| voter.counted).is_some_and(|ballot| vote.proxy_number(ballot.sequence) > 0)
}

/// Whether any question is the same. Once the motion is amended or a candidate is dropped, an early ballot no longer says what
/// the member wants.
fn asks_the_same(record: &MeetingRecord<'_>, first: &ElectionState, cast_at: Position, later: &ElectionState) -> bool {
    if record.amendments_to(first.id().into()).any(|amendment| Some(amendment.wording.as_str()) == wording_of(later)) {
        return false;
    }
    let has_one_question = first.rules().contests.len() == 1;
    Round::all(later).any(|again| {
        let before = if has_one_question { Round::all(first).next() } else { again.asked_in(first) };
        let Some(before) = before else { return false };
        let lost_since = first.withdrawals().iter().filter(|made| made.contest == before.index && cast_at < made.position).count();
        let seated = usize::from(before.contest.seats.saturating_sub(again.contest.seats));
        again.standing().count() + seated >= before.standing().count() + lost_since
    })
}
