//! The life cycle of an election.

use std::fmt;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

/// A stage in an election's life cycle.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Phase {
    /// Being written; may be replaced.
    Draft,
    /// Complete, waiting to be scheduled; may go back to draft by being replaced.
    Ready,
    /// Announced: the definition is fixed.
    Scheduled,
    /// Voters can cast ballots.
    Open,
    /// No more ballots; not yet counted.
    Closed,
    /// The authorities agree on the count.
    Tallied,
    /// The result is public.
    Published,
    /// Ended without a result, for a stated reason.
    Cancelled,
}

impl Phase {
    /// The phase that normally follows.
    #[must_use]
    pub const fn next(self) -> Option<Self> {
        match self {
            Self::Draft => Some(Self::Ready),
            Self::Ready => Some(Self::Scheduled),
            Self::Scheduled => Some(Self::Open),
            Self::Open => Some(Self::Closed),
            Self::Closed => Some(Self::Tallied),
            Self::Tallied => Some(Self::Published),
            Self::Published | Self::Cancelled => None,
        }
    }

    /// Whether an election can be cancelled from here: any time before the count is certified.
    #[must_use]
    pub const fn can_cancel(self) -> bool {
        matches!(self, Self::Draft | Self::Ready | Self::Scheduled | Self::Open | Self::Closed)
    }

    /// Whether the phase is terminal: the ledger accepts no more entries for the election.
    #[must_use]
    pub const fn is_finished(self) -> bool {
        matches!(self, Self::Published | Self::Cancelled)
    }
}

impl fmt::Display for Phase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Draft => "draft",
            Self::Ready => "ready",
            Self::Scheduled => "scheduled",
            Self::Open => "open",
            Self::Closed => "closed",
            Self::Tallied => "tallied",
            Self::Published => "published",
            Self::Cancelled => "cancelled",
        })
    }
}
