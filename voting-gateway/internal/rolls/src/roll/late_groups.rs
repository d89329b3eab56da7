//! Finds the groups of late voters: on the member list, or else in their rows. Nothing can change them later, so it never guesses.

use std::collections::BTreeSet;

use voting_api::codes::Code;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_lists::columns::{ParsedList, one_line};

use super::Voter;
use super::assign::bit;
use super::audience::{Audience, ListedGroups};
use super::selection::{Selection, group_key};
use super::service::Rolls;

/// The cell of somebody who is in none of a column's groups. An empty one may only mean that nobody knew.
const NONE: &str = "-";
/// Groups that a refusal offers.
const MAX_OFFERED: usize = 20;

/// A column that decides who is in an audience.
struct Column {
    name: String,
    /// The values that the audiences or the member list have.
    values: BTreeSet<String>,
}

impl Rolls {
    /// Returns the headings of the columns from which an election's late voters get their groups.
    pub async fn group_columns(&self, election: &ElectionState) -> Result<Vec<String>, Problem> {
        let audiences: Vec<_> = self.stored_audiences(election).await?.into_iter().flatten().collect();
        Ok(columns(&audiences, &ListedGroups::default()).into_iter().map(|column| column.name).collect())
    }

    /// Assigns voters who are about to be added to a published election. `rows` is the list that they came in.
    pub(super) async fn assign_late_voters(
        &self,
        election: &ElectionState,
        voters: &mut [Voter],
        rows: Option<&ParsedList>,
    ) -> Result<(), Problem> {
        let audiences = self.audiences(election).await?;
        let listed = self.listed_groups(&audiences, voters).await?;
        let columns = columns(&audiences, &listed);
        let mut rests_on_list = false;
        for voter in voters {
            let mut own = Vec::new();
            for column in &columns {
                let in_row = rows.map(|rows| column.in_row(rows, &voter.label)).transpose()?.flatten();
                rests_on_list |= in_row.is_none();
                let values = column.values_of(&voter.label, in_row, &listed)?;
                own.extend(values.into_iter().map(|value| (group_key(&column.name), value)));
            }
            let selecting = audiences.iter().enumerate().filter(|(_, audience)| is_in(audience, &voter.label, &own));
            voter.audiences = selecting.map(|(index, _)| bit(index)).sum();
        }
        if rests_on_list {
            self.check_listed(audiences).await?;
        }
        Ok(())
    }
}

impl Column {
    /// Returns the values in a voter's row, or `None` if it has none in this column. A misspelt one would cost them a question.
    fn in_row(&self, rows: &ParsedList, label: &str) -> Result<Option<BTreeSet<String>>, Problem> {
        let place = rows.group_columns().iter().position(|name| group_key(name) == group_key(&self.name));
        let row = rows.list.voters.iter().position(|voter| voter.label == label);
        let Some((place, row)) = place.zip(row) else { return Ok(None) };
        let cell = rows.group_cells(row, &BTreeSet::from([place])).concat();
        if cell.trim() == NONE {
            return Ok(Some(BTreeSet::from([String::new()])));
        }
        let mut values = BTreeSet::new();
        for value in cell.split([';', '\n']).map(one_line).filter(|value| !value.is_empty()) {
            if !self.values.iter().any(|known| group_key(known) == group_key(&value)) {
                return Err(self.ask("refusal-no-such-group", label, &value));
            }
            values.insert(group_key(&value));
        }
        Ok(if values.is_empty() { None } else { Some(values) })
    }

    /// Returns a voter's values, from their row and from the member list.
    fn values_of(&self, label: &str, in_row: Option<BTreeSet<String>>, listed: &ListedGroups) -> Result<BTreeSet<String>, Problem> {
        let groups = listed.members.get(label).into_iter().flatten();
        let on_list: BTreeSet<_> =
            groups.filter(|group| group_key(&group.column) == group_key(&self.name)).map(|group| group_key(&group.value)).collect();
        let name = &self.name;
        match in_row {
            Some(values) if values == on_list || on_list.iter().all(String::is_empty) => Ok(values),
            Some(_) => Err(Problem::worded(Code::GroupNeeded, "refusal-groups-differ", &[("label", label), ("name", name)])),
            None if on_list.is_empty() => Err(self.ask("refusal-group-unlisted", label, "")),
            None => Ok(on_list),
        }
    }

    /// Asks for the group of the voter `label`, whose row has `value`.
    fn ask(&self, id: &str, label: &str, value: &str) -> Problem {
        let offered: Vec<_> = self.values.iter().take(MAX_OFFERED).map(|value| format!("`{value}`")).collect();
        Problem::worded_by(Code::GroupNeeded, id, |words| {
            let advice =
                words.say("refusal-give-group", &[("name", &self.name), ("none", NONE), ("groups", &words.list(&offered))]);
            [("label", label.to_owned()), ("value", format!("{value:.80}")), ("name", self.name.clone()), ("advice", advice)]
        })
    }
}

/// Returns the columns that these audiences look at, each once.
fn columns(audiences: &[Audience], listed: &ListedGroups) -> Vec<Column> {
    let mut columns: Vec<Column> = Vec::new();
    for group in audiences.iter().flat_map(|audience| &audience.groups) {
        if columns.iter().all(|column| group_key(&column.name) != group_key(&group.column)) {
            columns.push(Column { name: one_line(&group.column), values: BTreeSet::new() });
        }
    }
    for column in &mut columns {
        let name = group_key(&column.name);
        let on_list = listed.columns.iter().filter(|known| group_key(&known.name) == name).flat_map(|known| &known.groups);
        let chosen = audiences.iter().flat_map(|audience| &audience.groups).filter(|group| group_key(&group.column) == name);
        for value in on_list.map(|group| &group.value).chain(chosen.map(|group| &group.value)) {
            if !group_key(value).is_empty() && column.values.iter().all(|known| group_key(known) != group_key(value)) {
                column.values.insert(one_line(value));
            }
        }
    }
    columns
}

/// Whether somebody is in an audience. `own` has the column and the value of each of their groups, as [`group_key`] spells them.
fn is_in(audience: &Audience, label: &str, own: &[(String, String)]) -> bool {
    let mut selection = Selection::everybody();
    for group in &audience.groups {
        let column = group_key(&group.column);
        selection.choose(column.clone(), (column, group_key(&group.value)));
    }
    let is_excepted = audience.except.iter().any(|excepted| excepted == label);
    !audience.is_unchosen() && !is_excepted && selection.has(own)
}
