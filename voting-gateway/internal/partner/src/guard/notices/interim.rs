//! Decides when a meeting's summaries stop waiting for its end. Otherwise home could keep them back by never closing it.

use std::time::Duration;

use serde::{Deserialize, Serialize};
use voting_core::time::Timestamp;

use super::due::Stage;

/// How long a closed vote goes untold at most. Most meetings end within it, so that their members get one mail.
const SUMMARY_WITHIN: Duration = Duration::from_hours(4);

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Interim {
    /// How often summaries were due before the end.
    times: u32,
    /// The number of the history, and how many of its votes were closed the last time.
    covered: Option<(u32, usize)>,
    /// When this server first saw a vote closed since then.
    waits_since: Option<Timestamp>,
}

impl Interim {
    /// Takes note of a running meeting with so many `closed` votes in this `history`, and returns its stage.
    pub(super) fn advance(&mut self, history: u32, closed: usize, now: Timestamp) -> Stage {
        if closed == 0 || self.covered == Some((history, closed)) {
            self.waits_since = None;
        } else if now.since(*self.waits_since.get_or_insert(now)) >= SUMMARY_WITHIN {
            *self = Self { times: self.times + 1, covered: Some((history, closed)), waits_since: None };
        }
        if self.times == 0 { Stage::Running } else { Stage::LeftOpen { times: self.times } }
    }

    pub(super) const fn is_waiting(&self) -> bool {
        self.waits_since.is_some()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn later_votes_do_not_put_a_summary_off_and_get_their_own() {
        let mut interim = Interim::default();
        let mut at = |hours, closed| interim.advance(0, closed, Timestamp::default().saturating_add(Duration::from_hours(hours)));
        assert_eq!([at(0, 0), at(10, 1), at(13, 2)], [Stage::Running; 3]);
        assert_eq!([at(14, 3), at(30, 3), at(31, 4)], [Stage::LeftOpen { times: 1 }; 3]);
        assert_eq!(at(35, 4), Stage::LeftOpen { times: 2 });
    }
}
