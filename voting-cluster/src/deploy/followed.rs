//! A gateway's follower of each chain.

use std::sync::Arc;

use async_trait::async_trait;
use futures_util::future::BoxFuture;
use voting_core::chains::AddedChain;
use voting_core::epoch::Genesis;
use voting_core::ids::PartitionId;
use voting_core::seams::{NodeName, Transport};

use super::chain_settings::ChainSettings;
use super::error::DeployError;
use super::gateway_settings::GatewaySettings;
use super::keys::read_key;
use super::layout::{open_cache, queue_layout};
use super::links;
use crate::chains::{ChainStarter, MainChain};
use crate::clock::{OffsetClock, SystemClock};
use crate::follow::{Follower, FollowerConfig, FollowerSeams};
use crate::redis::RedisBackends;
use crate::transport::DirectTransport;
use crate::view::{Chain, ChainDirectory, NetworkView};

/// What a gateway needs to follow a chain.
pub(super) struct Following {
    pub(super) genesis: Arc<Genesis>,
    pub(super) settings: GatewaySettings,
    pub(super) chains: ChainSettings,
    pub(super) redis: RedisBackends,
}

impl Following {
    /// Returns the configuration and the seams of a chain's follower.
    pub(super) fn prepare(&self, partition: PartitionId) -> BoxFuture<'_, Result<(FollowerConfig, FollowerSeams), DeployError>> {
        Box::pin(async move {
            let Self { genesis, settings, chains, redis } = self;
            let ledger = open_cache(&settings.data, genesis, partition, &settings.name)?;
            let transport: Arc<dyn Transport> = match &settings.links {
                Some(links) => {
                    let main = links::of_gateway(genesis, &settings.name, read_key(&links.key)?, links)?;
                    Arc::new(DirectTransport::start(links::on_chain(main, partition, chains)?).await?)
                }
                None => Arc::new(redis.chain_transport(partition, NodeName(settings.name.clone())).await?),
            };
            let clock = Arc::new(OffsetClock::new(Arc::new(SystemClock::new()), settings.clock_offset_ms));
            let config = FollowerConfig { genesis: Arc::clone(genesis), partition, clock: settings.clock };
            Ok((config, FollowerSeams { ledger, transport, clock }))
        })
    }
}

/// Starts to follow each added chain, and lists it in the directory.
pub(super) struct AddedFollowers {
    pub(super) following: Following,
    pub(super) main: MainChain,
    pub(super) directory: ChainDirectory,
}

#[async_trait]
impl ChainStarter for AddedFollowers {
    type Running = Follower;
    type Error = DeployError;

    async fn start(&self, AddedChain { partition, .. }: AddedChain) -> Result<Option<Follower>, DeployError> {
        let (config, seams) = self.following.prepare(partition).await?;
        let ledger = Arc::clone(&seams.ledger);
        let follower = Follower::start_added(config, seams, &self.main).await?;
        let network = NetworkView::new(follower.members(), follower.clock(), follower.authorities(), follower.replica());
        let queue = Arc::new(self.following.redis.queue(queue_layout(partition), None));
        self.directory.insert(Chain::new(Arc::clone(follower.replica()), ledger, queue, network));
        Ok(Some(follower))
    }

    fn is_tolerable(error: &DeployError) -> bool {
        error.is_about_a_port()
    }
}
