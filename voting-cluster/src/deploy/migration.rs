//! Migrates an embedded network to separate processes.

use std::fs;
use std::path::{Path, PathBuf};

use voting_config::Overrides;
use voting_core::chains::MAX_CHAINS;
use voting_core::epoch::Authority;
use voting_core::ids::PartitionId;
use voting_gateway_settings::{ServeSettings, WebhookSettings};

use super::error::PlanError;
use super::layout::ledger_file;
use super::plan::{GatewayChoices, NetworkFiles, Plan};
use crate::embedded::{EmbeddedError, Identity, MOVED_MARKER, refuse_if_moved};
use crate::ledger::{RedbLedger, file_name};

/// The suffixes of the files that make up a ledger, and whether each must exist. Only a crash leaves a log.
const LEDGER_SUFFIXES: [(&str, bool); 3] = [("", true), (".identity", true), (".wal", false)];

impl Plan {
    /// Migrates the embedded network in `data` into the empty folder `dir`, with its genesis, keys and ledgers.
    ///
    /// The plan's authorities, quorum, leader policy and name are ignored. The old process must have stopped, and cannot start
    /// again in `data`: the same authorities in two places would contradict themselves.
    ///
    /// # Errors
    /// [`PlanError`] naming the parameter or the file.
    pub fn write_moved(&self, dir: &Path, data: &Path) -> Result<NetworkFiles, PlanError> {
        self.migrate(dir, data, &GatewayChoices::default())
    }

    /// Like [`Self::write_moved`], for the server that has the file `settings`. The gateways get its `private_webhooks`, and its
    /// interval and number of backups. They get its folder for backups too, unless that is one of the server's own.
    ///
    /// # Errors
    /// [`PlanError`] naming the parameter or the file.
    pub fn write_moved_with_settings(&self, dir: &Path, settings: &Path) -> Result<NetworkFiles, PlanError> {
        let file = std::path::absolute(settings).map_err(PlanError::file(settings))?;
        let server = ServeSettings::load(&file, &Overrides::default())?;
        let private_webhooks = WebhookSettings::load(&file, &Overrides::default())?.private_webhooks;
        let mut choices = GatewayChoices { private_webhooks, ..GatewayChoices::default() };
        if let Some(backup) = server.backup {
            choices.backup.every_hours = backup.every_hours;
            choices.backup.keep = backup.keep;
            let is_own = backup.folder.starts_with(&server.data) || file.parent().is_some_and(|own| backup.folder.starts_with(own));
            if !is_own {
                choices.backup.folder = backup.folder;
            }
        }
        self.migrate(dir, &server.data, &choices)
    }

    fn migrate(&self, dir: &Path, data: &Path, choices: &GatewayChoices) -> Result<NetworkFiles, PlanError> {
        let migration = Migration::begin(data, dir)?;
        let written =
            self.write_network(dir, choices, || Ok(migration.identity.clone()), |name, to| migration.copy_ledgers(name, to))?;
        migration.finish();
        Ok(written)
    }
}

/// A migration in progress. Its marker file stops the old folder from being started, and is removed if the migration fails.
struct Migration {
    data: PathBuf,
    identity: Identity,
    has_moved: bool,
}

impl Migration {
    fn begin(data: &Path, to: &Path) -> Result<Self, PlanError> {
        refuse_if_moved(data)?;
        let identity = Identity::load(data)?;
        let path = data.join(MOVED_MARKER);
        let marked = std::path::absolute(to).and_then(|to| fs::write(&path, format!("{}\n", to.display())));
        marked.map_err(|source| PlanError::File { path, source })?;
        let migration = Self { data: data.to_owned(), identity, has_moved: false };
        // Opening a ledger fails while a running process has it locked.
        let genesis = &migration.identity.genesis;
        for Authority { name, .. } in &genesis.epoch.authorities {
            let opened = RedbLedger::open(data.join(file_name(name, PartitionId::MAIN)), genesis.chain_id(PartitionId::MAIN), name);
            drop(opened.map_err(|source| EmbeddedError::Ledger { name: name.clone(), source })?);
        }
        Ok(migration)
    }

    fn copy_ledgers(&self, authority: &str, to: &Path) -> Result<(), PlanError> {
        let file_of = |partition| file_name(authority, partition);
        for partition in (0..MAX_CHAINS).map(PartitionId).filter(|partition| self.data.join(file_of(*partition)).exists()) {
            for (suffix, must_exist) in LEDGER_SUFFIXES {
                let from = self.data.join(file_of(partition) + suffix);
                if !must_exist && !from.exists() {
                    continue;
                }
                crate::private::tighten(&from); // the copy gets its mode
                let copied = fs::copy(&from, to.join(ledger_file(partition) + suffix));
                copied.map_err(|source| PlanError::File { path: from, source })?;
            }
        }
        Ok(())
    }

    fn finish(mut self) {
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
