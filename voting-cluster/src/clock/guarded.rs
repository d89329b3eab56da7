//! A machine's clock that does not follow a doubtful date, for authorities that have no other machine to compare with.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;
use std::{fs, io};

use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use tracing::warn;
use voting_core::seams::{Clock, ClockReading};
use voting_core::time::Timestamp;

use super::guard::{Guard, Verdict};
use crate::durable::replace_json;

/// The file in the data folder that keeps the last trusted moment. The newest block would not do: a server can be idle for months.
const RECORD_FILE: &str = "clock.json";
/// If the date gains this much on monotonic time between two readings, the machine may have slept.
const SLEEP_MIN: Duration = Duration::from_secs(2);

#[derive(Serialize, Deserialize)]
struct Record {
    trusted: Timestamp,
}

/// Shows the machine's date, unless that has jumped. Then it goes on from the last trusted moment by monotonic time.
pub struct GuardedClock {
    machine: Arc<dyn Clock>,
    folder: Option<PathBuf>,
    state: Mutex<State>,
}

struct State {
    guard: Guard,
    sleep: Sleep,
}

impl std::fmt::Debug for GuardedClock {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("GuardedClock").field("folder", &self.folder).finish_non_exhaustive()
    }
}

impl GuardedClock {
    /// Guards `machine`. If `folder` has a moment from [`GuardedClock::save`], the present date is judged against it.
    #[must_use]
    pub fn new(machine: Arc<dyn Clock>, folder: Option<&Path>) -> Self {
        let last_trusted = folder.and_then(last_trusted);
        let (wall, monotonic) = (machine.now(), machine.monotonic());
        let state = State { guard: Guard::new(last_trusted, wall, monotonic), sleep: Sleep::new(wall, monotonic, uptime()) };
        Self { machine, folder: folder.map(Path::to_owned), state: Mutex::new(state) }
    }

    /// Returns the clock that is guarded.
    #[must_use]
    pub const fn machine(&self) -> &Arc<dyn Clock> {
        &self.machine
    }

    /// Reads the machine's clock, and judges it.
    #[must_use]
    pub fn verdict(&self) -> Verdict {
        self.with_reading(Guard::handle)
    }

    /// Trusts the machine's date if it is within `tolerance` of `time`, and returns whether it is.
    #[must_use]
    pub fn confirm(&self, time: Timestamp, tolerance: Duration) -> bool {
        self.with_reading(|guard, wall, elapsed| {
            let agrees = wall.since(time).max(time.since(wall)) <= tolerance;
            if agrees {
                guard.confirm(wall, elapsed);
            }
            agrees
        })
    }

    /// Writes the last trusted moment to the folder, if there is one. Call it every few minutes, and before stopping. It blocks.
    ///
    /// # Errors
    /// If the file cannot be written.
    pub fn save(&self) -> io::Result<()> {
        let Some(folder) = &self.folder else { return Ok(()) };
        replace_json(folder, RECORD_FILE, &Record { trusted: self.verdict().trusted })
    }

    /// Reads the clocks under the lock, so that the guard gets its readings in order.
    fn with_reading<T>(&self, take: impl FnOnce(&mut Guard, Timestamp, Duration) -> T) -> T {
        let mut state = self.state.lock();
        let (wall, monotonic) = (self.machine.now(), self.machine.monotonic());
        let elapsed = state.sleep.elapsed(wall, monotonic, uptime);
        take(&mut state.guard, wall, elapsed)
    }
}

impl Clock for GuardedClock {
    fn read(&self) -> ClockReading {
        ClockReading { now: self.verdict().now, ..self.machine.read() }
    }

    fn monotonic(&self) -> Duration {
        self.machine.monotonic()
    }
}

fn last_trusted(folder: &Path) -> Option<Timestamp> {
    let path = folder.join(RECORD_FILE);
    match fs::read(&path).and_then(|bytes| serde_json::from_slice::<Record>(&bytes).map_err(io::Error::from)) {
        Ok(record) => Some(record.trusted),
        Err(error) if error.kind() == io::ErrorKind::NotFound => None,
        Err(error) => {
            warn!(%error, "{} cannot be read, so this machine's date is taken on trust", path.display());
            None
        }
    }
}

/// Adds the time that the machine has slept to monotonic time, which leaves it out.
struct Sleep {
    /// The machine's uptime when monotonic time was zero, if the system tells it.
    uptime_at_zero: Option<Duration>,
    slept: Duration,
    previous: (Timestamp, Duration),
}

impl Sleep {
    fn new(wall: Timestamp, monotonic: Duration, uptime: Option<Duration>) -> Self {
        let uptime_at_zero = uptime.and_then(|uptime| uptime.checked_sub(monotonic));
        Self { uptime_at_zero, slept: Duration::ZERO, previous: (wall, monotonic) }
    }

    /// Asks for the uptime only after a jump, because that reads a file.
    fn elapsed(&mut self, wall: Timestamp, monotonic: Duration, uptime: impl FnOnce() -> Option<Duration>) -> Duration {
        let (wall_before, monotonic_before) = std::mem::replace(&mut self.previous, (wall, monotonic));
        let gained = wall.since(wall_before).saturating_sub(monotonic.saturating_sub(monotonic_before));
        if gained >= SLEEP_MIN
            && let Some((now, at_zero)) = uptime().zip(self.uptime_at_zero)
        {
            self.slept = self.slept.max(now.saturating_sub(at_zero).saturating_sub(monotonic));
        }
        monotonic.saturating_add(self.slept)
    }
}

/// Linux's `CLOCK_BOOTTIME`, which counts sleep and cannot be set. Elsewhere, sleep looks like any other jump.
fn uptime() -> Option<Duration> {
    let text = fs::read_to_string("/proc/uptime").ok()?;
    Duration::try_from_secs_f64(text.split_whitespace().next()?.parse().ok()?).ok()
}

#[cfg(test)]
mod tests {
    use voting_core::seams::ManualClock;

    use super::*;
    use crate::clock::Doubt;

    fn at(date: &str) -> Timestamp {
        date.parse().unwrap()
    }

    #[test]
    fn sleep_counts_as_elapsed_time_and_setting_the_date_does_not() {
        let hours = Duration::from_hours;
        let mut sleep = Sleep::new(at("2030-05-01T20:00:00Z"), Duration::ZERO, Some(hours(100)));
        assert_eq!(sleep.elapsed(at("2030-05-02T08:00:00Z"), hours(1), || Some(hours(112))), hours(12));
        assert_eq!(sleep.elapsed(at("2031-05-02T08:00:00Z"), hours(2), || Some(hours(113))), hours(13));
    }

    #[test]
    fn the_trusted_moment_survives_restarts_and_a_doubtful_one_is_never_saved() {
        let folder = tempfile::tempdir().unwrap();
        let start = |date: Timestamp| GuardedClock::new(Arc::new(ManualClock::new(date)), Some(folder.path()));
        let (right, wrong) = (at("2030-05-01T20:00:00Z"), at("2031-05-01T20:00:00Z"));
        start(right).save().unwrap();
        for _ in 0..2 {
            let clock = start(wrong);
            assert_eq!((clock.now(), clock.verdict().doubt), (right, Some(Doubt::Implausible)));
            clock.save().unwrap();
        }
        let clock = start(wrong);
        assert!(!clock.confirm(right, Duration::from_secs(60)), "the machine shows another date");
        assert!(clock.confirm(wrong, Duration::ZERO));
        clock.save().unwrap();
        assert_eq!(start(wrong).verdict().doubt, None);

        fs::write(folder.path().join(RECORD_FILE), "{").unwrap();
        assert_eq!(start(right).now(), right, "a damaged file does not stop the server");
    }
}
