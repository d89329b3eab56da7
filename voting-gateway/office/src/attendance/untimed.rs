//! The attendance list for the files.
//!
//! The ledger has the time of each step beside its pseudonym, so a list with times would undo an erasure. So would the order of
//! the steps, or who was still there at the end.

use voting_api::full::MeetingMember;

/// Leaves out all steps, and the times and order of each member's holders. Whoever came at any time is present, and whoever's
/// holder did is represented.
pub fn without_times(mut people: Vec<MeetingMember>) -> Vec<MeetingMember> {
    for person in &mut people {
        person.status = person.attended.unwrap_or(person.status);
        hide_times(person);
    }
    people
}

/// Leaves out a member's steps, and the times and order of their holders.
pub fn hide_times(person: &mut MeetingMember) {
    person.steps.clear();
    for holder in &mut person.holders {
        (holder.granted_at, holder.ended_at) = (None, None);
    }
    person.holders.sort_by(|one, other| (&one.name, &one.label).cmp(&(&other.name, &other.label)));
    person.holders.dedup();
}
