//! Keeps a run-off, a replacement or a by-election from getting the id of one that a restore has lost.
//!
//! Their ids follow from the election before. Voters' devices and a partner may still know the lost one, and would take the new one
//! for a forged history. So each restore leads to a further id, and the first of them that the ledger has is the election's.

use std::sync::Arc;

use voting_core::ids::{Digest, ElectionId, PartitionId};
use voting_core::state::LedgerState;
use voting_core::time::Timestamp;

use super::service::Ledgers;
use crate::keyring::ids::marked;

/// The times of all restores, the oldest first. Finding them takes a pass over the elections.
#[derive(Default)]
pub(super) struct RestoreTimes {
    /// The number of blocks in all chains when they were found.
    blocks: u64,
    times: Arc<[Timestamp]>,
}

impl Ledgers {
    /// Returns the id that an election has, or would get now, given the one that it would have without any restore.
    pub fn id_despite_restores(&self, secret: &[u8; 32], plain: ElectionId) -> ElectionId {
        let mut id = plain;
        for time in self.restore_times().iter() {
            if self.chains.election(id).is_some() {
                break;
            }
            let Digest(hash) = Digest::of_parts("voting/after-restore/v1", &[secret, &plain.0, &time.as_millis().to_be_bytes()]);
            id = marked(secret, PartitionId::of_election(plain), std::array::from_fn(|at| hash[at]));
        }
        id
    }

    fn restore_times(&self) -> Arc<[Timestamp]> {
        let all = self.chains.snapshot();
        let blocks: u64 = all.states().map(|state| state.height().0).sum();
        let mut known = self.restore_times.lock();
        if known.blocks != blocks {
            let mut times: Vec<Timestamp> = all.states().flat_map(LedgerState::restores).map(|restore| restore.timestamp).collect();
            times.sort_unstable();
            times.dedup();
            *known = RestoreTimes { blocks, times: times.into() };
        }
        Arc::clone(&known.times)
    }
}
