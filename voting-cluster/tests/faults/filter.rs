//! A transport that lets a test watch messages and drop some of those that arrive.

use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use bytes::Bytes;
use voting_cluster::transport::MemoryTransport;
use voting_core::seams::{Envelope, MessageKind, NodeName, Transport, TransportError};

use super::Cluster;

pub(super) trait Filter: Send + Sync {
    /// Whether the node gets this message.
    fn passes(&self, arrived: &Envelope) -> bool;

    /// Called for each [`Transport::send`] of the node.
    fn on_send(&self, _kind: MessageKind, _bytes: &[u8]) {}
}

impl Cluster {
    pub(super) async fn restart_filtered(&mut self, index: usize, filter: Arc<dyn Filter>) {
        self.stop(index).await;
        let transport = Filtered { inner: self.network.join(self.name(index)), filter };
        self.start_node_on(index, Arc::clone(&self.clock), Arc::new(transport)).await;
    }
}

struct Filtered {
    inner: MemoryTransport,
    filter: Arc<dyn Filter>,
}

#[async_trait]
impl Transport for Filtered {
    fn name(&self) -> &NodeName {
        self.inner.name()
    }

    async fn send(&self, to: &NodeName, kind: MessageKind, bytes: Bytes) -> Result<(), TransportError> {
        self.filter.on_send(kind, &bytes);
        self.inner.send(to, kind, bytes).await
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
        loop {
            let envelope = self.inner.receive().await?;
            if self.filter.passes(&envelope) {
                return Ok(envelope);
            }
        }
    }
}
