//! Scheduled events, and their order in the event queue.

use std::cmp::Ordering;
use std::sync::Arc;

use voting_core::ids::{BlockHash, View};

use crate::{Message, TimerId};

/// Something that happens to a node.
#[derive(Debug)]
pub(super) enum Event {
    Deliver {
        /// The machine that sent it.
        from: usize,
        message: Arc<Message>,
    },
    Timer {
        timer: TimerId,
        set: u64,
    },
    Build {
        view: View,
    },
    Validated {
        block: BlockHash,
        valid: bool,
        timely: bool,
    },
    /// An election entry is offered to the mempool.
    Offer {
        entry: u64,
    },
    /// Some entry in the pool is due, or was held for too long.
    ExpirePool,
    /// A write is on disk.
    Written,
    /// A pause ends.
    Awake,
    Restart,
}

#[derive(Debug)]
pub(super) struct Scheduled {
    pub(super) at: u64,
    pub(super) id: u64,
    pub(super) node: usize,
    pub(super) incarnation: u32,
    pub(super) event: Event,
}

impl Ord for Scheduled {
    /// Reversed, so that the max-heap yields the earliest event. Ties go to the one scheduled first.
    fn cmp(&self, other: &Self) -> Ordering {
        (other.at, other.id).cmp(&(self.at, self.id))
    }
}

impl PartialOrd for Scheduled {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for Scheduled {
    fn eq(&self, other: &Self) -> bool {
        self.cmp(other) == Ordering::Equal
    }
}

impl Eq for Scheduled {}
