//! The core of a verifiable voting system: data types, rules and cryptography, without I/O.
//!
//! This crate holds everything that participants must agree on byte for byte: domain types, canonical encoding, signatures, the
//! ledger state machine, counting, receipts and the offline verifier. It uses no sockets, files, async runtime, system clock or
//! system randomness. I/O and time sit behind the traits in [`seams`], and callers supply randomness.
//!
//! Each stage of a ballot has its own type:
//!
//! ```text
//!  SignedBallot ──verify──▶ VerifiedEntry ──apply, quorum──▶ FinalizedBlock ──prove──▶ Receipt
//!  (bytes from outside)     (valid signature)               (certificate)              (offline proof)
//! ```
//!
//! Start with [`entry::Entry`] for the contents of a ledger, [`state::LedgerState`] for its rules, and [`verify`](mod@verify) for
//! the offline verifier.

pub mod archive;
pub mod ballot;
pub mod block;
pub mod board;
pub mod bundle;
pub mod certificate;
pub mod chains;
pub mod codec;
pub mod count;
pub mod crypto;
mod domain_tag;
pub mod election;
pub mod entry;
pub mod epoch;
pub mod evidence;
pub mod formats;
pub mod ids;
pub mod mempool;
mod order;
mod paged;
pub mod preference;
pub mod ranking;
pub mod receipt;
mod records;
#[cfg(feature = "reports")]
pub mod report;
pub mod sealed;
pub mod seams;
pub mod spill;
pub mod state;
pub mod tally;
#[cfg(any(test, feature = "testing"))]
pub mod testing;
pub mod text;
pub mod time;
pub mod verify;

pub use codec::{Canonical, DecodeError};
pub use ids::{
    AuthorityIndex, BallotHash, BlockHash, ChainId, Digest, ElectionId, EntryHash, Height, PartitionId, Pseudonym, View,
};
pub use time::Timestamp;

#[cfg(doctest)]
#[doc = include_str!("../README.md")]
struct Readme;
