//! Domain separation: every signed or hashed message starts with a tag that names its purpose.

/// The prefix that separates domains: `u8` length of the tag, then the tag.
#[must_use]
pub(crate) fn tag_prefix(tag: &str) -> Vec<u8> {
    debug_assert!(tag.len() < 256, "domain tags fit their one-byte length");
    let mut bytes = Vec::with_capacity(256);
    bytes.push(tag.len() as u8);
    bytes.extend_from_slice(tag.as_bytes());
    bytes
}
