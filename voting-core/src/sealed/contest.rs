//! The ciphertexts and proofs that a sealed contest requires.
//!
//! A contest of n options becomes n ciphertexts, and one more for blank where that is allowed. Option i holds m_i ∈ {0..R}
//! (withdrawn: {0..0}); blank holds b ∈ {0, 1}. The *limit* is a proof about one weighted sum:
//!
//! ```text
//! Σ m_i + L·b ∈ {min..L}
//! ```
//!
//! so that a blank ballot (b = 1) can name nothing else, and any other names between min and L. Where the ranges alone imply it
//! (no blank, min = 0, L ≥ n·R) there is no such proof.
//!
//! Bylaws can add [bounds](Bound) on other sums of the m_i. Their proofs follow that of the limit, in the same list of branches.
//!
//! A ranked contest is [mixed](super::mix) instead. It has a ciphertext per 30 options, and neither ranges nor a limit.

use std::ops::RangeInclusive;
use std::sync::Arc;

use thiserror::Error;
use voting_count::bylaws::{Bound, Bylaws};
use voting_count::{BallotForm, Contest, MAX_OPTIONS, MAX_SCORE};
use zeroize::Zeroizing;

use super::mix::{MAX_MIXED_OPTIONS, width_of};
use super::selection::{BRANCH_BYTES, FRAME_BYTES, MAX_SEALED_BALLOT_BYTES};
use crate::ballot::{Selection, SelectionError};
use crate::election::MAX_CONTESTS;

/// Maximum number of values that a limit may span. Bounds the work of one proof.
pub const MAX_LIMIT_VALUES: u32 = 1_001;

/// Maximum number of sums in an election, further ones included. A trustee's shares of them all must fit one entry.
pub const MAX_SEALED_SUMS: usize = 450;

/// The rules of one contest of a sealed election.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SealedContest {
    options: u16,
    max_value: u16,
    min: u32,
    max: u32,
    allow_blank: bool,
    withdrawn: Vec<u16>,
    form: BallotForm,
    /// The rules of a mixed contest, which can only be applied to plaintexts.
    ranked: Option<Arc<Contest>>,
    /// Whether a ballot may leave the contest out.
    is_optional: bool,
    bounds: Vec<Bound>,
    /// For each further sum of the bylaws, whether it adds up the votes.
    further_sums: Vec<bool>,
}

/// Why a contest cannot be sealed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum UnsealableContest {
    /// The ranking has too many options to be mixed.
    #[error("a secret ranking has at most {MAX_MIXED_OPTIONS} options")]
    Ranking,
    /// A limit on how many options get a score cannot be proved on the sum of scores.
    #[error("a sealed question of scores cannot limit how many options are scored")]
    ScoredOptions,
    /// Options, values or limits out of bounds.
    #[error("a sealed question has 1 to {MAX_OPTIONS} options, values up to {MAX_SCORE}, and limits that can be met")]
    Bounds,
    /// The limit spans too many values.
    #[error("the limit of a sealed question spans {actual} values, at most {MAX_LIMIT_VALUES} can be proved")]
    LimitValues {
        /// Number of values that it spans.
        actual: u32,
    },
    /// Its ballots would be too large.
    #[error("sealed ballots would have {actual} bytes, at most {MAX_SEALED_BALLOT_BYTES} are allowed")]
    TooLong {
        /// Bytes of a ballot.
        actual: usize,
    },
    /// No contests, or too many.
    #[error("a sealed ballot has 1 to {MAX_CONTESTS} questions, not {actual}")]
    Contests {
        /// Number of contests.
        actual: usize,
    },
}

impl SealedContest {
    /// Creates a contest in which a ballot marks `min` to `max` options: plurality, approval and lists.
    ///
    /// # Errors
    /// [`UnsealableContest`] if the limits are invalid or need too large a proof.
    pub fn marks(options: u16, min: u16, max: u16, allow_blank: bool) -> Result<Self, UnsealableContest> {
        let withdrawn = Vec::new();
        let (min, max, form) = (min.into(), max.into(), BallotForm::Marks);
        Self {
            options,
            max_value: 1,
            min,
            max,
            allow_blank,
            withdrawn,
            form,
            ranked: None,
            is_optional: false,
            bounds: Vec::new(),
            further_sums: Vec::new(),
        }
        .checked()
    }

    /// A contest where every option gets a score between 0 and `max_score`.
    ///
    /// # Errors
    /// As [`SealedContest::marks`].
    pub fn scores(options: u16, max_score: u16, allow_blank: bool) -> Result<Self, UnsealableContest> {
        Self::points(options, max_score, None, allow_blank)
    }

    fn points(options: u16, max_score: u16, total: Option<u16>, allow_blank: bool) -> Result<Self, UnsealableContest> {
        let (max, form) = ((u32::from(options) * u32::from(max_score)).min(total.map_or(u32::MAX, u32::from)), BallotForm::Scores);
        Self {
            options,
            max_value: max_score,
            min: 0,
            max,
            allow_blank,
            withdrawn: Vec::new(),
            form,
            ranked: None,
            is_optional: false,
            bounds: Vec::new(),
            further_sums: Vec::new(),
        }
        .checked()
    }

    fn mixed(contest: &Contest) -> Result<Self, UnsealableContest> {
        let options = match contest.options.len() {
            0 => return Err(UnsealableContest::Bounds),
            options @ 1..=MAX_MIXED_OPTIONS => options as u16,
            _ => return Err(UnsealableContest::Ranking),
        };
        let (form, ranked) = (BallotForm::Ranking, Some(Arc::new(contest.clone())));
        Ok(Self {
            options,
            max_value: 0,
            min: 0,
            max: 0,
            allow_blank: false,
            withdrawn: Vec::new(),
            form,
            ranked,
            is_optional: false,
            bounds: Vec::new(),
            further_sums: Vec::new(),
        })
    }

    /// Returns the sealed form of a contest.
    ///
    /// # Errors
    /// [`UnsealableContest`] if it cannot be sealed.
    pub fn of(contest: &Contest) -> Result<Self, UnsealableContest> {
        Self::of_cells(contest, None)
    }

    /// Returns the sealed form of a contest with bylaws, which must be applicable to it. `is_by_head` is about the contest.
    ///
    /// # Errors
    /// [`UnsealableContest`] if it cannot be sealed.
    pub fn under(contest: &Contest, bylaws: &Bylaws, is_by_head: bool) -> Result<Self, UnsealableContest> {
        let further_sums = bylaws.views(is_by_head).iter().map(|view| view.has_sums).collect();
        Ok(Self { bounds: bylaws.bounds(contest), further_sums, ..Self::of_cells(&bylaws.cells(contest), bylaws.total_points)? })
    }

    fn of_cells(contest: &Contest, total_points: Option<u16>) -> Result<Self, UnsealableContest> {
        let options = u16::try_from(contest.options.len()).map_err(|_| UnsealableContest::Bounds)?;
        let sealed = match contest.method.form() {
            BallotForm::Marks => Self::marks(options, contest.min, contest.max, contest.allow_blank)?,
            BallotForm::Scores if contest.min > 1 || contest.max < options => return Err(UnsealableContest::ScoredOptions),
            BallotForm::Scores => Self::points(options, contest.max_score, total_points, contest.allow_blank)?,
            BallotForm::Ranking => Self::mixed(contest)?,
        };
        sealed.without(contest.withdrawn.clone())
    }

    /// Sets the withdrawn options, by ascending index.
    ///
    /// # Errors
    /// [`UnsealableContest::Bounds`] if an index is out of range or out of order.
    pub fn without(mut self, withdrawn: Vec<u16>) -> Result<Self, UnsealableContest> {
        let ascending = withdrawn.windows(2).all(|pair| pair[0] < pair[1]);
        if !ascending || withdrawn.last().is_some_and(|last| *last >= self.options) {
            return Err(UnsealableContest::Bounds);
        }
        self.withdrawn = withdrawn;
        Ok(self)
    }

    /// Lets ballots have this contest [absent](Selection::absent), as those of voters outside its audience must.
    #[must_use]
    pub fn optional(self) -> Self {
        Self { is_optional: true, ..self }
    }

    /// Whether this selection leaves the contest out, and may.
    pub(super) const fn is_left_out(&self, selection: &Selection) -> bool {
        self.is_optional && selection.is_absent()
    }

    fn checked(self) -> Result<Self, UnsealableContest> {
        let most = u32::from(self.options) * u32::from(self.max_value);
        let fits = (1..=MAX_OPTIONS).contains(&usize::from(self.options)) && (1..=MAX_SCORE).contains(&self.max_value);
        if !fits || self.min > self.max || self.max == 0 || self.max > most {
            return Err(UnsealableContest::Bounds);
        }
        match self.limit() {
            Some(limit) if limit.end() - limit.start() >= MAX_LIMIT_VALUES => {
                Err(UnsealableContest::LimitValues { actual: limit.end() - limit.start() + 1 })
            }
            _ => Ok(self),
        }
    }

    /// Number of options, excluding blank.
    #[must_use]
    pub const fn options(&self) -> u16 {
        self.options
    }

    /// Number of ciphertexts on a ballot: one per option, and one for blank if that is allowed. A mixed contest has one per 30
    /// options.
    #[must_use]
    pub const fn ciphertexts(&self) -> usize {
        if self.is_mixed() { width_of(self.options as usize) } else { self.options as usize + self.allow_blank as usize }
    }

    /// Whether the contest is ranked, so that its ballots are mixed instead of added up.
    #[must_use]
    pub const fn is_mixed(&self) -> bool {
        self.ranked.is_some()
    }

    /// The rules of a mixed contest.
    pub(crate) fn ranked(&self) -> Option<&Contest> {
        self.ranked.as_deref()
    }

    /// Number of ciphertexts that are added up.
    pub(super) const fn sums(&self) -> usize {
        if self.is_mixed() { 0 } else { self.ciphertexts() }
    }

    /// The number of sums in each of its further sums.
    pub(super) fn further_sums(&self) -> impl Iterator<Item = usize> {
        self.further_sums.iter().map(|has_votes| if *has_votes { self.sums() } else { 0 })
    }

    /// The number of sums that the trustees decrypt for it.
    pub(crate) fn all_sums(&self) -> usize {
        self.sums() + self.further_sums().sum::<usize>()
    }

    /// The bounds that a ballot proves after the limit.
    #[must_use]
    pub fn bounds(&self) -> &[Bound] {
        &self.bounds
    }

    /// The number of branches of the limit and of all bounds together, or `None` if there is nothing to prove.
    pub(super) fn limit_branches(&self) -> Option<usize> {
        let of_limit = self.limit().map_or(0, |limit| (limit.end() - limit.start()) as usize + 1);
        Some(of_limit + self.bounds.iter().map(|bound| usize::from(bound.most) + 1).sum::<usize>()).filter(|branches| *branches > 0)
    }

    /// Whether the ciphertext at this index is the one for blank.
    #[must_use]
    pub const fn is_blank(&self, option: usize) -> bool {
        self.allow_blank && option == self.options as usize
    }

    /// Returns the highest plaintext of the ciphertext at this index.
    #[must_use]
    pub fn max_value(&self, option: usize) -> u16 {
        match option {
            _ if self.is_blank(option) => 1,
            _ if self.withdrawn.iter().any(|withdrawn| usize::from(*withdrawn) == option) => 0,
            _ => self.max_value,
        }
    }

    /// Returns the weight of the ciphertext at this index in the limit's sum.
    #[must_use]
    pub const fn limit_weight(&self, option: usize) -> u32 {
        if self.is_blank(option) { self.max } else { 1 }
    }

    /// Returns the range in which the weighted sum is proved to lie; `None` if the options' ranges imply it.
    #[must_use]
    pub fn limit(&self) -> Option<RangeInclusive<u32>> {
        let most = u32::from(self.options) * u32::from(self.max_value);
        (self.allow_blank || self.min > 0 || self.max < most).then_some(self.min..=self.max)
    }

    /// Returns the length of a sealed selection in canonical bytes.
    pub(super) fn bytes(&self) -> usize {
        let proof = |values: u32| 4 + values as usize * BRANCH_BYTES;
        let options = (0..self.ciphertexts()).map(|option| 64 + proof(u32::from(self.max_value(option)) + 1));
        let limit = self.limit_branches().map_or(0, |branches| proof(branches as u32));
        1 + 4 + options.sum::<usize>() + 1 + limit
    }

    /// The values that a selection encrypts, one per ciphertext.
    ///
    /// # Errors
    /// [`SelectionError`] naming the rule it breaks.
    pub(super) fn values(&self, selection: &Selection) -> Result<Zeroizing<Vec<u16>>, SelectionError> {
        let mut values = Zeroizing::new(vec![0; self.ciphertexts()]);
        let options = usize::from(self.options);
        let mut before = None;
        let mut give = |option: u16, value: u16| {
            if before.replace(option).is_some_and(|before| before >= option) {
                return Err(SelectionError::Order);
            }
            let place = values.get_mut(usize::from(option)).filter(|_| usize::from(option) < options);
            *place.ok_or(SelectionError::UnknownOption { option, options })? = value;
            match self.max_value(option.into()) {
                0 if value > 0 => Err(SelectionError::Withdrawn { option }),
                max if value > max => Err(SelectionError::Score { option, score: value, max }),
                _ => Ok(()),
            }
        };
        match (selection, self.form) {
            (Selection::Blank, _) => *values.last_mut().filter(|_| self.allow_blank).ok_or(SelectionError::Blank)? = 1,
            (Selection::Marks(marks), BallotForm::Marks) => {
                marks.iter().try_for_each(|option| give(*option, 1))?;
                let max = u16::try_from(self.max).unwrap_or(u16::MAX);
                let min = u16::try_from(self.min).unwrap_or(u16::MAX);
                match marks.len() {
                    marks if marks > usize::from(max) => return Err(SelectionError::Overvote { marks, max }),
                    marks if marks < usize::from(min) => return Err(SelectionError::Undervote { marks, min }),
                    _ => {}
                }
            }
            (Selection::Scores(scores), BallotForm::Scores) => {
                scores.iter().try_for_each(|(option, score)| give(*option, *score))?;
                let given = scores.iter().map(|(_, score)| u32::from(*score)).sum();
                if given > self.max {
                    return Err(SelectionError::Bound { given, most: self.max as u16 }); // only a total of points can be exceeded
                }
            }
            _ => return Err(SelectionError::Form { expected: self.form }),
        }
        SelectionError::check_bounds(&self.bounds, |cell| values[usize::from(cell)])?;
        Ok(values)
    }

    /// The inverse of [`SealedContest::values`], for opened ballots.
    pub(super) fn selection(&self, values: &[u16]) -> Selection {
        if self.allow_blank && values.last() == Some(&1) {
            return Selection::Blank;
        }
        let named = values.iter().take(self.options.into()).zip(0..).filter(|(value, _)| **value > 0);
        match self.form {
            BallotForm::Scores => Selection::Scores(named.map(|(value, option)| (option, *value)).collect()),
            _ => Selection::Marks(named.map(|(_, option)| option).collect()),
        }
    }
}

/// Checks that ballots of these contests are small enough to be entries of a ledger.
///
/// # Errors
/// [`UnsealableContest::Contests`] or [`UnsealableContest::TooLong`].
pub(crate) fn check_contests(contests: &[SealedContest]) -> Result<(), UnsealableContest> {
    if contests.is_empty() || contests.len() > MAX_CONTESTS {
        return Err(UnsealableContest::Contests { actual: contests.len() });
    }
    let actual = FRAME_BYTES + contests.iter().map(SealedContest::bytes).sum::<usize>();
    if actual > MAX_SEALED_BALLOT_BYTES {
        return Err(UnsealableContest::TooLong { actual });
    }
    Ok(())
}
