//! Run-offs: further rounds for the seats that a contest has left unfilled.

use serde::{Deserialize, Serialize};

/// The candidates who stand again in a run-off. They are chosen in the order of the count, and equals stay or go together. Whoever a
/// limit needs for a seat always stays.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
pub enum RunOffKeep {
    /// Everyone who is neither elected, withdrawn nor barred by the rules.
    All,
    /// All but the last.
    DropLast,
    /// The first two, or two for each seat if there are several.
    TopTwo,
}

/// A request for a run-off.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
#[serde(deny_unknown_fields)]
pub struct NewRunOff {
    /// The contest's index, from 0.
    pub contest: u16,
    /// The candidates who stand again.
    pub keep: RunOffKeep,
    /// The title of the new election. Default: the question and the number of the round.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
}

/// A candidate who may not stand in a run-off.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[non_exhaustive]
pub struct BarredCandidate {
    /// The name.
    pub name: String,
    /// The reason.
    pub reason: RunOffBar,
}

impl BarredCandidate {
    /// Says who is barred, and why.
    #[must_use]
    pub const fn new(name: String, reason: RunOffBar) -> Self {
        Self { name, reason }
    }
}

/// What keeps a candidate out of a run-off.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum RunOffBar {
    /// They have won another office, and may not hold both.
    OtherOffice,
    /// Those with their label already have as many seats as the rules allow.
    Maximum,
}

/// One way to hold a run-off.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct RunOffChoice {
    /// The rule.
    pub keep: RunOffKeep,
    /// The names on the new ballot, in their listed order. Re-open nominations stays on every ballot.
    pub options: Vec<String>,
}
