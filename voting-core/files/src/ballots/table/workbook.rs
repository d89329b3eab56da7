//! Chooses the sheet of a workbook that has the ballots, and names the others.

use voting_count::text::join_with_and;

use super::notes::is_only_notes;
use super::plan::{Layout, Plan};
use super::sheet::Sheet;
use super::vocabulary::{Heading, folded};
use super::{MAX_ITEMS_IN_NOTE, plan_for, read};
use crate::ballots::input::decode_error;
use crate::ballots::{Advice, BallotFile, Meanings, Note, ReadError, ReadOptions, Reason, Setting, listed};
use crate::table::{Table, Workbook};

/// Reads the sheet of a workbook that has ballots.
pub(in crate::ballots) fn read_workbook(bytes: &[u8], options: &ReadOptions, meanings: &Meanings) -> Result<BallotFile, ReadError> {
    let Chosen { table, plan, notes } = choose_sheet(bytes, options, meanings)?;
    let file = plan.and_then(|plan| read(&mut Sheet::Workbook(&table), &plan, options, meanings));
    let mut file = file.map_err(ReadError::in_workbook)?;
    file.notes.extend(notes);
    Ok(BallotFile { is_workbook: true, ..file })
}

/// The sheet to count.
pub(crate) struct Chosen {
    pub(crate) table: Table,
    /// A table of people needs none, so the error may not matter.
    plan: Result<Plan, ReadError>,
    /// Notes on its formatting and on the other sheets.
    pub(crate) notes: Vec<Note>,
}

/// Finds the sheet to count, and checks its formatting.
pub(crate) fn choose_sheet(bytes: &[u8], options: &ReadOptions, meanings: &Meanings) -> Result<Chosen, ReadError> {
    let mut book = Workbook::open(bytes).map_err(decode_error)?;
    let (name, table, mut notes) = find_sheet(&mut book, options, meanings)?;
    table.check_formulas().map_err(|error| decode_error(error).in_workbook())?;
    let plan = plan_for(&mut Sheet::Workbook(&table), options, meanings);
    notes.extend(check_votes(&mut book, &name, plan.as_ref().ok()).map_err(ReadError::in_workbook)?);
    Ok(Chosen { table, plan, notes })
}

/// Checks the formatting of a sheet in which every cell matters.
pub(crate) fn check_formatting(book: &mut Workbook<'_>, sheet: &str) -> Result<Vec<Note>, ReadError> {
    check_votes(book, sheet, None)
}

/// Refuses votes that are struck through, and names hidden rows. A filter hides rows too, so that does not cancel them.
fn check_votes(book: &mut Workbook<'_>, sheet: &str, plan: Option<&Plan>) -> Result<Vec<Note>, ReadError> {
    // The votes come from the plain reading, because a number's format may round it or add letters.
    let Some(table) = book.formatted_sheet(sheet) else {
        return Ok(vec![Note("the formatting cannot be read, so any hidden or struck-through rows are counted".to_owned())]);
    };
    let head_line = plan.map_or(0, |plan| plan.head_line);
    let mut struck = Vec::new();
    let mut struck_aside = Vec::new();
    let mut hidden = Vec::new();
    for row in table.rows().filter(|row| row.line() >= head_line) {
        let columns: Vec<usize> = (0..row.len()).filter(|column| row.has_struck_text(*column)).collect();
        if columns.iter().any(|column| plan.is_none_or(|plan| is_part_of_a_vote(plan, *column))) {
            struck.push(row.line());
        } else if !columns.is_empty() {
            struck_aside.push(row.line());
        }
        if row.is_hidden() && row.line() > head_line {
            hidden.push(row.line());
        }
    }
    if let Some(first) = struck.first() {
        let what = format!("text is struck through in {}, but would still be counted", rows(&struck));
        return Err(ReadError::new(Reason::Wrong, what, "delete what must not count, or remove the strike-through").at(*first));
    }
    let mut notes = Vec::new();
    if !struck_aside.is_empty() {
        notes.push(Note(format!("text beside the votes is struck through in {}; the votes are counted", rows(&struck_aside))));
    }
    if !hidden.is_empty() {
        notes.push(Note(format!("hidden rows are counted like any other: {}", rows(&hidden))));
    }
    Ok(notes)
}

/// Whether a column says who votes, for whom, or how often.
fn is_part_of_a_vote(plan: &Plan, column: usize) -> bool {
    // Where lists are counted, the plan does not use the column of their people.
    let has_candidates = plan.headings.get(column).is_some_and(|heading| Heading::of(heading) == Heading::CandidateOfLine);
    has_candidates || plan.layout.uses(column) || plan.weight == Some(column) || plan.voters.contains(&column)
}

/// Names the first few rows for a message.
fn rows(lines: &[u64]) -> String {
    let mut shown: Vec<String> = lines.iter().take(MAX_ITEMS_IN_NOTE).map(u64::to_string).collect();
    if lines.len() > MAX_ITEMS_IN_NOTE {
        shown.push(format!("{} more", lines.len() - MAX_ITEMS_IN_NOTE));
    }
    let noun = if lines.len() == 1 { "row" } else { "rows" };
    format!("{noun} {}", join_with_and(&shown))
}

/// Returns the sheet that the user has named, or else the only one that may have ballots, with its name and notes on the others.
fn find_sheet(
    book: &mut Workbook<'_>,
    options: &ReadOptions,
    meanings: &Meanings,
) -> Result<(String, Table, Vec<Note>), ReadError> {
    let (mut names, mut tables): (Vec<String>, Vec<Table>) = book.sheets().map_err(decode_error)?.into_iter().unzip();
    let mut notes = Vec::new();
    let hidden = book.hidden_sheets();
    if !hidden.is_empty() {
        notes.push(Note(format!("hidden sheets are not read: {}", listed(&hidden))));
    }
    let ask = |what: String, names: &[String]| {
        ReadError::ambiguous(Setting::Sheet, what, Advice::ChooseSheet(names.to_vec())).with_choices(names)
    };
    if let Some(wanted) = &options.sheet {
        let at = match sheets_called(wanted, &names).as_slice() {
            [] => return Err(ask(format!("no sheet is called `{wanted}`"), &names)),
            [only] => *only,
            _ => return Err(ask(format!("several sheets have a name like `{wanted}`"), &names)),
        };
        let name = names.remove(at);
        if !names.is_empty() {
            notes.push(Note(format!("the sheet `{name}` is read, and the others are left out: {}", listed(&names))));
        }
        return Ok((name, tables.swap_remove(at), notes));
    }
    if tables.len() < 2 {
        let empty =
            || ReadError::new(Reason::Unknown, "the workbook has no sheet with any text", "check that it is the right file");
        let (name, table) = names.pop().zip(tables.pop()).ok_or_else(empty)?;
        return Ok((name, table, notes));
    }
    let readable: Vec<bool> = tables.iter().map(|table| is_readable(table, options, meanings)).collect();
    // If none can be read, the one that is most likely to have the ballots gives the refusal.
    let longest = (0..tables.len()).rev().max_by_key(|at| tables[*at].rows().len()).unwrap_or(0);
    let at = readable.iter().position(|is_readable| *is_readable).unwrap_or(longest);
    let mut found = Vec::new();
    for (other, table) in tables.iter().enumerate() {
        // No fault may hand the count to another sheet.
        let is_left_out = other != at && !readable[other] && is_only_notes(table, &tables[at]);
        if !is_left_out || table.check_formulas().is_err() {
            found.push(names[other].clone());
        }
    }
    if found.len() > 1 {
        return Err(ask(format!("{} sheets may have ballots", found.len()), &found));
    }
    let name = names.remove(at);
    notes.push(Note(format!("the sheet `{name}` is read; the others look like notes, and are left out: {}", listed(&names))));
    Ok((name, tables.swap_remove(at), notes))
}

/// Returns the sheet with exactly this name, or else those with a similar one, or else that with this number.
fn sheets_called(wanted: &str, names: &[String]) -> Vec<usize> {
    if let Some(exact) = names.iter().position(|name| name == wanted) {
        return vec![exact];
    }
    let similar: Vec<usize> = (0..names.len()).filter(|at| folded(&names[*at]) == folded(wanted)).collect();
    match wanted.trim().parse::<usize>() {
        Ok(number) if similar.is_empty() && (1..=names.len()).contains(&number) => vec![number - 1],
        _ => similar,
    }
}

/// Whether a sheet is laid out as ballots or totals are.
fn is_readable(table: &Table, options: &ReadOptions, meanings: &Meanings) -> bool {
    let sheet = &mut Sheet::Workbook(table);
    match plan_for(sheet, options, meanings) {
        // Any text passes for a column of answers, until it is read.
        Ok(plan) if plan.head_line == 0 || matches!(plan.layout, Layout::OneCell(_)) => {
            read(sheet, &plan, options, meanings).is_ok()
        }
        planned => planned.is_ok(),
    }
}
