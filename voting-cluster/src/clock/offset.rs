//! A deliberately wrong clock, for testing clock synchronisation.

use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;

use voting_core::seams::{Clock, ClockReading};

/// Shifts another clock's wall time by an offset. Monotonic time is unchanged.
pub struct OffsetClock {
    of: Arc<dyn Clock>,
    by_ms: AtomicI64,
}

impl OffsetClock {
    /// Creates a clock that is `by_ms` milliseconds ahead of `of`, or behind it if negative.
    #[must_use]
    pub fn new(of: Arc<dyn Clock>, by_ms: i64) -> Self {
        Self { of, by_ms: AtomicI64::new(by_ms) }
    }

    /// Adds `by_ms` to the offset.
    pub fn shift(&self, by_ms: i64) {
        self.by_ms.fetch_add(by_ms, Ordering::SeqCst);
    }

    /// Returns the offset in milliseconds.
    #[must_use]
    pub fn ahead_ms(&self) -> i64 {
        self.by_ms.load(Ordering::SeqCst)
    }
}

impl std::fmt::Debug for OffsetClock {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_tuple("OffsetClock").field(&self.ahead_ms()).finish()
    }
}

impl Clock for OffsetClock {
    fn read(&self) -> ClockReading {
        let ClockReading { now, error_bound } = self.of.read();
        let by_ms = self.ahead_ms();
        let by = Duration::from_millis(by_ms.unsigned_abs());
        ClockReading { now: if by_ms < 0 { now.saturating_sub(by) } else { now.saturating_add(by) }, error_bound }
    }

    fn monotonic(&self) -> Duration {
        self.of.monotonic()
    }
}
