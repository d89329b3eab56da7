//! The actions that the engine asks its host to perform.

use std::sync::Arc;
use std::time::Duration;

use voting_core::block::{Block, FinalizedBlock, Parent};
use voting_core::certificate::Certificate;
use voting_core::ids::{AuthorityIndex, Height, View};
use voting_core::seams::JournalRecord;

use crate::evidence::Evidence;
use crate::input::TimerId;
use crate::message::Message;

/// An action for the host.
///
/// The host first makes every [`Output::Persist`] of a step durable, then carries out the rest in
/// order. It may merge the records of several steps into one write, as long as nothing of those steps
/// is sent before it has returned. A failed write ends the process.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Output {
    /// Append to the journal, durably, before anything of this step is sent.
    Persist(JournalRecord),
    /// Journal records of lower views are not needed any more.
    Prune {
        /// The lowest view whose records are kept.
        below: View,
    },
    /// Send to one authority.
    Send {
        /// The recipient.
        to: AuthorityIndex,
        /// The message.
        message: Message,
    },
    /// Send to all other authorities.
    Broadcast(Message),
    /// Build a block on a parent whose state the host holds. This cancels any request for an earlier view.
    ///
    /// A host without entries should give the parent time to become final. Otherwise each empty block needs another.
    /// If the engine has no use for an empty block any more, it may repeat the request once.
    Build {
        /// The view to propose in.
        view: View,
        /// The block to build on.
        parent: Parent,
        /// Whether the block must be empty, because too many blocks are waiting for finality.
        empty: bool,
    },
    /// Check a block whose parent's state the host holds, and keep the state after it.
    Validate {
        /// The block.
        block: Arc<Block>,
    },
    /// Start or restart a timer.
    SetTimer {
        /// The timer.
        timer: TimerId,
        /// The time until it expires.
        after: Duration,
    },
    /// Stop a timer.
    CancelTimer {
        /// The timer.
        timer: TimerId,
    },
    /// A block is final. In order of height, without gaps, each height once per process. The host may
    /// never have been asked to validate it; if it then turns out invalid, the host stops.
    Commit(FinalizedBlock),
    /// Read finalized blocks from the ledger and send them to an authority that lacks them.
    ReadBlocks {
        /// The recipient.
        to: AuthorityIndex,
        /// The first height wanted.
        from: Height,
    },
    /// An authority contradicted itself.
    Evidence(Evidence),
    /// A quorum finalized a block that conflicts with the local ledger, so more authorities lie than the quorum tolerates. The
    /// host stops, and stores the certificate as evidence.
    Conflict(Certificate),
}

impl Output {
    /// Returns the sort key that orders the outputs of one step.
    pub(crate) const fn rank(&self) -> u8 {
        match self {
            Self::Persist(_) | Self::Prune { .. } => 0,
            Self::Send { .. } | Self::Broadcast(_) => 1,
            Self::Build { .. }
            | Self::Validate { .. }
            | Self::SetTimer { .. }
            | Self::CancelTimer { .. }
            | Self::ReadBlocks { .. }
            | Self::Evidence(_)
            | Self::Conflict(_) => 2,
            Self::Commit(_) => 3,
        }
    }
}
