//! The clock that the authorities agree on, as a [`Clock`].

use std::sync::Arc;
use std::time::Duration;

use parking_lot::Mutex;
use tokio::sync::watch;
use tracing::{info, warn};
use voting_consensus::clock::{
    Answer, AnswerError, ClockAlarm, ClockConfig, ClockMembers, ClockReport, ClockState, ClockSync, NothingAgreed, Reading,
};
use voting_core::epoch::Epoch;
use voting_core::ids::AuthorityIndex;
use voting_core::seams::{Clock, ClockReading};
use voting_core::time::Timestamp;

const MICROS_PER_MILLI: u64 = 1_000;

/// Corrected time on top of a machine's clock.
///
/// It shows machine time until the authorities first agree, and never goes back after that. Monotonic time is the machine's.
pub struct SyncedClock {
    machine: Arc<dyn Clock>,
    sync: Mutex<ClockSync>,
    state: watch::Sender<ClockState>,
    /// The alarms that have been logged.
    logged_alarms: Mutex<Vec<ClockAlarm>>,
}

impl std::fmt::Debug for SyncedClock {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_tuple("SyncedClock").field(&*self.state.borrow()).finish()
    }
}

fn seats(epoch: &Epoch, me: Option<AuthorityIndex>) -> ClockMembers {
    ClockMembers {
        names: epoch.authorities.iter().map(|authority| authority.name.clone()).collect(),
        me: me.map(|me| usize::from(me.0)),
        quorum: usize::from(epoch.quorum),
    }
}

/// Converts a millisecond timestamp to microseconds, at the middle of that millisecond.
fn micros_of(wall: Timestamp) -> i64 {
    let us = wall.as_millis().saturating_mul(MICROS_PER_MILLI).saturating_add(MICROS_PER_MILLI / 2);
    i64::try_from(us).unwrap_or(i64::MAX)
}

impl SyncedClock {
    /// Creates the clock of authority `me`, or of a follower if `me` is `None`.
    #[must_use]
    pub fn new(machine: Arc<dyn Clock>, config: ClockConfig, epoch: &Epoch, me: Option<AuthorityIndex>) -> Self {
        let (now, wall) = (machine.monotonic(), micros_of(machine.now()));
        let sync = ClockSync::new(config, &seats(epoch, me), now, wall);
        let state = watch::Sender::new(sync.read(now).state);
        Self { machine, sync: Mutex::new(sync), state, logged_alarms: Mutex::default() }
    }

    /// Switches to the authorities of a new epoch.
    pub fn reseat(&self, epoch: &Epoch, me: Option<AuthorityIndex>) {
        let now = self.machine.monotonic();
        self.sync.lock().reseat(&seats(epoch, me), now);
        self.publish_state();
    }

    /// Chooses the master clock. It is followed only while the others agree with it.
    pub fn follow(&self, master: Option<AuthorityIndex>) {
        let now = self.machine.monotonic();
        self.sync.lock().follow(master.map(|master| usize::from(master.0)), now);
    }

    /// Reads the machine's clock and returns the authorities that are due for a time request.
    pub(crate) fn tick(&self) -> Vec<usize> {
        let (now, wall) = (self.machine.monotonic(), micros_of(self.machine.now()));
        let due = self.sync.lock().tick(now, wall);
        self.publish_state();
        due
    }

    /// Records that a request is being sent to an authority.
    pub(crate) fn record_request(&self, authority: usize, number: u64) {
        let now = self.machine.monotonic();
        self.sync.lock().asked(authority, number, now);
    }

    /// Records a response that arrived at the given monotonic time.
    pub(crate) fn record_response(
        &self,
        authority: usize,
        number: u64,
        answer: &Answer,
        received_at: Duration,
    ) -> Result<(), AnswerError> {
        let result = self.sync.lock().hear(authority, number, answer, received_at);
        self.publish_state();
        result
    }

    /// Answers a request that arrived at the given monotonic time. `from` is `None` for a follower.
    pub(crate) fn answer(&self, from: Option<usize>, arrived: Duration) -> Answer {
        let mut sync = self.sync.lock();
        let (now, wall) = (self.machine.monotonic(), micros_of(self.machine.now()));
        sync.answer(from, arrived, now, wall)
    }

    /// Steps the clock to the time that a quorum agrees on, and returns the step in microseconds.
    ///
    /// After a backward step the clock pauses until real time catches up. For a large one, restart the process instead.
    ///
    /// # Errors
    /// [`NothingAgreed`].
    pub fn step(&self) -> Result<i64, NothingAgreed> {
        let now = self.machine.monotonic();
        let moved = self.sync.lock().step(now);
        self.publish_state();
        if let Ok(by_us) = moved {
            warn!(by_us, "the clock was stepped by the operator");
        }
        moved
    }

    /// Watches how reliable the clock is.
    #[must_use]
    pub fn state(&self) -> watch::Receiver<ClockState> {
        self.state.subscribe()
    }

    /// Returns the clock's current status.
    #[must_use]
    pub fn report(&self) -> ClockReport {
        let now = self.machine.monotonic();
        self.sync.lock().report(now)
    }

    /// Waits until the clock is usable. Returns `false` on timeout.
    pub(crate) async fn is_usable_within(&self, patience: Duration) -> bool {
        let mut state = self.state();
        let usable = state.wait_for(|state| state.is_usable());
        tokio::time::timeout(patience, usable).await.is_ok_and(|found| found.is_ok())
    }

    /// Publishes the current state, and logs state changes and new alarms.
    fn publish_state(&self) {
        let (reading, alarms) = {
            let sync = self.sync.lock();
            (sync.read(self.machine.monotonic()), sync.alarms().to_vec())
        };
        let Reading { state, bound_us, .. } = reading;
        let has_changed = self.state.send_if_modified(|known| std::mem::replace(known, state) != state);
        let mut logged_alarms = self.logged_alarms.lock();
        if has_changed {
            info!(%state, bound_us, "the clock");
        }
        if state.is_usable() {
            let is_new = |alarm: &&ClockAlarm| {
                logged_alarms.iter().all(|known| std::mem::discriminant(known) != std::mem::discriminant(*alarm))
            };
            alarms.iter().filter(is_new).for_each(|alarm| warn!(%alarm, "the clock"));
            *logged_alarms = alarms;
        }
    }
}

impl Clock for SyncedClock {
    fn read(&self) -> ClockReading {
        let sync = self.sync.lock();
        let Reading { now_us, bound_us, .. } = sync.read(self.machine.monotonic());
        let millis = u64::try_from(now_us).unwrap_or(0) / MICROS_PER_MILLI;
        ClockReading {
            now: Timestamp::from_millis(millis).unwrap_or(Timestamp::MAX),
            error_bound: Duration::from_micros(u64::try_from(bound_us).unwrap_or(0)),
        }
    }

    fn monotonic(&self) -> Duration {
        self.machine.monotonic()
    }
}
