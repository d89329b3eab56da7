//! The rows of people whom the user's list of candidates leaves out.

use indexmap::IndexMap;
use voting_count::text::join_with_and;

use super::super::vocabulary::folded;
use super::MAX_NOTES;
use crate::ballots::{Finding, Note};
use crate::blt::clip;

/// Their votes, by person and by list, in the order of the table.
#[derive(Default)]
pub(super) struct LeftOut {
    people: IndexMap<String, Sum>,
    lists: IndexMap<String, Sum>,
}

struct Sum {
    line: u64,
    name: String,
    votes: u64,
}

impl LeftOut {
    pub(super) fn add(&mut self, line: u64, person: &str, list: &str, votes: u64) {
        for (sums, name) in [(&mut self.people, person), (&mut self.lists, list)] {
            let sum = sums.entry(folded(name)).or_insert_with(|| Sum { line, name: clip(name), votes: 0 });
            sum.votes = sum.votes.saturating_add(votes);
        }
    }

    pub(super) fn notes(&self) -> Vec<Note> {
        let mut notes = Vec::new();
        for Sum { line, name, votes } in self.people.values().take(MAX_NOTES) {
            notes.push(Note::from(Finding::Unlisted { name: &format!("line {line}: `{name}`"), ballots: Some(*votes) }));
        }
        if self.people.len() > MAX_NOTES {
            notes.push(Note(format!("{} more names are not on the list", self.people.len() - MAX_NOTES)));
        }
        let losing = self.lists.values().filter(|list| list.votes > 0);
        let mut losses: Vec<String> = losing.map(|list| format!("`{}` loses {}", list.name, list.votes)).collect();
        if losses.len() > MAX_NOTES {
            losses.truncate(MAX_NOTES);
            losses.push("other lists lose some too".to_owned());
        }
        if !losses.is_empty() {
            notes.push(Note(format!("these votes do not count for their lists either: {}", join_with_and(&losses))));
        }
        notes
    }
}
