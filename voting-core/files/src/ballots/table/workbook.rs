//! Chooses the sheet of a workbook that has the ballots, and names the others.

use std::collections::HashSet;

use super::plan::Layout;
use super::sheet::Sheet;
use super::vocabulary::{Heading, folded};
use super::{plan_for, read};
use crate::ballots::input::decode_error;
use crate::ballots::{Advice, BallotFile, Meanings, Note, ReadError, ReadOptions, Reason, Setting, listed};
use crate::table::{Table, hidden_sheets};

/// The most rows of a sheet that is taken for notes.
const MAX_ROWS_OF_NOTES: usize = 30;

/// Reads the sheet of a workbook that has ballots.
pub(in crate::ballots) fn read_workbook(bytes: &[u8], options: &ReadOptions, meanings: &Meanings) -> Result<BallotFile, ReadError> {
    let (table, notes) = choose_sheet(bytes, options, meanings)?;
    let mut file = read(&mut Sheet::Workbook(&table), options, meanings).map_err(ReadError::in_workbook)?;
    file.notes.extend(notes);
    Ok(BallotFile { is_workbook: true, ..file })
}

/// Returns the sheet that the user has named, or else the only one that may have ballots, and notes on the others.
pub(crate) fn choose_sheet(bytes: &[u8], options: &ReadOptions, meanings: &Meanings) -> Result<(Table, Vec<Note>), ReadError> {
    let (mut names, mut tables): (Vec<String>, Vec<Table>) = Table::sheets(bytes).map_err(decode_error)?.into_iter().unzip();
    let mut notes = Vec::new();
    let hidden = hidden_sheets(bytes);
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
        // Empty and hidden sheets have no number, so it may not be that of the tab.
        if names[at] != *wanted {
            notes.push(Note(format!("the sheet `{}` is read", names[at])));
        }
        return Ok((tables.swap_remove(at), notes));
    }
    if tables.len() < 2 {
        let empty =
            || ReadError::new(Reason::Unknown, "the workbook has no sheet with any text", "check that it is the right file");
        return Ok((tables.pop().ok_or_else(empty)?, notes));
    }
    let found: Vec<usize> = (0..tables.len()).filter(|at| may_have_ballots(&tables[*at], options, meanings)).collect();
    if found.len() > 1 {
        let found: Vec<String> = found.iter().map(|at| names[*at].clone()).collect();
        return Err(ask(format!("{} sheets may have ballots", found.len()), &found));
    }
    let at = found.first().copied().unwrap_or(0);
    let name = names.remove(at);
    notes.push(Note(format!("the sheet `{name}` is read; the others look like notes, and are left out: {}", listed(&names))));
    Ok((tables.swap_remove(at), notes))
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

/// Whether a sheet can be read, or is more than a few notes. No fault may hand the count to another sheet.
fn may_have_ballots(table: &Table, options: &ReadOptions, meanings: &Meanings) -> bool {
    let sheet = &mut Sheet::Workbook(table);
    let outcome = match plan_for(sheet, options, meanings) {
        // Any text passes for a column of answers, until it is read.
        Ok(plan) if plan.head_line == 0 || matches!(plan.layout, Layout::OneCell(_)) => read(sheet, options, meanings).map(drop),
        planned => planned.map(drop),
    };
    outcome.is_ok() || !is_only_notes(table)
}

/// Whether a sheet could hold no count, however it was corrected. Totals and marks need figures, and votes repeat names or ticks.
fn is_only_notes(table: &Table) -> bool {
    if table.rows().len() > MAX_ROWS_OF_NOTES {
        return false;
    }
    let mut figures = 0;
    let mut names = HashSet::new();
    for row in table.rows() {
        if row.cells().any(|cell| matches!(Heading::of(cell), Heading::Rank { .. })) {
            return false;
        }
        for cell in row.cells().filter(|cell| !is_sentence(cell) && !is_date(cell)) {
            let words = cell.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
            if !cell.is_empty() && words.clone().next().is_none() {
                // Nothing but ticks or tally marks.
                figures += 1;
            }
            for word in words {
                if is_figure(word) {
                    figures += 1;
                } else if !names.insert(word.to_lowercase()) {
                    return false;
                }
            }
        }
    }
    figures < 2
}

/// Whether a cell reads like `Counted by the tellers`, and not like a list of names.
fn is_sentence(cell: &str) -> bool {
    let small_words: HashSet<&str> = cell.split_whitespace().filter(|word| word.starts_with(char::is_lowercase)).collect();
    cell.starts_with(char::is_uppercase) && small_words.len() > 1 && !cell.contains(['>', '|', ';', '=', '\n'])
}

/// Whether a cell is three parts of which one is a year, as in `3 May 2026` or `2026-05-03`.
fn is_date(cell: &str) -> bool {
    let parts: Vec<&str> = cell.split([' ', '-', '.', '/', ',']).filter(|part| !part.is_empty()).collect();
    parts.len() == 3 && parts.iter().any(|part| part.parse::<u16>().is_ok_and(|year| (1990..2100).contains(&year)))
}

/// Whether a word is a number, even a mistyped one, or a tally.
fn is_figure(word: &str) -> bool {
    word.contains(char::is_numeric) || word.chars().all(|mark| "IlxX".contains(mark))
}
