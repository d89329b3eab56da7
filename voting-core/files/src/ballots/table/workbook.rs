//! Chooses the sheet of a workbook that has the ballots, and names the others.

use std::collections::HashSet;

use super::cells::whole;
use super::people::{MAX_TITLE_ROWS, names_a_list, names_a_person};
use super::plan::Layout;
use super::sheet::Sheet;
use super::totals::names_votes;
use super::vocabulary::{Heading, folded};
use super::{SAMPLE_ROWS, plan_for, read};
use crate::ballots::input::decode_error;
use crate::ballots::{Advice, BallotFile, Meanings, Note, ReadError, ReadOptions, Reason, Setting, listed};
use crate::table::{Table, hidden_sheets};

/// Reads the sheet of a workbook that has ballots.
pub(in crate::ballots) fn read_workbook(bytes: &[u8], options: &ReadOptions, meanings: &Meanings) -> Result<BallotFile, ReadError> {
    let (table, notes) = choose_sheet(bytes, options, meanings)?;
    let mut file = read(&mut Sheet::Workbook(&table), options, meanings)?;
    file.notes.extend(notes);
    Ok(BallotFile { is_workbook: true, ..file })
}

/// Returns the sheet that the user has named, or else the only one with ballots, and notes on the others.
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
        let number = wanted.trim().parse::<usize>().ok().and_then(|number| number.checked_sub(1));
        let named = names.iter().position(|name| folded(name) == folded(wanted));
        let at = named.or(number).filter(|at| *at < names.len());
        let at = at.ok_or_else(|| ask(format!("no sheet is called `{wanted}`"), &names))?;
        return Ok((tables.swap_remove(at), notes));
    }
    if tables.len() < 2 {
        let empty =
            || ReadError::new(Reason::Unknown, "the workbook has no sheet with any text", "check that it is the right file");
        return Ok((tables.pop().ok_or_else(empty)?, notes));
    }
    let found: Vec<usize> = (0..tables.len()).filter(|at| has_ballots(&tables[*at], options, meanings)).collect();
    if found.len() > 1 {
        let found: Vec<String> = found.iter().map(|at| names[*at].clone()).collect();
        return Err(ask(format!("{} sheets have ballots", found.len()), &found));
    }
    let at = found.first().copied().unwrap_or(0);
    let name = names.remove(at);
    notes.push(Note(format!("the sheet `{name}` is read; no ballots were found on {}", listed(&names))));
    Ok((tables.swap_remove(at), notes))
}

/// Whether a sheet has ballots, even if it would be refused. No fault may hand the count to another sheet.
fn has_ballots(table: &Table, options: &ReadOptions, meanings: &Meanings) -> bool {
    let sheet = &mut Sheet::Workbook(table);
    let outcome = match plan_for(sheet, options, meanings) {
        // Any text passes for a column of answers, until it is read.
        Ok(plan) if plan.head_line == 0 || matches!(plan.layout, Layout::OneCell(_)) => read(sheet, options, meanings).map(drop),
        planned => planned.map(drop),
    };
    match outcome.map_err(|error| error.reason) {
        Ok(()) | Err(Reason::TooLarge | Reason::Ambiguous(Setting::WeightColumn | Setting::Contest)) => true,
        Err(_) => has_headings_of_votes(table) || has_repeated_answers(table),
    }
}

/// Whether one of the first rows could be the headings of totals or of ranks. A note such as `Ballots, 120` is not.
fn has_headings_of_votes(table: &Table) -> bool {
    let is_number = |cell: &str| whole(cell).is_some();
    let is_rank = |cell: &str| matches!(Heading::of(cell), Heading::Rank { .. });
    let is_about_totals = |cell: &str| names_votes(cell) || names_a_person(cell) || names_a_list(cell);
    for (at, head) in table.rows().enumerate().take(MAX_TITLE_ROWS) {
        if head.cells().filter(|cell| !cell.is_empty()).count() < 2 || head.cells().any(is_number) {
            continue;
        }
        let below = || table.rows().skip(at + 1).take(SAMPLE_ROWS);
        if head.cells().any(is_rank) && below().next().is_some() {
            return true;
        }
        if head.cells().any(is_about_totals) && below().filter(|row| row.cells().any(is_number)).count() > 1 {
            return true;
        }
    }
    false
}

/// Whether a third of some column's first cells repeat others, as votes do and notes do not.
fn has_repeated_answers(table: &Table) -> bool {
    let rows: Vec<_> = table.rows().skip(1).take(SAMPLE_ROWS).collect();
    let mut columns = vec![Vec::new(); table.width()];
    for row in rows {
        for (column, cell) in columns.iter_mut().zip(row.cells()) {
            if !cell.is_empty() {
                column.push(cell);
            }
        }
    }
    columns.iter().any(|cells| cells.len() > 2 && 3 * cells.iter().collect::<HashSet<_>>().len() <= 2 * cells.len())
}
