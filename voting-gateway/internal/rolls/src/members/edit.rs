//! Adds one member to the list, or replaces their entry.

use std::sync::Arc;

use voting_api::codes::Code;
use voting_api::{MemberDetails, MemberGroup, NO_MEMBER_VERSION};
use voting_core::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_lists::columns::check_member;

use super::list::{Member, MemberList, sort_key};
use crate::roll::{ListedVoter, typed_label};

/// A valid request to make the list say this about one member.
#[derive(Debug, Clone)]
pub struct MemberEdit {
    /// The label that the request names.
    pub(super) named: String,
    voter: ListedVoter,
    groups: Vec<MemberGroup>,
    /// The version that the member must have.
    expected: Option<String>,
    /// An address that the member gives up, and by which a roll knows them.
    alias: Option<String>,
}

impl MemberEdit {
    /// Checks the details as an import checks a row.
    pub fn new(label: &str, mut details: MemberDetails, expected: Option<&str>) -> Result<Self, Problem> {
        let named = typed_label(label);
        let implied = if named.contains('@') { &mut details.email } else { &mut details.number };
        implied.get_or_insert_with(|| named.clone());
        let voter = check_member(&details)?;
        Ok(Self { named, voter, groups: details.groups, expected: expected.map(str::to_owned), alias: None })
    }

    /// Returns the label that the member is to have.
    pub fn label(&self) -> &str {
        &self.voter.label
    }

    /// Keeps an address that the member gives up among their former labels.
    pub fn remember(&mut self, address: String) {
        self.alias = Some(address);
    }

    /// Whether it is about the member who has this label now.
    pub fn is_about(&self, label: &str) -> bool {
        self.named == label
    }
}

impl MemberList {
    /// Returns the member whom an edit is about. A repeated change of number finds them under the new one.
    pub(super) fn subject_of(&self, edit: &MemberEdit) -> Option<&Member> {
        self.get(&edit.named).or_else(|| self.get(edit.label()).filter(|member| member.formerly.contains(&edit.named)))
    }

    /// Returns the address that an edit takes from a member with a number, if it is nobody's label, and nobody else's address.
    pub(super) fn abandoned_address(&self, edit: &MemberEdit) -> Option<String> {
        let old = self.subject_of(edit)?.details.email.as_deref()?;
        let is_kept = edit.voter.email.as_deref() == Some(old) || edit.label() == old;
        let is_own = self.get(old).is_none() && self.formerly(old).is_none() && self.at_address(old).count() == 1;
        (is_own && !is_kept).then(|| old.to_owned())
    }

    /// Returns this list after an edit, or `None` if it already says just that.
    pub(super) fn with(&self, edit: &MemberEdit, now: Timestamp) -> Result<Option<Self>, Problem> {
        let before = self.subject_of(edit);
        let (groups, own, blanks) = self.groups.extended(&edit.groups)?;
        let mut member = Member::of(&edit.voter, &own);
        // Before the precondition, so that a request whose answer was lost can be repeated.
        if before.is_some_and(|before| before.is_like(&member)) {
            return Ok(None);
        }
        self.check_version(before, edit.expected.as_deref())?;
        match (before, self.get(&member.label)) {
            (None, _) if member.label != edit.named => {
                let detail = format!("no member is known as `{:.80}`, so their number cannot change", edit.named);
                return Err(Problem::new(Code::UnknownMember, detail));
            }
            (Some(before), Some(other)) if other.label != before.label => return Err(taken(other)),
            (Some(before), _) => member.succeed(before),
            (None, _) => {}
        }
        member.formerly.extend(edit.alias.clone());
        member.edited_at = Some(now);

        let replaced = before.map(|before| before.label.as_str());
        let mut members: Vec<_> = self.members.iter().filter(|other| Some(other.label.as_str()) != replaced).cloned().collect();
        for other in &mut members {
            if !blanks.is_empty() || other.formerly.contains(&member.label) {
                let other = Arc::make_mut(other);
                other.groups.extend(&blanks);
                other.formerly.retain(|former| *former != member.label);
            }
        }
        let key = sort_key(&member.details.name, &member.label);
        let place = members.partition_point(|other| sort_key(&other.details.name, &other.label) <= key);
        members.insert(place, Arc::new(member));
        Ok(Some(Self::recounted(members, groups)))
    }

    /// Checks that a member, or their absence, is what the caller has seen.
    pub(super) fn check_version(&self, member: Option<&Member>, expected: Option<&str>) -> Result<(), Problem> {
        match (member, expected) {
            (_, None) | (None, Some(NO_MEMBER_VERSION)) => Ok(()),
            (Some(member), Some(NO_MEMBER_VERSION)) => Err(taken(member)),
            (Some(member), Some(expected)) if self.record(member).version == expected => Ok(()),
            _ => {
                let detail = "somebody else has changed or removed this member in the meantime; look at them again";
                Err(Problem::with_second_status(Code::ChangedMeanwhile, detail))
            }
        }
    }
}

fn taken(by: &Member) -> Problem {
    let id = if by.details.name.is_empty() { "refusal-label-taken" } else { "refusal-label-taken-by" };
    Problem::worded(Code::MemberExists, id, &[("label", &by.label), ("name", &by.details.name)])
}

#[cfg(test)]
mod tests {
    use super::*;

    fn put(list: &MemberList, label: &str, details: MemberDetails) -> Result<Option<MemberList>, Problem> {
        list.with(&MemberEdit::new(label, details, None)?, Timestamp::default())
    }

    fn club() -> MemberList {
        let list = put(&MemberList::default(), "2", MemberDetails::named("Ben")).unwrap().unwrap();
        put(&list, "1", MemberDetails::named("Ann").in_group("Section", "Rowing")).unwrap().unwrap()
    }

    #[test]
    fn a_member_takes_their_place_by_name_and_brings_their_groups() {
        let list = put(&club(), "Abe@Example.org", MemberDetails::named("Abe").in_group("section", "ROWING")).unwrap().unwrap();
        let labels: Vec<_> = list.members.iter().map(|member| member.label.as_str()).collect();
        assert_eq!(labels, ["abe@example.org", "1", "2"]);
        let column = list.groups.model().remove(0);
        let sizes: Vec<_> = column.groups.iter().map(|group| (group.value.as_str(), group.members)).collect();
        assert_eq!((column.name.as_str(), sizes), ("Section", vec![("Rowing", 2), ("", 1)]));
    }

    #[test]
    fn a_change_copies_no_other_member() {
        for size in [10, 100] {
            let mut list = club();
            for number in 10..10 + size {
                let details = MemberDetails::named("Cy").in_group("Section", format!("Team {}", number % 3));
                list = put(&list, &number.to_string(), details).unwrap().unwrap();
            }
            let copied = |new: &MemberList| {
                let is_shared = |member: &Arc<Member>| list.members.iter().any(|old| Arc::ptr_eq(old, member));
                new.members.iter().filter(|member| !is_shared(member)).count()
            };
            let edited = put(&list, "10", MemberDetails::named("Abe").in_group("Section", "Chess")).unwrap().unwrap();
            assert_eq!(copied(&edited), 1);
            assert_eq!(copied(&list.without("10")), 0);
        }
    }

    #[test]
    fn the_others_keep_their_groups_when_one_loses_its_last_member() {
        let list = put(&club(), "3", MemberDetails::named("Cy").in_group("Section", "Chess")).unwrap().unwrap();
        let smaller = list.without("1");
        for member in smaller.iter() {
            assert_eq!(smaller.record(member).groups, list.record(list.get(&member.label).unwrap()).groups);
        }
        let column = smaller.groups.model().remove(0);
        let sizes: Vec<_> = column.groups.iter().map(|group| (group.value.as_str(), group.members)).collect();
        assert_eq!(sizes, [("Chess", 1), ("", 1)]);
    }

    #[test]
    fn what_is_read_can_be_written_back_without_a_change() {
        let list = put(&club(), "cy@müller.example", MemberDetails::named("Cy").with_weight("2.50")).unwrap().unwrap();
        for member in &list.members {
            assert!(put(&list, &member.label, list.record(member).into()).unwrap().is_none(), "{}", member.label);
        }
    }

    #[test]
    fn a_changed_number_keeps_the_member_and_takes_nobody_elses() {
        let renumbered = || MemberDetails::named("Ben").with_number("20");
        let list = put(&club(), "2", renumbered()).unwrap().unwrap();
        assert_eq!((list.members.len(), list.find("2").unwrap().unwrap().label.as_str()), (2, "20"));
        assert!(put(&list, "2", renumbered()).unwrap().is_none(), "the request can be repeated");
        assert!(put(&list, "1", renumbered()).unwrap_err().is(Code::MemberExists));
        assert!(put(&list, "3", renumbered()).unwrap_err().is(Code::UnknownMember));

        let reused = put(&list, "2", MemberDetails::named("Dan")).unwrap().unwrap();
        assert!(reused.get("20").unwrap().formerly.is_empty());
    }
}
