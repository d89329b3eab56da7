//! What a casting vote can do after a ballot. It ends a tie that has failed, or is the one vote that the leaders lack.

use std::collections::BTreeMap;

use super::Race;
use super::ranked_tie::{Ending, RankedTie};
use super::seats::{can_all_sit, orders};
use crate::model::count::{Contest, Decision};
use crate::model::{Model, Vote};
use crate::story::own_rules::FIRST_SEAT;
use crate::story::{AGAINST, Answer, CANDIDATES, FOR, Name, REOPEN};

/// How the chair ends a tie. On a motion, it names nobody.
#[derive(Default)]
pub(crate) struct Choice {
    /// Those of the tied whom the chair elects, in the order of their seats.
    pub(crate) named: Vec<Name>,
    /// All who then have a seat from this round.
    pub(crate) seated: Vec<Name>,
}

/// The first question of a counted vote, with the seats that its ballots have filled.
struct Tie<'a> {
    model: &'a Model<'a>,
    vote: &'a Vote,
    contest: &'a Contest<'a>,
    won: &'a BTreeMap<Name, u16>,
    /// Those who hold another office.
    holders: Vec<Name>,
}

impl Model<'_> {
    /// Returns what the chair does about the first question of an item's latest round, or `None` if it leaves them no choice. They
    /// favour the first on the ballot.
    pub(crate) fn casting_choice(&self, item: usize) -> Option<Choice> {
        self.ask_about_tie(item, |tie| match tie.contest.question {
            question if question.is_motion() => tie.is_level_motion().then(Choice::default),
            question if question.is_ranked() => tie.choose_by_ranks(),
            _ => tie.choose_by_sums(),
        })?
    }

    /// Returns who is tied in the first question of an item's latest round, which must be a ranking.
    pub(crate) fn ranked_tie(&self, item: usize) -> RankedTie {
        self.ask_about_tie(item, |tie| tie.race(&[]).ranked_tie(tie.won, &tie.holders).0).unwrap_or(RankedTie::Nothing)
    }

    /// Returns `None` if no tie in that question could be the chair's to decide.
    fn ask_about_tie<T>(&self, item: usize, ask: impl FnOnce(&Tie<'_>) -> T) -> Option<T> {
        let vote = &self.votes[item];
        let question = &vote.rules.questions[0];
        let Decision::Seats(won) = &vote.tallies.first()?.decision else { return None };
        if question.apportions() || self.is_unopened(vote, 0) {
            return None;
        }
        let contest = self.contest(vote, 0, vote.lot);
        let holders = self.offices_against(item, question.title, &[]).holders;
        Some(ask(&Tie { model: self, vote, contest: &contest, won, holders }))
    }
}

impl<'a> Tie<'a> {
    /// The question with one more ballot, unless that is empty.
    fn race(&self, casting_vote: &[Name]) -> Race<'a> {
        self.model.race(self.vote, 0, self.contest, self.vote.lot, casting_vote).expect("a first question waits for no other")
    }

    fn is_level_motion(&self) -> bool {
        let sums = self.contest.sums(&self.race(&[]).answers);
        self.won.is_empty() && sums[FOR] > 0 && sums[FOR] == sums[AGAINST] && self.race(&[FOR]).carries()
    }

    fn choose_by_ranks(&self) -> Option<Choice> {
        let (tie, endings) = self.race(&[]).ranked_tie(self.won, &self.holders);
        let (tied, seats) = match tie {
            RankedTie::Nothing => return None,
            RankedTie::Among(tied, seats) => (tied, seats),
            RankedTie::Tangled(_) => return self.choose_from_offer(),
        };
        let choice = |ending: Ending| {
            let mut named: Vec<Name> = tied.iter().copied().filter(|name| ending.contains_key(name)).collect();
            named.sort_by_key(|name| ending[name].as_deref() != Some(FIRST_SEAT));
            Choice { named, seated: ending.into_keys().collect() }
        };
        endings.into_iter().map(choice).filter(|choice| choice.named.len() == seats).min_by_key(|choice| choice.named.clone())
    }

    /// Takes the tied from the chair's page. A law checks that offer.
    fn choose_from_offer(&self) -> Option<Choice> {
        let (tied, seats) = self.vote.offers.tie.as_ref()?;
        let winners: Vec<Name> = self.won.keys().copied().filter(|name| CANDIDATES.contains(name)).collect();
        let pool: Vec<Name> = tied.iter().copied().chain(winners.iter().copied().filter(|name| !tied.contains(name))).collect();
        let mut all = orders(tied);
        all.sort_unstable();
        all.into_iter().find_map(|mut named| {
            named.truncate(*seats);
            let seated: Vec<Name> = pool.iter().copied().filter(|name| named.contains(name) || winners.contains(name)).collect();
            can_all_sit(self.contest.question, &pool, &seated).then_some(Choice { named, seated })
        })
    }

    fn choose_by_sums(&self) -> Option<Choice> {
        let level = self.leaders_short_of_a_majority();
        if level.is_empty() && !self.contest.question.ties_fail {
            return None;
        }
        let standing = self.vote.standing(0);
        let mut endings: Vec<Ending> = orders(&standing).iter().filter_map(|order| self.ending(order, &level)).collect();
        if level.len() <= self.open_seats() {
            // Between yes and no, the chair may also vote for nobody.
            endings.extend(self.ending(&standing, &[]));
        }
        let sums = self.contest.sums(&self.race(&[]).answers);
        let is_tied =
            |name: Name| level.contains(&name) || sums.iter().any(|(other, votes)| *other != name && *votes == sums[name]);
        let is_open = |name: Name| is_tied(name) && endings.iter().any(|ending| ending.get(name) != endings[0].get(name));

        let mut order = standing.clone();
        order.sort_by_key(|name| (self.holders.contains(name), *name == REOPEN));
        let mut chosen = self.ending(&order, &level)?;
        chosen.retain(|name, _| !(is_open(name) && self.holders.contains(name)) || self.won.contains_key(name));
        let mut named: Vec<Name> = chosen.keys().copied().filter(|name| is_open(name) && !self.holders.contains(name)).collect();
        named.sort_by_key(|name| chosen[name].as_deref() != Some(FIRST_SEAT));
        (!named.is_empty()).then(|| Choice { named, seated: chosen.into_keys().collect() })
    }

    fn open_seats(&self) -> usize {
        self.contest.question.seats.saturating_sub(self.won.values().sum()).into()
    }

    /// Returns those without a seat who share the most marks, if that is a tie and a condition is in their way.
    fn leaders_short_of_a_majority(&self) -> Vec<Name> {
        let (question, race) = (self.contest.question, self.race(&[]));
        if !question.takes_marks() || self.open_seats() == 0 {
            return Vec::new();
        }
        let sums = self.contest.sums(&race.answers);
        let against = self.contest.against(&race.answers);
        let mut level: Vec<Name> = self.contest.standing().filter(|name| !self.won.contains_key(name)).collect();
        let most = level.iter().map(|name| sums[name]).max().unwrap_or(0);
        level.retain(|name| most > 0 && sums[name] == most);
        if level.len() <= self.open_seats() {
            level.retain(|name| against[name] == most);
        }
        if level.iter().any(|name| race.failed.contains(name)) { level } else { Vec::new() }
    }

    /// Counts again with the chair's order of preference. Returns `None` if that would unseat somebody whom the ballots elected.
    fn ending(&self, order: &[Name], level: &[Name]) -> Option<Ending> {
        let question = self.contest.question;
        let mut ballot = Answer::new();
        for name in order.iter().filter(|name| level.contains(name)).take(self.open_seats()) {
            ballot.push(name);
            if question.own.is_yes_no {
                ballot.push("nobody"); // every second name is a no
            }
        }
        let race = self.race(&ballot);
        let (seats, effects) = race.fill_by_sums(if question.ties_fail { order.to_vec() } else { race.by_precedence() });
        let seated = effects?.seated;
        let people = seats.into_keys().filter(|name| *name != REOPEN);
        let ending: Ending = people.map(|name| (name, seated[name].clone())).collect();
        self.won.keys().all(|name| *name == REOPEN || ending.contains_key(name)).then_some(ending)
    }
}
