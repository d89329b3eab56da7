//! Migrates an embedded network to separate processes.

use std::fs;
use std::path::{Path, PathBuf};

use voting_core::crypto::SigningKey;
use voting_core::epoch::Authority;
use voting_core::ids::PartitionId;

use super::plan::{NetworkKeys, PlanError};
use crate::embedded::{EmbeddedError, Identity, MOVED_MARKER};
use crate::ledger::RedbLedger;

/// The suffixes of the files that make up a ledger.
const LEDGER: &str = "ledger.redb";
const LEDGER_SUFFIXES: [&str; 2] = ["", ".identity"];

/// A migration in progress. Its marker file stops the old folder from being started, and is removed if the migration fails.
pub(super) struct Migration {
    data: PathBuf,
    identity: Identity,
    has_moved: bool,
}

impl Migration {
    pub(super) fn begin(data: &Path, to: &Path) -> Result<Self, PlanError> {
        let identity = Identity::load(data)?;
        let path = data.join(MOVED_MARKER);
        fs::write(&path, format!("{}\n", to.display())).map_err(|source| PlanError::File { path, source })?;
        let migration = Self { data: data.to_owned(), identity, has_moved: false };
        // Opening a ledger fails while a running process has it locked.
        let genesis = &migration.identity.genesis;
        for Authority { name, .. } in &genesis.epoch.authorities {
            let opened = RedbLedger::open(data.join(format!("{name}.redb")), genesis.chain_id(PartitionId(0)), name);
            drop(opened.map_err(|source| EmbeddedError::Ledger { name: name.clone(), source })?);
        }
        Ok(migration)
    }

    pub(super) fn network(&self) -> NetworkKeys {
        let Identity { genesis, authorities, officer, registrar, pseudonym_secret } = self.identity.clone();
        let names = genesis.epoch.authorities.iter().map(|authority| authority.name.clone());
        let authorities = names.zip(authorities).collect();
        NetworkKeys { genesis, authorities, officer, registrar, pseudonyms: SigningKey::from_seed(pseudonym_secret) }
    }

    pub(super) fn copy_ledger(&self, authority: &str, to: &Path) -> Result<(), PlanError> {
        for suffix in LEDGER_SUFFIXES {
            let from = self.data.join(format!("{authority}.redb{suffix}"));
            let copied = fs::copy(&from, to.join(format!("{LEDGER}{suffix}")));
            copied.map_err(|source| PlanError::File { path: from, source })?;
        }
        Ok(())
    }

    pub(super) fn finish(mut self) {
        self.has_moved = true;
    }
}

impl Drop for Migration {
    fn drop(&mut self) {
        if !self.has_moved {
            let _ = fs::remove_file(self.data.join(MOVED_MARKER)); // if it stays, the next start reports it
        }
    }
}
