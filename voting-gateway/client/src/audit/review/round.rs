//! One question of one vote, and the same question in the vote before it.

use voting_core::count::Role;
use voting_core::count::bylaws::Bylaws;
use voting_core::declared::{option_named, seated_after_casting_vote};
use voting_core::election::{Contest, Question};
use voting_core::entry::{Ruling, Wording};
use voting_core::ids::{ElectionId, ItemId};
use voting_core::state::{ElectionState, Proceedings};

use super::record::{MeetingRecord, called_at, is_ballot};

/// One question of one vote.
#[derive(Clone, Copy)]
pub(super) struct Round<'a> {
    pub(super) vote: &'a ElectionState,
    pub(super) index: u16,
    /// With its clauses and withdrawals.
    pub(super) contest: &'a Contest,
}

impl<'a> MeetingRecord<'a> {
    /// Returns all votes on an item or an amendment.
    pub fn rounds_on(&self, item: ItemId) -> impl Iterator<Item = &'a ElectionState> {
        self.votes.iter().copied().filter(move |vote| self.first_id(vote.id().into()) == item)
    }

    /// Returns the votes by ballots that were called after this one, and ask one of its questions again.
    #[must_use]
    pub fn later_rounds(&self, vote: &'a ElectionState) -> Vec<ElectionId> {
        if !is_ballot(vote) {
            return Vec::new();
        }
        let item = self.first_id(vote.id().into());
        let questions: Vec<u16> = Round::all(vote).map(|round| round.first_index(self)).collect();
        let mut later = Vec::new();
        for other in self.rounds_on(item) {
            let is_later = is_ballot(other) && called_at(other) > called_at(vote);
            if is_later && Round::all(other).any(|round| questions.contains(&round.first_index(self))) {
                later.push(other.id());
            }
        }
        later
    }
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

    /// Returns the rounds that have led to this one, the latest first.
    pub(super) fn earlier(self, record: &MeetingRecord<'a>) -> Vec<Self> {
        let before = |round: &Self| round.asked_in(record.followed_by(round.vote)?);
        // The ledger does not keep drafts from following each other in a circle.
        std::iter::successors(before(&self), before).take(record.votes.len()).collect()
    }

    /// Returns the index that its question has in the item's first vote.
    pub(super) fn first_index(self, record: &MeetingRecord<'a>) -> u16 {
        self.earlier(record).last().unwrap_or(&self).index
    }

    pub(super) fn has_option(self, name: &str) -> bool {
        self.option_named(name).is_some()
    }

    pub(super) fn option_named(self, name: &str) -> Option<u16> {
        option_named(self.vote, self.index, name)
    }

    /// The names of the options that have not been withdrawn.
    pub(super) fn standing(self) -> impl Iterator<Item = &'a str> {
        let contest = self.contest;
        let options = (0_u16..).zip(&contest.options).filter(move |(option, _)| !contest.withdrawn.contains(option));
        options.map(|(_, option)| option.name.as_str())
    }

    /// Returns a name as this vote's ballots and rules have it, which is before any correction.
    pub(super) fn on_ballot(self, name: &'a str) -> &'a str {
        self.option_named(name).and_then(|option| self.name_of(option)).unwrap_or(name)
    }

    /// Returns a candidate's name as this vote has corrected it, if it has.
    pub(super) fn correction_of(self, name: &str) -> Option<&'a str> {
        let question = self.index;
        let place = match self.option_named(name) {
            Some(option) => Wording::Option { question, option },
            None => {
                let listed = self.bylaws().candidates.iter().position(|person| person.name == name)?;
                Wording::Person { question, person: u16::try_from(listed).ok()? }
            }
        };
        let made = self.vote.corrections().iter().rfind(|made| *made.correction.place() == place)?;
        Some(made.correction.corrected())
    }

    /// Returns the people whom the count has elected, and those whom a decision that stands has.
    pub(super) fn winners(self, proceedings: &'a Proceedings) -> Vec<&'a str> {
        let mut winners = self.counted_winners();
        let Some((_, decision)) = proceedings.decision(self.vote.id().into(), self.index) else { return winners };
        let Ruling::Elected(names) = &decision.ruling else { return winners };
        let mut declared: Vec<&str> = names.iter().map(|name| self.on_ballot(name)).collect();
        // Under limits, a casting vote can also give a seat to somebody whom the chair does not name.
        for holder in seated_after_casting_vote(self.vote, decision).unwrap_or_default() {
            declared.extend(self.name_of(holder.option));
        }
        for name in declared {
            if !winners.contains(&name) && self.role_of(name).is_none_or(|role| role == Role::Person) {
                winners.push(name);
            }
        }
        winners
    }

    fn name_of(self, option: u16) -> Option<&'a str> {
        self.vote.rules().option_name(self.index, option)
    }

    pub(super) fn counted_winners(self) -> Vec<&'a str> {
        if !is_ballot(self.vote) {
            return Vec::new();
        }
        let at = usize::from(self.index);
        let mut winners: Vec<&str> = match (self.vote.findings(at), self.vote.outcomes().get(at)) {
            (Some(findings), _) => findings.seated.iter().map(|seated| seated.who.name.as_str()).collect(),
            (None, Some(outcome)) => outcome.elected().filter_map(|won| self.name_of(won)).collect(),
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
