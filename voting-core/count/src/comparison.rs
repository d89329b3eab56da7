//! *More than* or *at least*.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

/// Whether reaching the fraction exactly is enough.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Comparison {
    /// It is not.
    MoreThan,
    /// It is.
    AtLeast,
}

impl Comparison {
    /// Returns the least whole number that compares in this way with a fraction.
    pub(crate) fn least(self, numerator: u128, denominator: u128) -> u128 {
        let denominator = denominator.max(1);
        match self {
            Self::AtLeast => numerator.div_ceil(denominator),
            Self::MoreThan => (numerator / denominator).saturating_add(1),
        }
    }
}
