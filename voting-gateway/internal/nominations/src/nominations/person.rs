//! Who a person is. A member number may pass to somebody else, as that of a flat does to its buyer, so a label does not say.
//!
//! The roll decides first: an entry whose name and address have both changed is another person's. That is not enough, because a
//! buyer has the seller's postal address, relatives share a mailbox, and some rolls have no addresses. So the names must agree too.

use std::collections::BTreeSet;

use voting_gateway_lists::similar_names::may_be_corrected;
use voting_gateway_rolls::roll::{Fingerprint, Voter, may_be_one_person};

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
    /// Whether their email address under any name, or their name in another form at any address, is enough.
    includes_doubtful: bool,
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
        let is_somebody_else = self.fingerprint.is_some_and(|own| own.is_somebody_else(later.fingerprint));
        !is_somebody_else && may_be_corrected(self.name, later.name)
    }

    /// Whether anything but the label suggests one person.
    fn may_be(self, other: Person<'_>) -> bool {
        may_be_one_person(self.name, other.name, self.fingerprint.zip(other.fingerprint))
    }

    pub(super) fn has_email_of(self, other: Person<'_>) -> bool {
        self.fingerprint.zip(other.fingerprint).is_some_and(|(own, other)| own.has_email_of(other))
    }
}

impl DataSubject {
    /// `described` says who is meant. The election's roll may be older or newer, so its entry `on_roll` may be somebody else's.
    pub fn new(mut labels: BTreeSet<String>, described: Option<&Voter>, on_roll: Option<&Voter>) -> Self {
        let mut entries: Vec<Voter> = described.into_iter().cloned().collect();
        if let Some(on_roll) = on_roll {
            labels.insert(on_roll.label.clone());
            let is_theirs =
                |described: &Voter| !on_roll.is_passing_to(described) && Person::of(on_roll).resembles(Person::of(described));
            if described.is_none_or(is_theirs) {
                entries.push(on_roll.clone());
            }
        }
        Self { labels, entries, includes_doubtful: false }
    }

    /// An export must show nothing of somebody else, but an erasure must leave nothing of the member, so it covers doubtful cases too.
    #[must_use]
    pub fn for_erasure(self) -> Self {
        Self { includes_doubtful: true, ..self }
    }

    pub(super) fn is(&self, person: Person<'_>) -> bool {
        if !self.labels.contains(person.label) {
            return false;
        }
        self.entries.is_empty() || self.entries.iter().any(|entry| self.fits(person, Person::of(entry)))
    }

    fn fits(&self, person: Person<'_>, entry: Person<'_>) -> bool {
        if self.includes_doubtful { person.may_be(entry) } else { person.resembles(entry) }
    }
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
    fn a_shared_mailbox_does_not_make_two_names_one_person() {
        let email = Some("agent@example.org");
        for (earlier, later) in [
            ("DUPONT Marie", "DUPONT Pierre"),
            ("Mr Lee", "Mr Ott"),
            ("Familie Müller", "Familie Schmidt"),
            ("Ada Lee, PhD", "Tom Ott, PhD"),
            ("Ada Lee", "Ada Smith"),
        ] {
            assert!(!is_same(&entry(earlier, email), &entry(later, email)), "{later}");
        }
        assert!(is_same(&entry("Ada Lee", email), &entry("Ada Smith (Lee)", email)));
    }

    #[test]
    fn an_erasure_covers_doubtful_entries_that_an_export_leaves_out() {
        let earlier = entry("Ada Lee", Some("ada@example.org"));
        for (name, email, covered) in [
            ("Ada Smith", "ada@example.org", [false, true]),
            ("Ada M. Lee", "home@example.net", [false, true]),
            ("Ida Lee", "ida@example.org", [false, false]),
            ("Tom Ott", "tom@example.org", [false, false]),
        ] {
            let export = DataSubject::new(BTreeSet::from([earlier.label.clone()]), Some(&entry(name, Some(email))), Some(&earlier));
            let subjects = [export.clone(), export.for_erasure()];
            assert_eq!(subjects.map(|subject| subject.is(Person::of(&earlier))), covered, "{name}");
        }
    }

    #[test]
    fn a_record_of_an_earlier_release_goes_by_the_name() {
        let stored = Person { label: "1017", name: "Ada Lee", fingerprint: None };
        assert!(stored.is(Person::of(&entry("Adda Lee", Some("ada@example.org")))));
        assert!(!stored.is(Person::of(&entry("Tom Lee", Some("ada@example.org")))));
    }
}
