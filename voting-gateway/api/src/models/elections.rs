//! Elections, and the requests that create and run them.

use serde::{Deserialize, Serialize};

use super::fields::parse;

/// The reason why the caller cannot vote now. [`Election::reason`](crate::Election::reason) has its name.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum CannotVoteReason {
    /// The caller has no session.
    NotSignedIn,
    /// The caller is not a voter of this election.
    NotOnRoll,
    /// Voting has not begun.
    NotOpenYet,
    /// Voting has ended.
    Closed,
    /// The caller has voted, and only the first ballot counts.
    AlreadyVoted,
    /// The election was cancelled.
    Cancelled,
}

impl CannotVoteReason {
    /// Returns the reason with this name. A newer gateway may send names that this version does not know.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        parse("reason", &name).ok()
    }

    /// Explains the reason to the caller, in English.
    #[must_use]
    pub const fn explanation(self) -> &'static str {
        match self {
            Self::NotSignedIn => "you are not signed in",
            Self::NotOnRoll => "you are not on the roll",
            Self::NotOpenYet => "it is not open yet",
            Self::Closed => "it is closed",
            Self::AlreadyVoted => "you have voted already",
            Self::Cancelled => "it was cancelled",
        }
    }
}

/// A request to cancel an election.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct Cancel {
    /// The reason. It is public.
    pub reason: String,
}

/// A request to close an election later.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct Prolong {
    /// The new closing time.
    pub end_date: String,
}

/// A request to close an election.
#[derive(Debug, Clone, Default, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct Close {
    /// Whether to publish the result immediately. Default: true.
    pub publish: Option<bool>,
}
