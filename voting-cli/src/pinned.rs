//! Chooses the network that files are verified against offline: the pinned one, or one that the user names.

use std::path::{Path, PathBuf};

use voting_client::api;
use voting_client::trust::decode_genesis;
use voting_client::wallet::ServerWallet;
use voting_core::PartitionId;
use voting_core::epoch::Genesis;
use voting_core::epoch::change::Epochs;

use crate::exit::{CliError, Result};
use crate::files;

/// Options that select the trusted network for offline verification.
#[derive(Debug, clap::Args)]
pub(crate) struct OfflineArgs {
    /// Trust the genesis in this file instead of the pinned one
    #[arg(long, value_name = "FILE")]
    genesis: Option<PathBuf>,
    /// Changes of the authorities since the genesis, as JSON from GET /network/epochs?chain=N [default: those verified earlier on this
    /// machine]
    #[arg(long, value_name = "FILE")]
    epochs: Option<PathBuf>,
}

/// The trusted network for offline verification.
pub(crate) struct OfflineTrust<'a> {
    pub(crate) genesis: Genesis,
    epochs: Option<PathBuf>,
    /// Set only for the pinned genesis, because the stored handovers belong to it.
    pinned: Option<&'a ServerWallet>,
}

impl<'a> OfflineTrust<'a> {
    /// Loads the genesis from the given file, or else the one pinned for the server.
    pub(crate) fn load(args: &OfflineArgs, dir: &'a ServerWallet, url: &str) -> Result<Self> {
        let (genesis, pinned) = match &args.genesis {
            Some(path) => (read_file(path)?, None),
            None => (dir.genesis()?.ok_or_else(|| nothing_pinned(url))?, Some(dir)),
        };
        Ok(Self { genesis, epochs: args.epochs.clone(), pinned })
    }

    /// Whether this is the network that is pinned for the server.
    pub(crate) const fn is_pinned(&self) -> bool {
        self.pinned.is_some()
    }

    /// Returns all epochs for which a valid handover is available.
    pub(crate) fn epochs(&self, partition: PartitionId) -> Result<Epochs> {
        let Self { genesis, epochs, pinned } = self;
        match (epochs, pinned) {
            (Some(path), _) => read_epochs(path, genesis, partition),
            (None, Some(dir)) => Ok(dir.epochs(genesis, partition)?),
            (None, None) => {
                Epochs::founded(genesis, partition).map_err(|error| CliError::usage(error, "give the genesis of a network"))
            }
        }
    }
}

fn nothing_pinned(url: &str) -> CliError {
    CliError::usage(
        format!("no network is pinned for {url}, so there is nothing to check this against"),
        "if you voted at another server, add --url with the address that your link begins with. Otherwise pin it with `voting trust`, or give a genesis file with --genesis",
    )
}

/// Reads and verifies a saved response of `GET /network/epochs`.
fn read_epochs(path: &Path, genesis: &Genesis, partition: PartitionId) -> Result<Epochs> {
    let bytes = files::read(path)?;
    let wrong = |reason: String| {
        let what = format!("{} proves no authorities: {reason}", path.display());
        CliError::usage(what, format!("give the JSON that GET /network/epochs?chain={partition} of a gateway serves"))
    };
    let listed: api::Epochs = serde_json::from_slice(&bytes).map_err(|error| wrong(error.to_string()))?;
    let handovers = listed.handovers().map_err(|error| wrong(error.to_string()))?;
    Epochs::proved(genesis, partition, &handovers).map_err(|error| wrong(error.to_string()))
}

/// Reads a genesis file.
fn read_file(path: &Path) -> Result<Genesis> {
    let bytes = files::read(path)?;
    decode_genesis(&bytes).map_err(|reason| {
        CliError::usage(
            format!("{} is no genesis: {reason}", path.display()),
            "give the bytes that GET /genesis of a gateway serves",
        )
    })
}
