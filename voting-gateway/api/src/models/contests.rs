//! Contests and their options.

use serde::{Deserialize, Deserializer, Serialize};
use voting_core::election::ContestOption;

use super::fields::{is_default, null_as_default};
use super::rules::{MajorityRule, QuorumBase, TieRule};

/// A candidate or answer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[serde(deny_unknown_fields)]
pub struct OptionModel {
    /// The name on the ballot.
    pub name: String,
    /// A party or an explanation. May be empty.
    #[cfg_attr(feature = "openapi", oai(default))]
    #[serde(default, deserialize_with = "null_as_default")]
    pub description: String,
}

impl From<&ContestOption> for OptionModel {
    fn from(option: &ContestOption) -> Self {
        Self { name: option.name.clone(), description: option.description.clone() }
    }
}

/// The conditions for winning a contest.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct ThresholdsModel {
    /// The majority that a winner needs.
    pub majority: MajorityRule,
    /// Minimum turnout, as a percentage of the roll.
    pub quorum_percent: u8,
    /// The rule for a tie for the last seat.
    #[serde(default, skip_serializing_if = "is_default")]
    pub ties: TieRule,
    /// The total that `quorum_percent` refers to.
    #[serde(default, skip_serializing_if = "is_default")]
    pub quorum_of: QuorumBase,
}

/// A candidate of an election.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct Candidate {
    /// `contest-option`: the two indexes, from 0.
    pub id: String,
    /// Index of the contest.
    pub contest: u16,
    /// Index of the option.
    pub option: u16,
    /// Name.
    pub name: String,
    /// A party or an explanation. May be empty.
    pub description: String,
}

/// Reads the options of a response. Unlike those of a request, they may have unknown fields.
pub(super) fn lenient_options<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<OptionModel>, D::Error> {
    Ok(Vec::<ContestOption>::deserialize(deserializer)?.iter().map(OptionModel::from).collect())
}
