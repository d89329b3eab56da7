//! The clock filter: estimates one source's offset and drift from its samples.

use std::collections::VecDeque;
use std::time::Duration;

use super::{ClockConfig, Interval, Sample, micros, ppm_of};

/// The filter picks the best of this many samples (RFC 5905, section 10). The fastest round trip spent the least time in queues.
const RECENT_SAMPLES: usize = 8;
/// The number of points in the regression: about eight minutes of a stable source.
const REGRESSION_POINTS_MAX: usize = 32;
/// The minimum spacing of regression points, so that a burst of requests does not shorten the window.
const POINT_SPACING_MIN: Duration = Duration::from_secs(1);
/// The minimum number of points for a regression.
const REGRESSION_POINTS_MIN: usize = 3;
/// The minimum number of points for a reliable slope.
const RELIABLE_POINTS_MIN: usize = 8;
/// A larger unexplained change means that the source's clock was stepped. This is above the reading error, and too small to
/// matter otherwise.
const STEP_US: i64 = 10_000;
/// The fastest rate at which an honest clock is ever slewed.
const SLEW_PPM_MAX: u32 = 500;

/// A least-squares line through a source's recent samples.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Regression {
    /// The source's offset at the requested time, in microseconds.
    pub offset_us: i64,
    /// The source's drift against local monotonic time, in parts per million. Positive means faster.
    pub ppm: f64,
    /// The root mean square of the samples' distances from the line, in microseconds.
    pub residual_us: f64,
    /// The error bound of [`Regression::ppm`] that follows from the samples' errors.
    pub uncertainty_ppm: f64,
    /// The number of samples used.
    pub points: usize,
}

impl Regression {
    /// Returns the slope if it is precise enough for holdover.
    #[must_use]
    pub fn reliable_ppm(&self, config: &ClockConfig) -> Option<f64> {
        let is_reliable = self.points >= RELIABLE_POINTS_MIN && self.uncertainty_ppm <= f64::from(config.holdover_ppm);
        is_reliable.then_some(self.ppm)
    }
}

/// The latest samples of one source.
#[derive(Debug, Clone, Default)]
pub struct Filter {
    recent: VecDeque<Sample>,
    window: VecDeque<Sample>,
    line: Option<Line>,
}

impl Filter {
    /// Adds a sample. If the source's clock was stepped, discards the earlier samples and returns the step in microseconds.
    pub fn note(&mut self, sample: Sample, config: &ClockConfig) -> Option<i64> {
        let stepped = self.stepped_by(&sample, config);
        if stepped.is_some() {
            self.clear();
        }
        if self.recent.len() == RECENT_SAMPLES {
            self.recent.pop_front();
        }
        self.recent.push_back(sample);
        let best = self.best(sample.at, config).unwrap_or(sample);
        if self.window.back().is_none_or(|last| best.at >= last.at + POINT_SPACING_MIN) {
            if self.window.len() == REGRESSION_POINTS_MAX {
                self.window.pop_front();
            }
            self.window.push_back(best);
            self.line = line_through(&self.window);
        }
        stepped
    }

    fn stepped_by(&self, sample: &Sample, config: &ClockConfig) -> Option<i64> {
        let before = self.best(sample.at, config)?;
        let apart = sample.offset_us.saturating_sub(before.offset_us);
        let age = sample.at.saturating_sub(before.at);
        let allowed = before.error_us(sample.at, config) + sample.error_us(sample.at, config);
        let allowed = allowed + STEP_US + ppm_of(micros(age), SLEW_PPM_MAX);
        (apart.saturating_abs() > allowed).then_some(apart)
    }

    /// Discards all samples.
    pub fn clear(&mut self) {
        self.recent.clear();
        self.window.clear();
        self.line = None;
    }

    /// Returns the latest sample.
    #[must_use]
    pub fn latest(&self) -> Option<&Sample> {
        self.recent.back()
    }

    /// Returns the sample with the smallest error at `now`.
    #[must_use]
    pub fn best(&self, now: Duration, config: &ClockConfig) -> Option<Sample> {
        self.recent.iter().copied().min_by_key(|sample| (sample.error_us(now, config), std::cmp::Reverse(sample.at)))
    }

    /// Returns an interval that contains the source's offset, provided that its drift is within the configured limit.
    #[must_use]
    pub fn interval(&self, now: Duration, config: &ClockConfig) -> Option<Interval> {
        let best = self.best(now, config)?;
        Some(Interval::around(best.offset_us, best.error_us(now, config)))
    }

    /// Returns the best estimate of the offset: the regression, clamped to [`Self::interval`].
    #[must_use]
    pub fn estimate_us(&self, now: Duration, config: &ClockConfig) -> Option<i64> {
        let (best, certain) = (self.best(now, config)?, self.interval(now, config)?);
        let estimate = self.regression(now).map_or(best.offset_us, |line| line.offset_us);
        Some(estimate.clamp(certain.low, certain.high))
    }

    /// Returns the regression at `now`, or `None` while there are too few points.
    #[must_use]
    pub fn regression(&self, now: Duration) -> Option<Regression> {
        let Line { from, line } = self.line?;
        let passed = now.as_secs_f64() - from.as_secs_f64();
        let moved = (passed * line.ppm).round() as i64; // microseconds a second are parts per million
        Some(Regression { offset_us: line.offset_us.saturating_add(moved), ..line })
    }
}

/// A regression whose offset applies at `from`, the time of its first point.
#[derive(Debug, Clone, Copy)]
struct Line {
    from: Duration,
    line: Regression,
}

/// Fits a least-squares line. Coordinates are relative to the first point, so that `f64` is precise enough.
fn line_through(samples: &VecDeque<Sample>) -> Option<Line> {
    let (first, last, points) = (samples.front()?, samples.back()?, samples.len());
    if points < REGRESSION_POINTS_MIN {
        return None;
    }
    let seconds = |at: Duration| at.as_secs_f64() - first.at.as_secs_f64();
    let places = || samples.iter().map(|sample| (seconds(sample.at), sample.offset_us.saturating_sub(first.offset_us) as f64));
    let n = points as f64;
    let (sum_x, sum_y) = places().fold((0.0, 0.0), |(sx, sy), (x, y)| (sx + x, sy + y));
    let (mean_x, mean_y) = (sum_x / n, sum_y / n);
    let (xx, xy) = places().fold((0.0, 0.0), |(xx, xy), (x, y)| (xx + (x - mean_x).powi(2), xy + (x - mean_x) * (y - mean_y)));
    let ppm = xy / xx; // no two points are at the same time
    let squares: f64 = places().map(|(x, y)| (y - mean_y - ppm * (x - mean_x)).powi(2)).sum();
    let error_us = samples.iter().map(|sample| sample.delay_us / 2).max().unwrap_or(0);
    let line = Regression {
        offset_us: first.offset_us.saturating_add((mean_y - ppm * mean_x).round() as i64),
        ppm,
        residual_us: (squares / n).sqrt(),
        uncertainty_ppm: 2.0 * error_us as f64 / seconds(last.at),
        points,
    };
    Some(Line { from: first.at, line })
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    const CONFIG: ClockConfig = ClockConfig::DEFAULT;

    fn sample(seconds: u64, offset_us: i64, delay_us: i64) -> Sample {
        Sample { at: Duration::from_secs(seconds), offset_us, delay_us }
    }

    #[test]
    fn the_shortest_way_counts() {
        let mut filter = Filter::default();
        for (at, delay) in [(1, 9_000), (2, 300), (3, 4_000), (4, 8_000)] {
            assert_eq!(filter.note(sample(at, at as i64, delay), &CONFIG), None);
        }
        assert_eq!(filter.best(Duration::from_secs(4), &CONFIG).map(|best| best.delay_us), Some(300));
        for at in 5..13 {
            filter.note(sample(at, at as i64, 5_000), &CONFIG);
        }
        assert_eq!(filter.best(Duration::from_secs(12), &CONFIG).map(|best| best.delay_us), Some(5_000), "eight are kept");
    }

    #[test]
    fn a_line_gives_offset_drift_and_how_good_it_is() {
        let mut filter = Filter::default();
        assert_eq!(filter.regression(Duration::ZERO), None);
        for n in 0..40u64 {
            let (at, noise) = (n * 16, if n % 2 == 0 { 20 } else { -20 });
            filter.note(sample(at, 1_000_000 + 30 * at as i64 + noise, 1_000), &CONFIG);
        }
        let line = filter.regression(Duration::from_secs(700)).unwrap();
        assert!((line.ppm - 30.0).abs() < 0.1, "{line:?}");
        assert!((line.offset_us - 1_021_000).abs() < 50, "{line:?}");
        assert!((line.residual_us - 20.0).abs() < 5.0, "{line:?}");
        assert_eq!(line.points, REGRESSION_POINTS_MAX);
        assert_eq!(line.reliable_ppm(&CONFIG), Some(line.ppm));
        let mut short = Filter::default();
        assert!((0..9).all(|at| short.note(sample(at, 0, 40_000), &CONFIG).is_none()));
        assert_eq!(short.regression(Duration::from_secs(9)).unwrap().reliable_ppm(&CONFIG), None, "too short for such delays");
    }

    #[test]
    fn a_step_begins_anew_and_noise_does_not() {
        let mut filter = Filter::default();
        for at in 0..10 {
            assert_eq!(filter.note(sample(at, if at % 2 == 0 { 4_000 } else { -4_000 }, 200), &CONFIG), None);
        }
        assert_eq!(filter.note(sample(10, 60_000_000, 200), &CONFIG), Some(60_004_000));
        assert_eq!(filter.regression(Duration::from_secs(10)), None);
        assert_eq!(filter.estimate_us(Duration::from_secs(10), &CONFIG), Some(60_000_000));
    }

    proptest! {
        /// The interval contains the offset of a source with constant, tolerated drift, whatever the delays.
        #[test]
        fn the_interval_holds_the_offset(
            ppm in -50i64..50, delays in proptest::collection::vec((0i64..200_000, 0i64..=100), 1..60), gap in 1u64..17,
        ) {
            let mut filter = Filter::default();
            let mut now = Duration::ZERO;
            for (delay_us, there) in delays {
                now += Duration::from_secs(gap);
                let truth = ppm * now.as_secs() as i64;
                // The outbound share of the delay determines the sample's error.
                let error = delay_us * there / 100 - delay_us / 2;
                filter.note(Sample { at: now, offset_us: truth + error, delay_us }, &CONFIG);
                let interval = filter.interval(now, &CONFIG).unwrap();
                prop_assert!(interval.contains(truth), "{interval:?} {truth}");
                prop_assert!(interval.contains(filter.estimate_us(now, &CONFIG).unwrap()));
            }
        }
    }
}
