//! The store that a backup is taken from or restored to, opened from outside any running server.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use thiserror::Error;
use voting_cluster::clock::SystemClock;
use voting_cluster::deploy::{ConfigError, GatewaySettings};
use voting_cluster::embedded::{EmbeddedConfig, EmbeddedError, Identity};
use voting_cluster::projection::HeadModel;
use voting_cluster::store::RedbStore;
use voting_core::codec::Canonical as _;
use voting_core::epoch::Genesis;
use voting_core::ids::{Height, PartitionId};
use voting_core::seams::{Store, StoreError};
use voting_core::time::Timestamp;

use super::expected::finished_restore;
use super::report::expected_in;
use super::restore::restore_reporting;
use super::{BackupError, IDENTITY_FILE, Metadata, Options, RestoreSummary, ServerSummary, create, create_if};

/// Where a store is.
#[derive(Debug)]
pub enum Location {
    /// The data folder of a server in one process, which must be stopped.
    Folder(PathBuf),
    /// The Redis of the network that this gateway belongs to.
    Redis(Box<GatewaySettings>),
}

/// A store, and the network that it belongs to. Close the store when you are done.
#[non_exhaustive]
pub struct NetworkStore {
    /// The store.
    pub store: Arc<dyn Store>,
    /// The network's genesis.
    pub genesis: Genesis,
    /// The data folder, if the store is in one.
    data: Option<PathBuf>,
}

/// Why a store cannot be opened.
#[derive(Debug, Error)]
#[non_exhaustive]
pub enum OpenError {
    /// The gateway's settings are not valid.
    #[error(transparent)]
    Config(#[from] ConfigError),
    /// Redis does not answer, or this build has no support for it.
    #[error(transparent)]
    Redis(Box<dyn std::error::Error + Send + Sync>),
    /// The folder is not a server's.
    #[error("{} is missing: {} holds no network with accounts of its own", missing.display(), folder.display())]
    NoNetwork {
        /// The folder.
        folder: PathBuf,
        /// The file that it lacks.
        missing: PathBuf,
    },
    /// The server's keys cannot be read.
    #[error(transparent)]
    Identity(Box<EmbeddedError>),
    /// The store's file is in use or damaged.
    #[error("{}: {source}", path.display())]
    Store {
        /// The file.
        path: PathBuf,
        /// The store's error.
        source: StoreError,
    },
}

impl NetworkStore {
    /// Opens a store. Unless it `must_exist`, a lost one is created, but only in a folder that has a network's keys: any other
    /// folder is probably a typo. A folder whose server has moved to a network opens only with `must_exist`, for a backup.
    ///
    /// # Errors
    /// [`OpenError`].
    pub async fn open(location: &Location, must_exist: bool) -> Result<Self, OpenError> {
        match location {
            Location::Folder(folder) => Self::in_folder(folder, must_exist),
            #[cfg(feature = "redis")]
            Location::Redis(settings) => {
                let genesis = voting_cluster::deploy::read_genesis(&settings.genesis)?;
                let redis = voting_cluster::redis::RedisBackends::connect(settings.redis.to_config()?).await;
                let redis = redis.map_err(|error| OpenError::Redis(error.into()))?;
                redis.redis().await_replicas_for(voting_gateway_base::replication::needs_replica);
                Ok(Self { store: Arc::new(redis.store()), genesis, data: None })
            }
            #[cfg(not(feature = "redis"))]
            Location::Redis(_) => Err(OpenError::Redis("this gateway was built without the feature `redis`".into())),
        }
    }

    fn in_folder(folder: &Path, must_exist: bool) -> Result<Self, OpenError> {
        let (identity, path) = (folder.join(IDENTITY_FILE), folder.join(super::STORE_FILE));
        if let Some(missing) = [&identity].into_iter().chain(must_exist.then_some(&path)).find(|path| !path.exists()) {
            return Err(OpenError::NoNetwork { folder: folder.to_owned(), missing: missing.clone() });
        }
        let clock = Arc::new(SystemClock::new());
        let found = if must_exist {
            Identity::load(folder)
        } else {
            Identity::load_or_found(folder, &EmbeddedConfig::default(), clock.as_ref())
        };
        let genesis = found.map_err(|error| OpenError::Identity(Box::new(error)))?.genesis;
        let store = RedbStore::open(&path, clock).map_err(|source| OpenError::Store { path: path.clone(), source })?;
        Ok(Self { store: Arc::new(store), genesis, data: Some(folder.to_owned()) })
    }

    /// Writes a backup of the store alone. [`Moment`](super::Moment) writes one of a whole server.
    ///
    /// # Errors
    /// As [`create()`], or [`BackupError::DataLost`] if a network's store lacks what its ledger expects.
    pub async fn back_up(&self, file: &Path, replace: bool, now: Timestamp) -> Result<ServerSummary, BackupError> {
        let height = match HeadModel::read(self.store.as_ref(), PartitionId::MAIN).await {
            // The height is only a note in the backup, so a damaged read model must not prevent one.
            Err(StoreError::Damaged(_)) => None,
            head => head?.map(|head| head.height),
        };
        let about = Metadata { network: self.genesis.network.clone(), genesis: self.genesis.digest(), created_at: now, height };
        let store = self.store.as_ref();
        if self.data.is_some() {
            return create(store, &about, [], file, replace).await.map(Into::into);
        }
        let mut expected = expected_in(store).await?;
        // A store that has just been emptied has no report yet, and then only an empty ledger explains it.
        expected.has_elections |= height != Some(Height(0));
        let restored_at = finished_restore(store, now).await?;
        let running: Vec<_> = expected.running().collect();
        create_if(store, &about, running, file, replace, |held| expected.check(held, None, restored_at, now)).await.map(Into::into)
    }

    /// Restores accounts and rolls from a backup of this network.
    ///
    /// # Errors
    /// As [`restore()`](super::restore()).
    pub async fn restore(&self, file: &Path, options: Options) -> Result<RestoreSummary, BackupError> {
        Ok(restore_reporting(self.store.as_ref(), self.data.as_deref(), file, self.genesis.digest(), options).await?.summary)
    }
}

impl std::fmt::Debug for NetworkStore {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("NetworkStore").field("network", &self.genesis.network).finish_non_exhaustive()
    }
}
