//! What one voter brings to an election, and what several bring together.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

/// A voter's weight, and the audiences that the voter is in.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash, BorshSerialize, BorshDeserialize)]
pub struct Entitlement {
    /// The weight of the voter's ballot, in contests that do not count by head.
    pub weight: u64,
    /// Bit i is set if the voter is in audience i.
    pub audiences: u32,
}

impl Entitlement {
    /// Returns the number that certifications and marks carry: the audiences in its upper half, and the weight in the lower.
    /// [`Terms::entitlement`](super::Terms::entitlement) reads it.
    ///
    /// A weight that does not fit gives 0, which every ledger refuses, instead of spilling into the audiences.
    #[must_use]
    pub fn to_certified(self) -> u64 {
        u32::try_from(self.weight).map_or(0, |weight| u64::from(self.audiences) << 32 | u64::from(weight))
    }

    /// Whether the voter is in this audience.
    #[must_use]
    pub fn is_in(self, audience: usize) -> bool {
        audience < u32::BITS as usize && self.audiences >> audience & 1 == 1
    }
}

/// A number of voters, and their total weight.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Headcount {
    /// The number of voters.
    pub voters: u64,
    /// Their total weight.
    pub weight: u64,
}

impl Headcount {
    /// Adds a voter, unless the weight is 0.
    pub const fn add_voter(&mut self, weight: u64) {
        self.voters += (weight > 0) as u64;
        self.weight = self.weight.saturating_add(weight);
    }

    /// Joins two headcounts that have no voter in common.
    #[must_use]
    pub const fn plus(self, other: Self) -> Self {
        Self { voters: self.voters.saturating_add(other.voters), weight: self.weight.saturating_add(other.weight) }
    }

    /// Removes a voter who was added with this weight.
    pub(crate) const fn remove_voter(&mut self, weight: u64) {
        self.voters -= (weight > 0) as u64;
        self.weight -= weight;
    }

    /// Whether these voters can be a part of `whole`, in which everyone else weighs at least 1.
    #[must_use]
    pub fn is_within(self, whole: Self) -> bool {
        whole.voters.checked_sub(self.voters).is_some_and(|others| self.weight.saturating_add(others) <= whole.weight)
    }
}
