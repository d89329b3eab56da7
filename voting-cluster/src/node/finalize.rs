//! Fourth stage: writes final blocks to the ledger.
//!
//! A step's journal records and final blocks go to disk in one write with one flush. Nothing is sent or published before that
//! write returns.

use std::sync::Arc;

use tracing::error;
use voting_core::block::FinalizedBlock;
use voting_core::ids::View;
use voting_core::seams::{JournalRecord, LedgerBatch, LedgerError};

use super::propose::{InvalidBlock, validate};
use super::tree::Candidate;
use super::{NodeError, Shared};

/// Makes a step durable.
pub(super) async fn write(
    shared: &Shared,
    journal: Vec<JournalRecord>,
    blocks: Vec<FinalizedBlock>,
    prune_below: Option<View>,
) -> Result<(), LedgerError> {
    let batch = LedgerBatch { journal, blocks, prune_below };
    if batch.is_empty() {
        return Ok(());
    }
    let began = shared.clock.monotonic();
    let written = shared.ledger.write(batch).await;
    shared.load.note_write(shared.clock.monotonic().saturating_sub(began));
    written
}

/// Returns the applied form of a final block, validating it first if necessary.
///
/// An invalid final block means that a quorum runs different rules. The node then stops rather than follow or contradict it.
pub(super) async fn applied(shared: &Arc<Shared>, finalized: &FinalizedBlock) -> Result<Arc<Candidate>, NodeError> {
    let hash = finalized.block.hash();
    if let Some(candidate) = shared.tree.lock().candidate(&hash) {
        return Ok(candidate);
    }
    let diverged = |reason: InvalidBlock| {
        error!(height = %finalized.block.header.height, %hash, %reason, "a finalized block is not valid here");
        NodeError::Diverged { height: finalized.block.header.height, hash, reason: reason.to_string() }
    };
    validate(shared, Arc::new(finalized.block.clone())).await.map_err(diverged)?;
    shared.tree.lock().candidate(&hash).ok_or_else(|| diverged(InvalidBlock::Parent))
}
