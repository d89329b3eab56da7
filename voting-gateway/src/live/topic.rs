//! The subscribers and the pending changes of one channel.

use std::collections::{BTreeMap, HashSet};
use std::time::Duration;

use serde_json::Value;
use tokio::time::Instant;
use voting_core::ids::ElectionId;
use voting_core::state::Position;
use voting_core::time::Timestamp;
use voting_gateway_ledger::ledger::events::BallotEvent;

use super::command::ClientId;

/// Changes within this interval are sent together.
pub(super) const COALESCE_INTERVAL: Duration = Duration::from_millis(250);

/// A channel that has subscribers.
#[derive(Debug)]
pub(super) struct Topic {
    pub(super) subscribers: HashSet<ClientId>,
    /// Everything up to here has been sent.
    pub(super) sent: Position,
    /// When the last coalesced frame was sent.
    last: Option<Instant>,
    pub(super) pending: Pending,
    /// The last progress sent on a ballot's channel.
    pub(super) last_progress: Option<Value>,
}

/// Changes that wait for the next frame.
#[derive(Debug, Default)]
pub(super) struct Pending {
    /// Elections whose figures have changed, with the position of the last change.
    pub(super) figures: BTreeMap<ElectionId, Position>,
    /// New ballots.
    pub(super) ballots: Vec<(Position, BallotEvent)>,
    /// New keys of voters.
    pub(super) certified: Option<CertifiedKeys>,
    /// A new block.
    pub(super) block: bool,
}

/// How many keys were certified, and where and when the last one was.
#[derive(Debug, Clone, Copy)]
pub(super) struct CertifiedKeys {
    pub(super) count: usize,
    pub(super) position: Position,
    pub(super) at: Timestamp,
}

impl Pending {
    fn is_empty(&self) -> bool {
        self.figures.is_empty() && self.ballots.is_empty() && self.certified.is_none() && !self.block
    }
}

impl Topic {
    /// Creates a topic that is up to date at `from`.
    pub(super) fn new(from: Position, last_progress: Option<Value>) -> Self {
        Self { subscribers: HashSet::new(), sent: from, last: None, pending: Pending::default(), last_progress }
    }

    /// When the next coalesced frame is due; `None` if there is nothing to send.
    pub(super) fn due(&self, now: Instant) -> Option<Instant> {
        if self.pending.is_empty() {
            return None;
        }
        Some(self.last.map_or(now, |last| last + COALESCE_INTERVAL))
    }

    /// Takes the pending changes and starts a new interval.
    pub(super) fn take(&mut self, now: Instant) -> Pending {
        self.last = Some(now);
        std::mem::take(&mut self.pending)
    }
}
