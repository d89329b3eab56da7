//! The outcome of reading a list.

use voting_api::ListChoices;

use super::Collector;
use super::findings::Finding;
use super::grid::{Column, Grid};
use super::rows::LeftOut;
use super::status::Status;
use crate::List;
use crate::issue::Issue;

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

    /// Adds issues that showed later, such as in a comparison with a roll.
    pub fn add_issues(&mut self, issues: impl IntoIterator<Item = Issue>) {
        self.issues.extend(issues);
        let names: Vec<&str> = self.grid.read_sheets().map(|sheet| sheet.sheet.name.as_str()).collect();
        self.issues.sort_by_cached_key(|issue| (names.iter().position(|name| Some(*name) == issue.sheet.as_deref()), issue.line));
    }
}
