//! The authorities of one chain of an embedded network.

use std::collections::{BTreeMap, VecDeque};
use std::path::PathBuf;
use std::sync::Arc;

use async_trait::async_trait;
use tracing::warn;
use voting_core::chains::AddedChain;
use voting_core::crypto::SigningKey;
use voting_core::epoch::Genesis;
use voting_core::ids::PartitionId;
use voting_core::seams::{BallotQueue, Clock, Ledger, LedgerError, NodeName};

use super::beginnings::Beginnings;
use super::ledgers::ChainLedgers;
use super::rejoin::{abstains, rejoin};
use super::seams::{QueueFactory, TransportFactory};
use super::{CATCH_UP_TIMEOUT, EmbeddedError, QUEUE_CAPACITY};
use crate::chains::{ChainStarter, MainChain};
use crate::inquiry::Authorities;
use crate::node::{NoHooks, Node, NodeConfig, NodeError, NodeHooks, NodeSeams};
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
    pub(super) queue: Option<QueueFactory>,
    pub(super) transport: Option<TransportFactory>,
    pub(super) beginnings: Beginnings,
}

impl Common {
    pub(super) async fn open_ledgers(&self, partition: PartitionId) -> Result<ChainLedgers, EmbeddedError> {
        ChainLedgers::open(self.data.as_deref(), &self.genesis, partition, self.beginnings.may_begin(partition)).await
    }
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
    ///
    /// The longest ledger that can be replayed gives the others the blocks that they lack. So the first authority, from which a
    /// gateway reads, never starts behind.
    pub(super) async fn start(
        common: &Common,
        mut ledgers: ChainLedgers,
        mains: &[MainChain],
        hooks: impl Fn(usize) -> Arc<dyn NodeHooks>,
    ) -> Result<Self, EmbeddedError> {
        let (Common { genesis, keys, redis, clock, queue, transport, .. }, partition) = (common, ledgers.partition());
        let shared = match queue {
            Some(own) => own(partition),
            None => Arc::new(MemoryQueue::new(QUEUE_CAPACITY, Arc::clone(clock))),
        };
        let layout = QueueLayout { partition, buckets: DEFAULT_BUCKETS, capacity: QUEUE_CAPACITY };
        let queue_for = |share: Option<Share>| -> Arc<dyn BallotQueue> {
            match redis {
                Some(redis) if queue.is_none() => Arc::new(redis.queue(layout, share)),
                _ => Arc::clone(&shared),
            }
        };
        let names: Vec<_> = genesis.epoch.authorities.iter().map(|authority| authority.name.clone()).collect();
        let network = MemoryNetwork::new();
        let start_node = |index: usize, ledger: Arc<dyn Ledger>, sibling: Option<&Node>| {
            let name = NodeName(names[index].clone());
            let seams = NodeSeams {
                ledger,
                queue: queue_for(Some(Share { index, of: keys.len() })),
                transport: match transport {
                    Some(own) => own(partition, name),
                    None => Arc::new(network.join(name)),
                },
                clock: Arc::clone(clock),
                hooks: hooks(index),
            };
            let config = NodeConfig { partition, ..NodeConfig::new(Arc::clone(genesis), keys[index].clone()) };
            Node::start_sharing(config, seams, mains.get(index).cloned(), sibling.map(Node::shared_work))
        };
        let (mut waiting, mut started, mut longest) =
            (VecDeque::from(ledgers.by_length()), BTreeMap::new(), None::<Arc<dyn Ledger>>);
        while let Some(index) = waiting.pop_front() {
            let ledger = ledgers.bring_up(index, longest.as_deref()).await?;
            let starting = start_node(index, Arc::clone(&ledger), started.values().next().map(|(node, _)| node));
            match starting.await {
                Ok(node) => {
                    longest.get_or_insert_with(|| Arc::clone(&ledger));
                    started.insert(index, (node, ledger));
                }
                // Last, so that nothing is set aside before a quorum has shown that the fault is not in this program.
                Err(fault) if is_damage(&fault) && ledgers.give_up(index, &fault).await => waiting.push_back(index),
                Err(source) => return Err(EmbeddedError::Node { name: names[index].clone(), source }),
            }
        }
        let (nodes, running) = started.into_values().unzip();
        let chain = Self { names, nodes, ledgers: running, queue: queue_for(None), network };
        if chain.nodes.iter().any(abstains) && !rejoin(&chain.nodes, CATCH_UP_TIMEOUT).await {
            let silent = chain.nodes.iter().zip(&chain.names).filter(|(node, _)| abstains(node));
            let faults: Vec<_> = silent.map(|(_, name)| format!("{name} has lost its journal, and cannot vote yet")).collect();
            if chain.nodes.len() - faults.len() < usize::from(genesis.epoch.quorum) {
                let _ = chain.shutdown().await; // frees its files; the refusal matters
                return Err(ledgers.refusal_for(faults));
            }
            warn!(?faults, "an authority whose ledger was rebuilt is still catching up");
        }
        Ok(chain)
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

/// Whether an authority failed to start because of what its ledger holds.
const fn is_damage(error: &NodeError) -> bool {
    matches!(error, NodeError::Ledger(LedgerError::Damaged(_)) | NodeError::Journal(_))
}

pub(super) fn no_hooks(_authority: usize) -> Arc<dyn NodeHooks> {
    Arc::new(NoHooks)
}

/// Starts each added chain, and lists it in the directory.
pub(super) struct AddedChains {
    pub(super) common: Arc<Common>,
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
        let ledgers = self.common.open_ledgers(added.partition).await?;
        self.common.beginnings.note_begun(added.partition)?;
        let chain = LocalChain::start(&self.common, ledgers, &self.mains, no_hooks).await?;
        let (replica, ledger) = (Arc::clone(chain.nodes[0].replica()), Arc::clone(&chain.ledgers[0]));
        self.directory.insert(Chain::new(replica, ledger, Arc::clone(&chain.queue), chain.view()));
        Ok(Some(chain))
    }
}
