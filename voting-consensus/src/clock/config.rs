//! The settings of clock synchronisation.

use std::time::Duration;

use serde::{Deserialize, Serialize};
use thiserror::Error;

use super::micros;

/// The settings of clock synchronisation. The defaults suit machines that run NTP.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct ClockConfig {
    /// The largest error of a healthy machine's clock. Default: 500. A lower value detects wrong clocks sooner, and tightens the
    /// error bounds.
    pub machine_error_ms: u32,
    /// The largest drift of a machine's monotonic time. Default: 50, the worst case for quartz.
    pub drift_ppm: u32,
    /// The growth of the error in holdover, once the drift is well known. Default: 15, to allow for temperature changes.
    pub holdover_ppm: u32,
    /// The fastest rate of correction. Default: 500, as in NTP.
    pub slew_ppm: u32,
    /// The shortest interval between requests to a source. Default: 1000.
    pub poll_ms_min: u32,
    /// The longest interval between requests, used for stable sources. Default: 16 000.
    pub poll_ms_max: u32,
    /// How long to wait at startup for disagreeing clocks to agree. Default: 3000. After that, nodes raise an alarm and adopt the
    /// trimmed midpoint: a common time that may be wrong is better than different times.
    pub founding_ms: u32,
}

impl Default for ClockConfig {
    fn default() -> Self {
        Self::DEFAULT
    }
}

/// A setting is out of range.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[error("clock.{setting} is {value}; {allowed}")]
pub struct ClockConfigError {
    /// The setting.
    pub setting: &'static str,
    /// Its value.
    pub value: u32,
    /// The allowed range, in words.
    pub allowed: &'static str,
}

impl ClockConfig {
    /// The defaults, for machines that run NTP.
    pub const DEFAULT: Self = Self {
        machine_error_ms: 500,
        drift_ppm: 50,
        holdover_ppm: 15,
        slew_ppm: 500,
        poll_ms_min: 1_000,
        poll_ms_max: 16_000,
        founding_ms: 3_000,
    };

    /// Checks that every setting is in range.
    ///
    /// # Errors
    /// [`ClockConfigError`] for the first setting that is not.
    pub fn check(&self) -> Result<(), ClockConfigError> {
        let rules = [
            ("machine_error_ms", self.machine_error_ms, 1..=10_000, "from 1 to 10000 milliseconds are possible"),
            ("drift_ppm", self.drift_ppm, 1..=200, "from 1 to 200 parts per million are possible"),
            ("holdover_ppm", self.holdover_ppm, 1..=self.drift_ppm, "from 1 up to clock.drift_ppm is possible"),
            ("slew_ppm", self.slew_ppm, 2 * self.drift_ppm..=500, "from twice clock.drift_ppm up to 500 is possible"),
            ("poll_ms_min", self.poll_ms_min, 100..=60_000, "from 100 to 60000 milliseconds are possible"),
            (
                "poll_ms_max",
                self.poll_ms_max,
                self.poll_ms_min..=60_000,
                "from clock.poll_ms_min to 60000 milliseconds are possible",
            ),
            ("founding_ms", self.founding_ms, 0..=600_000, "up to 600000 milliseconds are possible"),
        ];
        match rules.into_iter().find(|(_, value, range, _)| !range.contains(value)) {
            Some((setting, value, _, allowed)) => Err(ClockConfigError { setting, value, allowed }),
            None => Ok(()),
        }
    }

    /// [`Self::machine_error_ms`] in microseconds.
    pub(crate) const fn machine_error_us(&self) -> i64 {
        self.machine_error_ms as i64 * 1_000
    }

    pub(crate) const fn poll_min(&self) -> Duration {
        Duration::from_millis(self.poll_ms_min as u64)
    }

    pub(crate) const fn poll_max(&self) -> Duration {
        Duration::from_millis(self.poll_ms_max as u64)
    }

    pub(crate) const fn founding(&self) -> Duration {
        Duration::from_millis(self.founding_ms as u64)
    }

    /// Returns the largest drift of monotonic time over `within`.
    pub(crate) fn drifted_us(&self, within: Duration) -> i64 {
        super::ppm_of(micros(within), self.drift_ppm) + 1
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_defaults_are_possible_and_what_is_not_is_named() {
        let default = ClockConfig::default();
        assert_eq!(default.check(), Ok(()));
        let wrong = [
            (ClockConfig { machine_error_ms: 0, ..default }, "clock.machine_error_ms is 0; "),
            (ClockConfig { drift_ppm: 201, ..default }, "clock.drift_ppm is 201; "),
            (ClockConfig { holdover_ppm: 51, ..default }, "clock.holdover_ppm is 51; "),
            (ClockConfig { slew_ppm: 99, ..default }, "clock.slew_ppm is 99; "),
            (ClockConfig { slew_ppm: 501, ..default }, "clock.slew_ppm is 501; "),
            (ClockConfig { poll_ms_min: 99, ..default }, "clock.poll_ms_min is 99; "),
            (ClockConfig { poll_ms_max: 999, ..default }, "clock.poll_ms_max is 999; "),
            (ClockConfig { founding_ms: 600_001, ..default }, "clock.founding_ms is 600001; "),
        ];
        for (config, begins) in wrong {
            let error = config.check().unwrap_err().to_string();
            assert!(error.starts_with(begins), "{error}");
        }
    }
}
