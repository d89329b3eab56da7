//! One question of one vote, and the same question in the vote before it.

use voting_core::count::Role;
use voting_core::count::bylaws::Bylaws;
use voting_core::election::{Contest, Question};
use voting_core::entry::{Ruling, Wording};
use voting_core::state::{ElectionState, Proceedings};

use super::record::is_ballot;

/// One question of one vote.
#[derive(Clone, Copy)]
pub(super) struct Round<'a> {
    pub(super) vote: &'a ElectionState,
    pub(super) index: u16,
    /// With its clauses and withdrawals.
    pub(super) contest: &'a Contest,
}

impl<'a> Round<'a> {
    pub(super) fn all(vote: &'a ElectionState) -> impl Iterator<Item = Self> {
        (0_u16..).zip(&vote.rules().contests).map(move |(index, contest)| Self { vote, index, contest })
    }

    pub(super) fn question(self) -> &'a Question {
        self.vote.terms().question(self.index.into())
    }

    pub(super) fn bylaws(self) -> &'a Bylaws {
        self.vote.terms().bylaws(self.index.into())
    }

    /// Returns the question of `earlier` that this one asks again. Where two read alike, only their places can tell them apart.
    pub(super) fn asked_in(self, earlier: &'a ElectionState) -> Option<Self> {
        let is_whole = earlier.rules().contests.len() == self.vote.rules().contests.len();
        let mut alike = Vec::new();
        for other in Self::all(earlier) {
            let has_its_options = self.contest.options.iter().all(|option| other.has_option(&option.name));
            if other.contest.title == self.contest.title && other.question().text == self.question().text && has_its_options {
                alike.push(other);
            }
        }
        match alike.as_slice() {
            [only] => Some(*only),
            several => several.iter().copied().find(|other| is_whole && other.index == self.index),
        }
    }

    pub(super) fn has_option(self, name: &str) -> bool {
        self.option_named(name).is_some()
    }

    pub(super) fn option_named(self, name: &str) -> Option<u16> {
        (0_u16..).zip(&self.contest.options).find(|(_, option)| option.name == name).map(|(index, _)| index)
    }

    /// The names of the options that have not been withdrawn.
    pub(super) fn standing(self) -> impl Iterator<Item = &'a str> {
        let contest = self.contest;
        let options = (0_u16..).zip(&contest.options).filter(move |(option, _)| !contest.withdrawn.contains(option));
        options.map(|(_, option)| option.name.as_str())
    }

    /// Returns a name as this vote's ballots and rules have it, which is before any correction.
    pub(super) fn on_ballot(self, name: &'a str) -> &'a str {
        for made in self.vote.corrections() {
            let place = made.correction.place();
            let is_option = matches!(place, Wording::Option { question, .. } if *question == self.index);
            if is_option && made.correction.corrected() == name {
                return self.vote.original_wording(place).unwrap_or(name);
            }
        }
        name
    }

    /// Returns the people whom the count has elected, and those whom a decision that stands has.
    pub(super) fn winners(self, proceedings: &'a Proceedings) -> Vec<&'a str> {
        let mut winners = self.counted_winners();
        let decided = proceedings.decision(self.vote.id().into(), self.index);
        if let Some(Ruling::Elected(names)) = decided.map(|(_, decision)| &decision.ruling) {
            for name in names {
                let name = self.on_ballot(name);
                if !winners.contains(&name) && self.role_of(name).is_none_or(|role| role == Role::Person) {
                    winners.push(name);
                }
            }
        }
        winners
    }

    fn counted_winners(self) -> Vec<&'a str> {
        if !is_ballot(self.vote) {
            return Vec::new();
        }
        let at = usize::from(self.index);
        let mut winners: Vec<&str> = match (self.vote.findings(at), self.vote.outcomes().get(at)) {
            (Some(findings), _) => findings.seated.iter().map(|seated| seated.who.name.as_str()).collect(),
            (None, Some(outcome)) => outcome.elected().filter_map(|won| self.vote.rules().option_name(self.index, won)).collect(),
            (None, None) => Vec::new(),
        };
        // The people on closed lists are no options.
        winners.retain(|name| self.role_of(name).is_none_or(|role| role == Role::Person));
        winners
    }

    fn role_of(self, name: &str) -> Option<Role> {
        self.contest.roles(self.bylaws()).get(usize::from(self.option_named(name)?)).copied()
    }
}
