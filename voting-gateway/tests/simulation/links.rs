//! The endpoint of an authority or a gateway that can fall behind.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_trait::async_trait;
use bytes::Bytes;
use tokio::sync::watch;
use tokio::time::{Instant, timeout_at};
use voting_cluster::transport::MemoryTransport;
use voting_core::seams::{Envelope, MessageKind, NodeName, Transport, TransportError};

use super::fate::{Journal, Situation};

/// What is late during a lag. All of it arrives afterwards.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Late {
    Blocks,
    /// Nothing tells the node that it is behind.
    BlocksAndHeartbeats,
    /// An authority's refusal overtakes the entry that it has shared with the others.
    BlocksAndSharedEntries,
}

impl Late {
    pub(super) const ALL: [Self; 3] = [Self::Blocks, Self::BlocksAndHeartbeats, Self::BlocksAndSharedEntries];
}

/// Controls until when a node lags.
pub(super) struct Lag(watch::Sender<(Instant, Late)>);

impl Lag {
    pub(super) fn new() -> Self {
        Self(watch::Sender::new((Instant::now(), Late::Blocks)))
    }

    pub(super) fn begin(&self, length: Duration, late: Late) {
        self.0.send_replace((Instant::now() + length, late));
    }

    pub(super) fn end(&self) {
        self.begin(Duration::ZERO, Late::Blocks);
    }

    pub(super) fn is_on(&self) -> bool {
        self.late().is_some()
    }

    fn late(&self) -> Option<Late> {
        let (until, late) = *self.0.borrow();
        (Instant::now() < until).then_some(late)
    }

    async fn ended(&self) {
        let mut changes = self.0.subscribe();
        while self.is_on() {
            let (until, _) = *changes.borrow_and_update();
            drop(timeout_at(until, changes.changed()).await);
        }
    }

    fn delays_arrival(&self, kind: MessageKind) -> bool {
        match kind {
            MessageKind::Consensus | MessageKind::Blocks => self.is_on(),
            MessageKind::Heartbeat => self.late() == Some(Late::BlocksAndHeartbeats),
            _ => false,
        }
    }
}

pub(super) struct Link {
    inner: Arc<MemoryTransport>,
    lag: Arc<Lag>,
    delayed: Mutex<VecDeque<Envelope>>,
    journal: Arc<Journal>,
}

impl Link {
    pub(super) fn new(inner: MemoryTransport, lag: &Arc<Lag>, journal: &Arc<Journal>) -> Self {
        Self { inner: Arc::new(inner), lag: Arc::clone(lag), delayed: Mutex::default(), journal: Arc::clone(journal) }
    }
}

#[async_trait]
impl Transport for Link {
    fn name(&self) -> &NodeName {
        self.inner.name()
    }

    async fn send(&self, to: &NodeName, kind: MessageKind, bytes: Bytes) -> Result<(), TransportError> {
        self.inner.send(to, kind, bytes).await
    }

    async fn broadcast(&self, kind: MessageKind, bytes: Bytes) -> Result<(), TransportError> {
        if kind == MessageKind::Entries && self.lag.late() == Some(Late::BlocksAndSharedEntries) {
            self.journal.note(Situation::EntryWasSharedLate, true);
            let (inner, lag) = (Arc::clone(&self.inner), Arc::clone(&self.lag));
            tokio::spawn(async move {
                lag.ended().await;
                inner.broadcast(kind, bytes).await
            });
            return Ok(());
        }
        if kind == MessageKind::Status {
            self.journal.note(Situation::AuthorityRefusedEntry, true);
            self.journal.write(&format!("    {} refuses an entry", self.name()));
        }
        self.inner.broadcast(kind, bytes).await
    }

    async fn send_acknowledged(
        &self,
        to: &NodeName,
        kind: MessageKind,
        bytes: Bytes,
        wait: Duration,
    ) -> Result<(), TransportError> {
        self.inner.send_acknowledged(to, kind, bytes, wait).await
    }

    async fn receive(&self) -> Result<Envelope, TransportError> {
        loop {
            let is_holding = !self.delayed.lock().unwrap().is_empty();
            let envelope = tokio::select! {
                biased;
                () = self.lag.ended(), if is_holding => return Ok(self.delayed.lock().unwrap().pop_front().unwrap()),
                received = self.inner.receive() => received?,
            };
            if !self.lag.delays_arrival(envelope.kind) {
                return Ok(envelope);
            }
            self.delayed.lock().unwrap().push_back(envelope);
        }
    }
}
