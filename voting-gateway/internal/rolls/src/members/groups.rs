//! Groups: the members who share a value in a column.
//!
//! Outside one version of the list, a group is known by its [`MemberGroup`], which survives imports. Inside, it is a [`GroupId`].

use std::collections::{BTreeMap, BTreeSet, HashMap};

use serde::{Deserialize, Serialize};
use voting_api::codes::Code;
use voting_api::{GroupColumn, GroupSize, MemberGroup};
use voting_gateway_base::problem::Problem;
use voting_gateway_lists::columns::{folded, one_line};

use crate::roll::{Selection, group_key};

/// With the next two limits, all groups fit one value of the store.
const MAX_COLUMNS: usize = 8;
/// Groups of one column. A column with more is one of names or dates.
const MAX_GROUPS: usize = 500;
/// Longest heading or value, in bytes.
const MAX_NAME_BYTES: usize = 100;
/// Groups of one column that one member is in. It bounds the size of a member's record.
const MAX_GROUPS_PER_CELL: usize = 50;
/// They separate the values of a member who is in several groups. A comma does not, because names have commas.
const SEPARATORS: [char; 2] = [';', '\n'];
/// Names that an error offers in place of an unknown one.
const MAX_OFFERED: usize = 20;

/// A group's place in [`Groups`]: that of its column, and that of its value.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct GroupId(usize, usize);

/// The groups of one version of the list.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct Groups(Vec<Column>);

#[derive(Debug, Clone, Serialize, Deserialize)]
struct Column {
    name: String,
    /// Each value as it was first written, with its number of members.
    values: Vec<(String, u64)>,
}

/// Collects the groups of a list while it is read.
pub(super) struct GroupsBuilder {
    groups: Groups,
    /// Each column's values, by [`group_key`].
    places: Vec<HashMap<String, usize>>,
}

impl Groups {
    pub(super) fn column_names(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(|column| column.name.as_str())
    }

    /// Returns the place of the column with this heading.
    pub(super) fn column(&self, name: &str) -> Option<usize> {
        let key = group_key(name);
        self.column_names().position(|known| group_key(known) == key)
    }

    /// Returns the values in one column among `ids`.
    pub(super) fn values<'a>(&'a self, column: usize, ids: &'a [GroupId]) -> impl Iterator<Item = &'a str> {
        ids.iter().filter(move |id| id.0 == column).filter_map(|id| Some(self.0.get(id.0)?.values.get(id.1)?.0.as_str()))
    }

    /// Returns the lasting names of `ids`.
    pub(super) fn named(&self, ids: &[GroupId]) -> Vec<MemberGroup> {
        let columns = self.column_names().enumerate();
        columns.flat_map(|(at, name)| self.values(at, ids).map(move |value| MemberGroup::new(name, value))).collect()
    }

    /// Finds groups by name. An unknown one is an error, because a misspelt group would leave its members without a vote.
    pub(super) fn select(&self, wanted: &[MemberGroup]) -> Result<Selection<usize, GroupId>, Problem> {
        let mut selection = Selection::everybody();
        for MemberGroup { column, value } in wanted {
            let found = self.column(column).and_then(|at| Some((at, self.0.get(at)?)));
            let (at, Column { name, values }) =
                found.ok_or_else(|| unknown("the list", "group column", column, self.column_names()))?;
            let key = group_key(value);
            let values = values.iter().map(|(value, _)| value.as_str());
            let place = values.clone().position(|known| group_key(known) == key);
            let place = place.ok_or_else(|| unknown(&format!("the column `{name}`"), "group", value, values))?;
            selection.choose(at, GroupId(at, place));
        }
        Ok(selection)
    }

    /// Returns these groups with all of `wanted`, the ids of a member who is in those, and the ids that every other member gains
    /// by having no value in a new column. The numbers of members are wrong until they are [recounted](Self::recount).
    pub(super) fn extended(&self, wanted: &[MemberGroup]) -> Result<(Self, Vec<GroupId>, Vec<GroupId>), Problem> {
        let mut headings: Vec<_> = self.column_names().map(str::to_owned).collect();
        for MemberGroup { column, value } in wanted {
            let is_known = |heading: &String| group_key(heading) == group_key(column);
            if headings.len() <= MAX_COLUMNS && !one_line(value).is_empty() && !headings.iter().any(is_known) {
                headings.push(column.clone());
            }
        }
        let mut builder = GroupsBuilder::new(&headings)?;
        for (at, (column, places)) in builder.groups.0.iter_mut().zip(&mut builder.places).enumerate() {
            column.values = self.0.get(at).map_or_else(|| vec![(String::new(), 0)], |known| known.values.clone());
            places.extend(column.values.iter().map(|(value, _)| value.to_lowercase()).zip(0..));
        }
        let cell = |heading: &String| {
            let own = wanted.iter().filter(|group| group_key(&group.column) == group_key(heading));
            own.map(|group| group.value.as_str()).collect::<Vec<_>>().join(";")
        };
        let cells: Vec<String> = headings.iter().map(cell).collect();
        let own = builder.add(None, cells.iter().map(String::as_str))?;
        Ok((builder.done(), own, (self.0.len()..headings.len()).map(|at| GroupId(at, 0)).collect()))
    }

    /// Keeps only the groups that `ids` name, each with that many members. Returns the new ids of those that have moved up.
    pub(super) fn recount(&mut self, ids: impl Iterator<Item = GroupId>) -> BTreeMap<GroupId, GroupId> {
        for (_, members) in self.0.iter_mut().flat_map(|column| &mut column.values) {
            *members = 0;
        }
        for id in ids {
            self.0[id.0].values[id.1].1 += 1;
        }
        let mut moved = BTreeMap::new();
        for (at, column) in self.0.iter_mut().enumerate() {
            let kept = (0..column.values.len()).filter(|place| column.values[*place].1 > 0);
            for (new, old) in kept.enumerate() {
                if new != old {
                    moved.insert(GroupId(at, old), GroupId(at, new));
                }
            }
            column.values.retain(|(_, members)| *members > 0);
        }
        moved
    }

    /// Whether both have the same columns and values, spelled alike, in whatever order.
    pub(super) fn is_like(&self, other: &Self) -> bool {
        self.spellings() == other.spellings()
    }

    fn spellings(&self) -> BTreeMap<&str, BTreeSet<&str>> {
        let mut columns = BTreeMap::new();
        for Column { name, values } in &self.0 {
            columns.insert(name.as_str(), values.iter().map(|(value, _)| value.as_str()).collect());
        }
        columns
    }

    /// Describes all groups.
    pub(super) fn model(&self) -> Vec<GroupColumn> {
        let column = |Column { name, values }: &Column| {
            let mut groups: Vec<_> = values.iter().cloned().map(|(value, members)| GroupSize { value, members }).collect();
            groups.sort_by_cached_key(|group| (group.value.is_empty(), folded(&group.value)));
            GroupColumn { name: name.clone(), groups }
        };
        self.0.iter().map(column).collect()
    }
}

impl GroupsBuilder {
    pub(super) fn new(headings: &[String]) -> Result<Self, Problem> {
        if headings.len() > MAX_COLUMNS {
            return Err(unusable(
                "refusal-group-columns",
                &[("most", &MAX_COLUMNS.to_string()), ("count", &headings.len().to_string())],
            ));
        }
        let column = |heading: &String| match one_line(heading) {
            name if is_name(&name) && !name.is_empty() && !name.contains('=') => Ok(Column { name, values: Vec::new() }),
            name => Err(unusable("refusal-group-heading", &[("name", &format!("{name:.80}"))])),
        };
        let columns = headings.iter().map(column).collect::<Result<_, _>>()?;
        Ok(Self { groups: Groups(columns), places: vec![HashMap::new(); headings.len()] })
    }

    /// Counts a member who has these cells, one for each column, in this line of a file. Returns the member's groups.
    pub(super) fn add<'a>(&mut self, line: Option<u64>, cells: impl IntoIterator<Item = &'a str>) -> Result<Vec<GroupId>, Problem> {
        let mut ids = Vec::with_capacity(self.places.len());
        for (at, ((column, places), cell)) in self.groups.0.iter_mut().zip(&mut self.places).zip(cells).enumerate() {
            let values = cell.split(SEPARATORS).map(one_line).filter(|value| !value.is_empty());
            let mut values: Vec<_> = values.take(MAX_GROUPS_PER_CELL + 1).collect();
            if values.len() > MAX_GROUPS_PER_CELL || !values.iter().all(|value| is_name(value)) {
                return Err(match line {
                    Some(line) => unusable("refusal-group-value-in-line", &[("name", &column.name), ("line", &line.to_string())]),
                    None => unusable("refusal-group-value", &[("name", &column.name)]),
                });
            }
            if values.is_empty() {
                values.push(String::new());
            }
            for value in values {
                let place = *places.entry(value.to_lowercase()).or_insert_with(|| {
                    column.values.push((value, 0));
                    column.values.len() - 1
                });
                if !ids.contains(&GroupId(at, place)) {
                    ids.push(GroupId(at, place));
                    column.values[place].1 += 1;
                }
            }
            if column.values.len() > MAX_GROUPS {
                return Err(unusable("refusal-group-values", &[("name", &column.name), ("most", &MAX_GROUPS.to_string())]));
            }
        }
        Ok(ids)
    }

    pub(super) fn done(self) -> Groups {
        self.groups
    }
}

fn is_name(text: &str) -> bool {
    text.len() <= MAX_NAME_BYTES && !text.contains(char::is_control)
}

fn unusable(id: &str, values: &[(&str, &str)]) -> Problem {
    Problem::worded(Code::InvalidGroups, id, values)
}

/// Returns the problem for a name that `owner` does not have.
pub(super) fn unknown<'a>(owner: &str, kind: &str, name: &str, known: impl Iterator<Item = &'a str>) -> Problem {
    let known: Vec<_> = known.filter(|name| !name.is_empty()).take(MAX_OFFERED).map(|name| format!("`{name:.80}`")).collect();
    let known = if known.is_empty() { "none".to_owned() } else { known.join(", ") };
    Problem::new(Code::UnknownGroup, format!("{owner} has no {kind} `{name:.80}`; it has {known}"))
}

#[cfg(test)]
mod tests {
    use voting_core::seams::store::MAX_VALUE_BYTES;

    use super::*;

    fn builder(headings: &[&str]) -> GroupsBuilder {
        GroupsBuilder::new(&headings.iter().map(|heading| (*heading).to_owned()).collect::<Vec<_>>()).unwrap()
    }

    #[test]
    fn a_selection_widens_within_a_column_and_narrows_across_columns() {
        let mut builder = builder(&["Section", "Status"]);
        let rows =
            [["Rowing", "active"], [" rowing ", "passive"], ["Tennis; ROWING;rowing", "Active"], ["Chess, Go", "active"], ["", ""]];
        let members = rows.map(|cells| builder.add(Some(1), cells).unwrap());
        let groups = builder.done();
        let selected = |names: &[&str]| {
            let selection = groups.select(&names.iter().map(|name| name.parse().unwrap()).collect::<Vec<_>>())?;
            Ok::<Vec<_>, Problem>((0..members.len()).filter(|at| selection.has(&members[*at])).collect())
        };
        assert_eq!(selected(&[]).unwrap(), [0, 1, 2, 3, 4]);
        assert_eq!(selected(&["section=ROWING"]).unwrap(), [0, 1, 2]);
        assert_eq!(selected(&["Section=Tennis", "Section=Chess, Go"]).unwrap(), [2, 3]);
        assert_eq!(selected(&["Section=Rowing", "Status=active"]).unwrap(), [0, 2]);
        assert_eq!(selected(&["Section="]).unwrap(), [4]);
        for wrong in ["Section=Rowin", "Team=Rowing"] {
            assert!(selected(&[wrong]).unwrap_err().is(Code::UnknownGroup));
        }
        let sections = groups.model().remove(0).groups;
        let sizes: Vec<_> = sections.iter().map(|group| (group.value.as_str(), group.members)).collect();
        assert_eq!(sizes, [("Chess, Go", 1), ("Rowing", 3), ("Tennis", 1), ("", 1)]);
    }

    #[test]
    fn the_largest_groups_fit_the_store_and_more_are_refused() {
        let mut builder = builder(&["A", "B", "C", "D", "E", "F", "G", "H"]);
        let value = |number: usize| format!("{number:\"<MAX_NAME_BYTES$}");
        for number in 0..MAX_GROUPS {
            builder.add(Some(1), [value(number).as_str(); MAX_COLUMNS]).unwrap();
        }
        assert!(serde_json::to_vec(&builder.groups).unwrap().len() < MAX_VALUE_BYTES * 9 / 10);
        for cell in [value(MAX_GROUPS), value(0) + "x", "0;".repeat(MAX_GROUPS_PER_CELL + 1)] {
            assert!(builder.add(Some(1), [cell.as_str()]).unwrap_err().is(Code::InvalidGroups));
        }
    }

    #[test]
    fn a_column_that_cannot_make_groups_is_named_in_german_too() {
        let problem = GroupsBuilder::new(&["a=b".to_owned()]).map(drop).unwrap_err();
        assert_eq!(problem.detail(), "`a=b` cannot make groups: give the column a short heading without `=`");
        assert!(problem.sentences()["de"].starts_with("Aus „a=b“ lassen sich keine Gruppen bilden."));
    }
}
