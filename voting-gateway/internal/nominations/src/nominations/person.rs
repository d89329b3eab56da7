//! Who a person is. A member number may pass to somebody else, as that of a flat does to its buyer, so a label does not say.
//!
//! The roll decides first: an entry whose name and address have both changed is another person's. That is not enough, because a
//! buyer has the seller's postal address, relatives share a mailbox, and some rolls have no addresses. So the names must agree too.

use std::collections::BTreeSet;

use voting_gateway_lists::search::plain_spelling;
use voting_gateway_rolls::roll::{Fingerprint, Voter};

/// Somebody as the roll described them at one moment.
#[derive(Debug, Clone, Copy)]
pub(super) struct Person<'a> {
    pub(super) label: &'a str,
    pub(super) name: &'a str,
    /// Earlier releases stored none. Then the name alone decides.
    pub(super) fingerprint: Option<Fingerprint>,
}

/// The member whom an export or an erasure is about, as one election's nominations may know them.
#[derive(Debug, Clone)]
pub struct DataSubject {
    labels: BTreeSet<String>,
    /// Their entries in the member list and on a roll. Without any, the labels alone decide.
    entries: Vec<Voter>,
}

impl<'a> Person<'a> {
    pub(super) fn of(voter: &'a Voter) -> Self {
        Self { label: &voter.label, name: &voter.name, fingerprint: voter.fingerprint() }
    }

    /// Whether a `later` description is of the same person.
    pub(super) fn is(self, later: Person<'_>) -> bool {
        self.label == later.label && self.resembles(later)
    }

    /// Like [`Self::is`], whatever the labels are.
    fn resembles(self, later: Person<'_>) -> bool {
        let Some(fingerprint) = self.fingerprint else { return may_be_corrected(self.name, later.name) };
        if fingerprint.is_somebody_else(later.fingerprint) {
            return false;
        }
        // A postal address would not do: "Mr Lee" may have sold his flat to "Mr Ott".
        let has_same_email = later.fingerprint.is_some_and(|later| fingerprint.has_email_of(later));
        may_be_corrected(self.name, later.name) || (has_same_email && has_same_first_names(self.name, later.name))
    }
}

impl DataSubject {
    /// `described` says who is meant. The election's roll may be older or newer, so its entry `on_roll` may be somebody else's.
    pub fn new(mut labels: BTreeSet<String>, described: Option<&Voter>, on_roll: Option<&Voter>) -> Self {
        let mut entries: Vec<Voter> = described.into_iter().cloned().collect();
        if let Some(on_roll) = on_roll {
            labels.insert(on_roll.label.clone());
            if described.is_none_or(|described| Person::of(on_roll).resembles(Person::of(described))) {
                entries.push(on_roll.clone());
            }
        }
        Self { labels, entries }
    }

    pub(super) fn is(&self, person: Person<'_>) -> bool {
        if !self.labels.contains(person.label) {
            return false;
        }
        self.entries.is_empty() || self.entries.iter().any(|entry| person.resembles(Person::of(entry)))
    }
}

/// Whether one name may be a correction of the other: it adds or reorders words, spells out initials, or changes one letter a word.
fn may_be_corrected(one: &str, other: &str) -> bool {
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

/// One name may have more of them, because a surname of several words looks like further first names.
fn has_same_first_names(one: &str, other: &str) -> bool {
    let one = first_names(one);
    let other = first_names(other);
    !one.is_empty() && !other.is_empty() && (one.starts_with(&other) || other.starts_with(&one))
}

/// Returns the words after a comma, as in "Lee, Ada", or else all but the last.
fn first_names(name: &str) -> Vec<String> {
    let name = plain_spelling(name);
    if let Some((_, after_comma)) = name.split_once(',') {
        return words(after_comma).map(str::to_owned).collect();
    }
    let mut names: Vec<String> = name.split_whitespace().map(str::to_owned).collect();
    names.pop();
    names
}

fn words(name: &str) -> impl Iterator<Item = &str> {
    name.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn entry(name: &str, email: Option<&str>) -> Voter {
        Voter { name: name.to_owned(), email: email.map(str::to_owned), ..Voter::new("1017") }
    }

    fn is_same(earlier: &Voter, later: &Voter) -> bool {
        Person::of(earlier).is(Person::of(later))
    }

    #[test]
    fn a_corrected_name_is_the_same_person_and_a_relative_is_not() {
        for email in [Some("lee@example.org"), None] {
            let ada = entry("Ada Lee", email);
            for corrected in ["ADA LEE", "Lee, Ada", "Dr Ada M. Lee", "Adda Lée", "A. Lee"] {
                assert!(is_same(&ada, &entry(corrected, email)), "{corrected}");
            }
            for other in ["Tom Lee", "Lee, Tom", "T. Lee", "Tom A. Lee", "New Owner"] {
                assert!(!is_same(&ada, &entry(other, email)), "{other}");
            }
        }
    }

    #[test]
    fn another_address_is_another_person_unless_the_name_is_the_same() {
        let tim = entry("Tim Lee", Some("tim@example.org"));
        assert!(is_same(&tim, &entry("TIM LEE", Some("lee@example.net"))));
        assert!(!is_same(&tim, &entry("Tom Lee", Some("tom@example.org"))));
        assert!(!is_same(&tim, &entry("", None)));
        assert!(is_same(&entry("", None), &tim), "nothing was known of them");
    }

    #[test]
    fn another_surname_is_the_same_person_only_at_the_same_email_address() {
        let email = Some("ada@example.org");
        for married in ["Ada Smith", "Smith, Ada", "Ada van der Berg", "Ada Smith-Jones"] {
            assert!(is_same(&entry("Ada Lee", email), &entry(married, email)), "{married}");
            assert!(!is_same(&entry("Ada Lee", None), &entry(married, None)), "{married}");
        }
        assert!(!is_same(&entry("Dr Ada Lee", email), &entry("Dr Tom Ott", email)));
        let in_flat = |name: &str| Voter { postal: Some("Flat 3".to_owned()), ..entry(name, None) };
        assert!(!is_same(&in_flat("Mr Lee"), &in_flat("Mr Ott")));
    }

    #[test]
    fn a_record_of_an_earlier_release_goes_by_the_name() {
        let stored = Person { label: "1017", name: "Ada Lee", fingerprint: None };
        assert!(stored.is(Person::of(&entry("Adda Lee", Some("ada@example.org")))));
        assert!(!stored.is(Person::of(&entry("Tom Lee", Some("ada@example.org")))));
    }
}
