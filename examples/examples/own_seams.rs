//! Plugs a store, a transport and a clock of its own into a server, and holds an election on them.
//!
//! `own_store.rs` writes a store from nothing, and shows how to check a backend with its conformance suite.
#![allow(clippy::print_stdout, reason = "an example shows what it does")]

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use async_trait::async_trait;
use bytes::Bytes;
use parking_lot::Mutex;
use tokio::sync::{mpsc, oneshot};
use voting_client::{Choice, Draft, Outcome, Question};
use voting_cluster::store::MemoryStore;
use voting_core::Timestamp;
use voting_core::ids::PartitionId;
use voting_core::seams::{
    Clock, ClockReading, Envelope, KeyClass, MessageKind, NodeName, Op, Store, StoreError, StoreKey, Transport, TransportError,
    Versioned,
};
use voting_gateway::Server;

#[tokio::main]
async fn main() -> anyhow::Result<()> {
    let clock = Arc::new(RehearsalClock { begins: "2040-05-01T18:00:00Z".parse()?, started: Instant::now() });
    let store = Arc::new(CountingStore { values: MemoryStore::new(clock.clone()), writes: AtomicU64::new(0) });
    let switch = Arc::new(Switch::default());
    let joining = Arc::clone(&switch);
    let server = Server::builder().clock(clock).store(store.clone()).transport(move |chain, name| joining.join(chain, name));
    let server = server.start().await?;

    let draft = Draft::new("Rehearsal").question(Question::choose_one("Chair", ["Ada", "Bob"])).open_ballots();
    let election = server.office().create(draft).await?;
    election.enrol(["ann@example.org"]).await?;
    election.open().await?;
    for invitation in election.invitations().await? {
        match server.voter(invitation).await?.vote([Choice::one("Bob")]).await? {
            Outcome::Recorded(vote) | Outcome::Replaced(vote) => println!("recorded at {}", vote.recorded.timestamp),
            Outcome::AlreadyVoted(_) => println!("an earlier ballot counts"),
        }
    }
    election.close().await?;
    println!("elected: {}", election.result().await?.contests[0].options[0].name);

    println!("writes to the store: {}", store.writes.load(Ordering::Relaxed));
    println!("messages between authorities: {}", switch.delivered.load(Ordering::Relaxed));
    Ok(server.shutdown().await?)
}

/// Runs at the usual speed, but from a chosen moment.
struct RehearsalClock {
    begins: Timestamp,
    started: Instant,
}

impl Clock for RehearsalClock {
    fn read(&self) -> ClockReading {
        ClockReading { now: self.begins.saturating_add(self.monotonic()), error_bound: Duration::ZERO }
    }

    fn monotonic(&self) -> Duration {
        self.started.elapsed()
    }
}

/// Counts the writes to another store.
struct CountingStore {
    values: MemoryStore,
    writes: AtomicU64,
}

#[async_trait]
impl Store for CountingStore {
    async fn get(&self, key: &StoreKey) -> Result<Option<Versioned>, StoreError> {
        self.values.get(key).await
    }

    async fn batch(&self, ops: Vec<Op>) -> Result<(), StoreError> {
        self.writes.fetch_add(1, Ordering::Relaxed);
        self.values.batch(ops).await
    }

    async fn list(
        &self,
        tag: &str,
        class: KeyClass,
        prefix: &str,
        after: Option<&str>,
        limit: usize,
    ) -> Result<Vec<(StoreKey, Versioned)>, StoreError> {
        self.values.list(tag, class, prefix, after, limit).await
    }
}

/// A message, and the channel on which its receiver says that it has taken it.
type Message = (Envelope, oneshot::Sender<()>);

/// Connects the authorities of each chain by channels.
#[derive(Default)]
struct Switch {
    inboxes: Mutex<BTreeMap<(PartitionId, NodeName), mpsc::Sender<Message>>>,
    delivered: AtomicU64,
}

impl Switch {
    fn join(self: &Arc<Self>, chain: PartitionId, name: NodeName) -> Arc<dyn Transport> {
        let (sender, inbox) = mpsc::channel(1_024);
        self.inboxes.lock().insert((chain, name.clone()), sender);
        Arc::new(Port { switch: Arc::clone(self), chain, name, inbox: inbox.into() })
    }
}

/// One authority's connection to the switch.
struct Port {
    switch: Arc<Switch>,
    chain: PartitionId,
    name: NodeName,
    inbox: tokio::sync::Mutex<mpsc::Receiver<Message>>,
}

impl Port {
    fn deliver(&self, to: &NodeName, kind: MessageKind, bytes: Bytes) -> Result<oneshot::Receiver<()>, TransportError> {
        let inbox = self.switch.inboxes.lock().get(&(self.chain, to.clone())).cloned();
        let inbox = inbox.ok_or_else(|| TransportError::UnknownNode(to.clone()))?;
        let (taken, acknowledged) = oneshot::channel();
        inbox.try_send((Envelope { from: self.name.clone(), kind, bytes }, taken)).map_err(|_| TransportError::Full(to.clone()))?;
        Ok(acknowledged)
    }
}

#[async_trait]
impl Transport for Port {
    fn name(&self) -> &NodeName {
        &self.name
    }

    async fn send(&self, to: &NodeName, kind: MessageKind, bytes: Bytes) -> Result<(), TransportError> {
        self.deliver(to, kind, bytes).map(drop)
    }

    async fn broadcast(&self, kind: MessageKind, bytes: Bytes) -> Result<(), TransportError> {
        let all: Vec<_> = self.switch.inboxes.lock().keys().cloned().collect();
        for (_, to) in all.iter().filter(|(chain, name)| *chain == self.chain && *name != self.name) {
            let _ = self.deliver(to, kind, bytes.clone()); // a full inbox must not affect the others
        }
        Ok(())
    }

    async fn send_acknowledged(
        &self,
        to: &NodeName,
        kind: MessageKind,
        bytes: Bytes,
        after: Duration,
    ) -> Result<(), TransportError> {
        match tokio::time::timeout(after, self.deliver(to, kind, bytes)?).await {
            Ok(Ok(())) => Ok(()),
            _ => Err(TransportError::NotAcknowledged { to: to.clone(), after }),
        }
    }

    async fn receive(&self) -> Result<Envelope, TransportError> {
        let (envelope, taken) = self.inbox.lock().await.recv().await.ok_or(TransportError::Closed)?;
        let _ = taken.send(()); // most senders do not wait for this
        self.switch.delivered.fetch_add(1, Ordering::Relaxed);
        Ok(envelope)
    }
}
