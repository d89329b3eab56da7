//! Helpers for secrets: random bytes, hashing and constant-time comparison.

use data_encoding::HEXLOWER;
use sha2::{Digest as _, Sha256};
use thiserror::Error;

/// The operating system's random number generator failed.
#[derive(Debug, Error)]
#[error("no randomness: {0}")]
pub(crate) struct RandomnessError(pub(crate) getrandom::Error);

pub(crate) fn random_bytes<const N: usize>() -> Result<[u8; N], RandomnessError> {
    let mut bytes = [0; N];
    getrandom::fill(&mut bytes).map_err(RandomnessError)?;
    Ok(bytes)
}

/// Returns the SHA-256 of `text` in hexadecimal, for store keys that must not reveal the text.
pub(crate) fn sha256_hex(text: &str) -> String {
    HEXLOWER.encode(&Sha256::digest(text.as_bytes()))
}

pub(crate) fn constant_time_eq(a: &[u8], b: &[u8]) -> bool {
    a.len() == b.len() && a.iter().zip(b).fold(0, |different, (a, b)| different | (a ^ b)) == 0
}
