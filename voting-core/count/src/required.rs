//! A majority as statutes write it: a fraction, *more than* or *at least*, and what it is a fraction of.

use std::fmt;
use std::str::FromStr;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};
use thiserror::Error;

use crate::Comparison;
use crate::share_text::{comparison, fraction};

/// The largest denominator of a majority: enough for a percentage with two decimals.
pub const MAX_DENOMINATOR: u16 = 10_000;

/// What a majority is a fraction of.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum MajorityBase {
    /// The votes cast, without abstentions and invalid ballots.
    #[default]
    Cast,
    /// The votes cast and the abstentions, so that abstaining works against a proposal.
    WithAbstentions,
    /// Everyone who is entitled to vote, so that staying away does too.
    Entitled,
    /// The members who are present or represented at a meeting. It is counted like `Entitled`, with them as the roll.
    Present,
}

/// The share of the votes that a winner needs.
///
/// ```
/// use voting_count::{MajorityBase, RequiredMajority};
///
/// let majority: RequiredMajority = "3/4".parse()?;
/// assert_eq!(majority.to_string(), "at least 3/4 of the votes cast");
/// assert_eq!((majority.needed(100), majority.needed(101)), (75, 76));
/// assert_eq!(">60%".parse::<RequiredMajority>()?.of(MajorityBase::Entitled).needed(100), 61);
/// # Ok::<(), voting_count::MajorityError>(())
/// ```
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RequiredMajority {
    numerator: u16,
    denominator: u16,
    comparison: Comparison,
    base: MajorityBase,
}

/// Why a fraction cannot be a majority.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum MajorityError {
    /// The text is neither a fraction nor a percentage.
    #[error("`{0}` is not a majority; write it like 3/4, 75% or more-than-1/2")]
    Syntax(String),
    /// The fraction is 0, above 1, or too fine.
    #[error("a majority is a fraction above 0 and up to 1, with a denominator of at most {MAX_DENOMINATOR}")]
    Range,
    /// More than all votes are required.
    #[error("nobody can get more than all of the votes; for a unanimous decision, require at least all of them")]
    MoreThanAll,
}

impl RequiredMajority {
    /// More than half of the votes cast.
    pub const SIMPLE: Self = Self { numerator: 1, denominator: 2, comparison: Comparison::MoreThan, base: MajorityBase::Cast };
    /// At least two thirds of the votes cast.
    pub const TWO_THIRDS: Self = Self { numerator: 2, denominator: 3, comparison: Comparison::AtLeast, base: MajorityBase::Cast };
    /// More than half of all who are entitled.
    pub const ABSOLUTE: Self = Self::SIMPLE.of(MajorityBase::Entitled);

    /// Creates a majority, with the fraction in its lowest terms.
    ///
    /// # Errors
    /// [`MajorityError`] if the fraction is out of range.
    pub fn new(numerator: u16, denominator: u16, comparison: Comparison, base: MajorityBase) -> Result<Self, MajorityError> {
        // It divides both, so it fits.
        let divisor = common_divisor(numerator.into(), denominator.into()) as u16;
        if numerator == 0 || numerator > denominator || denominator / divisor > MAX_DENOMINATOR {
            return Err(MajorityError::Range);
        }
        if numerator == denominator && comparison == Comparison::MoreThan {
            return Err(MajorityError::MoreThanAll);
        }
        Ok(Self { numerator: numerator / divisor, denominator: denominator / divisor, comparison, base })
    }

    /// Whether [`RequiredMajority::new`] can return this value. One that was decoded need not be such.
    #[must_use]
    pub fn is_canonical(self) -> bool {
        Self::new(self.numerator, self.denominator, self.comparison, self.base) == Ok(self)
    }

    /// The same fraction of another base.
    #[must_use]
    pub const fn of(self, base: MajorityBase) -> Self {
        Self { base, ..self }
    }

    /// The numerator.
    #[must_use]
    pub const fn numerator(self) -> u16 {
        self.numerator
    }

    /// The denominator.
    #[must_use]
    pub const fn denominator(self) -> u16 {
        self.denominator
    }

    /// Whether reaching the fraction exactly is enough.
    #[must_use]
    pub const fn comparison(self) -> Comparison {
        self.comparison
    }

    /// What it is a fraction of.
    #[must_use]
    pub const fn base(self) -> MajorityBase {
        self.base
    }

    /// Returns the fewest votes that reach the majority, if the base has this many.
    #[must_use]
    pub fn needed(self, base: u128) -> u128 {
        self.comparison.least(u128::from(self.numerator).saturating_mul(base), self.denominator.into())
    }

    /// Whether ballots with this many marks can give the majority to a winner for every seat.
    #[must_use]
    pub fn can_fill(self, seats: u16, marks: u16) -> bool {
        let (wanted, given) = (u32::from(seats) * u32::from(self.numerator), u32::from(marks) * u32::from(self.denominator));
        wanted < given || (wanted == given && self.comparison == Comparison::AtLeast)
    }
}

impl fmt::Display for RequiredMajority {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let comparison = if self.comparison == Comparison::MoreThan { "more than" } else { "at least" };
        match (self.numerator, self.denominator) {
            (1, 1) => f.write_str("all")?,
            (1, 2) => write!(f, "{comparison} half")?,
            (numerator, denominator) => write!(f, "{comparison} {numerator}/{denominator}")?,
        }
        f.write_str(match self.base {
            MajorityBase::Cast => " of the votes cast",
            MajorityBase::WithAbstentions => " of the votes, abstentions included",
            MajorityBase::Entitled => " of the votes of all who are entitled",
            MajorityBase::Present => " of the votes of the members present",
        })
    }
}

/// Reads a fraction of the votes cast, such as `3/4`, `75%`, `66,67 %` or `two-thirds`. It means *at least*, unless it begins with
/// `>` or `more than`.
impl FromStr for RequiredMajority {
    type Err = MajorityError;

    fn from_str(text: &str) -> Result<Self, MajorityError> {
        let (comparison, share) = comparison(text);
        let (numerator, denominator) = fraction(&share).ok_or_else(|| MajorityError::Syntax(text.to_owned()))?;
        // `50.000%` fits only in its lowest terms.
        let divisor = common_divisor(numerator, denominator).max(1);
        let narrow = |number: u64| u16::try_from(number / divisor).map_err(|_| MajorityError::Range);
        Self::new(narrow(numerator)?, narrow(denominator)?, comparison, MajorityBase::Cast)
    }
}

fn common_divisor(mut divisor: u64, mut rest: u64) -> u64 {
    while rest > 0 {
        (divisor, rest) = (rest, divisor % rest);
    }
    divisor
}
