//! Names the rows, columns and sheets of a list that an import does not use.

use std::collections::HashSet;

use voting_api::full::Fields;
use voting_api::{Ignored, IgnoredColumn, IgnoredRow};
use voting_core::formats::table::Row;

use super::findings::caption;
use super::grid::{Column, clipped};
use super::guess::{guess, is_short_number};
use super::layout::MAX_COLUMNS;
use super::parsed::ParsedList;
use super::rows::one_line;
use super::serial::counts_rows;
use crate::ListedVoter;
use crate::issue::Place;

/// The most rows, columns or sheets that are named. More would not be read.
const MAX_NAMED: usize = 1_000;
/// The cells by which a title is quoted.
const QUOTED_CELLS: usize = 3;

/// A stable code, and its meaning in words.
type Reason = (&'static str, &'static str);

const ABOVE_HEADINGS: Reason = ("above_headings", "it is above the headings");
const UNKNOWN_HEADINGS: Reason = ("headings", "it is taken for the headings");
const ALREADY_ON_ROLL: Reason = ("already_on_roll", "this voter is already on the roll");
const UNRECOGNISED: Reason = ("unrecognised", "it is not recognised as a detail of a voter");
const OVERRULED: Reason = ("overruled", "its cells do not fit its heading, or another column is read instead");
const ROW_NUMBERS: Reason = ("row_numbers", "it seems only to number the rows");
const SKIPPED: Reason = ("skipped", "it was skipped on request");
const FILTER: Reason = ("filter", "it only selects rows");
const GROUPS: Reason = ("groups", "only the member list keeps groups, and only those of its group columns");
const BEYOND_LIMIT: Reason = ("beyond_limit", "it is too far to the right");

/// Collects what is ignored.
struct Report {
    ignored: Ignored,
    /// For each row of a text whose cells have line breaks: its line, and the number of all such breaks up to its end.
    breaks: Vec<(u64, u64)>,
}

impl ParsedList {
    /// Returns what an import into a roll does not use, if anything.
    pub fn ignored(&self) -> Option<Ignored> {
        self.report(&[]).done()
    }

    /// Like [`Self::ignored`], for the member list, which makes groups of the columns with these headings.
    pub fn ignored_beside(&self, groups: &[String]) -> Option<Ignored> {
        self.report(groups).done()
    }

    /// Like [`Self::ignored`], for a request that adds the voters with these labels, and leaves the others as they are. Their
    /// groups come from the columns with the headings `groups`.
    pub fn ignored_when_adding(&self, added: &HashSet<&str>, groups: &[String]) -> Option<Ignored> {
        let mut report = self.report(groups);
        for voter in self.list.voters.iter().filter(|voter| !added.contains(voter.label.as_str())) {
            let ListedVoter { label, name, .. } = voter;
            report.row(&voter.place(), ALREADY_ON_ROLL, || clipped(name.as_deref().unwrap_or(label)));
        }
        report.done()
    }

    fn report(&self, groups: &[String]) -> Report {
        let mut report = Report { ignored: Ignored::default(), breaks: self.line_breaks() };
        self.report_rows(&mut report);
        self.report_columns(&mut report, groups);
        let unread = self.grid.sheets.iter().enumerate().filter(|(at, _)| self.grid.parts.iter().all(|part| part.sheet != *at));
        let unread = unread.map(|(_, sheet)| &sheet.sheet).filter(|sheet| sheet.table.row(0).is_some() || sheet.error.is_some());
        report.ignored.sheets = unread.take(MAX_NAMED).map(|sheet| clipped(&sheet.name)).collect();
        report
    }

    fn report_rows(&self, report: &mut Report) {
        for (part, sheet) in self.grid.parts.iter().zip(self.grid.read_sheets()) {
            for row in sheet.title() {
                report.row(&Place { sheet: part.name.clone(), line: row.line() }, ABOVE_HEADINGS, || quoted(&row));
            }
            if let Some(row) = sheet.unknown_head() {
                report.row(&Place { sheet: part.name.clone(), line: row.line() }, UNKNOWN_HEADINGS, || quoted(&row));
            }
            for row in self.grid.rows_of(part) {
                if let Some(reason) = self.left_out[row.at] {
                    report.row(&row.place(), (reason.code(), reason.message()), || caption(row));
                }
            }
        }
    }

    fn report_columns(&self, report: &mut Report, groups: &[String]) {
        let key = |name: &str| one_line(name).to_lowercase();
        let kept: HashSet<String> = groups.iter().map(|name| key(name)).collect();
        for name in self.typed.iter().flat_map(|typed| &typed.columns).filter(|name| !kept.contains(&key(name))) {
            report.column(clipped(name), GROUPS);
        }
        for (at, column) in self.grid.columns.iter().enumerate().filter(|(_, column)| column.field.is_none()) {
            let is_empty = column.heading.is_empty() && self.grid.rows().all(|row| row.cell(at).is_empty());
            if !is_empty && !kept.contains(&key(&column.name)) {
                report.column(column.name.clone(), self.reason_to_ignore(at, column));
            }
        }
        let width = self.grid.read_sheets().map(|sheet| sheet.sheet.table.width()).max().unwrap_or(0);
        for at in MAX_COLUMNS..width {
            report.column((at + 1).to_string(), BEYOND_LIMIT);
        }
    }

    fn reason_to_ignore(&self, at: usize, column: &Column) -> Reason {
        let is_short = is_short_number(&column.heading);
        if column.is_chosen {
            SKIPPED
        } else if self.filtered.contains(&at) {
            FILTER
        } else if is_short && counts_rows(self.grid.rows().map(|row| row.cell(at))) {
            ROW_NUMBERS
        } else if is_short || guess(&column.heading).is_some() {
            OVERRULED
        } else {
            UNRECOGNISED
        }
    }

    /// A postal address may take several lines of a text, but a spreadsheet shows it in one row.
    fn line_breaks(&self) -> Vec<(u64, u64)> {
        let texts = self.grid.read_sheets().map(|sheet| &sheet.sheet.table).filter(|table| table.is_text());
        let (mut breaks, mut all) = (Vec::new(), 0);
        for row in texts.flat_map(|table| table.rows()) {
            let own: usize = row.cells().map(|cell| cell.matches('\n').count()).sum();
            if own > 0 {
                all += own as u64;
                breaks.push((row.line(), all));
            }
        }
        breaks
    }
}

/// Quotes a row that is not read as a voter.
pub(super) fn quoted(row: &Row<'_>) -> String {
    let cells: Vec<_> = row.cells().filter(|cell| !cell.is_empty()).take(QUOTED_CELLS).collect();
    clipped(&cells.join(" "))
}

impl Report {
    fn row(&mut self, place: &Place, (code, message): Reason, text: impl FnOnce() -> String) {
        self.ignored.row_count += 1;
        if self.ignored.rows.len() < MAX_NAMED {
            let above = &self.breaks[..self.breaks.partition_point(|(line, _)| *line < place.line)];
            let row = Fields::<IgnoredRow> {
                sheet: place.sheet.as_deref().map(clipped),
                row: place.line.saturating_sub(above.last().map_or(0, |(_, all)| *all)),
                reason: code.to_owned(),
                message: message.to_owned(),
                text: one_line(&text()),
            };
            self.ignored.rows.push(row.build());
        }
    }

    fn column(&mut self, name: String, (code, message): Reason) {
        self.ignored.column_count += 1;
        if self.ignored.columns.len() < MAX_NAMED {
            let column = Fields::<IgnoredColumn> { name, reason: code.to_owned(), message: message.to_owned() };
            self.ignored.columns.push(column.build());
        }
    }

    fn done(self) -> Option<Ignored> {
        Some(self.ignored).filter(|ignored| *ignored != Ignored::default())
    }
}
