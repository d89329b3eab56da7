//! A backup of a gateway's store, and the loss that it makes good.

use tempfile::TempDir;
use voting_core::Digest;
use voting_core::codec::Canonical as _;
use voting_core::seams::{Condition, KeyClass, Store};
use voting_gateway::Backend;
use voting_gateway::backup::{self, Metadata, Options};

const FILE: &str = "store.backup";

pub(crate) struct Backup {
    folder: TempDir,
    genesis: Digest,
}

impl Backup {
    pub(crate) async fn of(backend: &Backend) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let genesis = backend.genesis.digest();
        let metadata =
            Metadata { network: backend.genesis.network.clone(), genesis, created_at: backend.clock.now(), height: None };
        backup::create(backend.store.as_ref(), &metadata, [], &folder.path().join(FILE), false).await.unwrap();
        Self { folder, genesis }
    }

    /// Puts back what the store lacks.
    pub(crate) async fn restore(&self, store: &dyn Store) {
        backup::restore(store, &self.folder.path().join(FILE), self.genesis, Options::default()).await.unwrap();
    }

    /// Like [`Self::restore`], but also replaces what differs.
    pub(crate) async fn overwrite(&self, store: &dyn Store) {
        let options = Options { overwrite: true, dry_run: false };
        backup::restore(store, &self.folder.path().join(FILE), self.genesis, options).await.unwrap();
    }
}

/// Deletes the records under a tag.
pub(crate) async fn lose(store: &dyn Store, tag: &str) {
    for (key, _) in store.list(tag, KeyClass::Account, "", None, 1_000).await.unwrap() {
        store.delete(key, Condition::Any).await.unwrap();
    }
}
