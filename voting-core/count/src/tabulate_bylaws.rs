//! Counts a ballot box under bylaws.

use crate::bylaws::{BallotKind, Base, Bylaws, Flaw, TieDecision, TieStep};
use crate::names::Ineligible;
use crate::pipeline::{Crowd, Figures, Pipeline};
use crate::ranking::Tier;
use crate::tabulate::{Prepared, highest, marks, numbers, scores};
use crate::{
    BallotBox, BallotForm, Ballots, Contest, Count, Method, Profile, RankedBallot, Rules, RulesError, ScoreBallot, Ties, Totals,
};

type Result<T> = std::result::Result<T, RulesError>;

impl BallotBox {
    /// Counts the ballots under bylaws. `decisions` are what people have decided about ties; if the count needs another, its
    /// [findings](Count::findings) have an open tie.
    ///
    /// A ballot that breaks a bound is invalid. With yes and no, a score above 0 means yes, 0 means no, and a missing one abstains. With
    /// strike-outs, a ballot marks those who are not struck out.
    ///
    /// # Errors
    /// [`RulesError`] if the rules do not fit the ballots.
    pub fn count_under(&self, rules: &Rules, bylaws: &Bylaws, decisions: &[TieDecision]) -> Result<Count> {
        if bylaws.is_empty() && self.most_marks.is_none() {
            return self.count(rules);
        }
        if rules.thresholds.required().is_some() && !rules.method.takes_thresholds() {
            return Err(RulesError::NoThresholds(rules.method));
        }
        let prepared = Prepared::new(self, rules, bylaws.allows_vacancies || bylaws.ballot.is_for_people_on_lists())?;
        let contest = self.contest(rules, bylaws, &prepared);
        bylaws.check(&contest)?;
        let (ballots, figures) = self.figures(rules, bylaws, &contest, &prepared)?;
        let mut bylaws = bylaws.clone();
        if bylaws.ties.is_empty() && bylaws.apportions(&contest) && rules.ties == Some(Ties::Lot) {
            bylaws.ties.extend(TieStep::usual(&contest, &prepared.settings, &bylaws).into_iter().skip(1));
        }
        let (settings, lot, is_by_head) = (&prepared.settings, prepared.lot, !rules.is_weighted);
        let pipeline = Pipeline {
            contest: &contest,
            settings,
            bylaws: &bylaws,
            is_by_head,
            figures: &figures,
            views: &[],
            office_holders: &[],
            decisions,
            lot,
        };
        let (outcome, verdict, findings) = pipeline.count();
        let has_shares = figures.profile.is_none() && !bylaws.ballot.is_for_people_on_lists();
        Ok(Count {
            max_score: (contest.max_score > 0).then_some(contest.max_score),
            share_base: has_shares.then(|| u128::from(figures.valid) * u128::from(contest.max_score.max(1))),
            thresholds: contest.thresholds,
            bylaws,
            findings: Some(findings),
            ..prepared.into_count(self, rules, ballots, outcome, verdict)
        })
    }

    fn contest(&self, rules: &Rules, bylaws: &Bylaws, prepared: &Prepared) -> Contest {
        let plain = Contest::new(self.name.clone(), rules.method, &self.candidates);
        let max_score = match &self.ballots {
            Ballots::Scores(ballots) if rules.method.form() == BallotForm::Scores => {
                rules.max_score.unwrap_or_else(|| highest(ballots).min(bylaws.total_points.unwrap_or(u16::MAX)))
            }
            _ => 0,
        };
        let has_steps = !bylaws.ties.is_empty() && !prepared.thresholds.is_motion() && rules.ties.is_none();
        let thresholds = if has_steps { prepared.thresholds.with_ties(Ties::Lot) } else { prepared.thresholds };
        let max = self.most_marks.map_or(plain.max, |most| most.min(prepared.options));
        Contest { seats: prepared.seats, max, max_score, thresholds, withdrawn: prepared.ineligible.all.clone(), ..plain }
    }

    fn figures(&self, rules: &Rules, bylaws: &Bylaws, contest: &Contest, prepared: &Prepared) -> Result<(Totals, Figures)> {
        let (Prepared { options, ineligible, settings, .. }, method) = (prepared, rules.method);
        let of_sums = |(totals, sums): (Totals, Vec<u64>)| {
            (totals, Figures { valid: totals.valid(), invalid: totals.invalid, sums, ..Figures::default() })
        };
        let (totals, figures) = match (method.implementation(), &self.ballots) {
            (Method::Ranked(_), Ballots::Scores(_)) => return Err(RulesError::NeedsRankings(method)),
            (Method::Ranked(counting), Ballots::Rankings(ballots)) => {
                let fits = |most| ballots.iter().all(|ballot| ballot.ranking.options().count() <= usize::from(most));
                Flaw::unless(self.most_marks.is_none_or(fits), "marks", "some ballots rank more candidates than the rules allow")?;
                let rankings = ballots.iter().map(|ballot| (&ballot.ranking, ballot.count));
                let profile = Profile::read(settings, counting, *options, &ineligible.withdrawn, rankings)
                    .ok_or(RulesError::TooManyBallots)?;
                let profile = profile.excluding(&ineligible.excluded);
                (numbers(&profile), Figures::default().with_profile(profile))
            }
            (_, Ballots::Rankings(_)) if method.form() == BallotForm::Scores => return Err(RulesError::NeedsScores(method)),
            _ if self.most_marks.is_some() || !bylaws.all_bounds(contest).is_empty() => {
                of_sums(self.bounded(bylaws, contest, ineligible)?)
            }
            (_, Ballots::Rankings(ballots)) => {
                of_sums(marks(method, *options, ineligible, ballots).map(|(totals, sums)| (totals, sums.options))?)
            }
            (_, Ballots::Scores(ballots)) => {
                let most = rules.max_score.unwrap_or_else(|| highest(ballots));
                of_sums(scores(*options, ineligible, most, ballots).map(|(totals, sums)| (totals, sums.options))?)
            }
        };
        let totals = Totals { heads: rules.is_weighted.then_some(self.lines), ..totals };
        let (heads, weight) = crowds(rules, bylaws, contest, totals)?;
        Ok((totals, Figures { heads, weight, ..figures }))
    }

    /// Adds up the cells of the ballots that meet the bounds.
    fn bounded(&self, bylaws: &Bylaws, contest: &Contest, ineligible: &Ineligible) -> Result<(Totals, Vec<u64>)> {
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
        match &self.ballots {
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
    let crowd = |voted, roll| Crowd { voted, present: roll, entitled: roll };
    let heads = crowd(totals.heads.unwrap_or(totals.ballots), rules.roll);
    let weight = if rules.is_weighted { crowd(totals.ballots, rules.roll_weight) } else { heads };
    for condition in contest.thresholds.conditions(!rules.is_weighted).iter().chain(&bylaws.conditions) {
        let by_heads = !rules.is_weighted || condition.counts_heads(false);
        let refuse = |reason| Err(Flaw::new("conditions", reason).into());
        let needs_roll = matches!(condition.base(), Some(Base::Entitled | Base::Present | Base::RootOfEntitled));
        match condition.measure {
            _ if condition.among.is_some() => {
                return refuse("a file of ballots does not say who is in which group; count each group's ballots apart");
            }
            crate::bylaws::Measure::Attendance => {
                return refuse("a file of ballots does not say who attended; use a condition on the turnout");
            }
            measure if measure.needs_ballots() && rules.is_weighted && by_heads => {
                return refuse(
                    "one count of a file cannot add up both heads and weights; count it once with its weights, and once without",
                );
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
