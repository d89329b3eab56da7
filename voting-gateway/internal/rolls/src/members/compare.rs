//! Compares two versions of the member list.

use std::collections::{BTreeSet, HashMap};

use voting_api::codes::Code;
use voting_api::full::{Fields, MemberChanges};
use voting_api::{ChangedMember, ChangedMembers, FactCorrection};
use voting_gateway_base::problem::Problem;

use super::list::{Member, MemberList};
use crate::roll::{differences, group_key};

/// People who are named for each kind of change. More would not be read.
const MAX_NAMED: usize = 1_000;
/// So many may always leave at once, because a very small list changes by half all the time.
const MAX_UNCHECKED_LEAVERS: u64 = 10;

/// Returns who joins, changes and leaves if `new` replaces `old`, whose version is `replaces`.
pub(super) fn compare(old: &MemberList, new: &MemberList, replaces: String) -> MemberChanges {
    // A column that only one list has would make everybody count as changed.
    let columns = new.groups.column_names().enumerate();
    let shared: Vec<_> = columns.filter_map(|(now, name)| Some((name, old.groups.column(name)?, now))).collect();
    let mut unmatched: HashMap<&str, usize> = old.members.iter().map(|member| member.label.as_str()).zip(0..).collect();
    let [mut joined, mut changed, mut left, mut undone] = std::array::from_fn(|_| ChangedMembers::default());
    for member in &new.members {
        let mut labels = std::iter::once(&member.label).chain(&member.formerly);
        let Some(before) = labels.find_map(|label| unmatched.remove(label.as_str())).map(|at| &old.members[at]) else {
            note(&mut joined, member, Vec::new(), Vec::new());
            continue;
        };
        let moved = |&(name, then, now): &(&str, usize, usize)| {
            let (then, now) = (|| old.groups.values(then, &before.groups), || new.groups.values(now, &member.groups));
            let is_same = then().eq(now()) || then().map(group_key).collect::<BTreeSet<_>>() == now().map(group_key).collect();
            (!is_same).then(|| FactCorrection { fact: name.to_owned(), old: joined_values(then()), new: joined_values(now()) })
        };
        let (facts, groups) = (changed_facts(before, member), shared.iter().filter_map(moved).collect::<Vec<_>>());
        if !facts.is_empty() || !groups.is_empty() {
            if before.edited_at.is_some() {
                note(&mut undone, member, facts.clone(), groups.clone());
            }
            note(&mut changed, member, facts, groups);
        }
    }
    for at in unmatched.into_values().collect::<BTreeSet<_>>() {
        let member = &old.members[at];
        note(&mut left, member, Vec::new(), Vec::new());
        if member.edited_at.is_some() {
            note(&mut undone, member, Vec::new(), Vec::new());
        }
    }
    let changes = Fields::<MemberChanges> {
        replaces,
        total: new.members.len() as u64,
        columns: new.groups.model(),
        joined,
        changed,
        left,
        undone: Some(undone).filter(|undone| undone.count > 0),
        dropped_columns: old.groups.column_names().filter(|name| new.groups.column(name).is_none()).map(str::to_owned).collect(),
        ignored: None,
    };
    changes.build()
}

/// Whether storing `new` in place of `old` would make no difference. `changes` are those between them.
pub(super) fn is_same(old: &MemberList, new: &MemberList, changes: &MemberChanges) -> bool {
    [&changes.joined, &changes.changed, &changes.left].iter().all(|kind| kind.count == 0)
        && old.groups.is_like(&new.groups)
        && old.members.iter().all(|member| member.edited_at.is_none())
}

/// Refuses a list that lacks most of the members. Nobody looks at what a program sends, and its query may have gone wrong.
pub(super) fn check_leavers(changes: &MemberChanges) -> Result<(), Problem> {
    let (left, stayed) = (changes.left.count, changes.total.saturating_sub(changes.joined.count));
    if left <= stayed.max(MAX_UNCHECKED_LEAVERS) {
        return Ok(());
    }
    let detail = format!(
        "{left} of the {} members would leave, so the list stays as it is; if that is right, preview the import, and send the \
         preview's `replaces` as If-Match",
        left + stayed
    );
    Err(Problem::new(Code::TooManyLeave, detail))
}

fn changed_facts(before: &Member, after: &Member) -> Vec<FactCorrection> {
    if before.details == after.details && before.label == after.label {
        return Vec::new();
    }
    let number = (before.label != after.label).then(|| ("number", before.label.clone(), after.label.clone()));
    let facts = number.into_iter().chain(differences(&before.voter(), &after.voter()));
    facts.map(|(fact, old, new)| FactCorrection { fact: fact.to_owned(), old, new }).collect()
}

fn joined_values<'a>(values: impl Iterator<Item = &'a str>) -> String {
    values.collect::<Vec<_>>().join("; ")
}

fn note(kind: &mut ChangedMembers, member: &Member, facts: Vec<FactCorrection>, groups: Vec<FactCorrection>) {
    kind.count += 1;
    if kind.first.len() < MAX_NAMED {
        kind.first.push(ChangedMember { label: member.label.clone(), name: member.details.name.clone(), facts, groups });
    }
}
