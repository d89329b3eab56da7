//! One authority as a process.

use std::sync::Arc;

use tokio::sync::watch;
use tokio::task::JoinSet;
use tracing::{info, warn};
use voting_core::epoch::{Epoch, Genesis};
use voting_core::seams::{Ledger as _, NodeName, Store, Transport};

use super::config::{NodeSettings, read_genesis};
use super::error::DeployError;
use super::keys::read_key;
use super::layout::{FIRST_START, LEDGER_FILE, PARTITION, QUEUE};
use super::{directory, links};
use crate::clock::{OffsetClock, SystemClock};
use crate::leadership::{DEFAULT_LEASE, Leadership, Leading};
use crate::ledger::RedbLedger;
use crate::membership::{Announcement, Build, Health, Member};
use crate::node::{NoHooks, Node, NodeConfig, NodeError, NodeSeams};
use crate::projection::Projector;
use crate::queue::Share;
use crate::redis::RedisBackends;
use crate::transport::DirectTransport;

/// A running authority.
#[derive(Debug)]
pub struct Authority {
    name: String,
    genesis: Arc<Genesis>,
    node: Node,
    ledger: Arc<RedbLedger>,
    leading: watch::Receiver<Leading>,
    redis: RedisBackends,
    background: JoinSet<()>,
    _leadership: Leadership,
}

impl Authority {
    /// Starts an authority. Returns once it has recovered from its ledger and its transport is running.
    ///
    /// # Errors
    /// [`DeployError`] naming the part that failed.
    pub async fn start(settings: &NodeSettings) -> Result<Self, DeployError> {
        let genesis = Arc::new(read_genesis(&settings.genesis)?);
        let key = read_key(&settings.key)?;
        let founder = genesis.epoch.index_of(&key.public()).and_then(|me| genesis.epoch.authority(me));
        let name = match (&settings.name, founder) {
            (Some(name), _) => name.clone(),
            (None, Some(founder)) => founder.name.clone(),
            (None, None) => return Err(DeployError::NotAnAuthority { path: settings.key.clone(), key: key.public() }),
        };
        let mut keys = vec![key.clone()];
        if let Some(path) = &settings.next_key {
            keys.push(read_key(path)?);
        }
        std::fs::create_dir_all(&settings.data).map_err(|source| DeployError::Folder { path: settings.data.clone(), source })?;
        let path = settings.data.join(LEDGER_FILE);
        let opened = RedbLedger::open(&path, genesis.chain_id(PARTITION), &name);
        let ledger = Arc::new(opened.map_err(|source| DeployError::Ledger { path, source })?);

        // With direct links, consensus does not need Redis, so the authority starts even if Redis is down.
        let redis = RedisBackends::lazy(settings.redis.to_config()?)?;
        let transport: Arc<dyn Transport> = match &settings.links {
            Some(links) => Arc::new(DirectTransport::start(links::of_authority(&genesis, &name, key.clone(), links)?).await?),
            None => Arc::new(redis.transport(NodeName(name.clone())).await?),
        };
        let store: Arc<dyn Store> = Arc::new(redis.store());
        // An authority that joined later owns no queue buckets. It only polls those of the others.
        let founders = genesis.epoch.len();
        let index = genesis.epoch.authorities.iter().position(|authority| authority.name == name).unwrap_or(founders);
        let share = Share { index, of: founders };
        let seams = NodeSeams {
            ledger: Arc::clone(&ledger) as _,
            queue: Arc::new(redis.queue(QUEUE, Some(share))),
            transport,
            clock: Arc::new(OffsetClock::new(Arc::new(SystemClock::new()), settings.clock_offset_ms)),
            hooks: Arc::new(NoHooks),
        };
        let marker = settings.data.join(FIRST_START);
        let first_start = marker.exists();
        if !first_start && ledger.head().await.map_err(NodeError::Ledger)?.is_none() {
            warn!(%name, "the ledger is empty, and nothing says that this is the first start: what this authority has voted is lost; \
                it follows, and votes again when a quorum of the others has said how far they are");
        }
        let config =
            NodeConfig { keys: keys.clone(), first_start, clock: settings.clock, ..NodeConfig::new(Arc::clone(&genesis), key) };
        let node = Node::start(config, seams).await?;
        if first_start {
            // The ledger now records the first start. If the marker stayed, a lost ledger would be mistaken for a new one.
            let removed = std::fs::remove_file(&marker).and_then(|()| std::fs::File::open(&settings.data)?.sync_all());
            removed.map_err(|source| DeployError::Folder { path: marker, source })?;
        }

        let mut background = JoinSet::new();
        let (fitness, fit) = watch::channel(false);
        background.spawn(track_fitness(node.members(), node.replica().epoch(), name.clone(), fitness));
        let leadership = Leadership::run_for(Arc::new(redis.locks()?), "coordinator", DEFAULT_LEASE, fit);
        let leading = leadership.leading();
        background.spawn(node.campaign(leadership.leading()));
        let (blocks, replica) = (Arc::clone(&ledger) as _, Arc::clone(node.replica()));
        background.spawn(directory::publish(Arc::clone(&store), PARTITION, blocks, replica, keys, node.members(), leading));
        let replica = Arc::clone(node.replica());
        background.spawn(Projector { replica, store, partition: PARTITION, leading: leadership.leading() }.run());
        info!(%name, height = %node.replica().state().height(), "the authority runs");
        Ok(Self { name, genesis, node, ledger, leading: leadership.leading(), redis, background, _leadership: leadership })
    }

    /// Publishes this authority's program version in the store until it stops.
    pub fn announce(&mut self, build: Build) {
        self.background.spawn(Announcement { name: self.name.clone(), build }.keep(Arc::new(self.redis.store()), PARTITION));
    }

    /// Its name.
    #[must_use]
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The genesis of the network.
    #[must_use]
    pub const fn genesis(&self) -> &Arc<Genesis> {
        &self.genesis
    }

    /// The node itself.
    #[must_use]
    pub const fn node(&self) -> &Node {
        &self.node
    }

    /// Watches whether this authority is the coordinator.
    #[must_use]
    pub fn leading(&self) -> watch::Receiver<Leading> {
        self.leading.clone()
    }

    /// Stops after the current step is durable.
    ///
    /// # Errors
    /// An earlier fatal error, or an error while closing.
    pub async fn shutdown(mut self) -> Result<(), DeployError> {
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
