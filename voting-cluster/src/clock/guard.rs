//! Decides whether a machine's date can be believed. It reads no clock and no file.
//!
//! A date is judged by its *offset*: the date minus the time that has elapsed. The offset of a healthy clock hardly changes.
//!
//! | the offset changes | the server goes by | the doubt ends |
//! |---|---|---|
//! | by a few seconds | the machine's date | there is none |
//! | by up to [`PLAUSIBLE`], across a restart | the machine's date | after [`SETTLING`] |
//! | by up to [`PLAUSIBLE`], while running | the trusted offset | after [`SETTLING`], or when the date comes back |
//! | by more | the trusted offset | when the date comes back |
//!
//! A confirmation ends any doubt.

use std::time::Duration;

use voting_core::time::Timestamp;

/// A running clock may be set this far without doubt. Time servers correct much less.
const STEP_MAX: Duration = Duration::from_secs(30);
/// A server may be off this long without doubt. It is less than the difference between two time zones.
const RESTART_MAX: Duration = Duration::from_mins(12);
/// The largest gap that is believed without anybody's word. A server that is switched on once a week stays within it.
const PLAUSIBLE: Duration = Duration::from_hours(8 * 24);
/// How long a new date must hold before it is believed. A time server corrects a machine sooner after it has booted.
const SETTLING: Duration = Duration::from_mins(5);

/// Why the machine's date is not trusted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Doubt {
    /// The server seems to have been off for some hours or days. The date is trusted if it holds for five minutes.
    Restarted,
    /// The date has jumped by up to eight days. It is trusted if it holds for five minutes.
    Jumped,
    /// The date is more than eight days from the trusted one. It must come back, or be confirmed.
    Implausible,
}

/// What time it is, and what time it might be. Without doubt, all four times are the same.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Verdict {
    /// The time to go by.
    pub now: Timestamp,
    /// The machine's date.
    pub machine: Timestamp,
    /// The earliest time that it might be. Do nothing irreversible that is not due by then.
    pub earliest: Timestamp,
    /// The latest time that it might be. A deadline before it may have passed.
    pub latest: Timestamp,
    /// The last trusted moment, plus the time that the server has run since. The next start is judged against it.
    pub trusted: Timestamp,
    /// Why the machine's date is not trusted.
    pub doubt: Option<Doubt>,
}

/// A date minus the elapsed time, in milliseconds.
#[derive(Debug, Clone, Copy)]
struct Offset(i64);

impl Offset {
    fn of(date: Timestamp, elapsed: Duration) -> Self {
        Self(i64::try_from(date.as_millis()).unwrap_or(i64::MAX).saturating_sub(millis(elapsed)))
    }

    fn date(self, elapsed: Duration) -> Timestamp {
        let since_1970 = u64::try_from(self.0.saturating_add(millis(elapsed))).unwrap_or(0);
        Timestamp::from_millis(since_1970).unwrap_or(Timestamp::MAX)
    }

    fn distance(self, other: Self) -> Duration {
        Duration::from_millis(self.0.abs_diff(other.0))
    }
}

fn millis(duration: Duration) -> i64 {
    i64::try_from(duration.as_millis()).unwrap_or(i64::MAX)
}

/// An offset that competes with the one in use, and the elapsed time at which it began to.
#[derive(Debug, Clone, Copy)]
struct Rival {
    offset: Offset,
    since: Duration,
}

impl Rival {
    fn has_settled(self, elapsed: Duration) -> bool {
        elapsed.saturating_sub(self.since) >= SETTLING
    }
}

/// The state machine. `elapsed` never goes back, and includes any time that the machine is known to have slept.
#[derive(Debug)]
pub(super) struct Guard {
    in_use: Offset,
    /// The machine's offset, while it is not the one in use.
    jump: Option<Rival>,
    /// The offset if no time had passed while the server was off, until the date of the start has settled.
    before_start: Option<Rival>,
}

impl Guard {
    /// Judges the date of a start against the last trusted moment. Without one, the date is trusted.
    pub(super) fn new(last_trusted: Option<Timestamp>, wall: Timestamp, elapsed: Duration) -> Self {
        let (seen, known) = (Offset::of(wall, elapsed), Offset::of(last_trusted.unwrap_or(wall), elapsed));
        let rival = |offset| Some(Rival { offset, since: elapsed });
        match seen.distance(known) {
            gap if gap <= RESTART_MAX => Self::trusting(seen),
            // Going on from the last trusted moment would give yesterday's date to the first blocks of every morning.
            gap if gap <= PLAUSIBLE => Self { in_use: seen, jump: None, before_start: rival(known) },
            _ => Self { in_use: known, jump: rival(seen), before_start: None },
        }
    }

    const fn trusting(offset: Offset) -> Self {
        Self { in_use: offset, jump: None, before_start: None }
    }

    /// Takes somebody's word that the machine's date is right.
    pub(super) fn confirm(&mut self, wall: Timestamp, elapsed: Duration) {
        *self = Self::trusting(Offset::of(wall, elapsed));
    }

    /// Takes a reading of the machine's clocks.
    pub(super) fn handle(&mut self, wall: Timestamp, elapsed: Duration) -> Verdict {
        let seen = Offset::of(wall, elapsed);
        let is_plausible = seen.distance(self.in_use) <= PLAUSIBLE;
        if seen.distance(self.in_use) <= STEP_MAX || self.corrects_start(seen) {
            (self.in_use, self.jump) = (seen, None);
        } else {
            let same_jump = self.jump.filter(|jump| jump.offset.distance(seen) <= STEP_MAX);
            let jump = same_jump.unwrap_or(Rival { offset: seen, since: elapsed });
            self.jump = Some(jump);
            if is_plausible && jump.has_settled(elapsed) {
                *self = Self::trusting(seen);
            }
        }
        self.before_start = self.before_start.filter(|start| !start.has_settled(elapsed));
        let doubt = match (self.jump, self.before_start) {
            (Some(_), _) if is_plausible => Some(Doubt::Jumped),
            (Some(_), _) => Some(Doubt::Implausible),
            (None, Some(_)) => Some(Doubt::Restarted),
            (None, None) => None,
        };
        let now = self.in_use.date(elapsed);
        let trusted = self.before_start.map_or(now, |start| start.offset.date(elapsed));
        Verdict { now, machine: wall, earliest: now.min(wall).min(trusted), latest: now.max(wall).max(trusted), trusted, doubt }
    }

    /// Whether a machine that booted ahead has been set back to a date that can be right.
    fn corrects_start(&self, seen: Offset) -> bool {
        self.before_start.is_some_and(|start| (start.offset.0..self.in_use.0).contains(&seen.0))
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    const HOUR: i64 = 3_600;
    const DAY: i64 = 24 * HOUR;
    const SETTLED: i64 = 5 * 60;

    /// The date this many seconds after a moment in 2030.
    fn date(seconds: i64) -> Timestamp {
        Timestamp::from_millis(u64::try_from(1_900_000_000 + seconds).unwrap() * 1_000).unwrap()
    }

    /// A guard that last trusted `date(0)`, and starts when the machine shows `date(gap)`.
    fn started(gap: i64) -> Guard {
        Guard::new(Some(date(0)), date(gap), Duration::ZERO)
    }

    /// A reading `elapsed` seconds after the start, of a machine that is `ahead` of the last trusted date.
    fn read(guard: &mut Guard, elapsed: i64, ahead: i64) -> Verdict {
        guard.handle(date(elapsed + ahead), Duration::from_secs(elapsed.unsigned_abs()))
    }

    #[test]
    fn a_restart_or_a_small_correction_raises_no_doubt() {
        let mut guard = started(600);
        assert_eq!(read(&mut guard, 0, 600).doubt, None);
        let corrected = read(&mut guard, 1, 620);
        assert_eq!((corrected.now, corrected.doubt), (date(621), None));
        assert_eq!(read(&mut Guard::new(None, date(400 * DAY), Duration::ZERO), 0, 400 * DAY).doubt, None);
    }

    #[test]
    fn a_weekend_off_needs_nobody_but_nothing_is_due_for_five_minutes() {
        let mut guard = started(3 * DAY);
        let early = read(&mut guard, 10, 3 * DAY);
        assert_eq!((early.now, early.earliest, early.doubt), (date(3 * DAY + 10), date(10), Some(Doubt::Restarted)));
        assert_eq!(early.trusted, date(10), "another restart must not launder the date");
        let later = read(&mut guard, SETTLED, 3 * DAY);
        assert_eq!((later.earliest, later.doubt), (date(3 * DAY + SETTLED), None));
    }

    #[test]
    fn a_machine_that_booted_ahead_is_followed_back_at_once_but_not_further_ahead() {
        let mut guard = started(10 * HOUR);
        assert_eq!(read(&mut guard, 20, 8 * HOUR).now, date(8 * HOUR + 20));
        assert_eq!(read(&mut guard, 30, DAY).now, date(8 * HOUR + 30));
        assert_eq!(read(&mut guard, 40, -DAY).now, date(8 * HOUR + 40));
    }

    #[test]
    fn a_moderate_jump_is_believed_once_the_same_date_has_held() {
        for jump in [DAY, -2 * HOUR] {
            let mut guard = started(0);
            read(&mut guard, 0, jump / 2);
            read(&mut guard, 100, jump);
            assert_eq!(read(&mut guard, 99 + SETTLED, jump).doubt, Some(Doubt::Jumped));
            let settled = read(&mut guard, 100 + SETTLED, jump);
            assert_eq!((settled.now, settled.doubt), (settled.machine, None));
        }
    }

    #[test]
    fn an_implausible_date_is_believed_only_when_confirmed() {
        for (at_start, gap) in [(0, 365 * DAY), (365 * DAY, 365 * DAY), (-9 * DAY, -9 * DAY)] {
            let mut guard = started(at_start);
            read(&mut guard, 1, gap);
            let held = read(&mut guard, DAY, gap);
            assert_eq!((held.now, held.trusted, held.doubt), (date(DAY), date(DAY), Some(Doubt::Implausible)));
            guard.confirm(date(DAY + gap), Duration::from_hours(24));
            let confirmed = read(&mut guard, DAY, gap);
            assert_eq!((confirmed.now, confirmed.doubt), (date(DAY + gap), None));
        }
    }

    proptest! {
        #[test]
        fn no_short_glitch_moves_the_time(
            glitches in prop::collection::vec((prop_oneof![31..9 * DAY, -9 * DAY..-31, DAY..9_000 * DAY], 0..SETTLED), 1..20),
        ) {
            let (mut guard, mut elapsed) = (started(0), 0);
            for (ahead, lasts) in glitches {
                for at in [elapsed, elapsed + lasts] {
                    let verdict = read(&mut guard, at, ahead);
                    prop_assert!(verdict.doubt.is_some());
                    prop_assert_eq!((verdict.now, verdict.trusted), (date(at), date(at)));
                    prop_assert_eq!((verdict.earliest, verdict.latest), (date(at + ahead.min(0)), date(at + ahead.max(0))));
                }
                elapsed += lasts + 1;
                prop_assert_eq!(read(&mut guard, elapsed, 0).doubt, None);
            }
        }

        #[test]
        fn the_bounds_hold_every_candidate_and_meet_without_doubt(
            gap in -10 * DAY..10 * DAY,
            readings in prop::collection::vec((0..2 * SETTLED, prop::option::of(-10 * DAY..10 * DAY)), 1..30),
        ) {
            let (mut guard, mut elapsed, mut ahead) = (started(gap), 0, gap);
            for (pause, set) in readings {
                (elapsed, ahead) = (elapsed + pause, set.unwrap_or(ahead));
                let Verdict { now, machine, earliest, latest, trusted, doubt } = read(&mut guard, elapsed, ahead);
                prop_assert!([now, machine, trusted].iter().all(|time| (earliest..=latest).contains(time)));
                prop_assert!(doubt.is_some() || earliest == latest);
            }
        }
    }
}
