//! Decides what a partner's alarms mean for a count. Mails, the list for today and the command line all ask here.

use voting_api::{GuardAlarm, GuardAlarmKind, GuardStanding};

/// The alarm that keeps a count from going ahead.
#[derive(Debug, Clone, Copy)]
pub struct Stop<'a> {
    pub alarm: &'a GuardAlarm,
    pub remedy: Remedy,
}

/// What must be done about an alarm, the gravest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Remedy {
    /// There will never be a count.
    Cancel,
    /// There will be none, unless a backup of the partner has its half of the key.
    CancelUnlessRestored,
    /// Nobody can accept it, but it ends with its cause.
    Repair,
    /// The partner's administrator can let the count go ahead.
    Accept,
}

/// What an alarm has stopped, by its id.
#[derive(Debug, Clone, Copy)]
pub enum Stopped<'a> {
    Election(&'a str),
    Meeting(&'a str),
    Vote { meeting: &'a str, vote: &'a str },
}

impl<'a> Stop<'a> {
    /// Returns the gravest alarm that stops the election, the meeting or the vote with this id.
    pub fn of(standing: &'a GuardStanding, id: &str) -> Option<Self> {
        Self::gravest(standing.alarms.iter().filter(|alarm| alarm.vote.as_deref().is_none_or(|vote| vote == id)))
    }

    /// Like [`Self::of`], but an alarm about any one vote of a meeting counts too.
    pub fn anywhere(standing: &'a GuardStanding) -> Option<Self> {
        Self::gravest(standing.alarms.iter())
    }

    fn gravest(alarms: impl Iterator<Item = &'a GuardAlarm>) -> Option<Self> {
        alarms.filter_map(|alarm| Some(Self { alarm, remedy: Remedy::of(alarm)? })).min_by_key(|stop| stop.remedy)
    }
}

impl Remedy {
    /// Whether to give up the count.
    pub const fn is_cancellation(self) -> bool {
        matches!(self, Self::Cancel | Self::CancelUnlessRestored)
    }

    /// Says what must be done, with the command for it.
    pub fn advice(self, stopped: Stopped<'_>) -> String {
        let (subject, cancel) = match stopped {
            Stopped::Election(id) => ("the election", format!("voting elections cancel {id}")),
            Stopped::Meeting(id) => ("any secret vote without a result", format!("voting meetings cancel-vote {id} VOTE")),
            Stopped::Vote { meeting, vote } => ("the vote", format!("voting meetings cancel-vote {meeting} {vote}")),
        };
        match self {
            Self::Cancel => format!("{subject} has to be cancelled, because it can never be counted: {cancel} --reason TEXT"),
            Self::CancelUnlessRestored => {
                format!("unless the partner can restore its half of the key, {subject} has to be cancelled: {cancel} --reason TEXT")
            }
            Self::Repair => {
                "call the partner's administrator, because nothing secret is counted until the cause is put right".to_owned()
            }
            Self::Accept => {
                "before the count, the partner's administrator must accept the alarm, on their server: voting partner accept-alarm"
                    .to_owned()
            }
        }
    }

    fn of(alarm: &GuardAlarm) -> Option<Self> {
        Some(match alarm.kind {
            _ if alarm.accepted_at.is_some() => return None,
            // That vote is cancelled already.
            GuardAlarmKind::CountDropped => return None,
            GuardAlarmKind::SecondHistory
            | GuardAlarmKind::TooFewVoters
            | GuardAlarmKind::ChangedWeight
            | GuardAlarmKind::UnknownVoter
            | GuardAlarmKind::OtherTerms => Self::Cancel,
            GuardAlarmKind::KeyMissing => Self::CancelUnlessRestored,
            _ if alarm.can_accept => Self::Accept,
            _ => Self::Repair,
        })
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn remedy(alarms: Value) -> Option<Remedy> {
        let standing: GuardStanding = serde_json::from_value(json!({ "alarms": alarms })).unwrap();
        Stop::of(&standing, "a").map(|stop| stop.remedy)
    }

    #[test]
    fn the_gravest_alarm_decides() {
        let restored = json!({ "kind": "restored", "can_accept": true });
        assert_eq!(remedy(json!([restored])), Some(Remedy::Accept));
        assert_eq!(remedy(json!([restored, { "kind": "invalid-history" }])), Some(Remedy::Repair));
        for kind in ["second-history", "too-few-voters", "changed-weight", "unknown-voter", "other-terms", "key-missing"] {
            assert!(remedy(json!([restored, { "kind": kind }])).unwrap().is_cancellation(), "{kind}");
        }
    }

    #[test]
    fn what_is_accepted_over_or_about_another_vote_stops_nothing() {
        let accepted = json!({ "kind": "restored", "can_accept": true, "accepted_at": "then" });
        assert_eq!(remedy(json!([accepted, { "kind": "count-dropped" }, { "kind": "too-few-voters", "vote": "b" }])), None);
    }
}
