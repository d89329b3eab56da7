//! The address of an entry in the ledger.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

use crate::ids::Height;

/// The position of an entry in a chain.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
pub struct Position {
    /// Height of its block.
    pub height: Height,
    /// Zero-based index in the block.
    pub index: u32,
}
