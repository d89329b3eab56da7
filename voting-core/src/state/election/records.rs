//! The records that an election stores about its acts, voters and ballots.

use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

use crate::ballot::Selection;
use crate::crypto::PublicKey;
use crate::election::Phase;
use crate::ids::BallotHash;
use crate::state::Position;
use crate::state::sealed::{self};
use crate::time::Timestamp;

/// An officer's act that took effect.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct ActRecord {
    /// Phase after it.
    pub phase: Phase,
    /// The officer's key.
    pub officer: PublicKey,
    /// Its position in the ledger.
    pub position: Position,
    /// Time of its block.
    pub timestamp: Timestamp,
}

/// An addition to the roll of a scheduled or open election.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
pub struct RollExtension {
    /// Number of voters added.
    pub voters: u64,
    /// Their total weight.
    pub weight: u64,
    /// Why they were not on the roll before.
    pub reason: String,
    /// Time of its block.
    pub timestamp: Timestamp,
    /// Its position in the ledger.
    pub position: Position,
}

/// An option that was excluded from the count after the election was scheduled.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
pub struct Withdrawal {
    /// Zero-based index of the contest.
    pub contest: u16,
    /// Zero-based index of the option.
    pub option: u16,
    /// The public reason.
    pub reason: String,
    /// Time of its block.
    pub timestamp: Timestamp,
    /// Its position in the ledger.
    pub position: Position,
}

/// A voter on the ledger.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct VoterRecord {
    /// The certified key.
    pub key: PublicKey,
    /// Weight of the voter's ballot.
    pub weight: u64,
    /// Number of key replacements left. Zero for a key certified before voting opened: a voter who created it independently of
    /// the servers relies on it staying valid.
    pub replaceable: u8,
    /// The ballot that counts, once there is one.
    pub counted: Option<CountedBallot>,
}

/// The ballot that currently counts for a voter.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct CountedBallot {
    /// Its hash.
    pub hash: BallotHash,
    /// Its sequence number.
    pub sequence: u32,
    /// Its position in the ledger.
    pub position: Position,
    /// Time of its block.
    pub timestamp: Timestamp,
    /// Its content, stored only if a later ballot or a paper one may replace it.
    pub(super) content: Option<BallotContent>,
}

impl CountedBallot {
    /// Its selections, if they are open and stored, as they are in a meeting's vote by name.
    #[must_use]
    pub fn selections(&self) -> Option<&[Selection]> {
        if let Some(BallotContent::Open(selections)) = &self.content { Some(selections) } else { None }
    }
}

/// A ballot's selections or ciphertexts: the data needed to subtract it from the tally.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub(super) enum BallotContent {
    Open(Arc<[Selection]>),
    Sealed(sealed::BallotCiphertexts),
}
