//! Proposals: builds and sends this authority's, and checks those of other leaders.

use std::sync::Arc;

use voting_core::block::{Block, BlockHeader};
use voting_core::certificate::{Certificate, Statement, Vote};
use voting_core::ids::{AuthorityIndex, BlockHash, View};

use super::Engine;
use crate::message::{MAX_PROPOSAL_SKIPS, Message, Proposal};
use crate::output::Output;
use crate::view::{BlockState, Validity};

impl Engine {
    /// Asks the host for a block if this authority leads the current view.
    pub(super) fn try_build(&mut self) {
        let view = self.view;
        let Some(parent) = self.rules.parent_to_build_on(self.head, &self.views, view) else { return };
        let Some(height) = self.applied_height(&parent.hash) else { return };
        if self.leader_on(&parent.hash, view, height.next()) != Some(self.config.me) || !self.may_vote(view) {
            return;
        }
        let empty = self.depth() >= self.config.max_depth;
        let state = self.views.entry(view).or_default();
        if state.asked_to_build || !self.rules.may_propose(state.own) {
            return;
        }
        state.asked_to_build = true;
        self.changes += 1;
        self.out.push(Output::Build { view, parent, empty });
    }

    /// Votes for the block that the host built, and proposes it.
    pub(super) fn on_built(&mut self, view: View, block: Arc<Block>) {
        let (hash, parent) = (block.hash(), block.header.parent);
        let state = self.views.entry(view).or_default();
        let wanted = view == self.view && state.asked_to_build && self.rules.may_propose(state.own);
        if !wanted || block.header.view != view || !self.is_justified(view, parent) || self.drop_if_needless(&block) {
            return;
        }
        self.blocks
            .insert(hash, BlockState { block: Arc::clone(&block), validity: Validity::Valid { timely: true }, durable: false });
        let vote = self.cast(Statement::Notarize { view, block: hash });
        self.views.entry(view).or_default().proposal = Some((hash, vote));
        self.send_proposal(view);
    }

    /// Sends or resends this authority's proposal for `view`, with the certificates that justify it.
    pub(super) fn send_proposal(&mut self, view: View) {
        let Some((hash, vote)) = self.views.get(&view).and_then(|state| state.proposal) else { return };
        if vote.authority != self.config.me {
            return;
        }
        let Some(block) = self.blocks.get(&hash).map(|known| known.block.as_ref().clone()) else { return };
        let (parent, mut skips) = self.justification(block.header.parent.view, view);
        let ahead = skips.len().saturating_sub(MAX_PROPOSAL_SKIPS);
        for certificate in skips.drain(..ahead) {
            self.out.push(Output::Broadcast(Message::Certificate(certificate)));
        }
        let parent_header = if self.has_elected_leaders() { self.header_of(&block.header.parent.hash).cloned() } else { None };
        self.out.push(Output::Broadcast(Message::Proposal(Box::new(Proposal { block, vote, parent, skips, parent_header }))));
    }

    /// Returns the certificate of a parent, and the Skip certificates of the views between its view and `view`.
    pub(super) fn justification(&self, parent_view: View, view: View) -> (Option<Certificate>, Vec<Certificate>) {
        let parent = if parent_view == self.head.view {
            self.head_certificate.clone()
        } else {
            self.views.get(&parent_view).and_then(|state| state.notarization.clone())
        };
        let between = parent_view.next().0..view.0;
        (parent, between.filter_map(|gap| self.views.get(&View(gap))?.skip.clone()).collect())
    }

    /// Handles a peer's proposal. Its certificates take effect even if its block is rejected.
    pub(super) fn on_proposal(&mut self, from: AuthorityIndex, proposal: Proposal) {
        let Proposal { block, vote, parent, skips, parent_header } = proposal;
        if skips.len() > MAX_PROPOSAL_SKIPS {
            return;
        }
        for certificate in parent.into_iter().chain(skips) {
            self.on_certificate(from, certificate);
        }
        self.try_enter_view();

        let (hash, header) = (block.hash(), &block.header);
        let view = header.view;
        if view <= self.head.view {
            self.send_head(from);
            return;
        }
        let Some(leader) = self.leader_of_proposal(header, parent_header.as_ref()) else { return };
        let is_well_formed = self.is_in_epoch(header) && vote.statement == Statement::Notarize { view, block: hash };
        if !is_well_formed || !self.rules.proposer_is_leader(vote.authority, leader) || leader == self.config.me {
            return;
        }
        if !self.rules.entries_match_header(&block) {
            return;
        }
        if view < self.view {
            self.store_if_certified(view, hash, block);
        } else if view <= self.view.next()
            && self.rules.extends_certified_block(self.head, &self.views, header, self.height_of(&header.parent.hash))
        {
            self.add_proposal(hash, block, vote);
        }
    }

    /// Verifies and adds the leader's vote. The first proposal of a view becomes the candidate for this authority's vote.
    fn add_proposal(&mut self, hash: BlockHash, block: Block, vote: Vote) {
        let view = block.header.view;
        let state = self.views.entry(view).or_default();
        if state.proposal.is_some_and(|(known, _)| known == hash) {
            return;
        }
        let vote = match state.votes.get(&vote) {
            // Use the stored vote: the signature of the new copy has not been verified.
            Some(stored) => *stored,
            None if self.rules.vote_is_authentic(&self.config, &vote) => {
                self.add_vote(vote);
                vote
            }
            None => return,
        };
        let state = self.views.entry(view).or_default();
        if state.proposal.is_none() && state.own.skip.is_none() {
            state.proposal = Some((hash, vote));
            self.insert_block(hash, block);
        } else {
            self.store_if_certified(view, hash, block);
        }
    }

    /// Like [`Self::leader_of`], but falls back on the parent header from the proposal, which its hash authenticates.
    fn leader_of_proposal(&self, header: &BlockHeader, parent: Option<&BlockHeader>) -> Option<AuthorityIndex> {
        let from_proposal = || {
            let parent = parent.filter(|parent| parent.hash() == header.parent.hash)?;
            Some(self.leader_with_preference(header.view, header.height, parent.preference))
        };
        self.leader_of(header).or_else(from_proposal)
    }

    /// Stores a block from any source, if a quorum has certified it.
    fn store_if_certified(&mut self, view: View, hash: BlockHash, block: Block) {
        if self.views.get(&view).is_some_and(|state| state.certifies(hash)) && !self.blocks.contains_key(&hash) {
            self.insert_block(hash, block);
        }
    }

    /// Asks the host to validate every block whose parent it has applied.
    pub(super) fn request_validations(&mut self) {
        let waiting = |known: &&BlockState| known.validity == Validity::AwaitingParent;
        let ready: Vec<Arc<Block>> = self
            .blocks
            .values()
            .filter(waiting)
            .filter(|known| self.applied_height(&known.block.header.parent.hash).is_some())
            .map(|known| Arc::clone(&known.block))
            .collect();
        for block in ready {
            let hash = block.hash();
            let height = self.applied_height(&block.header.parent.hash);
            let Some(known) = self.blocks.get_mut(&hash) else { continue };
            self.changes += 1;
            if height.map(|height| height.next()) == Some(block.header.height) {
                known.validity = Validity::Pending;
                self.out.push(Output::Validate { block });
            } else {
                known.validity = Validity::Invalid;
            }
        }
    }

    /// Stores the host's verdict on a block.
    pub(super) fn on_validated(&mut self, hash: BlockHash, valid: bool, timely: bool) {
        if let Some(known) = self.blocks.get_mut(&hash)
            && known.validity == Validity::Pending
        {
            known.validity = self.rules.block_validity(valid, timely);
            self.changes += 1;
        }
    }
}
