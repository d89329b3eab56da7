//! Errors of public boards and their copies.

use std::fmt;
use std::path::PathBuf;

use serde::{Deserialize, Serialize};
use voting_core::Timestamp;
use voting_core::board::{CheckpointError, CopyError};
use voting_core::text::pluralize;

/// Why a public board, or a copy of it, is not accepted.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum BoardError {
    /// A checkpoint is malformed, or lacks a signature that it needs.
    #[error("the checkpoint of {place} is not valid: {reason}")]
    Checkpoint {
        /// The gateway or the file that it came from.
        place: String,
        /// What is wrong with it.
        reason: CheckpointError,
    },
    /// The tiles do not match the checkpoint.
    #[error("{} is not a copy of the board: {reason}", dir.display())]
    Copy {
        /// The folder.
        dir: PathBuf,
        /// What is wrong with it.
        reason: CopyError,
    },
    /// The board does not extend the copy.
    #[error("{0}")]
    Changed(Box<BoardChange>),
    /// The copy has seen the election close, and the server now shows it open, closed at another time, or with more ballots.
    #[error("{0}")]
    SecondHistory(Box<SecondHistory>),
    /// The folder has no checkpoint.
    #[error("{} is not there", .0.display())]
    NoCheckpoint(PathBuf),
    /// The folder has no cosigned checkpoint.
    #[error("{} is not there", .0.display())]
    NotWitnessed(PathBuf),
    /// The copy is older than the cosigned checkpoint.
    #[error("the witnesses have seen {witnessed} ballots, the copy has {copied}")]
    BehindWitnesses {
        /// Number of ballots in the cosigned checkpoint.
        witnessed: u64,
        /// Number of ballots in the copy.
        copied: u64,
    },
    /// The copy does not extend the cosigned checkpoint.
    #[error("the witnesses have cosigned a board of {witnessed} ballots that is not this one")]
    OtherThanWitnessed {
        /// Number of ballots in the cosigned checkpoint.
        witnessed: u64,
    },
    /// The witness's cosignature cannot be added.
    #[error(transparent)]
    Cosign(CheckpointError),
}

impl BoardError {
    pub(super) fn code(&self) -> Option<&'static str> {
        match self {
            Self::Checkpoint { reason, .. } => Some(reason.code()),
            Self::Copy { reason, .. } => Some(reason.code()),
            Self::Changed(_) | Self::SecondHistory(_) | Self::OtherThanWitnessed { .. } => Some("history_changed"),
            _ => None,
        }
    }
}

/// How a board contradicts a copy. A quorum has signed both.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct BoardChange {
    /// The folder of the copy, which is unchanged.
    pub dir: PathBuf,
    /// Number of ballots in the copy.
    pub copied: u64,
    /// Number of ballots on the board.
    pub served: u64,
    /// The folder with the board's other history. `None` if the board has only shrunk.
    pub conflict: Option<PathBuf>,
    /// A restore since the copy was made, which would explain the change.
    pub restore: Option<ReportedRestore>,
}

impl fmt::Display for BoardChange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (dir, copied, served) = (self.dir.display(), self.copied, self.served);
        match &self.conflict {
            Some(other) => write!(
                f,
                "the board was changed: the first {} ballots in {dir} differ from those in {}, and a quorum has signed both",
                copied.min(served),
                other.display()
            )?,
            None => write!(f, "the board has shrunk: it has {served} of the {copied} ballots in {dir}")?,
        }
        let Some(ReportedRestore { copied_at, restored_at }) = self.restore else { return Ok(()) };
        write!(
            f,
            ". The server reports that it was restored at {restored_at}, from a copy made at {copied_at}. That would explain it: \
             ballots recorded in between were lost"
        )
    }
}

/// How an election contradicts the close that a copy has seen.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct SecondHistory {
    /// The folder of the copy, whose checkpoint is unchanged.
    pub dir: PathBuf,
    /// When the election was closed, as the copy has noted it.
    pub closed_at: Timestamp,
    /// Number of ballots at that close.
    pub ballots: u64,
    /// When it was closed, as the gateway says now. `None` if it is not closed.
    pub now_closed_at: Option<Timestamp>,
    /// Number of ballots on the board now.
    pub served: u64,
    /// A restore since the copy was made, which would explain it.
    pub restore: Option<ReportedRestore>,
}

impl fmt::Display for SecondHistory {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (dir, closed_at, ballots) = (self.dir.display(), self.closed_at, pluralize(self.ballots, "ballot", "ballots"));
        write!(f, "the election has a second history: the copy in {dir} saw it close at {closed_at} with {ballots}, but now ")?;
        match self.now_closed_at {
            Some(at) => write!(f, "it was closed at {at} with {}", self.served)?,
            None => write!(f, "it is not closed, and has {}", self.served)?,
        }
        let Some(ReportedRestore { copied_at, restored_at }) = self.restore else { return Ok(()) };
        write!(
            f,
            ". The server reports that it was restored at {restored_at}, from a copy made at {copied_at}. That would explain it"
        )
    }
}

/// A restore as the gateway reports it. Nothing is accepted on this word.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportedRestore {
    /// When the backup was made.
    pub copied_at: Timestamp,
    /// When it was restored.
    pub restored_at: Timestamp,
}
