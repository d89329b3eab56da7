//! An audience as its organiser describes it, and the record that holds an election's audiences.
//!
//! The ledger has only their names. Groups and people stay here, because they are private.

use std::collections::{BTreeSet, HashMap};

use async_trait::async_trait;
use serde::{Deserialize, Serialize};
use voting_api::{GroupColumn, MemberGroup, NewAudience};
use voting_core::election::{MAX_AUDIENCES, Phase};
use voting_core::ids::ElectionId;
use voting_core::seams::store::MAX_VALUE_BYTES;
use voting_core::seams::{Condition, Store, StoreError, StoreKey};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::{RecordKind, Stored, to_json};
use voting_gateway_lists::columns::one_line;

use super::selection::group_key;
use super::typed_label;
use super::voter::is_default;

/// People whom one audience leaves out by name. For more, the member list needs a group.
const MAX_EXCEPTED: usize = 1_000;
/// The size of an election's audiences. A record holds up to three versions of them.
const MAX_BYTES: usize = MAX_VALUE_BYTES / 4;

/// The groups of the organisation's members.
#[async_trait]
pub trait MemberGroups: Send + Sync {
    /// Returns the labels of the members in these groups. An unknown group is an error.
    async fn labels(&self, groups: Vec<MemberGroup>) -> Result<Vec<String>, Problem>;

    /// Returns what the member list says about the people who have or had these labels.
    async fn groups_of(&self, labels: Vec<String>) -> Result<ListedGroups, Problem>;
}

/// The groups of the member list, and those of some of its members.
#[derive(Debug, Default)]
pub struct ListedGroups {
    pub columns: Vec<GroupColumn>,
    /// By the label that was asked for. A member without a value in a column is in the group of the empty one.
    pub members: HashMap<String, Vec<MemberGroup>>,
}

/// Who may answer some questions of an election.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Audience {
    /// It identifies the audience in its election.
    pub name: String,
    /// Whether the name was made from the groups, and so should follow them.
    #[serde(default, skip_serializing_if = "is_default")]
    pub(super) has_derived_name: bool,
    pub groups: Vec<MemberGroup>,
    /// Labels.
    pub except: Vec<String>,
    /// If set, its voters are those of an earlier election's audience, whatever the member list says now.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) earlier: Option<(ElectionId, u8)>,
    /// Whether a meeting keeps it even if no vote on its agenda asks for it.
    #[serde(default, skip_serializing_if = "is_default")]
    pub is_declared: bool,
}

/// Collects the audiences of a request, in the order in which its contests first name them.
pub struct AudienceBuilder<'a> {
    /// Those of the draft that the request replaces.
    before: &'a [Audience],
    audiences: Vec<Audience>,
    /// Whether they are a meeting's, so that a name alone is enough to ask for one.
    is_shared: bool,
}

/// An election's record.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Record {
    /// The audiences of the draft. It is written before the draft is defined, so it also keeps those of the previous one.
    pub(super) drafted: Vec<Audience>,
    /// The audiences by which the voters were last assigned. A request that comes too late for the draft cannot change these.
    pub(super) applied: Vec<Audience>,
}

/// What an assignment tolerates.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Strictness {
    /// The roll may be incomplete.
    Draft,
    /// Everyone who is named must be on the roll, and every audience must be large enough.
    Publication,
}

impl Audience {
    /// Whether both have the same groups and exceptions, in any order and letter case.
    pub(super) fn selects_like(&self, other: &Self) -> bool {
        let groups =
            |of: &Self| of.groups.iter().map(|group| (group_key(&group.column), group_key(&group.value))).collect::<BTreeSet<_>>();
        groups(self) == groups(other) && BTreeSet::from_iter(&self.except) == BTreeSet::from_iter(&other.except)
    }

    /// Whether one of these requests asks for this audience by its name alone.
    pub fn is_named_in(&self, requests: &[NewAudience]) -> bool {
        let mut bare = requests.iter().filter(|new| new.groups.is_empty() && new.except.is_empty());
        bare.any(|new| new.name.as_deref().is_some_and(|name| one_line(name) == self.name))
    }

    /// Returns a group of the draft `election` of which only the name is known. Nobody is in it until it is chosen again.
    pub(super) const fn unchosen(name: String, election: ElectionId) -> Self {
        // An older gateway takes an audience without a rule for everybody, but finds nobody in one that cannot exist.
        let earlier = Some((election, u8::MAX));
        Self { name, has_derived_name: false, groups: Vec::new(), except: Vec::new(), earlier, is_declared: false }
    }

    /// Whether its organiser has yet to say who is in it. No request can make such an audience.
    pub fn is_unchosen(&self) -> bool {
        self.groups.is_empty() && self.except.is_empty()
    }

    /// Returns this audience for a later election, with the voters that it has as number `index` of `election`.
    pub(super) fn inherited(self, election: ElectionId, index: u8) -> Self {
        Self { earlier: Some((election, index)), has_derived_name: false, ..self }
    }

    /// Returns a name such as `Section: Rowing, Tennis; Status: active`.
    fn derived_name(&self) -> String {
        let groups = self.groups.iter().map(|group| MemberGroup::new(one_line(&group.column), one_line(&group.value)));
        NewAudience { name: None, groups: groups.collect(), except: self.except.clone() }.default_name()
    }
}

impl<'a> AudienceBuilder<'a> {
    pub const fn new(before: &'a [Audience]) -> Self {
        Self { before, audiences: Vec::new(), is_shared: false }
    }

    /// Begins with the audiences of a meeting, which keep their names and their order.
    pub const fn shared(audiences: Vec<Audience>) -> Self {
        Self { before: &[], audiences, is_shared: true }
    }

    /// Returns the index of a contest's audience, or `None` if it is everyone. An error says what is wrong with the request.
    pub fn add(&mut self, mut audience: NewAudience) -> Result<Option<u8>, String> {
        // A name that was read back must not stay on when its groups change.
        audience.name.take_if(|name| self.before.iter().any(|known| known.has_derived_name && known.name == one_line(name)));
        self.insert(audience)
    }

    /// Adds a group that a condition names, and so keeps its name. The name alone asks for one that the request has described
    /// already, or else for that of the earlier draft.
    pub fn add_group(&mut self, mut group: NewAudience) -> Result<(), String> {
        let name = group.name.as_deref().map(one_line).unwrap_or_default();
        if group.groups.is_empty() && group.except.is_empty() {
            if self.has_name(&name) {
                return Ok(());
            }
            let earlier = self.before.iter().find(|known| known.name == name && !known.is_unchosen());
            let earlier = earlier.ok_or("has no members yet: choose who is in it")?;
            (group.groups, group.except) = (earlier.groups.clone(), earlier.except.clone());
        }
        self.insert(group).map(drop)
    }

    fn insert(&mut self, NewAudience { name, groups, except }: NewAudience) -> Result<Option<u8>, String> {
        if except.len() > MAX_EXCEPTED {
            return Err(format!(
                "can leave out {MAX_EXCEPTED} people by name, not {}: use a group of the member list",
                except.len()
            ));
        }
        let mut seen = BTreeSet::new();
        let except = except.iter().map(|label| typed_label(label)).filter(|label| seen.insert(label.clone())).collect();
        let name = name.as_deref().map(one_line).filter(|name| !name.is_empty());
        let (has_derived_name, name) = (name.is_none(), name.unwrap_or_default());
        let mut new = Audience { has_derived_name, name, groups, except, earlier: None, is_declared: false };
        if new.groups.is_empty() && new.except.is_empty() {
            return if new.has_derived_name { Ok(None) } else { self.index_of(&new.name).map(Some) };
        }
        let shares = |known: &Audience| known.selects_like(&new) && (new.has_derived_name || known.name == new.name);
        if let Some(index) = self.audiences.iter().position(shares) {
            return Ok(Some(index as u8));
        }
        let awaited = (0_u8..).zip(&mut self.audiences).find(|(_, known)| known.is_unchosen() && known.name == new.name);
        if let Some((index, unchosen)) = awaited {
            *unchosen = Audience { is_declared: unchosen.is_declared, ..new };
            return Ok(Some(index));
        }
        if self.audiences.len() == MAX_AUDIENCES {
            return Err(format!("is one too many: an election can have {MAX_AUDIENCES} different groups"));
        }
        if !new.has_derived_name && self.has_name(&new.name) {
            return Err(format!("has other voters than an earlier one that is also named `{:.80}`", new.name));
        }
        new.earlier = self.before.iter().find(|known| known.selects_like(&new)).and_then(|known| known.earlier);
        self.audiences.push(new);
        Ok(Some(self.audiences.len() as u8 - 1))
    }

    /// Names the audiences that have no name yet, and returns them all.
    pub fn done(mut self) -> Vec<Audience> {
        for at in 0..self.audiences.len() {
            if self.audiences[at].name.is_empty() {
                let plain = self.audiences[at].derived_name();
                let mut names = std::iter::once(plain.clone()).chain((2..).map(|number: u32| format!("{plain} ({number})")));
                self.audiences[at].name = names.find(|name| !self.has_name(name)).unwrap_or_default();
            }
        }
        self.audiences
    }

    /// Finds the audience that a request gives only the name of.
    fn index_of(&self, name: &str) -> Result<u8, String> {
        if !self.is_shared {
            return Err("has a name, but neither groups nor exceptions".to_owned());
        }
        let found = (0..).zip(&self.audiences).find(|(_, known)| known.name == name);
        found.map(|(index, _)| index).ok_or_else(|| format!("is named `{name:.80}`, but {}", listed(&self.audiences)))
    }

    fn has_name(&self, name: &str) -> bool {
        self.audiences.iter().any(|known| known.name == name)
    }
}

impl Record {
    /// Returns an election's record, and the condition for replacing it.
    pub(super) async fn read(store: &dyn Store, election: ElectionId) -> Result<(Self, Condition), StoreError> {
        let (record, unchanged) = Stored::<Self>::at(store, key(election)?).read().await?;
        Ok((record.unwrap_or_default(), unchanged))
    }

    /// Stores the record. Returns false if another gateway has changed it since it was read.
    pub(super) async fn write(&self, store: &dyn Store, election: ElectionId, condition: Condition) -> Result<bool, StoreError> {
        Stored::at(store, key(election)?).write_if(condition, self).await
    }

    /// Returns the audiences that name nobody. One that leaves people out goes whole, because its groups alone would be more voters.
    pub(super) fn without_people(mut self) -> Self {
        let personal = self.drafted.iter().chain(&self.applied).filter(|audience| !audience.except.is_empty());
        let personal: BTreeSet<String> = personal.map(|audience| audience.name.clone()).collect();
        self.drafted.retain(|audience| !personal.contains(&audience.name));
        self.applied.retain(|audience| !personal.contains(&audience.name));
        self
    }

    /// Returns the audiences that the ledger names, in its order. Those that a restore or an erasure has lost are `None`.
    pub(super) fn of(&self, election: &ElectionState) -> Vec<Option<Audience>> {
        let known = if matches!(election.phase(), Phase::Draft | Phase::Ready) { &self.drafted } else { &self.applied };
        let named = |name: &String| known.iter().chain(&self.drafted).find(|audience| audience.name == *name).cloned();
        election.terms().audiences().iter().map(named).collect()
    }
}

/// Tells a chair which audiences their meeting has.
pub fn listed(audiences: &[Audience]) -> String {
    let names: Vec<_> = audiences.iter().map(|audience| format!("`{}`", audience.name)).collect();
    if names.is_empty() { "this meeting has no groups".to_owned() } else { format!("this meeting has only {}", names.join(", ")) }
}

/// Checks that audiences fit their record.
pub(super) fn check_size(audiences: &[Audience]) -> Result<(), Problem> {
    if to_json(&audiences)?.len() <= MAX_BYTES {
        return Ok(());
    }
    let detail = format!("the questions' groups name so many values and people that they exceed {MAX_BYTES} bytes");
    Err(Problem::invalid_at("contests", detail).translated("reason-audiences-too-large", &[]))
}

fn key(election: ElectionId) -> Result<StoreKey, StoreError> {
    RecordKind::Audiences.key(&[&election])
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn new(name: Option<&str>, groups: &[&str], except: &[&str]) -> NewAudience {
        NewAudience {
            name: name.map(str::to_owned),
            groups: groups.iter().map(|group| group.parse().unwrap()).collect(),
            except: except.iter().map(|label| (*label).to_owned()).collect(),
        }
    }

    fn built(before: &[Audience], requests: &[NewAudience]) -> (Vec<Option<u8>>, Vec<Audience>) {
        let mut builder = AudienceBuilder::new(before);
        (requests.iter().map(|request| builder.add(request.clone()).unwrap()).collect(), builder.done())
    }

    #[test]
    fn the_same_selection_is_one_audience_and_names_are_distinct_and_name_nobody() {
        let requests = [
            new(None, &["Section=Youth", "Section=Chess", "Paid="], &[]),
            new(None, &[], &[]),
            new(None, &["paid=", "section=CHESS", "Section=Youth"], &[]),
            new(None, &[], &["Ann@Example.org"]),
            new(None, &[], &["7"]),
            new(None, &[], &[" ann@example.org "]),
        ];
        let (indexes, audiences) = built(&[], &requests);
        assert_eq!(indexes, [Some(0), None, Some(0), Some(1), Some(2), Some(1)]);
        let names: Vec<_> = audiences.iter().map(|audience| audience.name.as_str()).collect();
        assert_eq!(names, ["Paid: none; Section: Youth, Chess", "All voters, with exceptions", "All voters, with exceptions (2)"]);
    }

    #[test]
    fn only_a_chosen_name_stays_when_the_groups_change() {
        let (_, before) = built(&[], &[new(None, &["Section=Youth"], &[]), new(Some("Rowers"), &["Section=Rowing"], &[])]);
        let (_, after) = built(&before, &[new(Some("Section: Youth"), &["Section=Chess"], &[]), new(Some("Rowers"), &[], &["7"])]);
        assert_eq!([&after[0].name, &after[1].name], ["Section: Chess", "Rowers"]);
    }

    #[test]
    fn an_erasure_keeps_only_the_rules_that_name_nobody() {
        let (_, applied) = built(&[], &[new(None, &["Section=Youth"], &[]), new(Some("Rowers"), &["Section=Rowing"], &["7"])]);
        let (_, drafted) = built(&[], &[new(Some("Rowers"), &["Section=Rowing"], &[])]);
        let kept = Record { drafted, applied: applied.clone() }.without_people();
        assert_eq!(kept, Record { drafted: Vec::new(), applied: applied[..1].to_vec() });
    }

    #[test]
    fn misleading_and_surplus_audiences_are_refused() {
        let mut builder = AudienceBuilder::new(&[]);
        assert!(builder.add(new(Some("Youth"), &[], &[])).is_err());
        builder.add(new(Some("Youth"), &["Section=Youth"], &[])).unwrap();
        assert!(builder.add(new(Some("Youth"), &["Section=Chess"], &[])).is_err());
        assert!(builder.add(new(None, &[], &["7"; MAX_EXCEPTED + 1])).is_err());
        let accepted = (0..40).filter(|number| builder.add(new(None, &[], &[&number.to_string()])).is_ok());
        assert_eq!(accepted.count(), MAX_AUDIENCES - 1);
    }
}
