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

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn granted_in_turn(holders: &[&str]) -> MeetingMember {
        let mut listed = Vec::new();
        for (minute, name) in holders.iter().enumerate() {
            listed.push(json!({ "label": name, "name": name, "granted_at": format!("2030-05-01T18:0{minute}:00Z") }));
        }
        let member =
            json!({ "label": "1", "name": "Ann", "weight": 1, "status": "absent", "holds": 0, "steps": [], "holders": listed });
        serde_json::from_value(member).unwrap()
    }

    #[test]
    fn the_order_of_a_members_proxies_is_hidden_with_their_times() {
        let mut one = granted_in_turn(&["Cem", "Ben", "Cem"]);
        let mut other = granted_in_turn(&["Ben", "Cem"]);
        hide_times(&mut one);
        hide_times(&mut other);
        assert_eq!(one, other);
        assert_eq!(one.holders.len(), 2);
    }
}
