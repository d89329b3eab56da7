//! A clock for tests with paused time, and a wait for synchronised ones.

use std::time::Duration;

use tokio::time::Instant;
use voting_cluster::clock::{ClockReport, SyncedClock};
use voting_core::seams::{Clock, ClockReading};
use voting_core::testing::TestChain;

use super::PATIENCE;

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

/// Waits until a clock's report satisfies `holds`, and shows the last one if it never does.
pub(crate) async fn until_reported(what: &str, clock: &SyncedClock, holds: impl Fn(&ClockReport) -> bool) {
    let mut looks = tokio::time::interval(Duration::from_millis(50));
    let end = Instant::now() + PATIENCE;
    while !holds(&clock.report()) {
        assert!(looks.tick().await < end, "waited in vain for {what}: {:#?}", clock.report());
    }
}
