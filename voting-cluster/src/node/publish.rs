//! Last stage: publishes final, durable blocks, in order and at least once.
//!
//! Order: mempool, then hooks, then the replica (which answers waiting clients), then the queue. A
//! crash anywhere in between repeats the rest after a restart, where hooks start from the height
//! that they ask for.

use std::sync::Arc;

use voting_core::block::FinalizedBlock;
use voting_core::seams::Clock as _;

use super::intake::share_ripe;
use super::settle::{acknowledge, refuse};
use super::tree::Candidate;
use super::{NodeHooks, Shared};
use crate::replica::Committed;

/// Publishes consecutive blocks that the ledger has on disk. `candidates` are their applied forms.
///
/// The mempool is judged once, on the state after the last. An authority that catches up gets hundreds of blocks at a time, while its
/// mempool fills with thousands of entries that each of them could affect.
pub(super) async fn publish(shared: &Shared, blocks: Vec<FinalizedBlock>, candidates: &[Arc<Candidate>]) {
    let Some(last) = candidates.last() else { return };
    let entries: Vec<_> = candidates.iter().flat_map(|candidate| candidate.entries.iter().cloned()).collect();
    for (finalized, candidate) in blocks.iter().zip(candidates) {
        let header = &finalized.block.header;
        // A voter may have two entries: a certification and a ballot.
        let ballots = candidate.entries.iter().filter(|entry| entry.ballot_hash().is_some()).count() as u32;
        shared.pace.lock().note_final(ballots.max(header.entries - ballots), shared.synced.now().since(header.timestamp));
    }
    let refused = {
        let mut tree = shared.tree.lock();
        tree.finalize(last);
        shared.revalidate_mempool(&entries, tree.finalized())
    };
    #[cfg(test)]
    shared.revalidations.fetch_add(1, std::sync::atomic::Ordering::Relaxed);
    for (finalized, candidate) in blocks.into_iter().zip(candidates) {
        shared.short.lock().forget(&finalized.block.entries);
        let committed = Arc::new(Committed {
            block: Arc::new(finalized),
            entries: Arc::clone(&candidate.entries),
            applied: Arc::clone(&candidate.applied),
            state: candidate.tip.state.clone(),
        });
        shared.hooks.finalized(&committed);
        shared.replica.publish(committed);
    }
    shared.note_progress();
    share_ripe(shared).await;
    acknowledge(shared, entries.iter().map(|entry| entry.hash()));
    refuse(shared, last.tip.state.height(), refused).await;
}

/// Hooks that do nothing.
#[derive(Debug, Default, Clone, Copy)]
pub struct NoHooks;

impl NodeHooks for NoHooks {}
