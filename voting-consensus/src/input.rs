//! The events that the host passes to the engine.

use std::sync::Arc;

use voting_core::block::Block;
use voting_core::ids::{AuthorityIndex, BlockHash, View};

use crate::message::Message;

/// A timer that the engine asked for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum TimerId {
    /// Limits the wait for the current view's proposal.
    Leader,
    /// Limits the duration of the current view.
    View,
    /// Limits the wait for requested blocks.
    CatchUp,
    /// Ticks periodically, so that the engine can resend messages when finality stalls.
    Standstill,
}

/// An event for [`crate::Engine::handle`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Input {
    /// The host is ready. Pass this once, before any other input.
    Start,
    /// A message arrived.
    Message {
        /// The address for responses. The engine does not trust it as proof of authorship.
        from: AuthorityIndex,
        /// The message, decoded from canonical bytes.
        message: Message,
    },
    /// The response to [`crate::Output::Build`]. The host holds the state after the block.
    Built {
        /// The view of the request.
        view: View,
        /// The block.
        block: Arc<Block>,
    },
    /// The host cannot build a block, so the engine votes to skip the view.
    BuildFailed {
        /// The view of the request.
        view: View,
    },
    /// The response to [`crate::Output::Validate`].
    Validated {
        /// The block's hash.
        block: BlockHash,
        /// Whether the block is valid. All honest authorities must reach the same result.
        valid: bool,
        /// Whether the block's time is close enough to the local clock. Authorities may differ on this: it only decides whether
        /// this one votes Notarize or Skip.
        timely: bool,
    },
    /// A timer expired.
    Timer(TimerId),
    /// Whether the host has an entry that a block built now could contain.
    WorkAvailable(bool),
}
