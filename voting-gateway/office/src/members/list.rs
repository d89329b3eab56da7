//! One version of the member list, in memory.

use std::collections::{BTreeSet, HashMap};

use serde::{Deserialize, Serialize};
use voting_api::{MemberGroup, MemberItem};
use voting_core::Timestamp;

use super::groups::{GroupId, Groups, GroupsBuilder, key_of, unknown};
use crate::problem::Problem;
use crate::roll::columns::{ParsedList, Weight, display_address};
use crate::roll::search::{Search, Searchable, plain_spelling};
use crate::roll::{List, ListedVoter, Voter};

/// Former labels that are kept for one member. No roll that is still of use has an older one.
const MAX_FORMER_LABELS: usize = 5;

/// All members, sorted by name, and their groups.
#[derive(Debug, Default)]
pub(super) struct MemberList {
    pub(super) members: Vec<Member>,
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
    /// They are those of the current list, as far as the file has them.
    Remembered(Vec<String>),
}

impl MemberList {
    /// Makes a list of the voters in a file, with groups from the columns that have these headings.
    pub(super) fn of(parsed: &ParsedList, group_by: &GroupBy) -> Result<Self, Problem> {
        let names = || parsed.columns().iter().map(|column| column.name.as_str());
        let (GroupBy::Chosen(wanted) | GroupBy::Remembered(wanted)) = group_by;
        let mut places = BTreeSet::new();
        for heading in wanted {
            match (names().position(|name| key_of(name) == key_of(heading)), group_by) {
                (None, GroupBy::Chosen(_)) => return Err(unknown("the file", "column", heading, names())),
                (place, _) => places.extend(place),
            }
        }
        let headings: Vec<_> = names().enumerate().filter(|(at, _)| places.contains(at)).map(|(_, name)| name.to_owned()).collect();
        let (mut builder, mut listed) = (GroupsBuilder::new(&headings)?, Vec::with_capacity(parsed.list.voters.len()));
        for (index, voter) in parsed.list.voters.iter().enumerate() {
            let cells = parsed.cells(index).enumerate().filter(|(at, _)| places.contains(at)).map(|(_, (_, cell))| cell);
            listed.push((voter, builder.add(Some(voter.line), cells)?));
        }
        listed.sort_by_cached_key(|(voter, _)| sort_key(voter.name.as_deref().unwrap_or_default(), &voter.label));
        // Copying after sorting puts neighbours in the list side by side in memory, which every later pass gains from.
        let members = listed.iter().map(|(voter, groups)| Member::of(voter, groups)).collect();
        Ok(Self { members, groups: builder.done() })
    }

    /// Lets the members keep the labels that they had in `old`. A row with a former label is that member, unless the file has their
    /// present label too.
    pub(super) fn inherit(&mut self, old: &Self) {
        let renamed: Vec<_> = old.members.iter().filter(|member| !member.formerly.is_empty()).collect();
        if renamed.is_empty() {
            return;
        }
        let places: HashMap<String, usize> = self.members.iter().map(|member| member.label.clone()).zip(0..).collect();
        for before in renamed {
            let place = std::iter::once(&before.label).chain(&before.formerly).find_map(|label| places.get(label));
            if let Some(member) = place.and_then(|place| self.members.get_mut(*place)) {
                member.succeed(before);
                member.formerly.retain(|former| !places.contains_key(former));
            }
        }
    }

    /// Returns the members in these groups.
    pub(super) fn selected(&self, groups: &[MemberGroup]) -> Result<impl Iterator<Item = &Member>, Problem> {
        let selection = self.groups.select(groups)?;
        Ok(self.members.iter().filter(move |member| selection.has(&member.groups)))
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
