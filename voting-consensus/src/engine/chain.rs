//! Queries about the head and the blocks above it: their heights, parents and leaders.

use voting_core::block::{BlockHeader, Parent};
use voting_core::epoch::LeaderPolicy;
use voting_core::ids::{AuthorityIndex, BlockHash, Height, View};
use voting_core::preference::Preference;

use super::Engine;
use crate::leader::leader;
use crate::view::Validity;

impl Engine {
    /// Whether a block belongs to this engine's chain and epoch.
    pub(super) fn is_in_epoch(&self, header: &BlockHeader) -> bool {
        header.chain == self.config.chain && header.epoch == self.config.epoch.number
    }

    /// Whether the stored certificates allow a block of `view` to build on `parent`.
    pub(super) fn is_justified(&self, view: View, parent: Parent) -> bool {
        self.rules.parent_is_notarized(self.head, &self.views, parent) && self.rules.gap_is_skipped(&self.views, parent.view, view)
    }

    pub(super) fn header_of(&self, hash: &BlockHash) -> Option<&BlockHeader> {
        if *hash == self.head.hash { self.head_header.as_ref() } else { Some(&self.blocks.get(hash)?.block.header) }
    }

    /// Returns the height of the head or of a stored block.
    pub(super) fn height_of(&self, hash: &BlockHash) -> Option<Height> {
        if *hash == self.head.hash { Some(self.head.height) } else { Some(self.blocks.get(hash)?.block.header.height) }
    }

    /// Returns a block's height if the host holds its state: the head, or a validated block.
    pub(super) fn applied_height(&self, hash: &BlockHash) -> Option<Height> {
        if *hash == self.head.hash {
            return Some(self.head.height);
        }
        let known = self.blocks.get(hash)?;
        matches!(known.validity, Validity::Valid { .. }).then_some(known.block.header.height)
    }

    /// Returns the leader of the current view, if the parent to build on is known.
    pub(super) fn expected_leader(&self) -> Option<AuthorityIndex> {
        let parent = self.rules.parent_to_build_on(self.head, &self.views, self.view)?.hash;
        self.leader_on(&parent, self.view, self.height_of(&parent)?.next())
    }

    /// Returns the authority that is entitled to propose this block, if that can be determined.
    pub(super) fn leader_of(&self, header: &BlockHeader) -> Option<AuthorityIndex> {
        self.leader_on(&header.parent.hash, header.view, header.height)
    }

    /// Returns the leader for a block on `parent`. `None` if that depends on the parent's header, and the header is unknown.
    pub(super) fn leader_on(&self, parent: &BlockHash, view: View, height: Height) -> Option<AuthorityIndex> {
        let preference = if self.has_elected_leaders() { self.preference_after(parent)? } else { None };
        Some(self.leader_with_preference(view, height, preference))
    }

    /// Returns the leader for a block whose parent carries `preference`.
    pub(super) fn leader_with_preference(&self, view: View, height: Height, preference: Option<Preference>) -> AuthorityIndex {
        let preference = preference.filter(|preference| self.rules.preference_applies(preference, self.config.first));
        leader(&self.config.epoch, view, height, preference.as_ref())
    }

    pub(super) fn has_elected_leaders(&self) -> bool {
        self.config.epoch.leader == LeaderPolicy::Elected
    }

    /// Returns a block's leader preference. The outer `None` means that the block is unknown.
    fn preference_after(&self, hash: &BlockHash) -> Option<Option<Preference>> {
        if *hash == self.head.hash {
            return Some(self.head_header.as_ref().and_then(|header| header.preference));
        }
        Some(self.header_of(hash)?.preference)
    }
}
