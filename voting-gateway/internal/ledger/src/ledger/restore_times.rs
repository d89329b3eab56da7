//! Remembers when each chain was restored. Finding that out takes a pass over its elections.

use std::collections::BTreeMap;
use std::sync::Arc;

use parking_lot::Mutex;
use voting_core::ids::{Height, PartitionId};
use voting_core::state::LedgerState;
use voting_core::time::Timestamp;

#[derive(Default)]
pub(super) struct RestoreTimes(Mutex<BTreeMap<PartitionId, Found>>);

struct Found {
    height: Height,
    times: Arc<[Timestamp]>,
}

impl RestoreTimes {
    /// Returns the times of a chain's restores, the oldest first.
    pub(super) fn of(&self, chain: PartitionId, state: &LedgerState) -> Arc<[Timestamp]> {
        let mut by_chain = self.0.lock();
        if let Some(found) = by_chain.get(&chain)
            && found.height == state.height()
        {
            return Arc::clone(&found.times);
        }
        // A restore is recorded once for each election that it interrupted.
        let mut by_backup = BTreeMap::new();
        for restore in state.restores() {
            let time = by_backup.entry(restore.copied_at).or_insert(restore.timestamp);
            *time = restore.timestamp.min(*time);
        }
        let mut times: Vec<Timestamp> = by_backup.into_values().collect();
        times.sort_unstable();
        let times: Arc<[Timestamp]> = times.into();
        by_chain.insert(chain, Found { height: state.height(), times: Arc::clone(&times) });
        times
    }
}
