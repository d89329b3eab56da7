//! Finds one member in the list, and takes them out of it.

use std::collections::BTreeSet;

use super::list::{Member, MemberList};
use crate::codes::Code;
use crate::problem::Problem;

impl MemberList {
    /// Returns the member who has this label, or else the only one who has it as their address.
    pub(super) fn find(&self, label: &str) -> Result<Option<&Member>, Problem> {
        if let Some(member) = self.members.iter().find(|member| member.label == label) {
            return Ok(Some(member));
        }
        match self.at_address(label).collect::<Vec<_>>()[..] {
            [] => Ok(None),
            [member] => Ok(Some(member)),
            _ => Err(Problem::new(Code::InvalidRequest, "several members share this address: give the member number")),
        }
    }

    /// Returns the labels that a roll may have for a member. An address that they share could be a relative's label.
    pub(super) fn labels_of(&self, member: &Member) -> BTreeSet<String> {
        let own = member.details.email.clone().filter(|address| !address.is_empty() && self.at_address(address).count() == 1);
        own.into_iter().chain([member.label.clone()]).collect()
    }

    /// Returns this list without a member, and without the groups that only they were in.
    pub(super) fn without(&self, label: &str) -> Self {
        let mut members: Vec<_> = self.members.iter().filter(|member| member.label != label).cloned().collect();
        let groups = self.groups.recounted(members.iter_mut().flat_map(|member| &mut member.groups));
        Self { members, groups }
    }

    fn at_address<'a>(&'a self, address: &str) -> impl Iterator<Item = &'a Member> {
        self.members.iter().filter(move |member| member.details.email.as_ref().unwrap_or(&member.label) == address)
    }
}
