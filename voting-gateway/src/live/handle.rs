//! The part of live updates that the gateway's state holds.

use std::sync::Arc;

use parking_lot::Mutex;
use tokio::sync::{mpsc, watch};

use super::command::Command;
use crate::server::slots::SlotPool;

/// A gateway's live updates; the hub starts with the first socket.
pub(crate) struct Live {
    pub(super) hub: Mutex<Option<mpsc::Sender<Command>>>,
    pub(super) stop: watch::Sender<bool>,
    pub(super) sockets: Arc<SlotPool>,
    /// Whether its sockets count in the metrics of the process.
    pub(super) is_metered: bool,
}

impl Live {
    pub(crate) fn new(max: usize, max_per_address: usize, is_metered: bool) -> Self {
        Self {
            hub: Mutex::default(),
            stop: watch::Sender::new(false),
            sockets: SlotPool::with_gauge(is_metered.then_some("live_sockets"), max, max_per_address),
            is_metered,
        }
    }

    /// Returns once the gateway shuts down, so that requests that wait for news do not hold it up.
    pub(crate) async fn stopping(&self) {
        let _ = self.stop.subscribe().wait_for(|stops| *stops).await; // the sender is ours
    }

    /// Disconnects every client and waits until all sockets are closed.
    pub(crate) async fn stop(&self) {
        self.stop.send_replace(true);
        let _ = self.sockets.in_use().wait_for(|open| *open == 0).await; // the sender is ours
    }
}
