//! The checker's store of all observed blocks. It validates them independently of the simulated application.

use std::collections::BTreeMap;
use std::sync::Arc;

use voting_core::block::{Block, BlockHeader};
use voting_core::epoch::LeaderPolicy;
use voting_core::ids::{AuthorityIndex, BlockHash, Digest, Height, View};
use voting_core::preference::Preference;
use voting_core::time::Timestamp;
use voting_core::{Canonical, ChainId};

use super::elections::{Elections, Register};
use super::entries::{Change, LeadRequest, entries_of};
use super::epochs::{FIRST_EPOCH, SimEpochs};

#[derive(Debug)]
struct ObservedBlock {
    block: Block,
    valid: Option<bool>,
    /// The authorities that proposed it, as a bit mask.
    proposers: u64,
    /// Its honest proposer, if any.
    leader: Option<AuthorityIndex>,
    /// The elections after the block, if it is valid.
    elections: Option<Elections>,
}

#[derive(Debug)]
pub(super) struct Blocks {
    chain: ChainId,
    epochs: Arc<SimEpochs>,
    founded: Elections,
    known: BTreeMap<BlockHash, ObservedBlock>,
}

impl Blocks {
    pub(super) fn new(chain: ChainId, epochs: Arc<SimEpochs>, register: Arc<Register>) -> Self {
        Self { chain, epochs, founded: Elections::founded(register), known: BTreeMap::new() }
    }

    pub(super) fn insert(&mut self, block: &Block) {
        self.entry(block.hash(), block);
    }

    pub(super) fn on_proposal(&mut self, block: &Block, by: AuthorityIndex) {
        self.entry(block.hash(), block).proposers |= 1 << (by.0 % 64);
    }

    /// Returns the block's record. A liar can send one header with different entries; the matching entries win.
    fn entry(&mut self, hash: BlockHash, block: &Block) -> &mut ObservedBlock {
        let fits = self.known.contains_key(&hash) || block.check_payload().is_ok();
        let known =
            || ObservedBlock { block: block.clone(), valid: (!fits).then_some(false), proposers: 0, leader: None, elections: None };
        let known = self.known.entry(hash).or_insert_with(known);
        if known.valid == Some(false) && block.check_payload().is_ok() && known.block != *block {
            known.block = block.clone();
            known.valid = None;
        }
        known
    }

    pub(super) fn led_by(&mut self, hash: BlockHash, leader: AuthorityIndex) {
        if let Some(known) = self.known.get_mut(&hash) {
            known.leader = Some(leader);
        }
    }

    pub(super) fn header(&self, hash: &BlockHash) -> Option<&BlockHeader> {
        Some(&self.known.get(hash)?.block.header)
    }

    pub(super) fn proposers(&self, hash: &BlockHash) -> u64 {
        self.known.get(hash).map_or(0, |known| known.proposers)
    }

    /// The honest authority that proposed a block.
    pub(super) fn leader_of(&self, hash: &BlockHash) -> Option<AuthorityIndex> {
        self.known.get(hash)?.leader
    }

    /// Returns the block's leader preference, if it was made in `epoch`.
    pub(super) fn preference_of(&self, hash: &BlockHash, epoch: u32) -> Option<Preference> {
        let preference = self.header(hash)?.preference?;
        let mut at = *hash;
        while let Some(header) = self.header(&at).filter(|header| header.epoch == epoch) {
            if header.view == preference.since {
                return Some(preference);
            }
            at = header.parent.hash;
        }
        None
    }

    /// Whether a block and all its ancestors are valid.
    pub(super) fn is_valid(&mut self, hash: &BlockHash) -> bool {
        let mut unsure = Vec::new();
        let mut at = *hash;
        while at != BlockHash::GENESIS {
            let Some(known) = self.known.get(&at) else { break };
            match known.valid {
                Some(_) => break,
                None => unsure.push(at),
            }
            at = known.block.header.parent.hash;
        }
        let mut valid = at == BlockHash::GENESIS || self.known.get(&at).is_some_and(|known| known.valid == Some(true));
        for at in unsure.iter().rev() {
            let elections = if valid && self.follows(at) { self.elections_after(at) } else { None };
            valid = elections.is_some();
            if let Some(known) = self.known.get_mut(at) {
                (known.valid, known.elections) = (Some(valid), elections);
            }
        }
        valid
    }

    /// Applies a block to its valid parent's elections. Returns `None` if an entry is refused.
    fn elections_after(&self, hash: &BlockHash) -> Option<Elections> {
        let Block { header, .. } = &self.known.get(hash)?.block;
        let parent = self.known.get(&header.parent.hash);
        let before = parent.map_or(Some(&self.founded), |parent| parent.elections.as_ref())?;
        before.after(header, &entries_of(&self.known.get(hash)?.block)?)
    }

    /// Whether a block correctly extends its parent, which must be valid.
    fn follows(&self, hash: &BlockHash) -> bool {
        let Some(ObservedBlock { block, .. }) = self.known.get(hash) else { return false };
        let (header, entries) = (&block.header, entries_of(block).unwrap_or_default());
        let genesis = (View(0), Height(0), Timestamp::default(), Digest::ZERO, None);
        let parent = self.header(&header.parent.hash);
        let (view, height, time, root, preference) =
            parent.map_or(genesis, |p| (p.view, p.height, p.timestamp, p.state_root, p.preference));
        let state =
            entries.iter().fold(root, |root, entry| Digest::of_parts("voting/sim-state/v1", &[&root.0, &entry.to_le_bytes()]));
        let term = preference.map_or(0, |preference| preference.term);
        let wishes: Vec<u32> = entries.iter().filter_map(|entry| Some(LeadRequest::of_entry(*entry)?.term)).collect();
        let in_order = wishes.iter().zip(term + 1..).all(|(wish, next)| *wish == next);
        header.chain == self.chain
            && self.is_of_epoch(header, &entries, parent)
            && header.parent.view == view
            && header.view > view
            && header.height == height.next()
            && header.timestamp > time
            && header.state_root == state
            && in_order
            && self.are_new(&entries, &header.parent.hash)
    }

    /// Whether the block's epoch follows from its parent, and its successor from its last entry.
    fn is_of_epoch(&self, header: &BlockHeader, entries: &[u64], parent: Option<&BlockHeader>) -> bool {
        let (last, others) = entries.split_last().map_or((None, entries), |(last, others)| (Some(*last), others));
        let Some(sim_epoch) = self.epochs.get(header.epoch) else { return false };
        let elects = sim_epoch.epoch.leader == LeaderPolicy::Elected;
        let can_lead = |wish: LeadRequest| elects && usize::from(wish.leader.0) < sim_epoch.epoch.len();
        let wishes_fit = entries.iter().filter_map(|entry| LeadRequest::of_entry(*entry)).all(can_lead);
        let ends = last.and_then(Change::of_entry).map(|change| change.to);
        let successor = ends.and_then(|to| Some(self.epochs.get(to)?.epoch.digest()));
        let changes_fit = ends.is_none_or(|to| to == header.epoch + 1 && successor.is_some())
            && others.iter().all(|entry| Change::of_entry(*entry).is_none());
        if !wishes_fit || !changes_fit {
            return false;
        }
        match parent.filter(|parent| parent.successor.is_some()) {
            None => header.epoch == parent.map_or(FIRST_EPOCH, |parent| parent.epoch) && header.successor == successor,
            Some(parent) if parent.epoch == header.epoch => {
                entries.is_empty() && (header.successor, header.preference) == (parent.successor, parent.preference)
            }
            Some(parent) => parent.epoch + 1 == header.epoch && parent.entries > 0 && header.successor == successor,
        }
    }

    /// Whether the entries are distinct, and appear in no ancestor.
    fn are_new(&self, entries: &[u64], parent: &BlockHash) -> bool {
        let mut seen = entries.to_vec();
        seen.sort_unstable();
        if seen.windows(2).any(|pair| pair[0] == pair[1]) {
            return false;
        }
        let mut at = self.known.get(parent);
        while let Some(known) = at {
            if entries_of(&known.block).unwrap_or_default().iter().any(|entry| seen.binary_search(entry).is_ok()) {
                return false;
            }
            at = self.known.get(&known.block.header.parent.hash);
        }
        true
    }
}
