//! A meeting's highest attendance, and whether it ever had a quorum. The ledger keeps only each member's steps, so they are replayed.

use std::collections::{BTreeMap, BTreeSet};

use voting_core::election::Headcount;
use voting_core::entry::{AttendanceChange, Proceeding};
use voting_core::ids::Pseudonym;
use voting_core::state::{Call, ElectionState, Minuted, QuorumCount};
use voting_core::time::Timestamp;
use voting_minutes::proceedings::Attendance;

use super::{headcount, quorum};

/// The attendance at one moment.
#[derive(Clone, Copy)]
struct Sample {
    present: Headcount,
    represented: Headcount,
    quorum: QuorumCount,
}

/// A time, a member, their weight, and what they did.
type Step = (Timestamp, Pseudonym, u64, AttendanceChange);

/// `calls` are those of the meeting's votes.
pub(super) fn highest<'a>(meeting: &ElectionState, calls: impl Iterator<Item = &'a Call>) -> Attendance {
    let second_call = meeting.proceedings().second_call().zip(first_without_quorum(meeting));
    let measure = |(at, present, represented): (Timestamp, Headcount, Headcount)| {
        let second_call = second_call.filter(|(_, end)| at >= end.timestamp).map(|(rule, _)| rule);
        let rule = second_call.or(meeting.terms().quorum()).unwrap_or_default();
        let counted = if rule.counts_proxies { present.plus(represented) } else { present };
        Sample { present, represented, quorum: QuorumCount { counted, needed: rule.needed(roll_at(meeting, at)) } }
    };
    let steps = meeting.attendance().members().flat_map(|(member, attendee)| {
        attendee.steps.iter().map(move |step| (step.timestamp, member, attendee.entitlement.weight, step.change))
    });
    let drafted = meeting.acts().first().map(|act| act.timestamp).unwrap_or_default();
    let empty = measure((drafted, Headcount::default(), Headcount::default()));
    let replayed = replay(steps.collect()).into_iter().map(measure);
    // Steps have only the time of their block, so the replay misses a moment within a block. Calls and proceedings have recorded theirs.
    let minuted =
        meeting.proceedings().iter().map(|it| Sample { present: it.present, represented: it.represented, quorum: it.quorum });
    // An empty hall between two sittings would meet a second call for which any attendance is enough.
    let attended = replayed.chain(minuted).filter(|sample| sample.present.plus(sample.represented).voters > 0);
    let called = calls.map(|call| Sample { present: call.present, represented: call.represented, quorum: call.quorum });
    let samples: Vec<_> = [empty].into_iter().chain(attended).chain(called).collect();

    let fullest = samples.iter().max_by_key(|sample| {
        let all = sample.present.plus(sample.represented);
        (all.voters, all.weight, sample.present.voters)
    });
    let fullest = fullest.unwrap_or(&empty);
    let mut attendance = Attendance::default();
    attendance.present = headcount(fullest.present);
    attendance.represented = meeting.terms().proxies().map(|_| headcount(fullest.represented));
    if !samples.iter().any(|sample| sample.quorum.is_met()) {
        let nearness = |count: &QuorumCount| (count.counted.weight.min(count.needed.weight), count.counted.voters);
        attendance.missed_quorum = samples.iter().map(|sample| sample.quorum).max_by_key(nearness).map(quorum);
    }
    attendance
}

/// Returns the adjournments that ended a sitting. The others only moved the date of the next.
pub(super) fn ends_of_sittings(meeting: &ElectionState) -> Vec<&Minuted> {
    let (mut ends, mut is_sitting) = (Vec::new(), true);
    for minuted in meeting.proceedings().iter() {
        match minuted.proceeding {
            Proceeding::Adjournment { .. } if is_sitting => {
                ends.push(minuted);
                is_sitting = false;
            }
            Proceeding::Resumption => is_sitting = true,
            _ => {}
        }
    }
    ends
}

/// Returns the adjournment after which the quorum of a second call applies, if the meeting has one.
pub(super) fn first_without_quorum(meeting: &ElectionState) -> Option<&Minuted> {
    ends_of_sittings(meeting).into_iter().find(|end| !end.quorum.is_met())
}

/// Returns the roll without those who were added later.
pub(super) fn roll_at(meeting: &ElectionState, at: Timestamp) -> Headcount {
    let whole = Headcount { voters: meeting.roll_size(), weight: meeting.roll_weight().unwrap_or_else(|| meeting.roll_size()) };
    let later = meeting.roll_extensions().iter().filter(|added| added.timestamp > at);
    later.fold(whole, |roll, added| minus(roll, Headcount { voters: added.voters, weight: added.weight }))
}

/// Returns who was present and who was represented, after the steps of each time. Each member's steps must be in order.
fn replay(mut steps: Vec<Step>) -> Vec<(Timestamp, Headcount, Headcount)> {
    steps.sort_by_key(|step| step.0);
    let (mut hall, mut moments) = (Hall::default(), Vec::new());
    for together in steps.chunk_by(|one, other| one.0 == other.0) {
        together.iter().for_each(|&(_, member, weight, change)| hall.apply(member, weight, change));
        moments.extend(together.first().map(|step| (step.0, hall.present, hall.represented)));
    }
    moments
}

#[derive(Default)]
struct Hall {
    inside: BTreeSet<Pseudonym>,
    holders: BTreeMap<Pseudonym, Pseudonym>,
    /// The absent members whose proxies each holder has.
    held: BTreeMap<Pseudonym, Headcount>,
    present: Headcount,
    represented: Headcount,
}

impl Hall {
    fn apply(&mut self, member: Pseudonym, weight: u64, change: AttendanceChange) {
        // A holder who is no member has no weight, and counts for nobody but those whom they represent.
        let own = Headcount { voters: u64::from(weight > 0), weight };
        self.count(member, own, minus);
        match change {
            AttendanceChange::Arrive => {
                self.inside.insert(member);
            }
            AttendanceChange::Leave => {
                self.inside.remove(&member);
            }
            AttendanceChange::Grant { holder } => {
                self.holders.insert(member, holder);
            }
            AttendanceChange::Revoke => {
                self.holders.remove(&member);
            }
            _ => {}
        }
        self.count(member, own, Headcount::plus);
    }

    /// Adds all that depends on a member to the headcounts, or takes it out.
    fn count(&mut self, member: Pseudonym, own: Headcount, change: fn(Headcount, Headcount) -> Headcount) {
        if self.inside.contains(&member) {
            self.present = change(self.present, own);
            self.represented = change(self.represented, self.held.get(&member).copied().unwrap_or_default());
        } else if let Some(&holder) = self.holders.get(&member) {
            let held = self.held.entry(holder).or_default();
            *held = change(*held, own);
            if self.inside.contains(&holder) {
                self.represented = change(self.represented, own);
            }
        }
    }
}

const fn minus(whole: Headcount, part: Headcount) -> Headcount {
    Headcount { voters: whole.voters.saturating_sub(part.voters), weight: whole.weight.saturating_sub(part.weight) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_member_is_represented_only_while_they_are_away_and_their_holder_is_there() {
        use AttendanceChange::{Arrive, Grant, Leave, Revoke};
        let [ada, bob, outsider] = [1, 2, 3].map(|byte| Pseudonym([byte; 32]));
        let step = |at: u64, member: Pseudonym, weight: u64, change: AttendanceChange| {
            (Timestamp::from_millis(at).unwrap(), member, weight, change)
        };
        let steps = vec![
            step(1, ada, 5, Grant { holder: bob }),
            step(3, ada, 5, Arrive),
            step(4, ada, 5, Leave),
            step(6, ada, 5, Grant { holder: outsider }),
            step(7, ada, 5, Revoke),
            step(2, bob, 2, Arrive),
            step(5, bob, 2, Leave),
            step(6, outsider, 0, Arrive),
        ];
        let moments =
            replay(steps).into_iter().map(|(_, present, represented)| (present.voters, present.weight, represented.weight));
        assert_eq!(moments.collect::<Vec<_>>(), [(0, 0, 0), (1, 2, 5), (2, 7, 0), (1, 2, 5), (0, 0, 0), (0, 0, 5), (0, 0, 0)]);
    }
}
