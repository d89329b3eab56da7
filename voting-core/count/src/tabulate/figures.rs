//! Reads a ballot box into the figures that a count starts from.

use super::sums::{highest, marks, numbers, scores};
use super::{Prepared, Result, check_thresholds};
use crate::bylaws::{BallotKind, Base, Bylaws, Flaw, Measure};
use crate::english::message;
use crate::names::Ineligible;
use crate::pipeline::{Crowd, Figures};
use crate::ranking::Tier;
use crate::{BallotBox, BallotForm, Ballots, Contest, Method, Profile, RankedBallot, Rules, RulesError, ScoreBallot, Totals};

/// A ballot box, and all that says how to read it.
#[derive(Clone, Copy)]
pub(super) struct Reading<'a> {
    pub(super) ballots: &'a BallotBox,
    pub(super) rules: &'a Rules,
    pub(super) bylaws: &'a Bylaws,
    pub(super) contest: &'a Contest,
    pub(super) prepared: &'a Prepared,
    pub(super) most_marks: Option<u16>,
}

impl Reading<'_> {
    pub(super) fn figures(&self) -> Result<(Totals, Figures)> {
        let ineligible = &self.prepared.ineligible;
        let (totals, mut figures) = self.without(ineligible)?;
        if self.bylaws.is_empty() && self.most_marks.is_none() {
            check_thresholds(self.contest.thresholds.demands(), self.rules.method)?;
        }
        let asks_for_valid = self.bylaws.conditions.iter().any(|condition| condition.measure == Measure::ValidBallots);
        if asks_for_valid && !ineligible.withdrawn.is_empty() {
            let excluded = ineligible.excluded.clone();
            let (as_cast, _) = self.without(&Ineligible { withdrawn: Vec::new(), all: excluded.clone(), excluded })?;
            figures.emptied = as_cast.valid().saturating_sub(totals.valid());
        }
        let totals = Totals { heads: self.rules.is_weighted.then_some(self.ballots.lines), ..totals };
        let (heads, weight) = crowds(self.rules, self.bylaws, self.contest, totals)?;
        Ok((totals, Figures { heads, weight, ..figures }))
    }

    fn without(&self, ineligible: &Ineligible) -> Result<(Totals, Figures)> {
        let method = self.rules.method;
        let options = self.prepared.options;
        let (totals, sums) = match (method.implementation(), &self.ballots.ballots) {
            (Method::Ranked(_), Ballots::Scores(_)) => return Err(RulesError::NeedsRankings(method)),
            (Method::Ranked(counting), Ballots::Rankings(ballots)) => {
                let fits = |most| ballots.iter().all(|ballot| ballot.ranking.options().count() <= usize::from(most));
                Flaw::require(self.most_marks.is_none_or(fits), "marks", message!("flaw-long-rankings"))?;
                let rankings = ballots.iter().map(|ballot| (&ballot.ranking, ballot.count));
                let profile = Profile::read(&self.prepared.settings, counting, options, &ineligible.withdrawn, rankings)
                    .ok_or(RulesError::TooManyBallots)?;
                let profile = profile.excluding(&ineligible.excluded);
                return Ok((numbers(&profile), Figures::default().with_profile(profile)));
            }
            (_, Ballots::Rankings(_)) if method.form() == BallotForm::Scores => return Err(RulesError::NeedsScores(method)),
            _ if self.most_marks.is_some() || !self.bylaws.all_bounds(self.contest).is_empty() => self.bounded(ineligible)?,
            (_, Ballots::Rankings(ballots)) => {
                marks(method, options, ineligible, ballots).map(|(totals, sums)| (totals, sums.options))?
            }
            (_, Ballots::Scores(ballots)) => {
                let most = self.rules.max_score.unwrap_or_else(|| highest(ballots));
                scores(options, ineligible, most, ballots).map(|(totals, sums)| (totals, sums.options))?
            }
        };
        Ok((totals, Figures { valid: totals.valid(), invalid: totals.invalid, sums, ..Figures::default() }))
    }

    /// Adds up the cells of the ballots that meet the bounds.
    fn bounded(&self, ineligible: &Ineligible) -> Result<(Totals, Vec<u64>)> {
        let Self { bylaws, contest, .. } = *self;
        let (bounds, lists, options) = (bylaws.all_bounds(contest), bylaws.list_indexes(contest), contest.options.len());
        let (mut totals, mut sums) = (Totals::default(), vec![0u64; bylaws.cells(contest).options.len()]);
        let mut cells = sums.clone();
        let mut add = |count: u64, is_spoilt: bool, given: &mut dyn Iterator<Item = (u16, u16)>| {
            let (mut is_blank, mut is_too_high) = (!is_spoilt, is_spoilt);
            cells.fill(0);
            for (option, score) in given.filter(|(option, _)| usize::from(*option) < options && !ineligible.all.contains(option)) {
                let at = usize::from(option);
                match bylaws.ballot {
                    kind if kind.is_yes_no() => cells[if score > 0 { at } else { options + at }] = 1,
                    BallotKind::StrikeOuts if score > 0 => (cells[at], cells[options + usize::from(lists[at])]) = (1, 1),
                    BallotKind::StrikeOuts => continue,
                    _ => (cells[at], is_too_high) = (score.into(), is_too_high || score > contest.max_score.max(1)),
                }
                is_blank = false;
            }
            totals.ballots = totals.ballots.checked_add(count).ok_or(RulesError::TooManyBallots)?;
            let has_too_many = |most| cells[..options].iter().filter(|cell| **cell > 0).count() > usize::from(most);
            if is_blank {
                totals.blank += count;
            } else if is_too_high
                || self.most_marks.is_some_and(has_too_many)
                || !bounds.iter().all(|bound| bound.holds(1, |cell| cells[usize::from(cell)]))
            {
                totals.invalid += count;
            } else {
                for (sum, cell) in sums.iter_mut().zip(&cells) {
                    *sum = cell.checked_mul(count).and_then(|more| sum.checked_add(more)).ok_or(RulesError::ScoresTooHigh)?;
                }
            }
            Ok::<_, RulesError>(())
        };
        match &self.ballots.ballots {
            Ballots::Scores(ballots) => {
                ballots.iter().try_for_each(|ScoreBallot { count, scores }| add(*count, false, &mut scores.iter().copied()))?
            }
            Ballots::Rankings(ballots) => ballots.iter().try_for_each(|RankedBallot { count, ranking }| {
                let is_spoilt = ranking.tiers().next().is_some_and(Tier::is_overvoted);
                add(*count, is_spoilt, &mut ranking.options().map(|option| (option, 1)))
            })?,
        }
        Ok((totals, sums))
    }
}

/// Returns the voters by heads and by weight, if a file can tell all that the conditions ask.
fn crowds(rules: &Rules, bylaws: &Bylaws, contest: &Contest, totals: Totals) -> Result<(Crowd, Crowd)> {
    let crowd = |voted, roll| Crowd { voted, present: roll, entitled: roll, ahead: 0 };
    let heads = crowd(totals.heads.unwrap_or(totals.ballots), rules.roll);
    let weight = crowd(totals.ballots, if rules.is_weighted { rules.roll_weight } else { rules.roll_weight.or(rules.roll) });
    for condition in contest.thresholds.conditions(!rules.is_weighted).iter().chain(&bylaws.conditions) {
        let by_heads = !rules.is_weighted || condition.counts_heads(false);
        let refuse = |reason| Err(Flaw::of("conditions", reason).into());
        let needs_roll = matches!(condition.base(), Some(Base::Entitled | Base::Present | Base::RootOfEntitled));
        match condition.measure {
            _ if condition.among.is_some() => {
                return refuse(message!("flaw-file-groups"));
            }
            Measure::Attendance => {
                return refuse(message!("flaw-file-attendance"));
            }
            measure if measure.needs_ballots() && rules.is_weighted && by_heads => {
                return refuse(message!("flaw-file-units"));
            }
            _ if needs_roll && by_heads && rules.roll.is_none() => return Err(RulesError::RollUnknown),
            _ if needs_roll && !by_heads && rules.roll_weight.is_none() => return Err(RulesError::RollWeightUnknown),
            _ => {}
        }
    }
    match (heads, weight) {
        (Crowd { voted, entitled: Some(roll), .. }, _) if roll < voted => Err(RulesError::RollTooSmall { ballots: voted, roll }),
        (_, Crowd { voted, entitled: Some(roll), .. }) if roll < voted => Err(RulesError::RollWeightTooSmall { cast: voted, roll }),
        crowds => Ok(crowds),
    }
}
