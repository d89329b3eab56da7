//! The wire format of a sealed selection: ciphertexts and range proofs.
//!
//! [`Sealer`](super::Sealer) creates these values, and [`SealVerifier`](super::SealVerifier) checks them.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

use super::group::{Point, Scalar};

/// Largest sealed ballot in canonical bytes, without the signature. It must fit a ledger entry even with the opening of a
/// challenge.
pub const MAX_SEALED_BALLOT_BYTES: usize = 54 * 1024;
/// Bytes of a [`Branch`].
pub(super) const BRANCH_BYTES: usize = 128;
/// Bytes of a ballot without its selections.
pub(super) const FRAME_BYTES: usize = 16 + 32 + 32 + 4 + 4;

/// An ElGamal ciphertext of m: α = rG, β = mG + rK.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Ciphertext {
    /// α.
    pub alpha: Point,
    /// β.
    pub beta: Point,
}

/// One branch of a disjunctive Chaum–Pedersen proof: that the plaintext is j.
/// Holds if a = vG + cα and b = vK + c(β − jG).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Branch {
    /// a: commitment to the base G.
    pub a: Point,
    /// b: commitment to the base K.
    pub b: Point,
    /// c: this branch's part of the challenge.
    pub challenge: Scalar,
    /// v: the response.
    pub response: Scalar,
}

/// Proof that a plaintext is one of several consecutive values, without telling which: a branch for each, ascending.
/// It holds if every branch does, and the branches' challenges add up to the hash of the statement and all commitments.
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(transparent)]
pub struct RangeProof {
    /// The branches.
    pub branches: Vec<Branch>,
}

/// An encrypted value and the proof that it is in range.
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SealedOption {
    /// The value, encrypted.
    pub ciphertext: Ciphertext,
    /// Proof that the value is in the option's range.
    pub range: RangeProof,
}

/// A voter's encrypted choice in one contest.
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SealedSelection {
    /// The options in order, then blank where it is allowed.
    pub options: Vec<SealedOption>,
    /// Proof that the weighted sum is within the contest's limit; `None` if the ranges imply it.
    pub limit: Option<RangeProof>,
}

impl SealedSelection {
    /// Returns the options' proofs, then the limit's.
    pub(super) fn proofs(&self) -> impl Iterator<Item = &RangeProof> {
        self.options.iter().map(|option| &option.range).chain(&self.limit)
    }
}
