//! Tells a sheet of notes from one with votes that cannot be read. In doubt, it is not notes.

use std::collections::HashSet;

use super::SAMPLE_ROWS;
use super::vocabulary::{Heading, folded};
use crate::table::Table;

/// The most rows of a sheet that is taken for notes.
const MAX_ROWS: usize = 30;

/// Whether a sheet could neither add to the `counted` one, nor hold a count of its own, however it was corrected.
pub(super) fn is_only_notes(sheet: &Table, counted: &Table) -> bool {
    sheet.rows().len() <= MAX_ROWS && !has_signs_of_votes(sheet) && !names_anybody_on(sheet, counted)
}

/// Totals and marks need figures, and ballots repeat their answers or the names in them.
fn has_signs_of_votes(sheet: &Table) -> bool {
    let mut figures = 0;
    let mut seen = HashSet::new();
    for cell in cells(sheet) {
        if matches!(Heading::of(cell), Heading::Rank { .. }) {
            return true;
        }
        if !is_date(cell) {
            let are_marks = words(cell).next().is_none();
            figures += usize::from(are_marks) + words(cell).filter(|word| is_figure(word)).count();
        }
        // Two sentences may well share a word.
        let parts: Vec<&str> = if is_sentence(cell) { vec![cell] } else { words(cell).filter(|word| !is_figure(word)).collect() };
        if !parts.into_iter().all(|part| seen.insert(part.to_lowercase())) {
            return true;
        }
    }
    figures > 1
}

/// Whether a sheet has any word that could be part of a candidate's name on another.
fn names_anybody_on(sheet: &Table, other: &Table) -> bool {
    let own: HashSet<String> = cells(sheet).flat_map(words).map(folded).collect();
    for cell in cells(other).filter(|cell| matches!(Heading::of(cell), Heading::Other | Heading::MaybeMetadata)) {
        let is_name = |word: &&str| !is_figure(word) && (!is_sentence(cell) || !word.starts_with(char::is_lowercase));
        if words(cell).filter(is_name).any(|word| own.contains(&folded(word))) {
            return true;
        }
    }
    false
}

/// Returns the first rows' cells that have any text.
fn cells(sheet: &Table) -> impl Iterator<Item = &str> {
    sheet.rows().take(SAMPLE_ROWS).flat_map(|row| row.cells()).filter(|cell| !cell.is_empty())
}

fn words(cell: &str) -> impl Iterator<Item = &str> {
    cell.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty())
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
