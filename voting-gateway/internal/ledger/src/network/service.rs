//! The service that knows how the authorities and their chains are doing.

use std::collections::BTreeMap;
use std::sync::Arc;

use parking_lot::Mutex;
use voting_core::ids::PartitionId;
use voting_core::seams::Clock;

use super::standstill::Standstill;
use super::status::StatusCache;
use crate::ledger::Ledgers;

/// One gateway's observations of the network.
pub struct Monitor {
    /// The name of this gateway.
    pub(super) gateway: String,
    pub(super) clock: Arc<dyn Clock>,
    pub(super) ledgers: Arc<Ledgers>,
    pub(super) status: StatusCache,
    /// Each chain's detector, and the length of its queue at the last check.
    pub(super) standstills: Mutex<BTreeMap<PartitionId, (Standstill, Option<usize>)>>,
}

impl Monitor {
    pub fn new(gateway: String, clock: Arc<dyn Clock>, ledgers: Arc<Ledgers>) -> Self {
        Self { gateway, clock, ledgers, status: StatusCache::default(), standstills: Mutex::default() }
    }
}
