//! When somebody is mailed about their turn, and when they are reminded.

use std::time::Duration;

use serde::{Deserialize, Serialize};
use voting_core::time::Timestamp;

use super::turn::{Task, Turn};

/// Somebody whose page is open acts within this time, and needs no mail.
const GRACE: Duration = Duration::from_secs(2 * 60);
const REMINDER_INTERVAL: Duration = Duration::from_secs(24 * 3_600);
/// Somebody who ignores more than this needs a telephone call.
const MAX_REMINDERS: u32 = 3;

/// The mails about one person's turns. Finished turns stay, so that a gateway whose replica lags behind repeats nothing.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Schedule(Vec<Entry>);

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct Entry {
    turn: Turn,
    /// The number of mails so far.
    mails: u32,
    /// When the next one is due, if there is to be another.
    due: Option<Timestamp>,
}

impl Schedule {
    /// Notes that it is somebody's turn. If a mail is due, counts it and returns the number of earlier ones.
    pub(super) fn advance(&mut self, turn: Turn, now: Timestamp) -> Option<u32> {
        if self.0.iter().any(|entry| entry.turn.round > turn.round) {
            return None;
        }
        if !self.0.iter().any(|entry| entry.turn == turn) {
            // An invited trustee cannot have the page open yet.
            self.start(turn, if turn.task == Task::Key { now } else { now.saturating_add(GRACE) });
        }
        let entry = self.0.iter_mut().find(|entry| entry.turn == turn && entry.due.is_some_and(|due| due <= now))?;
        let reminders = if matches!(turn.task, Task::StartCeremony | Task::Publish) { 0 } else { MAX_REMINDERS };
        let earlier = entry.mails;
        entry.mails += 1;
        entry.due = (earlier < reminders).then(|| now.saturating_add(REMINDER_INTERVAL));
        Some(earlier)
    }

    /// Begins a turn afresh, with its first mail at `due`.
    pub(super) fn start(&mut self, turn: Turn, due: Timestamp) {
        self.0.retain(|entry| entry.turn.round >= turn.round && entry.turn != turn);
        self.0.push(Entry { turn, mails: 0, due: Some(due) });
    }

    /// Returns when the next mail about a turn is due.
    pub(super) fn next(&self, turn: Turn) -> Option<Timestamp> {
        self.0.iter().find(|entry| entry.turn == turn)?.due
    }
}

#[cfg(test)]
mod tests {
    use voting_core::sealed::ceremony::CeremonyPhase;

    use super::*;

    const DEAL: Turn = Turn { round: 1, task: Task::Ceremony(CeremonyPhase::Deal) };
    const CHECK: Turn = Turn { round: 1, task: Task::Ceremony(CeremonyPhase::Check) };

    /// Looks at a turn once a minute, and returns the minutes at which a mail is due.
    fn mailed(schedule: &mut Schedule, turn: Turn, minutes: std::ops::Range<u64>) -> Vec<u64> {
        let at = |minute: u64| Timestamp::default().saturating_add(Duration::from_secs(minute * 60));
        minutes.filter(|minute| schedule.advance(turn, at(*minute)).is_some()).collect()
    }

    #[test]
    fn trustees_are_reminded_three_times_and_organisers_never() {
        let of = |task| mailed(&mut Schedule::default(), Turn { round: 0, task }, 0..14_400);
        assert_eq!(of(Task::Key), [0, 1_440, 2_880, 4_320]);
        assert_eq!(of(Task::Decrypt), [2, 1_442, 2_882, 4_322]);
        assert_eq!(of(Task::Publish), [2]);
    }

    #[test]
    fn a_look_at_an_older_state_repeats_nothing() {
        let mut schedule = Schedule::default();
        assert_eq!(mailed(&mut schedule, DEAL, 0..10), [2]);
        assert_eq!(mailed(&mut schedule, CHECK, 10..20), [12]);
        assert!(mailed(&mut schedule, DEAL, 20..30).is_empty());
        assert!(mailed(&mut schedule, CHECK, 30..40).is_empty());
        assert_eq!(mailed(&mut schedule, Turn { round: 2, ..DEAL }, 40..50), [42], "a new ceremony is a new turn");
        assert!(mailed(&mut schedule, DEAL, 50..60).is_empty());
        assert_eq!(schedule.0.len(), 1, "earlier ceremonies are forgotten");
    }
}
