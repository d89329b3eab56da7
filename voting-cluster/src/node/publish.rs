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

/// Publishes a block that the ledger has on disk.
pub(super) async fn publish(shared: &Shared, finalized: Arc<FinalizedBlock>, candidate: &Candidate) {
    let header = &finalized.block.header;
    // A voter may have two entries: a certification and a ballot.
    let ballots = candidate.entries.iter().filter(|entry| entry.ballot_hash().is_some()).count() as u32;
    shared.pace.lock().note_final(ballots.max(header.entries - ballots), shared.synced.now().since(header.timestamp));
    let refused = {
        let mut tree = shared.tree.lock();
        tree.finalize(candidate);
        shared.revalidate_mempool(&candidate.entries, tree.finalized())
    };
    shared.short.lock().forget(&finalized.block.entries);
    let committed = Arc::new(Committed {
        block: finalized,
        entries: Arc::clone(&candidate.entries),
        applied: Arc::clone(&candidate.applied),
        state: candidate.tip.state.clone(),
    });
    shared.hooks.finalized(&committed);
    shared.replica.publish(committed);
    shared.note_progress();
    share_ripe(shared).await;
    acknowledge(shared, candidate.entries.iter().map(|entry| entry.hash()));
    refuse(shared, candidate.tip.state.height(), refused).await;
}

/// Hooks that do nothing.
#[derive(Debug, Default, Clone, Copy)]
pub struct NoHooks;

impl NodeHooks for NoHooks {}
