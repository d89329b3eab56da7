//! Ties a link to a person.
//!
//! A code derives from a random seed in its entry. Every renewal draws another, so no code comes back, whatever the store has
//! forgotten. An entry that an earlier release made has no seed until its first renewal: its code derives from its counter.
//!
//! The counter still goes up with each renewal, so that a gateway of such a release refuses a replaced link too.

use serde::{Deserialize, Serialize};
use voting_core::ids::Digest;
use voting_gateway_base::secrets::random_bytes;
use voting_gateway_lists::search::plain_spelling;
use voting_gateway_lists::similar_names::{may_be_corrected, may_be_rewritten};

use super::{Voter, is_default};

/// Replaced links whose holders are told so. An older one is refused as unknown.
const MAX_FORMER_SEEDS: usize = 8;

/// Tells a link from all others of its entry: the counter, and the seed if there is one.
pub(crate) type LinkId = (u32, Option<u64>);

/// Where an entry's link comes from, and whom it was made for.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct LinkOrigin {
    #[serde(skip_serializing_if = "is_default")]
    seed: Option<u64>,
    /// The seeds of replaced links, the oldest first.
    #[serde(skip_serializing_if = "is_default")]
    former: Vec<u64>,
    /// Drawn when somebody gets the entry. A replacement election keeps it, and so knows the same person.
    #[serde(skip_serializing_if = "is_default")]
    person: u32,
    /// The details that the link was made for, once they have changed.
    #[serde(skip_serializing_if = "is_default")]
    made_for: Option<Details>,
    /// Whether the entry had this name at another address before its link was replaced, which `made_for` no longer shows.
    #[serde(skip_serializing_if = "is_default")]
    pub(in crate::roll) name_is_older: bool,
    /// Whether the entry had this address under a name that may be somebody else's.
    #[serde(skip_serializing_if = "is_default")]
    pub(in crate::roll) address_is_older: bool,
}

/// Short hashes of a name and an address. They show a change without keeping what was corrected.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub(in crate::roll) struct Details {
    name: u32,
    address: u32,
}

/// Who had an entry at one moment. A record outside the roll keeps it, to ask later whether the entry is still that person's.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Fingerprint {
    details: Details,
    /// Whether the address is an email address.
    has_email: bool,
}

impl Fingerprint {
    /// Whether an entry that changes from this to `later` passes to another person.
    pub fn is_somebody_else(self, later: Option<Self>) -> bool {
        self.details.is_somebody_else(later.map(|later| later.details))
    }

    /// Whether both have the same email address.
    pub const fn has_email_of(self, other: Self) -> bool {
        self.has_email && self.details.address == other.details.address
    }

    /// Whether both have an address, and those differ.
    fn lives_apart_from(self, other: Self) -> bool {
        let addresses = [self.details.address, other.details.address];
        addresses[0] != addresses[1] && !addresses.contains(&short_hash(""))
    }
}

/// Whether anything but their label suggests that two names are one person's. The fingerprints are needed to compare addresses.
pub fn may_be_one_person(name: &str, other_name: &str, fingerprints: Option<(Fingerprint, Fingerprint)>) -> bool {
    match fingerprints {
        Some((one, other)) if one.has_email_of(other) => true,
        // Tom for Tim looks like a corrected typo. Only another address gives it away.
        Some((one, other)) if one.lives_apart_from(other) => may_be_rewritten(name, other_name),
        _ => may_be_corrected(name, other_name),
    }
}

impl Details {
    /// Returns `None` if nothing is known of the person.
    pub(in crate::roll) fn of(name: &str, address: Option<&str>) -> Option<Self> {
        if name.is_empty() && address.is_none() {
            return None;
        }
        Some(Self { name: short_hash(&plain_spelling(name)), address: short_hash(address.unwrap_or_default()) })
    }

    /// Whether both the name and the address differ.
    pub(in crate::roll) fn is_somebody_else(self, other: Option<Self>) -> bool {
        other.is_none_or(|other| self.name != other.name && self.address != other.address)
    }
}

fn short_hash(text: &str) -> u32 {
    let Digest([a, b, c, d, ..]) = Digest::of_parts("voting/link-details/v1", &[text.as_bytes()]);
    u32::from_le_bytes([a, b, c, d])
}

fn random<const N: usize>() -> [u8; N] {
    random_bytes().expect("the operating system has random numbers")
}

impl LinkOrigin {
    /// Returns the links that were replaced, as far as they are known. `counter` is the entry's.
    pub(in crate::roll) fn replaced(&self, counter: u32) -> impl Iterator<Item = LinkId> {
        let counted = (0..counter).map(|number| (number, None));
        counted.chain(self.former.iter().map(|seed| (0, Some(*seed))))
    }

    pub(in crate::roll) const fn seed(&self) -> Option<u64> {
        self.seed
    }

    pub(in crate::roll) fn renew(&mut self) {
        self.former.extend(self.seed);
        if self.former.len() > MAX_FORMER_SEEDS {
            self.former.remove(0);
        }
        self.seed = Some(u64::from_le_bytes(random()));
        self.made_for = None;
    }

    /// Notes a change of the entry's details. Returns whether it has passed to another person, who needs another link.
    pub(in crate::roll) fn passes_on(&mut self, before: Option<Details>, after: Option<Details>) -> bool {
        let Some(first) = self.made_for.or(before) else { return false };
        if first.is_somebody_else(after) {
            self.person = u32::from_le_bytes(random());
            return true;
        }
        self.made_for = if after == Some(first) { None } else { Some(first) };
        false
    }
}

impl Voter {
    pub const fn link_id(&self) -> LinkId {
        (self.link, self.origin.seed)
    }

    /// Whether both entries give the same code in one election.
    pub fn has_link_of(&self, other: &Self) -> bool {
        self.label == other.label && self.link_id() == other.link_id()
    }

    /// Gives the entry a new link. The old one's key goes on voting unless it [is revoked](crate::roll::Rolls::revoke_key), which a
    /// repair of the roll leaves out on purpose.
    pub fn renew_link(&mut self) {
        self.origin.name_is_older = self.had_name_elsewhere();
        self.link = self.link.saturating_add(1);
        self.origin.renew();
    }

    /// Returns the entry as it is added to a roll: no link that anybody has had leads to it.
    #[must_use]
    pub fn with_new_link(self) -> Self {
        let name_is_older = self.had_name_elsewhere();
        let address_is_older = self.origin.address_is_older;
        let person = u32::from_le_bytes(random());
        let mut origin = LinkOrigin { person, name_is_older, address_is_older, ..LinkOrigin::default() };
        origin.renew();
        Self { link: 0, origin, ..self }
    }

    /// Like [`Self::with_new_link`], for the roll of a replacement election, where it stays the same person's.
    pub(in crate::roll) fn carried_over(self) -> Self {
        let LinkOrigin { person, made_for, .. } = self.origin;
        let mut voter = self.with_new_link();
        voter.origin.person = person;
        voter.origin.made_for = made_for;
        voter
    }

    /// Whether this entry was carried over from `earlier`, and neither has passed on since. An earlier release did not note that.
    pub(in crate::roll) fn may_stem_from(&self, earlier: &Self) -> bool {
        self.origin.seed.is_none() || self.origin.person == earlier.origin.person
    }

    /// Renews the link if the name and the address have both changed since it was made. Call it after every change of either.
    pub(in crate::roll) fn renew_link_if_passed_on(&mut self, before: &Self) {
        let is_untouched = self.name == before.name && self.link_address() == before.link_address();
        let has_passed_on = !is_untouched && self.origin.passes_on(before.details(), self.details());
        if has_passed_on {
            self.renew_link();
        }
        let has_other_name = !may_be_rewritten(&before.name, &self.name);
        if has_passed_on || has_other_name {
            self.origin.name_is_older = false;
        }
        if has_passed_on || self.link_address() != before.link_address() {
            self.origin.address_is_older = false;
        } else if has_other_name {
            self.origin.address_is_older = self.is_renamed() && !before.had_name_elsewhere();
        } else if before.has_only_address() && self.has_name() {
            self.origin.address_is_older = true;
        }
    }

    /// Whether the address has changed since the link was made.
    pub fn has_moved(&self) -> bool {
        self.origin.made_for.zip(self.details()).is_some_and(|(first, now)| first.address != now.address)
    }

    /// Whether the entry has had its name at another address, under this link or an earlier one.
    pub(in crate::roll) fn had_name_elsewhere(&self) -> bool {
        self.has_moved() || self.origin.name_is_older
    }

    /// Whether they had another name when the link was made.
    pub fn is_renamed(&self) -> bool {
        let Some((first, now)) = self.origin.made_for.zip(self.details()) else { return false };
        first.name != now.name && first.name != short_hash("")
    }

    /// Returns `None` if the entry has neither a name nor an address.
    pub fn fingerprint(&self) -> Option<Fingerprint> {
        Some(Fingerprint { details: self.details()?, has_email: self.mail_address().is_some() })
    }

    /// Whether another entry with this label is somebody else's, so that neither may get the other's link or data.
    pub fn is_stranger_to(&self, other: &Self) -> bool {
        self.is_passing_to(other) || !may_be_one_person(&self.name, &other.name, self.fingerprint().zip(other.fingerprint()))
    }

    /// Whether this entry has got the address of its next holder, but still has the name of the last.
    pub fn is_passing_to(&self, next: &Self) -> bool {
        self.had_name_elsewhere() && self.link_address() == next.link_address() && !may_be_rewritten(&self.name, &next.name)
    }

    /// Whether only one of the name and the address has changed, so that the two may be different people's.
    pub fn is_half_changed(&self) -> bool {
        self.had_name_elsewhere() || self.origin.address_is_older
    }

    /// Whether another entry has both this name and this address.
    pub fn has_details_of(&self, other: &Self) -> bool {
        may_be_rewritten(&self.name, &other.name) && self.link_address() == other.link_address()
    }

    /// Whether this entry may be somebody else's once it is corrected to `later`, or listed as that on a later roll.
    pub fn may_change_hands(&self, later: &Self) -> bool {
        let has_moved = self.link_address() != later.link_address();
        // A name that passed for a corrected typo now gets another address too.
        if has_moved && self.origin.address_is_older {
            return true;
        }
        if self.name == later.name {
            return false;
        }
        // Without a name, any later one would pass for a correction.
        if !later.has_name() {
            return true;
        }
        if has_moved || self.had_name_elsewhere() {
            return self.has_only_address() || !may_be_rewritten(&self.name, &later.name);
        }
        !may_be_corrected(&self.name, &later.name)
    }

    /// A placeholder such as `?` is no name.
    fn has_name(&self) -> bool {
        self.name.contains(char::is_alphanumeric)
    }

    fn has_only_address(&self) -> bool {
        !self.has_name() && self.link_address().is_some()
    }

    pub(in crate::roll) fn details(&self) -> Option<Details> {
        Details::of(&self.name, self.link_address())
    }

    /// Returns where their link is sent.
    fn link_address(&self) -> Option<&str> {
        self.mail_address().or(self.postal.as_deref())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::roll::{Correction, Representative};

    fn seller() -> Voter {
        let email = Some("ann@example.org".to_owned());
        Voter { name: "Ann Lee".to_owned(), email, postal: Some("Flat 3".to_owned()), ..Voter::new("3") }
    }

    /// Whether the link outlasts these corrections, each of a name, an email address and a postal address.
    fn keeps_link(first: &Voter, steps: &[[Option<&str>; 3]]) -> bool {
        let mut voter = first.clone();
        for step in steps {
            let [name, email, postal] = step.map(|text| text.map(str::to_owned));
            let corrected = Correction { name, email, postal, ..Correction::default() }.applied(&voter).unwrap();
            voter = serde_json::from_slice(&serde_json::to_vec(&corrected).unwrap()).unwrap();
        }
        voter.has_link_of(first)
    }

    #[test]
    fn a_name_that_is_one_letter_away_is_a_strangers_only_at_another_address() {
        let is_stranger = |name: &str, email: Option<&str>| {
            let other = Voter { name: name.to_owned(), email: email.map(str::to_owned), postal: None, ..seller() };
            assert_eq!(seller().is_stranger_to(&other), other.is_stranger_to(&seller()), "{name}");
            seller().is_stranger_to(&other)
        };
        let elsewhere = Some("lee@example.net");
        for name in ["Anna Lee", "Ann Lie", "Ben Ott"] {
            assert!(is_stranger(name, elsewhere), "{name}");
            assert!(!is_stranger(name, Some("ann@example.org")), "{name}");
        }
        for name in ["ANN LÉE", "Lee, Ann", "Dr Ann M. Lee", "A. Lee"] {
            assert!(!is_stranger(name, elsewhere), "{name}");
        }
        assert!(!is_stranger("Anna Lee", None));
        assert!(is_stranger("Ben Ott", None));
    }

    #[test]
    fn a_link_ends_once_name_and_address_have_both_changed() {
        let name = [Some("Ben Ott"), None, None];
        let email = [None, Some("ben@example.org"), None];
        for voter in [seller(), seller().with_new_link()] {
            assert!(!keeps_link(&voter, &[[Some("Ben Ott"), Some("ben@example.org"), None]]));
            assert!(!keeps_link(&voter, &[name, email]));
            assert!(!keeps_link(&voter, &[email, name]));
            assert!(!keeps_link(&voter, &[[None, Some(""), None], name, email]));
            assert!(keeps_link(&voter, &[name, [None, None, Some("Flat 4")]]));
            assert!(keeps_link(&voter, &[email, [Some("ANN LÉE"), None, None]]), "it is another spelling");
            assert!(keeps_link(&voter, &[name, [Some("Ann Lee"), None, None], email]), "the first change was undone");
        }
        let by_letter = Voter { email: None, ..seller() };
        assert!(keeps_link(&by_letter, &[name]));
        assert!(!keeps_link(&by_letter, &[name, [None, None, Some("Flat 4")]]));
        assert!(keeps_link(&Voter::new("3"), &[[Some("Ann Lee"), Some("ann@example.org"), None]]), "nobody had the entry");
    }

    #[test]
    fn a_new_link_does_not_hide_that_an_entry_is_passing_on() {
        let buyer = Voter { name: "Ben Ott".to_owned(), email: Some("ben@example.org".to_owned()), ..seller() };
        let new_link = Correction { has_new_link: true, ..Correction::default() };
        assert!(!new_link.applied(&seller()).unwrap().is_stranger_to(&Voter { name: "Ann Ott".to_owned(), ..seller() }));

        let moved = Correction { email: buyer.email.clone(), ..new_link.clone() }.applied(&seller()).unwrap();
        let stored: Voter = serde_json::from_slice(&serde_json::to_vec(&moved).unwrap()).unwrap();
        for entry in
            [new_link.applied(&stored).unwrap(), stored.clone().carried_over(), stored.clone().with_new_link(), stored.clone()]
        {
            assert!(entry.is_stranger_to(&buyer));
            assert!(!entry.is_stranger_to(&Voter { name: "Ann Lee".to_owned(), ..buyer.clone() }));
        }

        let renamed = Correction { name: Some(buyer.name.clone()), ..Correction::default() }.applied(&stored).unwrap();
        assert!(renamed.has_link_of(&stored), "that link went to the buyer");
        let name_first = Correction { name: Some(buyer.name.clone()), ..Correction::default() }.applied(&seller()).unwrap();
        let passed_on = Correction { email: buyer.email.clone(), ..Correction::default() }.applied(&name_first).unwrap();
        let married = Voter { name: "Ben Lee".to_owned(), ..buyer };
        assert!(!renamed.is_stranger_to(&married) && !passed_on.is_stranger_to(&married));
    }

    #[test]
    fn an_entry_changes_hands_in_whatever_order_its_details_change() {
        // Each step is a name, an email address, and whether the link is replaced.
        let changes_hands = |steps: &[(Option<&str>, Option<&str>, bool)]| {
            let mut voter = seller().with_new_link();
            steps.iter().any(|(name, email, has_new_link)| {
                let (name, email) = (name.map(str::to_owned), email.map(str::to_owned));
                let correction = Correction { name, email, has_new_link: *has_new_link, ..Correction::default() };
                let corrected = correction.applied(&voter).unwrap();
                std::mem::replace(&mut voter, corrected.clone()).may_change_hands(&corrected)
            })
        };
        let moved = (None, Some("other@example.org"), false);
        let new_link = (None, None, true);
        for name in ["Ben Ott", "Ann Lie", "Ann Lee Jr."] {
            let renamed = (Some(name), None, false);
            assert!(changes_hands(&[(renamed.0, moved.1, false)]), "{name}");
            assert!(changes_hands(&[renamed, moved]), "{name}");
            assert!(changes_hands(&[renamed, new_link, moved]), "{name}");
            assert!(changes_hands(&[moved, renamed]), "{name}");
            assert!(changes_hands(&[moved, new_link, renamed]), "{name}");
        }
        assert!(changes_hands(&[(Some("Ben Ott"), None, false)]));
        assert!(changes_hands(&[(Some(""), None, false)]));
        assert!(changes_hands(&[(Some("?"), None, false)]));
        assert!(changes_hands(&[(Some("Ann Lie"), None, false), (Some("Ann M. Lie"), moved.1, false)]));
        assert!(!changes_hands(&[moved, new_link]));
        assert!(!changes_hands(&[(Some("Ann Lie"), None, false), new_link]));
        assert!(!changes_hands(&[(Some("Ann Ott (Lee)"), moved.1, false)]));
        assert!(!changes_hands(&[moved, (Some("Ann Ott (Lee)"), None, false)]));
        assert!(!changes_hands(&[(Some("Ann Ott (Lee)"), None, false), moved]));

        let nameless = Voter { name: String::new(), ..seller() };
        assert!(!nameless.may_change_hands(&seller()));
        let elsewhere = Voter { email: moved.1.map(str::to_owned), ..seller() };
        assert!(nameless.may_change_hands(&elsewhere));
        let named = Correction { name: Some(seller().name), ..Correction::default() }.applied(&nameless).unwrap();
        assert!(named.may_change_hands(&elsewhere));
    }

    #[test]
    fn replacing_a_link_again_after_a_restore_gives_another() {
        let restored = seller().with_new_link();
        let mut lost = restored.clone();
        lost.renew_link();
        let mut again = restored;
        again.renew_link();
        assert!(again.link == lost.link && !again.has_link_of(&lost));
    }

    #[test]
    fn an_entry_of_an_earlier_release_is_stored_as_it_was() {
        let stored = r#"{"label":"3","name":"Ann Lee","weight":1,"key":null,"link":2}"#;
        let voter: Voter = serde_json::from_str(stored).unwrap();
        assert_eq!(voter.link_id(), (2, None));
        assert_eq!(serde_json::to_string(&voter).unwrap(), stored);
    }

    #[test]
    fn a_representative_without_an_address_does_not_pass_on_their_link() {
        let first: Representative = serde_json::from_str(r#"{"id":"R-1","name":"Lex Law"}"#).unwrap();
        let mut renamed = Representative { name: "Pia Porter".to_owned(), ..first.clone() };
        renamed.renew_link_if_moved(&first);
        assert_eq!(renamed.link_id(), first.link_id());
        let mut other = Representative { email: Some("pia@example.org".to_owned()), ..renamed.clone() };
        other.renew_link_if_moved(&renamed);
        assert!(other.link_id().1.is_some());
    }
}
