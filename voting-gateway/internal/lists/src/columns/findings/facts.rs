//! What findings are drawn from.

use voting_api::{ColumnChoice, ListChoices, RowMatch};
use voting_core::Timestamp;

use crate::ListedVoter;
use crate::columns::Field;
use crate::columns::choices::keys;
use crate::columns::grid::{Column, Grid, Record, clipped};
use crate::columns::rows::LeftOut;
use crate::columns::status::Status;
use crate::columns::words::has_letter;
use crate::issue::Issue;

/// The most rows that a remedy names one by one.
const MAX_REMEDY_ROWS: usize = 1_000;

/// A list that has been read.
pub(in crate::columns) struct Facts<'a> {
    pub(in crate::columns) grid: &'a Grid,
    pub(in crate::columns) left_out: &'a [Option<LeftOut>],
    pub(in crate::columns) voters: &'a [ListedVoter],
    /// The row of each voter.
    pub(in crate::columns) voter_rows: &'a [usize],
    /// The rows that were refused for giving the same voter again.
    pub(in crate::columns) repeats: &'a [usize],
    pub(in crate::columns) issues: &'a [Issue],
    /// Descriptions of the choices that match no row.
    pub(in crate::columns) unused: &'a [String],
    pub(in crate::columns) statuses: &'a [Status],
    pub(in crate::columns) now: Option<Timestamp>,
}

impl<'a> Facts<'a> {
    /// The rows that are read, valid or not.
    pub(super) fn taken(&self) -> impl Iterator<Item = Record<'a>> + Clone + use<'a> {
        let left_out = self.left_out;
        self.grid.rows().filter(move |row| left_out[row.at].is_none())
    }

    pub(super) fn left_out_as(&self, reason: LeftOut) -> Vec<Record<'a>> {
        self.grid.rows().filter(|row| self.left_out[row.at] == Some(reason)).collect()
    }

    /// Each voter with their row.
    pub(super) fn people(&self) -> impl Iterator<Item = (&'a ListedVoter, Record<'a>)> + Clone + use<'a> {
        let grid = self.grid;
        self.voters.iter().zip(self.voter_rows).filter_map(move |(voter, at)| Some((voter, grid.row(*at)?)))
    }

    /// The columns without a field.
    pub(super) fn unread(&self) -> impl Iterator<Item = (usize, &'a Column)> + use<'a> {
        self.grid.columns.iter().enumerate().filter(|(_, column)| column.field.is_none())
    }

    /// The cells of a column in the rows that are read, without the empty ones.
    pub(super) fn cells(&self, column: usize) -> impl Iterator<Item = &'a str> + Clone + use<'a> {
        self.taken().map(move |row| row.cell(column)).filter(|cell| !cell.is_empty())
    }

    /// Names rows for a remedy, unless they are too many.
    pub(super) fn keys(&self, rows: &[Record<'_>]) -> Option<Vec<RowMatch>> {
        (1..=MAX_REMEDY_ROWS).contains(&rows.len()).then(|| keys(self.grid, rows))
    }

    pub(super) fn skipping(&self, rows: &[Record<'_>]) -> Option<ListChoices> {
        self.keys(rows).map(|skip| ListChoices { skip, ..ListChoices::default() })
    }
}

/// The choice to read a column as `field`.
pub(super) fn reading_as(column: &Column, field: Option<Field>) -> Option<ListChoices> {
    let choice = ColumnChoice { column: column.name.clone(), field: field.map_or("-", Field::name).to_owned() };
    Some(ListChoices { columns: vec![choice], ..ListChoices::default() })
}

/// A few words by which a reader knows the row: the name, or else its first cells.
pub(in crate::columns) fn caption(row: Record<'_>) -> String {
    let name = row.name();
    clipped(&if has_letter(&name) { name } else { row.filled().take(3).collect::<Vec<_>>().join(" ") })
}
