//! Detects a standstill: entries are waiting, but none becomes final.

use std::time::Duration;

use voting_core::ids::Height;
use voting_core::time::Timestamp;

/// The wait that indicates a standstill. The simulator checks that ballots wait less, even with faulty authorities.
const STANDSTILL_THRESHOLD: Duration = Duration::from_secs(20);

/// The standstill detector.
#[derive(Debug, Default)]
pub(crate) struct Standstill {
    height: Height,
    /// Since when entries have waited without a new final block, in monotonic time and in wall time.
    waiting: Option<(Duration, Timestamp)>,
}

impl Standstill {
    /// Records the highest final block, and whether entries are waiting.
    pub(super) fn observe(&mut self, height: Height, is_waiting: bool, at: (Duration, Timestamp)) {
        let moved = height > self.height;
        self.height = self.height.max(height);
        self.waiting = match self.waiting {
            Some(since) if is_waiting && !moved => Some(since),
            _ => is_waiting.then_some(at),
        };
    }

    /// Returns the start of the current standstill, if there is one.
    pub(super) fn since(&self, now: Duration) -> Option<Timestamp> {
        self.waiting.filter(|(began, _)| now.saturating_sub(*began) >= STANDSTILL_THRESHOLD).map(|(_, at)| at)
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
        let mut detector = Standstill::default();
        (0..60).for_each(|second| detector.observe(Height(7), false, at(second)));
        assert_eq!(detector.since(at(60).0), None, "nobody wants anything");
        (60..120).for_each(|second| detector.observe(Height(second), true, at(second)));
        assert_eq!(detector.since(at(120).0), None, "there is always more to do, and it is done");
        (120..145).for_each(|second| detector.observe(Height(119), true, at(second)));
        assert_eq!((detector.since(at(138).0), detector.since(at(145).0)), (None, Some(at(119).1)));
        detector.observe(Height(120), true, at(146));
        assert_eq!(detector.since(at(147).0), None, "it goes on");
    }
}
