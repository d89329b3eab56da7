//! The machine's clock.

use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use voting_core::Timestamp;
use voting_core::seams::{Clock, ClockReading};

/// The assumed error of the machine's wall clock, which reports none. A host that runs NTP stays well below it.
/// [`SyncedClock`](super::SyncedClock) measures a bound against the other authorities.
pub const ASSUMED_ERROR: Duration = Duration::from_millis(500);

/// Wall time and monotonic time as the operating system gives them.
#[derive(Debug, Clone)]
pub struct SystemClock {
    started: Instant,
}

impl SystemClock {
    /// A clock whose monotonic time starts now.
    #[must_use]
    pub fn new() -> Self {
        Self { started: Instant::now() }
    }
}

impl Default for SystemClock {
    fn default() -> Self {
        Self::new()
    }
}

impl Clock for SystemClock {
    fn read(&self) -> ClockReading {
        #[expect(clippy::disallowed_methods, reason = "this is where the Clock seam gets the date")]
        let now = SystemTime::now();
        // Dates before 1970 read as 1970.
        let since_1970 = now.duration_since(UNIX_EPOCH).unwrap_or_default();
        ClockReading { now: Timestamp::default().saturating_add(since_1970), error_bound: ASSUMED_ERROR }
    }

    fn monotonic(&self) -> Duration {
        self.started.elapsed()
    }
}
