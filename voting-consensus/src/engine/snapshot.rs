//! Snapshots of the engine's state, which a model checker can compare and hash.
//!
//! While time stands still, two engines of one authority with equal snapshots respond alike to the same inputs. A snapshot omits
//! state that only affects when and to whom messages are resent. It also omits a certificate's signatures, since any quorum is as
//! good as another.

use voting_core::certificate::{Certificate, Vote};
use voting_core::ids::{AuthorityIndex, BlockHash, Height, View};

use super::Engine;
use crate::view::{BlockState, Validity, ViewState};

/// The state that determines an engine's behaviour: see [`Engine::snapshot`].
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct EngineSnapshot {
    /// The current view.
    pub view: View,
    /// Height, view and hash of the last final block.
    pub head: (Height, View, BlockHash),
    /// Block of the highest Finalize certificate, if it cannot be committed yet.
    pub target: Option<BlockHash>,
    /// The non-empty views above the head, in ascending order.
    pub views: Vec<ViewSnapshot>,
    /// Blocks above the head, by hash.
    pub blocks: Vec<BlockSnapshot>,
    /// Whether the host has entries for a block, or a peer that abstains waits for the view to end.
    pub work: bool,
    /// Whether the leader and view timers are running.
    pub armed: bool,
    /// Whether the epoch's last block is final.
    pub ended: bool,
    /// See [`Engine::is_learning`].
    pub learning: bool,
    /// The authority must not vote in views up to this one.
    pub silent_through: View,
}

/// The state of one view.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ViewSnapshot {
    /// The view's number.
    pub view: View,
    /// The stored Notarize votes, sorted by author.
    pub notarize: Vec<(AuthorityIndex, BlockHash)>,
    /// The authors of the stored Skip votes, sorted.
    pub skip: Vec<AuthorityIndex>,
    /// The stored Finalize votes, sorted by author.
    pub finalize: Vec<(AuthorityIndex, BlockHash)>,
    /// The authorities that contradicted themselves, sorted.
    pub accused: Vec<AuthorityIndex>,
    /// The accepted proposal and its author.
    pub proposal: Option<(AuthorityIndex, BlockHash)>,
    /// The block of the Notarize certificate.
    pub notarization: Option<BlockHash>,
    /// Whether the view has a Skip certificate.
    pub skipped: bool,
    /// The block of the Finalize certificate.
    pub finalization: Option<BlockHash>,
    /// The block of this authority's Notarize vote.
    pub my_notarize: Option<BlockHash>,
    /// Whether this authority voted Skip.
    pub my_skip: bool,
    /// The block of this authority's Finalize vote.
    pub my_finalize: Option<BlockHash>,
    /// The host has been asked for a block.
    pub asked_to_build: bool,
}

/// The state of one block.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BlockSnapshot {
    /// The block's hash.
    pub hash: BlockHash,
    /// The view it was proposed in.
    pub view: View,
    /// The host has been asked whether it is valid.
    pub asked: bool,
    /// The host's verdict: `(valid, timely)`.
    pub verdict: Option<(bool, bool)>,
    /// Whether the block is in the journal.
    pub durable: bool,
}

impl Engine {
    /// Returns the state that determines this engine's behaviour.
    #[must_use]
    pub fn snapshot(&self) -> EngineSnapshot {
        let nothing = |view: View| ViewSnapshot { view, ..ViewSnapshot::default() };
        EngineSnapshot {
            view: self.view,
            head: (self.head.height, self.head.view, self.head.hash),
            target: self.target.as_ref().and_then(block_of),
            views: self.views.iter().map(of_view).filter(|snapshot| *snapshot != nothing(snapshot.view)).collect(),
            blocks: self.blocks.iter().map(of_block).collect(),
            work: self.work || self.abstainers.await_end_of(self.view),
            armed: self.timing.is_armed(),
            ended: self.ended,
            learning: self.is_learning(),
            silent_through: self.learning.silent_through,
        }
    }
}

fn block_of(certificate: &Certificate) -> Option<BlockHash> {
    certificate.statement.block()
}

fn of_view((view, state): (&View, &ViewState)) -> ViewSnapshot {
    let author_and_block = |vote: &Vote| Some((vote.authority, vote.statement.block()?));
    let own = |vote: &Option<Vote>| vote.and_then(|vote| vote.statement.block());
    let (notarize, skip, finalize) = state.votes.by_kind();
    let mut accused = state.votes.accused().to_vec();
    accused.sort_unstable();
    ViewSnapshot {
        view: *view,
        notarize: notarize.filter_map(author_and_block).collect(),
        skip: skip.map(|vote| vote.authority).collect(),
        finalize: finalize.filter_map(author_and_block).collect(),
        accused,
        proposal: state.proposal.map(|(hash, vote)| (vote.authority, hash)),
        notarization: state.notarization.as_ref().and_then(block_of),
        skipped: state.skip.is_some(),
        finalization: state.finalization.as_ref().and_then(block_of),
        my_notarize: own(&state.own.notarize),
        my_skip: state.own.skip.is_some(),
        my_finalize: own(&state.own.finalize),
        asked_to_build: state.asked_to_build,
    }
}

fn of_block((hash, state): (&BlockHash, &BlockState)) -> BlockSnapshot {
    let (asked, verdict) = match state.validity {
        Validity::AwaitingParent => (false, None),
        Validity::Pending => (true, None),
        Validity::Valid { timely } => (true, Some((true, timely))),
        Validity::Invalid => (true, Some((false, false))),
    };
    BlockSnapshot { hash: *hash, view: state.block.header.view, asked, verdict, durable: state.durable }
}
