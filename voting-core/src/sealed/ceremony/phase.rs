//! The phases of the key ceremony.

use std::fmt;

use serde::{Deserialize, Serialize};

/// The phase of a key ceremony.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum CeremonyPhase {
    /// Trustees commit to their points.
    Commit,
    /// Trustees reveal their points.
    Reveal,
    /// Trustees deal encrypted shares.
    Deal,
    /// Trustees report which shares are invalid, if any.
    Check,
    /// Dealers publish the disputed shares.
    Open,
    /// Trustees sign the transcript.
    Sign,
    /// The key is complete.
    Done,
}

impl fmt::Display for CeremonyPhase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Commit => "commit",
            Self::Reveal => "reveal",
            Self::Deal => "deal",
            Self::Check => "check",
            Self::Open => "open",
            Self::Sign => "sign",
            Self::Done => "done",
        })
    }
}
