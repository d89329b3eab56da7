//! A voter's choice in one contest, and its validation.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};
use thiserror::Error;
use voting_count::bylaws::{Bound, Bylaws};
use voting_count::{BallotForm, Contest};

use crate::ranking::Ranking;
use crate::sealed::SealedSelection;

/// A voter's choice in one contest.
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Selection {
    /// Deliberately left blank.
    Blank,
    /// Indices of the marked options, strictly ascending, at least one.
    Marks(Vec<u16>),
    /// Options and their scores, options strictly ascending; options left out have the score 0.
    Scores(Vec<(u16, u16)>),
    /// Options ranked, at least one.
    Ranking(Ranking),
    /// An encrypted selection, in a sealed election.
    Sealed(SealedSelection),
}

impl Selection {
    /// What a ballot has for a contest that its voter may not answer. Unlike a blank, it is public and is not counted at all.
    #[must_use]
    pub const fn absent() -> Self {
        Self::Marks(Vec::new())
    }

    /// Whether this is [`Selection::absent`].
    #[must_use]
    pub const fn is_absent(&self) -> bool {
        matches!(self, Self::Marks(marks) if marks.is_empty())
    }

    /// Like [`Selection::check`], for a contest with bylaws: the selection is of its [cells](Bylaws::cells), and must meet its bounds.
    ///
    /// # Errors
    /// [`SelectionError`] naming the rule broken.
    pub fn check_under(&self, contest: &Contest, bylaws: &Bylaws) -> Result<(), SelectionError> {
        self.check(&bylaws.cells(contest))?;
        let value = |cell: u16| match self {
            Self::Marks(marks) => marks.binary_search(&cell).is_ok().into(),
            Self::Scores(scores) => scores.binary_search_by_key(&cell, |(option, _)| *option).map_or(0, |at| scores[at].1),
            _ => 0,
        };
        SelectionError::check_bounds(&bylaws.all_bounds(contest), value)
    }

    /// Checks that `contest` accepts this selection.
    ///
    /// # Errors
    /// [`SelectionError`] naming the rule broken.
    pub fn check(&self, contest: &Contest) -> Result<(), SelectionError> {
        let form = contest.method.form();
        let named: Vec<u16> = match (self, form) {
            (Self::Blank, _) if contest.allow_blank => return Ok(()),
            (Self::Blank, _) => return Err(SelectionError::Blank),
            (Self::Marks(marks), BallotForm::Marks) => marks.clone(),
            (Self::Scores(scores), BallotForm::Scores) => {
                if let Some((option, score)) = scores.iter().find(|(_, score)| *score > contest.max_score) {
                    return Err(SelectionError::Score { option: *option, score: *score, max: contest.max_score });
                }
                scores.iter().map(|(option, _)| *option).collect()
            }
            (Self::Ranking(ranking), BallotForm::Ranking) => ranked(ranking, contest)?,
            (Self::Sealed(_), _) => return Err(SelectionError::Sealed),
            _ => return Err(SelectionError::Form { expected: form }),
        };
        if named.windows(2).any(|pair| pair[0] >= pair[1]) {
            return Err(SelectionError::Order);
        }
        if let Some(option) = named.iter().find(|option| usize::from(**option) >= contest.options.len()) {
            return Err(SelectionError::UnknownOption { option: *option, options: contest.options.len() });
        }
        if let Some(option) = named.iter().find(|option| contest.withdrawn.contains(option)) {
            return Err(SelectionError::Withdrawn { option: *option });
        }
        if named.len() > usize::from(contest.max) {
            return Err(SelectionError::Overvote { marks: named.len(), max: contest.max });
        }
        if named.len() < usize::from(contest.min) {
            return Err(SelectionError::Undervote { marks: named.len(), min: contest.min });
        }
        Ok(())
    }
}

/// Checks a ranking's form against the contest, and returns its options in ascending order.
fn ranked(ranking: &Ranking, contest: &Contest) -> Result<Vec<u16>, SelectionError> {
    if !ranking.is_well_formed() {
        return Err(SelectionError::Order);
    }
    if ranking.has_gaps() {
        return Err(SelectionError::SkippedRank);
    }
    if ranking.has_equals() && !contest.method.takes_equal_ranks() {
        return Err(SelectionError::EqualRanks);
    }
    let mut named: Vec<u16> = ranking.options().collect();
    named.sort_unstable();
    match named.windows(2).find(|pair| pair[0] == pair[1]) {
        Some(pair) => Err(SelectionError::RankedTwice { option: pair[0] }),
        None => Ok(named),
    }
}

/// Why a contest does not accept a selection.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum SelectionError {
    /// The selection is blank, but the contest does not allow that.
    #[error("this question may not be left blank")]
    Blank,
    /// The selection has the wrong form, such as marks in a ranked contest.
    #[error("this question asks for {expected}")]
    Form {
        /// The form that the contest requires.
        expected: BallotForm,
    },
    /// The selection is encrypted, but the election is not sealed.
    #[error("this election takes open ballots, not sealed ones")]
    Sealed,
    /// Options repeated or out of order.
    #[error("options must be in ascending order, each at most once; in a ranking, within each rank")]
    Order,
    /// An option ranked twice.
    #[error("option {option} is ranked twice")]
    RankedTwice {
        /// The option.
        option: u16,
    },
    /// A rank is skipped.
    #[error("a rank is skipped")]
    SkippedRank,
    /// Two options share a rank, and the method does not allow it.
    #[error("two options share a rank; this question allows only one option per rank")]
    EqualRanks,
    /// A score exceeds the contest's maximum.
    #[error("option {option} has the score {score}, but the highest is {max}")]
    Score {
        /// The option.
        option: u16,
        /// Its score.
        score: u16,
        /// The highest score.
        max: u16,
    },
    /// An option that can no longer be elected.
    #[error("option {option} has withdrawn")]
    Withdrawn {
        /// The option.
        option: u16,
    },
    /// No such option.
    #[error("option {option} does not exist: the question has {options} options, counted from 0")]
    UnknownOption {
        /// The index on the ballot.
        option: u16,
        /// Number of options.
        options: usize,
    },
    /// Too many marks.
    #[error("{marks} options are marked, but at most {max} are allowed")]
    Overvote {
        /// Marks made.
        marks: usize,
        /// Marks allowed.
        max: u16,
    },
    /// Too few marks.
    #[error("{marks} options are marked, but at least {min} are needed")]
    Undervote {
        /// Marks made.
        marks: usize,
        /// Marks needed.
        min: u16,
    },
    /// Some cells add up to more than a bound of the bylaws allows: too many points or yes votes, yes and no together, or two lists.
    #[error("the ballot gives {given} votes or points where it may give at most {most}")]
    Bound {
        /// Their sum.
        given: u32,
        /// The limit.
        most: u16,
    },
    /// Somebody is marked without their list.
    #[error("option {option} is not on the list that the ballot chooses")]
    OffTheList {
        /// The option.
        option: u16,
    },
}

impl SelectionError {
    /// Checks the cells of one ballot against bounds.
    pub(crate) fn check_bounds(bounds: &[Bound], value: impl Fn(u16) -> u16) -> Result<(), Self> {
        let Some(broken) = bounds.iter().find(|bound| !bound.holds(1, |cell| value(cell).into())) else { return Ok(()) };
        Err(match broken.minus.first() {
            Some(option) => Self::OffTheList { option: *option },
            None => Self::Bound { given: broken.plus.iter().map(|cell| u32::from(value(*cell))).sum(), most: broken.most },
        })
    }
}
