//! A clock for tests with paused time.

use std::time::Duration;

use tokio::time::Instant;
use voting_core::seams::{Clock, ClockReading};
use voting_core::testing::TestChain;

/// A clock that shows tokio's time, paused or not.
pub(crate) struct TokioClock(pub(crate) Instant);

impl Clock for TokioClock {
    fn read(&self) -> ClockReading {
        ClockReading { now: TestChain::FOUNDED.saturating_add(self.monotonic()), error_bound: Duration::ZERO }
    }

    fn monotonic(&self) -> Duration {
        self.0.elapsed()
    }
}
