//! Finds those who were elected although they had withdrawn in another round on the same question.

use std::collections::BTreeMap;

use voting_core::declared::ELECTED_ELSEWHERE;
use voting_core::entry::{Determination, Wording};
use voting_core::ids::ItemId;
use voting_core::state::{ElectionState, Position};

use super::contradiction::{Contradiction, ContradictionKind};
use super::record::{Business, MeetingRecord, called_at};
use super::round::Round;

/// Somebody who has withdrawn.
struct Withdrawn<'a> {
    /// The index of the question in the item's first vote.
    question: u16,
    name: &'a str,
    corrected_name: &'a str,
    since: Position,
}

pub(super) fn check(record: &MeetingRecord<'_>, businesses: &BTreeMap<ItemId, Business<'_>>) -> Vec<Contradiction> {
    let mut found = Vec::new();
    for business in businesses.values() {
        let mut withdrawn = Vec::new();
        for vote in &business.votes {
            withdrawn.extend(withdrawn_in(record, vote));
        }
        for round in business.votes.iter().flat_map(|vote| Round::all(vote)) {
            let decision = record.proceedings.decision(round.vote.id().into(), round.index);
            let decided_at = decision.map(|(minuted, _)| minuted.position);
            let by_ballots = round.counted_winners();
            for winner in round.winners(record.proceedings) {
                let moment = if by_ballots.contains(&winner) { called_at(round.vote) } else { decided_at };
                let Some(moment) = moment else { continue };
                let had_withdrawn = withdrawn.iter().any(|gone| {
                    let is_them = gone.name == winner || gone.corrected_name == winner;
                    is_them && gone.question == round.first_index(record) && gone.since < moment
                });
                if had_withdrawn {
                    let message = format!("{winner} is elected, although they had withdrawn in another round.");
                    found.push(Contradiction::in_vote(ContradictionKind::Withdrawn, round.vote, message));
                }
            }
        }
    }
    found
}

/// Returns those who have withdrawn from a vote's ballot, or from its closed lists.
fn withdrawn_in<'a>(record: &MeetingRecord<'a>, vote: &'a ElectionState) -> Vec<Withdrawn<'a>> {
    let mut places = Vec::new();
    for made in vote.withdrawals() {
        if !made.reason.starts_with(ELECTED_ELSEWHERE) {
            places.push((made.contest, Wording::Option { question: made.contest, option: made.option }, made.position));
        }
    }
    for made in vote.determinations().iter() {
        if let Determination::Withdrawal { contest, person, .. } = made.determination {
            places.push((contest, Wording::Person { question: contest, person }, made.position));
        }
    }
    let mut all = Vec::new();
    for (contest, place, since) in places {
        let Some(round) = Round::all(vote).nth(contest.into()) else { continue };
        let Some(name) = vote.original_wording(&place) else { continue };
        all.push(Withdrawn {
            question: round.first_index(record),
            name,
            corrected_name: vote.wording(&place).unwrap_or(name),
            since,
        });
    }
    all
}
