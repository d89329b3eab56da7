//! Finds the headings of a sheet, below whatever title it has.

use std::collections::HashSet;

use voting_core::formats::table::{Row, Table};

use super::Field;
use super::guess::{Certainty, guess};
use super::words::{has_digit, is_digits};

/// The number of rows to search for headings.
const MAX_HEADING_ROWS: usize = 30;
/// The most rows with an address that can be part of a title.
const MAX_TITLE_ADDRESSES: usize = 3;
/// Columns further to the right are not read.
pub(super) const MAX_COLUMNS: usize = 512;

/// Returns the index of the row of headings. `fields` are the columns' fields, if the uploader gave them.
pub(super) fn headings(table: &Table, fields: Option<&[Option<Field>]>) -> Option<usize> {
    let rows: Vec<Row<'_>> = table.rows().take(MAX_HEADING_ROWS).collect();
    let mut with_address = rows.iter().enumerate().filter(|(_, row)| has_address(row)).map(|(at, _)| at);
    let first = with_address.next();
    let title_ends = with_address.nth(MAX_TITLE_ADDRESSES - 1).unwrap_or(rows.len());
    let scores: Vec<usize> = rows.iter().map(score).collect();
    let best = |end: usize| scores.iter().copied().enumerate().take(end).rev().max_by_key(|(_, score)| *score);
    let above = best(first.unwrap_or(rows.len())).filter(|(_, score)| *score >= 2);
    // A title may have an address, as in `Exported by office@example.org`.
    let below = best(title_ends).filter(|(at, score)| *score >= 4 || heads_addresses(&rows, *at));
    if let Some((at, _)) = above.filter(|(at, score)| *score >= 4 || heads_addresses(&rows, *at)).or(below).or(above) {
        return Some(at);
    }
    if let Some(first) = first {
        // Unknown headings above the first address, unless that row is a voter without one.
        let is_voter = |row: &Row<'_>| rows.get(first).is_some_and(|next| has_number_like(row, next));
        return first.checked_sub(1).filter(|at| !rows.get(*at).is_some_and(is_voter));
    }
    // Nobody has an address. If the second member number has digits and the first has none, that is a heading.
    let number = fields.and_then(|fields| fields.iter().position(|field| *field == Some(Field::Number)))?;
    let has_number = |at: usize| rows.get(at).is_some_and(|row| has_digit(row.cell(number)));
    (!has_number(0) && has_number(1)).then_some(0)
}

fn has_address(row: &Row<'_>) -> bool {
    row.cells().any(|cell| cell.contains('@'))
}

/// Two points for each field that the row names, and one if only by a word that a voter's row might have too.
fn score(row: &Row<'_>) -> usize {
    if has_address(row) {
        return 0;
    }
    let guesses: Vec<_> = row.cells().take(MAX_COLUMNS).filter_map(guess).collect();
    let fields: HashSet<Field> = guesses.iter().map(|(field, _)| *field).collect();
    let is_firm = |(field, certainty): &(Field, Certainty)| *certainty > Certainty::Likely || *field == Field::Number;
    fields.iter().map(|field| 1 + usize::from(guesses.iter().any(|guess| guess.0 == *field && is_firm(guess)))).sum()
}

/// Whether the row has a heading for e-mail with an address right below it.
fn heads_addresses(rows: &[Row<'_>], at: usize) -> bool {
    let Some([row, next]) = rows.get(at..at + 2) else { return false };
    let is_above = |(heading, cell): (&str, &str)| cell.contains('@') && Field::of_heading(heading) == Some(Field::Email);
    !has_address(row) && row.cells().zip(next.cells()).any(is_above)
}

fn has_number_like(row: &Row<'_>, next: &Row<'_>) -> bool {
    row.len() > 1 && is_digits(row.cell(0)) && is_digits(next.cell(0))
}
