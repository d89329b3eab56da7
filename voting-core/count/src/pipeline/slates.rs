//! Each list's votes, and the order in which its people get its seats.

use std::cmp::Reverse;

use super::{Figures, Pipeline};
use crate::bylaws::{BallotKind, Labelled, ListOrder, Lists, TieStep};
use crate::chain::lowest_first;
use crate::findings::{Findings, Who};
use crate::sorting::SharedSort as _;

/// A list as it competes.
pub(super) struct Slate<'a> {
    pub(super) who: Who,
    /// Its own labels, if it has no people.
    pub(super) labels: Option<&'a Labelled>,
    /// Its own marks, or else its people's votes.
    pub(super) votes: u64,
    /// What it competes with, as a numerator and a denominator.
    pub(super) strength: (u64, u64),
    /// Those who have no seat yet, in order.
    pub(super) waiting: Vec<Person<'a>>,
    /// Whether it has votes, and has met the conditions.
    pub(super) competes: bool,
    /// How many of its claims it has used.
    pub(super) won: u16,
}

/// Somebody on a list.
#[derive(Clone)]
pub(super) struct Person<'a> {
    pub(super) who: Who,
    pub(super) labels: &'a Labelled,
    /// Their number in a tie: see [`Bylaws::contender_name`](crate::bylaws::Bylaws::contender_name).
    pub(super) contender: u16,
    /// Their votes, if those give them their place on the list.
    placed_by: Option<u64>,
    votes: u64,
}

impl Person<'_> {
    /// Whether equal votes give two people of one list the same place.
    pub(super) fn is_tied_with(&self, other: &Self) -> bool {
        self.placed_by.is_some() && self.placed_by == other.placed_by
    }
}

impl<'a> Pipeline<'a> {
    /// Returns each list with its own marks, or with its people's votes if ballots do not mark lists.
    pub(super) fn list_votes(&self, figures: &Figures) -> Vec<(Who, u64)> {
        let question = self.question;
        let names = question.bylaws.list_names(question.contest);
        let mut lists = Vec::new();
        for (list, name) in (0..).zip(&names) {
            let named = Who { name: (*name).to_owned(), option: None };
            lists.push(match question.bylaws.ballot {
                BallotKind::People => (named, total(&self.people_on(name, names.len(), figures))),
                BallotKind::StrikeOuts => (named, figures.sum(question.options().end + list)),
                _ => (question.who(list), figures.sum(list)),
            });
        }
        lists
    }

    /// Returns the people on one of so many `lists` as they are listed, without the withdrawn.
    fn people_on(&self, list: &str, lists: usize, figures: &Figures) -> Vec<Person<'a>> {
        let question = self.question;
        let are_options = question.bylaws.ballot.is_for_people_on_lists();
        let mut people = Vec::new();
        for (at, labels) in question.bylaws.candidates.iter().enumerate() {
            if question.bylaws.list_of(labels) != Some(list) {
                continue;
            }
            let option = if are_options { question.options().find(|option| question.name(*option) == labels.name) } else { None };
            if option.is_none_or(|option| !question.contest.withdrawn.contains(&option)) {
                let who = Who { name: labels.name.clone(), option };
                let votes = option.map_or(0, |option| figures.sum(option));
                people.push(Person { who, labels, contender: (lists + at) as u16, placed_by: None, votes });
            }
        }
        people
    }

    pub(super) fn slates(&self, findings: &mut Findings) -> Vec<Slate<'a>> {
        let question = self.question;
        let rules = question.bylaws.lists.as_ref();
        let dropped = findings.passed_over.clone();
        let is_quorate = findings.missed_quorum().is_none();
        let lists = self.list_votes(question.figures);
        let number = lists.len();
        let mut slates = Vec::new();
        for (who, votes) in lists {
            let mut waiting = self.people_on(&who.name, number, question.figures);
            let averages = rules.is_some_and(|rules| rules.average);
            let strength = if averages { (total(&waiting), waiting.len().max(1) as u64) } else { (votes, 1) };
            if let Some(rules) = rules {
                arrange(&mut waiting, rules, votes);
                order_equals(&mut waiting, &question.bylaws.ties);
            }
            waiting.retain(|person| {
                let barred = question.other_office(&person.who).filter(|_| is_quorate);
                findings.passed_over.extend(barred.clone());
                barred.is_none()
            });
            let competes = is_quorate && strength.0 > 0 && dropped.iter().all(|passed| passed.who != who);
            let labels = question.bylaws.labels_of(&who.name).filter(|_| rules.is_none());
            slates.push(Slate { who, labels, votes, strength, waiting, competes, won: 0 });
        }
        slates
    }
}

fn total(people: &[Person<'_>]) -> u64 {
    people.iter().fold(0, |sum, person| sum.saturating_add(person.votes))
}

/// Sorts those with equal votes by the labels that break ties, since a list in a tie has the labels of its next person.
fn order_equals(people: &mut [Person<'_>], steps: &[TieStep]) {
    // Each sort is stable, so the first step is applied last.
    for step in steps.iter().rev() {
        let TieStep::Lowest(label) = step else { continue };
        for equal in people.chunk_by_mut(Person::is_tied_with) {
            equal.shared_sort_by_key(|person| lowest_first(person.labels.get(label)));
        }
    }
}

/// Sorts a list's people. Those whom their votes do not move stay in the listed order.
fn arrange(people: &mut [Person<'_>], rules: &Lists, list_votes: u64) {
    let clears = |figure: u64, base: u64| rules.bar.is_some_and(|bar| u128::from(figure) >= bar.needed(base.into()));
    let average = total(people) / people.len().max(1) as u64;
    for person in people.iter_mut() {
        let is_moved = match rules.order {
            ListOrder::Listed => false,
            ListOrder::Votes => true,
            ListOrder::Promote => person.votes > 0 && clears(person.votes, average),
            ListOrder::Demote => clears(list_votes.saturating_sub(person.votes), list_votes),
        };
        person.placed_by = is_moved.then_some(person.votes);
    }
    if rules.order == ListOrder::Demote {
        people.shared_sort_by_key(|person| person.placed_by.map(Reverse));
    } else {
        people.shared_sort_by_key(|person| Reverse(person.placed_by));
    }
}
