//! The checksum that every stored value ends with. It covers the table and the key too, so a value cannot move.

use voting_core::ids::Digest;

use super::error::TransactionError;

/// The length of the truncated SHA-256 checksum. It resists accidents and collisions crafted by the authors of entries.
pub(super) const CHECKSUM_BYTES: usize = 16;

/// Appends a checksum to a value.
pub(crate) fn append_checksum(table: &str, key: &[u8], mut value: Vec<u8>) -> Vec<u8> {
    let sum = checksum(table, key, &value);
    value.extend_from_slice(&sum);
    value
}

/// Verifies and removes the checksum that [`append_checksum`] added.
pub(crate) fn strip_checksum<'a>(table: &str, key: &[u8], stored: &'a [u8]) -> Result<&'a [u8], TransactionError> {
    let parts = stored.len().checked_sub(CHECKSUM_BYTES).and_then(|at| stored.split_at_checked(at));
    match parts {
        Some((value, sum)) if checksum(table, key, value) == sum => Ok(value),
        _ => Err(TransactionError::Damaged(format!("a value in the table `{table}` does not match its checksum"))),
    }
}

fn checksum(table: &str, key: &[u8], value: &[u8]) -> [u8; CHECKSUM_BYTES] {
    let length = |bytes: &[u8]| (bytes.len() as u64).to_le_bytes();
    let parts = [&length(table.as_bytes()), table.as_bytes(), &length(key), key, value];
    let digest = Digest::of_parts("voting/stored/v1", &parts).0;
    std::array::from_fn(|i| digest[i])
}
