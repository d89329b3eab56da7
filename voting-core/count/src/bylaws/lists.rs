//! How a list's seats go to its people.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

use super::Bar;
use crate::thresholds::is_default;

/// The rules for people on lists. A list is a value of one label, and its people are in the order of
/// [`Bylaws::candidates`](super::Bylaws::candidates).
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Lists {
    /// The label that names a candidate's list.
    pub label: String,
    /// Whether a list competes with the exact average of its people's votes.
    #[serde(skip_serializing_if = "is_default")]
    pub average: bool,
    /// The order in which its people get its seats.
    #[serde(skip_serializing_if = "is_default")]
    pub order: ListOrder,
    /// The fraction for [`ListOrder::Promote`] and [`ListOrder::Demote`].
    #[serde(skip_serializing_if = "is_default")]
    pub bar: Option<Bar>,
    /// What happens if a list wins more seats than it has people.
    #[serde(skip_serializing_if = "is_default")]
    pub if_exhausted: IfExhausted,
}

impl Default for Lists {
    fn default() -> Self {
        Self { label: "list".to_owned(), average: false, order: ListOrder::Listed, bar: None, if_exhausted: IfExhausted::PassOn }
    }
}

/// The order in which people get their list's seats. Between equal votes, the listed order decides.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum ListOrder {
    /// As listed.
    #[default]
    Listed,
    /// By their votes.
    Votes,
    /// Those whose votes clear the bar come first, by votes. It is a fraction of the list's average, rounded down.
    Promote,
    /// Those whose strike-outs clear the bar come last, by votes. It is a fraction of the list's ballots.
    Demote,
}

/// What happens to the seats for which a list has nobody.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum IfExhausted {
    /// They go to the lists that are next in line.
    #[default]
    PassOn,
    /// They stay vacant.
    Vacant,
}

/// The votes that earn a seat under largest remainders. The votes are those of the lists that have met the conditions.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Quota {
    /// Votes ÷ seats, exactly.
    #[default]
    Hare,
    /// The next whole number above votes ÷ (seats + 1).
    Droop,
    /// Votes ÷ (seats + 1), rounded to the nearest whole number.
    HagenbachBischoff,
}
