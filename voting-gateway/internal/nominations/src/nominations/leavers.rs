//! Who has left since they stood or gave their support.

use std::collections::{HashMap, HashSet};

use voting_gateway_rolls::roll::Fingerprint;

use super::person::Person;

/// A [`Person`] that owns its texts.
type Key = (String, String, Option<Fingerprint>);

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Leavers {
    /// The proposers, supporters and nominees who are no longer on the roll.
    of_roll: HashSet<Key>,
    /// The numbers of the nominations whose nominees are no longer in a group that may stand.
    pub(super) of_groups: HashSet<u32>,
}

impl Leavers {
    /// Returns those of `people` whose label is not on the roll, or is somebody else's now.
    pub(super) fn from_roll<'a>(people: &[Person<'_>], roll: impl Iterator<Item = Person<'a>>) -> Self {
        let labels: HashSet<&str> = people.iter().map(|person| person.label).collect();
        let mut holders = HashMap::new();
        for holder in roll {
            if labels.contains(holder.label) {
                holders.insert(holder.label, holder);
            }
        }
        let mut leavers = Self::default();
        for &person in people {
            if !holders.get(person.label).is_some_and(|holder| person.is(*holder)) {
                leavers.of_roll.insert(key(person));
            }
        }
        leavers
    }

    pub(super) fn has_left_roll(&self, person: Person<'_>) -> bool {
        !self.of_roll.is_empty() && self.of_roll.contains(&key(person))
    }
}

fn key(person: Person<'_>) -> Key {
    (person.label.to_owned(), person.name.to_owned(), person.fingerprint)
}
