//! One version of the member list, in memory.

use std::collections::{BTreeSet, HashMap, HashSet};
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use voting_api::{MemberGroup, MemberItem};
use voting_core::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_lists::columns::{ParsedList, Weight, display_address};
use voting_gateway_lists::search::{Search, Searchable, plain_spelling};

use super::groups::{GroupId, Groups, GroupsBuilder, unknown};
use crate::roll::{List, ListedVoter, Voter, group_key};

/// Former labels that are kept for one member. No roll that is still of use has an older one.
const MAX_FORMER_LABELS: usize = 5;

/// All members, sorted by name, and their groups.
#[derive(Debug, Default)]
pub(super) struct MemberList {
    /// The list after an edit shares all other members with the one before.
    pub(super) members: Vec<Arc<Member>>,
    pub(super) groups: Groups,
}

/// A member. The label identifies them from one import to the next.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Member {
    pub(super) label: String,
    pub(super) details: Details,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) groups: Vec<GroupId>,
    /// The labels that they had before, the latest first. No other member has one of these.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) formerly: Vec<String>,
    /// When they were added or changed on their own, unless an import has come since.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) edited_at: Option<Timestamp>,
}

/// What a roll needs to know about a member.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Details {
    pub(super) name: String,
    /// The units and the decimals of the weight, if the list states one.
    #[serde(skip_serializing_if = "Option::is_none")]
    weight: Option<(u64, u8)>,
    /// The address, if it is not the label.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) email: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    language: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    postal: Option<String>,
}

/// The headings of the columns that make groups.
pub(super) enum GroupBy {
    /// The uploader has named them, so the file must have them.
    Chosen(Vec<String>),
    /// They are those of the current list or of typed members, as far as the new list has them.
    Implied(Vec<String>),
}

impl GroupBy {
    /// Returns the headings that are `chosen`. Otherwise, a file keeps those of the `old` list, and typed members bring their own.
    pub(super) fn of(chosen: Option<Vec<String>>, parsed: &ParsedList, old: &MemberList) -> Self {
        match chosen {
            Some(headings) => Self::Chosen(headings),
            None if parsed.is_typed() => Self::Implied(parsed.group_columns().into_iter().map(str::to_owned).collect()),
            None => Self::Implied(old.groups.column_names().map(str::to_owned).collect()),
        }
    }

    pub(super) fn headings(&self) -> &[String] {
        let (Self::Chosen(headings) | Self::Implied(headings)) = self;
        headings
    }
}

impl MemberList {
    /// Makes a list of the voters in a file, with groups from the columns that have these headings.
    pub(super) fn of(parsed: &ParsedList, group_by: &GroupBy) -> Result<Self, Problem> {
        let names = parsed.group_columns();
        let known: HashMap<String, usize> = names.iter().enumerate().rev().map(|(at, name)| (group_key(name), at)).collect();
        let mut places = BTreeSet::<usize>::new();
        for heading in group_by.headings() {
            match (known.get(&group_key(heading)), group_by) {
                (None, GroupBy::Chosen(_)) => {
                    let problem = unknown("the file", "column", heading, names.iter().copied());
                    return Err(problem.translated("reason-column-gone", &[("name", heading)]));
                }
                (place, _) => places.extend(place),
            }
        }
        let headings: Vec<_> = places.iter().map(|at| names[*at].to_owned()).collect();
        let (mut builder, mut listed) = (GroupsBuilder::new(&headings)?, Vec::with_capacity(parsed.list.voters.len()));
        for (index, voter) in parsed.list.voters.iter().enumerate() {
            let cells = parsed.group_cells(index, &places);
            listed.push((voter, builder.add(Some(voter.line), cells.iter().map(String::as_str))?));
        }
        listed.sort_by_cached_key(|(voter, _)| sort_key(voter.name.as_deref().unwrap_or_default(), &voter.label));
        // Copying after sorting puts neighbours in the list side by side in memory, which every later pass gains from.
        let members = listed.iter().map(|(voter, groups)| Arc::new(Member::of(voter, groups))).collect();
        Ok(Self { members, groups: builder.done() })
    }

    /// Makes a list of sorted members, with those of the `groups` that any of them is in.
    pub(super) fn recounted(mut members: Vec<Arc<Member>>, mut groups: Groups) -> Self {
        let moved = groups.recount(members.iter().flat_map(|member| member.groups.iter().copied()));
        if !moved.is_empty() {
            for member in &mut members {
                for id in &mut Arc::make_mut(member).groups {
                    *id = moved.get(id).copied().unwrap_or(*id);
                }
            }
        }
        Self { members, groups }
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &Member> {
        self.members.iter().map(Arc::as_ref)
    }

    /// Lets the members keep the labels that they had in `old`. A row with a former label is that member, unless the file has their
    /// present label too. Whoever was known by their address, and now has a number, stays the same person as well.
    pub(super) fn inherit(&mut self, old: &Self) {
        let numbered = self.newly_numbered(old);
        let renamed: Vec<_> = old
            .members
            .iter()
            .filter(|member| !member.formerly.is_empty() || numbered.contains_key(member.label.as_str()))
            .collect();
        if renamed.is_empty() {
            return;
        }
        let places: HashMap<String, usize> = self.members.iter().map(|member| member.label.clone()).zip(0..).collect();
        for before in renamed {
            let place = std::iter::once(&before.label).chain(&before.formerly).find_map(|label| places.get(label));
            if let Some(member) = place.or(numbered.get(before.label.as_str())).and_then(|place| self.members.get_mut(*place)) {
                let member = Arc::make_mut(member);
                member.succeed(before);
                member.formerly.retain(|former| !places.contains_key(former));
            }
        }
    }

    /// For each address that is a label in `old`, returns the place of the member who has it beside a number that `old` lacks. If
    /// several do, as in a family, the name decides.
    fn newly_numbered<'a>(&self, old: &'a Self) -> HashMap<&'a str, usize> {
        let by_address = old.iter().filter(|member| member.label.contains('@'));
        let mut heirs: HashMap<&str, (&Member, Vec<usize>)> =
            by_address.map(|member| (member.label.as_str(), (member, Vec::new()))).collect();
        if heirs.is_empty() {
            return HashMap::new();
        }
        let known: HashSet<&String> =
            old.members.iter().flat_map(|member| std::iter::once(&member.label).chain(&member.formerly)).collect();
        for (at, member) in self.members.iter().enumerate().filter(|(_, member)| !known.contains(&member.label)) {
            if let Some((_, places)) = heirs.get_mut(member.details.email.as_deref().unwrap_or_default()) {
                places.push(at);
            }
        }
        let mut numbered = HashMap::new();
        for (before, mut places) in heirs.into_values() {
            if places.len() > 1 {
                places.retain(|at| self.members[*at].details.name == before.details.name);
            }
            if let [place] = places[..] {
                numbered.insert(before.label.as_str(), place);
            }
        }
        numbered
    }

    /// Returns the members in these groups.
    pub(super) fn selected(&self, groups: &[MemberGroup]) -> Result<impl Iterator<Item = &Member>, Problem> {
        let selection = self.groups.select(groups)?;
        Ok(self.iter().filter(move |member| selection.has(&member.groups)))
    }

    /// Returns the members in these groups as voters.
    pub(super) fn voters(&self, groups: &[MemberGroup]) -> Result<List, Problem> {
        let mut list = List::default();
        for member in self.selected(groups)? {
            member.voter().copy_into(&mut list);
        }
        Ok(list)
    }

    /// Returns the number of members who match, and at most `limit` of them after the first `skipped`.
    pub(super) fn search(
        &self,
        search: &str,
        groups: &[MemberGroup],
        skipped: usize,
        limit: usize,
    ) -> Result<(usize, Vec<MemberItem>), Problem> {
        let (selection, words) = (self.groups.select(groups)?, Search::of(search));
        let found: Vec<_> = self.members.iter().filter(|member| selection.has(&member.groups) && member.has(&words)).collect();
        Ok((found.len(), found.into_iter().skip(skipped).take(limit).map(|member| self.model(member)).collect()))
    }

    pub(super) fn model(&self, member: &Member) -> MemberItem {
        member_item(member.voter(), self.groups.named(&member.groups))
    }
}

/// Returns what the list is sorted by.
pub(super) fn sort_key(name: &str, label: &str) -> String {
    plain_spelling(if name.is_empty() { label } else { name })
}

/// Describes a member, or a voter who was one.
pub fn member_item(voter: Voter, groups: Vec<MemberGroup>) -> MemberItem {
    let Voter { label, name, weight: units, decimals, email, language, postal, .. } = voter;
    let (weight, email) = (Weight { units, decimals }.to_string(), email.as_deref().map(display_address));
    MemberItem { label, name, weight, email, language, postal, groups }
}

impl Member {
    pub(super) fn of(voter: &ListedVoter, groups: &[GroupId]) -> Self {
        let ListedVoter { label, name, weight, email, language, postal, .. } = voter.clone();
        let weight = weight.map(|weight| (weight.units, weight.decimals));
        Self {
            label,
            details: Details { name: name.unwrap_or_default(), weight, email, language, postal },
            groups: groups.to_vec(),
            formerly: Vec::new(),
            edited_at: None,
        }
    }

    /// Makes this the entry of the same person as `before`.
    pub(super) fn succeed(&mut self, before: &Self) {
        let labels = std::iter::once(&before.label).chain(&before.formerly);
        self.formerly = labels.filter(|label| **label != self.label).take(MAX_FORMER_LABELS).cloned().collect();
    }

    /// Whether both have the same label, details and groups.
    pub(super) fn is_like(&self, other: &Self) -> bool {
        // A column that has just been added is still missing in one of them, so that counts as a difference.
        self.voter() == other.voter() && BTreeSet::from_iter(&self.groups) == BTreeSet::from_iter(&other.groups)
    }

    pub(super) fn voter(&self) -> Voter {
        let Details { name, weight, email, language, postal } = self.details.clone();
        let (weight, decimals) = weight.unwrap_or((1, 0));
        Voter { name, weight, decimals, email, language, postal, ..Voter::new(&self.label) }
    }

    /// Whether every word occurs in the name, the label or the address.
    fn has(&self, words: &Search) -> bool {
        words.is_empty() || {
            let email = display_address(self.details.email.as_deref().unwrap_or_default());
            let label = display_address(&self.label);
            words.finds(&[&Searchable::of(&[self.details.name.as_str(), label.as_str(), email.as_str()])])
        }
    }
}
