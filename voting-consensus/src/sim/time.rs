//! True time, and the errors of the nodes' clocks.

/// True time at the start of a run.
const FOUNDED_MS: u64 = 1_790_000_000_000;

/// The largest clock error of a healthy authority.
pub(super) const CLOCK_ERROR_MS: i64 = 150;

/// Converts simulated time to milliseconds since 1970.
pub(super) fn true_time(now_ms: u64) -> u64 {
    FOUNDED_MS + now_ms
}

/// The clocks of one node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Clocks {
    /// The speed of its timers, in thousandths of true time.
    pub(super) rate: u64,
    /// The error of its wall clock.
    pub(super) offset_ms: i64,
}
