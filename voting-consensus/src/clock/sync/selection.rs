//! Source selection: finds the interval that a quorum agrees on, checks the master against it, and steers the clock.
//!
//! | clock set? | quorum agrees? | master | action | state |
//! |---|---|---|---|---|
//! | no | yes | inside | set to the master | Synced |
//! | no | yes | outside or silent | set to the midpoint | Holdover |
//! | no | no, after the founding wait | | set to the peers' corrected time, or the machines' midpoint | Holdover |
//! | no | no, or responses are pending | | wait | Unsynced |
//! | yes, inside | yes | inside | slew to the master | Synced |
//! | yes, inside | yes | outside or silent | converge | Holdover |
//! | yes, outside | yes | | slew to the master, or to the midpoint | Faulty |
//! | yes | no | | converge, or run free | Holdover |
//!
//! To *converge* is to run at the known rate, and slew towards the trimmed midpoint of all corrected times (Welch and Lynch),
//! within any interval that a quorum agrees on. So the nodes stay close to each other in holdover.
//!
//! If the machine slept or its clock was set, a corrected time that is behind the quorum is stepped forward. A forward step keeps
//! time monotonic.

use std::time::Duration;

use super::ClockSync;
use crate::clock::source::Source;
use crate::clock::{ClockAlarm, ClockState, Interval, covered_by, micros, midpoint, ppm_of};

/// A clock is faulty only if it leaves the agreed interval by more than the machine error divided by this. The margin prevents
/// flapping at the edge.
const MARGIN_DIVISOR: i64 = 4;

/// The result of the latest selection.
#[derive(Debug, Clone, Default)]
pub(super) struct Selection {
    /// The interval that a quorum agrees on.
    pub(super) agreed: Option<Interval>,
    /// An interval that contains true time, provided that at most n − q clocks are wrong.
    certain: Option<Interval>,
    /// The offset to follow: the master's, or the agreed midpoint if there is no master.
    pub(super) followed: Option<i64>,
    pub(super) alarms: Vec<ClockAlarm>,
}

impl Selection {
    /// Returns the offset that a wrong or unset clock should move to.
    pub(super) fn goal(&self) -> Option<i64> {
        self.followed.or_else(|| Some(self.agreed?.middle()))
    }
}

impl ClockSync {
    /// Returns the number of wrong clocks that the quorum tolerates.
    const fn faults(&self) -> usize {
        self.sources.len().saturating_sub(self.quorum)
    }

    /// Returns the number of clocks needed for their trimmed midpoint to lie within the range of the correct ones.
    fn midpoint_sources_min(&self) -> usize {
        self.quorum.max(2 * self.faults() + 1)
    }

    /// Evaluates all sources, then sets or steers the clock.
    pub(super) fn update(&mut self, now: Duration) {
        let now = now.max(self.updated_at);
        let before = (self.updated_at, self.discipline.base_us(self.updated_at), self.discipline.rate_ppm());
        let heard: Vec<Interval> = (0..self.sources.len()).filter_map(|index| self.interval_of(index, now)).collect();
        self.selection = self.select(now, &heard);
        self.rate_ppm = self.common_rate(now).or(self.rate_ppm);
        if self.is_set {
            self.steer(now);
        } else {
            self.initialize(now, &heard);
        }
        self.update_bound(now, before, &heard);
        self.updated_at = now;
    }

    fn select(&mut self, now: Duration, heard: &[Interval]) -> Selection {
        let agreed = covered_by(self.quorum, heard);
        let mut selection = Selection { agreed, ..Selection::default() };
        let Some(agreed) = agreed else {
            let is_quorum = heard.len() >= self.quorum;
            self.disagreeing_since = if is_quorum { self.disagreeing_since.or(Some(now)) } else { None };
            let spread = covered_by(1, heard).map_or(0, |all| all.high.saturating_sub(all.low));
            selection.alarms.push(match is_quorum {
                true => ClockAlarm::Disagreement { spread_us: spread },
                false => ClockAlarm::NoQuorum { heard: heard.len(), needed: self.quorum },
            });
            return selection;
        };
        self.disagreeing_since = None;
        selection.certain = covered_by(heard.len().saturating_sub(self.faults()).max(1), heard);
        let Some(master) = self.master.filter(|index| *index < self.sources.len()) else {
            selection.followed = Some(agreed.middle());
            return selection;
        };
        let name = || self.sources[master].name.clone();
        match self.interval_of(master, now).and(self.offset_of(master, now)) {
            Some(shown) if agreed.contains(shown) => selection.followed = Some(shown),
            Some(shown) => {
                selection.alarms.push(ClockAlarm::MasterOutlier { name: name(), off_us: shown.saturating_sub(agreed.middle()) });
            }
            None => selection.alarms.push(ClockAlarm::MasterSilent { name: name() }),
        }
        selection
    }

    /// Whether a source may still respond. The first responders may agree on a different time than all sources would.
    fn is_waiting(&self, now: Duration) -> bool {
        let asked = |(index, source): (usize, &Source)| {
            Some(index) != self.me && !source.is_silent() && !source.is_reachable(now, &self.config)
        };
        self.sources.iter().enumerate().any(asked)
    }

    /// Sets the clock for the first time, if possible. Nothing relies on it yet, so it may jump.
    fn initialize(&mut self, now: Duration, heard: &[Interval]) {
        let selection = &self.selection;
        let founding = self.disagreeing_since.is_some_and(|since| now.saturating_sub(since) >= self.config.founding());
        let set_to = match selection.goal() {
            _ if self.is_waiting(now) => None,
            Some(goal) => Some(goal),
            None if founding => self.shared_peer_offset(now).or_else(|| self.source_midpoint(now)),
            None => None,
        };
        let local = || self.local.estimate_us(now, &self.config);
        let Some(base_us) = set_to else {
            if let Some(base_us) = local() {
                self.discipline.set(now, base_us);
            }
            self.state = ClockState::Unsynced;
            return;
        };
        self.discipline.set(now, base_us);
        self.bound_us = covered_by(1, heard).map_or(self.config.machine_error_us(), |all| all.farthest_from(base_us));
        (self.is_set, self.jumped) = (true, false);
        self.state = if self.selection.followed.is_some() { ClockState::Synced } else { ClockState::Holdover };
    }

    /// Steers a clock that is in use. It never moves backwards.
    fn steer(&mut self, now: Duration) {
        let rate = self.rate_ppm.unwrap_or(0.0);
        let base_us = self.discipline.base_us(now);
        if let Some((agreed, goal)) = self.selection.agreed.zip(self.selection.goal()) {
            if !agreed.contains(base_us) && self.jumped && base_us < agreed.low {
                self.discipline.step(now, goal);
            }
            self.jumped = false;
            let base_us = self.discipline.base_us(now);
            if !agreed.widened(self.config.machine_error_us() / MARGIN_DIVISOR).contains(base_us) {
                let ahead_us = base_us.saturating_sub(agreed.middle());
                self.selection.alarms.push(ClockAlarm::FarOff { ahead_us });
                self.state = ClockState::Faulty;
                return self.discipline.steer(now, goal, rate);
            }
            if let Some(followed) = self.selection.followed {
                self.state = ClockState::Synced;
                return self.discipline.steer(now, followed, rate);
            }
        }
        self.state = ClockState::Holdover;
        let within = self.selection.agreed.unwrap_or(Interval { low: i64::MIN, high: i64::MAX });
        match self.corrected_midpoint(now).map(|middle| middle.clamp(within.low, within.high)) {
            Some(middle) => self.discipline.steer(now, middle, rate),
            None => self.discipline.hold(now, rate),
        }
    }

    /// Returns the corrected offsets of the reachable peers.
    fn peer_offsets(&self, now: Duration) -> Vec<i64> {
        let is_reachable = |source: &&Source| source.is_reachable(now, &self.config);
        let others = self.sources.iter().enumerate().filter(|(index, _)| Some(*index) != self.me).map(|(_, source)| source);
        others.filter(is_reachable).filter_map(|source| source.corrected_us(now, &self.config)).collect()
    }

    /// Returns the trimmed midpoint of the corrected offsets, including this authority's.
    fn corrected_midpoint(&self, now: Duration) -> Option<i64> {
        let mut shown = self.peer_offsets(now);
        if self.me.is_some() {
            shown.push(self.discipline.base_us(now));
        }
        if shown.len() < self.midpoint_sources_min() { None } else { midpoint(self.faults(), &shown) }
    }

    /// Returns a corrected offset that more peers share than can lie. It can exist even if their machines disagree.
    fn shared_peer_offset(&self, now: Duration) -> Option<i64> {
        let within = self.config.machine_error_us();
        let shown: Vec<Interval> = self.peer_offsets(now).into_iter().map(|shown| Interval::around(shown, within)).collect();
        covered_by(self.faults() + 1, &shown).map(|agreed| agreed.middle())
    }

    /// Returns the trimmed midpoint of the reachable sources.
    fn source_midpoint(&self, now: Duration) -> Option<i64> {
        let is_reachable = |index: &usize| self.interval_of(*index, now).is_some();
        let shown: Vec<i64> = (0..self.sources.len()).filter(is_reachable).filter_map(|index| self.offset_of(index, now)).collect();
        midpoint(self.faults(), &shown)
    }

    /// Estimates the rate of true time against local monotonic time, in ppm, as the trimmed midpoint of the sources' rates.
    fn common_rate(&self, now: Duration) -> Option<f64> {
        let rate_of = |index: usize| {
            let filter = if self.me == Some(index) { &self.local } else { &self.sources.get(index)?.filter };
            let ppm = filter.regression(now)?.reliable_ppm(&self.config)?;
            self.interval_of(index, now).map(|_| (ppm * 1_000.0).round() as i64)
        };
        let rates: Vec<i64> = (0..self.sources.len()).filter_map(rate_of).collect();
        if rates.len() < self.midpoint_sources_min() {
            return None;
        }
        let most = f64::from(self.config.drift_ppm);
        midpoint(self.faults(), &rates).map(|ppb| (ppb as f64 / 1_000.0).clamp(-most, most))
    }

    /// Updates the error bound. Without an agreeing quorum, it grows with time and with every correction.
    fn update_bound(&mut self, now: Duration, (then, base_then, rate_then): (Duration, i64, f64), heard: &[Interval]) {
        let base_us = self.discipline.base_us(now);
        if let Some(certain) = self.selection.certain {
            self.bound_us = certain.farthest_from(base_us);
        } else if !self.is_set {
            let all = covered_by(1, heard).map_or(0, |all| all.farthest_from(base_us));
            self.bound_us = all.max(self.config.machine_error_us());
        } else {
            let passed = micros(now - then);
            let expected = base_then.saturating_add((passed as f64 * rate_then / 1_000_000.0).round() as i64);
            let moved = base_us.saturating_sub(expected).saturating_abs();
            let ppm = if self.rate_ppm.is_some() { self.config.holdover_ppm } else { self.config.drift_ppm };
            // Round up, or frequent small increments would be lost.
            self.bound_us = self.bound_us.saturating_add(moved).saturating_add(ppm_of(passed, ppm) + i64::from(passed > 0));
        }
    }
}
