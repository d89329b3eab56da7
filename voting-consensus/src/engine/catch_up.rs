//! Catch-up: requests missing blocks from peers, and serves their requests.
//!
//! A Finalize certificate authenticates its block and, through parent hashes, every block before it.
//! So an authority that is behind needs one certificate to know where to go, and can take the blocks
//! from anyone.

use std::collections::BTreeMap;
use std::time::Duration;

use voting_core::block::{Block, FinalizedBlock};
use voting_core::ids::{AuthorityIndex, BlockHash, Height};

use super::Engine;
use crate::input::TimerId;
use crate::message::{MAX_CATCH_UP_BLOCKS, Message};
use crate::output::Output;

/// An unanswered request goes to the next authority after this long.
const REQUEST_TIMEOUT: Duration = Duration::from_millis(250);

/// The state that decides which peer gets the next request.
#[derive(Debug, Clone, Default)]
pub(super) struct CatchUp {
    /// Whether a request is in flight.
    waiting: bool,
    /// The peer that last sent a new certificate. It probably has the block.
    preferred: Option<AuthorityIndex>,
    /// The round-robin position, used when no peer is preferred.
    turn: u16,
    /// The peers that claim a greater height. Only their blocks can prove the claim.
    ahead: BTreeMap<AuthorityIndex, Height>,
    /// The peer from `ahead` that got the last request.
    asked: Option<AuthorityIndex>,
}

impl CatchUp {
    pub(super) fn prefer(&mut self, authority: AuthorityIndex) {
        self.preferred = Some(authority);
    }

    /// Returns the next peer that claims to be ahead. They take turns, so that a false claim cannot starve the others.
    fn next_ahead(&mut self) -> Option<AuthorityIndex> {
        let after = self.asked.map_or(0, |asked| asked.0.saturating_add(1));
        let next = self.ahead.range(AuthorityIndex(after)..).chain(&self.ahead).next().map(|(authority, _)| *authority);
        self.asked = next.or(self.asked);
        next
    }
}

impl Engine {
    /// Whether a certificate proves blocks final that this authority does not have yet.
    #[must_use]
    pub const fn is_behind(&self) -> bool {
        self.target.is_some()
    }

    /// Requests missing blocks from one peer, unless a request is in flight.
    pub(super) fn request_missing(&mut self) {
        if self.catch_up.waiting {
            return;
        }
        let head = self.head.height;
        self.catch_up.ahead.retain(|_, height| *height > head);
        let unknown = self.missing_block();
        let ahead = self.catch_up.next_ahead();
        // A target is left only while blocks are missing to commit it.
        let behind = self.target.is_some() || ahead.is_some();
        if !behind && unknown.is_none() {
            return;
        }
        let Some(to) = ahead.or_else(|| self.next_peer()) else { return };
        self.catch_up.waiting = true;
        if behind {
            self.out.push(Output::Send { to, message: Message::RequestBlocks { from: self.head.height.next() } });
        }
        if let Some(hash) = unknown {
            self.out.push(Output::Send { to, message: Message::RequestBlock { hash } });
        }
        self.set_timer(TimerId::CatchUp, REQUEST_TIMEOUT);
    }

    /// Abandons an unanswered request, so that the next peer gets one.
    pub(super) fn on_catch_up_timer(&mut self) {
        self.catch_up.waiting = false;
        self.catch_up.preferred = None;
        if let Some(peer) = self.catch_up.asked {
            self.catch_up.ahead.remove(&peer);
        }
    }

    /// Returns an unknown block that is certified, or is the ancestor of a certified block.
    fn missing_block(&self) -> Option<BlockHash> {
        let certified = self.target.iter().filter_map(|target| target.statement.block());
        let notarized = self.views.values().filter_map(|state| state.notarized());
        certified.chain(notarized).find_map(|hash| self.first_unknown(hash))
    }

    /// Returns the first unknown block on the path from `hash` down to the head.
    fn first_unknown(&self, mut hash: BlockHash) -> Option<BlockHash> {
        while hash != self.head.hash {
            match self.blocks.get(&hash) {
                None => return Some(hash),
                Some(known) if known.block.header.parent.view < self.head.view => return None,
                Some(known) => hash = known.block.header.parent.hash,
            }
        }
        None
    }

    fn next_peer(&mut self) -> Option<AuthorityIndex> {
        if let Some(preferred) = self.catch_up.preferred.take() {
            return Some(preferred);
        }
        let (n, me) = (self.config.epoch.len() as u16, self.config.me.0);
        let others = if me < n { n - 1 } else { n };
        if others == 0 {
            return None;
        }
        self.catch_up.turn = (self.catch_up.turn + 1) % others;
        let after = if me < n { me + 1 } else { 0 };
        Some(AuthorityIndex((after + self.catch_up.turn) % n))
    }

    /// Commits the blocks that a peer proves final. If there are none, forgets the peer's claim to be ahead.
    pub(super) fn on_blocks(&mut self, from: AuthorityIndex, blocks: Vec<FinalizedBlock>) {
        if blocks.len() > MAX_CATCH_UP_BLOCKS {
            return;
        }
        self.catch_up.waiting = false;
        let chain = self.proven_chain(blocks);
        if chain.is_empty() {
            self.catch_up.ahead.remove(&from);
        } else {
            self.commit(chain);
        }
    }

    /// Returns the longest run of `blocks` that extends the head within this epoch, and ends in a proof of finality.
    fn proven_chain(&self, blocks: Vec<FinalizedBlock>) -> Vec<FinalizedBlock> {
        let (mut parent, mut height) = (self.head.hash, self.head.height);
        let (mut chain, mut proven_len) = (Vec::new(), 0);
        for mut finalized in blocks.into_iter().skip_while(|finalized| finalized.block.header.height <= self.head.height) {
            let header = &finalized.block.header;
            let is_next = header.parent.hash == parent && header.height == height.next() && self.is_in_epoch(header);
            if !is_next || !self.rules.entries_match_header(&finalized.block) {
                break;
            }
            (parent, height) = (finalized.block.hash(), header.height);
            let is_last = header.successor.is_some();
            if self.rules.proves_finality(&self.config, &finalized) {
                proven_len = chain.len() + 1;
            } else {
                finalized.certificate = None;
                finalized.tail.clear();
            }
            chain.push(finalized);
            if is_last {
                break; // the next epoch's engine verifies the rest
            }
        }
        chain.truncate(proven_len);
        chain
    }

    /// Accepts a single block, if it is the one that the engine is missing.
    pub(super) fn on_block(&mut self, block: Block) {
        let (hash, header) = (block.hash(), &block.header);
        if !self.is_in_epoch(header) || header.view <= self.head.view {
            return;
        }
        if self.missing_block() == Some(hash) && self.rules.entries_match_header(&block) {
            self.catch_up.waiting = false;
            self.insert_block(hash, block);
        }
    }

    pub(super) fn on_request_block(&mut self, from: AuthorityIndex, hash: BlockHash) {
        if let Some(known) = self.blocks.get(&hash) {
            let block = Box::new(known.block.as_ref().clone());
            self.out.push(Output::Send { to: from, message: Message::Block(block) });
        }
    }

    pub(super) fn on_request_blocks(&mut self, from: AuthorityIndex, height: Height) {
        if height.0 > 0 && height <= self.head.height {
            self.out.push(Output::ReadBlocks { to: from, from: height });
        }
    }

    /// Helps a peer that is behind, or remembers to request blocks from one that is ahead. A certificate would not do instead of
    /// the blocks: it may belong to an epoch that this node has not reached.
    pub(super) fn on_hello(&mut self, from: AuthorityIndex, height: Height) {
        if height < self.head.height {
            self.send_head(from);
        } else if self.rules.peer_is_ahead(self.head, height) {
            self.catch_up.ahead.insert(from, height);
        }
    }
}
