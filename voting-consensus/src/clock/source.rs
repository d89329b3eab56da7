//! One authority as a time source: its polling schedule and its samples.

use std::collections::VecDeque;
use std::time::Duration;

use super::{ClockConfig, Correction, Exchange, Filter, Interval, Sample};

/// A source is silent after this many unanswered requests.
const SILENT_AFTER: u32 = 3;
/// A sample expires after this many of the longest polling intervals.
const SAMPLE_LIFETIME_POLLS: u32 = 4;
/// Polling is this many times faster until the clock is set.
const STARTUP_SPEEDUP: u32 = 4;
/// The maximum number of requests in flight. On a slow link, a request leaves before the previous one is answered.
const OUTSTANDING_MAX: usize = 4;

#[derive(Debug, Clone)]
pub(super) struct Source {
    pub(super) name: String,
    pub(super) filter: Filter,
    /// The correction from its latest response, if it had one.
    pub(super) correction: Option<Correction>,
    /// The current polling interval.
    poll_interval: Duration,
    due: Duration,
    /// The nonces and send times of the requests in flight, oldest first.
    outstanding: VecDeque<(u64, Duration)>,
    /// Whether it polled us before its first response.
    has_polled_us: bool,
    unanswered: u32,
}

impl Source {
    pub(super) fn new(name: &str, now: Duration, config: &ClockConfig) -> Self {
        Self {
            name: name.to_owned(),
            filter: Filter::default(),
            correction: None,
            poll_interval: config.poll_min(),
            due: now,
            outstanding: VecDeque::with_capacity(OUTSTANDING_MAX),
            has_polled_us: false,
            unanswered: 0,
        }
    }

    /// Schedules a request now, and resets the polling interval to the minimum.
    pub(super) fn poll_now(&mut self, now: Duration, config: &ClockConfig) {
        self.due = now;
        self.poll_interval = config.poll_min();
    }

    /// Whether a request is due. If so, schedules the next one.
    pub(super) fn is_due(&mut self, now: Duration, hurry: bool, config: &ClockConfig) -> bool {
        if now < self.due {
            return false;
        }
        if !self.outstanding.is_empty() {
            self.unanswered = self.unanswered.saturating_add(1);
            self.poll_interval = config.poll_min();
        }
        self.due = now + if hurry { config.poll_min() / STARTUP_SPEEDUP } else { self.poll_interval };
        true
    }

    pub(super) fn asked(&mut self, nonce: u64, now: Duration) {
        if self.outstanding.len() == OUTSTANDING_MAX {
            self.outstanding.pop_front();
        }
        self.outstanding.push_back((nonce, now));
    }

    /// Returns the send time of the request with this nonce. Removes that request and all earlier ones.
    pub(super) fn take_outstanding(&mut self, nonce: u64) -> Option<Duration> {
        let at = self.outstanding.iter().position(|(expected, _)| *expected == nonce)?;
        self.outstanding.drain(..=at).next_back().map(|(_, asked)| asked)
    }

    /// Handles a request from this source. It is evidently up, so poll it now if it has no sample yet. Do so only once, or two
    /// nodes would trigger each other forever.
    pub(super) fn on_request(&mut self, now: Duration, config: &ClockConfig) {
        if self.filter.latest().is_none() && !std::mem::replace(&mut self.has_polled_us, true) {
            self.poll_now(now, config);
        }
    }

    /// Adds a response, and doubles the polling interval if the source is stable. Returns false for impossible timestamps.
    pub(super) fn note(&mut self, exchange: &Exchange, correction: Option<Correction>, config: &ClockConfig) -> bool {
        let Some(sample) = Sample::of(exchange) else { return false };
        (self.unanswered, self.has_polled_us) = (0, false);
        self.correction = correction.filter(|correction| correction.bound_us >= 0);
        self.poll_interval = match self.filter.note(sample, config) {
            None => (self.poll_interval * 2).min(config.poll_max()),
            Some(_) => config.poll_min(),
        };
        true
    }

    pub(super) fn is_silent(&self) -> bool {
        self.unanswered >= SILENT_AFTER
    }

    /// Whether the source has responded recently.
    pub(super) fn is_reachable(&self, now: Duration, config: &ClockConfig) -> bool {
        let fresh = |sample: &Sample| now.saturating_sub(sample.at) <= config.poll_max() * SAMPLE_LIFETIME_POLLS;
        !self.is_silent() && self.filter.latest().is_some_and(fresh)
    }

    /// Returns an interval that contains true time if the source's machine is healthy.
    pub(super) fn machine(&self, now: Duration, config: &ClockConfig) -> Option<Interval> {
        Some(self.filter.interval(now, config)?.widened(config.machine_error_us()))
    }

    /// Returns an interval that contains true time if the source's reported correction and bound are right.
    pub(super) fn corrected(&self, now: Duration, config: &ClockConfig) -> Option<Interval> {
        let (correction, certain) = (self.correction?, self.filter.interval(now, config)?);
        Some(certain.shifted(correction.ahead_us).widened(correction.bound_us))
    }

    /// Returns the source's corrected time, as an offset.
    pub(super) fn corrected_us(&self, now: Duration, config: &ClockConfig) -> Option<i64> {
        Some(self.filter.estimate_us(now, config)?.saturating_add(self.correction?.ahead_us))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn at(ms: u64) -> Duration {
        Duration::from_millis(ms)
    }

    fn answer(source: &mut Source, number: u64, heard: Duration) -> bool {
        let Some(asked) = source.take_outstanding(number) else { return false };
        let shown = super::super::micros(heard);
        source.note(&Exchange { asked, received_us: shown, answered_us: shown, heard }, None, &ClockConfig::default())
    }

    #[test]
    fn an_answer_counts_once_for_a_question_that_waits() {
        let mut source = Source::new("a", at(0), &ClockConfig::default());
        source.asked(1, at(0));
        assert!(!answer(&mut source, 7, at(1)), "nobody asked");
        assert!(answer(&mut source, 1, at(1)));
        assert!(!answer(&mut source, 1, at(2)), "a second time");
        (10..16).for_each(|number| source.asked(number, at(number)));
        assert!(!answer(&mut source, 11, at(20)), "too old: four wait");
        assert!(answer(&mut source, 14, at(20)));
        assert!(!answer(&mut source, 13, at(21)), "older than one that was answered");
        assert!(answer(&mut source, 15, at(21)));
    }

    #[test]
    fn calm_sources_are_asked_less_often_and_lost_ones_are_silent() {
        let config = ClockConfig::default();
        let mut source = Source::new("a", at(0), &config);
        let mut asked_at = Vec::new();
        for ms in (0..120_000).step_by(250) {
            if source.is_due(at(ms), false, &config) {
                asked_at.push(ms);
                source.asked(ms, at(ms));
                assert!(answer(&mut source, ms, at(ms)));
            }
        }
        assert_eq!(asked_at, [0, 1_000, 3_000, 7_000, 15_000, 31_000, 47_000, 63_000, 79_000, 95_000, 111_000]);
        assert!(source.is_reachable(at(120_000), &config));
        for (number, ms) in [127_000, 143_000, 144_000, 145_000].into_iter().enumerate() {
            assert!(!source.is_silent());
            assert!(source.is_due(at(ms), false, &config), "{ms}");
            source.asked(number as u64, at(ms));
        }
        assert!(source.is_silent() && !source.is_reachable(at(145_000), &config));
        source.on_request(at(145_100), &config);
        assert!(!source.is_due(at(145_100), false, &config), "it has answered before");
    }

    #[test]
    fn one_who_asks_first_is_asked_at_once_and_once() {
        let config = ClockConfig::default();
        let mut source = Source::new("a", at(0), &config);
        assert!(source.is_due(at(0), true, &config));
        source.asked(1, at(0));
        source.on_request(at(10), &config);
        assert!(source.is_due(at(10), true, &config));
        source.asked(2, at(10));
        source.on_request(at(11), &config);
        assert!(!source.is_due(at(11), true, &config));
    }
}
