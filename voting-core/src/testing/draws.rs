//! Random bytes that are the same on every run.

use std::convert::Infallible;

use rand_core::{Rng as _, TryCryptoRng, TryRng};

use crate::crypto::HashRng;

/// A [`HashRng`] with a public seed, reproducible in any language. For tests and vectors only: it implements `CryptoRng` so that
/// code requiring one can be tested, but it is not secure.
#[derive(Debug, Clone)]
pub struct Draws(HashRng);

impl Draws {
    /// Creates a generator from a seed.
    #[must_use]
    pub fn new(seed: &str) -> Self {
        Self(HashRng::new(seed.as_bytes()))
    }

    /// The next bytes.
    pub fn bytes<const N: usize>(&mut self) -> [u8; N] {
        let mut bytes = [0; N];
        self.0.fill_bytes(&mut bytes);
        bytes
    }
}

impl TryRng for Draws {
    type Error = Infallible;

    fn try_next_u32(&mut self) -> Result<u32, Infallible> {
        self.0.try_next_u32()
    }

    fn try_next_u64(&mut self) -> Result<u64, Infallible> {
        self.0.try_next_u64()
    }

    fn try_fill_bytes(&mut self, to: &mut [u8]) -> Result<(), Infallible> {
        self.0.try_fill_bytes(to)
    }
}

impl TryCryptoRng for Draws {}
