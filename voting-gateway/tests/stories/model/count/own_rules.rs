//! What a question's own rules decide. Conditions, offices, limits, seats and lists are worked out here; only the order of a ranking
//! comes from the count methods.

mod casting;
mod lists;
mod ranked_tie;
mod run_off;
mod seats;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use voting_core::Digest;
use voting_count::Lot;

pub(crate) use self::casting::Choice;
pub(crate) use self::ranked_tie::RankedTie;
pub(crate) use self::run_off::RunOff;
pub(crate) use self::seats::can_all_sit;
use super::{Contest, Decision, Weighed};
use crate::model::{Model, Vote};
use crate::story::own_rules::{DEFAULT, OpenLists, OwnQuorum, TieChain, birth_of, employer_of};
use crate::story::{AGAINST, Answer, FOR, Name, Question, REOPEN, SPOILT, TOP_SCORE, Who};

/// What the rules do to people, besides electing some.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Effects {
    /// The people who win, each with the name of their seat.
    pub(crate) seated: BTreeMap<String, Option<String>>,
    pub(crate) substitutes: Vec<String>,
    pub(crate) passed_over: BTreeSet<String>,
}

/// The seats of each option, and the effects, unless a tie has failed.
type Filled = (BTreeMap<Name, u16>, Option<Effects>);

/// A question whose conditions have been measured.
struct Race<'a> {
    contest: &'a Contest<'a>,
    /// The ballots that are not spoilt.
    answers: Vec<Weighed>,
    /// The options or open lists that have missed a condition.
    failed: Vec<Name>,
    /// Whether "re-open nominations" has met the conditions.
    may_reopen: bool,
    /// The people who may not win, because they have another office.
    barred: Vec<Name>,
    lot: Lot,
}

impl Model<'_> {
    /// Each answer that counts, online or on paper.
    fn answers_by_voter(vote: &Vote, place: usize) -> Vec<(Who, Answer)> {
        let ballots = vote.counted_online().map(|(who, ballot)| (who, &ballot.answers)).chain(vote.counted_paper());
        ballots.filter_map(|(who, answers)| Some((who, answers[place].clone()?))).collect()
    }

    pub(crate) fn has_own_quorum(&self, vote: &Vote, place: usize) -> bool {
        let question = &vote.rules.questions[place];
        let took_part: Vec<Who> = match question.own.quorum {
            Some(OwnQuorum::Attendance) => vote.attending.iter().copied().collect(),
            _ => Self::answers_by_voter(vote, place).into_iter().map(|(who, _)| who).collect(),
        };
        self.make_own_quorum(question, &took_part, &vote.roll)
    }

    /// Whether these members are enough for a question's own quorum.
    pub(crate) fn make_own_quorum(&self, question: &Question, members: &[Who], roll: &BTreeSet<Who>) -> bool {
        let Some(quorum) = question.own.quorum else { return true };
        let counts =
            |who: Who| self.may_answer(question, who) && (quorum != OwnQuorum::YouthTurnout || self.story.members[who].is_youth);
        if quorum == OwnQuorum::Weight {
            let took_part = self.weight_of(members.iter().copied().filter(|who| counts(*who)));
            let all = self.weight_of(roll.iter().copied().filter(|who| counts(*who)));
            return 100 * took_part >= u64::from(OwnQuorum::PERCENT_OF_WEIGHT) * all;
        }
        3 * members.iter().filter(|who| counts(**who)).count() >= 2 * roll.iter().filter(|who| counts(**who)).count()
    }

    /// Whether the youth's sums, or what they leave of the whole, are those of some ballots but of fewer than `fewest`.
    pub(super) fn has_small_class(&self, vote: &Vote, place: usize, fewest: usize) -> bool {
        let size = |is_youth: bool| vote.counted_online().filter(|(who, _)| self.story.members[*who].is_youth == is_youth).count();
        vote.rules.questions[place].own.needs_youth && [size(true), size(false)].iter().any(|size| (1..fewest).contains(size))
    }

    /// Decides a question that has its quorum. Returns `None` where the model cannot know. A motion has no effects.
    pub(super) fn decide_by_own_rules(
        &self,
        vote: &Vote,
        place: usize,
        contest: &Contest<'_>,
        seed: Digest,
    ) -> Option<(Decision, Option<Effects>)> {
        let race = self.race(vote, place, contest, seed, &[])?;
        if contest.question.is_motion() {
            return Some((Decision::Seats(race.carries().then_some((FOR, 1)).into_iter().collect()), None));
        }
        let (mut seats, mut effects) = if contest.question.apportions() { race.apportion()? } else { race.elect()? };
        if seats.contains_key(DEFAULT) {
            effects = None;
            // Beside other winners, the default option only keeps a seat vacant.
            if seats.len() > 1 {
                seats.remove(DEFAULT);
                *seats.entry(REOPEN).or_default() += 1;
            }
        }
        Some((Decision::Seats(seats), effects))
    }

    /// Measures a question's conditions. The `casting_vote` is one more ballot, which weighs one unit and counts in no group.
    fn race<'c>(
        &self,
        vote: &Vote,
        place: usize,
        contest: &'c Contest<'c>,
        seed: Digest,
        casting_vote: &[Name],
    ) -> Option<Race<'c>> {
        let (question, own) = (contest.question, &contest.question.own);
        let mut ballots = Self::answers_by_voter(vote, place);
        ballots.retain(|(_, answer)| *answer != [SPOILT]);
        let weighed = |weight: &dyn Fn(Who) -> u64, chairs_weight: u64| -> Vec<Weighed> {
            let chairs = (!casting_vote.is_empty()).then(|| (chairs_weight, casting_vote.to_vec()));
            ballots.iter().map(|(who, answer)| (weight(*who), answer.clone())).chain(chairs).collect()
        };
        let answers = weighed(&|who| self.weight_in(question, who), 1);
        let of_youth = weighed(&|who| self.weight_in(question, who) * u64::from(self.story.members[who].is_youth), 0);
        let in_other_unit = weighed(&|who| if question.is_by_head { self.weight(who) } else { 1 }, 1);
        let (sums, against, needed) = (contest.votes_of_rivals(&answers), contest.against(&answers), contest.needed(&answers));
        let qualifies = |option: Name| {
            needed.is_none_or(|needed| sums[option] >= needed.max(1))
                && (!own.is_yes_no || sums[option] > against[option])
                && (!own.needs_youth || contest.has_its_share(&of_youth, option))
                && (!own.needs_both_units || contest.has_its_share(&in_other_unit, option))
                && (!own.has_default || option == DEFAULT || contest.beats_default(&answers, option))
        };
        let failed = sums.keys().copied().filter(|option| *option != REOPEN && !qualifies(option)).collect();
        let may_reopen = sums.contains_key(REOPEN) && qualifies(REOPEN);
        let barred = if own.has_one_office && place > 0 { self.office_holders(vote, seed)? } else { Vec::new() };
        Some(Race { contest, answers, failed, may_reopen, barred, lot: Lot { seed, contest: place as u16 } })
    }

    /// The people who win the first question.
    fn office_holders(&self, vote: &Vote, seed: Digest) -> Option<Vec<Name>> {
        let first = &vote.rules.questions[0];
        if first.is_motion() {
            return Some(Vec::new());
        }
        if let Some(tally) = vote.tallies.first() {
            return Some(first.people().into_iter().filter(|person| tally.winners().contains_key(person)).collect());
        }
        let outcome = self.outcome(vote, 0, seed);
        let Decision::Seats(seats) = outcome.decision? else { return Some(Vec::new()) };
        let seated = outcome.effects.unwrap_or_default().seated;
        let has_won = |person: &Name| if first.own.has_people { seated.contains_key(*person) } else { seats.contains_key(person) };
        Some(first.people().into_iter().filter(has_won).collect())
    }
}

impl Contest<'_> {
    /// Each option's no votes.
    pub(super) fn against(&self, answers: &[Weighed]) -> BTreeMap<Name, u64> {
        let sum = |option: Name| -> u64 {
            answers.iter().map(|(weight, answer)| weight * u64::from(self.question.says_no(answer, option))).sum()
        };
        self.standing().map(|option| (option, sum(option))).collect()
    }

    /// Whether a motion has more than half of these votes, or anybody else a quarter.
    fn has_its_share(&self, answers: &[Weighed], option: Name) -> bool {
        let mut answers = answers.to_vec();
        if self.question.is_ranked() {
            answers.iter_mut().for_each(|(_, answer)| answer.retain(|name| !self.withdrawn.contains(name)));
        }
        let votes = self.votes_of_rivals(&answers);
        let top_score = if self.question.is_scored() { u64::from(TOP_SCORE) } else { 1 };
        let possible =
            if self.question.own.open_lists.is_some() { votes.values().sum() } else { self.valid_weight(&answers) * top_score };
        self.question.is_its_share(votes[option], possible)
    }

    /// The votes of each open list that has somebody left on it, or else those of each option that stands.
    fn votes_of_rivals(&self, answers: &[Weighed]) -> BTreeMap<Name, u64> {
        let sums = self.sums(answers);
        let Some(ballot) = self.question.own.open_lists else { return sums };
        let mut lists = BTreeMap::new();
        for (name, votes) in sums {
            let list = employer_of(name).unwrap();
            let chose_it = |(_, answer): &&Weighed| answer.first().is_some_and(|first| employer_of(first) == Some(list));
            let total = lists.entry(list).or_insert(0);
            *total = match ballot {
                OpenLists::People => *total + votes,
                OpenLists::StrikeOuts => answers.iter().filter(chose_it).map(|(weight, _)| weight).sum(),
            };
        }
        lists
    }

    /// Whether more voters rank an option above the default than below it. Whatever is not ranked comes last.
    fn beats_default(&self, answers: &[Weighed], option: Name) -> bool {
        let rank = |answer: &Answer, name: Name| answer.iter().position(|other| *other == name).unwrap_or(usize::MAX);
        let prefer = |one: Name, other: Name| -> u64 {
            answers.iter().filter(|(_, answer)| rank(answer, one) < rank(answer, other)).map(|(weight, _)| weight).sum()
        };
        prefer(option, DEFAULT) > prefer(DEFAULT, option)
    }
}

impl Race<'_> {
    fn carries(&self) -> bool {
        let (question, sums) = (self.contest.question, self.contest.sums(&self.answers));
        let wins_tie = question.own.ties.is_some() && sums[FOR] == sums[AGAINST] && sums[FOR] > 0;
        !self.failed.contains(&FOR) && (question.majority.is_some() || sums[FOR] > sums[AGAINST] || wins_tie)
    }

    /// Returns the options that stand, or the open lists, in the order in which they would win a tie.
    fn by_precedence(&self) -> Vec<Name> {
        let (question, own) = (self.contest.question, &self.contest.question.own);
        let mut order: Vec<(u16, Name)> = (0..).zip(question.rivals()).collect();
        match own.ties {
            None => order.sort_by_key(|(index, _)| self.lot.rank(*index)),
            Some(TieChain::Person) => order.reverse(),
            Some(TieChain::EldestThenPerson) => {
                order.sort_by_key(|&(index, name)| (birth_of(name).is_none(), birth_of(name), Reverse(index)));
            }
        }
        order.into_iter().map(|(_, name)| name).filter(|name| !self.contest.withdrawn.contains(name)).collect()
    }
}

fn owned<T: FromIterator<String>>(names: impl IntoIterator<Item = Name>) -> T {
    names.into_iter().map(str::to_owned).collect()
}
