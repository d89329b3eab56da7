//! The figure that a condition asks for: a number, or an exact fraction.

use std::fmt;
use std::str::FromStr;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use thiserror::Error;

use crate::share_text::{comparison, fraction};
use crate::{Comparison, RequiredMajority};

/// The largest numerator or denominator: enough for a percentage with four decimals.
pub const MAX_TERM: u32 = 1_000_000;

/// *More than* or *at least* a number or a fraction. It is written as text, such as `at least 1/3`, `more than 50%` or `25`.
///
/// ```
/// use voting_count::bylaws::Bar;
///
/// assert_eq!("1/3".parse::<Bar>()?.needed(100), 34);
/// assert_eq!("more than 50%".parse::<Bar>()?.needed(100), 51);
/// assert_eq!("25".parse::<Bar>()?.to_string(), "at least 25");
/// # Ok::<(), voting_count::bylaws::BarError>(())
/// ```
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, BorshSerialize, BorshDeserialize)]
pub struct Bar {
    comparison: Comparison,
    numerator: u32,
    denominator: Option<u32>,
}

/// The text is no [`Bar`].
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[error("`{0}` is not a number or a share; write it like 25, 1/3, 4% or \"more than 1/2\"")]
pub struct BarError(String);

impl Bar {
    /// A fixed number.
    #[must_use]
    pub const fn number(comparison: Comparison, number: u32) -> Self {
        Self { comparison, numerator: number, denominator: None }
    }

    /// A fraction. It is kept as it is written, so that 4/100 reads as a percentage.
    #[must_use]
    pub const fn share(comparison: Comparison, numerator: u32, denominator: u32) -> Self {
        Self { comparison, numerator, denominator: Some(denominator) }
    }

    /// Whether reaching it exactly is enough.
    #[must_use]
    pub const fn comparison(self) -> Comparison {
        self.comparison
    }

    /// The number, or the numerator of the fraction.
    #[must_use]
    pub const fn numerator(self) -> u32 {
        self.numerator
    }

    /// The denominator, or `None` for a number.
    #[must_use]
    pub const fn denominator(self) -> Option<u32> {
        self.denominator
    }

    /// Whether the terms of a fraction are in range. One that was decoded need not be.
    #[must_use]
    pub fn is_in_range(self) -> bool {
        self.denominator.is_none_or(|denominator| (1..=MAX_TERM).contains(&denominator) && self.numerator <= MAX_TERM)
    }

    /// Returns the least figure that clears it. A number ignores the `base`.
    #[must_use]
    pub fn needed(self, base: u128) -> u128 {
        let part = u128::from(self.numerator).saturating_mul(if self.denominator.is_some() { base } else { 1 });
        self.clear(part, true)
    }

    /// Like [`Bar::needed`], for a fraction of the square root of `base`, which is not rounded.
    #[must_use]
    pub fn needed_of_root(self, base: u64) -> u128 {
        let square = u128::from(self.numerator).pow(2).saturating_mul(base.into());
        self.clear(square.isqrt(), square.isqrt().pow(2) == square)
    }

    /// `part` is the bar times its denominator, rounded down unless it `is_exact`.
    fn clear(self, part: u128, is_exact: bool) -> u128 {
        let comparison = if is_exact { self.comparison } else { Comparison::MoreThan };
        comparison.least(part, self.denominator.unwrap_or(1).into())
    }
}

impl From<RequiredMajority> for Bar {
    fn from(majority: RequiredMajority) -> Self {
        Self::share(majority.comparison(), majority.numerator().into(), majority.denominator().into())
    }
}

impl fmt::Display for Bar {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let comparison = if self.comparison == Comparison::MoreThan { "more than" } else { "at least" };
        write!(f, "{comparison} {}", self.numerator)?;
        self.denominator.map_or(Ok(()), |denominator| write!(f, "/{denominator}"))
    }
}

impl FromStr for Bar {
    type Err = BarError;

    fn from_str(text: &str) -> Result<Self, BarError> {
        let (comparison, figure) = comparison(text);
        let narrow = |number: u64| u32::try_from(number).ok();
        let bar = match fraction(&figure) {
            Some((above, below)) => narrow(above).zip(narrow(below)).map(|(above, below)| Self::share(comparison, above, below)),
            None => figure.parse().ok().map(|number| Self::number(comparison, number)),
        };
        bar.filter(|bar| bar.is_in_range()).ok_or_else(|| BarError(text.chars().take(40).collect()))
    }
}

impl Serialize for Bar {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Bar {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(BarVisitor)
    }
}

struct BarVisitor;

impl serde::de::Visitor<'_> for BarVisitor {
    type Value = Bar;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a whole number, or a share in quotes such as \"1/3\" or \"4%\"")
    }

    fn visit_str<E: serde::de::Error>(self, text: &str) -> Result<Bar, E> {
        text.parse().map_err(E::custom)
    }

    fn visit_u64<E: serde::de::Error>(self, number: u64) -> Result<Bar, E> {
        self.visit_str(&number.to_string())
    }

    fn visit_i64<E: serde::de::Error>(self, number: i64) -> Result<Bar, E> {
        self.visit_str(&number.to_string())
    }
}
