//! Who has left since they stood or gave their support.
//!
//! A member number may pass to somebody else, as that of a flat does to its buyer. So a person is a label together with a name.

use std::collections::HashSet;

use voting_gateway_lists::search::plain_spelling;

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Leavers {
    /// The label and name of the proposers, supporters and nominees who are no longer on the roll.
    pub(super) of_roll: HashSet<(String, String)>,
    /// The labels of the nominees who are no longer in a group that may stand.
    pub(super) of_groups: HashSet<String>,
}

impl Leavers {
    pub(super) fn has_left_roll(&self, label: &str, name: &str) -> bool {
        !self.of_roll.is_empty() && self.of_roll.contains(&(label.to_owned(), name.to_owned()))
    }
}

/// Whether one name may be a correction of the other: it adds or reorders words, spells out initials, or changes one letter a word.
pub(super) fn may_be_same_person(one: &str, other: &str) -> bool {
    if one == other {
        return true;
    }
    let one = plain_spelling(one);
    let other = plain_spelling(other);
    has_words_of(&one, &other) || has_words_of(&other, &one)
}

fn has_words_of(name: &str, other: &str) -> bool {
    words(other).all(|wanted| words(name).any(|word| may_stand_for(wanted, word)))
}

fn may_stand_for(written: &str, word: &str) -> bool {
    let is_initial = written.chars().count() == 1 && word.starts_with(written);
    is_initial || strsim::osa_distance(written, word) <= 1
}

fn words(name: &str) -> impl Iterator<Item = &str> {
    name.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_corrected_name_is_the_same_person_and_a_relative_is_not() {
        for corrected in ["ADA LEE", "Lee, Ada", "Dr Ada M. Lee", "Adda Lée", "A. Lee", ""] {
            assert!(may_be_same_person("Ada Lee", corrected), "{corrected}");
        }
        for other in ["Tom Lee", "Lee, Tom", "T. Lee", "Tom A. Lee", "New Owner"] {
            assert!(!may_be_same_person("Ada Lee", other), "{other}");
        }
    }
}
