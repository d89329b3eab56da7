//! A clock that runs like the system's, and can be put forward.

use std::time::Duration;

use parking_lot::Mutex;
use voting_cluster::clock::SystemClock;
use voting_core::seams::{Clock, ClockReading};

pub(crate) struct HandClock {
    system: SystemClock,
    ahead: Mutex<Duration>,
}

impl HandClock {
    pub(crate) fn new() -> Self {
        Self { system: SystemClock::new(), ahead: Mutex::default() }
    }

    pub(crate) fn advance(&self, by: Duration) {
        *self.ahead.lock() += by;
    }
}

impl Clock for HandClock {
    fn read(&self) -> ClockReading {
        let reading = self.system.read();
        ClockReading { now: reading.now.saturating_add(*self.ahead.lock()), ..reading }
    }

    /// The authorities' agreed time follows this one.
    fn monotonic(&self) -> Duration {
        self.system.monotonic() + *self.ahead.lock()
    }
}
