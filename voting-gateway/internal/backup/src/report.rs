//! What the gateway on duty tells the rest of its network about the backups.
//!
//! The other gateways learn from it whether an announcement is backed up. Commands that reach only the store learn what the ledger
//! expects. It is written again at least twice a minute, so it comes back after the store has lost it.

use std::collections::BTreeSet;
use std::time::Duration;

use serde::{Deserialize, Serialize};
use voting_cluster::projection::ElectionModel;
use voting_core::election::Phase;
use voting_core::ids::ElectionId;
use voting_core::seams::{Condition, KeyClass, Store, StoreError, StoreKey};
use voting_core::time::Timestamp;
use voting_gateway_base::store::{Stored, to_json};

use super::expected::Expected;

/// It stays useful while the gateways are down.
const LIFETIME: Duration = Duration::from_hours(7 * 24);

/// The state of a network's backups.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// The gateway on duty.
    pub gateway: String,
    /// When the newest backup in its folder was made.
    pub newest: Option<Timestamp>,
    /// Whether its backups are off, or failing.
    pub is_stalled: bool,
    /// The running elections whose secret, key and roll it has backed up.
    pub saved: BTreeSet<ElectionId>,
    /// It has only the running elections.
    expected: Expected,
}

impl Report {
    /// Begins a report that has no backup.
    pub fn new(gateway: &str, expected: &Expected) -> Self {
        let mut expected = expected.clone();
        expected.announced.retain(|needs| needs.is_running);
        Self { gateway: gateway.to_owned(), newest: None, is_stalled: true, saved: BTreeSet::new(), expected }
    }

    pub async fn read(store: &dyn Store) -> Result<Option<Self>, StoreError> {
        Stored::at(store, key()?).get().await
    }

    pub async fn write(&self, store: &dyn Store) -> Result<(), StoreError> {
        store.put(key()?, to_json(self)?, Condition::Any, Some(LIFETIME)).await
    }

    /// Whether the gateway on duty has backed an announced election up, or has failed to.
    pub fn has_dealt_with(&self, election: ElectionId) -> bool {
        self.saved.contains(&election) || (self.is_stalled && self.expected.running().any(|running| running == election))
    }
}

/// Returns what the ledger expects, as far as the report and the read models in the store tell.
pub(crate) async fn expected_in(store: &dyn Store) -> Result<Expected, StoreError> {
    let Report { mut expected, is_stalled, saved, .. } = Report::read(store).await?.unwrap_or_default();
    // If the gateway on duty makes backups without an election, that one has been given up.
    expected.announced.retain(|needs| is_stalled || saved.contains(&needs.election));
    for needs in &mut expected.announced {
        // The authorities write these, so they are current even if no gateway is running.
        if let Some(model) = ElectionModel::read(store, needs.election).await? {
            needs.is_running = model.phase < Phase::Tallied;
            needs.title = model.title;
        }
    }
    Ok(expected)
}

fn key() -> Result<StoreKey, StoreError> {
    StoreKey::new("backups", KeyClass::Ephemeral, "report")
}
