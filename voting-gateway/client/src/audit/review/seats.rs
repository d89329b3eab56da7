//! Adds up the winners of a question's rounds, and compares them with its seats, its limits and the other offices.
//!
//! A round keeps the winners of the one that it follows if none of them is on its ballot. Otherwise it is a repeat, and supersedes them.

use std::collections::BTreeMap;

use voting_core::count::bylaws::Labelled;
use voting_core::count::findings::Reason;
use voting_core::count::internal::Seating;
use voting_core::entry::Wording;
use voting_core::ids::ItemId;
use voting_core::state::{ElectionState, Position};
use voting_core::text::{join_with_and, pluralize};

use super::contradiction::{Contradiction, ContradictionKind};
use super::record::{Business, MeetingRecord, called_at, is_ballot};
use super::round::Round;

/// Who holds the seats of a question after one of its rounds.
struct Office<'a> {
    item: ItemId,
    first: Round<'a>,
    last: Round<'a>,
    /// The rounds on its question that have corrections, cancelled or not, the oldest first.
    corrected_rounds: Vec<Round<'a>>,
    holders: Vec<&'a str>,
    /// When the last round was called, or decided without a ballot.
    since: Position,
}

impl<'a> MeetingRecord<'a> {
    /// Returns the title and the winners of each question of a vote's item that took several rounds, and has none under way.
    #[must_use]
    pub fn winners_of_all_rounds(&self, vote: &ElectionState) -> Vec<(&'a str, Vec<&'a str>)> {
        let item = self.first_id(vote.id().into());
        let mut all = Vec::new();
        for office in standing_offices(self) {
            let Office { first, last, .. } = office;
            let is_under_way = is_ballot(last.vote) && last.vote.report().is_none();
            if office.item == item && first.vote.id() != last.vote.id() && !is_under_way {
                let title = first.vote.wording(&Wording::Question { question: first.index }).unwrap_or(&first.contest.title);
                all.push((title, office.holders.iter().map(|holder| office.corrected(holder)).collect()));
            }
        }
        all
    }
}

fn all_offices<'a>(record: &MeetingRecord<'a>) -> Vec<Office<'a>> {
    record.votes.iter().flat_map(|vote| Round::all(vote)).filter_map(|round| Office::after(round, record)).collect()
}

/// Returns each question that has winners, as it is after its latest round.
fn standing_offices<'a>(record: &MeetingRecord<'a>) -> Vec<Office<'a>> {
    let mut latest: BTreeMap<(ItemId, u16), Office<'a>> = BTreeMap::new();
    for office in all_offices(record) {
        let question = (office.item, office.first.index);
        if latest.get(&question).is_none_or(|earlier| earlier.since < office.since) {
            latest.insert(question, office);
        }
    }
    latest.into_values().filter(|office| !office.holders.is_empty()).collect()
}

pub(super) fn check(record: &MeetingRecord<'_>, businesses: &BTreeMap<ItemId, Business<'_>>) -> Vec<Contradiction> {
    let mut found = Vec::new();
    for office in all_offices(record) {
        let round = office.last;
        // The count keeps to the rules within one round, and so must a decision, which is judged on its own.
        if office.holders.len() > round.winners(record.proceedings).len() {
            found.extend(office.excess().map(|message| Contradiction::in_vote(ContradictionKind::Seats, round.vote, message)));
        }
    }
    let mut offices = standing_offices(record);
    offices.sort_by_cached_key(|office| (businesses.get(&office.item).and_then(first_put), office.first.index));
    for (place, later) in offices.iter().enumerate().filter(|(_, office)| office.first.bylaws().one_office) {
        // The rule covers other items only if the vote's first question has it too.
        let covers_others = later.first.vote.terms().bylaws(0).one_office;
        for earlier in offices.iter().take(place).filter(|earlier| covers_others || earlier.item == later.item) {
            found.extend(later.shared_with(earlier));
        }
    }
    found
}

/// Returns when a vote on an item was first called, or a decision first recorded.
fn first_put(item: &Business<'_>) -> Option<Position> {
    let calls = item.votes.iter().filter_map(|vote| called_at(vote));
    calls.chain(item.decisions.iter().map(|declared| declared.minuted.position)).min()
}

impl<'a> Office<'a> {
    /// Returns `None` for a round that was neither held nor decided without a ballot.
    fn after(last: Round<'a>, record: &MeetingRecord<'a>) -> Option<Self> {
        let id = ItemId::from(last.vote.id());
        let since =
            if is_ballot(last.vote) { called_at(last.vote)? } else { record.proceedings.decision(id, last.index)?.0.position };
        let mut first = last;
        let mut holders = last.winners(record.proceedings);
        for earlier in last.earlier(record) {
            let mut winners = earlier.winners(record.proceedings);
            // Seats that go to lists have no run-off, and their people are no options.
            let is_by_lists = earlier.bylaws().apportions(earlier.contest);
            if !is_by_lists && !winners.iter().any(|winner| first.has_option(winner)) {
                winners.append(&mut holders);
                holders = winners;
            }
            first = earlier;
        }
        let item = record.first_id(id);
        let mut corrected_rounds = Vec::new();
        for &vote in &record.votes {
            if !vote.corrections().is_empty() && record.first_id(vote.id().into()) == item {
                corrected_rounds.extend(Round::all(vote).filter(|round| round.first_index(record) == first.index));
            }
        }
        Some(Self { item, first, last, corrected_rounds, holders, since })
    }

    /// Says why the rules of the first round do not let all the holders have a seat, if they do not.
    fn excess(&self) -> Option<String> {
        let contest = self.first.contest;
        let bylaws = self.first.bylaws();
        if bylaws.apportions(contest) {
            return None;
        }
        let names: Vec<&str> = self.holders.iter().map(|holder| self.corrected(holder)).collect();
        let elected = format!("The rounds of “{}” have elected {}", contest.title, join_with_and(&names));
        if self.holders.len() > usize::from(contest.seats) {
            return Some(format!("{elected}, but it has only {}.", pluralize(contest.seats, "seat", "seats")));
        }
        let options: Vec<u16> = self.holders.iter().filter_map(|holder| self.first.option_named(holder)).collect();
        let Err((_, Some(Reason::Maximum { limit, value }))) = Seating::new(contest, bylaws, &options).seat_all(&options) else {
            return None;
        };
        let label = &bylaws.limits.get(usize::from(limit))?.label;
        Some(format!("{elected}, but its rules do not allow so many whose {label} is {value}."))
    }

    fn shared_with(&self, earlier: &Self) -> Vec<Contradiction> {
        let mut found = Vec::new();
        for &holder in &self.holders {
            if earlier.holders.iter().any(|other| earlier.identities(other).iter().any(|it| self.identities(holder).contains(it))) {
                let message = format!(
                    "{} is elected in both “{}” and “{}”, although the rules allow one person only one of these offices.",
                    self.corrected(holder),
                    earlier.first.contest.title,
                    self.first.contest.title
                );
                found.push(Contradiction::in_vote(ContradictionKind::OneOffice, self.last.vote, message));
            }
        }
        found
    }

    /// Returns what identifies a holder across questions. A typo may have been corrected in only one of them.
    fn identities(&self, name: &'a str) -> [&'a str; 2] {
        let label = self.first.bylaws().labels_of(name).and_then(|labels| labels.get(Labelled::PERSON));
        label.map_or_else(|| [name, self.corrected(name)], |label| [label, label])
    }

    fn corrected(&self, name: &'a str) -> &'a str {
        self.corrected_rounds.iter().rev().find_map(|round| round.correction_of(name)).unwrap_or(name)
    }
}
