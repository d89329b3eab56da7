//! The core of a verifiable voting system: data types, rules and cryptography, without I/O.
//!
//! This verifies a published election offline, and prints its recounted result:
//!
//! ```
//! # let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/vectors/election.bundle");
//! let verified = voting_core::verify(std::fs::read(path)?)?;
//!
//! // Compare this digest with the one that the organisers published. Anyone can make a consistent bundle of another network.
//! println!("{}, on the network {}", verified.summary.title, verified.summary.genesis);
//! for contest in verified.summary.report.iter().flat_map(|report| &report.contests) {
//!     for option in &contest.options {
//!         println!("{}: {}", option.name, option.total);
//!     }
//! }
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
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
//! Start with [`Entry`] for the contents of a ledger, [`LedgerState`] for its rules, and [`verify`](mod@verify) for the offline
//! verifier. To count ballots without any of this, use [`voting_count`] and [`voting_ballot_files`].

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
#[doc(hidden)]
pub mod declared;
mod deprecated;
pub mod election;
mod english;
pub mod entry;
pub mod epoch;
pub mod evidence;
pub mod formats;
pub mod ids;
pub mod mempool;
mod paged;
pub mod preference;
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

pub use ballot::{Ballot, Selection, SignedBallot};
pub use codec::{Canonical, DecodeError};
pub use crypto::{PublicKey, SigningKey};
pub use election::{Contest, CountMethodId, ElectionDefinition, Phase};
pub use entry::Entry;
pub use epoch::Genesis;
pub use ids::{
    AuthorityIndex, BallotHash, BlockHash, ChainId, Digest, ElectionId, EntryHash, Height, PartitionId, Pseudonym, View,
};
pub use ranking::Ranking;
pub use receipt::{Receipt, VerifiedReceipt};
pub use state::LedgerState;
pub use tally::{ContestReport, ElectionReport};
pub use time::Timestamp;
pub use verify::verified::{VerifiedBundle, verify};
pub use voting_count::{count_methods, ranking};

#[cfg(doctest)]
#[doc = include_str!("../README.md")]
struct Readme;
