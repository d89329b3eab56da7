//! Turns a table into a voter list.
//!
//! ```text
//!  Table ─▶ heading row ─▶ field of each column ─▶ rows ─▶ List, and Issues by line
//!                                 ▲
//!                     the uploader can override this
//! ```
//!
//! Without headings, the columns are recognised by their content. An ambiguity is reported, not guessed.

mod address;
mod headings;
mod language;
mod rows;
mod weight;

use std::collections::HashMap;

use voting_core::formats::table::{Row, Table};

use super::List;
use super::issue::{Issue, Kind};

pub(crate) use address::{display as display_address, normalized as normalized_address};
pub(crate) use headings::{Field, folded};
pub(crate) use language::parse as parse_language;
pub(crate) use rows::{Collector, one_line};
pub(crate) use weight::Weight;

/// The number of rows to search for headings.
const MAX_HEADING_ROWS: usize = 30;
/// The number of rows to inspect when recognising a column by content.
const INSPECTED_ROWS: usize = 200;
/// The number of sample cells per column in a preview.
const SAMPLES: usize = 3;
/// Maximum length of a sample.
const SAMPLE_CHARS: usize = 60;

/// The columns, voters and issues found in a table.
#[derive(Debug, Clone, Default)]
pub(crate) struct ParsedList {
    pub(crate) columns: Vec<Column>,
    /// The line of the headings, if there are any.
    pub(crate) headings: Option<u64>,
    pub(crate) list: List,
    pub(crate) issues: Vec<Issue>,
}

/// A column and the field assigned to it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Column {
    pub(crate) heading: String,
    pub(crate) field: Option<Field>,
    pub(crate) samples: Vec<String>,
}

/// Reads voters from a table. `fields` overrides the detection of the columns' fields.
pub(crate) fn read(table: &Table, fields: Option<&[Option<Field>]>) -> ParsedList {
    let (head, first) = headings_of(table, fields);
    if fields.is_none()
        && let Some(reading) = recipients(table)
    {
        return reading;
    }
    let rows = table.rows().skip(first);
    let width = table.width();
    let mut columns: Vec<Column> = (0..width)
        .map(|at| Column {
            heading: head.map(|head| clipped(head.cell(at))).unwrap_or_default(),
            field: None,
            samples: samples(rows.clone(), at),
        })
        .collect();
    let mut issues = Vec::new();
    let line = head.map_or(1, |head| head.line());
    match fields {
        Some(fields) => columns.iter_mut().zip(fields).for_each(|(column, field)| column.field = *field),
        None => assign(&mut columns, head, rows.clone()),
    }
    let mut indices = HashMap::new();
    for (at, column) in columns.iter().enumerate() {
        if let Some(field) = column.field
            && let Some(before) = indices.insert(field, at)
        {
            let name = |at: usize| match columns.get(at).map(|column| column.heading.as_str()) {
                None | Some("") => (at + 1).to_string(),
                Some(heading) => heading.to_owned(),
            };
            issues.push(Issue::new(line, Kind::ColumnTwice, name(at)).with(name(before)));
        }
    }
    if rows.len() == 0 && table.rows().len() == 0 {
        issues.push(Issue::new(1, Kind::Empty, ""));
    } else if !indices.contains_key(&Field::Number) && !indices.contains_key(&Field::Email) {
        issues.push(Issue::new(line, Kind::NoColumn, ""));
    }
    let mut collector = Collector::default();
    if issues.is_empty() {
        let named =
            head.filter(|_| table.is_text()).map(|head| head.len()).filter(|named| !has_unnamed_column(rows.clone(), *named));
        for row in rows.filter(|row| head.is_none_or(|head| !head.cells().eq(row.cells()))) {
            match named.filter(|named| row.len() > *named) {
                Some(_) => collector.refuse(Issue::new(row.line(), Kind::ExtraCell, row.cell(row.len() - 1))),
                None => collector.row(row, &indices),
            }
        }
    }
    let (list, found) = collector.done();
    issues.extend(found);
    issues.sort_by_key(|issue| issue.line);
    ParsedList { columns, headings: head.map(|head| head.line()), list, issues }
}

/// Voters copied from a mail program, which has all recipients on one line.
fn recipients(table: &Table) -> Option<ParsedList> {
    let mut rows = table.rows();
    let line = rows.next().filter(|line| rows.len() == 0 && line.len() > 1 && line.cells().all(|cell| cell.contains('@')))?;
    let mut collector = Collector::default();
    line.cells().for_each(|cell| collector.voter(line.line(), cell.to_owned(), None, None));
    let (list, issues) = collector.done();
    let samples = line.cells().take(SAMPLES).map(clipped).collect();
    Some(ParsedList {
        columns: vec![Column { heading: String::new(), field: Some(Field::Email), samples }],
        headings: None,
        list,
        issues,
    })
}

/// The headings, and the number of rows before the first voter.
fn headings_of<'a>(table: &'a Table, fields: Option<&[Option<Field>]>) -> (Option<Row<'a>>, usize) {
    let has_address = |row: &Row<'_>| row.cells().any(|cell| cell.contains('@'));
    let before: Vec<Row<'_>> = table.rows().take(MAX_HEADING_ROWS).take_while(|row| !has_address(row)).collect();
    let known = |row: &Row<'_>| row.cells().filter(|cell| Field::of_heading(cell).is_some()).count();
    let best = before.iter().map(known).max().unwrap_or(0);
    let begins = before.len() < table.rows().len() && before.len() < MAX_HEADING_ROWS;
    let place = if best > 0 {
        before.iter().position(|row| known(row) == best)
    } else if begins {
        before.len().checked_sub(1) // unknown headings above the first address
    } else {
        // Nobody has an address. If the second member number has digits and the first has none, that is a heading.
        let number = fields.and_then(|fields| fields.iter().position(|field| *field == Some(Field::Number)));
        let has_digit = |row: Option<&Row<'_>>| {
            number.is_some_and(|at| row.is_some_and(|row| row.cell(at).contains(|c: char| c.is_ascii_digit())))
        };
        (number.is_some() && !has_digit(before.first()) && has_digit(before.get(1))).then_some(0)
    };
    (place.and_then(|at| before.get(at).copied()), place.map_or(0, |at| at + 1))
}

/// Assigns fields to columns by heading, or else by content.
fn assign<'a>(columns: &mut [Column], head: Option<Row<'a>>, rows: impl Iterator<Item = Row<'a>> + Clone) {
    let share = |at: usize, holds: &dyn Fn(&str) -> bool| {
        let cells = rows.clone().take(INSPECTED_ROWS).map(|row| row.cell(at)).filter(|cell| !cell.is_empty());
        let (all, good) = cells.fold((0, 0), |(all, good), cell| (all + 1, good + usize::from(holds(cell))));
        all > 0 && good * 2 > all
    };
    let has_addresses = |at: usize| share(at, &|cell| cell.contains('@'));
    for (at, column) in columns.iter_mut().enumerate() {
        column.field = head.and_then(|head| Field::of_heading(head.cell(at)));
        // `Address` can mean a postal or an e-mail address.
        if column.field == Some(Field::Postal) && has_addresses(at) {
            column.field = Some(Field::Email);
        }
    }
    let find = |columns: &[Column], field| columns.iter().position(|column| column.field == Some(field));
    if find(columns, Field::Email).is_none() {
        (0..columns.len())
            .filter(|at| columns[*at].field.is_none() && has_addresses(*at))
            .collect::<Vec<_>>()
            .into_iter()
            .for_each(|at| columns[at].field = Some(Field::Email));
    }
    let [name, first, last] = [Field::Name, Field::FirstName, Field::LastName].map(|field| find(columns, field));
    match (name, first, last) {
        // Next to a first name, `Name` means the last name, unless it contains the first name.
        (Some(name), Some(first), None) => {
            let mut both = rows.clone().take(INSPECTED_ROWS).map(|row| (row.cell(name), row.cell(first)));
            let is_whole = both.all(|(name, first)| name.contains(first));
            if is_whole { columns[first].field = None } else { columns[name].field = Some(Field::LastName) }
        }
        (Some(name), Some(_), Some(_)) => columns[name].field = None,
        (None, None, None) if head.is_none() || columns.iter().all(|column| Field::of_heading(&column.heading).is_none()) => {
            let is_name =
                |cell: &str| !cell.contains(|c: char| c.is_ascii_digit() || c == '@') && cell.contains(char::is_alphabetic);
            let texts: Vec<usize> = (0..columns.len()).filter(|at| columns[*at].field.is_none() && share(*at, &is_name)).collect();
            match texts.as_slice() {
                [first, last] if !share(*first, &|cell| cell.contains(' ')) => {
                    columns[*first].field = Some(Field::FirstName);
                    columns[*last].field = Some(Field::LastName);
                }
                [first, ..] => columns[*first].field = Some(Field::Name),
                [] => {}
            }
        }
        _ => {}
    }
}

/// Whether most rows have more cells than headings. That indicates a column without a heading, not a stray separator.
fn has_unnamed_column<'a>(rows: impl Iterator<Item = Row<'a>>, named: usize) -> bool {
    let (all, longer) =
        rows.take(INSPECTED_ROWS).fold((0, 0), |(all, longer), row| (all + 1, longer + usize::from(row.len() > named)));
    longer * 2 > all && all > 2
}

fn samples<'a>(rows: impl Iterator<Item = Row<'a>>, at: usize) -> Vec<String> {
    let mut samples = Vec::new();
    for cell in rows.take(INSPECTED_ROWS).map(|row| clipped(row.cell(at))).filter(|cell| !cell.is_empty()) {
        if !samples.contains(&cell) {
            samples.push(cell);
        }
        if samples.len() == SAMPLES {
            break;
        }
    }
    samples
}

fn clipped(cell: &str) -> String {
    cell.chars().take(SAMPLE_CHARS).collect()
}

#[cfg(test)]
mod tests;
