//! The numbers of a meeting's vote. Commands count the votes in the order in which they were set up. The minutes count those that
//! were called, in the order of their calls. The agenda counts its items, of which only some are votes.

use voting_client::api::full::{Meeting, MeetingVote};
use voting_core::Timestamp;

use crate::agenda::{has_own_agenda, numbered_items};

/// Returns the places of the votes that were called, in the order of the minutes. `calls` has each vote's call, if it had one.
pub(crate) fn order_of_minutes<T: Ord>(calls: impl Iterator<Item = Option<T>>) -> Vec<usize> {
    let mut called: Vec<_> = calls.enumerate().filter_map(|(place, call)| Some((call?, place))).collect();
    called.sort();
    called.into_iter().map(|(_, place)| place).collect()
}

/// Says what a number means here, and in the minutes or on the agenda, if it means something else there.
pub(crate) fn ambiguity(meeting: &Meeting, typed: &str) -> Option<String> {
    let place = typed.parse::<usize>().ok()?.checked_sub(1)?;
    let vote = meeting.votes.get(place)?;
    let here = &vote.title;
    if let Some(there) = in_minutes(meeting).get(place).filter(|there| there.id != vote.id) {
        return Some(format!("vote {typed} is `{here}` in `voting meetings show`, but `{}` in the minutes", there.title));
    }
    let item = *numbered_items(meeting).get(place)?;
    (has_own_agenda(meeting) && !item.votes.contains(&vote.id))
        .then(|| format!("vote {typed} is `{here}`, but item {typed} of the agenda is `{}`", item.title))
}

/// Lists the numbers of the minutes, unless they are the same as the commands'.
pub(crate) fn describe_minutes(meeting: &Meeting) -> String {
    let called = in_minutes(meeting);
    if called.iter().zip(&meeting.votes).all(|(there, here)| there.id == here.id) {
        return String::new();
    }
    let lines: String = (1u32..).zip(called).map(|(number, vote)| format!("  {number}. {}\n", vote.title)).collect();
    format!("Commands take the numbers above. The minutes have the votes in the order in which they were called:\n{lines}")
}

fn in_minutes(meeting: &Meeting) -> Vec<&MeetingVote> {
    let calls = meeting.votes.iter().map(|vote| vote.called_at.as_deref()?.parse::<Timestamp>().ok());
    order_of_minutes(calls).into_iter().filter_map(|place| meeting.votes.get(place)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_minutes_follow_the_calls_and_skip_votes_that_had_none() {
        assert_eq!(order_of_minutes([Some(9), None, Some(4), Some(12)].into_iter()), [2, 0, 3]);
    }
}
