//! What has become of a recorded ballot.

use serde::{Deserialize, Serialize};
use voting_core::state::Fate;

/// What has become of a recorded ballot. Only `counts` is good news, so treat a word that you do not know like the others.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum BallotFate {
    /// It counts, as things stand.
    Counts,
    /// A later ballot with the same key has replaced it.
    Replaced,
    /// A later ballot with another key has replaced it. That was cast on another device, and perhaps by somebody else.
    ReplacedElsewhere,
    /// It was cast by proxy, and the member has since voted in person or through somebody else.
    Overruled,
    /// Its voter is marked as having voted on paper, and paper wins.
    ReplacedByPaper,
    /// It is never decrypted, because too few voted online, or on its questions, to keep their votes secret.
    LeftSealed,
    /// The meeting has amended the motion, repeated the vote, or decided the item without a ballot.
    SetAside,
    /// Its voter has been struck from the roll.
    Struck,
    /// Its election or vote has been cancelled.
    Cancelled,
}

impl BallotFate {
    /// Says in English why the ballot does not count, unless it does.
    #[must_use]
    pub const fn reason(self) -> Option<&'static str> {
        Some(match self {
            Self::Counts => return None,
            Self::Replaced => "a later ballot from the same device has replaced it",
            Self::ReplacedElsewhere => "a later ballot from another device has replaced it",
            Self::Overruled => "it was cast by proxy, and the member has since voted in person or through somebody else",
            Self::ReplacedByPaper => "the office has recorded a paper ballot for the same voter, which replaces it",
            Self::LeftSealed => "there are too few ballots like it to keep them secret, so it stays sealed",
            Self::SetAside => "the meeting has since amended the motion, repeated the vote or decided without a ballot",
            Self::Struck => "the voter was struck from the roll",
            Self::Cancelled => "the vote was cancelled",
        })
    }
}

#[doc(hidden)]
impl From<Fate> for BallotFate {
    fn from(fate: Fate) -> Self {
        match fate {
            Fate::Counts => Self::Counts,
            Fate::Replaced => Self::Replaced,
            Fate::ReplacedElsewhere => Self::ReplacedElsewhere,
            Fate::Overruled => Self::Overruled,
            Fate::ReplacedByPaper => Self::ReplacedByPaper,
            Fate::LeftSealed => Self::LeftSealed,
            Fate::Struck => Self::Struck,
            Fate::Cancelled => Self::Cancelled,
        }
    }
}
