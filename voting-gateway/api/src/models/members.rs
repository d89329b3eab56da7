//! The standing list of members, its groups, and rolls that are filled from it.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

use super::roll::FactCorrection;

/// The members who have one value in one column, such as `Rowing` in `Section`. Letter case is ignored.
///
/// Where several groups are chosen, a member must be in at least one chosen group of each column that is named.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct MemberGroup {
    /// The column's heading.
    pub column: String,
    /// The value. It is empty for the members who have none.
    pub value: String,
}

impl MemberGroup {
    /// Returns the group of the members who have `value` in `column`.
    pub fn new(column: impl Into<String>, value: impl Into<String>) -> Self {
        Self { column: column.into(), value: value.into() }
    }
}

/// Writes `COLUMN=VALUE`.
impl fmt::Display for MemberGroup {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}={}", self.column, self.value)
    }
}

/// Reads `COLUMN=VALUE`.
impl FromStr for MemberGroup {
    type Err = InvalidGroup;

    fn from_str(text: &str) -> Result<Self, InvalidGroup> {
        text.split_once('=').map(|(column, value)| Self::new(column, value)).ok_or(InvalidGroup)
    }
}

/// A text does not name a group.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("a group is written as COLUMN=VALUE, such as Section=Rowing")]
pub struct InvalidGroup;

/// A column that divides the members into groups.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct GroupColumn {
    /// Its heading.
    pub name: String,
    /// Its groups, in alphabetical order.
    pub groups: Vec<GroupSize>,
}

/// One group of a column.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct GroupSize {
    /// The value that its members have.
    pub value: String,
    /// Number of members.
    pub members: u64,
}

/// The size and the groups of the member list.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct MemberSummary {
    /// Changes whenever the list does. It is `none` if there is no list.
    pub version: String,
    /// When the list was imported, or got its first member without an import. Omitted if there is none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub imported_at: Option<String>,
    /// Number of members.
    pub total: u64,
    /// The columns that make groups.
    pub columns: Vec<GroupColumn>,
}

/// A member.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct MemberItem {
    /// The member number, or else the e-mail address. It becomes the label on a roll.
    pub label: String,
    /// Name.
    pub name: String,
    /// Weight of their ballot, as a decimal number such as `12.5`.
    pub weight: String,
    /// E-mail address, if it differs from the label.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// The member's language.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// Postal address, with line breaks.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub postal: Option<String>,
    /// The groups that the member is in.
    pub groups: Vec<MemberGroup>,
}

/// A page of the member list.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct MemberPage {
    /// Number of members who match the search and the groups, across all pages.
    pub found: u64,
    /// The members on this page, sorted by name.
    pub members: Vec<MemberItem>,
    /// Pass this as `after` to get the next page. Omitted on the last page.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub next: Option<String>,
}

/// The people whom one kind of change affects.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct ChangedMembers {
    /// Their number.
    pub count: u64,
    /// The first 1,000 of them, sorted by name.
    pub first: Vec<ChangedMember>,
}

/// Somebody whom a change affects.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct ChangedMember {
    /// The member number, or else the e-mail address.
    pub label: String,
    /// Name.
    pub name: String,
    /// The details that differ.
    pub facts: Vec<FactCorrection>,
    /// The group columns that differ. Here, `fact` is the column's heading.
    pub groups: Vec<FactCorrection>,
}

/// Where to take a roll's voters from. Give either `members` or `election`.
#[derive(Debug, Clone, Default, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct RollSource {
    /// Take these groups of the member list. An empty array takes all members.
    pub members: Option<Vec<MemberGroup>>,
    /// Take the roll of the election with this id. The caller must run it too.
    pub election: Option<String>,
    /// Also remove the voters who are not in the source, except those with a pre-registered key. Default: false.
    pub replace: Option<bool>,
}

impl RollSource {
    /// The members in these groups, or all members if there are none.
    pub fn members(groups: impl IntoIterator<Item = MemberGroup>) -> Self {
        Self { members: Some(groups.into_iter().collect()), ..Self::default() }
    }

    /// The roll of another election.
    #[must_use]
    pub fn election(id: voting_core::ElectionId) -> Self {
        Self { election: Some(id.to_string()), ..Self::default() }
    }

    /// Also removes the voters who are not in the source.
    #[must_use]
    pub fn replacing(self) -> Self {
        Self { replace: Some(true), ..self }
    }
}

/// Voters to remove from a roll.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct VoterLabels {
    /// Their member numbers, or the e-mail addresses of those who have none.
    pub labels: Vec<String>,
}
