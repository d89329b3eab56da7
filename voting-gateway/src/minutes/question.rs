//! A counted contest, as the minutes record it.

use voting_core::count::{self, BallotForm, Comparison, MajorityBase, Outcome, QuorumOf, TiePurpose, Ties, asks_a_question, share};
use voting_core::election::{Contest, ElectionDefinition};
use voting_core::state::ElectionState;
use voting_core::tally::{self, ContestReport};
use voting_minutes::{
    Base, Choice, Decision, Headcount, Kind, Language, Majority, Purpose, Question, Quorum, Rule, Step, Tie, TieBreak, Unit,
    Unopened,
};

use crate::meetings::audience_name;

/// Describes the contest at `place`. `texts` is the definition in `language`. Returns `None` if it is not counted.
pub(super) fn of(election: &ElectionState, texts: &ElectionDefinition, language: &str, place: usize) -> Option<Question> {
    let (rules, texts) = (election.rules().contests.get(place)?, texts.contests.get(place)?);
    let (report, outcome) = (election.report()?.contests.get(place)?, election.outcomes().get(place)?);
    let (terms, roll) = (election.terms().question(place), election.roll_of(place));
    let kind = kind(rules, terms.is_motion);
    let share_of = report.share_of(rules, roll).filter(|whole| *whole > 0);
    // The rounds of a list method only hand out one seat after the other.
    let rounds = if kind == Kind::Lists { &[][..] } else { outcome.rounds.as_slice() };
    let has_totals = rules.method.form() == BallotForm::Ranking
        && report.options.iter().any(|option| option.total.to_string() != option.votes.to_string());

    let mut listed: Vec<_> = report.options.iter().collect();
    if kind == Kind::Motion {
        listed.sort_by_key(|option| option.option);
    }
    let order: Vec<u16> = listed.iter().map(|option| option.option).collect();
    let options = listed.iter().map(|option| {
        let (at, is_withdrawn) = (usize::from(option.option), rules.withdrawn.contains(&option.option));
        let preferences =
            outcome.pairs.as_ref().and_then(|pairs| pairs.preferences.chunks(order.len()).nth(at)).unwrap_or_default();
        Choice {
            name: texts.options.get(at).map_or(&option.name, |translated| &translated.name).clone(),
            votes: option.votes,
            share: share_of.filter(|_| !is_withdrawn).map(|whole| share(option.votes.into(), whole)),
            total: has_totals.then(|| option.total.to_string()),
            after_steps: rounds.iter().filter_map(|round| Some(round.votes.get(at)?.to_string())).collect(),
            preferred_to: order.iter().filter_map(|other| preferences.get(usize::from(*other)).copied()).collect(),
            seats: option.seats,
            reopens: terms.reopen == Some(option.option),
            is_withdrawn,
        }
    });
    let paper = election.paper().and_then(|paper| paper.contests().get(place)).and_then(|paper| {
        let (tellers, _) = paper.agreed()?;
        Some((paper.turnout().voters, tellers.map(str::to_owned).into()))
    });
    let translation = election.terms().languages().and_then(|languages| languages.translation(language));
    let wording = translation.and_then(|translation| Some(&translation.contests.get(place)?.text));
    let decision = if election.is_withheld(place) { Decision::Withheld } else { decision(report) };
    let unopened = election.unopened_beside_paper(place);
    let mut question = Question {
        title: texts.title.clone(),
        wording: wording.filter(|text| !text.is_empty()).unwrap_or(&terms.text).clone(),
        attachments: terms.attachments.iter().map(|file| (file.name.clone(), file.sha256.to_string())).collect(),
        kind,
        rule: rule(rules, report, terms.is_by_head),
        audience: audience_name(election, place).map(|name| (name.clone(), election.entitled_in(place).voters)),
        ballots: Headcount { people: report.counts.ballots, votes: report.counts.weight },
        blank: report.counts.blank,
        invalid: report.counts.overvotes.saturating_sub(unopened.map_or(0, |unopened| unopened.weight)),
        paper: paper.filter(|(ballots, _)| *ballots > 0),
        options: options.collect(),
        share_of: share_of.and_then(|whole| whole.try_into().ok()),
        decision,
        steps: rounds.iter().map(|round| step(&round.step, &order)).collect(),
        ties: if kind == Kind::Motion { Vec::new() } else { ties(outcome, rules, decision, &order) },
    };
    if let Some((unopened, effect)) = unopened.zip(election.unopened_effect(place)) {
        let effect = match effect {
            tally::UnopenedEffect::Harmless => Unopened::Harmless,
            tally::UnopenedEffect::Decisive => Unopened::Decisive,
            _ => Unopened::NotRuledOut,
        };
        question.state_unopened(unopened.voters, effect, Language::find(language).unwrap_or(Language::ENGLISH));
    }
    Some(question)
}

fn kind(rules: &Contest, is_motion: bool) -> Kind {
    if is_motion {
        Kind::Motion
    } else if rules.method.is_list_method() {
        Kind::Lists
    } else if asks_a_question(rules.options.iter().map(|option| &option.name)) {
        Kind::Answers
    } else {
        Kind::Candidates
    }
}

fn rule(rules: &Contest, report: &ContestReport, is_by_head: bool) -> Rule {
    let majority = rules.thresholds.required().map(|required| Majority {
        fraction: (required.numerator(), required.denominator()),
        is_inclusive: required.comparison() == Comparison::AtLeast,
        base: match required.base() {
            MajorityBase::WithAbstentions => Base::WithAbstentions,
            MajorityBase::Entitled => Base::Entitled,
            MajorityBase::Present => Base::Present,
            _ => Base::Cast,
        },
        needed: report.verdict.as_ref().and_then(|verdict| verdict.needed?.try_into().ok()),
    });
    let figure = |figure: u64| match rules.thresholds.quorum_of() {
        QuorumOf::Voters => Headcount { people: figure, votes: 0 },
        QuorumOf::Weight => Headcount { people: 0, votes: figure },
    };
    Rule {
        method: rules.method.as_str().to_owned(),
        unit: match rules.method.form() {
            BallotForm::Marks => Unit::Votes,
            BallotForm::Scores => Unit::Points,
            BallotForm::Ranking => Unit::FirstPreferences,
        },
        seats: rules.seats,
        majority,
        quorum: report.verdict.as_ref().map(|verdict| Quorum { needed: figure(verdict.quorum), counted: figure(verdict.ballots) }),
        is_by_head,
    }
}

fn decision(report: &ContestReport) -> Decision {
    match report.decision() {
        tally::Decision::Elected => Decision::Decided,
        tally::Decision::NoQuorum => Decision::NoQuorum,
        tally::Decision::NoMajority => Decision::NoMajority,
        tally::Decision::Tied => Decision::Tied,
        tally::Decision::NoVotes => Decision::NoVotes,
    }
}

fn step(step: &count::Step, order: &[u16]) -> Step {
    match step {
        count::Step::First => Step::First,
        count::Step::Surplus { option, .. } => Step::Surplus(rows(&[*option], order)),
        count::Step::Exclude { options } => Step::Exclusion(rows(options, order)),
        count::Step::Adjust => Step::Adjustment,
        count::Step::Fill | count::Step::Seat { .. } => Step::Fill,
    }
}

/// Returns the ties that affected the outcome. One that only ordered the table is left out.
fn ties(outcome: &Outcome, rules: &Contest, decision: Decision, order: &[u16]) -> Vec<Tie> {
    let described = outcome.ties.iter().filter_map(|tie| {
        let by = match tie.by {
            count::TieBreak::EarlierRound(_) => TieBreak::EarlierStep,
            count::TieBreak::Lot => TieBreak::Lot,
            count::TieBreak::Order => TieBreak::Order,
            count::TieBreak::Fails => TieBreak::Nothing,
        };
        let purpose = match tie.purpose {
            TiePurpose::Exclusion => Purpose::Exclusion,
            TiePurpose::Surplus => Purpose::Surplus,
            TiePurpose::Election if decision == Decision::Decided => Purpose::Precedence,
            TiePurpose::Election if decision == Decision::Tied && rules.thresholds.ties() == Ties::Fail => Purpose::Precedence,
            TiePurpose::Election | TiePurpose::Order => return None,
        };
        // A tie-break may order all the tied options, but only those with a seat have won it.
        let has_seat = |option: &u16| outcome.seats.get(usize::from(*option)).is_some_and(|seats| *seats > 0);
        let winners: Vec<_> =
            tie.picked.iter().copied().filter(|option| purpose == Purpose::Precedence && has_seat(option)).collect();
        let picked = if winners.is_empty() { &tie.picked } else { &winners };
        Some(Tie { between: rows(&tie.options, order), picked: rows(picked, order), purpose, by })
    });
    let by_votes = outcome.list_ties(rules.method).into_iter().filter(count::ListTie::decides_a_seat).map(|tie| Tie {
        between: rows(&tie.options, order),
        picked: rows(&tie.picked, order),
        purpose: Purpose::Precedence,
        by: TieBreak::EarlierStep,
    });
    described.chain(by_votes).collect()
}

/// Finds options in the table, which lists them in this order.
fn rows(options: &[u16], order: &[u16]) -> Vec<usize> {
    options.iter().filter_map(|option| order.iter().position(|listed| listed == option)).collect()
}
