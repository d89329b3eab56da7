//! The attendance list for the files.
//!
//! The ledger has the time of each step beside its pseudonym, so a list with times would undo an erasure. So would the order of
//! the steps, or who was still there at the end.

use std::collections::BTreeSet;

use voting_api::full::MeetingMember;
use voting_api::{Presence, StepChange};

/// Leaves out all steps. Whoever came at any time is present, and whoever's holder did is represented.
pub fn without_times(mut members: Vec<MeetingMember>) -> Vec<MeetingMember> {
    let has_come = |member: &&MeetingMember| member.steps.iter().any(|step| step.change == StepChange::Arrive);
    let came: BTreeSet<_> = members.iter().filter(has_come).map(|member| member.label.clone()).collect();
    for member in &mut members {
        member.steps.clear();
        if came.contains(&member.label) {
            member.status = Presence::Present;
        } else if member.holder.as_ref().is_some_and(|holder| came.contains(&holder.label)) {
            member.status = Presence::Represented;
        }
    }
    members
}
