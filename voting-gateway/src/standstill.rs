//! Detects a standstill: entries are waiting, but none becomes final.

use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use tokio::time::timeout;
use voting_cluster::membership::{Health, Member};
use voting_core::ids::Height;
use voting_core::time::Timestamp;

use crate::state::GatewayState;

/// The wait that indicates a standstill. The simulator checks that ballots wait less, even with faulty authorities.
const TOO_LONG: Duration = Duration::from_secs(20);
/// Timeout for reading the queue's depth.
const PATIENCE: Duration = Duration::from_secs(1);

/// What was seen of the authorities' decisions.
#[derive(Debug, Default)]
pub(crate) struct Standstill(Mutex<Seen>);

#[derive(Debug, Default)]
struct Seen {
    height: Height,
    /// Since when entries have waited without a new final block, in monotonic time and in wall time.
    waiting: Option<(Duration, Timestamp)>,
}

impl Seen {
    fn look(&mut self, height: Height, is_waiting: bool, at: (Duration, Timestamp)) {
        let moved = height > self.height;
        self.height = self.height.max(height);
        self.waiting = match self.waiting {
            Some(since) if is_waiting && !moved => Some(since),
            _ => is_waiting.then_some(at),
        };
    }

    fn since(&self, now: Duration) -> Option<Timestamp> {
        self.waiting.filter(|(began, _)| now.saturating_sub(*began) >= TOO_LONG).map(|(_, at)| at)
    }
}

impl GatewayState {
    /// Updates the standstill detector. Call it about once a second.
    pub(crate) async fn look_for_standstill(&self) {
        let backend = &self.backend;
        let queued = match timeout(PATIENCE, backend.queue.depth()).await {
            Ok(Ok(depth)) => depth.waiting + depth.taken,
            _ => 0, // readiness reports a failed queue; the authorities may still hold entries
        };
        let members = backend.network.members();
        let alive = |member: &&Member| member.health == Health::Alive;
        let heard = || members.iter().filter(alive).filter_map(|member| member.heartbeat.as_ref());
        let height = heard().map(|said| said.height).max().unwrap_or_default().max(backend.replica.state().height());
        let is_waiting = queued > 0 || heard().any(|said| said.load.waiting > 0);
        let at = (backend.clock.monotonic(), backend.clock.now());
        self.standstill.0.lock().unwrap_or_else(PoisonError::into_inner).look(height, is_waiting, at);
    }

    /// Returns the start of the current standstill, if there is one.
    pub(crate) fn undecided_since(&self) -> Option<Timestamp> {
        self.standstill.0.lock().unwrap_or_else(PoisonError::into_inner).since(self.backend.clock.monotonic())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(seconds: u64) -> (Duration, Timestamp) {
        (Duration::from_secs(seconds), Timestamp::from_millis(seconds * 1_000).unwrap())
    }

    #[test]
    fn only_entries_that_wait_while_nothing_becomes_final_are_a_standstill() {
        let mut seen = Seen::default();
        (0..60).for_each(|second| seen.look(Height(7), false, at(second)));
        assert_eq!(seen.since(at(60).0), None, "nobody wants anything");
        (60..120).for_each(|second| seen.look(Height(second), true, at(second)));
        assert_eq!(seen.since(at(120).0), None, "there is always more to do, and it is done");
        (120..145).for_each(|second| seen.look(Height(119), true, at(second)));
        assert_eq!((seen.since(at(138).0), seen.since(at(145).0)), (None, Some(at(119).1)));
        seen.look(Height(120), true, at(146));
        assert_eq!(seen.since(at(147).0), None, "it goes on");
    }
}
