//! What a vote should decide, and whether that may be published at once.

mod own_rules;

use std::collections::{BTreeMap, BTreeSet};

use voting_core::{CountMethodId, Digest};
use voting_count::{BallotBox, Comparison, MajorityBase, RequiredMajority, Rules, Seed, Thresholds, TieBreak, Ties};

pub(super) use self::own_rules::can_all_sit;
pub(crate) use self::own_rules::{Choice, Effects, RankedTie, RunOff};
use super::{Model, Vote};
use crate::story::{AGAINST, Answer, Audience, FOR, Name, Question, REOPEN, SPOILT, TOP_SCORE, Who};

/// An answer, and the votes behind it.
pub(crate) type Weighed = (u64, Answer);

/// The result of one question. Weights are in the roll's smallest unit.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Outcome {
    pub(crate) entitled: u64,
    pub(crate) ballots: u64,
    pub(crate) weight: u64,
    pub(crate) invalid: u64,
    /// The weight of the blank ballots, unless some are unopened or a withdrawal may have emptied others.
    pub(crate) blank: Option<u64>,
    /// Each option's votes or points. Rankings and unopened ballots have none.
    pub(crate) sums: Option<BTreeMap<Name, u64>>,
    /// Each option's no votes, if the ballot has them.
    pub(crate) against: Option<BTreeMap<Name, u64>>,
    /// `None` where the guides leave it to a lot that the model cannot draw, or to trials that they do not describe.
    pub(crate) decision: Option<Decision>,
    /// Present if own rules have filled the seats, and the model knows how.
    pub(crate) effects: Option<Effects>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Decision {
    Withheld,
    NoQuorum,
    /// Who gets how many seats. A motion that is carried has one for `For`.
    Seats(BTreeMap<Name, u16>),
}

/// One question, ready to be decided.
struct Contest<'a> {
    question: &'a Question,
    withdrawn: &'a [Name],
    /// The weights of those who are entitled, and of all members.
    weights: (u64, u64),
    /// The count methods draw the lot of a first question only.
    lot: Option<Digest>,
}

impl Model<'_> {
    /// A secret vote has no result if its online ballots are too few to be decrypted, and there is no paper. A partner's
    /// administrator accepts every alarm about its sums.
    pub(crate) fn has_result(&self, vote: &Vote) -> bool {
        let has_paper = vote.counted_paper().any(|(_, answers)| answers.iter().any(Option::is_some));
        !self.story.is_secret(&vote.rules) || vote.counted_online().count() >= self.fewest_ballots(&vote.rules) || has_paper
    }

    pub(crate) fn online_answers(&self, vote: &Vote, place: usize) -> Vec<Weighed> {
        let weigh = |who, answer: &Option<Answer>| Some((self.weight_in(&vote.rules.questions[place], who), answer.clone()?));
        vote.counted_online().filter_map(|(who, ballot)| weigh(who, &ballot.answers[place])).collect()
    }

    pub(crate) fn paper_answers(&self, vote: &Vote, place: usize) -> Vec<Weighed> {
        let weigh = |who, answer: &Option<Answer>| Some((self.weight_in(&vote.rules.questions[place], who), answer.clone()?));
        vote.counted_paper().filter_map(|(who, answers)| weigh(who, &answers[place])).collect()
    }

    /// Whether some answered online, but too few to be decrypted.
    fn is_unopened(&self, vote: &Vote, place: usize) -> bool {
        let is_limited = vote.rules.questions[place].audience != Audience::Everyone;
        let answered = self.online_answers(vote, place).len();
        let (ballots, fewest) =
            (if is_limited { answered } else { vote.counted_online().count() }, self.fewest_ballots(&vote.rules));
        answered > 0 && (ballots < fewest || self.has_small_class(vote, place, fewest))
    }

    fn contest<'v>(&self, vote: &'v Vote, place: usize, lot: Digest) -> Contest<'v> {
        let question = &vote.rules.questions[place];
        let weight = |members: &BTreeSet<Who>| -> u64 {
            members.iter().filter(|who| self.may_answer(question, **who)).map(|who| self.weight_in(question, *who)).sum()
        };
        let weights = (weight(&vote.entitled), weight(&vote.roll));
        Contest { question, withdrawn: &vote.withdrawn[place], weights, lot: (place == 0).then_some(lot) }
    }

    pub(crate) fn outcome(&self, vote: &Vote, place: usize, lot: Digest) -> Outcome {
        let question = &vote.rules.questions[place];
        let entitled = vote.entitled.iter().filter(|who| self.may_answer(question, **who)).count();
        let contest = self.contest(vote, place, lot);
        let (online, paper) = (self.online_answers(vote, place), self.paper_answers(vote, place));
        let (all, is_unopened) = ([&online[..], &paper].concat(), self.is_unopened(vote, place));
        let (decision, effects) = if is_unopened && paper.is_empty() {
            (Some(Decision::Withheld), None)
        } else if all.len() * 100 < usize::from(question.quorum) * entitled || !self.has_own_quorum(vote, place) {
            (Some(Decision::NoQuorum), None)
        } else if is_unopened {
            (contest.decide_by_paper(&paper, weight_of(&online)), None)
        } else if question.own.are_none() {
            (contest.decide(&all), None)
        } else {
            self.decide_by_own_rules(vote, place, &contest, lot)
                .map_or((None, None), |(decision, effects)| (Some(decision), effects))
        };
        let against = (question.own.is_yes_no && !is_unopened).then(|| contest.against(&all));
        let sums = (!question.is_ranked() && !is_unopened).then(|| contest.sums(&all));
        let weigh = |wanted: &[Name]| all.iter().filter(|(_, answer)| answer == wanted).map(|(weight, _)| weight).sum();
        let (invalid, blank) = (weigh(&[SPOILT]), (!is_unopened && contest.withdrawn.is_empty()).then(|| weigh(&[])));
        Outcome {
            entitled: entitled as u64,
            ballots: all.len() as u64,
            weight: weight_of(&all),
            invalid,
            blank,
            sums,
            against,
            decision,
            effects,
        }
    }

    /// Whether the result must wait for the organiser. `None` where that depends on a search that the model does not repeat.
    pub(crate) fn must_be_held(&self, vote: &Vote) -> Option<bool> {
        if !self.story.is_secret(&vote.rules) {
            return Some(false);
        }
        let mut is_plain = true;
        for (place, question) in vote.rules.questions.iter().enumerate() {
            let mut people: BTreeMap<Who, Vec<Weighed>> = BTreeMap::new();
            for (who, ballot) in vote.counted_online().filter(|_| !self.is_unopened(vote, place)) {
                let answer = ballot.answers[place].clone().map(|answer| (self.weight_in(question, who), answer));
                answer.into_iter().for_each(|answer| people.entry(ballot.caster).or_default().push(answer));
            }
            let paper = self.paper_answers(vote, place);
            // The paper of a member who is represented comes from their holder.
            let envelopes = vote.counted_paper().filter(|(_, answers)| answers[place].is_some());
            let hands: BTreeSet<_> =
                envelopes.map(|(who, _)| vote.represented.get(&who).map_or(who, |proxy| proxy.holder)).collect();
            let is_small_election = !self.story.is_meeting() && (1..10).contains(&people.len());
            let tells = |answers: &[Weighed]| question.is_motion() && weights_tell_a_vote(answers);
            let online: Vec<_> = people.values().flatten().cloned().collect();
            let has_small_class = !self.is_unopened(vote, place) && self.has_small_class(vote, place, 3);
            if is_small_election
                || has_small_class
                || [people.len(), hands.len()].iter().any(|count| (1..3).contains(count))
                || tells(&online)
                || tells(&paper)
            {
                return Some(true);
            }
            let weights: BTreeSet<_> =
                people.values().map(|answers| weight_of(answers)).chain(paper.iter().map(|ballot| ballot.0)).collect();
            is_plain &= weights.len() <= 1 && online.len() == people.len() && paper.len() == hands.len();
            // Further sums and no votes are more figures, from which more can follow.
            is_plain &= !question.own.have_further_sums() && !question.own.is_yes_no && question.own.open_lists.is_none();
            // An election also waits if it is unanimous, which several marks or ranks can be in many ways.
            let is_divided = question.most_choices() == 1
                && online.iter().filter_map(|(_, answer)| answer.first()).collect::<BTreeSet<_>>().len() > 1;
            is_plain &= self.story.is_meeting() || (is_divided && !vote.has_withdrawals());
        }
        is_plain.then_some(false)
    }
}

impl Contest<'_> {
    fn standing(&self) -> impl Iterator<Item = Name> {
        self.question.options.iter().copied().filter(|option| !self.withdrawn.contains(option))
    }

    fn sums(&self, answers: &[Weighed]) -> BTreeMap<Name, u64> {
        let sum = |option| answers.iter().map(|(weight, answer)| weight * self.question.worth(answer, option)).sum();
        self.standing().map(|option| (option, sum(option))).collect()
    }

    fn decide(&self, answers: &[Weighed]) -> Option<Decision> {
        let answers = &answers.iter().filter(|(_, answer)| *answer != [SPOILT]).cloned().collect::<Vec<_>>();
        let (sums, needed) = (self.sums(answers), self.needed(answers));
        let mut seats = if self.question.is_motion() {
            let is_ahead = needed.is_some() || sums[FOR] > sums[AGAINST];
            (is_ahead && sums[FOR] > 0).then_some((FOR, 1)).into_iter().collect()
        } else {
            self.seats(answers)?
        };
        seats.retain(|option, _| needed.is_none_or(|needed| sums[option] >= needed));
        Some(Decision::Seats(seats))
    }

    /// The paper decides if nothing that the unopened ballots might say would change its outcome.
    fn decide_by_paper(&self, paper: &[Weighed], unopened: u64) -> Option<Decision> {
        if self.question.is_ranked() || !self.question.own.are_none() {
            return None;
        }
        // A ballot can be valid and help nobody, such as one whose scores are all 0.
        let answers = self.standing().chain(["nobody"]).map(|option| vec![option]).chain([Vec::new()]);
        let trials: Vec<_> = answers.map(|answer| self.decide(&[paper, &[(unopened, answer)]].concat())).collect::<Option<_>>()?;
        Some(if trials.iter().all(|trial| *trial == trials[0]) { trials[0].clone() } else { Decision::Withheld })
    }

    fn valid_weight(&self, answers: &[Weighed]) -> u64 {
        let is_emptied = |answer: &Answer| self.question.most_choices() == 1 && self.withdrawn.contains(&answer[0]);
        answers.iter().filter(|(_, answer)| !answer.is_empty() && !is_emptied(answer)).map(|(weight, _)| weight).sum()
    }

    fn needed(&self, answers: &[Weighed]) -> Option<u64> {
        let majority = self.question.majority?;
        let base = match majority.base() {
            MajorityBase::Cast => self.valid_weight(answers),
            MajorityBase::WithAbstentions => weight_of(answers),
            MajorityBase::Present => self.weights.0,
            _ => self.weights.1,
        };
        Some(share_needed(majority, base * if self.question.is_scored() { TOP_SCORE.into() } else { 1 }))
    }

    /// Calls the count method.
    fn seats(&self, answers: &[Weighed]) -> Option<BTreeMap<Name, u16>> {
        if self.question.is_scored() && !answers.iter().any(|(_, answer)| self.names_an_option(answer)) {
            return Some(BTreeMap::new());
        }
        let count = self.ballot_box(answers).count(&self.rules()).unwrap();
        let is_known = self.lot.is_some() || count.outcome.ties.iter().all(|tie| tie.by != TieBreak::Lot);
        let seats = self.question.options.iter().zip(0..).map(|(option, index)| (*option, count.won(index)));
        is_known.then(|| seats.filter(|(_, seats)| *seats > 0).collect())
    }

    fn names_an_option(&self, answer: &[Name]) -> bool {
        answer.iter().any(|name| self.question.options.contains(name))
    }

    fn ballot_box(&self, answers: &[Weighed]) -> BallotBox {
        let question = self.question;
        let mut ballots = BallotBox::new(question.options.clone());
        for (weight, answer) in answers.iter().filter(|(_, answer)| self.names_an_option(answer)) {
            if question.is_scored() {
                ballots.add_scores(*weight, answer.iter().map(|option| (*option, question.worth(answer, option) as u16))).unwrap();
            } else {
                ballots.add_ranking(*weight, answer.iter().copied()).unwrap();
            }
        }
        ballots
    }

    fn rules(&self) -> Rules {
        let question = self.question;
        // From a file, plurality reads one mark of each ballot. Approval is the same count, and reads them all.
        let method = if question.method == CountMethodId::Plurality { CountMethodId::Approval } else { question.method };
        let reopen = question.options.iter().position(|option| *option == REOPEN);
        Rules {
            seats: Some(question.seats),
            withdrawn: self.withdrawn.iter().map(ToString::to_string).collect(),
            thresholds: reopen.map_or_else(Thresholds::default, |option| Thresholds::default().with_reopen(option as u16)),
            // Asked for a lot, a file's count would not let more votes decide between lists first.
            ties: (!question.method.is_list_method()).then_some(if question.ties_fail || question.is_motion() {
                Ties::Fail
            } else {
                Ties::Lot
            }),
            max_score: question.is_scored().then_some(TOP_SCORE),
            seed: Seed::Given(self.lot.unwrap_or(Digest::ZERO)),
            ..Rules::of(method)
        }
    }
}

/// The fewest votes that make a majority of `base`.
pub(super) fn share_needed(majority: RequiredMajority, base: u64) -> u64 {
    let share = base * u64::from(majority.numerator());
    let parts = u64::from(majority.denominator());
    if majority.comparison() == Comparison::AtLeast { share.div_ceil(parts) } else { share / parts + 1 }
}

pub(crate) fn weight_of(answers: &[Weighed]) -> u64 {
    answers.iter().map(|(weight, _)| weight).sum()
}

/// Whether a motion's totals leave some voter only one possible choice. A unanimous vote singles nobody out.
/// It tries every way to vote, so it passes over large votes and those with spoilt ballots.
fn weights_tell_a_vote(answers: &[Weighed]) -> bool {
    if answers.len() > 7 || answers.iter().any(|(_, answer)| *answer == [SPOILT]) {
        return false;
    }
    let sides: Vec<_> = answers.iter().map(|(_, answer)| answer.first().map_or(0, |side| 1 + usize::from(*side == FOR))).collect();
    let totals = |sides: &[usize]| -> [u64; 3] {
        [0, 1, 2].map(|side| answers.iter().zip(sides).filter(|(_, chosen)| **chosen == side).map(|(ballot, _)| ballot.0).sum())
    };
    let mut is_certain = vec![true; sides.len()];
    for number in 0..3_usize.pow(sides.len() as u32) {
        let other: Vec<_> = (0..sides.len()).map(|voter| number / 3_usize.pow(voter as u32) % 3).collect();
        if totals(&other) == totals(&sides) {
            (0..sides.len()).for_each(|voter| is_certain[voter] &= other[voter] == sides[voter]);
        }
    }
    sides.iter().any(|side| *side != sides[0]) && is_certain.contains(&true)
}
