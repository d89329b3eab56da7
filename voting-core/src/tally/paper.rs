//! What tellers have counted on the paper ballots of one contest.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};
use thiserror::Error;

use super::{ContestTally, TallyError};
use crate::ballot::{Selection, SelectionError};
use crate::election::{BallotForm, Contest, Headcount};
use crate::ranking::Ranking;

/// One teller's count. Every figure is a sum of weights, which is a number of ballots if everyone has one vote.
#[derive(Debug, Clone, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PaperFigures {
    /// Ballots that are neither blank nor invalid.
    pub valid: u64,
    /// Blank ballots, or abstentions.
    pub blank: u64,
    /// Invalid ballots.
    pub invalid: u64,
    /// The marks or scores of each option. Empty in a ranked contest.
    pub votes: Vec<u64>,
    /// Each distinct ranking and its weight, sorted. Empty in any other contest.
    pub rankings: Vec<(Ranking, u64)>,
}

/// Why no pile of ballots can give these figures.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum FiguresError {
    /// There are more ballots than marks.
    #[error("the figures add up to {counted} ballots, but only {marked} are marked as cast on paper")]
    Exceed {
        /// Valid, blank and invalid ballots together.
        counted: u64,
        /// The weight of the marked voters.
        marked: u64,
    },
    /// The figures are of another kind of contest, or for another number of options.
    #[error("a ranked question needs its rankings, sorted and each once, and any other needs one figure per option")]
    Form,
    /// An option has more than the valid ballots can give it.
    #[error("`{name}` has {votes}, but the valid ballots can give at most {most}")]
    Votes {
        /// The option's name.
        name: String,
        /// Its figure.
        votes: u64,
        /// The limit.
        most: u64,
    },
    /// The votes or rankings do not fit the number of valid ballots.
    #[error("the votes add up to {sum}, but the valid ballots give at least {least} and at most {most}")]
    Sum {
        /// The sum of the votes, or of the rankings' weights.
        sum: u64,
        /// The lowest possible sum.
        least: u64,
        /// The highest possible sum.
        most: u64,
    },
    /// A ranking breaks the contest's rules, and belongs among the invalid ballots.
    #[error("a ranking is not valid: {0}")]
    Ranking(SelectionError),
    /// The figures break a bound of the bylaws.
    #[error(
        "no valid ballots give these figures: they have too many points, too many yes and no votes, or more for a person than for their list"
    )]
    Bound,
}

impl PaperFigures {
    /// Checks that ballots with a total weight of at most `marked` can give these figures.
    ///
    /// # Errors
    /// The first [`FiguresError`] found.
    pub fn check(&self, contest: &Contest, marked: u64) -> Result<(), FiguresError> {
        let counted = total([self.valid, self.blank, self.invalid]);
        if counted > marked {
            return Err(FiguresError::Exceed { counted, marked });
        }
        match contest.method.form() {
            BallotForm::Ranking => self.check_rankings(contest),
            BallotForm::Scores => self.check_votes(contest),
            BallotForm::Marks => {
                self.check_votes(contest)?;
                self.check_sum(total(self.votes.iter().copied()), contest.min, contest.max)
            }
        }
    }

    fn check_rankings(&self, contest: &Contest) -> Result<(), FiguresError> {
        let ascend = self.rankings.is_sorted_by(|(one, _), (next, _)| one < next);
        if !self.votes.is_empty() || !ascend || self.rankings.iter().any(|(_, weight)| *weight == 0) {
            return Err(FiguresError::Form);
        }
        for (ranking, _) in &self.rankings {
            Selection::Ranking(ranking.clone()).check(contest).map_err(FiguresError::Ranking)?;
        }
        self.check_sum(total(self.rankings.iter().map(|(_, weight)| *weight)), 1, 1)
    }

    fn check_votes(&self, contest: &Contest) -> Result<(), FiguresError> {
        if !self.rankings.is_empty() || self.votes.len() != contest.options.len() {
            return Err(FiguresError::Form);
        }
        let most = self.valid.saturating_mul(contest.max_score.max(1).into());
        let excess = contest.options.iter().zip(&self.votes).find(|(_, votes)| **votes > most);
        excess.map_or(Ok(()), |(option, votes)| Err(FiguresError::Votes { name: option.name.clone(), votes: *votes, most }))
    }

    fn check_sum(&self, sum: u64, least_each: u16, most_each: u16) -> Result<(), FiguresError> {
        let [least, most] = [least_each, most_each].map(|each| self.valid.saturating_mul(each.into()));
        if (least..=most).contains(&sum) { Ok(()) } else { Err(FiguresError::Sum { sum, least, most }) }
    }

    /// Turns checked figures into a tally. A marked voter whose ballot the tellers did not find took part, but counts for nobody.
    pub(crate) fn tally(&self, contest: &Contest, turnout: Headcount) -> Result<ContestTally, TallyError> {
        let mut tally = ContestTally::new(contest);
        for (ranking, weight) in &self.rankings {
            tally.add(contest, &Selection::Ranking(ranking.clone()), *weight)?;
        }
        tally.options.iter_mut().zip(&self.votes).for_each(|(sum, votes)| *sum = *votes);
        let overvotes = turnout.weight - self.valid - self.blank;
        Ok(ContestTally { ballots: turnout.voters, weight: turnout.weight, blank: self.blank, undervotes: 0, overvotes, ..tally })
    }
}

fn total(figures: impl IntoIterator<Item = u64>) -> u64 {
    figures.into_iter().fold(0, u64::saturating_add)
}
