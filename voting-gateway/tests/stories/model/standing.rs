//! What stands on a question after all its rounds and decisions, and whom that keeps from other offices.

use std::collections::BTreeMap;

use super::count::Decision;
use super::proceedings::Decided;
use super::rulings::{Check, refuse_if};
use super::{Model, Phase, Vote};
use crate::story::own_rules::DEFAULT;
use crate::story::{CANDIDATES, FOR, Matter, Name, Question, REOPEN};

/// What the count of one question gave.
#[derive(Debug, Clone)]
pub(crate) struct Tally {
    pub(crate) decision: Decision,
    /// Those on closed lists who have a seat.
    pub(crate) people: Vec<Name>,
    pub(crate) has_ballots: bool,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Verdict {
    #[default]
    Undecided,
    Carried,
    Rejected,
    Elected,
    /// The default option has won.
    Answered,
    Nobody,
}

/// The one outcome of a question, as far as it is public.
#[derive(Debug, Default)]
pub(crate) struct Standing {
    pub(crate) verdict: Verdict,
    /// The people or lists, with their numbers of seats.
    pub(crate) winners: BTreeMap<Name, u16>,
    /// The people who stand in a round whose result is not public yet.
    hopefuls: Vec<Name>,
}

/// Who cannot win a question, or may turn out to be unable to.
#[derive(Default)]
pub(crate) struct Offices {
    pub(crate) holders: Vec<Name>,
    hopefuls: Vec<Name>,
}

impl Tally {
    pub(super) fn winners(&self) -> BTreeMap<Name, u16> {
        if !self.people.is_empty() {
            return self.people.iter().map(|person| (*person, 1)).collect();
        }
        let Decision::Seats(seats) = &self.decision else { return BTreeMap::new() };
        seats.clone().into_iter().filter(|(name, _)| ![FOR, REOPEN].contains(name)).collect()
    }

    fn verdict(&self, question: &Question) -> Verdict {
        match &self.decision {
            Decision::Withheld | Decision::NoQuorum => Verdict::Undecided,
            _ if !self.has_ballots => Verdict::Undecided,
            Decision::Seats(seats) if seats.contains_key(FOR) => Verdict::Carried,
            Decision::Seats(seats) if seats.contains_key(DEFAULT) => Verdict::Answered,
            Decision::Seats(_) if question.is_motion() => Verdict::Rejected,
            Decision::Seats(_) => Verdict::Nobody,
        }
    }
}

impl Standing {
    fn add_decision(&mut self, decided: &Decided, question: &Question) {
        self.winners.extend(decided.seated.iter().map(|name| (*name, 1)));
        self.verdict = match (question.is_motion(), decided.declaration.is_carried) {
            (true, true) => Verdict::Carried,
            (true, false) => Verdict::Rejected,
            (false, _) => Verdict::Nobody,
        };
    }
}

impl Model<'_> {
    /// Returns what stands on the question of an item that has this title.
    pub(crate) fn standing_on(&self, item: usize, title: &str) -> Standing {
        let mut standing = Standing::default();
        if let Some(decided) = self.decision_on(item, title, None) {
            standing.add_decision(decided, &self.votes[item].rules.questions[0]);
        }
        for vote in self.rounds(item).filter(|vote| vote.was_called && vote.phase != Phase::Cancelled) {
            let Some(place) = vote.place_of(title) else { continue };
            let question = &vote.rules.questions[place];
            // Whoever is on the ballot again has given up their seat. So a repeat starts afresh, and a run-off adds.
            standing.winners.retain(|name, _| !question.options.contains(name) && !question.people().contains(name));
            standing.hopefuls.clear();
            if !vote.has_public_outcome() {
                standing.verdict = Verdict::Undecided;
                standing.hopefuls = vote.people(place);
            } else if let Some(decided) = self.decision_on(item, title, Some(vote.round)) {
                standing.add_decision(decided, question);
            } else {
                standing.winners.extend(vote.tallies[place].winners());
                standing.verdict = vote.tallies[place].verdict(question);
            }
        }
        if standing.winners.keys().any(|name| *name != DEFAULT) {
            standing.verdict = Verdict::Elected;
        }
        standing
    }

    /// Returns the offices that cannot be held together with that of a question. Those that are asked `beside` it on one ballot are
    /// left to the count.
    pub(crate) fn offices_against(&self, item: usize, title: &str, beside: &[Question]) -> Offices {
        let mut offices = Offices::default();
        let own = &self.story.agenda[item].questions;
        let place = own.iter().position(|question| question.title == title).unwrap();
        for (other, rules) in self.story.agenda.iter().enumerate() {
            for (at, theirs) in rules.questions.iter().enumerate() {
                let excludes = if other == item {
                    at != place && own[at.max(place)].own.has_one_office && beside.iter().all(|asked| asked.title != theirs.title)
                } else {
                    (own[0].own.has_one_office && own[place].own.has_one_office && self.comes_after(item, other))
                        || (rules.questions[0].own.has_one_office && theirs.own.has_one_office && self.comes_after(other, item))
                };
                if excludes {
                    let standing = self.standing_on(other, theirs.title);
                    offices.holders.extend(standing.winners.into_keys().filter(|name| theirs.people().contains(name)));
                    offices.hopefuls.extend(standing.hopefuls);
                }
            }
        }
        offices
    }

    /// Whether an item is after another on the agenda, or is put to the meeting after it.
    fn comes_after(&self, one: usize, other: usize) -> bool {
        let agenda = &self.proceedings.notice.agenda;
        let listed = |item: usize| agenda.iter().position(|matter| *matter == Matter::Item(item)).unwrap_or(usize::MAX);
        let put = |item: usize| self.proceedings.put.iter().position(|other| *other == item).unwrap_or(usize::MAX);
        listed(one) > listed(other) || put(one) > put(other)
    }

    /// Nobody may be elected while one of the candidates may have won another office.
    pub(super) fn check_offices_are_known(&self, offices: &Offices, people: &[Name]) -> Check {
        refuse_if(people.iter().any(|name| offices.hopefuls.contains(name)), "a candidate may have won another office")
    }

    /// Checks that a meeting can call these questions of an item without giving anybody a second office.
    pub(super) fn check_offices(&self, item: usize, asked: &[Question]) -> Check {
        for question in asked {
            let offices = self.offices_against(item, question.title, asked);
            let mut people = question.people();
            people.retain(|name| !self.withdrawals.contains(&(question.title, name)));
            self.check_offices_are_known(&offices, &people)?;
            let barred = people.iter().filter(|name| offices.holders.contains(name)).count();
            refuse_if(barred > 0 && barred == people.len(), "all candidates hold another office")?;
            refuse_if(barred > 0 && question.own.has_people, "somebody on a list holds another office")?;
        }
        Ok(())
    }

    /// Withdraws those who hold another office from a vote that has just been called.
    pub(super) fn withdraw_office_holders(&mut self, item: usize) {
        let asked = self.votes[item].rules.questions.clone();
        for (place, question) in asked.iter().enumerate() {
            let holders = self.offices_against(item, question.title, &asked).holders;
            let vote = &mut self.votes[item];
            let barred = vote.people(place).into_iter().filter(|name| holders.contains(name));
            vote.withdrawn[place].extend(barred);
        }
    }
}

impl Vote {
    /// The place on its ballot of the question with this title.
    pub(crate) fn place_of(&self, title: &str) -> Option<usize> {
        self.rules.questions.iter().position(|question| question.title == title)
    }

    /// The options of a question that have not been withdrawn.
    pub(crate) fn standing(&self, place: usize) -> Vec<Name> {
        let options = self.rules.questions[place].options.iter().copied();
        options.filter(|name| !self.withdrawn[place].contains(name)).collect()
    }

    /// The people who can win a question.
    pub(crate) fn people(&self, place: usize) -> Vec<Name> {
        let mut people = self.rules.questions[place].people();
        people.retain(|name| !self.withdrawn[place].contains(name));
        people
    }

    /// The people or lists that stand in its first question.
    pub(super) fn candidates(&self) -> Vec<Name> {
        self.standing(0).into_iter().filter(|name| CANDIDATES.contains(name)).collect()
    }
}
