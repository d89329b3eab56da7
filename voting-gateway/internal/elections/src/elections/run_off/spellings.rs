//! Recognises a candidate whose name was corrected. A later round has only the new name, and another office may have only the old.

use voting_core::entry::Wording;
use voting_core::state::ElectionState;
use voting_core::text::is_same_name;

use crate::elections::outcome::Candidate;

/// Pairs of names that mean one person, each in both directions.
#[derive(Default)]
pub(super) struct Spellings(Vec<(String, String)>);

impl Spellings {
    /// Notes the names that were corrected in a contest.
    pub(super) fn add(&mut self, round: &ElectionState, contest: u16) {
        for made in round.corrections() {
            let place = made.correction.place();
            if matches!(place, Wording::Option { question, .. } if *question == contest)
                && let Some(original) = round.original_wording(place)
            {
                let corrected = made.correction.corrected();
                self.0.push((original.to_owned(), corrected.to_owned()));
                self.0.push((corrected.to_owned(), original.to_owned()));
            }
        }
    }

    /// Lists each of these people once more under every other name that they have had.
    pub(super) fn add_aliases(&self, people: &mut Vec<Candidate>) {
        let mut unvisited = people.clone();
        while let Some(person) = unvisited.pop() {
            for (one, other) in &self.0 {
                if is_same_name(one, &person.name) && people.iter().all(|known| known.name != *other) {
                    let mut alias = person.clone();
                    alias.name.clone_from(other);
                    people.push(alias.clone());
                    unvisited.push(alias);
                }
            }
        }
    }
}
