//! The simulated application. Entries are numbers, the state is a hash chain over them, and no entry may appear twice.

use std::collections::BTreeSet;
use std::sync::Arc;

use voting_core::Canonical;
use voting_core::ChainId;
use voting_core::block::{Block, BlockHeader, EntryBytes, Parent, payload_root};
use voting_core::epoch::LeaderPolicy;
use voting_core::ids::{BlockHash, Digest, Height, View};
use voting_core::preference::Preference;
use voting_core::time::Timestamp;

use super::elections::{Elections, Register, is_of_election};
use super::entries::{Change, LeadRequest, entries_of};
use super::epochs::{FIRST_EPOCH, SimEpochs};

/// State after a block.
#[derive(Debug, Clone)]
pub(super) struct AppState {
    epochs: Arc<SimEpochs>,
    /// Number of the epoch that decides on the next block.
    pub(super) epoch: u32,
    /// The first height that it decides on.
    pub(super) first: Height,
    /// The digest of the next epoch, once this epoch's last block is applied.
    successor: Option<Digest>,
    pub(super) hash: BlockHash,
    pub(super) height: Height,
    pub(super) view: View,
    root: Digest,
    pub(super) timestamp: Timestamp,
    pub(super) preference: Option<Preference>,
    pub(super) included: Arc<BTreeSet<u64>>,
    pub(super) elections: Elections,
}

impl AppState {
    pub(super) fn genesis(epochs: Arc<SimEpochs>, register: Arc<Register>) -> Self {
        Self {
            epochs,
            epoch: FIRST_EPOCH,
            first: Height(1),
            successor: None,
            hash: BlockHash::GENESIS,
            height: Height(0),
            view: View(0),
            root: Digest::ZERO,
            timestamp: Timestamp::default(),
            preference: None,
            included: Arc::default(),
            elections: Elections::founded(register),
        }
    }

    /// Enters the next epoch, if this state ends its own. Call this only for a final block.
    pub(super) fn entered(mut self) -> Self {
        if self.successor.take().is_some() {
            self.epoch += 1;
            self.first = self.height.next();
        }
        self
    }

    /// Whether the epoch has ended, so that only tail blocks may follow.
    pub(super) const fn is_last(&self) -> bool {
        self.successor.is_some()
    }

    /// Returns the next block's time: `clock`, but at least 1 ms after the parent's.
    pub(super) fn time_of_next(&self, clock: Timestamp) -> Timestamp {
        clock.max(self.timestamp.saturating_add(std::time::Duration::from_millis(1)))
    }

    /// Builds a block on this state.
    pub(super) fn build(&self, chain: ChainId, view: View, time: Timestamp, entries: &[u64]) -> Block {
        let bytes: Vec<EntryBytes> = entries.iter().map(|entry| EntryBytes::new(entry.to_le_bytes().to_vec())).collect();
        let hashes: Vec<_> = bytes.iter().map(EntryBytes::hash).collect();
        let timestamp = self.time_of_next(time);
        let preference =
            entries.iter().fold(self.preference, |preference, entry| self.preference_after(preference, *entry, view, timestamp));
        let successor = entries.iter().fold(self.successor, |successor, entry| self.successor_of(*entry).or(successor));
        let header = BlockHeader {
            chain,
            epoch: self.epoch,
            view,
            height: self.height.next(),
            parent: Parent { view: self.view, hash: self.hash },
            payload_root: payload_root(&hashes),
            entries: bytes.len() as u32,
            state_root: entries.iter().fold(self.root, |root, entry| step(root, *entry)),
            timestamp,
            preference,
            successor,
        };
        Block { header, entries: bytes }
    }

    /// Returns the state after `block`, or `None` if the block is invalid.
    pub(super) fn apply(&self, block: &Block) -> Option<Self> {
        let header = &block.header;
        block.check_payload().ok()?;
        let entries = entries_of(block)?;
        let mut included = self.included.as_ref().clone();
        let (mut root, mut preference, mut successor) = (self.root, self.preference, self.successor);
        for entry in entries.iter().copied() {
            if successor.is_some() || !included.insert(entry) || !self.is_next(preference, entry) {
                return None;
            }
            preference = self.preference_after(preference, entry, header.view, header.timestamp);
            successor = self.successor_of(entry);
            root = step(root, entry);
        }
        let fits = header.parent.hash == self.hash && header.height == self.height.next() && header.timestamp > self.timestamp;
        let matches_header = (root, preference, successor) == (header.state_root, header.preference, header.successor);
        if !fits || !matches_header || header.epoch != self.epoch {
            return None;
        }
        Some(Self {
            epochs: Arc::clone(&self.epochs),
            epoch: self.epoch,
            first: self.first,
            successor,
            hash: header.hash(),
            height: header.height,
            view: header.view,
            root,
            timestamp: header.timestamp,
            preference,
            included: Arc::new(included),
            elections: self.elections.after(header, &entries)?,
        })
    }

    /// Whether a block on top of this state may contain an entry.
    pub(super) fn accepts(&self, entry: u64) -> bool {
        self.successor.is_none() && !self.included.contains(&entry) && self.is_next(self.preference, entry)
    }

    /// Whether an entry is worth keeping: it can be in a block now, or later.
    pub(super) fn wants(&self, entry: u64) -> bool {
        if is_of_election(entry) {
            return false; // the real mempool has those
        }
        let comes_later = match (Change::of_entry(entry), LeadRequest::of_entry(entry)) {
            (Some(change), _) => change.to > self.epoch,
            (None, Some(_)) => self.accepts(entry),
            (None, None) => true,
        };
        comes_later && !self.included.contains(&entry)
    }

    fn preference_after(&self, before: Option<Preference>, entry: u64, view: View, at: Timestamp) -> Option<Preference> {
        let Some(LeadRequest { term, leader, views }) = LeadRequest::of_entry(entry) else { return before };
        let (since, height) = (view, self.height.next());
        Some(Preference { term, leader, since, height, at, until: View(view.0 + u64::from(views)) })
    }

    /// Returns the digest of the next epoch, if `entry` is an epoch change.
    fn successor_of(&self, entry: u64) -> Option<Digest> {
        Some(self.epochs.get(Change::of_entry(entry)?.to)?.epoch.digest())
    }

    /// Whether an entry is in sequence: a lead request must be for the next term, and an epoch change for the next epoch.
    fn is_next(&self, before: Option<Preference>, entry: u64) -> bool {
        if let Some(change) = Change::of_entry(entry) {
            return change.to == self.epoch + 1 && self.epochs.get(change.to).is_some();
        }
        let Some(wish) = LeadRequest::of_entry(entry) else { return true };
        let epoch = &self.epochs.at(self.epoch).epoch;
        epoch.leader == LeaderPolicy::Elected
            && usize::from(wish.leader.0) < epoch.len()
            && wish.term == before.map_or(0, |before| before.term) + 1
    }
}

fn step(root: Digest, entry: u64) -> Digest {
    Digest::of_parts("voting/sim-state/v1", &[&root.0, &entry.to_le_bytes()])
}
