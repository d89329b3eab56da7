//! Sealed ballots: encrypted under the trustees' key, and decrypted only as sums, or after a [mix] if they are rankings.
//!
//! ```text
//!  trustees ──ceremony──▶ K ─────────────┐
//!                                        ▼
//!  choices ──Sealer──▶ Ballot ──SealVerifier──▶ VerifiedBallot ──Aggregate──▶ sums
//!                      │                 one by one, or in batches                   │
//!                      └ challenge: opened, recomputed, void                         ▼
//!                                    totals ◀──combine── PartialDecryption of at least t trustees
//! ```
//!
//! The scheme is threshold exponential ElGamal over Ristretto255: α = rG, β = mG + rK. Disjunctive Chaum–Pedersen proofs show
//! that every value is in range and that every contest respects its limit. Fiat–Shamir challenges cover the whole statement and
//! bind each proof to the [election](SealedElection), the voter's key and the sequence number. See docs/reference/cryptography.md for the
//! protocol and its limits, and section 20 of docs/SPEC.md for the encoding.
//!
//! This module contains only the cryptography. [`crate::state`] decides who may vote, when, and which ballot counts. The caller
//! must supply secure randomness; the same random input gives the same bytes.
//!
//! Secrets are zeroized and never printed. Operations on them run in constant time, as far as curve25519-dalek does.
//!
//! # Sources
//! The scheme follows Cramer, Gennaro and Schoenmakers, *A Secure and Optimally Efficient Multi-Authority Election Scheme* (1997).
//! Each submodule names its own sources.

mod ballot;
pub mod ceremony;
mod contest;
mod decrypt;
mod dlog;
mod group;
mod key;
pub mod mix;
mod params;
mod range;
mod refusal;
mod seal;
mod selection;
mod tally;
mod transcript;
mod trustee;
mod verify;

pub(crate) use ballot::ciphertexts;
pub use ballot::{Branch, Ciphertext, MAX_SEALED_BALLOT_BYTES, RangeProof, SealedOption, SealedSelection, SeenCiphertexts};
pub(crate) use contest::check_contests;
pub use contest::{MAX_LIMIT_VALUES, MAX_SEALED_SUMS, SealedContest, UnsealableContest};
pub use decrypt::{Decryption, DecryptionError, DecryptionShare, PartialDecryption, PartialRefusal, combine, verify_partial};
pub use dlog::MAX_TOTAL;
pub use group::{Point, PointError, Scalar};
pub use params::{MAX_TRUSTEES, Parameters, ParametersError, SUITE, SealedElection, proof_hash};
pub use refusal::{BallotRefusal, Part};
pub use seal::{BallotOpening, OpenedOption, OpeningError, PreparedBallot, SealedElectionError, Sealer};
pub use tally::{Aggregate, SumError};
pub use transcript::SealedHash;
pub use trustee::{ShareOfKey, TrusteeKey};
pub use verify::{SealVerifier, VerifiedBallot};
