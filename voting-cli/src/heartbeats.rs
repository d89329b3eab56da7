//! Reads the authorities' heartbeats of a deployed network from Redis.

use std::path::{Path, PathBuf};

use voting_cluster::deploy::{ClusterSettings, DirectoryEntry, Overrides, handovers_of, heartbeats_of};
use voting_cluster::membership::Announcement;
use voting_cluster::redis::RedisBackends;
use voting_core::epoch::change::Epochs;
use voting_core::epoch::{Epoch, Genesis};
use voting_core::ids::PartitionId;
use voting_core::seams::Store;

use crate::exit::{CliError, Exit, Result};
use crate::server::invalid_config;

/// The authorities publish their heartbeats and versions for the main chain only.
pub(crate) const PARTITION: PartitionId = PartitionId::MAIN;

/// Options that select a deployed network.
#[derive(Debug, clap::Args)]
pub(crate) struct NetworkArgs {
    /// The configuration of any authority or gateway of the network
    #[arg(long, value_name = "FILE")]
    config: PathBuf,
    /// Override one setting of the file or the environment; may be given several times
    #[arg(long, value_name = "KEY=VALUE")]
    set: Vec<String>,
}

impl NetworkArgs {
    pub(crate) fn at(config: &Path) -> Self {
        Self { config: config.to_owned(), set: Vec::new() }
    }
}

/// The authorities' latest heartbeats, with verified signatures.
pub(crate) struct Heartbeats {
    pub(crate) genesis: Genesis,
    /// The authorities in office.
    pub(crate) epoch: Epoch,
    pub(crate) heartbeats: Vec<DirectoryEntry>,
    pub(crate) redis: RedisBackends,
}

impl Heartbeats {
    /// Returns the versions that authorities and gateways have announced.
    pub(crate) async fn announcements(&self) -> Result<Vec<Announcement>> {
        Announcement::all(&self.redis.store(), PARTITION).await.map_err(|error| redis_unreachable(&error))
    }
}

/// Reads the current epoch and its heartbeats from Redis.
pub(crate) async fn read_heartbeats(NetworkArgs { config, set }: &NetworkArgs) -> Result<Heartbeats> {
    let overrides = Overrides::parse(set).map_err(invalid_config)?;
    let settings = ClusterSettings::load(config, &overrides).map_err(invalid_config)?;
    let genesis = settings.read_genesis().map_err(invalid_config)?;
    let redis = RedisBackends::connect(settings.redis.to_config().map_err(invalid_config)?)
        .await
        .map_err(|error| redis_unreachable(&error))?;
    let store = redis.store();
    let handovers = handovers_of(&store as &dyn Store, PARTITION).await.map_err(|error| redis_unreachable(&error))?;
    let epochs = Epochs::proved(&genesis, PARTITION, &handovers).map_err(|error| {
        CliError::verification(
            format!("Redis does not prove who the authorities are: {error}"),
            "compare the genesis with the network's; if it is the right one, somebody has written to this Redis",
        )
    })?;
    let epoch = Epoch::clone(epochs.last());
    let heartbeats =
        heartbeats_of(&store as &dyn Store, epochs.chain(), PARTITION, &epoch).await.map_err(|error| redis_unreachable(&error))?;
    Ok(Heartbeats { genesis, epoch, heartbeats, redis })
}

pub(crate) fn redis_unreachable(error: &dyn std::fmt::Display) -> CliError {
    CliError::new(Exit::Unreachable, error, "start Redis, or mend redis.servers")
}
