//! Chooses the sheet of a workbook that has the ballots, and names the others.

use super::notes::is_only_notes;
use super::plan::Layout;
use super::sheet::Sheet;
use super::vocabulary::folded;
use super::{plan_for, read};
use crate::ballots::input::decode_error;
use crate::ballots::{Advice, BallotFile, Meanings, Note, ReadError, ReadOptions, Reason, Setting, listed};
use crate::table::{Table, hidden_sheets};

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
        let name = names.remove(at);
        if !names.is_empty() {
            notes.push(Note(format!("the sheet `{name}` is read, and the others are left out: {}", listed(&names))));
        }
        return Ok((tables.swap_remove(at), notes));
    }
    if tables.len() < 2 {
        let empty =
            || ReadError::new(Reason::Unknown, "the workbook has no sheet with any text", "check that it is the right file");
        return Ok((tables.pop().ok_or_else(empty)?, notes));
    }
    let readable: Vec<bool> = tables.iter().map(|table| is_readable(table, options, meanings)).collect();
    // If none can be read, the one that is most likely to have the ballots gives the refusal.
    let longest = (0..tables.len()).rev().max_by_key(|at| tables[*at].rows().len()).unwrap_or(0);
    let at = readable.iter().position(|is_readable| *is_readable).unwrap_or(longest);
    let mut found = Vec::new();
    for (other, table) in tables.iter().enumerate() {
        // No fault may hand the count to another sheet.
        let is_left_out = other != at && !readable[other] && is_only_notes(table, &tables[at]);
        if !is_left_out {
            found.push(names[other].clone());
        }
    }
    if found.len() > 1 {
        return Err(ask(format!("{} sheets may have ballots", found.len()), &found));
    }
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

/// Whether a sheet is laid out as ballots or totals are.
fn is_readable(table: &Table, options: &ReadOptions, meanings: &Meanings) -> bool {
    let sheet = &mut Sheet::Workbook(table);
    match plan_for(sheet, options, meanings) {
        // Any text passes for a column of answers, until it is read.
        Ok(plan) if plan.head_line == 0 || matches!(plan.layout, Layout::OneCell(_)) => read(sheet, options, meanings).is_ok(),
        planned => planned.is_ok(),
    }
}
