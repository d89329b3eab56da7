//! Describes a list that was read, for a preview.

use std::collections::{HashMap, HashSet};

use voting_api::codes::Code;
use voting_api::{CellValue, ListFinding, ListProblem, ListReading, ListRow, ListSheet, ReadColumn, RowWindow, ValueCount};
use voting_gateway_base::problem::Problem;

use super::ParsedList;
use super::choices::keys;
use super::grid::Record;
use super::status::count_values;
use crate::issue::{Issue, Place};
use crate::search::{Search, Searchable};

/// Maximum number of line errors in a preview.
const MAX_REPORTED_ISSUES: usize = 1_000;
/// Maximum number of rows in a preview.
const MAX_WINDOW_ROWS: u64 = 1_000;

impl ParsedList {
    /// Describes the list, with the rows in `window`.
    pub fn reading(&self, window: Option<&RowWindow>) -> Result<ListReading, Problem> {
        let of_rows = self.issues.iter().filter(|issue| issue.kind.is_about_row());
        let issues: HashMap<Place, &Issue> =
            of_rows.map(|issue| (Place { sheet: issue.sheet.clone(), line: issue.line }, issue)).collect();
        let warnings = self.findings.iter().filter(|finding| finding.kind.is_warning());
        let doubtful: HashSet<usize> = warnings.clone().flat_map(|finding| finding.rows.iter().copied()).collect();
        let has_issue = |row: &Record<'_>| issues.contains_key(&row.place());
        // Problems come first, since they stop the import.
        let doubts = self.grid.rows().filter(|row| doubtful.contains(&row.at) && !has_issue(row));
        let attention: Vec<Record<'_>> = self.grid.rows().filter(has_issue).chain(doubts).collect();
        let (found, rows) = window.map(|window| self.window(window, &attention)).transpose()?.unwrap_or_default();
        let rows = rows.iter().zip(keys(&self.grid, &rows)).map(|(row, key)| ListRow {
            sheet: row.place().sheet.map(|sheet| sheet.to_string()),
            line: row.source.line(),
            cells: row.columns().map(|(_, cell)| cell.to_owned()).collect(),
            originals: originals(*row),
            key,
            left_out: self.left_out[row.at].map(|reason| reason.code().to_owned()),
            problem: issues.get(&row.place()).map(|issue| ListProblem::from(*issue)),
            doubts: (warnings.clone().filter(|finding| finding.rows.binary_search(&row.at).is_ok()))
                .map(|finding| finding.kind.code().to_owned())
                .collect(),
        });
        let columns = self.grid.columns.iter().enumerate().map(|(at, column)| ReadColumn {
            name: column.name.clone(),
            heading: column.heading.clone(),
            field: column.field.map_or("-", |field| field.name()).to_owned(),
            samples: column.samples.clone(),
            values: self.values(at, window.is_some()).unwrap_or_default(),
        });
        Ok(ListReading {
            sheets: self.sheets(),
            columns: columns.collect(),
            total: self.grid.len() as u64,
            left_out: self.left_out.iter().flatten().count() as u64,
            attention: attention.len() as u64,
            problems: self.issues.len() as u64,
            errors: self.issues.iter().take(MAX_REPORTED_ISSUES).map(ListProblem::from).collect(),
            findings: self.findings().collect(),
            found,
            rows: rows.collect(),
            choices: self.choices.clone(),
        })
    }

    /// What to know before importing the list, the warnings first.
    pub fn findings(&self) -> impl Iterator<Item = ListFinding> {
        self.findings.iter().map(ListFinding::from)
    }

    /// Returns the number of rows that fit the window's conditions, and those within it.
    fn window<'a>(&'a self, window: &RowWindow, attention: &[Record<'a>]) -> Result<(u64, Vec<Record<'a>>), Problem> {
        let mut rows: Vec<Record<'a>> = match window.show.as_deref() {
            None | Some("all") => self.grid.rows().collect(),
            Some("attention") => attention.to_vec(),
            Some("left_out") => self.grid.rows().filter(|row| self.left_out[row.at].is_some()).collect(),
            Some(_) => return Err(Problem::new(Code::InvalidRequest, "`show` must be `all`, `attention` or `left_out`")),
        };
        let search = Search::of(window.search.as_deref().unwrap_or_default());
        if !search.is_empty() {
            rows.retain(|row| search.finds(&[&Searchable::of(&row.filled().collect::<Vec<_>>())]));
        }
        let offset = usize::try_from(window.offset.unwrap_or(0)).unwrap_or(usize::MAX);
        let limit = window.limit.map_or(MAX_WINDOW_ROWS, |limit| limit.min(MAX_WINDOW_ROWS)) as usize;
        Ok((rows.len() as u64, rows.into_iter().skip(offset).take(limit).collect()))
    }

    fn sheets(&self) -> Vec<ListSheet> {
        let sheets = self.grid.sheets.iter().enumerate().filter(|(_, sheet)| !sheet.sheet.name.is_empty());
        let sheets = sheets.map(|(at, sheet)| ListSheet {
            name: sheet.sheet.name.clone(),
            rows: sheet.body().len() as u64,
            is_read: self.grid.parts.iter().any(|part| part.sheet == at),
            is_hidden: sheet.sheet.is_hidden,
        });
        sheets.collect()
    }

    /// The values of a status column, which always come with the question about them. Those of others only if `wants_all`.
    fn values(&self, column: usize, wants_all: bool) -> Option<Vec<ValueCount>> {
        if let Some(status) = self.statuses.iter().find(|status| status.column == column) {
            return Some(status.values.iter().map(|(_, count)| count.clone()).collect());
        }
        let people = self.grid.rows().filter(|row| !self.left_out[row.at].is_some_and(|reason| reason.is_stray()));
        if wants_all { count_values(people, column) } else { None }
    }
}

fn originals(row: Record<'_>) -> Vec<CellValue> {
    let corrected = row.columns().enumerate().filter(|(at, (_, cell))| *cell != row.original(*at));
    corrected.map(|(at, (column, _))| CellValue { column: column.name.clone(), value: row.original(at).to_owned() }).collect()
}
