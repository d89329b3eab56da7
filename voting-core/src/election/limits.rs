//! Size limits of an election.

/// Longest title of an election, contest or option, in bytes of UTF-8.
pub const MAX_TITLE_BYTES: usize = 300;
/// Longest description, in bytes of UTF-8.
pub const MAX_DESCRIPTION_BYTES: usize = 4_000;
/// Maximum number of contests on one ballot.
pub const MAX_CONTESTS: usize = 50;
/// Maximum number of options in one contest.
pub const MAX_OPTIONS: usize = 1_000;
/// Maximum number of options in a ranked contest: pairwise comparisons and rounds grow quadratically.
pub const MAX_RANKED_OPTIONS: usize = 200;
/// Highest score an option can be given: with it, 10^8 voters of [`MAX_WEIGHT`] still fit a `u64` tally.
pub const MAX_SCORE: u16 = 100;
/// Largest weight of one voter: 10^8 voters of this weight still fit a `u64` tally.
pub const MAX_WEIGHT: u64 = 1_000_000_000;
