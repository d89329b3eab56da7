//! How a ballot names the proxy under which it is cast: in the upper bits of its sequence number, which the holder signs.

const OWN_BITS: u32 = 12;

/// The highest number of a proxy.
pub const MAX_PROXY_NUMBER: u32 = u32::MAX >> OWN_BITS;

/// Returns the sequence number of the `sequence`-th ballot under proxy `number`, which is 0 for a voter's own ballot.
///
/// From the 4,096th ballot on, the result is one that every ledger refuses, instead of one that names another proxy.
#[must_use]
pub const fn proxy_sequence(number: u32, sequence: u32) -> u32 {
    if number > MAX_PROXY_NUMBER || sequence >> OWN_BITS != 0 { 0 } else { number << OWN_BITS | sequence }
}

/// Reverses [`proxy_sequence`]. It applies only in a meeting's votes, and in elections with proxies.
#[must_use]
pub const fn split_sequence(sequence: u32) -> (u32, u32) {
    (sequence >> OWN_BITS, sequence & ((1 << OWN_BITS) - 1))
}
