//! The authorities of one chain of an embedded network.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use async_trait::async_trait;
use voting_core::chains::AddedChain;
use voting_core::crypto::SigningKey;
use voting_core::epoch::Genesis;
use voting_core::ids::PartitionId;
use voting_core::seams::{BallotQueue, Clock, Ledger, NodeName};

use super::{CATCH_UP_TIMEOUT, EmbeddedError, QUEUE_CAPACITY};
use crate::chains::{ChainStarter, MainChain};
use crate::inquiry::Authorities;
use crate::ledger::{MemoryLedger, RedbLedger, file_name};
use crate::node::{NoHooks, Node, NodeConfig, NodeHooks, NodeSeams};
use crate::queue::{DEFAULT_BUCKETS, MemoryQueue, QueueLayout, Share};
use crate::redis::RedisBackends;
use crate::transport::MemoryNetwork;
use crate::view::{Chain, ChainDirectory, NetworkView};

/// What all chains of an embedded network share.
pub(super) struct Common {
    pub(super) genesis: Arc<Genesis>,
    pub(super) keys: Vec<SigningKey>,
    pub(super) data: Option<PathBuf>,
    pub(super) redis: Option<RedisBackends>,
    pub(super) clock: Arc<dyn Clock>,
}

/// A running chain. Its lists are in the order of the genesis.
pub(super) struct LocalChain {
    names: Vec<String>,
    pub(super) nodes: Vec<Node>,
    pub(super) ledgers: Vec<Arc<dyn Ledger>>,
    pub(super) queue: Arc<dyn BallotQueue>,
    pub(super) network: MemoryNetwork,
}

impl LocalChain {
    /// Starts every authority. On an added chain, each needs its own copy of the main chain in `mains`.
    pub(super) async fn start(
        common: &Common,
        partition: PartitionId,
        mains: &[MainChain],
        hooks: impl Fn(usize) -> Arc<dyn NodeHooks>,
    ) -> Result<Self, EmbeddedError> {
        let Common { genesis, keys, data, redis, clock } = common;
        let memory = Arc::new(MemoryQueue::new(QUEUE_CAPACITY, Arc::clone(clock)));
        let layout = QueueLayout { partition, buckets: DEFAULT_BUCKETS, capacity: QUEUE_CAPACITY };
        let queue_for = |share: Option<Share>| -> Arc<dyn BallotQueue> {
            match redis {
                Some(redis) => Arc::new(redis.queue(layout, share)),
                None => Arc::clone(&memory) as _,
            }
        };
        let names: Vec<_> = genesis.epoch.authorities.iter().map(|authority| authority.name.clone()).collect();
        // The chain counts as new if no ledger has a final block.
        let (mut ledgers, mut first_start) = (Vec::new(), true);
        for name in &names {
            let ledger = open_ledger(data.as_deref(), genesis, partition, name)?;
            first_start &= ledger.head().await.map_err(|source| EmbeddedError::Ledger { name: name.clone(), source })?.is_none();
            ledgers.push(ledger);
        }
        let (network, mut nodes) = (MemoryNetwork::new(), Vec::new());
        for (index, (name, key)) in names.iter().zip(keys).enumerate() {
            let seams = NodeSeams {
                ledger: Arc::clone(&ledgers[index]),
                queue: queue_for(Some(Share { index, of: keys.len() })),
                transport: Arc::new(network.join(NodeName(name.clone()))),
                clock: Arc::clone(clock),
                hooks: hooks(index),
            };
            let config = NodeConfig { partition, first_start, ..NodeConfig::new(Arc::clone(genesis), key.clone()) };
            let node = match mains.get(index) {
                None => Node::start(config, seams).await,
                Some(main) => Node::start_added(config, seams, main.clone()).await,
            };
            nodes.push(node.map_err(|source| EmbeddedError::Node { name: name.clone(), source })?);
        }
        Ok(Self { names, nodes, ledgers, queue: queue_for(None), network })
    }

    /// Returns the first authority's view of the chain.
    pub(super) fn view(&self) -> NetworkView {
        let (first, authorities) = (&self.nodes[0], Authorities::Local(self.nodes.iter().map(Node::answers).collect()));
        NetworkView::new(first.members(), first.clock(), authorities, first.replica())
    }

    /// Returns the name of an authority that has stopped by itself.
    pub(super) fn failed(&self) -> Option<&str> {
        self.nodes.iter().zip(&self.names).find_map(|(node, name)| node.is_finished().then_some(name.as_str()))
    }

    /// Stops every authority and closes its ledger. Returns the first error.
    pub(super) async fn shutdown(self) -> Result<(), EmbeddedError> {
        let mut result = Ok(());
        for (node, name) in self.nodes.into_iter().zip(&self.names) {
            let stopped = node.shutdown().await;
            result = result.and(stopped.map_err(|source| EmbeddedError::Node { name: name.clone(), source }));
        }
        for (ledger, name) in self.ledgers.iter().zip(self.names) {
            result = result.and(ledger.close().await.map_err(|source| EmbeddedError::Ledger { name, source }));
        }
        result
    }
}

fn open_ledger(
    data: Option<&Path>,
    genesis: &Genesis,
    partition: PartitionId,
    name: &str,
) -> Result<Arc<dyn Ledger>, EmbeddedError> {
    let Some(dir) = data else { return Ok(Arc::new(MemoryLedger::new())) };
    let opened = RedbLedger::open(dir.join(file_name(name, partition)), genesis.chain_id(partition), name);
    Ok(Arc::new(opened.map_err(|source| EmbeddedError::Ledger { name: name.to_owned(), source })?))
}

/// Starts each added chain, and lists it in the directory.
pub(super) struct AddedChains {
    pub(super) common: Common,
    pub(super) mains: Vec<MainChain>,
    pub(super) directory: ChainDirectory,
}

#[async_trait]
impl ChainStarter for AddedChains {
    type Running = LocalChain;
    type Error = EmbeddedError;

    async fn start(&self, added: AddedChain) -> Result<Option<LocalChain>, EmbeddedError> {
        // After a crash, an authority may still have to fetch the block that added the chain.
        for main in &self.mains {
            let _ = tokio::time::timeout(CATCH_UP_TIMEOUT, main.replica.reached(added.position.height)).await; // else its start fails
        }
        let chain = LocalChain::start(&self.common, added.partition, &self.mains, |_| Arc::new(NoHooks)).await?;
        let (replica, ledger) = (Arc::clone(chain.nodes[0].replica()), Arc::clone(&chain.ledgers[0]));
        self.directory.insert(Chain::new(replica, ledger, Arc::clone(&chain.queue), chain.view()));
        Ok(Some(chain))
    }
}
