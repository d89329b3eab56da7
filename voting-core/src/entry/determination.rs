//! What the election office determines under an election's own rules: who is struck from the roll, and how a tie is decided.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

use crate::count::bylaws::TieDecision;
use crate::ids::Pseudonym;

/// An officer's statement that changes what is counted, or how the count ends. The election's terms must provide for it. The order of
/// the variants is part of the encoding: add new ones at the end.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
#[non_exhaustive]
pub enum Determination {
    /// Strikes voters from the roll for good, and takes their ballots out of the count unread.
    Strike {
        /// Between 1 and [`MAX_CERTIFIED_PER_ENTRY`](super::MAX_CERTIFIED_PER_ENTRY) voters.
        voters: Vec<StruckVoter>,
        /// The public reason. It must not identify them.
        reason: String,
    },
    /// Declares after the close that nobody else will be struck. Nothing is mixed, decrypted or counted before.
    FinalRoll,
    /// Decides the tie for which the count waits.
    Tie {
        /// Zero-based index of the contest.
        contest: u16,
        /// The decision.
        decision: TieDecision,
    },
}

impl Determination {
    /// The format version that came with bylaws and striking.
    pub const FORMAT_VERSION: u8 = 8;
}

/// A voter who is struck from the roll.
#[derive(Debug, Clone, Copy, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct StruckVoter {
    /// The voter, who need not have a key.
    pub pseudonym: Pseudonym,
    /// What a certification of this voter has, or would have, as its weight: see
    /// [`Entitlement::to_certified`](crate::election::Entitlement::to_certified).
    pub entitlement: u64,
}

impl StruckVoter {
    /// Names a voter.
    #[must_use]
    pub const fn new(pseudonym: Pseudonym, entitlement: u64) -> Self {
        Self { pseudonym, entitlement }
    }
}
