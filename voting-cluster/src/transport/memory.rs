//! A network inside one process, whose links can be cut.
//!
//! ```text
//!  MemoryTransport a ──send──▶ [inbox of b: bounded] ──receive──▶ MemoryTransport b
//! ```
//!
//! A message over a cut link vanishes without an error, as on a real network.

use std::collections::{BTreeMap, HashSet};
use std::panic::{RefUnwindSafe, UnwindSafe};
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use bytes::Bytes;
use parking_lot::Mutex;
use tokio::sync::oneshot;
use tokio::time::{Instant, sleep_until, timeout_at};
use voting_core::seams::transport::MAX_MESSAGE_BYTES;
use voting_core::seams::{Envelope, MessageKind, NodeName, Transport, TransportError};

use super::MAX_WAIT;

/// The capacity of an inbox in messages. A node that is this far behind catches up from the ledger anyway.
pub const INBOX_MESSAGES: usize = 4_096;

/// An in-process network of [`MemoryTransport`] endpoints. Clones share the network.
#[derive(Debug, Clone)]
pub struct MemoryNetwork {
    inbox_messages: usize,
    switch: Arc<Mutex<Switch>>,
}

#[derive(Debug, Default)]
struct Switch {
    inboxes: BTreeMap<NodeName, Arc<Inbox>>,
    cut: HashSet<(NodeName, NodeName)>,
}

/// The sender of a message may wait until it is taken.
type Inbox = super::inbox::Inbox<oneshot::Sender<()>>;

impl Default for MemoryNetwork {
    fn default() -> Self {
        Self::new()
    }
}

// Callers may use it across `catch_unwind`, which `parking_lot` locks alone would forbid.
impl UnwindSafe for MemoryNetwork {}
impl RefUnwindSafe for MemoryNetwork {}

impl MemoryNetwork {
    /// Creates an empty network.
    #[must_use]
    pub fn new() -> Self {
        Self::with_inboxes(INBOX_MESSAGES)
    }

    /// Creates a network whose inboxes each hold up to `messages` messages.
    #[must_use]
    pub fn with_inboxes(messages: usize) -> Self {
        Self { inbox_messages: messages, switch: Arc::default() }
    }

    /// Creates a node's endpoint. An existing one with that name is closed, as in a restart.
    #[must_use]
    pub fn join(&self, name: NodeName) -> MemoryTransport {
        let inbox = Arc::new(Inbox::new());
        if let Some(former) = self.switch.lock().inboxes.insert(name.clone(), Arc::clone(&inbox)) {
            former.close();
        }
        MemoryTransport { name, network: self.clone(), inbox }
    }

    /// Closes a node's endpoint and discards its inbox, as in a crash.
    pub fn close(&self, name: &NodeName) {
        if let Some(inbox) = self.switch.lock().inboxes.remove(name) {
            inbox.close();
        }
    }

    /// Drops all future messages from one node to another.
    pub fn cut_one_way(&self, from: &NodeName, to: &NodeName) {
        self.switch.lock().cut.insert((from.clone(), to.clone()));
    }

    /// Drops all future messages between two nodes.
    pub fn cut(&self, one: &NodeName, other: &NodeName) {
        self.cut_one_way(one, other);
        self.cut_one_way(other, one);
    }

    /// Cuts a node's links to all nodes that have joined so far.
    pub fn isolate(&self, name: &NodeName) {
        let others: Vec<_> = self.switch.lock().inboxes.keys().filter(|other| *other != name).cloned().collect();
        for other in &others {
            self.cut(name, other);
        }
    }

    /// Restores both directions between two nodes.
    pub fn heal(&self, one: &NodeName, other: &NodeName) {
        let mut switch = self.switch.lock();
        switch.cut.remove(&(one.clone(), other.clone()));
        switch.cut.remove(&(other.clone(), one.clone()));
    }

    /// Restores every link.
    pub fn heal_all(&self) {
        self.switch.lock().cut.clear();
    }
}

/// One node's endpoint in a [`MemoryNetwork`]. Dropping it leaves the network.
#[derive(Debug)]
pub struct MemoryTransport {
    name: NodeName,
    network: MemoryNetwork,
    inbox: Arc<Inbox>,
}

// Callers may use it across `catch_unwind`, which `parking_lot` locks alone would forbid.
impl UnwindSafe for MemoryTransport {}
impl RefUnwindSafe for MemoryTransport {}

impl MemoryTransport {
    fn check(&self, bytes: &Bytes) -> Result<(), TransportError> {
        if self.inbox.is_closed() {
            return Err(TransportError::Closed);
        }
        if bytes.len() > MAX_MESSAGE_BYTES {
            return Err(TransportError::TooLarge { actual: bytes.len() });
        }
        Ok(())
    }

    fn post(
        &self,
        to: &NodeName,
        kind: MessageKind,
        bytes: Bytes,
        taken: Option<oneshot::Sender<()>>,
    ) -> Result<(), TransportError> {
        self.check(&bytes)?;
        let inbox = {
            let switch = self.network.switch.lock();
            let inbox = switch.inboxes.get(to).ok_or_else(|| TransportError::UnknownNode(to.clone()))?;
            if switch.cut.contains(&(self.name.clone(), to.clone())) {
                return Ok(());
            }
            Arc::clone(inbox)
        };
        let envelope = Envelope { from: self.name.clone(), kind, bytes };
        if inbox.put(envelope, taken, self.network.inbox_messages) { Ok(()) } else { Err(TransportError::Full(to.clone())) }
    }
}

#[async_trait]
impl Transport for MemoryTransport {
    fn name(&self) -> &NodeName {
        &self.name
    }

    async fn send(&self, to: &NodeName, kind: MessageKind, bytes: Bytes) -> Result<(), TransportError> {
        self.post(to, kind, bytes, None)
    }

    async fn broadcast(&self, kind: MessageKind, bytes: Bytes) -> Result<(), TransportError> {
        self.check(&bytes)?;
        let others: Vec<_> = self.network.switch.lock().inboxes.keys().filter(|other| **other != self.name).cloned().collect();
        for other in &others {
            let _ = self.post(other, kind, bytes.clone(), None); // best effort: skip a node whose inbox is full
        }
        Ok(())
    }

    async fn send_acknowledged(
        &self,
        to: &NodeName,
        kind: MessageKind,
        bytes: Bytes,
        patience: Duration,
    ) -> Result<(), TransportError> {
        let deadline = Instant::now() + patience.min(MAX_WAIT);
        let (taken, was_taken) = oneshot::channel();
        self.post(to, kind, bytes, Some(taken))?;
        if let Ok(Ok(())) = timeout_at(deadline, was_taken).await {
            return Ok(());
        }
        // As on a real network, only the timeout reveals a lost message.
        sleep_until(deadline).await;
        Err(TransportError::NotAcknowledged { to: to.clone(), after: patience })
    }

    async fn receive(&self) -> Result<Envelope, TransportError> {
        let (envelope, taken) = self.inbox.next().await?;
        if let Some(taken) = taken {
            let _ = taken.send(()); // the sender may have stopped waiting
        }
        Ok(envelope)
    }
}

impl Drop for MemoryTransport {
    fn drop(&mut self) {
        let mut switch = self.network.switch.lock();
        // Do not remove a newer endpoint with the same name.
        if switch.inboxes.get(&self.name).is_some_and(|inbox| Arc::ptr_eq(inbox, &self.inbox)) {
            switch.inboxes.remove(&self.name);
        }
        drop(switch);
        self.inbox.close();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::transport::INBOX_BYTES;

    const PATIENCE: Duration = Duration::from_secs(5);

    fn ends(network: &MemoryNetwork) -> [MemoryTransport; 3] {
        ["a", "b", "c"].map(|name| network.join(name.into()))
    }

    async fn arrives(from: &MemoryTransport, to: &MemoryTransport) -> bool {
        from.send(&to.name, MessageKind::Heartbeat, Bytes::new()).await.unwrap();
        timeout_at(Instant::now() + PATIENCE, to.receive()).await.is_ok()
    }

    #[tokio::test(start_paused = true)]
    async fn cut_links_lose_messages_until_they_are_healed() {
        let network = MemoryNetwork::new();
        let [a, b, c] = ends(&network);
        network.cut_one_way(&a.name, &b.name);
        assert!(!arrives(&a, &b).await && arrives(&b, &a).await && arrives(&a, &c).await);
        let asked = a.send_acknowledged(&b.name, MessageKind::Heartbeat, Bytes::new(), PATIENCE).await;
        assert_eq!(asked, Err(TransportError::NotAcknowledged { to: b.name.clone(), after: PATIENCE }));
        network.cut(&a.name, &b.name);
        assert!(!arrives(&a, &b).await && !arrives(&b, &a).await);
        network.heal(&b.name, &a.name);
        assert!(arrives(&a, &b).await && arrives(&b, &a).await, "what was lost stays lost, what is new arrives");
    }

    #[tokio::test(start_paused = true)]
    async fn an_isolated_node_hears_nobody_and_is_heard_by_nobody() {
        let network = MemoryNetwork::new();
        let [a, b, c] = ends(&network);
        network.isolate(&b.name);
        for other in [&a, &c] {
            assert!(!arrives(other, &b).await && !arrives(&b, other).await);
        }
        assert!(arrives(&a, &c).await);
        network.heal_all();
        assert!(arrives(&a, &b).await && arrives(&b, &c).await);
    }

    #[tokio::test(start_paused = true)]
    async fn a_node_that_joins_again_replaces_its_former_end() {
        let network = MemoryNetwork::new();
        let [a, b, _c] = ends(&network);
        let again = network.join(b.name.clone());
        assert_eq!(b.receive().await, Err(TransportError::Closed));
        drop(b);
        assert!(arrives(&a, &again).await, "the end of the former does not close the latter");
        let name = again.name.clone();
        drop(again);
        assert_eq!(a.send(&name, MessageKind::Heartbeat, Bytes::new()).await, Err(TransportError::UnknownNode(name)));
    }

    #[tokio::test]
    async fn an_inbox_is_bounded_in_bytes_too() {
        let network = MemoryNetwork::new();
        let [a, b, _c] = ends(&network);
        let large = Bytes::from(vec![0; MAX_MESSAGE_BYTES]);
        for _ in 0..INBOX_BYTES / MAX_MESSAGE_BYTES {
            a.send(&b.name, MessageKind::Consensus, large.clone()).await.unwrap();
        }
        assert_eq!(a.send(&b.name, MessageKind::Consensus, large.clone()).await, Err(TransportError::Full(b.name.clone())));
        b.receive().await.unwrap();
        a.send(&b.name, MessageKind::Consensus, large).await.unwrap();
    }
}
