//! What a casting vote can do after a ballot. It ends a tie that has failed, or is the one vote that the leaders lack.

use std::collections::BTreeMap;

use super::Race;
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

/// The people who win, each with the name of their seat.
type Ending = BTreeMap<Name, Option<String>>;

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
        let vote = &self.votes[item];
        let question = &vote.rules.questions[0];
        let Decision::Seats(won) = &vote.tallies.first()?.decision else { return None };
        if question.apportions() || self.is_unopened(vote, 0) {
            return None;
        }
        let contest = self.contest(vote, 0, vote.lot);
        let holders = self.offices_against(item, question.title, &[]).holders;
        let tie = Tie { model: self, vote, contest: &contest, won, holders };
        if question.is_motion() {
            return tie.is_level_motion().then(Choice::default);
        }
        if question.is_ranked() { tie.choose_from_offer() } else { tie.choose_by_sums() }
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

    /// The model does not follow a ranking beyond a tie, so it takes the tied from the chair's page. A law checks that offer.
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
