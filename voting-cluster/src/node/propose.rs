//! Second stage: the leader builds a block from ready entries, and the others validate it.
//!
//! A block is built as soon as an entry is ready and [`super::NodeConfig::block_interval`] has passed since its parent. So a
//! ballot does not wait at light load. Under steady load, the leader first [gathers](super::pace) more. If the parent is not final,
//! an empty block is built after a while, because its finality makes the parent final.

use std::sync::Arc;
use std::time::Duration;

use thiserror::Error;
use tracing::{debug, info};
use voting_core::block::{Block, BlockError, BlockHeader, EntryBytes, MAX_BLOCK_BYTES, Parent, payload_root};
use voting_core::entry::{EntryError, VerifiedEntry};
use voting_core::ids::{BlockHash, View};
use voting_core::seams::Clock as _;
use voting_core::state::{ApplyError, BlockContext};

use super::Shared;
use super::pace::large_block_entries;
use super::seat::Seat;
use super::tree::Candidate;
use crate::apply::block_between;
use crate::ledger::MAX_PENDING_BYTES;
use crate::mempool::Tip;
use crate::task::blocking;

/// How far a block's timestamp may be ahead of this authority's clock.
const MAX_CLOCK_SKEW: Duration = Duration::from_millis(500);

/// How long a voter's certification waits for the ballot that was sent with it, whose proofs take longer to verify.
const BALLOT_WAIT: Duration = Duration::from_millis(4);

/// Why a proposed block is not valid.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub(super) enum InvalidBlock {
    #[error("its parent is not known")]
    Parent,
    #[error("it belongs to another chain")]
    Chain,
    #[error(transparent)]
    Payload(#[from] BlockError),
    #[error("entry {index}: {reason}")]
    Entry { index: usize, reason: EntryError },
    #[error(transparent)]
    Apply(#[from] ApplyError),
}

/// Waits until a block is needed, then builds it on `parent`.
pub(super) async fn build(shared: Arc<Shared>, view: View, parent: Parent, empty: bool) -> Option<Arc<Block>> {
    let tip = shared.tree.lock().tip(&parent.hash)?;
    let seat = shared.seat();
    // A block needs a timestamp from a synchronised clock.
    if !shared.synced.is_usable_within(seat.epoch.leader_timeout() / 2).await {
        info!(%view, "no block is proposed: the clock is not synchronised yet");
        return None;
    }
    let age = parent_age(&shared, &tip);
    if let Some(rest) = shared.config.block_interval.checked_sub(age) {
        tokio::time::sleep(rest).await;
    }
    let empty_at = tokio::time::Instant::now() + seat.epoch.leader_timeout() / 2;
    let pace = *shared.pace.lock();
    let large = large_block_entries(shared.shared_work.has_siblings()).min(shared.config.block_entries);
    pace.gather(parent_age(&shared, &tip), seat.epoch.leader_timeout(), &shared.work, || shared.mempool().ready() >= large).await;
    if tip.state.epoch().number != seat.epoch.number {
        tokio::time::sleep_until(empty_at).await; // the epoch's last block may become final meanwhile
        return blocking(move || assemble_tail(&shared, &seat, view, parent, &tip)).await;
    }
    if empty {
        return blocking(move || assemble(&shared, view, parent, &tip, Contents::Empty)).await;
    }
    loop {
        // Register before checking, so that no wake-up is missed.
        let work = shared.work.notified();
        if shared.mempool().has_work() {
            let _ = tokio::time::timeout(BALLOT_WAIT, ballot_arrives(&shared)).await; // it may be a key without a ballot
            let (building, tip) = (Arc::clone(&shared), tip.clone());
            if let Some(block) = blocking(move || assemble(&building, view, parent, &tip, Contents::Some)).await {
                return Some(block);
            }
        }
        let parent_is_final = || shared.tree.lock().finalized().hash == parent.hash;
        if parent_is_final() {
            work.await;
            continue;
        }
        // The parent usually becomes final during the wait. An empty block would then only lead to the next one.
        let _ = tokio::time::timeout_at(empty_at, work).await;
        // The time decides, not the wait: entries for which there is no room may end every wait early.
        if tokio::time::Instant::now() >= empty_at && !parent_is_final() {
            let building = Arc::clone(&shared);
            return blocking(move || assemble(&building, view, parent, &tip, Contents::Any)).await;
        }
    }
}

async fn ballot_arrives(shared: &Shared) {
    loop {
        let work = shared.work.notified();
        if !shared.mempool().awaits_ballot() {
            return;
        }
        work.await;
    }
}

/// Builds an empty block above the last block of the epoch, only to make that block final.
fn assemble_tail(shared: &Shared, seat: &Seat, view: View, parent: Parent, tip: &Tip) -> Option<Arc<Block>> {
    let later = tip.state.timestamp().saturating_add(Duration::from_millis(1));
    let header = BlockHeader {
        chain: shared.chain,
        epoch: seat.epoch.number,
        view,
        height: tip.state.height().next(),
        parent,
        payload_root: payload_root(&[]),
        entries: 0,
        state_root: tip.state.root(),
        timestamp: shared.synced.now().max(later),
        preference: tip.state.preference(),
        successor: tip.state.successor(),
    };
    let applied = tip.state.apply::<Arc<VerifiedEntry>>(&header, &[]);
    let state = applied.map_err(|error| debug!(%error, "no block can stand above the last one of the epoch")).ok()?.1;
    let block = Arc::new(Block { header, entries: Vec::new() });
    let tip = Tip { hash: block.hash(), state };
    shared.tree.lock().insert(Arc::new(Candidate { parent: parent.hash, entries: [].into(), applied: [].into(), tip }));
    Some(block)
}

fn parent_age(shared: &Shared, tip: &Tip) -> Duration {
    shared.synced.now().since(tip.state.timestamp())
}

/// The entries that a block must contain.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Contents {
    /// Nothing.
    Empty,
    /// At least one entry.
    Some,
    /// Any ready entries, possibly none.
    Any,
}

pub(super) fn assemble(shared: &Shared, view: View, parent: Parent, tip: &Tip, contents: Contents) -> Option<Arc<Block>> {
    let later = tip.state.timestamp().saturating_add(Duration::from_millis(1));
    let timestamp = shared.synced.now().max(later);
    let place = BlockContext { height: tip.state.height().next(), parent: parent.hash, timestamp, view };
    let mut draft = match tip.state.begin(place) {
        Ok(draft) => draft,
        Err(error) => {
            debug!(%error, "no block can follow");
            return None;
        }
    };
    let room = MAX_PENDING_BYTES.saturating_sub(shared.tree.lock().pending_bytes(parent.hash)).min(MAX_BLOCK_BYTES / 2);
    let (entries, applied) = match contents {
        Contents::Empty => (Vec::new(), Vec::new()),
        Contents::Some | Contents::Any => shared.mempool().fill(&mut draft, shared.config.block_entries, room),
    };
    if entries.is_empty() && contents == Contents::Some {
        return None;
    }
    let state = draft.finish();
    let block = Arc::new(block_between(&tip.state, &state, view, parent, &entries));
    let tip = Tip { hash: block.hash(), state };
    let candidate = Arc::new(Candidate { parent: parent.hash, entries: entries.into(), applied: applied.into(), tip });
    shared.shared_work.note_built(&candidate);
    shared.tree.lock().insert(candidate);
    Some(block)
}

/// Runs the deterministic checks of a block, and stores the resulting state in the tree.
pub(super) async fn validate(shared: &Arc<Shared>, block: Arc<Block>) -> Result<(), InvalidBlock> {
    let hash = block.hash();
    if shared.tree.lock().candidate(&hash).is_some() || shared.tree.lock().finalized().hash == hash {
        return Ok(());
    }
    let header = &block.header;
    if header.chain != shared.chain {
        return Err(InvalidBlock::Chain);
    }
    let tip = shared.tree.lock().tip(&header.parent.hash).ok_or(InvalidBlock::Parent)?;
    if let Some(built) = shared.shared_work.built(&hash)
        && built.entries.iter().map(|entry| entry.bytes()).eq(&block.entries)
        && let Some(state) = tip.state.adopt(&built.tip.state)
    {
        shared.tree.lock().insert(Arc::new(Candidate { tip: Tip { hash, state }, ..Candidate::clone(&built) }));
        return Ok(());
    }
    let checked = Arc::clone(&block);
    let hashes = blocking(move || checked.check_payload()).await?;

    let mut entries: Vec<Option<Arc<VerifiedEntry>>> = {
        let mempool = shared.mempool();
        hashes.iter().map(|hash| mempool.get(hash).cloned()).collect()
    };
    let missing: Vec<usize> = entries.iter().enumerate().filter(|(_, entry)| entry.is_none()).map(|(index, _)| index).collect();
    let unknown: Vec<EntryBytes> = missing.iter().map(|index| block.entries[*index].clone()).collect();
    for (index, result) in missing.into_iter().zip(shared.shared_work.verifier.verify_all(unknown, &tip.state).await) {
        entries[index] = Some(result.map_err(|reason| InvalidBlock::Entry { index, reason })?);
    }
    let entries: Arc<[Arc<VerifiedEntry>]> = entries.into_iter().flatten().collect();

    let applying = Arc::clone(&entries);
    let applied = Arc::clone(&block);
    let (applied, state) = blocking(move || tip.state.apply(&applied.header, &applying)).await?;
    shared.tree.lock().insert(Arc::new(Candidate {
        parent: header.parent.hash,
        entries,
        applied: applied.into(),
        tip: Tip { hash, state },
    }));
    Ok(())
}

/// Whether a validated block contains a [`Breach`](voting_core::state::Breach). Like the time, that costs the block this authority's
/// vote but never its validity, because authorities that run an older program may make it final.
pub(super) fn has_breach(shared: &Shared, block: &BlockHash) -> bool {
    shared.tree.lock().candidate(block).is_some_and(|candidate| candidate.tip.state.ends_with_breach())
}

/// Whether a block's timestamp is neither in the future nor older than the longest view. This depends on the local clock, so it
/// affects this authority's vote but never validity.
///
/// If the chain is already ahead of the clock, the earliest timestamp that the block can have is timely too. So the chain goes on,
/// and its time all but stands still until the clock has caught up.
pub(super) fn looks_timely(shared: &Shared, header: &BlockHeader) -> bool {
    let parent = shared.tree.lock().tip(&header.parent.hash);
    let is_earliest = parent.is_some_and(|tip| header.timestamp.since(tip.state.timestamp()) <= Duration::from_millis(1));
    let longest_view = Duration::from_millis(u64::from(shared.seat().epoch.timers.timeout_ms_max));
    let now = shared.synced.now();
    (is_earliest || header.timestamp <= now.saturating_add(MAX_CLOCK_SKEW))
        && now <= header.timestamp.saturating_add(longest_view + MAX_CLOCK_SKEW)
}
