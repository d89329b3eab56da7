//! What a partner refuses to go along with, and what its administrator has accepted.

use serde::{Deserialize, Serialize};
use voting_api::codes::Code;
use voting_api::full::Fields;
use voting_api::{ExposingSum, GuardAlarm, GuardAlarmKind, GuardLosses};
use voting_core::ids::{Digest, ElectionId};
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;

use crate::text::bound_causes;

/// A home that forks again and again must not fill the record.
const MAX_ALARMS: usize = 100;
/// Home chooses what is hashed, and must not find a loss with the id of one that was accepted.
const ID_DIGITS: usize = 24;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Alarm {
    shown: GuardAlarm,
    /// Whether it goes away with its cause. An alarm that home's own signatures prove does not.
    is_passing: bool,
}

impl Alarm {
    /// Creates an alarm that lasts. Two with the same kind and `subject` are the same.
    pub(super) fn new(kind: GuardAlarmKind, subject: &[u8], now: Timestamp) -> Self {
        let id = Digest::of_parts("voting/partner-alarm/v1", &[format!("{kind:?} ").as_bytes(), subject]).to_string();
        let can_accept = matches!(
            kind,
            GuardAlarmKind::Restored
                | GuardAlarmKind::RolledBack
                | GuardAlarmKind::ClosedEarly
                | GuardAlarmKind::MostStruck
                | GuardAlarmKind::ExposingSum
                | GuardAlarmKind::PartnerRestored
        );
        let shown = Fields::<GuardAlarm> {
            id: id.chars().take(ID_DIGITS).collect(),
            kind,
            at: now.to_string(),
            detail: explanation(kind).to_owned(),
            vote: None,
            losses: None,
            sums: Vec::new(),
            strike_reasons: Vec::new(),
            can_accept,
            accepted_at: None,
        };
        Self { shown: shown.build(), is_passing: false }
    }

    /// Creates the alarm for an election that home has stopped knowing after the block `last`. It can be accepted, because home has
    /// nothing left to cancel. That grants home nothing: the alarm would pass by itself if the election came back.
    pub(super) fn of_absence(last: &[u8], now: Timestamp) -> Self {
        let mut alarm = Self::new(GuardAlarmKind::Vanished, &[b"after ", last].concat(), now).passing(true);
        alarm.shown.can_accept = true;
        alarm.shown.detail += " Unless a newer backup brings it back, it is lost.";
        alarm
    }

    pub(super) const fn passing(mut self, is_passing: bool) -> Self {
        self.is_passing = is_passing;
        self
    }

    pub(super) fn in_vote(mut self, vote: Option<ElectionId>) -> Self {
        self.shown.vote = vote.map(|vote| vote.to_string());
        self
    }

    pub(super) fn with_losses(mut self, losses: GuardLosses) -> Self {
        self.shown.losses = Some(losses);
        self
    }

    pub(super) fn with_sums(mut self, sums: Vec<ExposingSum>, strike_reasons: Vec<String>) -> Self {
        self.shown.sums = sums;
        self.shown.strike_reasons = strike_reasons;
        bound_causes(&mut self.shown);
        self
    }

    pub(super) fn because(mut self, cause: &str) -> Self {
        self.shown.detail = format!("{} The cause: {cause}.", self.shown.detail);
        self
    }
}

/// The alarms of one election, the oldest first.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Alarms(Vec<Alarm>);

impl Alarms {
    /// Adds an alarm, unless it is there.
    pub(super) fn raise(&mut self, alarm: &Alarm) {
        if let Some(known) = self.0.iter_mut().find(|known| known.shown.id == alarm.shown.id) {
            known.is_passing &= alarm.is_passing;
        } else if self.0.len() < MAX_ALARMS || self.stopping().is_none() {
            self.0.push(alarm.clone());
        }
    }

    /// Adds an alarm in place of any passing one of its kind.
    pub(super) fn supersede(&mut self, alarm: &Alarm) {
        self.0.retain(|known| !known.is_passing || known.shown.kind != alarm.shown.kind || known.shown.id == alarm.shown.id);
        self.raise(alarm);
    }

    /// Takes the findings of a whole examination. Passing alarms that it has not found again are over.
    pub(super) fn update(&mut self, found: &[Alarm]) {
        self.0.retain(|known| !known.is_passing || found.iter().any(|alarm| alarm.shown.id == known.shown.id));
        found.iter().for_each(|alarm| self.raise(alarm));
    }

    pub(crate) fn accept(&mut self, id: &str, now: Timestamp) -> Result<(), Problem> {
        let alarm = self.0.iter_mut().find(|alarm| alarm.shown.id == id).ok_or(Code::UnknownAlarm)?;
        if !alarm.shown.can_accept {
            return Err(Problem::new(Code::AlarmIsFinal, format!("nobody can accept this alarm. {}", alarm.shown.detail)));
        }
        alarm.is_passing = false;
        alarm.shown.accepted_at.get_or_insert_with(|| now.to_string());
        Ok(())
    }

    pub(super) fn is_accepted(&self, alarm: &Alarm) -> bool {
        self.0.iter().any(|known| known.shown.id == alarm.shown.id && known.shown.accepted_at.is_some())
    }

    /// Returns an alarm that keeps the partner from signing and decrypting anything in the election.
    pub(crate) fn stopping(&self) -> Option<&GuardAlarm> {
        self.0.iter().map(|alarm| &alarm.shown).find(|alarm| alarm.accepted_at.is_none() && alarm.vote.is_none())
    }

    /// Returns an alarm that waits for the administrator, even if it holds up only one vote of a meeting.
    pub(super) fn undecided(&self) -> Option<&GuardAlarm> {
        self.0.iter().map(|alarm| &alarm.shown).find(|alarm| alarm.can_accept && alarm.accepted_at.is_none())
    }

    pub(crate) fn shown(&self) -> Vec<GuardAlarm> {
        self.0.iter().map(|alarm| alarm.shown.clone()).collect()
    }
}

/// Both servers show these sentences, so they speak of each in the third person.
const fn explanation(kind: GuardAlarmKind) -> &'static str {
    match kind {
        GuardAlarmKind::Restored => {
            "The voting server was restored, and has lost entries that the partner had verified. \
             The partner goes on only if its administrator accepts the losses."
        }
        GuardAlarmKind::RolledBack => {
            "The voting server has lost entries that the partner had verified, and records no restore that would explain it. \
             The partner goes on only if its administrator accepts the losses."
        }
        GuardAlarmKind::SecondHistory => {
            "The voting server has gone back to before a count that the partner had helped to decrypt. \
             A second count could reveal how people voted, so the partner will not help with one. \
             The vote must be cancelled and held again."
        }
        GuardAlarmKind::ChangedWeight => {
            "A voter has another weight or other groups than on the roll that was fixed at the announcement. \
             The partner will not decrypt, so the election must be cancelled and held again."
        }
        GuardAlarmKind::UnknownVoter => {
            "Somebody has a key or a paper ballot, or was struck, who is not on the roll that was fixed at the announcement, and was not added in public. \
             The partner will not decrypt, so the election must be cancelled and held again."
        }
        GuardAlarmKind::OtherTerms => {
            "The election does not name the partner and its key as agreed, so the partner takes no part. \
             The election must be cancelled and held again."
        }
        GuardAlarmKind::MostStruck => {
            "More than half of the ballots were taken out by striking their voters from the roll. That could expose how the others \
             voted, so the partner decrypts only if its administrator accepts this."
        }
        GuardAlarmKind::ExposingSum => {
            "A total could show how people voted, because fewer than three people cast its ballots, or because more than half of \
             them were struck or replaced. The partner decrypts only if its administrator accepts this."
        }
        GuardAlarmKind::ClosedEarly => {
            "By the partner's clock, voting was closed before its deadline. Check both clocks. \
             The partner decrypts only if its administrator accepts this, and not before the deadline."
        }
        GuardAlarmKind::TooFewVoters => {
            "Fewer than three different people have answered a question, so its result would show how they voted. \
             The partner will not decrypt, so the vote must be cancelled."
        }
        GuardAlarmKind::CountDropped => {
            "The vote was cancelled after the partner had sent its part of the count. \
             Whoever operates the voting server may have seen the result first."
        }
        GuardAlarmKind::InvalidHistory => {
            "The partner cannot verify what the voting server has sent. If the partner runs an older release, it needs an upgrade."
        }
        GuardAlarmKind::Vanished => "The voting server no longer knows this election.",
        GuardAlarmKind::PartnerRestored => {
            "The partner was restored, and may have forgotten that it has helped to decrypt a count. \
             It goes on only if its administrator accepts that."
        }
        GuardAlarmKind::KeyMissing => {
            "The partner does not have its half of the key. Unless it can be restored, the election must be cancelled and held again."
        }
        _ => "The partner has stopped.",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn alarm(kind: GuardAlarmKind) -> Alarm {
        Alarm::new(kind, b"", Timestamp::default())
    }

    #[test]
    fn only_a_passing_alarm_ends_with_its_cause() {
        let mut alarms = Alarms::default();
        alarms.update(&[alarm(GuardAlarmKind::Vanished).passing(true), alarm(GuardAlarmKind::RolledBack).passing(true)]);
        alarms.update(&[alarm(GuardAlarmKind::RolledBack)]);
        alarms.update(&[]);
        assert_eq!(alarms.shown().iter().map(|alarm| alarm.kind).collect::<Vec<_>>(), [GuardAlarmKind::RolledBack]);
    }

    #[test]
    fn an_accepted_alarm_stays_but_stops_nothing() {
        let (mut alarms, restored) = (Alarms::default(), alarm(GuardAlarmKind::Restored).passing(true));
        alarms.raise(&restored);
        assert!(alarms.stopping().is_some());
        alarms.accept(&restored.shown.id, Timestamp::default()).unwrap();
        alarms.update(&[]);
        assert!(alarms.stopping().is_none() && alarms.is_accepted(&restored));
    }

    #[test]
    fn an_accepted_absence_covers_no_later_one_and_no_other_alarm() {
        let now = Timestamp::default();
        let absence = Alarm::of_absence(b"one", now);
        let mut alarms = Alarms::default();
        // Release 0.1.3 has stored it like this.
        alarms.raise(&alarm(GuardAlarmKind::Vanished).passing(true));
        alarms.supersede(&absence);
        alarms.accept(&absence.shown.id, now).unwrap();
        alarms.supersede(&absence);
        assert!(alarms.stopping().is_none());

        for later in [Alarm::of_absence(b"two", now), alarm(GuardAlarmKind::Vanished), alarm(GuardAlarmKind::RolledBack)] {
            let mut alarms = alarms.clone();
            alarms.supersede(&later);
            assert_eq!(alarms.stopping(), Some(&later.shown));
            assert!(alarms.is_accepted(&absence));
        }
    }

    #[test]
    fn a_second_history_cannot_be_accepted() {
        let (mut alarms, second) = (Alarms::default(), alarm(GuardAlarmKind::SecondHistory));
        alarms.raise(&second);
        assert!(alarms.accept(&second.shown.id, Timestamp::default()).unwrap_err().is(Code::AlarmIsFinal));
        assert!(alarms.stopping().is_some());
    }
}
