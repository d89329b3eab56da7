//! SHA-256 digests with domain separation: every hashed message starts with a tag that names its purpose.

use sha2::{Digest as _, Sha256};

crate::byte_id!(
    /// A SHA-256 digest with no more specific name.
    Digest,
    32,
    "a digest"
);

impl Digest {
    /// All zeros: a placeholder where there is no digest yet.
    pub const ZERO: Self = Self([0; 32]);

    /// Computes SHA-256 over a domain tag and the concatenated parts. To keep the input unambiguous, pass either a single part or
    /// only parts of fixed length.
    #[must_use]
    pub fn of_parts(tag: &'static str, parts: &[&[u8]]) -> Self {
        let mut hasher = Sha256::new();
        hasher.update(tag_prefix(tag));
        for part in parts {
            hasher.update(part);
        }
        Self(hasher.finalize().into())
    }
}

/// The prefix that separates domains: `u8` length of the tag, then the tag.
#[must_use]
pub fn tag_prefix(tag: &str) -> Vec<u8> {
    debug_assert!(tag.len() < 256, "domain tags fit their one-byte length");
    let mut bytes = Vec::with_capacity(256);
    bytes.push(tag.len() as u8);
    bytes.extend_from_slice(tag.as_bytes());
    bytes
}
