//! Reads voters from sheets, step by step.

use voting_api::ListChoices;
use voting_core::formats::table::{Sheet, TableError};

use super::choices::Chosen;
use super::findings::{self, Facts, is_about_former_members};
use super::grid::{Column, Grid, Record, Surveyed, samples};
use super::rows::{LeftOut, Outcome};
use super::strays::{self, Stray};
use super::weight::decimal_mark;
use super::{Collector, Field, ParseOptions, ParsedList};
use crate::issue::{Issue, Kind};

pub fn read(sheets: Vec<Sheet>, options: &ParseOptions) -> Result<ParsedList, TableError> {
    if let Some(parsed) = recipients(&sheets).filter(|_| options.columns.is_none()) {
        return Ok(parsed);
    }
    let choices = options.choices();
    let sheets: Vec<Surveyed> = sheets.into_iter().map(|sheet| Surveyed::new(sheet, options.columns.as_deref())).collect();
    let mut chosen = Chosen::new(choices);
    let wanted = Some(chosen.sheets(&sheets)).filter(|wanted| !wanted.is_empty()).unwrap_or_else(|| vec![main_sheet(&sheets)]);
    let mut grid = Grid::new(sheets, &wanted)?;
    chosen.apply(&mut grid, options);
    let mut issues = std::mem::take(&mut chosen.issues);
    issues.extend(check_columns(&grid));

    let strays = strays::find(&grid);
    let reason = |row: Record<'_>, passes: bool| reason_to_leave(row, strays.get(&row.at), passes, &chosen, choices);
    let mut left_out: Vec<_> = grid.rows().map(|row| reason(row, chosen.passes_filters_except(row, &[]))).collect();
    let people: Vec<Record<'_>> = grid.rows().filter(|row| reason(*row, true).is_none()).collect();
    let statuses = findings::status_columns(&grid, &people, &chosen);
    chosen.note_unused_values(&grid, &statuses.iter().map(|status| status.column).collect::<Vec<_>>());

    let (mut collector, mut voter_rows, mut repeats) = (Collector::with_capacity(grid.len()), Vec::new(), Vec::new());
    collector.decimal_mark = decimal_mark(grid.rows().filter(|row| left_out[row.at].is_none()).map(|row| row.get(Field::Weight)));
    let skips_repeats = choices.skip_repeats == Some(true);
    for row in grid.rows().filter(|row| issues.is_empty() && left_out[row.at].is_none()) {
        let is_total = strays.get(&row.at) == Some(&Stray::MisplacedTotal) && !chosen.taken.contains(&row.at);
        if is_total && !row.get(Field::Number).is_empty() {
            collector.refuse(Issue::at(&row.place(), Kind::Total, findings::caption(row)));
            continue;
        }
        match collector.row(row, skips_repeats) {
            Outcome::Voter => voter_rows.push(row.at),
            Outcome::Repeat => repeats.push(row.at),
            Outcome::Refused => {}
        }
    }
    if skips_repeats {
        repeats.drain(..).for_each(|at| left_out[at] = Some(LeftOut::Repeat));
    }
    let (list, found) = collector.done();
    issues.extend(found);

    let facts = Facts {
        grid: &grid,
        left_out: &left_out,
        voters: &list.voters,
        voter_rows: &voter_rows,
        repeats: &repeats,
        issues: &issues,
        unused: &chosen.unused,
        statuses: &statuses,
        now: options.now,
    };
    let findings = findings::gather(&facts);
    let filtered = (0..grid.columns.len()).filter(|at| chosen.filter_values(*at).next().is_some()).collect();
    Ok(ParsedList { list, issues, findings, grid, left_out, voter_rows, statuses, choices: chosen.fitting, filtered, typed: None })
}

/// Voters copied from a mail program, which has all recipients on one line.
fn recipients(sheets: &[Sheet]) -> Option<ParsedList> {
    let [Sheet { table, .. }] = sheets else { return None };
    let mut rows = table.rows();
    let line = rows.next().filter(|line| rows.len() == 0 && line.len() > 1 && line.cells().all(|cell| cell.contains('@')))?;
    let mut collector = Collector::default();
    line.cells().for_each(|cell| collector.voter(line.line(), cell.to_owned(), None, None));
    let mut parsed = ParsedList::of(collector);
    parsed.grid.columns.push(Column::unnamed(Field::Email, samples(line.cells())));
    Some(parsed)
}

/// The first visible sheet with voters, or else the first of all.
fn main_sheet(sheets: &[Surveyed]) -> usize {
    let is_list = |sheet: &Surveyed| !sheet.sheet.is_hidden && sheet.is_list();
    let current = sheets.iter().position(|sheet| is_list(sheet) && !is_about_former_members(&sheet.sheet.name));
    current.or_else(|| sheets.iter().position(is_list)).unwrap_or(0)
}

/// Checks that the columns identify voters, and do not contradict each other.
fn check_columns(grid: &Grid) -> Vec<Issue> {
    let Some(first) = grid.read_sheets().next().filter(|sheet| sheet.sheet.table.rows().len() > 0) else {
        return vec![Issue::new(1, Kind::Empty, "")];
    };
    let line = first.head().map_or(1, |head| head.line());
    let mut issues = Vec::new();
    for column in &grid.columns {
        let before = column.field.filter(|field| !field.is_repeatable()).and_then(|field| grid.column_of(field));
        if let Some(before) = before.filter(|before| before.name != column.name) {
            issues.push(Issue::new(line, Kind::ColumnTwice, &column.name).with(&before.name));
        }
    }
    if grid.column_of(Field::Number).or(grid.column_of(Field::Email)).is_none() {
        issues.push(Issue::new(line, Kind::NoColumn, ""));
    }
    issues
}

fn reason_to_leave(
    row: Record<'_>,
    stray: Option<&Stray>,
    passes_filters: bool,
    chosen: &Chosen,
    choices: &ListChoices,
) -> Option<LeftOut> {
    match stray {
        _ if chosen.skipped.contains(&row.at) => Some(LeftOut::Skipped),
        _ if chosen.taken.contains(&row.at) => None,
        Some(Stray::Total) => Some(LeftOut::Total),
        Some(Stray::Subheading) => Some(LeftOut::Subheading),
        Some(Stray::Vacant) => Some(LeftOut::Vacant),
        Some(Stray::Headings) => Some(LeftOut::Headings),
        _ if !passes_filters => Some(LeftOut::Filtered),
        _ if row.source.is_hidden() && choices.take_hidden != Some(true) => Some(LeftOut::Hidden),
        _ if choices.take_struck != Some(true) && row.is_struck_out() => Some(LeftOut::Struck),
        _ => None,
    }
}
