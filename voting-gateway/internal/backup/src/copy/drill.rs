//! Rehearses a recovery. It only reads the copy, runs no gateway, and leaves nothing behind that could be started.

use std::sync::Arc;

use voting_cluster::clock::SystemClock;
use voting_cluster::store::RedbStore;
use voting_cluster::{Embedded, EmbeddedConfig};
use voting_core::seams::Store as _;

use super::{CopyError, Download};
use crate::{BackupError, Options, STORE_FILE};

impl Download {
    /// Rebuilds the server in the download's own temporary folder, and starts its authorities once.
    ///
    /// # Errors
    /// Whatever a real recovery would fail with.
    pub async fn rehearse(&self) -> Result<(), CopyError> {
        let data = self.scratch().join("drill");
        let rebuild = self.rebuild(&data).await?;
        let trial = async {
            let store = RedbStore::open(data.join(STORE_FILE), Arc::new(SystemClock::new()))?;
            rebuild.finish(&store, Options::default(), None).await?;
            store.close().await?;
            drop(store);
            let network = Embedded::start(EmbeddedConfig { data: Some(data.clone()), ..EmbeddedConfig::default() }).await?;
            Ok::<_, BackupError>(network.shutdown().await?)
        };
        Ok(trial.await?)
    }
}
