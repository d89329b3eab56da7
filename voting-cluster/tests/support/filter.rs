//! A transport that lets a test watch and delay messages, and drop some of those that arrive.

use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use bytes::Bytes;
use voting_core::seams::{Envelope, MessageKind, NodeName, Transport, TransportError};

#[async_trait]
pub(crate) trait Filter: Send + Sync {
    /// Whether the node gets this message.
    fn passes(&self, _arrived: &Envelope) -> bool {
        true
    }

    /// Called for each [`Transport::send`] of the node.
    fn on_send(&self, _kind: MessageKind, _bytes: &[u8]) {}

    /// Holds up the sender once its message has left.
    async fn after_send(&self) {}

    /// Holds up the receiver before it takes a message.
    async fn before_receive(&self) {}
}

pub(crate) struct Filtered {
    pub(crate) inner: Arc<dyn Transport>,
    pub(crate) filter: Arc<dyn Filter>,
}

#[async_trait]
impl Transport for Filtered {
    fn name(&self) -> &NodeName {
        self.inner.name()
    }

    async fn send(&self, to: &NodeName, kind: MessageKind, bytes: Bytes) -> Result<(), TransportError> {
        self.filter.on_send(kind, &bytes);
        let sent = self.inner.send(to, kind, bytes).await;
        self.filter.after_send().await;
        sent
    }

    async fn broadcast(&self, kind: MessageKind, bytes: Bytes) -> Result<(), TransportError> {
        self.inner.broadcast(kind, bytes).await
    }

    async fn send_acknowledged(
        &self,
        to: &NodeName,
        kind: MessageKind,
        bytes: Bytes,
        timeout: Duration,
    ) -> Result<(), TransportError> {
        self.inner.send_acknowledged(to, kind, bytes, timeout).await
    }

    async fn receive(&self) -> Result<Envelope, TransportError> {
        self.filter.before_receive().await;
        loop {
            let envelope = self.inner.receive().await?;
            if self.filter.passes(&envelope) {
                return Ok(envelope);
            }
        }
    }
}
