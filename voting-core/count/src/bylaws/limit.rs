//! Limits on who may win together.

use std::collections::BTreeMap;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

use crate::thresholds::is_default;

/// The fewest and the most seats for those who share the value of a label.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct Limit {
    /// The label, such as `employer`.
    pub label: String,
    /// The value that it is about. Without one, it holds for each value that a candidate has.
    #[serde(default, skip_serializing_if = "is_default")]
    pub value: Option<String>,
    /// The fewest seats.
    #[serde(default, skip_serializing_if = "is_default")]
    pub at_least: u16,
    /// The most seats.
    #[serde(default, skip_serializing_if = "is_default")]
    pub at_most: Option<u16>,
    /// The seats that sitting members already hold, by value. They count towards both numbers.
    #[serde(default, skip_serializing_if = "is_default")]
    pub held: BTreeMap<String, u16>,
    /// What happens if the minimum cannot be met.
    #[serde(default, skip_serializing_if = "is_default")]
    pub if_too_few: IfTooFew,
}

/// What happens to the seats of a minimum that cannot be met.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum IfTooFew {
    /// Others get them.
    #[default]
    Lapse,
    /// They stay vacant.
    Vacant,
}

/// How a count that transfers votes meets its limits. The two can elect different people.
#[derive(Debug, Clone, Copy, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum StvLimits {
    /// The next in the final order moves up.
    MoveUp,
    /// The lowest winner who breaks a limit is left out, and the count starts again.
    Recount,
}

impl Limit {
    /// At most so many seats for each value of a label.
    #[must_use]
    pub fn at_most(label: impl Into<String>, seats: u16) -> Self {
        Self {
            label: label.into(),
            value: None,
            at_least: 0,
            at_most: Some(seats),
            held: BTreeMap::new(),
            if_too_few: IfTooFew::Lapse,
        }
    }

    /// At least so many seats for each value of a label.
    #[must_use]
    pub fn at_least(label: impl Into<String>, seats: u16) -> Self {
        Self { at_least: seats, at_most: None, ..Self::at_most(label, 0) }
    }

    /// Narrows it to one value.
    #[must_use]
    pub fn only_for(self, value: impl Into<String>) -> Self {
        Self { value: Some(value.into()), ..self }
    }

    /// Whether it reserves seats for one value. Only those who stand for them need the label, and it may be that nobody does.
    #[doc(hidden)]
    #[must_use]
    pub const fn reserves_seats(&self) -> bool {
        self.value.is_some() && self.at_least > 0
    }

    /// Returns the seats that sitting members with this value hold.
    #[must_use]
    pub fn held_by(&self, value: &str) -> u16 {
        self.held.get(value).copied().unwrap_or(0)
    }

    /// Returns the values that it is about, in the order in which `candidates` first have them.
    pub(crate) fn values<'a>(&'a self, candidates: &'a [super::Labelled]) -> Vec<&'a str> {
        let mut values: Vec<&str> = self.value.as_deref().into_iter().collect();
        for value in candidates.iter().filter(|_| self.value.is_none()).filter_map(|candidate| candidate.get(&self.label)) {
            if !values.contains(&value) {
                values.push(value);
            }
        }
        values
    }
}
