//! Who may answer each question.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::fields::null_as_default;
use super::members::MemberGroup;

/// Longest name that is made from groups. It leaves room for what is appended, within the ledger's limit.
const MAX_DEFAULT_NAME_BYTES: usize = 250;

/// Who may answer a question: the voters on the roll who are in some groups of the member list, except some people.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[serde(default, deny_unknown_fields)]
pub struct NewAudience {
    /// The name that everyone sees. By default it is made from the groups, and never from people's names. In a meeting, the name
    /// alone asks for one of the meeting's audiences.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The groups. Without any, the audience starts from the whole roll.
    #[cfg_attr(feature = "openapi", oai(default))]
    #[serde(deserialize_with = "null_as_default")]
    pub groups: Vec<MemberGroup>,
    /// The labels of up to 1,000 voters who may not answer: their member numbers, or else their e-mail addresses.
    #[cfg_attr(feature = "openapi", oai(default))]
    #[serde(deserialize_with = "null_as_default")]
    pub except: Vec<String>,
}

impl NewAudience {
    /// Returns the name that it gets if it has none, such as `Section: Rowing, Tennis; Status: active`.
    #[must_use]
    pub fn default_name(&self) -> String {
        let mut columns: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
        for MemberGroup { column, value } in &self.groups {
            columns.entry(column.as_str()).or_default().push(if value.is_empty() { "none" } else { value.as_str() });
        }
        let columns: Vec<_> = columns.iter().map(|(column, values)| format!("{column}: {}", values.join(", "))).collect();
        let mut name = if columns.is_empty() { "All voters".to_owned() } else { columns.join("; ") };
        while name.len() > MAX_DEFAULT_NAME_BYTES {
            name.pop();
        }
        if self.except.is_empty() { name.trim_end().to_owned() } else { format!("{}, with exceptions", name.trim_end()) }
    }
}

/// The voters who may answer a question.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct AudienceModel {
    /// Its name. No two audiences of an election have the same.
    pub name: String,
    /// Number of voters in it.
    pub voters: u64,
    /// Their total weight on the roll.
    pub weight: u64,
}

/// A question's audience, as its organisers see it.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct ContestAudience {
    /// Index of the contest, from 0.
    pub contest: u16,
    /// The audience's name.
    pub name: String,
    /// Its groups.
    pub groups: Vec<MemberGroup>,
    /// The labels of the voters who are left out.
    pub except: Vec<String>,
    /// Number of voters in it.
    pub voters: u64,
    /// Their total weight on the roll.
    pub weight: u64,
    /// Whether it is large enough.
    pub size: AudienceSize,
    /// Present if ballots are open and only a few voters are outside the audience. Their ballots then stand out, with their
    /// answers to the other questions.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub exposes_others: Option<bool>,
    /// Why the election cannot be published: a group has left the member list, or somebody in `except` is not on the roll.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub problem: Option<String>,
}

/// The audiences that a meeting declares, so that votes from the floor can be limited to them.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[serde(deny_unknown_fields)]
pub struct DeclaredAudiences {
    /// The audiences. A name alone keeps the one that has it.
    pub audiences: Vec<NewAudience>,
}

/// The audiences that a meeting's votes can be limited to.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct MeetingAudiences {
    /// The audiences.
    pub audiences: Vec<MeetingAudience>,
}

/// An audience of a meeting, as its organisers see it.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct MeetingAudience {
    /// Its name.
    pub name: String,
    /// Its groups.
    pub groups: Vec<MemberGroup>,
    /// The labels of the members who are left out.
    pub except: Vec<String>,
    /// Whether the meeting has declared it. Otherwise it lasts only while a vote on the agenda asks for it.
    pub declared: bool,
    /// Number of members on the roll who are in it.
    pub voters: u64,
    /// Their total weight.
    pub weight: u64,
    /// Whether it is large enough.
    pub size: AudienceSize,
    /// Why the meeting cannot be announced: a group has left the member list, or somebody in `except` is not on the roll.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub problem: Option<String>,
}

/// Whether an audience is large enough.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
pub enum AudienceSize {
    /// It has ten voters or more.
    Fine,
    /// It is so small that the result says much about each voter.
    Small,
    /// It is empty, or has fewer voters than are needed to decrypt. The election cannot be published.
    TooSmall,
}

/// What one voter may do in an election.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct EntitlementModel {
    /// The weight of their vote in the contests that are not by head.
    pub weight: u64,
    /// For each contest, whether they may answer it. Their ballot must leave the others absent.
    pub contests: Vec<bool>,
    /// Whether the office has marked them as having voted on paper.
    pub on_paper: bool,
}
