//! The hash function H for sealed ballots: SHA-512 over a domain tag and length-prefixed inputs.
//!
//! ```text
//! H(tag; x₁, x₂ …) = SHA-512(prefix(tag) ‖ u32 length of x₁ ‖ x₁ ‖ u32 length of x₂ ‖ x₂ ‖ …)
//! H_q(…)           = H(…) as a little-endian integer modulo ℓ
//! ```
//!
//! Every browser and language has SHA-512. Challenges hash the whole statement, because the weak Fiat–Shamir transform allows
//! forgeries (Bernhard, Pereira and Warinschi, *How Not to Prove Yourself*, 2012).

use sha2::{Digest as _, Sha512};
use voting_count::internal::tag_prefix;

use super::group::{Exponent, Point, Scalar};
use super::selection::Ciphertext;
use crate::ids::byte_id;

byte_id!(
    /// A value of H, 64 bytes.
    SealedHash,
    64,
    "a hash of sealed ballots"
);

/// An incremental computation of H.
pub(crate) struct Transcript(Sha512);

impl Transcript {
    pub(crate) fn new(tag: &'static str) -> Self {
        Self(Sha512::new_with_prefix(tag_prefix(tag)))
    }

    /// Appends one input.
    #[must_use]
    pub(crate) fn bytes(mut self, input: &[u8]) -> Self {
        self.length(input.len());
        self.0.update(input);
        self
    }

    #[must_use]
    pub(crate) fn hash_of(self, hash: &SealedHash) -> Self {
        self.bytes(&hash.0)
    }

    #[must_use]
    pub(crate) fn point(self, point: &Point) -> Self {
        self.bytes(&point.0)
    }

    #[must_use]
    pub(crate) fn points<'a>(self, points: impl IntoIterator<Item = &'a Point>) -> Self {
        points.into_iter().fold(self, Self::point)
    }

    /// Appends a little-endian number.
    #[must_use]
    pub(crate) fn u16(self, number: u16) -> Self {
        self.bytes(&number.to_le_bytes())
    }

    /// Appends a little-endian number.
    #[must_use]
    pub(crate) fn u32(self, number: u32) -> Self {
        self.bytes(&number.to_le_bytes())
    }

    /// Appends several points as a single input.
    #[must_use]
    pub(crate) fn joined<'a>(mut self, points: impl ExactSizeIterator<Item = &'a Point>) -> Self {
        self.length(points.len() * Point::LEN);
        points.for_each(|point| self.0.update(point.0));
        self
    }

    /// Appends α and β of several ciphertexts as a single input.
    #[must_use]
    pub(crate) fn ciphertexts(mut self, ciphertexts: &[Ciphertext]) -> Self {
        self.length(ciphertexts.len() * 2 * Point::LEN);
        ciphertexts.iter().flat_map(|pair| [pair.alpha, pair.beta]).for_each(|point| self.0.update(point.0));
        self
    }

    /// Appends several scalars as a single input.
    #[must_use]
    pub(crate) fn scalars(mut self, scalars: &[Scalar]) -> Self {
        self.length(scalars.len() * 32);
        scalars.iter().for_each(|scalar| self.0.update(scalar.0.as_bytes()));
        self
    }

    fn length(&mut self, bytes: usize) {
        debug_assert!(u32::try_from(bytes).is_ok(), "inputs are far shorter than 2^32 bytes");
        self.0.update((bytes as u32).to_le_bytes());
    }

    /// Returns the hash H.
    #[must_use]
    pub(crate) fn hash(self) -> SealedHash {
        SealedHash(self.0.finalize().into())
    }

    /// Returns the hash as a scalar, H_q.
    #[must_use]
    pub(crate) fn challenge(self) -> Exponent {
        Exponent::from_bytes_mod_order_wide(&self.0.finalize().into())
    }
}
