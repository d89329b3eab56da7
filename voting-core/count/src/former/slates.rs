//! Each list's votes, and the order in which its people get its seats.

use std::cmp::Reverse;

use super::FirstEdition;
use crate::bylaws::{BallotKind, Labelled, ListOrder, Lists};
use crate::findings::{Findings, Who};
use crate::pipeline::Figures;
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
    pub(super) won: u16,
}

/// Somebody on a list.
#[derive(Clone)]
pub(super) struct Person<'a> {
    pub(super) who: Who,
    pub(super) labels: &'a Labelled,
    votes: u64,
}

impl<'a> FirstEdition<'a> {
    /// Returns each list with its own marks, or with its people's votes if ballots do not mark lists.
    pub(super) fn list_votes(&self, figures: &Figures) -> Vec<(Who, u64)> {
        let votes = |(list, name): (u16, &str)| match self.bylaws.ballot {
            BallotKind::People => (Who { name: name.to_owned(), option: None }, total(&self.people_on(name, figures))),
            BallotKind::StrikeOuts => (Who { name: name.to_owned(), option: None }, figures.sum(self.options().end + list)),
            _ => (self.who(list), figures.sum(list)),
        };
        (0..).zip(self.bylaws.list_names(self.contest)).map(votes).collect()
    }

    /// Returns a list's people as they are listed, without the withdrawn.
    fn people_on(&self, list: &str, figures: &Figures) -> Vec<Person<'a>> {
        let person = |labels: &'a Labelled| {
            let option = self
                .options()
                .find(|option| self.name(*option) == labels.name)
                .filter(|_| self.bylaws.ballot.is_for_people_on_lists());
            Person { who: Who { name: labels.name.clone(), option }, labels, votes: option.map_or(0, |option| figures.sum(option)) }
        };
        let listed = self.bylaws.candidates.iter().filter(|candidate| self.bylaws.list_of(candidate) == Some(list));
        listed
            .map(person)
            .filter(|person| person.who.option.is_none_or(|option| !self.contest.withdrawn.contains(&option)))
            .collect()
    }

    pub(super) fn slates(&self, findings: &mut Findings) -> Vec<Slate<'a>> {
        let (dropped, is_quorate) = (findings.passed_over.clone(), findings.missed_quorum().is_none());
        let slate = |(who, votes): (Who, u64)| {
            let mut waiting = self.people_on(&who.name, self.figures);
            let averages = self.bylaws.lists.as_ref().is_some_and(|lists| lists.average);
            let strength = if averages { (total(&waiting), waiting.len().max(1) as u64) } else { (votes, 1) };
            self.bylaws.lists.iter().for_each(|lists| arrange(&mut waiting, lists, votes));
            waiting.retain(|person| {
                let barred = self.other_office(&person.who).filter(|_| is_quorate);
                findings.passed_over.extend(barred.clone());
                barred.is_none()
            });
            let competes = is_quorate && strength.0 > 0 && dropped.iter().all(|passed| passed.who != who);
            let labels = self.bylaws.labels_of(&who.name).filter(|_| self.bylaws.lists.is_none());
            Slate { who, labels, votes, strength, waiting, competes, won: 0 }
        };
        self.list_votes(self.figures).into_iter().map(slate).collect()
    }
}

fn total(people: &[Person<'_>]) -> u64 {
    people.iter().fold(0, |sum, person| sum.saturating_add(person.votes))
}

/// Sorts a list's people. The sort is stable, so the listed order decides what the votes do not.
fn arrange(people: &mut [Person<'_>], lists: &Lists, list_votes: u64) {
    let clears = |figure: u64, base: u64| lists.bar.is_some_and(|bar| u128::from(figure) >= bar.needed(base.into()));
    let average = total(people) / people.len().max(1) as u64;
    match lists.order {
        ListOrder::Listed => {}
        ListOrder::Votes => people.shared_sort_by_key(|person| Reverse(person.votes)),
        ListOrder::Promote => people.shared_sort_by_key(|person| Reverse(clears(person.votes, average).then_some(person.votes))),
        ListOrder::Demote => people.shared_sort_by_key(|person| {
            clears(list_votes.saturating_sub(person.votes), list_votes).then_some(Reverse(person.votes))
        }),
    }
}
