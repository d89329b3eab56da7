//! Leader preferences, used under the [`Elected`](crate::epoch::LeaderPolicy::Elected) leader policy.
//!
//! A mechanism outside consensus, such as a Redis lease or an operator, picks an authority. That authority submits a signed
//! [`PreferLeader`]. The block that includes it, and all its descendants, carry the [`Preference`] in their headers, so every
//! authority that builds on a block computes the same leader.
//!
//! Preferences affect only speed: safety does not rely on a view having a single leader. If the preferred authority fails, it is
//! skipped like any other leader.

use std::time::Duration;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

use crate::codec::Canonical;
use crate::crypto::PublicKey;
use crate::ids::{AuthorityIndex, ChainId, Height, View};
use crate::time::Timestamp;

/// Maximum duration of a preference in views: a few minutes under load. In an idle network the view does not advance, so the
/// preference does not expire.
pub const MAX_PREFERRED_VIEWS: u32 = 100_000;
/// Minimum time between two preferences. An authority that requests leadership and then fails costs one view timeout; this limits
/// how often that happens. It is measured at the parent block's time, so a proposer never waits for a request to become valid.
pub const PREFERENCE_SPACING: Duration = Duration::from_secs(10);

/// An authority's request for leadership.
#[derive(Debug, Clone, Copy, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
pub struct PreferLeader {
    /// The target chain.
    pub chain: ChainId,
    /// The number of earlier preferences, plus one. Of two concurrent requests only one succeeds, and none can be replayed.
    pub term: u32,
    /// Duration in views, from 1 to [`MAX_PREFERRED_VIEWS`].
    pub views: u32,
    /// The authority's key, which signs this.
    pub authority: PublicKey,
}

impl Canonical for PreferLeader {
    const TAG: &'static str = "voting/prefer-leader/v1";
    const MAX_BYTES: usize = 128;
}

/// A leadership request that the ledger has accepted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
pub struct Preference {
    /// Its number, from 1.
    pub term: u32,
    /// The preferred leader.
    pub leader: AuthorityIndex,
    /// View of the block that contains the request.
    pub since: View,
    /// Height of that block.
    pub height: Height,
    /// Time of that block.
    pub at: Timestamp,
    /// The last view that the preference applies to.
    pub until: View,
}

impl Preference {
    /// Whether the block with this view, height and time introduced the preference.
    #[must_use]
    pub fn begins_at(&self, view: View, height: Height, at: Timestamp) -> bool {
        (self.since, self.height, self.at) == (view, height, at)
    }

    /// The earliest time for the next request.
    #[must_use]
    pub fn next_at(&self) -> Timestamp {
        self.at.saturating_add(PREFERENCE_SPACING)
    }
}
