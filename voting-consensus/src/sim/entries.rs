//! Simulated entries. Each is a `u64`; its top bits mark lead requests, epoch changes and election entries.

use voting_core::block::Block;
use voting_core::ids::AuthorityIndex;

/// A request to lead, encoded as `1 ‖ views (15 bits) ‖ authority (16) ‖ term (32)`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct LeadRequest {
    pub(super) term: u32,
    pub(super) leader: AuthorityIndex,
    pub(super) views: u16,
}

impl LeadRequest {
    const MARK: u64 = 1 << 63;

    pub(super) fn to_entry(self) -> u64 {
        Self::MARK | u64::from(self.views & 0x7fff) << 48 | u64::from(self.leader.0) << 32 | u64::from(self.term)
    }

    pub(super) fn of_entry(entry: u64) -> Option<Self> {
        (entry & Self::MARK != 0).then_some(Self {
            term: entry as u32,
            leader: AuthorityIndex((entry >> 32) as u16),
            views: (entry >> 48) as u16 & 0x7fff,
        })
    }
}

/// An epoch change, encoded as `01 ‖ next epoch (32 bits)`. It must be the last entry of its block.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Change {
    pub(super) to: u32,
}

impl Change {
    const MARK: u64 = 1 << 62;

    pub(super) fn to_entry(self) -> u64 {
        Self::MARK | u64::from(self.to)
    }

    pub(super) fn of_entry(entry: u64) -> Option<Self> {
        (entry >> 62 == 1).then_some(Self { to: entry as u32 })
    }
}

/// Decodes the entries of a block.
pub(super) fn entries_of(block: &Block) -> Option<Vec<u64>> {
    block.entries.iter().map(|bytes| bytes.as_slice().try_into().ok().map(u64::from_le_bytes)).collect()
}
