//! Who was at a meeting when its chair declared something.

use crate::election::{Entitlement, Headcount};
use crate::entry::AttendanceChange;
use crate::ids::Pseudonym;
use crate::state::{ElectionState, Minuted};
use crate::time::Timestamp;

/// A member with one vote, who counts in any group that is asked for.
const ANYBODY: Entitlement = Entitlement { weight: 1, audiences: u32::MAX };

/// A meeting's attendance and its roll at one moment.
#[derive(Debug, Clone, Default)]
pub(super) struct Hall {
    /// Those who are present or represented.
    pub(super) attendees: Vec<Entitlement>,
    /// Those of them for whom a hand may be raised.
    pub(super) voters: Vec<Entitlement>,
    /// Whether anybody has checked in so far. Otherwise the meeting has only its roll.
    pub(super) has_check_in: bool,
    pub(super) roll: Headcount,
    /// The name of each group, and its size now.
    pub(super) groups: Vec<(String, Headcount)>,
    /// Those who have joined the roll since. The ledger does not say which groups they have made larger.
    pub(super) added_since: Headcount,
}

impl Hall {
    /// `instructed` are represented, but their holders may raise no hand for them.
    pub(super) fn now(meeting: &ElectionState, instructed: &[Entitlement]) -> Self {
        let attendance = meeting.attendance();
        let mut attendees = Vec::new();
        for (member, attendee) in attendance.members() {
            // A representative has no vote, and no weight.
            if attendee.entitlement.weight > 0 && (attendee.is_present || attendance.is_represented(&member)) {
                attendees.push(attendee.entitlement);
            }
        }
        let mut hall = Self::with(meeting, attendees, Timestamp::MAX);
        for member in instructed {
            if let Some(at) = hall.voters.iter().position(|voter| voter == member) {
                hall.voters.swap_remove(at);
            }
        }
        hall
    }

    /// Returns the hall at a proceeding, unless members came or went on both sides of it within its block and that matters.
    pub(super) fn at(meeting: &ElectionState, minuted: &Minuted) -> Option<Self> {
        let recorded = minuted.present.plus(minuted.represented);
        let attendees = if recorded.voters == recorded.weight && meeting.terms().audiences().is_empty() {
            vec![ANYBODY; recorded.voters as usize]
        } else {
            // A step has the time of its block, but no place in it.
            let before = replay(meeting, |time| time < minuted.timestamp);
            if headcount(&before) == recorded { before } else { replay(meeting, |time| time <= minuted.timestamp) }
        };
        if headcount(&attendees) != recorded {
            return None;
        }
        let mut hall = Self::with(meeting, attendees, minuted.timestamp);
        for extension in meeting.roll_extensions().iter().filter(|extension| extension.position > minuted.position) {
            hall.added_since = hall.added_since.plus(Headcount { voters: extension.voters, weight: extension.weight });
        }
        hall.roll = without(hall.roll, hall.added_since);
        Some(hall)
    }

    fn with(meeting: &ElectionState, attendees: Vec<Entitlement>, time: Timestamp) -> Self {
        let mut steps = meeting.attendance().members().flat_map(|(_, attendee)| &attendee.steps);
        let has_check_in =
            !attendees.is_empty() || steps.any(|step| step.change == AttendanceChange::Arrive && step.timestamp < time);
        let voters = meeting.roll_size();
        Self {
            voters: attendees.clone(),
            attendees,
            has_check_in,
            roll: Headcount { voters, weight: meeting.roll_weight().unwrap_or(voters) },
            groups: meeting.terms().audiences().iter().cloned().zip(meeting.audience_sizes().iter().copied()).collect(),
            added_since: Headcount::default(),
        }
    }

    /// Returns the fullest that a hall without check-in can have been for a group, with one vote for each member.
    pub(super) fn filled(&self, group: Option<&str>) -> Self {
        let everybody = vec![ANYBODY; self.most_entitled(group).voters as usize];
        Self { attendees: everybody.clone(), voters: everybody, ..self.clone() }
    }

    pub(super) const fn is_weighted(&self) -> bool {
        self.roll.weight != self.roll.voters
    }

    /// Returns the place of a group among the meeting's.
    pub(super) fn index_of(&self, group: Option<&str>) -> Option<usize> {
        self.groups.iter().position(|(name, _)| Some(name.as_str()) == group)
    }

    /// Returns those of some members who are in a group, or all of them.
    pub(super) fn among(&self, members: &[Entitlement], group: Option<&str>) -> Vec<Entitlement> {
        if group.is_none() {
            return members.to_vec();
        }
        let Some(index) = self.index_of(group) else { return Vec::new() };
        members.iter().copied().filter(|member| member.is_in(index)).collect()
    }

    /// The most that a group, or the whole roll, can have had.
    pub(super) fn most_entitled(&self, group: Option<&str>) -> Headcount {
        match group {
            Some(_) => self.index_of(group).map_or_else(Headcount::default, |index| self.groups[index].1),
            None => self.roll,
        }
    }

    /// The least that it can have had.
    pub(super) fn least_entitled(&self, group: Option<&str>) -> Headcount {
        if group.is_some() { without(self.most_entitled(group), self.added_since) } else { self.roll }
    }
}

pub(super) fn headcount(members: &[Entitlement]) -> Headcount {
    let mut count = Headcount::default();
    for member in members {
        count.add_voter(member.weight);
    }
    count
}

const fn without(whole: Headcount, part: Headcount) -> Headcount {
    Headcount { voters: whole.voters.saturating_sub(part.voters), weight: whole.weight.saturating_sub(part.weight) }
}

/// Returns those who were present or represented after the steps whose times count.
fn replay(meeting: &ElectionState, counts: impl Fn(Timestamp) -> bool) -> Vec<Entitlement> {
    let attendance = meeting.attendance();
    let is_here = |holder: Pseudonym| attendance.member(&holder).is_some_and(|holder| holder.place_after(&counts).0);
    let mut attendees = Vec::new();
    for (_, attendee) in attendance.members().filter(|(_, attendee)| attendee.entitlement.weight > 0) {
        let (is_present, holder) = attendee.place_after(&counts);
        if is_present || holder.is_some_and(is_here) {
            attendees.push(attendee.entitlement);
        }
    }
    attendees
}
