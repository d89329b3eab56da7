//! Blocks on their way to finality, each with the state after it.
//!
//! The finalized tip is the trunk; candidates are built or validated blocks on top of it. A block is
//! built or checked on top of any of them, and finality makes one branch the trunk.

use std::collections::HashMap;
use std::sync::Arc;

use voting_core::entry::VerifiedEntry;
use voting_core::ids::{BlockHash, EntryHash};
use voting_core::state::EntryEffect;

use crate::mempool::Tip;

/// A block whose entries have been applied.
#[derive(Debug, Clone)]
pub(super) struct Candidate {
    pub(super) parent: BlockHash,
    pub(super) entries: Arc<[Arc<VerifiedEntry>]>,
    pub(super) applied: Arc<[EntryEffect]>,
    pub(super) tip: Tip,
}

/// The finalized tip and the candidates above it.
#[derive(Debug)]
pub(super) struct Tree {
    finalized: Tip,
    candidates: HashMap<BlockHash, Arc<Candidate>>,
}

impl Tree {
    pub(super) fn new(finalized: Tip) -> Self {
        Self { finalized, candidates: HashMap::new() }
    }

    pub(super) fn finalized(&self) -> &Tip {
        &self.finalized
    }

    /// Returns the tip that a child of this block builds on.
    pub(super) fn tip(&self, hash: &BlockHash) -> Option<Tip> {
        if self.finalized.hash == *hash {
            return Some(self.finalized.clone());
        }
        self.candidates.get(hash).map(|candidate| candidate.tip.clone())
    }

    pub(super) fn candidate(&self, hash: &BlockHash) -> Option<Arc<Candidate>> {
        self.candidates.get(hash).cloned()
    }

    /// Returns the size of the entries in a block and in its ancestors, as far as they are not final.
    pub(super) fn pending_bytes(&self, mut hash: BlockHash) -> usize {
        let mut bytes = 0;
        while let Some(candidate) = self.candidates.get(&hash) {
            bytes += candidate.entries.iter().map(|entry| entry.bytes().as_slice().len()).sum::<usize>();
            hash = candidate.parent;
        }
        bytes
    }

    /// Whether an entry is in a block above the finalized one.
    pub(super) fn holds(&self, entry: &EntryHash) -> bool {
        self.candidates.values().any(|candidate| candidate.entries.iter().any(|held| held.hash() == *entry))
    }

    pub(super) fn insert(&mut self, candidate: Arc<Candidate>) {
        if candidate.tip.state.height() > self.finalized.state.height() {
            self.candidates.insert(candidate.tip.hash, candidate);
        }
    }

    /// Makes a candidate the final tip, and drops all candidates up to its height.
    pub(super) fn finalize(&mut self, candidate: &Candidate) {
        self.finalized = candidate.tip.clone();
        let height = self.finalized.state.height();
        self.candidates.retain(|_, other| other.tip.state.height() > height);
    }
}
