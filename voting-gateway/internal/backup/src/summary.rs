//! What a backup says about itself.

use serde::Serialize;
use voting_core::codec::Canonical as _;
use voting_core::epoch::Genesis;
use voting_core::ids::{Digest, Height, PartitionId};
use voting_core::time::Timestamp;

use crate::item::{ChainEnd, Extent};

/// The network and the time that a backup belongs to.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Metadata {
    /// Name of the network.
    pub network: String,
    /// Digest of its genesis: a backup is restored into this network only.
    pub genesis: Digest,
    /// When the backup started.
    pub created_at: Timestamp,
    /// The ledger's height at that time, if known. For information only.
    pub height: Option<Height>,
}

impl Metadata {
    pub(crate) fn of_server(genesis: &Genesis, created_at: Timestamp, extent: &Extent) -> Self {
        let height = Some(extent.height(PartitionId::MAIN));
        Self { network: genesis.network.clone(), genesis: genesis.digest(), created_at, height }
    }
}

/// A summary of a backup's contents.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Summary {
    /// Name of the network.
    pub network: String,
    /// Digest of its genesis.
    pub genesis: Digest,
    /// When the backup started.
    pub created_at: Timestamp,
    /// The ledger's height at that time, if known.
    pub height: Option<Height>,
    /// Number of accounts.
    pub accounts: u64,
    /// Number of elections with voters.
    pub rolls: u64,
    /// Voters on all rolls.
    pub voters: u64,
    /// Number of mailings.
    pub mailings: u64,
    /// Length of the file.
    pub bytes: u64,
    /// SHA-256 of everything before the last line, which states it.
    pub sha256: String,
}

/// A summary of a backup that may hold a whole server.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct ServerSummary {
    /// What every backup has.
    #[serde(flatten)]
    pub store: Summary,
    /// The last block of each chain. Empty if the backup has no ledger.
    pub chains: Vec<ChainEnd>,
    /// Lines of the audit log.
    pub audit_lines: u64,
}

impl ServerSummary {
    pub(crate) fn new(store: Summary, extent: Option<&Extent>) -> Self {
        let Extent { chains, audit_lines, .. } = extent.cloned().unwrap_or_default();
        Self { store, chains, audit_lines }
    }
}

impl From<Summary> for ServerSummary {
    fn from(store: Summary) -> Self {
        Self::new(store, None)
    }
}
