//! The messages between connections and the hub.

use std::sync::{Arc, OnceLock};

use serde_json::Value;
use tokio::sync::{mpsc, oneshot};
use voting_api::Scale;
use voting_core::ids::BallotHash;
use voting_core::state::Position;

use super::channel::Channel;
use super::frame::LiveError;
use crate::access::viewer::Viewer;

/// A client of this gateway.
pub(super) type ClientId = u64;

/// A message to the hub.
pub(super) enum Command {
    Enter {
        viewer: Viewer,
        outbox: Outbox,
        reply: oneshot::Sender<ClientId>,
    },
    Subscribe {
        client: ClientId,
        channel: Channel,
        /// The snapshot, for a channel that does not derive from the ledger.
        polled: Option<Value>,
        /// The scale of the election's roll, for its results. It may be in the store, for which the hub must not wait.
        scale: Option<Scale>,
        reply: oneshot::Sender<Result<Subscription, LiveError>>,
    },
    Unsubscribe {
        client: ClientId,
        channel: Channel,
    },
    Leave {
        client: ClientId,
    },
    /// The set of drafts that the client may see has changed.
    Relist {
        client: ClientId,
    },
    /// The client's person was found on other rolls than before.
    Identify {
        client: ClientId,
        viewer: Viewer,
    },
    /// A new network status.
    Network(Value),
    /// The progress of pending ballots.
    Ballots(Vec<(BallotHash, Value)>),
}

/// The start of a subscription. The hub sends all frames after `position`.
#[derive(Debug)]
pub(super) struct Subscription {
    pub(super) position: Position,
    pub(super) snapshot: Value,
}

/// A client's frame queue, and the cell in which the hub stores its reason for disconnecting.
#[derive(Debug)]
pub(super) struct Outbox {
    pub(super) frames: mpsc::Sender<Arc<str>>,
    pub(super) disconnect_reason: Arc<OnceLock<DisconnectReason>>,
}

/// The reason why the hub disconnects a client.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum DisconnectReason {
    /// The client's queue is full.
    Slow,
    /// The gateway stops.
    Stopping,
}
