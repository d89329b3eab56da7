//! What the chains in one process of an authority share, and the node of one chain.

use std::sync::Arc;

use futures_util::FutureExt as _;
use tokio::sync::watch;
use tokio::task::JoinSet;
use tracing::info;
use voting_core::crypto::SigningKey;
use voting_core::epoch::{Epoch, Genesis};
use voting_core::ids::PartitionId;
use voting_core::seams::{Clock, Ledger as _, NodeName, Store, Transport};

use super::chain_settings::ChainSettings;
use super::config::{NodeSettings, read_genesis};
use super::error::DeployError;
use super::keys::read_key;
use super::layout::{FIRST_START, open_ledger, queue_layout};
use super::{directory, links};
use crate::chains::MainChain;
use crate::clock::{OffsetClock, SystemClock};
use crate::leadership::{DEFAULT_LEASE, Leadership};
use crate::ledger::RedbLedger;
use crate::membership::{Announcement, Build, Health, Member};
use crate::node::{NoHooks, Node, NodeConfig, NodeError, NodeSeams};
use crate::projection::Projector;
use crate::queue::Share;
use crate::redis::RedisBackends;
use crate::transport::DirectTransport;
use crate::{durable, private};

/// An authority's identity, settings and connection to Redis.
#[derive(Debug)]
pub(super) struct Host {
    pub(super) name: String,
    pub(super) genesis: Arc<Genesis>,
    pub(super) settings: NodeSettings,
    pub(super) chains: ChainSettings,
    pub(super) redis: RedisBackends,
    key: SigningKey,
    next_key: Option<SigningKey>,
}

/// An authority's node on one chain, and its work as that chain's coordinator.
#[derive(Debug)]
pub(super) struct ChainNode {
    pub(super) node: Node,
    pub(super) ledger: Arc<RedbLedger>,
    pub(super) leadership: Leadership,
    pub(super) background: JoinSet<()>,
}

impl Host {
    /// Reads the genesis and the keys, and creates the data folder.
    pub(super) fn open(settings: &NodeSettings, chains: &ChainSettings) -> Result<Self, DeployError> {
        let genesis = Arc::new(read_genesis(&settings.genesis)?);
        let key = read_key(&settings.key)?;
        let founder = genesis.epoch.index_of(&key.public()).and_then(|me| genesis.epoch.authority(me));
        let name = match (&settings.name, founder) {
            (Some(name), _) => name.clone(),
            (None, Some(founder)) => founder.name.clone(),
            (None, None) => return Err(DeployError::NotAnAuthority { path: settings.key.clone(), key: key.public() }),
        };
        let next_key = settings.next_key.as_deref().map(read_key).transpose()?;
        private::claim_folder(&settings.data).map_err(|source| DeployError::Folder { path: settings.data.clone(), source })?;
        // With direct links, consensus does not need Redis, so the authority starts even if Redis is down.
        let redis = RedisBackends::lazy(settings.redis.to_config()?)?;
        Ok(Self { name, genesis, settings: settings.clone(), chains: chains.clone(), redis, key, next_key })
    }

    /// Publishes the version of the process `name` in the store, until the future is dropped.
    pub(super) fn announce(&self, name: String, build: Build) -> impl Future<Output = ()> + use<> {
        Announcement { name, build }.keep(Arc::new(self.redis.store()), PartitionId::MAIN)
    }

    /// Whether the data folder has the first-start marker.
    pub(super) fn is_first_start(&self) -> bool {
        self.settings.data.join(FIRST_START).exists()
    }

    /// Removes the marker, once the folder records the first start. If it stayed, a lost ledger would be mistaken for a new one.
    pub(super) fn end_first_start(&self) -> Result<(), DeployError> {
        let data = &self.settings.data;
        durable::remove(data, FIRST_START).map_err(|source| DeployError::Folder { path: data.join(FIRST_START), source })
    }

    pub(super) fn machine_clock(&self) -> Arc<dyn Clock> {
        Arc::new(OffsetClock::new(Arc::new(SystemClock::new()), self.settings.clock_offset_ms))
    }

    pub(super) fn open_ledger(&self, partition: PartitionId) -> Result<Arc<RedbLedger>, DeployError> {
        open_ledger(&self.settings.data, &self.genesis, partition, &self.name)
    }

    /// Starts the node of a chain. An added chain needs `main`.
    pub(super) async fn start_node(
        &self,
        partition: PartitionId,
        ledger: Arc<RedbLedger>,
        main: Option<MainChain>,
    ) -> Result<ChainNode, DeployError> {
        let Self { name, genesis, redis, .. } = self;
        // An authority that joined later owns no queue buckets. It only polls those of the others.
        let founders = genesis.epoch.len();
        let index = genesis.epoch.authorities.iter().position(|authority| authority.name == *name).unwrap_or(founders);
        let seams = NodeSeams {
            ledger: Arc::clone(&ledger) as _,
            queue: Arc::new(redis.queue(queue_layout(partition), Some(Share { index, of: founders }))),
            transport: self.transport(partition).await?,
            clock: self.machine_clock(),
            hooks: Arc::new(NoHooks),
        };
        let keys: Vec<_> = std::iter::once(&self.key).chain(&self.next_key).cloned().collect();
        let defaults = NodeConfig::new(Arc::clone(genesis), self.key.clone());
        let config = NodeConfig { partition, keys: keys.clone(), clock: self.settings.clock, ..defaults };
        let node = match main {
            None => Node::start(config, seams).await?,
            Some(main) => Node::start_added(config, seams, main).await?,
        };

        let (mut background, store) = (JoinSet::new(), Arc::new(redis.store()) as Arc<dyn Store>);
        let (fitness, fit) = watch::channel(false);
        background.spawn(track_fitness(node.members(), node.replica().epoch(), name.clone(), fitness).boxed());
        let lease = if partition == PartitionId::MAIN { "coordinator".to_owned() } else { format!("coordinator-{partition}") };
        let leadership = Leadership::run_for(Arc::new(redis.locks()?), lease, DEFAULT_LEASE, fit);
        background.spawn(node.campaign(leadership.leading()).boxed());
        if partition == PartitionId::MAIN {
            let (blocks, replica, leading) = (Arc::clone(&ledger) as _, Arc::clone(node.replica()), leadership.leading());
            let publishing = directory::publish(Arc::clone(&store), partition, blocks, replica, keys, node.members(), leading);
            background.spawn(publishing.boxed());
        }
        let projector = Projector { replica: Arc::clone(node.replica()), store, partition, leading: leadership.leading() };
        background.spawn(projector.run().boxed());
        info!(%name, chain = %partition, height = %node.replica().state().height(), "the authority runs");
        Ok(ChainNode { node, ledger, leadership, background })
    }

    async fn transport(&self, partition: PartitionId) -> Result<Arc<dyn Transport>, DeployError> {
        let Some(links) = &self.settings.links else {
            return Ok(Arc::new(self.redis.chain_transport(partition, NodeName(self.name.clone())).await?));
        };
        let main = links::of_authority(&self.genesis, &self.name, self.key.clone(), links)?;
        Ok(Arc::new(DirectTransport::start(links::on_chain(main, partition, &self.chains)?).await?))
    }
}

impl ChainNode {
    /// Stops after the current step is durable.
    pub(super) async fn shutdown(mut self) -> Result<(), DeployError> {
        self.background.shutdown().await;
        self.node.shutdown().await?;
        self.ledger.close().await.map_err(NodeError::Ledger)?;
        Ok(())
    }
}

/// Tracks whether this node may coordinate: it must be an authority and receive heartbeats from a quorum.
async fn track_fitness(
    mut members: watch::Receiver<Vec<Member>>,
    epochs: watch::Receiver<Arc<Epoch>>,
    name: String,
    fitness: watch::Sender<bool>,
) {
    loop {
        let quorum = usize::from(epochs.borrow().quorum);
        let (alive, is_authority) = {
            let members = members.borrow_and_update();
            let alive = members.iter().filter(|member| member.health == Health::Alive).count();
            (alive, members.iter().any(|member| member.name == name))
        };
        let quorum = if is_authority { quorum } else { usize::MAX };
        fitness.send_if_modified(|fit| std::mem::replace(fit, alive >= quorum) != (alive >= quorum));
        if members.changed().await.is_err() {
            return;
        }
    }
}
