//! The result of applying an entry successfully.

use crate::ids::{BallotHash, Pseudonym};

/// The effect of an entry, for hooks and projections.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum EntryEffect {
    /// An officer's act took effect.
    Acted,
    /// Voters were certified, or a voter's key was replaced.
    Certified,
    /// A ballot was cast.
    Cast {
        /// The voter.
        voter: Pseudonym,
        /// The ballot that counts now.
        ballot: BallotHash,
        /// The ballot that it replaces.
        replaced: Option<BallotHash>,
    },
    /// An authority is preferred as leader.
    Preferred,
    /// The authorities change with this block, or a chain is added.
    Changed,
    /// Evidence against an authority was recorded.
    Accused,
    /// A trustee has taken a step.
    Trustee,
    /// A ballot was opened, and is void.
    Challenged,
}
