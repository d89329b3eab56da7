//! Tells a sheet of notes from one with votes that cannot be read. In doubt, it is not notes.

use std::collections::HashSet;
use std::ops::RangeInclusive;

use super::SAMPLE_ROWS;
use super::vocabulary::{Heading, folded, in_brackets};
use crate::ballots::answers::side;
use crate::table::Table;

/// The most rows of a sheet that is taken for notes.
const MAX_ROWS: usize = 30;

/// Whether a sheet could neither add to the `counted` one, nor hold a count of its own, however it was corrected.
pub(super) fn is_only_notes(sheet: &Table, counted: &Table) -> bool {
    sheet.rows().len() <= MAX_ROWS && !has_signs_of_votes(sheet) && !names_anybody_on(sheet, counted)
}

/// Totals and marks need figures, and ballots have answers such as `No`, or repeat the names in them.
fn has_signs_of_votes(sheet: &Table) -> bool {
    let mut seen = HashSet::new();
    for (at, row) in sheet.rows().enumerate() {
        for cell in row.cells().filter(|cell| !cell.is_empty()) {
            if figures_in(cell, at == 0) > 0 || side(cell).is_some() || matches!(Heading::of(cell), Heading::Rank { .. }) {
                return true;
            }
            // Two sentences may well share a word.
            let parts = if is_sentence(cell) { vec![cell] } else { words(cell).filter(|word| !is_number(word)).collect() };
            if !parts.into_iter().all(|part| seen.insert(part.to_lowercase())) {
                return true;
            }
        }
    }
    false
}

/// Counts a cell's numbers and tallies, without dates, times and the year in a title.
fn figures_in(cell: &str, is_title: bool) -> usize {
    if words(cell).next().is_none() {
        return 1;
    }
    let has_number_in =
        |range: RangeInclusive<u16>| words(cell).any(|word| word.parse().is_ok_and(|number| range.contains(&number)));
    let has_year = has_number_in(1990..=2099);
    let has_date = has_year && has_number_in(1..=31);
    let mut figures: usize = 0;
    // A date in words has a day and a year.
    let mut of_date = if has_date { 2 } else { usize::from(has_year && is_title) };
    for piece in cell.split_whitespace() {
        let is_time = piece.split_once(':').is_some_and(|(hour, minute)| hour.parse::<u8>().is_ok() && minute.len() >= 2);
        let is_date = has_date && piece.matches(['-', '.', '/']).count() >= 2;
        if is_date {
            of_date = 0;
        } else if !is_time {
            figures += words(piece).filter(|word| is_number(word)).count();
        }
    }
    figures.saturating_sub(of_date)
}

/// Whether a sheet has any word that could be part of a candidate's name on another.
fn names_anybody_on(sheet: &Table, other: &Table) -> bool {
    let own: HashSet<String> = sheet.rows().flat_map(|row| row.cells()).flat_map(words).map(folded).collect();
    let has_title = other.width() > 1 && other.row(0).is_some_and(|row| row.cells().filter(|cell| !cell.is_empty()).count() < 2);
    for cell in other.rows().take(SAMPLE_ROWS).skip(usize::from(has_title)).flat_map(|row| row.cells()) {
        let name = in_brackets(cell).map_or(cell, |(_, name)| name);
        let is_part = |word: &&str| !is_number(word) && (!is_sentence(name) || !word.starts_with(char::is_lowercase));
        if matches!(Heading::of(name), Heading::Other | Heading::MaybeMetadata)
            && words(name).filter(is_part).any(|word| own.contains(&folded(word)))
        {
            return true;
        }
    }
    false
}

fn words(cell: &str) -> impl Iterator<Item = &str> {
    cell.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty())
}

/// Whether a cell reads like `Counted by Kim`, and not like a list of names.
fn is_sentence(cell: &str) -> bool {
    let has_small_word = words(cell).any(|word| word.starts_with(char::is_lowercase));
    cell.starts_with(char::is_uppercase) && has_small_word && !cell.contains(['>', '|', ';', '=', '\n'])
}

/// Whether a word is a number, even a mistyped one, or a tally.
fn is_number(word: &str) -> bool {
    word.contains(char::is_numeric) || word.chars().all(|mark| "IlxX".contains(mark))
}
