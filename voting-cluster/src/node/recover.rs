//! Rebuilds the state from the local ledger at start-up.
//!
//! Hashes and state roots are verified again. Signatures are not: they were verified before the blocks were written, and
//! checksums protect the stored bytes.
//!
//! Entries of archived elections are skipped, so state roots cannot be checked between the first and last block of such an
//! election. The next checked root covers those blocks, because it commits to every entry of every election.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use tracing::warn;
use voting_core::archive::Archive;
use voting_core::block::FinalizedBlock;
use voting_core::ids::{BlockHash, ElectionId, Height};
use voting_core::seams::{Ledger, LedgerError, LedgerHead};
use voting_core::state::LedgerState;

use super::NodeHooks;
use super::read_ahead::{Pages, Prepared};
use crate::apply::{apply_decoded, apply_skipping, damaged};
use crate::archive::Archiver;
use crate::boards::Boards;
use crate::mempool::Tip;
use crate::replica::Committed;
use crate::spill::Spill;

/// The state recovered from a ledger.
pub(crate) struct RecoveredState {
    /// The state after its last block.
    pub(crate) tip: Tip,
    /// That block, or `None` for an empty ledger.
    pub(crate) head: Option<LedgerHead>,
    /// The ballots in it, by election.
    pub(crate) boards: Boards,
    /// The archiver for the caller to spawn, if the ledger supports archives.
    pub(crate) archiver: Option<Archiver>,
    /// The caller must run everything that depends on the state under [`Spill::guard`].
    pub(crate) spill: Spill,
}

/// Replays a ledger on top of a genesis state, and archives elections as they finish.
/// Hooks are given every block above the height they ask for.
pub(crate) async fn replay(
    ledger: &Arc<dyn Ledger>,
    genesis: LedgerState,
    hooks: &dyn NodeHooks,
) -> Result<RecoveredState, LedgerError> {
    let spill = Spill::start(ledger.as_ref());
    spill.guard(replay_spilling(ledger, genesis, hooks, spill.clone())).await
}

async fn replay_spilling(
    ledger: &Arc<dyn Ledger>,
    genesis: LedgerState,
    hooks: &dyn NodeHooks,
    spill: Spill,
) -> Result<RecoveredState, LedgerError> {
    let (head, archiver) = (ledger.head().await?, Archiver::of(ledger, &genesis, &spill));
    let deliver_above = hooks.resume_after();
    let is_delivered = |height: Height| deliver_above.is_some_and(|above| height > above);
    let mut archives = if let Some(archiver) = &archiver { archiver.open_all().await } else { Vec::new() };
    archives.retain(|archive| !is_delivered(*archive.heights().end())); // hooks get whole blocks and states
    retain_whole_meetings(&mut archives);
    let mut pages = Pages::read(Arc::clone(ledger), archives.into_iter().map(|archive| (archive.heights(), archive)).collect());
    let (tip, boards) = spill.begin_chain(genesis);
    let (mut replay, mut writing) = (Replay { tip, boards, skipped: BTreeMap::new() }, archiver.as_ref());
    while let Some(page) = pages.next().await? {
        for (finalized, prepared) in page {
            let is_certified = finalized.certificate.is_some();
            let committed;
            (replay, committed) = replay.apply_next(finalized, prepared)?;
            if let Some(committed) = committed.filter(|committed| is_delivered(committed.state.height())) {
                hooks.finalized(&Arc::new(committed));
            }
            if let Some(archiver) = writing.filter(|_| is_certified && replay.skipped.is_empty())
                && let Err(error) = archiver.archive_replayed(&replay.tip.state, &mut replay.boards).await
            {
                warn!(%error, "an archive cannot be written; that is tried again after the start");
                writing = None;
            }
            spill.keep_up().await;
        }
    }
    let Replay { tip, boards, .. } = replay;
    let reached = (tip.state.height(), tip.hash);
    let expected = head.map_or((Height(0), BlockHash::GENESIS), |head| (head.height, head.hash));
    if reached != expected {
        let (height, hash) = expected;
        return Err(LedgerError::Damaged(format!(
            "its head is block {hash} at height {height}, its blocks lead to {} at height {}",
            reached.1, reached.0
        )));
    }
    Ok(RecoveredState { tip, head, boards, archiver, spill })
}

/// Drops the archives of a meeting and its votes unless all are there: their entries depend on each other, so a replay skips all or none.
fn retain_whole_meetings(archives: &mut Vec<Arc<Archive>>) {
    let ids: BTreeSet<_> = archives.iter().map(|archive| archive.election().id()).collect();
    archives.retain(|archive| archive.election().votes().iter().all(|vote| ids.contains(vote)));
    let ids: BTreeSet<_> = archives.iter().map(|archive| archive.election().id()).collect();
    archives.retain(|archive| archive.election().meeting_id().is_none_or(|meeting| ids.contains(&meeting)));
}

/// A replay in progress.
struct Replay {
    tip: Tip,
    boards: Boards,
    /// Archived elections that have begun and not finished: the state lacks them.
    skipped: BTreeMap<ElectionId, Arc<Archive>>,
}

impl Replay {
    /// Applies the next block. Returns no block if it is within the heights of an archived election.
    fn apply_next(
        mut self,
        finalized: FinalizedBlock,
        prepared: Prepared<Arc<Archive>>,
    ) -> Result<(Self, Option<Committed>), LedgerError> {
        let (block, height) = (&finalized.block, finalized.block.header.height);
        let elections = match prepared {
            Prepared::Archived { elections, begun } => {
                self.skipped.extend(begun.into_iter().map(|archive| (archive.election().id(), archive)));
                elections
            }
            Prepared::Decoded(entries) => {
                let committed = apply_decoded(self.tip, finalized, entries)?;
                self.boards.extend(height, committed.entries.iter().map(AsRef::as_ref));
                self.tip = Tip { hash: committed.block.block.hash(), state: committed.state.clone() };
                return Ok((self, Some(committed)));
            }
        };
        self.tip = apply_skipping(self.tip, &mut self.boards, block, elections, |election| self.skipped.contains_key(&election))?;
        for (_, archive) in self.skipped.extract_if(.., |_, archive| *archive.heights().end() <= height) {
            self.tip.state.restore(&archive);
            self.boards.read_from(archive);
        }
        if self.skipped.is_empty() && self.tip.state.root() != block.header.state_root {
            return Err(damaged(block, "the blocks and archives up to it give another state root"));
        }
        Ok((self, None))
    }
}
