//! Lists of members' names and addresses, and how two of them differ.
//!
//! Members are matched by [`Contact::member`] only to carry an approval over from another election. Within one, they are matched by
//! pseudonym, so that home cannot quietly have one member's notices sent to another.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use voting_api::full::Fields;
use voting_api::{GuardedTelling, ScrutinyMember};
use voting_core::ids::{Digest, Pseudonym};
use voting_core::text::{sanitize, tidied};
use voting_gateway_base::address;
use voting_gateway_mail::template::Language;

use crate::wire::Contact;

/// A name is another server's text, and goes into mails.
const MAX_NAME_CHARS: usize = 120;
/// The replaced addresses that are kept for one member. Each needed an approval, so the older ones have long been told.
const MAX_FORMER: usize = 5;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Member {
    /// The same in every election of a home.
    id: Digest,
    pub(super) name: String,
    pub(super) email: Option<String>,
    pub(super) language: Option<Language>,
    /// Addresses that were approved once, and are now replaced.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) former: Vec<String>,
}

impl Member {
    fn is_like(&self, other: &Self) -> bool {
        self.name == other.name && self.email == other.email
    }

    pub(super) fn shown(&self) -> ScrutinyMember {
        let shown = Fields::<ScrutinyMember> {
            name: self.name.clone(),
            email: self.email.clone(),
            former_name: None,
            former_email: None,
            recorded: None,
        };
        shown.build()
    }

    fn shown_after(&self, before: &Self) -> ScrutinyMember {
        let mut shown = self.shown();
        shown.former_name = Some(before.name.clone()).filter(|name| *name != self.name);
        shown.former_email = before.email.clone().filter(|_| before.email != self.email);
        shown
    }
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct List(pub(super) BTreeMap<Pseudonym, Member>);

#[derive(Debug, Default)]
pub(super) struct Changes {
    pub(super) added: Vec<ScrutinyMember>,
    pub(super) changed: Vec<ScrutinyMember>,
    pub(super) removed: Vec<ScrutinyMember>,
    pub(super) unchanged: u64,
}

impl Changes {
    pub(super) fn is_empty(&self) -> bool {
        self.added.is_empty() && self.changed.is_empty() && self.removed.is_empty()
    }
}

impl List {
    /// Takes what home has sent. An unusable address counts as none.
    pub(super) fn of(contacts: Vec<Contact>) -> Self {
        let (mut list, mut ids) = (Self::default(), BTreeSet::new());
        for Contact { pseudonym, member, name, email, language } in contacts {
            // One approved member must not vouch for two voters.
            let id = if ids.insert(member) { member } else { Digest::of_parts("voting/partner-double/v1", &[&pseudonym.0]) };
            let name: String = name.chars().take(MAX_NAME_CHARS).collect();
            let (email, language) = (email.as_deref().and_then(address::normalized), language.as_deref().and_then(Language::of));
            list.0.insert(pseudonym, Member { id, name: sanitize(&tidied(&name)), email, language, former: Vec::new() });
        }
        list
    }

    pub(super) fn without_address(&self) -> u64 {
        self.0.values().filter(|member| member.email.is_none()).count() as u64
    }

    /// Returns the name of a member, if the list has one.
    pub(super) fn name_of(&self, member: Option<Pseudonym>) -> Option<String> {
        self.0.get(&member?).map(|member| member.name.clone()).filter(|name| !name.is_empty())
    }

    /// Counts the members whom these approved entries reach, and the other `offered` ones by the reason why they do not.
    pub(super) fn reach(&self, offered: &Self) -> GuardedTelling {
        let mut reach = Fields::<GuardedTelling> {
            with_address: self.0.len() as u64 - self.without_address(),
            unapproved: 0,
            without_address: 0,
            unlisted: 0,
            approved_at: None,
        }
        .build();
        for (pseudonym, member) in &offered.0 {
            if self.0.get(pseudonym).is_none_or(|approved| approved.email.is_none()) {
                reach.unapproved += u64::from(member.email.is_some());
                reach.without_address += u64::from(member.email.is_none());
            }
        }
        reach
    }

    /// Adds to these approved entries what `basis`, the approved list of another election, says about the `offered` members.
    pub(super) fn inherit(&mut self, offered: &Self, basis: &Self) {
        let known: BTreeMap<_, _> = basis.0.values().map(|member| (member.id, member)).collect();
        let mut taken = self.ids();
        for (pseudonym, new) in &offered.0 {
            let Some(known) = known.get(&new.id) else { continue };
            let applies = match self.0.get(pseudonym) {
                Some(own) => own.id == new.id && known.is_like(new),
                None => taken.insert(new.id),
            };
            if applies {
                self.0.insert(*pseudonym, Member { name: known.name.clone(), email: known.email.clone(), ..new.clone() });
            }
        }
    }

    /// Compares these approved entries with the `offered` ones. Members of `basis` who have no entry here count as removed.
    pub(super) fn changes_to(&self, offered: &Self, basis: Option<&Self>) -> Changes {
        let mut changes = Changes::default();
        for (pseudonym, new) in &offered.0 {
            match self.0.get(pseudonym) {
                None => changes.added.push(new.shown()),
                Some(old) if old.is_like(new) => changes.unchanged += 1,
                Some(old) => changes.changed.push(new.shown_after(old)),
            }
        }
        let (ids, gone) = (self.ids(), self.0.iter().filter(|(pseudonym, _)| !offered.0.contains_key(*pseudonym)));
        let left_behind = basis.into_iter().flat_map(|basis| basis.0.values()).filter(|member| !ids.contains(&member.id));
        changes.removed = gone.map(|(_, member)| member).chain(left_behind).map(Member::shown).collect();
        [&mut changes.added, &mut changes.changed, &mut changes.removed].into_iter().for_each(|members| sort(members));
        changes
    }

    /// Returns the approved list once the `offered` one takes the place of this one.
    pub(super) fn replaced_by(&self, offered: &Self) -> Self {
        let mut approved = offered.clone();
        for (pseudonym, new) in &mut approved.0 {
            let Some(old) = self.0.get(pseudonym) else { continue };
            let former = old.email.iter().chain(&old.former).filter(|email| Some(*email) != new.email.as_ref());
            new.former = former.take(MAX_FORMER).cloned().collect();
        }
        approved
    }

    fn ids(&self) -> BTreeSet<Digest> {
        self.0.values().map(|member| member.id).collect()
    }
}

/// Sorts by name. The order of the pseudonyms would tell a reader whose they are.
pub(super) fn sort(members: &mut [ScrutinyMember]) {
    members.sort_by_cached_key(|member| (member.name.to_lowercase(), member.email.clone()));
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Each voter has a pseudonym, a letter for their id and name, and the local part of an address.
    fn list(voters: &[(u8, char, &str)]) -> List {
        let contact = |&(pseudonym, member, local): &(u8, char, &str)| Contact {
            pseudonym: Pseudonym([pseudonym; 32]),
            member: Digest([member as u8; 32]),
            name: member.to_string(),
            email: (!local.is_empty()).then(|| format!("{local}@example.org")),
            language: None,
        };
        List::of(voters.iter().map(contact).collect())
    }

    fn names(changes: &Changes) -> [String; 3] {
        [&changes.added, &changes.changed, &changes.removed]
            .map(|members| members.iter().map(|member| member.name.as_str()).collect())
    }

    fn inherited(offered: &List, basis: &List) -> (List, Changes) {
        let mut approved = List::default();
        approved.inherit(offered, basis);
        let changes = approved.changes_to(offered, Some(basis));
        (approved, changes)
    }

    #[test]
    fn the_same_members_under_new_pseudonyms_need_no_approval() {
        let offered = list(&[(8, 'B', "bob"), (9, 'A', "Ann")]);
        let (approved, changes) = inherited(&offered, &list(&[(1, 'A', "ann"), (2, 'B', "bob")]));
        assert!(changes.is_empty() && approved == offered, "{changes:?}");
    }

    #[test]
    fn a_changed_address_stays_as_approved_until_the_change_is() {
        let offered = list(&[(7, 'A', "new"), (8, 'B', "bob"), (9, 'D', "dan")]);
        let (approved, changes) = inherited(&offered, &list(&[(1, 'A', "ann"), (2, 'B', "bob"), (3, 'C', "cyd")]));
        assert_eq!((names(&changes), changes.unchanged), (["D", "A", "C"].map(String::from), 1));
        assert_eq!(changes.changed[0].former_email.as_deref(), Some("ann@example.org"));
        assert_eq!(approved, list(&[(7, 'A', "ann"), (8, 'B', "bob")]));
        let former: Vec<_> = approved.replaced_by(&offered).0.into_values().flat_map(|member| member.former).collect();
        assert_eq!(former, ["ann@example.org"]);
    }

    #[test]
    fn an_address_that_awaits_approval_is_not_a_missing_one() {
        let reach = list(&[(1, 'A', "ann")]).reach(&list(&[(1, 'A', "new"), (2, 'B', "bob"), (3, 'C', "cyd"), (4, 'D', "")]));
        assert_eq!((reach.with_address, reach.unapproved, reach.without_address), (1, 2, 1));
    }

    #[test]
    fn one_approved_member_vouches_for_one_voter() {
        let (approved, changes) = inherited(&list(&[(8, 'A', "ann"), (9, 'A', "ann")]), &list(&[(1, 'A', "ann")]));
        assert_eq!((approved.0.len(), changes.added.len()), (1, 1));
    }

    #[test]
    fn swapping_two_members_pseudonyms_is_a_change() {
        let (basis, swapped) = (list(&[(1, 'A', "ann"), (2, 'B', "bob")]), list(&[(2, 'A', "ann"), (1, 'B', "bob")]));
        let mut approved = basis.clone();
        approved.inherit(&swapped, &basis);
        assert_eq!(names(&approved.changes_to(&swapped, Some(&basis))), ["", "AB", ""]);
    }

    #[test]
    fn a_name_is_one_short_line_and_a_bad_address_is_none() {
        let (name, email) = ("Ann\r\n\u{202e}".repeat(500), Some("ann@example.org\r\nBcc: all@example.org".to_owned()));
        let contact = Contact { pseudonym: Pseudonym([1; 32]), member: Digest([1; 32]), name, email, language: Some("tlh".into()) };
        let member = List::of(vec![contact]).0.into_values().next().unwrap();
        assert!(member.name.len() < 3 * MAX_NAME_CHARS && !member.name.contains(['\r', '\n', '\u{202e}']), "{member:?}");
        assert_eq!((member.email, member.language), (None, None));
    }
}
