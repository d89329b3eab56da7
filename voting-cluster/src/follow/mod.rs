//! The protocol by which a gateway, or any other follower, receives final blocks.
//!
//! ```text
//!  follower ── Follow{from} every half second ──▶ authority (any, in turn)
//!  follower ◀── Blocks as they become final ───── authority
//!           ◀── Status: refusals, and height ──── every authority
//!  follower ── Inquiry, Holding ──────────────── every authority, if somebody waits for an entry
//!  follower ── Inquiry, Height ───────────────── every authority, before a write or a refusal
//! ```
//!
//! A follower trusts certificates of a quorum and nothing else: not the authority that it happens to
//! ask, not the transport. It applies each block to its own state and compares the state root. It runs
//! over any [`voting_core::seams::Transport`].

mod follower;
mod refusals;
mod server;

pub use follower::{Follower, FollowerConfig, FollowerError, FollowerSeams};
pub(crate) use refusals::{RefusedEntries, RefusedEntry};
pub(crate) use server::Server;

use std::time::Duration;

use borsh::{BorshDeserialize, BorshSerialize};
use voting_core::block::FinalizedBlock;
use voting_core::codec::Canonical;
use voting_core::ids::Height;
use voting_core::seams::transport::MAX_MESSAGE_BYTES;

/// How often a follower repeats its request, which reports its height and keeps it registered.
const REQUEST_INTERVAL: Duration = Duration::from_millis(500);
/// The maximum number of blocks sent beyond a follower's confirmed height.
const WINDOW_BLOCKS: u64 = 512;

/// A follower's request.
#[derive(Debug, Clone, Copy, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub(crate) struct Follow {
    /// The first height that is missing.
    pub(crate) from: Height,
}

impl Canonical for Follow {
    const TAG: &'static str = "voting/follow/v1";
    const MAX_BYTES: usize = 8;
}

/// Consecutive final blocks, the last of which has its own certificate. Empty if the follower is up to date.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub(crate) struct Blocks {
    /// Height of the sender's last finalized block.
    pub(crate) head: Height,
    /// The blocks.
    pub(crate) blocks: Vec<FinalizedBlock>,
}

impl Canonical for Blocks {
    const TAG: &'static str = "voting/blocks/v1";
    const MAX_BYTES: usize = MAX_MESSAGE_BYTES;
}
