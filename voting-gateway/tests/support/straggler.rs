//! A network in which one authority falls behind, and is the first to judge each opening of a vote.

use std::collections::HashSet;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_trait::async_trait;
use bytes::Bytes;
use voting_cluster::clock::SystemClock;
use voting_cluster::queue::MemoryQueue;
use voting_cluster::transport::{MemoryNetwork, MemoryTransport};
use voting_cluster::{Embedded, EmbeddedConfig, EmbeddedSeams};
use voting_core::codec::Canonical as _;
use voting_core::entry::{Act, Entry, EntryBytes};
use voting_core::epoch::LeaderPolicy;
use voting_core::ids::{EntryHash, Height, PartitionId};
use voting_core::seams::{
    BallotQueue, Delivery, DeliveryAt, Envelope, MessageKind, NodeName, QueueDepth, QueueError, SubmitOutcome, Transport,
    TransportError,
};

const INDEX: usize = 3;
const NAME: &str = "authority-3";

/// Controls the authority that falls behind.
#[derive(Default)]
pub(crate) struct Straggler {
    is_behind: AtomicBool,
    /// Whether openings come without heights, as from gateways up to 0.1.2. The authority then refuses what it should leave to the others.
    pub(crate) gets_no_heights: AtomicBool,
    /// Whether the entries that it then shares are lost. Otherwise they leave right after its refusal.
    pub(crate) loses_entries: AtomicBool,
    /// How often it has told the gateways of refusals.
    pub(crate) refusals: AtomicUsize,
}

impl Straggler {
    /// Starts a network whose authorities talk over `links`.
    pub(crate) async fn start(links: &MemoryNetwork) -> (Embedded, Arc<Self>) {
        let straggler = Arc::new(Self::default());
        let (links, control, of_queue) = (links.clone(), Arc::clone(&straggler), Arc::clone(&straggler));
        let mut seams = EmbeddedSeams::default();
        seams.queue = Some(Arc::new(move |_: PartitionId| -> Arc<dyn BallotQueue> {
            let queue = || MemoryQueue::new(100, Arc::new(SystemClock::new()));
            Arc::new(Split { others: queue(), own: queue(), openings: Mutex::default(), control: Arc::clone(&of_queue) })
        }));
        seams.transport = Some(Arc::new(move |_: PartitionId, name: NodeName| -> Arc<dyn Transport> {
            if name.0 != NAME {
                return Arc::new(links.join(name));
            }
            Arc::new(Link { inner: links.join(name), control: Arc::clone(&control), unsent: Mutex::default() })
        }));
        // The others would have to wait out each of its turns as leader.
        let config = EmbeddedConfig { leader: LeaderPolicy::Fixed, ..EmbeddedConfig::default() };
        (Embedded::start_on(config, seams).await.unwrap(), straggler)
    }

    /// Lets the authority reach `height`, and keeps all later blocks from it. It still hears heartbeats, so it takes entries.
    pub(crate) async fn stop_at(&self, network: &Embedded, height: Height) {
        network.nodes()[INDEX].replica().reached(height).await;
        self.is_behind.store(true, Ordering::SeqCst);
    }
}

/// The straggler's endpoint.
struct Link {
    inner: MemoryTransport,
    control: Arc<Straggler>,
    unsent: Mutex<Option<Bytes>>,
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
        match kind {
            MessageKind::Entries if self.control.gets_no_heights.load(Ordering::SeqCst) => {
                *self.unsent.lock().unwrap() = Some(bytes);
                Ok(())
            }
            MessageKind::Status => {
                self.control.refusals.fetch_add(1, Ordering::SeqCst);
                let unsent = self.unsent.lock().unwrap().take().filter(|_| !self.control.loses_entries.load(Ordering::SeqCst));
                self.inner.broadcast(kind, bytes).await?;
                match unsent {
                    Some(entries) => self.inner.broadcast(MessageKind::Entries, entries).await,
                    None => Ok(()),
                }
            }
            _ => self.inner.broadcast(kind, bytes).await,
        }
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
            let is_harmless = matches!(envelope.kind, MessageKind::Heartbeat | MessageKind::Clock);
            if is_harmless || !self.control.is_behind.load(Ordering::SeqCst) {
                return Ok(envelope);
            }
        }
    }
}

/// A queue that hands the straggler each opening of a vote when it is first submitted, and the others all the rest.
struct Split {
    others: MemoryQueue,
    own: MemoryQueue,
    openings: Mutex<HashSet<EntryHash>>,
    control: Arc<Straggler>,
}

impl Split {
    fn of(&self, consumer: &str) -> &MemoryQueue {
        if consumer == NAME { &self.own } else { &self.others }
    }
}

#[async_trait]
impl BallotQueue for Split {
    async fn submit(&self, entry: EntryBytes) -> Result<SubmitOutcome, QueueError> {
        self.submit_at(entry, Height(0)).await
    }

    async fn submit_at(&self, entry: EntryBytes, height: Height) -> Result<SubmitOutcome, QueueError> {
        let opens = matches!(
            Entry::from_canonical(entry.as_slice()),
            Ok(Entry::Act(signed)) if matches!(signed.content.act, Act::OpenVote { .. })
        );
        let height = if opens && self.control.gets_no_heights.load(Ordering::SeqCst) { Height(0) } else { height };
        let is_first = opens && self.openings.lock().unwrap().insert(entry.hash());
        // Like any queue, this one takes an entry again only after it has been acknowledged.
        let own = self.own.depth().await?;
        let is_listed = opens && own.waiting + own.taken > 0;
        let queue = if is_first || is_listed { &self.own } else { &self.others };
        queue.submit_at(entry, height).await
    }

    async fn take(&self, consumer: &str, max: usize, wait: Duration) -> Result<Vec<Delivery>, QueueError> {
        self.of(consumer).take(consumer, max, wait).await
    }

    async fn acknowledge(&self, hashes: &[EntryHash]) -> Result<(), QueueError> {
        self.others.acknowledge(hashes).await?;
        self.own.acknowledge(hashes).await
    }

    async fn reclaim(&self, consumer: &str, max: usize, idle: Duration) -> Result<Vec<Delivery>, QueueError> {
        self.of(consumer).reclaim(consumer, max, idle).await
    }

    async fn take_with_heights(&self, consumer: &str, max: usize, wait: Duration) -> Result<Vec<DeliveryAt>, QueueError> {
        self.of(consumer).take_with_heights(consumer, max, wait).await
    }

    async fn reclaim_with_heights(&self, consumer: &str, max: usize, idle: Duration) -> Result<Vec<DeliveryAt>, QueueError> {
        self.of(consumer).reclaim_with_heights(consumer, max, idle).await
    }

    async fn depth(&self) -> Result<QueueDepth, QueueError> {
        self.others.depth().await
    }
}
