//! Reads a table with a row for each candidate, and a column for each label.

use std::collections::HashMap;

use voting_count::bylaws::Labelled;
use voting_count::internal::Cause;
use voting_count::text::{text_of_cell, tidied};
use voting_count::{MAX_OPTIONS, MAX_TITLE_BYTES};

use super::spellings::{Spellings, key};
use super::{RulesFileError, dates};
use crate::ballots::people::headings::{position_column, position_in};
use crate::ballots::people::{MAX_COLUMNS, MAX_TITLE_ROWS, by_position, list_column, name_columns, names_a_person, note_on_order};
use crate::ballots::{Account, Note, ReadError, Reason, check_formatting};
use crate::blt::clip;
use crate::english::message;
use crate::table::{Row, Table, Workbook};

/// The largest table of labels: a workbook with a thousand candidates and their statements.
pub const MAX_LABELS_BYTES: usize = 4 * 1024 * 1024;
/// What people write where a label has no value.
const NO_VALUE: [&str; 6] = ["", "-", "–", "—", "?", "n/a"];
/// Words in the heading of a column that may number the people of a list.
const ORDERS: [&str; 11] = ["ordre", "orden", "no", "nr", "n°", "number", "nummer", "rank", "rang", "order", "reihenfolge"];
/// What people write for "the same as above".
const DITTO: [&str; 7] = ["\"", "''", "”", "〃", "ditto", "dito", "idem"];

/// Reads candidates and their labels from delimited text, or from the first sheet of a workbook.
///
/// The names are under a heading such as `Name` or `Candidate`, or else in the first column. Every other heading is a label, in lower
/// case. Values that differ only in their capitals get one spelling, and dates become `1961-04-23` unless day and month could be
/// mixed up. A column of long texts, such as statements, is left out. People come in the order of their rows, unless a column such as
/// `Position` numbers those of each list.
///
/// # Errors
/// [`RulesFileError`] with the line.
pub fn read_labels(bytes: &[u8]) -> Result<Vec<Labelled>, RulesFileError> {
    read_labels_with_notes(bytes).map(|(people, _)| people)
}

/// Like [`read_labels`], and also names the columns and rows that it leaves out, and a column that reorders the people.
///
/// # Errors
/// [`RulesFileError`] with the line.
#[doc(hidden)]
pub fn read_labels_with_notes(bytes: &[u8]) -> Result<(Vec<Labelled>, Vec<Note>), RulesFileError> {
    if bytes.len() > MAX_LABELS_BYTES {
        return Err(RulesFileError::new(message!("flaw-table-size").with("most", MAX_LABELS_BYTES >> 20)));
    }
    let table = Table::read(bytes, None).map_err(|error| RulesFileError::new(message!("flaw-table").with("error", error)))?;
    let head = headings(&table)?;
    let name_columns = names_or_first_column(head, &table);
    let (mut people, mut rows, mut lines) = (Vec::new(), Vec::new(), HashMap::new());
    for row in table.rows().filter(|row| row.line() > head.line() && !row.cells().eq(head.cells())) {
        let wrong = |cause: Cause| Err(RulesFileError::new(cause).at(row.line()));
        let name = text(&name_columns.iter().map(|column| row.cell(*column)).collect::<Vec<_>>().join(" "));
        if name.is_empty() || name.len() > MAX_TITLE_BYTES {
            return wrong(message!("flaw-row-name").with("most", MAX_TITLE_BYTES));
        }
        if table.is_text() && row.len() > head.len() {
            return wrong(message!("flaw-row-cells").into());
        }
        if let Some(first) = lines.insert(key(&name), row.line()) {
            return wrong(message!("flaw-row-twice").with("name", clip(&name)).with("first", first));
        }
        if people.len() == MAX_OPTIONS {
            return wrong(message!("flaw-many-rows").with("most", MAX_OPTIONS));
        }
        people.push(Labelled::new(name));
        rows.push(row);
    }
    if people.is_empty() {
        return Err(RulesFileError::new(message!("flaw-no-rows")).at(head.line()));
    }
    let mut used = add_columns(&mut people, &rows, head, &name_columns)?;
    used.extend(name_columns);
    let order = by_position(head, &rows, list_column(head, "list")).map_err(|error| {
        RulesFileError::new(message!("flaw-position").with("error", &error.what)).at(error.line.unwrap_or(head.line()))
    })?;
    check_row_order(head, &rows).map_err(|error| refusal(&error))?;
    let mut notes = notes(&table, head, &rows, &used);
    notes.extend(note_on_order(head, &rows, &order).map(Note));
    if let Ok(mut book) = Workbook::open(bytes) {
        let sheets = book.sheets().unwrap_or_default();
        if let Some((first, _)) = sheets.first() {
            notes.extend(check_formatting(&mut book, first).map_err(|error| refusal(&error))?);
        }
        if sheets.len() > 1 {
            notes.push(Note("only the first sheet is read".to_owned()));
        }
    }
    Ok((order.into_iter().map(|at| people[at].clone()).collect(), notes))
}

fn refusal(error: &ReadError) -> RulesFileError {
    let cause = message!("flaw-table").with("error", format!("{}; {}", error.what, error.advice));
    RulesFileError::new(cause).at(error.line.unwrap_or(1))
}

/// Refuses a column such as `No.` that may put the people of a list in another order than their rows do.
fn check_row_order(head: Row<'_>, rows: &[Row<'_>]) -> Result<(), ReadError> {
    let Some(list) = list_column(head, "list").filter(|_| position_column(head, rows).is_none()) else { return Ok(()) };
    // Each person who is not the first on their list, with the one above them.
    let mut neighbours = Vec::new();
    for (at, row) in rows.iter().enumerate().filter(|(_, row)| !row.cell(list).is_empty()) {
        neighbours.extend(rows[..at].iter().rfind(|above| above.cell(list) == row.cell(list)).map(|above| (above, row)));
    }
    for (column, heading) in head.cells().enumerate() {
        let text = heading.to_lowercase();
        // Higher numbers identify people, and do not place them.
        let place = |row: &Row<'_>| position_in(row.cell(column)).filter(|place| *place <= rows.len() as u64);
        let is_named = text == "#" || text.split([' ', '.', '-']).any(|word| ORDERS.contains(&word));
        if !is_named || neighbours.iter().any(|(above, row)| place(above).is_none() || place(row).is_none()) {
            continue;
        }
        if let Some((_, row)) = neighbours.iter().find(|(above, row)| place(above) > place(row)) {
            let what = format_args!("`{}` puts a list in another order than its rows do", clip(heading));
            let advice = "call the column `position` if it gives the order, or else rename or delete it";
            return Err(ReadError::new(Reason::Wrong, what, advice).at(row.line()));
        }
    }
    Ok(())
}

/// Accounts for what is not among the `rows` and the `used` columns.
fn notes(table: &Table, head: Row<'_>, rows: &[Row<'_>], used: &[usize]) -> Vec<Note> {
    // In a workbook, a row may be longer than the headings.
    let width = rows.iter().map(|row| row.len()).fold(head.len(), usize::max);
    let mut account = Account::new((0..width).map(|column| head.cell(column)));
    account.use_columns(|column, _| used.contains(&column));
    for row in rows {
        account.use_row(|column| row.cell(column).is_empty());
    }
    if table.rows().any(|row| row.line() < head.line()) {
        account.remark(format!("line {} is read as the headings, and nothing above it is read", head.line()));
    }
    if let Some(again) = table.rows().find(|row| row.line() > head.line() && row.cells().eq(head.cells())) {
        account.remark(format!("rows that repeat the headings are not read; the first is line {}", again.line()));
    }
    let is_ditto = |row: &Row<'_>, column: usize| DITTO.contains(&row.cell(column).to_lowercase().as_str());
    if let Some(row) = rows.iter().find(|row| used.iter().any(|column| is_ditto(row, *column))) {
        account.remark(format!("line {}: a ditto mark does not repeat the value above it; write that value out", row.line()));
    }
    let mut notes = Vec::new();
    account.close(&mut notes);
    notes
}

/// Finds the headings, below any titles.
fn headings(table: &Table) -> Result<Row<'_>, RulesFileError> {
    let width = table.width();
    let has_several = |row: &Row<'_>| row.cells().filter(|cell| !cell.is_empty()).count() > 1 || row.len() == width.max(2);
    let mut first = table.rows().take(MAX_TITLE_ROWS).filter(has_several);
    let found = first.clone().find(|row| row.cells().any(names_a_person)).or_else(|| first.next());
    found.ok_or_else(|| RulesFileError::new(message!("flaw-no-headings")))
}

fn names_or_first_column(head: Row<'_>, table: &Table) -> Vec<usize> {
    let columns = name_columns(head, table);
    if !columns.is_empty() {
        return columns;
    }
    let is_filled = |column: &usize| table.rows().any(|row| row.line() >= head.line() && !row.cell(*column).is_empty());
    Vec::from_iter((0..head.len()).find(is_filled))
}

/// Makes a label of every column that has a heading and is not `taken`. Each person has the row at their own index. Returns the
/// columns that it has read.
pub(crate) fn add_columns(
    people: &mut [Labelled],
    rows: &[Row<'_>],
    head: Row<'_>,
    taken: &[usize],
) -> Result<Vec<usize>, RulesFileError> {
    if head.len() > MAX_COLUMNS {
        return Err(RulesFileError::new(message!("flaw-many-columns").with("most", MAX_COLUMNS)).at(head.line()));
    }
    let (mut labels, mut spellings) = (Vec::new(), Spellings::default());
    let mut read = Vec::new();
    for (column, heading) in head.cells().enumerate().filter(|(column, _)| !taken.contains(column)) {
        let label = text(&heading.trim_end_matches([':', '*']).to_lowercase());
        let mut values: Vec<String> = rows.iter().map(|row| text(row.cell(column))).collect();
        if label.is_empty() || label == "name" || values.iter().chain([&label]).any(|text| text.len() > MAX_TITLE_BYTES) {
            continue;
        }
        if labels.contains(&label) {
            return Err(RulesFileError::new(message!("flaw-column-twice").with("label", clip(&label))).at(head.line()));
        }
        dates::write_as_iso(&mut values);
        for (person, mut value) in people.iter_mut().zip(values).filter(|(_, value)| !NO_VALUE.contains(&key(value).as_str())) {
            spellings.unify(&label, &mut value);
            person.labels.insert(label.clone(), value);
        }
        labels.push(label);
        read.push(column);
    }
    Ok(read)
}

fn text(cell: &str) -> String {
    tidied(text_of_cell(cell)).into_owned()
}
