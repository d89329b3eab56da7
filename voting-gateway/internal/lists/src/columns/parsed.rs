//! The outcome of reading a list.

use std::collections::BTreeSet;

use voting_api::ListChoices;
use voting_gateway_base::problem::Problem;

use super::Collector;
use super::findings::Finding;
use super::grid::{Column, Grid};
use super::rows::LeftOut;
use super::status::Status;
use crate::List;
use crate::issue::{Issue, refused_entries, refused_list};

/// The voters of a list, and all that was found on the way.
#[derive(Debug, Clone, Default)]
pub struct ParsedList {
    pub list: List,
    /// In the order of the list.
    pub issues: Vec<Issue>,
    pub(super) findings: Vec<Finding>,
    pub(super) grid: Grid,
    /// For each row of the grid, why it was left out.
    pub(super) left_out: Vec<Option<LeftOut>>,
    /// The row of each voter.
    pub(super) voter_rows: Vec<usize>,
    pub(super) statuses: Vec<Status>,
    /// The choices that fit the file.
    pub(super) choices: ListChoices,
    /// The columns that a filter looks at.
    pub(super) filtered: Vec<usize>,
    /// The groups, if the list came as typed members and so has no grid.
    pub(super) typed: Option<TypedGroups>,
}

/// The groups of typed members.
#[derive(Debug, Clone, Default)]
pub(super) struct TypedGroups {
    /// Each column as it was first written.
    pub(super) columns: Vec<String>,
    /// For each voter, the places of their columns with their values.
    pub(super) values: Vec<Vec<(usize, String)>>,
}

impl ParsedList {
    /// A list that came from no table.
    pub fn of(collector: Collector) -> Self {
        let (list, issues) = collector.done();
        Self { list, issues, ..Self::default() }
    }

    pub fn columns(&self) -> &[Column] {
        &self.grid.columns
    }

    /// The line of the headings, if there are any.
    pub fn headings(&self) -> Option<u64> {
        self.grid.read_sheets().next()?.head().map(|head| head.line())
    }

    /// Returns the name and the cell of every column, read or not, for the voter with this index in the list.
    pub fn cells(&self, voter: usize) -> impl Iterator<Item = (&str, &str)> {
        let row = self.voter_rows.get(voter).and_then(|at| self.grid.row(*at));
        row.into_iter().flat_map(|row| row.columns()).map(|(column, cell)| (column.name.as_str(), cell))
    }

    /// Whether it came as typed members.
    pub const fn is_typed(&self) -> bool {
        self.typed.is_some()
    }

    /// Returns the problem for its issues.
    pub fn refusal(&self) -> Problem {
        if self.is_typed() { refused_entries(&self.issues) } else { refused_list(&self.issues) }
    }

    /// Returns the names of the columns that could make groups: all of a file's, or those that typed members name.
    pub fn group_columns(&self) -> Vec<&str> {
        match &self.typed {
            Some(groups) => groups.columns.iter().map(String::as_str).collect(),
            None => self.grid.columns.iter().map(|column| column.name.as_str()).collect(),
        }
    }

    /// Returns a voter's cells at these places of [`Self::group_columns`]. Semicolons separate several values.
    pub fn group_cells(&self, voter: usize, places: &BTreeSet<usize>) -> Vec<String> {
        let Some(groups) = &self.typed else {
            let cells = self.cells(voter).enumerate().filter(|(at, _)| places.contains(at));
            return cells.map(|(_, (_, cell))| cell.to_owned()).collect();
        };
        let cell = |place: &usize| {
            let own = groups.values.get(voter).into_iter().flatten().filter(|(at, _)| at == place);
            own.map(|(_, value)| value.as_str()).collect::<Vec<_>>().join(";")
        };
        places.iter().map(cell).collect()
    }

    /// Adds issues that showed later, such as in a comparison with a roll.
    pub fn add_issues(&mut self, issues: impl IntoIterator<Item = Issue>) {
        self.issues.extend(issues);
        let names: Vec<&str> = self.grid.read_sheets().map(|sheet| sheet.sheet.name.as_str()).collect();
        self.issues.sort_by_cached_key(|issue| (names.iter().position(|name| Some(*name) == issue.sheet.as_deref()), issue.line));
    }
}
