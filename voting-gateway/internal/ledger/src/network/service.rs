//! The service that knows how the authorities and their chains are doing.

use std::collections::BTreeMap;
use std::sync::Arc;

use parking_lot::Mutex;
use tokio::time::Instant;
use voting_api::NetworkStatus;
use voting_core::ids::PartitionId;
use voting_core::seams::Clock;

use super::standstill::Standstill;
use crate::ledger::Ledgers;

/// One gateway's observations of the network.
pub struct Monitor {
    /// The name of this gateway.
    pub(super) gateway: String,
    pub(super) clock: Arc<dyn Clock>,
    pub(super) ledgers: Arc<Ledgers>,
    /// The most recent status, and when it was collected.
    pub(super) status: tokio::sync::Mutex<Option<(Instant, Arc<NetworkStatus>)>>,
    /// Each chain's detector, and the length of its queue at the last check.
    pub(super) standstills: Mutex<BTreeMap<PartitionId, (Standstill, Option<usize>)>>,
}

impl Monitor {
    pub fn new(gateway: String, clock: Arc<dyn Clock>, ledgers: Arc<Ledgers>) -> Self {
        Self { gateway, clock, ledgers, status: tokio::sync::Mutex::default(), standstills: Mutex::default() }
    }
}
