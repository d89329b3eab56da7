//! Nodes that a test starts one by one, so that it can replace any of their seams.

use std::sync::Arc;

use voting_cluster::clock::ClockConfig;
use voting_cluster::embedded::{Identity, QUEUE_CAPACITY};
use voting_cluster::node::NoHooks;
use voting_cluster::queue::MemoryQueue;
use voting_cluster::transport::MemoryNetwork;
use voting_cluster::{EntryStatus, FollowerConfig, Node, NodeConfig, NodeSeams};
use voting_core::entry::Entry;
use voting_core::epoch::Genesis;
use voting_core::ids::PartitionId;
use voting_core::seams::{BallotQueue as _, Clock, Ledger, NodeName};
use voting_core::state::Position;

use super::PATIENCE;

/// What the nodes of one chain share.
pub(crate) struct Wiring {
    pub(crate) links: MemoryNetwork,
    pub(crate) queue: Arc<MemoryQueue>,
    pub(crate) clock: Arc<dyn Clock>,
}

impl Wiring {
    pub(crate) fn new(clock: Arc<dyn Clock>) -> Self {
        Self { links: MemoryNetwork::new(), queue: Arc::new(MemoryQueue::new(QUEUE_CAPACITY, Arc::clone(&clock))), clock }
    }

    /// Connects a node. An earlier one of that name loses its links.
    pub(crate) fn join(&self, name: NodeName, ledger: Arc<dyn Ledger>) -> NodeSeams {
        let transport = Arc::new(self.links.join(name));
        NodeSeams { ledger, queue: self.queue.clone(), transport, clock: Arc::clone(&self.clock), hooks: Arc::new(NoHooks) }
    }

    /// Submits an entry, and waits for the outcome that a node learns.
    pub(crate) async fn submit(&self, node: &Node, entry: &Entry) -> EntryStatus {
        let waiter = node.replica().watch(entry.to_bytes().hash());
        self.queue.submit(entry.to_bytes()).await.unwrap();
        waiter.wait(PATIENCE).await
    }

    /// Submits an entry that must become final.
    pub(crate) async fn record(&self, node: &Node, entry: &Entry) -> Position {
        match self.submit(node, entry).await {
            EntryStatus::Final(position) => position,
            status => panic!("{status:?}: {entry:?}"),
        }
    }
}

/// The name of an authority in a generated [`Identity`].
pub(crate) fn authority(index: usize) -> NodeName {
    NodeName(format!("authority-{index}"))
}

/// The configuration of an authority for its first start.
pub(crate) fn founder(identity: &Identity, index: usize) -> NodeConfig {
    NodeConfig { first_start: true, ..NodeConfig::new(Arc::new(identity.genesis.clone()), identity.authorities[index].clone()) }
}

pub(crate) fn follower_of(genesis: &Genesis) -> FollowerConfig {
    FollowerConfig { genesis: Arc::new(genesis.clone()), partition: PartitionId::MAIN, clock: ClockConfig::default() }
}
