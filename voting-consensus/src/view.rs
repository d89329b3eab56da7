//! The engine's state for each view and each block above the head.

use std::collections::BTreeMap;
use std::sync::Arc;

use voting_core::block::Block;
use voting_core::certificate::{Certificate, Statement, Vote};
use voting_core::ids::{BlockHash, View};

use crate::vote_keeper::VoteKeeper;

/// The views above the head.
pub(crate) type Views = BTreeMap<View, ViewState>;

/// The proposal, votes and certificates of one view.
#[derive(Debug, Clone, Default)]
pub(crate) struct ViewState {
    pub(crate) votes: VoteKeeper,
    /// The proposal this authority may vote for, and the leader's vote for it.
    pub(crate) proposal: Option<(BlockHash, Vote)>,
    pub(crate) notarization: Option<Certificate>,
    pub(crate) skip: Option<Certificate>,
    pub(crate) finalization: Option<Certificate>,
    pub(crate) own: OwnVotes,
    /// The host has been asked for a block.
    pub(crate) asked_to_build: bool,
}

impl ViewState {
    /// Returns the block of the Notarize certificate.
    pub(crate) fn notarized(&self) -> Option<BlockHash> {
        self.notarization.as_ref()?.statement.block()
    }

    /// Returns the slot for certificates of this kind of statement.
    pub(crate) fn slot(&mut self, statement: &Statement) -> &mut Option<Certificate> {
        match statement {
            Statement::Notarize { .. } => &mut self.notarization,
            Statement::Skip { .. } => &mut self.skip,
            Statement::Finalize { .. } => &mut self.finalization,
        }
    }

    /// Returns the certificates, strongest first: Finalize, Notarize, Skip.
    pub(crate) fn certificates(&self) -> impl Iterator<Item = &Certificate> {
        [&self.finalization, &self.notarization, &self.skip].into_iter().flatten()
    }

    /// Whether the block has a Notarize or a Finalize certificate.
    pub(crate) fn certifies(&self, block: BlockHash) -> bool {
        self.certificates().any(|certificate| certificate.statement.block() == Some(block))
    }

    /// Whether a vote adds anything: it is not stored yet, and its statement has no certificate.
    pub(crate) fn needs(&self, vote: &Vote) -> bool {
        self.votes.get(vote).is_none() && self.certificates().all(|certificate| certificate.statement != vote.statement)
    }
}

/// This authority's votes in one view.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct OwnVotes {
    pub(crate) notarize: Option<Vote>,
    pub(crate) skip: Option<Vote>,
    pub(crate) finalize: Option<Vote>,
}

impl OwnVotes {
    /// Returns the slot for votes of this kind of statement.
    pub(crate) fn slot(&mut self, statement: &Statement) -> &mut Option<Vote> {
        match statement {
            Statement::Notarize { .. } => &mut self.notarize,
            Statement::Skip { .. } => &mut self.skip,
            Statement::Finalize { .. } => &mut self.finalize,
        }
    }

    pub(crate) fn with(mut self, vote: Vote) -> Self {
        *self.slot(&vote.statement) = Some(vote);
        self
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = Vote> {
        [self.notarize, self.skip, self.finalize].into_iter().flatten()
    }
}

/// A block that is not final yet.
#[derive(Debug, Clone)]
pub(crate) struct BlockState {
    pub(crate) block: Arc<Block>,
    pub(crate) validity: Validity,
    /// Whether the block is in the journal.
    pub(crate) durable: bool,
}

impl BlockState {
    /// Marks the block as journalled. The first call returns the block, which the caller must then write.
    pub(crate) fn mark_durable(&mut self) -> Option<&Block> {
        let was_durable = std::mem::replace(&mut self.durable, true);
        (!was_durable).then_some(&self.block)
    }
}

/// The progress of a block's validation by the host.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Validity {
    /// The host does not hold the parent's state yet.
    AwaitingParent,
    /// The host is validating the block.
    Pending,
    /// The block is valid. `timely` is the verdict of the local clock.
    Valid {
        timely: bool,
    },
    Invalid,
}
