//! Counts a ballot box. The outcome depends only on the ballots, the rules and the seed.

use crate::bylaws::Bylaws;
use crate::majority::Turnout;
use crate::methods::DrawnAverages;
use crate::names::{Ineligible, ineligible};
use crate::precedence::effective_settings;
use crate::reopen::Procedure;
use crate::{
    BallotBox, BallotForm, Ballots, Count, CountMethodId, Digest, Equals, Gaps, Lot, MAX_OPTIONS, MAX_RANKED_OPTIONS, MajorityBase,
    Method, Outcome, Participation, Profile, RankedBallot, Rules, RulesError, ScoreBallot, Seed, Settings, Sums, Thresholds, Ties,
    Totals, Verdict,
};

type Result<T> = std::result::Result<T, RulesError>;

/// The number of seats to fill.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Seats(pub u16);

/// Counts ballots by a method with its default settings. [`BallotBox::count`] takes any [`Rules`].
///
/// # Errors
/// [`RulesError`] if the method or the number of seats does not fit the ballots.
pub fn count(ballots: impl Into<BallotBox>, method: CountMethodId, Seats(seats): Seats) -> Result<Count> {
    ballots.into().count(&Rules { seats: Some(seats), ..Rules::of(method) })
}

impl BallotBox {
    /// Counts the ballots.
    ///
    /// # Errors
    /// [`RulesError`] if the rules do not fit them.
    pub fn count(&self, rules: &Rules) -> Result<Count> {
        let Rules { method, roll, roll_weight, .. } = *rules;
        let prepared = Prepared::new(self, rules, false)?;
        let Prepared { options, seats, ref ineligible, lot, ref settings, thresholds } = prepared;
        let procedure = Procedure { method, settings, thresholds, seats, lot };
        let draws_list_ties = method.is_list_method() && rules.ties == Some(Ties::Lot);
        let heads = rules.is_weighted.then_some(self.lines);
        let (mut max_score, mut share_base) = (None, None);
        let (numbers, outcome, verdict) = match (method.implementation(), &self.ballots) {
            (Method::Ranked(_), Ballots::Scores(_)) => return Err(RulesError::NeedsRankings(method)),
            _ if thresholds.demands() && !method.takes_thresholds() => return Err(RulesError::NoThresholds(method)),
            (Method::Ranked(counting), Ballots::Rankings(ballots)) => {
                let rankings = ballots.iter().map(|ballot| (&ballot.ranking, ballot.count));
                let profile = Profile::read(settings, counting, options, &ineligible.withdrawn, rankings)
                    .ok_or(RulesError::TooManyBallots)?;
                let profile = profile.excluding(&ineligible.excluded);
                (Totals { heads, ..numbers(&profile) }, procedure.count_rankings(counting, &profile), None)
            }
            (Method::Sums(counting), ballots) => {
                let (numbers, sums) = match ballots {
                    Ballots::Rankings(_) if method.form() == BallotForm::Scores => return Err(RulesError::NeedsScores(method)),
                    Ballots::Rankings(ballots) => marks(method, options, ineligible, ballots)?,
                    Ballots::Scores(ballots) => {
                        let highest = rules.max_score.unwrap_or_else(|| highest(ballots));
                        max_score = Some(highest);
                        scores(options, ineligible, highest, ballots)?
                    }
                };
                let numbers = Totals { heads, ..numbers };
                let mut outcome = if draws_list_ties {
                    procedure.count_sums(&DrawnAverages(method), &sums)
                } else {
                    procedure.count_sums(counting, &sums)
                };
                let participation = turnout(thresholds, roll, roll_weight, numbers)?;
                let turnout = Turnout { participation, roll_weight, invalid: numbers.invalid };
                let highest = max_score.unwrap_or(0);
                share_base = turnout.base(thresholds, sums.attainable, highest);
                let verdict = turnout.judge(thresholds, &mut outcome, &sums, highest);
                (numbers, outcome, verdict)
            }
        };
        Ok(Count { max_score, share_base, ..prepared.into_count(self, rules, numbers, outcome, verdict) })
    }
}

/// The rules, checked against the ballots and completed from them.
pub(crate) struct Prepared {
    pub(crate) options: u16,
    pub(crate) seats: u16,
    pub(crate) ineligible: Ineligible,
    pub(crate) lot: Lot,
    pub(crate) settings: Settings,
    pub(crate) thresholds: Thresholds,
}

impl Prepared {
    pub(crate) fn new(ballots: &BallotBox, rules: &Rules, allows_vacancies: bool) -> Result<Self> {
        let (options, seats) = (options(ballots, rules.method)?, seats(ballots, rules, allows_vacancies)?);
        let ineligible = ineligible(ballots, &rules.withdrawn)?;
        let seed = match &rules.seed {
            Seed::File => ballots.digest,
            Seed::Given(digest) => *digest,
            Seed::Words(words) => Digest::of_parts("voting/count-seed/v1", &[words.as_bytes()]),
        };
        let lot = Lot { seed, contest: 0 };
        let (settings, ties) = effective_settings(ballots, rules, &ineligible.all, lot)?;
        let thresholds = rules.thresholds.with_ties(ties);
        check_clauses(thresholds, rules.method, (options, seats))?;
        Ok(Self { options, seats, ineligible, lot, settings, thresholds })
    }

    pub(crate) fn into_count(
        self,
        of: &BallotBox,
        rules: &Rules,
        ballots: Totals,
        outcome: Outcome,
        verdict: Option<Verdict>,
    ) -> Count {
        Count {
            method: rules.method,
            statute: rules.statute,
            settings: self.settings,
            seats: self.seats,
            candidates: of.candidates.clone(),
            withdrawn: self.ineligible.all,
            excluded: self.ineligible.excluded,
            ballots,
            max_score: None,
            thresholds: self.thresholds,
            draws_list_ties: rules.method.is_list_method() && rules.ties == Some(Ties::Lot),
            roll: rules.roll,
            roll_weight: rules.roll_weight,
            share_base: None,
            seed: rules.seed.clone(),
            lot_seed: self.lot.seed,
            outcome,
            verdict,
            bylaws: Bylaws::default(),
            findings: None,
        }
    }
}

/// Returns the number of options, after checking it against the method's limit.
fn options(ballots: &BallotBox, method: CountMethodId) -> Result<u16> {
    let candidates = ballots.candidates.len();
    let most = if method.form() == BallotForm::Ranking { MAX_RANKED_OPTIONS } else { u16::MAX.into() };
    let options = u16::try_from(candidates).ok().filter(|_| candidates <= most);
    options.ok_or_else(|| RulesError::TooManyCandidates { of: ballots.name.clone(), method, candidates, most })
}

fn seats(ballots: &BallotBox, rules: &Rules, allows_vacancies: bool) -> Result<u16> {
    let method = rules.method;
    let one = method.fills_one_seat();
    let seats = rules.seats.unwrap_or(if one { 1 } else { ballots.seats.unwrap_or(1) });
    if one && seats != 1 {
        return Err(RulesError::OneSeatOnly { method, seats });
    }
    let candidates = (!method.is_list_method() && !allows_vacancies).then_some(ballots.candidates.len());
    let most = candidates.unwrap_or(MAX_OPTIONS);
    if seats == 0 || usize::from(seats) > most {
        return Err(RulesError::Seats { seats, candidates, most });
    }
    Ok(seats)
}

fn check_clauses(thresholds: Thresholds, method: CountMethodId, (options, seats): (u16, u16)) -> Result<()> {
    match thresholds.reopen() {
        Some(option) if option >= options || method.is_list_method() => Err(RulesError::Reopen(method)),
        _ if thresholds.is_motion() && (method, options, seats) != (CountMethodId::Plurality, 2, 1) => Err(RulesError::Motion),
        _ => Ok(()),
    }
}

fn turnout(thresholds: Thresholds, roll: Option<u64>, roll_weight: Option<u64>, numbers: Totals) -> Result<Participation> {
    let of_entitled =
        thresholds.required().is_some_and(|required| matches!(required.base(), MajorityBase::Entitled | MajorityBase::Present));
    let of_weight = of_entitled || thresholds.needs_roll_weight();
    let of_voters = thresholds.quorum_percent > 0 && !thresholds.needs_roll_weight();
    let (ballots, weight) = (numbers.heads.unwrap_or(numbers.ballots), numbers.ballots);
    if numbers.heads.is_some() {
        check_roll_weight(of_weight, roll_weight, weight)?;
    }
    let needs_roll = of_voters || (of_weight && numbers.heads.is_none());
    match roll {
        None if needs_roll => Err(RulesError::RollUnknown),
        Some(roll) if roll < ballots => Err(RulesError::RollTooSmall { ballots, roll }),
        _ => Ok(Participation { roll: roll.unwrap_or(ballots), ballots, weight }),
    }
}

fn check_roll_weight(is_needed: bool, stated: Option<u64>, cast: u64) -> Result<()> {
    match stated {
        None if is_needed => Err(RulesError::RollWeightUnknown),
        Some(roll) if roll < cast => Err(RulesError::RollWeightTooSmall { cast, roll }),
        _ => Ok(()),
    }
}

pub(crate) const fn numbers(profile: &Profile) -> Totals {
    Totals { heads: None, ballots: profile.weight, blank: profile.blank, invalid: profile.overvotes }
}

/// Sums rankings as marks: the first preference, or every named option for approval.
pub(crate) fn marks(
    method: CountMethodId,
    options: u16,
    ineligible: &Ineligible,
    ballots: &[RankedBallot],
) -> Result<(Totals, Sums)> {
    let approval = method.counts_approvals();
    let equals = if approval { Equals::Keep } else { Equals::End };
    let rankings = ballots.iter().map(|ballot| (&ballot.ranking, ballot.count));
    let profile = Profile::new(options, &ineligible.withdrawn, equals, Gaps::Close, rankings).ok_or(RulesError::TooManyBallots)?;
    let profile = profile.excluding(&ineligible.excluded);
    let mut sums = vec![0u64; usize::from(options)];
    for (tiers, weight) in profile.tiers() {
        for option in tiers.take(if approval { usize::MAX } else { 1 }).flat_map(crate::ranking::Tier::options) {
            sums[usize::from(option)] += weight; // a part of the weight of all ballots
        }
    }
    let numbers = numbers(&profile);
    Ok((numbers, Sums { options: sums, standing: profile.standing, attainable: u128::from(numbers.valid()) }))
}

pub(crate) fn highest(ballots: &[ScoreBallot]) -> u16 {
    ballots.iter().flat_map(|ballot| &ballot.scores).map(|(_, score)| *score).max().unwrap_or(0).max(1)
}

pub(crate) fn scores(options: u16, ineligible: &Ineligible, highest: u16, ballots: &[ScoreBallot]) -> Result<(Totals, Sums)> {
    let Ineligible { withdrawn, excluded, all } = ineligible;
    let standing: Vec<u16> = (0..options).filter(|option| !all.contains(option)).collect();
    let (mut numbers, mut sums) = (Totals::default(), vec![0u64; usize::from(options)]);
    for ScoreBallot { count, scores } in ballots {
        numbers.ballots = numbers.ballots.checked_add(*count).ok_or(RulesError::TooManyBallots)?;
        let mut counted = scores.iter().filter(|(option, _)| *option < options && !withdrawn.contains(option)).peekable();
        if scores.iter().any(|(_, score)| *score > highest) {
            numbers.invalid += count;
        } else if counted.peek().is_none() {
            numbers.blank += count;
        } else {
            for (option, score) in counted.filter(|(option, _)| !excluded.contains(option)) {
                let sum = &mut sums[usize::from(*option)];
                let more = count.checked_mul(u64::from(*score)).and_then(|more| sum.checked_add(more));
                *sum = more.ok_or(RulesError::ScoresTooHigh)?;
            }
        }
    }
    Ok((numbers, Sums { options: sums, standing, attainable: u128::from(numbers.valid()) * u128::from(highest) }))
}
