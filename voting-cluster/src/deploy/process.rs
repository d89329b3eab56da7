//! One of the processes that an authority spreads its chains over.
//!
//! The process with the main chain is an [`Authority`]. Each other one follows the main chain as a gateway does, to learn of new
//! chains and authorities.

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::BoxFuture;
use tokio::task::JoinSet;
use voting_core::epoch::Genesis;
use voting_core::ids::PartitionId;
use voting_core::seams::{NodeName, Transport};

use super::added_nodes::AddedNodes;
use super::authority::Authority;
use super::chain_record::{ChainRecord, Past};
use super::chain_settings::ChainSettings;
use super::config::{GatewayLinks, NodeSettings};
use super::error::DeployError;
use super::host::Host;
use super::keys::read_key;
use super::layout::open_cache;
use super::links;
use crate::chains::MainChain;
use crate::clock::SyncedClock;
use crate::follow::{Follower, FollowerConfig, FollowerSeams};
use crate::membership::Build;
use crate::replica::Replica;
use crate::transport::DirectTransport;

/// How often [`AuthorityProcess::failed`] looks.
const FAILURE_CHECK_INTERVAL: Duration = Duration::from_millis(100);

/// A process that runs some or all chains of an authority.
#[derive(Debug)]
pub struct AuthorityProcess {
    name: String,
    host: Arc<Host>,
    role: Role,
    background: JoinSet<()>,
}

#[derive(Debug)]
enum Role {
    Main(Box<Authority>),
    Side { follower: Box<Follower>, added: AddedNodes },
}

impl AuthorityProcess {
    /// Starts the chains that the settings select. A chain that does not exist yet starts when it is added.
    ///
    /// # Errors
    /// [`DeployError`] naming the part that failed.
    pub async fn start(settings: &NodeSettings, chains: &ChainSettings) -> Result<Self, DeployError> {
        let host = Arc::new(Host::open(settings, chains)?);
        let (name, role) = match chains.only.iter().flatten().next().filter(|lowest| **lowest != PartitionId::MAIN.0) {
            None => (host.name.clone(), Role::Main(Box::new(Authority::start_on(Arc::clone(&host)).await?))),
            Some(lowest) => {
                let name = format!("{}@{lowest}", host.name);
                (name.clone(), start_side(&host, name).await?)
            }
        };
        Ok(Self { name, host, role, background: JoinSet::new() })
    }

    /// The authority's name. Without the main chain, it is followed by `@` and the lowest chain of the process.
    #[must_use]
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The genesis of the network.
    #[must_use]
    pub fn genesis(&self) -> &Arc<Genesis> {
        &self.host.genesis
    }

    /// The final state of the main chain.
    #[must_use]
    pub fn main_replica(&self) -> &Arc<Replica> {
        match &self.role {
            Role::Main(authority) => authority.node().replica(),
            Role::Side { follower, .. } => follower.replica(),
        }
    }

    /// The clocks of all chains in this process, the main chain's first.
    #[must_use]
    pub fn clocks(&self) -> Vec<Arc<SyncedClock>> {
        let (main, added) = match &self.role {
            Role::Main(authority) => (authority.node().clock(), &authority.added),
            Role::Side { follower, added } => (follower.clock(), added),
        };
        std::iter::once(Arc::clone(main)).chain(added.clocks()).collect()
    }

    /// Publishes the program's version in the store until the process stops.
    pub fn announce(&mut self, build: Build) {
        self.background.spawn(self.host.announce(self.name.clone(), build));
    }

    /// Waits until a chain stops by itself. [`Self::shutdown`] then returns the cause.
    pub async fn failed(&self) {
        let has_failed = || match &self.role {
            Role::Main(authority) => authority.node().is_finished() || authority.added.has_failed(),
            Role::Side { follower, added } => follower.is_finished() || added.has_failed(),
        };
        while !has_failed() {
            tokio::time::sleep(FAILURE_CHECK_INTERVAL).await;
        }
    }

    /// Stops after the current step of each chain is durable.
    ///
    /// # Errors
    /// An earlier fatal error, or an error while closing.
    pub async fn shutdown(self) -> Result<(), DeployError> {
        match self.role {
            Role::Main(authority) => authority.shutdown().await,
            Role::Side { follower, added } => added.shutdown().await.and(follower.shutdown().await.map_err(DeployError::from)),
        }
    }
}

fn start_side(host: &Arc<Host>, name: String) -> BoxFuture<'_, Result<Role, DeployError>> {
    Box::pin(async move {
        let (genesis, data) = (Arc::clone(&host.genesis), &host.settings.data);
        let ledger = open_cache(data, &genesis, PartitionId::MAIN, &host.name)?;
        let transport = follower_transport(host, name).await?;
        let past = if host.is_first_start() { Past::Marked } else { Past::Unknown };
        let record = ChainRecord::open(data, host.chains.only.as_ref(), past)?;
        if past == Past::Marked {
            host.end_first_start()?;
        }
        let config = FollowerConfig { genesis, partition: PartitionId::MAIN, clock: host.settings.clock };
        let follower =
            Follower::start(config, FollowerSeams { ledger: Arc::clone(&ledger), transport, clock: host.machine_clock() }).await?;
        let added =
            AddedNodes::start(host, MainChain::new(Arc::clone(follower.replica()), ledger), record, follower.clock()).await?;
        Ok(Role::Side { follower: Box::new(follower), added })
    })
}

async fn follower_transport(host: &Host, name: String) -> Result<Arc<dyn Transport>, DeployError> {
    let Some(links) = &host.settings.links else { return Ok(Arc::new(host.redis.transport(NodeName(name)).await?)) };
    let key = host.chains.link_key.clone().ok_or_else(|| DeployError::NoLinkKey { name: name.clone() })?;
    let dialled = GatewayLinks { key, addresses: links.addresses.clone(), joined: links.joined.clone() };
    let config = links::of_gateway(&host.genesis, &name, read_key(&dialled.key)?, &dialled)?;
    Ok(Arc::new(DirectTransport::start(config).await?))
}
