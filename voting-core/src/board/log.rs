//! The append-only log of one election's recorded ballots.

use std::sync::Arc;

use super::checkpoint::{Checkpoint, Origin};
use super::tree::BoardTree;
use crate::block::EntryBytes;
use crate::entry::VerifiedEntry;
use crate::ids::{ChainId, Digest, ElectionId};
use crate::records::Disk;
use crate::spill::Spiller;

/// Name and tree of an election's log. The entries themselves stay in the ledger.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ElectionLog {
    origin: Origin,
    tree: BoardTree,
}

impl ElectionLog {
    /// The log of an election without ballots.
    #[must_use]
    pub fn new(chain: ChainId, election: ElectionId) -> Self {
        Self::with_tree(chain, election, BoardTree::new())
    }

    pub(crate) const fn with_tree(chain: ChainId, election: ElectionId, tree: BoardTree) -> Self {
        Self { origin: Origin { chain, election }, tree }
    }

    /// Its name.
    #[must_use]
    pub const fn origin(&self) -> Origin {
        self.origin
    }

    /// Its tree.
    #[must_use]
    pub const fn tree(&self) -> &BoardTree {
        &self.tree
    }

    /// Returns the entry's bytes if it belongs in this log, that is, if it casts a ballot in this election.
    #[must_use]
    pub fn content<'a>(&self, entry: &'a VerifiedEntry) -> Option<&'a EntryBytes> {
        let is_ballot = entry.ballot_hash().is_some() && entry.entry().election() == Some(self.origin.election);
        is_ballot.then(|| entry.bytes())
    }

    /// Processes the next ledger entry. Returns its index if it belongs in this log.
    pub fn push(&mut self, entry: &VerifiedEntry) -> Option<u64> {
        let content = self.content(entry)?;
        Some(self.tree.push(content.as_slice()))
    }

    /// [Spills](crate::spill) the tree's leaves if they have filled a batch.
    pub fn spill(&mut self, spiller: &Arc<dyn Spiller>) {
        self.tree.settle(&Disk::Background(Arc::clone(spiller)));
    }

    /// Returns the checkpoint of the first `size` entries, or `None` if the log is shorter.
    #[must_use]
    pub fn checkpoint(&self, size: u64) -> Option<Checkpoint> {
        let root: Digest = self.tree.root_at(size)?;
        Some(Checkpoint { origin: self.origin.to_string(), size, root })
    }
}
