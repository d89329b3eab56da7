//! The seeded choices of a run, the situations that it has reached, and its clock.

use std::collections::BTreeSet;
use std::sync::Mutex;
use std::time::Duration;

use tokio::time::Instant;
use voting_core::seams::{Clock, ClockReading};
use voting_core::testing::{Draws, TestChain};

/// What the runs must reach, or they would prove nothing.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Situation {
    LaggingAuthorityTookEntry,
    LaggingGatewayWasAsked,
    EntryWasSharedLate,
    AuthorityRefusedEntry,
    AnswerWasLost,
    RequestWasCutOff,
    RepeatedAtOnce,
    RepeatedLater,
    RepeatedWithoutKey,
    ResponseWasReplayed,
    StepsRaced,
    InvalidStepWasRefused,
    ResultWasHeld,
    VoteWasRepeated,
}

impl Situation {
    pub(super) const ALL: [Self; 14] = [
        Self::LaggingAuthorityTookEntry,
        Self::LaggingGatewayWasAsked,
        Self::EntryWasSharedLate,
        Self::AuthorityRefusedEntry,
        Self::AnswerWasLost,
        Self::RequestWasCutOff,
        Self::RepeatedAtOnce,
        Self::RepeatedLater,
        Self::RepeatedWithoutKey,
        Self::ResponseWasReplayed,
        Self::StepsRaced,
        Self::InvalidStepWasRefused,
        Self::ResultWasHeld,
        Self::VoteWasRepeated,
    ];
}

/// A stream of seeded choices. Each kind of choice has its own, so that one more submission does not change the story.
pub(super) struct Dice {
    purpose: &'static str,
    draws: Mutex<Draws>,
}

impl Dice {
    pub(super) fn new(seed: u64, purpose: &'static str) -> Self {
        Self { purpose, draws: Mutex::new(Draws::new(&format!("{purpose} {seed}"))) }
    }

    pub(super) fn reseed(&self, seed: u64) {
        *self.draws.lock().unwrap() = Self::new(seed, self.purpose).draws.into_inner().unwrap();
    }

    pub(super) fn below(&self, bound: usize) -> usize {
        u32::from_le_bytes(self.draws.lock().unwrap().bytes()) as usize % bound
    }

    pub(super) fn one_in(&self, times: usize) -> bool {
        self.below(times) == 0
    }

    pub(super) fn pick<'a, T>(&self, items: &'a [T]) -> Option<&'a T> {
        items.get(self.below(items.len().max(1)))
    }
}

/// What has happened in the current story, and the situations of all stories so far.
#[derive(Default)]
pub(super) struct Journal {
    lines: Mutex<Vec<(Instant, String)>>,
    seen: Mutex<BTreeSet<Situation>>,
}

impl Journal {
    pub(super) fn begin_story(&self) {
        self.lines.lock().unwrap().clear();
    }

    pub(super) fn write(&self, line: &str) {
        self.lines.lock().unwrap().push((Instant::now(), line.to_owned()));
    }

    pub(super) fn note(&self, situation: Situation, happened: bool) {
        self.seen.lock().unwrap().extend(happened.then_some(situation));
    }

    pub(super) fn text(&self) -> String {
        let lines = self.lines.lock().unwrap();
        let timed = lines.iter().map(|(at, line)| format!("{:>6} ms  {line}", at.duration_since(lines[0].0).as_millis()));
        timed.collect::<Vec<_>>().join("\n")
    }

    pub(super) fn seen(&self) -> BTreeSet<Situation> {
        self.seen.lock().unwrap().clone()
    }
}

/// Shows tokio's paused time, plus what it has skipped.
pub(super) struct SimulatedClock {
    began: Instant,
    skipped: Mutex<Duration>,
}

impl SimulatedClock {
    pub(super) fn new() -> Self {
        Self { began: Instant::now(), skipped: Mutex::default() }
    }

    pub(super) fn skip(&self, time: Duration) {
        *self.skipped.lock().unwrap() += time;
    }
}

impl Clock for SimulatedClock {
    fn read(&self) -> ClockReading {
        ClockReading { now: TestChain::FOUNDED.saturating_add(self.monotonic()), error_bound: Duration::ZERO }
    }

    fn monotonic(&self) -> Duration {
        self.began.elapsed() + *self.skipped.lock().unwrap()
    }
}
