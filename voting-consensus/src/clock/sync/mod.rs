//! The clock of one node: polls its peers, responds to them, and provides corrected time.

mod selection;

use std::time::Duration;

use thiserror::Error;

use self::selection::Selection;
use super::source::Source;
use super::{
    ClockAlarm, ClockConfig, ClockReport, ClockState, Correction, Discipline, Exchange, Filter, Interval, Sample, SourceReport,
    SourceStatus, micros, ppm_of,
};

/// The machine's clock is read in whole milliseconds: a reading is off by half of one at most.
const READING_US: i64 = 1_000;
/// If wall time moves this far against monotonic time, the machine's clock was set or the machine slept.
const JUMP_US: i64 = 1_000_000;

/// The authorities whose clocks are compared.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ClockMembers {
    /// Names of the authorities, in the order of the epoch.
    pub names: Vec<String>,
    /// This node's index. `None` for a follower, whose own machine clock is ignored.
    pub me: Option<usize>,
    /// The number of clocks that must agree: more than half.
    pub quorum: usize,
}

/// A node's response to a time request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Answer {
    /// T2: the machine's time when the request arrived, in microseconds since 1970.
    pub received_us: i64,
    /// T3: the machine's time when the response left.
    pub answered_us: i64,
    /// The node's correction, once its clock is set.
    pub corrected: Option<Correction>,
}

/// The reason why an [`Answer`] was rejected.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum AnswerError {
    /// The sender is not an authority, or is this node.
    #[error("it is from nobody who is asked")]
    Stranger,
    /// The request is unknown, already answered or too old.
    #[error("no question with this number waits for an answer")]
    Number,
    /// The timestamps are impossible.
    #[error("its times cannot be")]
    Impossible,
}

/// The clock cannot be stepped, because no quorum agrees on a time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[error("no quorum agrees on a time to be set to")]
pub struct NothingAgreed;

/// A reading of corrected time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Reading {
    /// Microseconds since 1970.
    pub now_us: i64,
    /// The error bound, in microseconds.
    pub bound_us: i64,
    /// The synchronisation state.
    pub state: ClockState,
}

/// The synchronised clock of one node.
///
/// Every `now` is local monotonic time. A value below the previous one counts as the previous one.
#[derive(Debug, Clone)]
pub struct ClockSync {
    config: ClockConfig,
    me: Option<usize>,
    quorum: usize,
    sources: Vec<Source>,
    /// The machine's own clock.
    local: Filter,
    master: Option<usize>,
    discipline: Discipline,
    state: ClockState,
    /// Whether the corrected time has been set. From then on, it must not go backwards.
    is_set: bool,
    /// Whether the machine's clock has jumped since a quorum last agreed.
    jumped: bool,
    /// Since when enough clocks have been reachable without a quorum agreeing.
    disagreeing_since: Option<Duration>,
    /// The estimated rate of true time against local monotonic time.
    rate_ppm: Option<f64>,
    /// The time of the latest selection.
    updated_at: Duration,
    bound_us: i64,
    selection: Selection,
}

impl ClockSync {
    /// Creates a clock that shows the machine's time until a quorum agrees. A quorum of one agrees immediately.
    #[must_use]
    pub fn new(config: ClockConfig, seats: &ClockMembers, now: Duration, wall_us: i64) -> Self {
        let base_us = wall_us.saturating_sub(micros(now));
        let mut clock = Self {
            me: None,
            quorum: 1,
            sources: Vec::new(),
            local: Filter::default(),
            master: None,
            discipline: Discipline::new(now, base_us, config.slew_ppm),
            state: ClockState::Unsynced,
            is_set: false,
            jumped: false,
            disagreeing_since: None,
            rate_ppm: None,
            updated_at: now,
            bound_us: config.machine_error_us(),
            selection: Selection::default(),
            config,
        };
        clock.observe(now, wall_us);
        clock.reseat(seats, now);
        clock
    }

    /// Changes the set of authorities, and clears the master. The corrected time and the remaining authorities' samples are
    /// preserved.
    pub fn reseat(&mut self, seats: &ClockMembers, now: Duration) {
        let mut before = std::mem::take(&mut self.sources);
        for name in &seats.names {
            let known = before.iter().position(|source| source.name == *name).map(|index| before.swap_remove(index));
            self.sources.push(known.unwrap_or_else(|| Source::new(name, now, &self.config)));
        }
        if self.me.is_some() != seats.me.is_some() {
            self.sources.iter_mut().for_each(|source| source.poll_now(now, &self.config));
        }
        (self.me, self.quorum, self.master) = (seats.me, seats.quorum, None);
        self.disagreeing_since = None;
        self.update(now);
    }

    /// Sets the master. With `None`, the clock follows the midpoint of the agreed interval.
    pub fn follow(&mut self, master: Option<usize>, now: Duration) {
        if std::mem::replace(&mut self.master, master) != master {
            self.update(now);
        }
    }

    /// Advances the clock, and returns the indices of the sources to poll now. Call this several times a second.
    pub fn tick(&mut self, now: Duration, wall_us: i64) -> Vec<usize> {
        self.observe(now, wall_us);
        self.update(now);
        let (hurry, me, config) = (!self.is_set, self.me, self.config);
        let sources = self.sources.iter_mut().enumerate().filter(|(index, _)| Some(*index) != me);
        sources.filter_map(|(index, source)| source.is_due(now, hurry, &config).then_some(index)).collect()
    }

    /// Registers a request that is being sent to `source`. Only the latest few requests can be answered.
    pub fn asked(&mut self, source: usize, number: u64, now: Duration) {
        if let Some(source) = self.sources.get_mut(source) {
            source.asked(number, now);
        }
    }

    /// Handles the response to request `number`, which arrived at `heard`.
    ///
    /// # Errors
    /// [`AnswerError`] if the response is rejected.
    pub fn hear(&mut self, source: usize, number: u64, answer: &Answer, heard: Duration) -> Result<(), AnswerError> {
        let config = self.config;
        let is_me = self.me == Some(source);
        let source = self.sources.get_mut(source).filter(|_| !is_me).ok_or(AnswerError::Stranger)?;
        let asked = source.take_outstanding(number).ok_or(AnswerError::Number)?;
        let exchange = Exchange { asked, received_us: answer.received_us, answered_us: answer.answered_us, heard };
        if !source.note(&exchange, answer.corrected, &config) {
            return Err(AnswerError::Impossible);
        }
        self.update(heard);
        Ok(())
    }

    /// Returns the response to a request that came in at `arrived`. `from` is the sender's index, if it is an authority.
    pub fn answer(&mut self, from: Option<usize>, arrived: Duration, now: Duration, wall_us: i64) -> Answer {
        self.observe(now, wall_us);
        if let Some(source) = from.and_then(|index| self.sources.get_mut(index)) {
            source.on_request(now, &self.config);
        }
        let machine_us = self.machine_us(now);
        let at = |time: Duration| micros(time).saturating_add(machine_us).max(0);
        let corrected = self.is_set.then(|| Correction {
            ahead_us: self.discipline.base_us(now).saturating_sub(machine_us),
            bound_us: self.read(now).bound_us,
        });
        Answer { received_us: at(arrived.min(now)), answered_us: at(now), corrected }
    }

    /// Returns the corrected time.
    #[must_use]
    pub fn read(&self, now: Duration) -> Reading {
        let since = micros(now.saturating_sub(self.updated_at));
        let bound_us = self.bound_us.saturating_add(ppm_of(since, self.config.drift_ppm + self.config.slew_ppm)).saturating_add(1);
        Reading { now_us: self.discipline.show_us(now), bound_us, state: self.state }
    }

    /// Steps the clock to the agreed time, at an operator's request, and returns the step in microseconds. After a backward step,
    /// the clock pauses until the new time catches up.
    ///
    /// # Errors
    /// [`NothingAgreed`].
    pub fn step(&mut self, now: Duration) -> Result<i64, NothingAgreed> {
        self.update(now);
        let (goal, before) = (self.selection.goal(), self.discipline.base_us(now));
        let goal = goal.filter(|_| self.selection.agreed.is_some()).ok_or(NothingAgreed)?;
        self.discipline.step(now, goal);
        self.is_set = true;
        self.update(now);
        Ok(goal.saturating_sub(before))
    }

    /// Returns the status of the clock and its sources.
    #[must_use]
    pub fn report(&self, now: Duration) -> ClockReport {
        let base = self.discipline.base_us(now);
        let delay_of = |index: usize| match self.sources.get(index) {
            _ if self.me == Some(index) => Some(0),
            Some(source) => source.filter.best(now, &self.config).map(|best| best.delay_us),
            None => None,
        };
        ClockReport {
            state: self.state,
            master: self.master.and_then(|index| self.sources.get(index)).map(|source| source.name.clone()),
            offset_us: self.selection.followed.map(|goal| goal.saturating_sub(base)),
            bound_us: self.read(now).bound_us,
            delay_us: self.master.and_then(delay_of),
            ppm: self.discipline.rate_ppm(),
            machine_us: self.machine_us(now).saturating_sub(base),
            alarms: self.selection.alarms.clone(),
            sources: (0..self.sources.len()).map(|index| self.report_on(index, now, base)).collect(),
        }
    }

    fn report_on(&self, index: usize, now: Duration, base_us: i64) -> SourceReport {
        let (is_me, source) = (self.me == Some(index), &self.sources[index]);
        let filter = if is_me { &self.local } else { &source.filter };
        let line = filter.regression(now);
        let standing = match (self.interval_of(index, now), self.selection.agreed) {
            (None, _) if source.is_silent() && !is_me => SourceStatus::Silent,
            (Some(place), Some(agreed)) if !place.meets(&agreed) => SourceStatus::Outlier,
            _ if is_me => SourceStatus::Own,
            (Some(_), Some(_)) => SourceStatus::Agrees,
            _ => SourceStatus::Unknown,
        };
        SourceReport {
            name: source.name.clone(),
            standing,
            offset_us: filter.estimate_us(now, &self.config).map(|offset| offset.saturating_sub(base_us)),
            delay_us: filter.best(now, &self.config).map(|best| if is_me { 0 } else { best.delay_us }),
            ppm: line.map(|line| line.ppm),
            residual_us: line.map(|line| line.residual_us),
        }
    }

    /// Returns the active alarms.
    #[must_use]
    pub fn alarms(&self) -> &[ClockAlarm] {
        &self.selection.alarms
    }

    /// The machine's time minus monotonic time.
    fn machine_us(&self, now: Duration) -> i64 {
        self.local.estimate_us(now, &self.config).unwrap_or_else(|| self.discipline.base_us(now))
    }

    /// Samples the machine's clock. A jump may mean that monotonic time paused while the machine slept, so it invalidates all
    /// samples of the peers.
    fn observe(&mut self, now: Duration, wall_us: i64) {
        let sample = Sample { delay_us: READING_US, ..Sample::of_local(now, wall_us) };
        let stepped = self.local.note(sample, &self.config);
        if let Some(by_us) = stepped.map(i64::saturating_abs).filter(|by_us| *by_us >= JUMP_US) {
            self.jumped = true;
            self.bound_us = self.bound_us.saturating_add(by_us);
            for source in &mut self.sources {
                source.filter.clear();
                source.poll_now(now, &self.config);
            }
        }
    }

    /// Returns a source's interval for true time, as offsets. `None` if the source is unreachable.
    fn interval_of(&self, index: usize, now: Duration) -> Option<Interval> {
        if self.me == Some(index) {
            return Some(self.local.interval(now, &self.config)?.widened(self.config.machine_error_us()));
        }
        let source = self.sources.get(index).filter(|source| source.is_reachable(now, &self.config))?;
        match self.me {
            Some(_) => source.machine(now, &self.config),
            None => source.corrected(now, &self.config),
        }
    }

    /// Returns a source's estimated offset.
    fn offset_of(&self, index: usize, now: Duration) -> Option<i64> {
        if self.me == Some(index) {
            return self.local.estimate_us(now, &self.config);
        }
        let source = self.sources.get(index)?;
        match self.me {
            Some(_) => source.filter.estimate_us(now, &self.config),
            None => source.corrected_us(now, &self.config),
        }
    }
}
