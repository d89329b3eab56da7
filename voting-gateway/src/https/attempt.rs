//! When the next order may be placed. The last attempt is kept on disk, so that restarts do not use up the authority's limits.
//!
//! Let's Encrypt allows a name five failed checks an hour, and five certificates a week.

use std::time::Duration;

use serde::{Deserialize, Serialize};
use voting_core::Timestamp;

use super::failure::Failure;

const HOUR: Duration = Duration::from_secs(3_600);
/// It doubles with each failure, so that five attempts fit into the first hour.
const FIRST_PAUSE: Duration = Duration::from_secs(120);
/// After about a day of failures, nobody is waiting for the next attempt.
const MAX_HOURLY_FAILURES: u32 = 24;
const LONG_PAUSE: Duration = Duration::from_secs(6 * 3_600);
/// The pause after a certificate that was issued, but cannot be used or kept.
const WASTED_PAUSE: Duration = Duration::from_secs(2 * 86_400);
/// The longest pause that an authority can ask for.
const MAX_PAUSE: Duration = Duration::from_secs(7 * 86_400);

/// An order that has not brought a certificate.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Attempt {
    at: Timestamp,
    /// In a row, including this one.
    failures: u32,
    pub(super) next_at: Timestamp,
    /// `None` while it runs, and if the server stopped meanwhile.
    pub(super) reason: Option<String>,
    /// Whether the authority may have counted it.
    pub(super) is_counted: bool,
}

impl Attempt {
    /// Begins an attempt. It counts as failed until it has succeeded.
    pub(super) fn after(last: Option<&Self>, now: Timestamp) -> Self {
        let before = last.map_or(0, |last| last.failures);
        let pause = if before < MAX_HOURLY_FAILURES { HOUR.min(FIRST_PAUSE * (1 << before)) } else { LONG_PAUSE };
        Self { at: now, failures: before.saturating_add(1), next_at: now.saturating_add(pause), reason: None, is_counted: true }
    }

    /// Records the failure. `asked` is the pause that the authority has asked for.
    pub(super) fn failed(self, failure: &Failure, asked: Option<Duration>) -> Self {
        let usual = if matches!(failure, Failure::RateLimited(_)) { HOUR } else { Duration::ZERO };
        let next_at = self.next_at.max(self.at.saturating_add(asked.unwrap_or(usual).min(MAX_PAUSE)));
        let is_counted = asked.is_some() || !matches!(failure, Failure::Unreachable(_));
        Self { next_at, reason: Some(failure.to_string()), is_counted, ..self }
    }

    /// Records a failure that came after the certificate was issued.
    pub(super) fn wasted(self, failure: &Failure) -> Self {
        self.failed(failure, Some(WASTED_PAUSE))
    }

    /// Whether the next attempt may begin. An attempt in the future was made with a wrong clock, and must not block for a year.
    pub(super) fn is_over(&self, now: Timestamp) -> bool {
        now >= self.next_at || now.saturating_add(HOUR) < self.at
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn minute(number: u64) -> Timestamp {
        Timestamp::from_millis(number * 60_000).unwrap()
    }

    #[test]
    fn failures_stay_within_five_an_hour_and_thin_out() {
        let (mut last, mut minutes) = (None::<Attempt>, Vec::new());
        for number in 0..3 * 24 * 60 {
            if last.as_ref().is_none_or(|last| last.is_over(minute(number))) {
                last = Some(Attempt::after(last.as_ref(), minute(number)).failed(&Failure::Dns(String::new()), None));
                minutes.push(number);
            }
        }
        assert_eq!(minutes[..7], [0, 2, 6, 14, 30, 62, 122]);
        assert_eq!(minutes.iter().filter(|number| **number >= 2 * 24 * 60).count(), 4);
    }

    #[test]
    fn the_authority_and_a_wasted_certificate_lengthen_the_pause_and_a_corrected_clock_ends_it() {
        let (begun, limited) = (Attempt::after(None, minute(1_000)), Failure::RateLimited(String::new()));
        assert_eq!(begun.clone().failed(&limited, None).next_at, minute(1_060));
        assert_eq!(begun.clone().failed(&limited, Some(3 * HOUR)).next_at, minute(1_180));
        let wasted = begun.wasted(&Failure::Clock);
        assert_eq!([999, 3_000, 3_880, 0].map(|number| wasted.is_over(minute(number))), [false, false, true, true]);
    }
}
