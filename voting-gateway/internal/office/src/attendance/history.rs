//! Reads a member's proxies from the ledger, and their past from their steps: who has held their proxy, and whether anybody came.

use voting_api::Presence;
use voting_core::entry::{AttendanceChange, Proceeding};
use voting_core::ids::Pseudonym;
use voting_core::state::{ElectionState, Proxy, StepRecord};
use voting_core::time::Timestamp;

/// A stretch of time, which may not have ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Span {
    pub(super) from: Timestamp,
    pub(super) until: Option<Timestamp>,
}

impl Span {
    fn overlaps(self, other: Self) -> bool {
        self.until.is_none_or(|end| other.from <= end) && other.until.is_none_or(|end| self.from <= end)
    }
}

/// One proxy of a member.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Mandate {
    pub(super) holder: Pseudonym,
    pub(super) span: Span,
    /// The sequence number of the step by which the office revoked it, on its own word or the holder's.
    pub(super) revoked_by_office: Option<u32>,
}

/// Returns the proxy that a member has granted, unless it has ended.
pub(super) fn proxy_of(election: &ElectionState, member: &Pseudonym) -> Option<Proxy> {
    election.attendance().member(member)?.proxy
}

/// Returns the members whose proxies somebody holds.
pub(super) fn held_by<'a>(election: &'a ElectionState, holder: &Pseudonym) -> &'a [Pseudonym] {
    election.attendance().member(holder).map(|attendee| attendee.holds.as_slice()).unwrap_or_default()
}

/// Returns the steps of a member or a representative.
pub(super) fn steps_of<'a>(election: &'a ElectionState, person: &Pseudonym) -> &'a [StepRecord] {
    election.attendance().member(person).map(|attendee| attendee.steps.as_slice()).unwrap_or_default()
}

/// Returns every proxy that these steps have granted, the earliest first.
pub(super) fn mandates(steps: &[StepRecord]) -> Vec<Mandate> {
    let mut all: Vec<Mandate> = Vec::new();
    for (sequence, step) in (1..).zip(steps) {
        let next = match step.change {
            AttendanceChange::Grant { holder } => Some(holder),
            AttendanceChange::Revoke => None,
            _ => continue,
        };
        if let Some(ended) = all.last_mut().filter(|last| last.span.until.is_none()) {
            ended.span.until = Some(step.timestamp);
            ended.revoked_by_office = (next.is_none() && !step.is_signed).then_some(sequence);
        }
        all.extend(next.map(|holder| Mandate {
            holder,
            span: Span { from: step.timestamp, until: None },
            revoked_by_office: None,
        }));
    }
    all
}

/// Returns how somebody has attended a meeting so far, in any of its sittings.
pub(super) fn attended(meeting: &ElectionState, person: &Pseudonym) -> Presence {
    attended_if(meeting, person, &|_| true)
}

/// Returns how somebody has attended each sitting, or nothing if there has been only one.
pub(super) fn attended_by_sitting(meeting: &ElectionState, person: &Pseudonym) -> Vec<Presence> {
    let resumptions = meeting.proceedings().iter().filter(|minuted| matches!(minuted.proceeding, Proceeding::Resumption));
    let starts: Vec<_> = resumptions.map(|minuted| minuted.timestamp).collect();
    if starts.is_empty() {
        return Vec::new();
    }
    // An adjournment ends every stay, so each belongs to the sitting in which it began.
    let sitting_of = |stay: &Span| starts.partition_point(|start| *start <= stay.from);
    (0..=starts.len()).map(|sitting| attended_if(meeting, person, &|stay| sitting_of(stay) == sitting)).collect()
}

fn attended_if(meeting: &ElectionState, person: &Pseudonym, counts: &dyn Fn(&Span) -> bool) -> Presence {
    let steps = steps_of(meeting, person);
    if stays(steps).iter().any(counts) {
        return Presence::Present;
    }
    let has_come = |mandate: &Mandate| {
        stays(steps_of(meeting, &mandate.holder)).iter().any(|stay| counts(stay) && stay.overlaps(mandate.span))
    };
    if mandates(steps).iter().any(has_come) { Presence::Represented } else { Presence::Absent }
}

/// Whether somebody has left the present sitting. An adjournment checks everybody out, which says nothing about the next sitting.
pub(super) fn has_left(meeting: &ElectionState, steps: &[StepRecord]) -> bool {
    let Some(left_at) = stays(steps).last().and_then(|stay| stay.until) else { return false };
    let adjourned = meeting.proceedings().iter().rev().find(|it| matches!(it.proceeding, Proceeding::Adjournment { .. }));
    adjourned.is_none_or(|adjourned| left_at > adjourned.timestamp)
}

fn stays(steps: &[StepRecord]) -> Vec<Span> {
    let mut all: Vec<Span> = Vec::new();
    for step in steps {
        if step.change == AttendanceChange::Arrive {
            all.push(Span { from: step.timestamp, until: None });
        } else if step.change == AttendanceChange::Leave
            && let Some(last) = all.last_mut()
        {
            last.until = Some(step.timestamp);
        }
    }
    all
}
