//! Contests and their options.

use serde::{Deserialize, Deserializer, Serialize};
use voting_core::election::{ContestOption, CountMethodId};

use super::fields::{is_default, null_as_default};
use super::rules::{EarlierStagesRule, MajorityRule, Method, OptionOrder, QuorumBase, TieRule, UnrankedRule};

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

/// A contest of a new election.
///
/// Deprecated: use [`full::NewContest`](crate::full::NewContest), which has every field.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[serde(deny_unknown_fields)]
pub struct NewContest {
    /// The question.
    pub title: String,
    /// The count method.
    pub method: Method,
    /// Number of seats to fill. Default: 1.
    pub seats: Option<u16>,
    /// Minimum number of options on a ballot that is not blank. Default: 1.
    pub min: Option<u16>,
    /// Maximum number of options on a ballot. Default: 1 for plurality and list methods, otherwise all.
    pub max: Option<u16>,
    /// Whether voters may leave the contest blank. Default: true.
    pub allow_blank: Option<bool>,
    /// The highest score, up to 100. Default: 5. Only for the method `score`.
    pub max_score: Option<u16>,
    /// The majority that a winner needs. Default: `most-votes`. Only for plurality, approval and score.
    pub majority: Option<MajorityRule>,
    /// Minimum turnout, as a percentage of the roll. Default: 0. Only for plurality, approval and score.
    pub quorum_percent: Option<u8>,
    /// The total that `quorum_percent` refers to. Default: `voters`.
    pub quorum_of: Option<QuorumBase>,
    /// The rule for a tie for the last seat. Default: `fail` if all options are answers such as yes and no, otherwise `lot`. List
    /// methods always draw lots.
    pub ties: Option<TieRule>,
    /// The order in which voters see the options. Default: `listed`.
    pub order: Option<OptionOrder>,
    /// The rule for options that a ballot does not rank. Default: `last`. Only for `schulze` and `ranked-pairs`.
    pub unranked: Option<UnrankedRule>,
    /// Whether earlier stages of the count break a tie. Default: `decide`, or `ignore` if `tie_order` is given and the method is
    /// not `scottish-stv`. Only for `instant-runoff`, `scottish-stv` and `wigm-stv`.
    pub earlier_stages: Option<EarlierStagesRule>,
    /// The names of all options, in an order drawn before the election. It replaces the lot: the first of the tied options is
    /// chosen. The options are then listed in this order.
    pub tie_order: Option<Vec<String>>,
    /// Indexes of withdrawn options, from 0. They cannot be elected, and the count ignores them on every ballot.
    pub withdrawn: Option<Vec<u16>>,
    /// The options.
    pub options: Vec<OptionModel>,
}

impl NewContest {
    /// Creates a contest whose rules are all left to the gateway's defaults.
    #[must_use]
    pub fn new(title: String, method: CountMethodId, options: &[ContestOption]) -> Self {
        Self {
            title,
            method: method.into(),
            seats: None,
            min: None,
            max: None,
            allow_blank: None,
            max_score: None,
            majority: None,
            quorum_percent: None,
            quorum_of: None,
            ties: None,
            order: None,
            unranked: None,
            earlier_stages: None,
            tie_order: None,
            withdrawn: None,
            options: options.iter().map(OptionModel::from).collect(),
        }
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

/// A question on the ballot.
///
/// Deprecated: use [`full::ContestModel`](crate::full::ContestModel), which has every field.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct ContestModel {
    /// The question.
    pub title: String,
    /// The count method.
    pub method: Method,
    /// Number of seats to fill.
    pub seats: u16,
    /// Minimum number of options on a ballot that is not blank.
    pub min: u16,
    /// Maximum number of options on a ballot.
    pub max: u16,
    /// Whether voters may leave the contest blank.
    pub allow_blank: bool,
    /// The highest score, or 0 if the method uses no scores.
    #[serde(default)]
    pub max_score: u16,
    /// The conditions for winning.
    #[serde(default)]
    pub thresholds: ThresholdsModel,
    /// The order in which voters see the options. Ballots and results always use the indexes in `options`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub order: OptionOrder,
    /// The rule for options that a ballot does not rank. Omitted if it is the default.
    #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unranked: Option<UnrankedRule>,
    /// Whether earlier stages of the count break a tie. Omitted if it is the default.
    #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub earlier_stages: Option<EarlierStagesRule>,
    /// The names of the options in listed order. Present only if that order breaks ties.
    #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tie_order: Option<Vec<String>>,
    /// Indexes of withdrawn options, from 0.
    #[serde(default)]
    pub withdrawn: Vec<u16>,
    /// The options. Ballots refer to them by index, from 0.
    #[serde(deserialize_with = "lenient_options")]
    pub options: Vec<OptionModel>,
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
