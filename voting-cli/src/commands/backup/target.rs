//! The server or network that a backup is taken from, or restored to.

use std::path::PathBuf;

use voting_cluster::embedded::EmbeddedError;
use voting_core::seams::StoreError;
use voting_gateway::backup::{BackupError, Location, NetworkStore, OpenError};

use super::file_error;
use crate::exit::{CliError, Exit, Result};
use crate::office;
use crate::server::invalid_config;

/// Options that select the store.
#[derive(Debug, clap::Args)]
pub(super) struct StoreArgs {
    /// The settings of `voting serve`, or the configuration of any gateway of a network
    #[arg(long, value_name = "FILE", required_unless_present = "data", conflicts_with = "data")]
    config: Option<PathBuf>,
    /// The data folder of a `voting serve` or `voting dev`
    #[arg(long, value_name = "DIR")]
    data: Option<PathBuf>,
    /// Override one setting of the file or the environment; may be given several times
    #[arg(long, value_name = "KEY=VALUE", conflicts_with = "data")]
    set: Vec<String>,
}

impl StoreArgs {
    pub(super) fn locate(&self) -> Result<Location> {
        match (&self.data, &self.config) {
            (Some(dir), _) => Ok(Location::Folder(dir.clone())),
            (None, Some(config)) => Ok(office::settings(config, &self.set)?.into_location()),
            (None, None) => Err(CliError::usage("no network is named", "give --config FILE or --data DIR")),
        }
    }
}

pub(super) async fn close(target: &NetworkStore) -> Result<()> {
    target.store.close().await.map_err(|error| CliError::failure(error, "check the disk, then run the command again"))
}

/// Adds advice to an error of a backup or a restore. `exit` is the code for one that broke off.
pub(super) fn store_error(error: BackupError, location: &Location, exit: Exit) -> CliError {
    match (&error, location) {
        (BackupError::Store(StoreError::Damaged(_)), _) => {
            CliError::failure(error, "find out what writes to the store besides gateways")
        }
        (BackupError::Store(_), Location::Folder(_)) => CliError::failure(error, "check the disk, then run the command again"),
        (BackupError::Store(_), _) => {
            CliError::new(exit, error, "start Redis, then run the command again: it resumes where it stopped")
        }
        (BackupError::Busy { .. }, _) => CliError::new(exit, error, "run the command again"),
        _ => file_error(error),
    }
}

impl From<OpenError> for CliError {
    fn from(error: OpenError) -> Self {
        let (exit, next) = match &error {
            OpenError::Config(_) => return invalid_config(error),
            OpenError::Redis(_) => (Exit::Unreachable, "start Redis, or correct redis.servers"),
            OpenError::NoNetwork { .. } => {
                (Exit::Usage, "give the data folder of `voting serve` or `voting dev`; for a network on Redis give --config")
            }
            OpenError::Identity(cause) if matches!(**cause, EmbeddedError::Moved { .. }) => {
                (Exit::Failure, "give --config with the configuration of a gateway of the new network")
            }
            OpenError::Identity(_) => (Exit::Failure, "restore that file from your own copy of it"),
            OpenError::Store { source: StoreError::Unavailable(_), .. } => {
                (Exit::Failure, "if `voting serve` or `voting dev` runs on this folder, stop it first")
            }
            _ => (Exit::Failure, "move the damaged store away, its file .identity as well, then restore a backup"),
        };
        Self::new(exit, error, next)
    }
}
