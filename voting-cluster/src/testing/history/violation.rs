//! The violations that a history check can find.

use thiserror::Error;
use voting_core::block::BlockError;
use voting_core::certificate::CertificateError;
use voting_core::election::Phase;
use voting_core::entry::EntryError;
use voting_core::ids::{BallotHash, BlockHash, Digest, ElectionId, EntryHash, Height, Pseudonym};
use voting_core::state::{ApplyError, Position};

/// A broken invariant and its cause.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum Violation {
    /// No ledger was given.
    #[error("no authority was given: there is nothing to check")]
    NoAuthority,
    /// One ballot was acknowledged at two positions.
    #[error("ballot {ballot} was acknowledged at {}, and later at {}", at(.before), at(.now))]
    Moved {
        /// The ballot.
        ballot: BallotHash,
        /// The first position.
        before: Position,
        /// The later position.
        now: Position,
    },
    /// A ballot was acknowledged and is in no block.
    #[error("ballot {ballot} was acknowledged at {} and is not in the ledger", at(.noted))]
    Lost {
        /// The ballot.
        ballot: BallotHash,
        /// Its acknowledged position.
        noted: Position,
    },
    /// A ballot is not at its acknowledged position.
    #[error("ballot {ballot} was acknowledged at {} and stands at {}", at(.noted), at(.actual))]
    Misplaced {
        /// The ballot.
        ballot: BallotHash,
        /// Its acknowledged position.
        noted: Position,
        /// Its position.
        actual: Position,
    },
    /// An entry is in the ledger twice.
    #[error("entry {entry} stands at {} and again at {}", at(.first), at(.second))]
    Twice {
        /// The entry.
        entry: EntryHash,
        /// Its first place.
        first: Position,
        /// Its second place.
        second: Position,
    },
    /// A voter voted again where the election's rules forbid it.
    #[error("voter {voter} votes in election {election} at {} and again at {}", at(.first), at(.second))]
    VotedTwice {
        /// The election.
        election: ElectionId,
        /// The voter.
        voter: Pseudonym,
        /// The first vote.
        first: Position,
        /// The second one.
        second: Position,
    },
    /// A ballot under a key that nobody certified.
    #[error("ballot {ballot} at {} is under a key that is not certified", at(.position))]
    NotCertified {
        /// The ballot.
        ballot: BallotHash,
        /// Its position.
        position: Position,
    },
    /// A ballot that was recorded while the election was not open.
    #[error("ballot {ballot} at {} was recorded while its election was {phase}", at(.position))]
    OutOfTime {
        /// The ballot.
        ballot: BallotHash,
        /// Its position.
        position: Position,
        /// The phase of its election.
        phase: Phase,
    },
    /// An entry cannot be decoded or has an invalid signature.
    #[error("the entry at {} is none: {reason}", at(.position))]
    Entry {
        /// Its position.
        position: Position,
        /// The cause.
        reason: EntryError,
    },
    /// A ledger's blocks do not form a chain.
    #[error("{authority}: block {height} does not follow the one before it")]
    Gap {
        /// The authority.
        authority: String,
        /// The first block that does not follow.
        height: Height,
    },
    /// A block whose entries are not those of its header.
    #[error("{authority}: block {height}: {reason}")]
    Payload {
        /// The authority.
        authority: String,
        /// The block.
        height: Height,
        /// The cause.
        reason: BlockError,
    },
    /// A block is not certified by a quorum.
    #[error("{authority}: nobody vouches for block {height}: {reason}")]
    Certificate {
        /// The authority.
        authority: String,
        /// The block.
        height: Height,
        /// The cause.
        reason: NotVouched,
    },
    /// Two authorities have different blocks at one height.
    #[error("{authority} has {block} at height {height}, {other} has {other_block}")]
    Differ {
        /// The height.
        height: Height,
        /// One authority.
        authority: String,
        /// Its block.
        block: BlockHash,
        /// Another authority.
        other: String,
        /// Its block.
        other_block: BlockHash,
    },
    /// An authority's state is ahead of its ledger.
    #[error("{authority} has the state of block {state}, and blocks up to {ledger} only")]
    StateAhead {
        /// The authority.
        authority: String,
        /// Height of the state.
        state: Height,
        /// Height of the ledger.
        ledger: Height,
    },
    /// An authority's state root differs from the one in the header.
    #[error("{authority} has state {state} at height {height}, the block says {block}")]
    StateRoot {
        /// The authority.
        authority: String,
        /// The height.
        height: Height,
        /// Root of its state.
        state: Digest,
        /// Root in the header.
        block: Digest,
    },
    /// Blocks that the rules of the ledger refuse.
    #[error("{authority}: block {height} breaks the ledger's rules: {reason}")]
    Rules {
        /// The authority.
        authority: String,
        /// The block.
        height: Height,
        /// The broken rule.
        reason: ApplyError,
    },
    /// An authority's tally does not match the entries.
    #[error(
        "{authority} counts {actual} votes of {actual_voters} voters in election {election} at height {height}, the entries give {expected} of {expected_voters}, or others"
    )]
    Tally {
        /// The authority.
        authority: String,
        /// The election.
        election: ElectionId,
        /// After this block.
        height: Height,
        /// The authority's number of ballots.
        actual: u64,
        /// The authority's number of voters.
        actual_voters: u64,
        /// Ballots in the entries.
        expected: u64,
        /// Voters in the entries.
        expected_voters: u64,
    },
}

/// Why a block is not certified.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum NotVouched {
    /// Neither it nor a later block has a certificate.
    #[error("there is no certificate")]
    Missing,
    /// The certificate is for another statement.
    #[error("the certificate speaks of something else")]
    OfAnother,
    /// The certificate is invalid.
    #[error(transparent)]
    Invalid(#[from] CertificateError),
}

fn at(position: &Position) -> String {
    format!("block {}, entry {}", position.height, position.index)
}
