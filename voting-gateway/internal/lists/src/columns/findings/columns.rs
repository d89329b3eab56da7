//! Columns that are not read or may be misread, and details that may be wrong.

use std::collections::HashSet;

use voting_api::ListChoices;
use voting_core::text::is_garbled;

use super::dates::when;
use super::facts::{Facts, reading_as};
use super::finding::{Finding, Kind, examples};
use crate::columns::Field;
use crate::columns::assign::{INSPECTED_CELLS, is_further_address};
use crate::columns::grid::{Record, clipped};
use crate::columns::words::{Words, has_digit, is_digits, plain, words};
use crate::issue;

/// The length of an example of an encoding.
const EXAMPLE_CHARS: usize = 40;
/// The longest text that is suggested as a member number.
const MAX_NUMBER_BYTES: usize = 40;

static NUMBER: Words = Words::new("no nr num number nummer numero id ref reference code key");
/// Parts of headings over numbers that identify something else.
static OTHER_NUMBERS: Words = Words::new("phone tel mobil handy fax iban bank konto zip plz fee beitrag amount betrag balance");

pub(super) fn find(facts: &Facts<'_>) -> Vec<Finding> {
    let grid = facts.grid;
    let ignored: Vec<&str> = facts.unread().map(|(_, column)| column.name.as_str()).collect();
    let by_letter = facts.people().filter(|(voter, _)| voter.email.is_none() && !voter.label.contains('@'));
    let count = by_letter.clone().count();
    let is_incomplete = |row: &Record<'_>| {
        !row.get(Field::Street).is_empty() && row.get(Field::City).is_empty() && row.get(Field::PostalCode).is_empty()
    };
    let incomplete: Vec<_> = by_letter.map(|(_, row)| row).filter(is_incomplete).collect();
    let garbled: Vec<_> =
        facts.people().filter(|(voter, _)| voter.name.as_deref().is_some_and(is_garbled)).map(|(_, row)| row).collect();
    let found = [
        number_column(facts),
        address_column(facts),
        Finding::about(Kind::Garbled, "", &garbled),
        Finding::about(Kind::PostalIncomplete, "", &incomplete),
        short_postal_codes(facts),
        unknown_languages(facts),
        (!grid.columns.is_empty() && grid.read_sheets().all(|sheet| sheet.head().is_none()))
            .then(|| Finding::new(Kind::NoHeadings, "")),
        (!ignored.is_empty()).then(|| Finding::new(Kind::ColumnsIgnored, ignored.join(", "))),
        assumed_encoding(facts),
        (count > 0).then(|| Finding { count, ..Finding::new(Kind::WithoutAddress, count.to_string()) }),
    ];
    possible_encodings(facts).chain(found.into_iter().flatten()).collect()
}

/// Suggests a column of member numbers, if the lack of one causes problems.
fn number_column(facts: &Facts<'_>) -> Option<Finding> {
    use issue::Kind::{AddressTwice, NoColumn, Nobody};
    let is_needed = facts.issues.iter().any(|issue| matches!(issue.kind, AddressTwice | Nobody | NoColumn));
    if !is_needed || facts.grid.column_of(Field::Number).is_some() {
        return None;
    }
    let rows = facts.taken().count();
    let candidates =
        facts.unread().filter(|(_, column)| !OTHER_NUMBERS.is_part_of(&plain(&column.heading))).filter_map(|(at, column)| {
            let sample: Vec<&str> = facts.cells(at).take(INSPECTED_CELLS).collect();
            let is_date = |cell: &str| cell.matches(['.', '/', '-']).count() == 2 && when(cell).is_some();
            let is_number =
                |cell: &str| has_digit(cell) && cell.len() <= MAX_NUMBER_BYTES && !cell.contains(['@', '+']) && !is_date(cell);
            if sample.iter().filter(|cell| is_number(cell)).count() * 4 <= sample.len() * 3 {
                return None;
            }
            // A column that counts the rows changes its meaning when somebody leaves.
            let counts_rows = (1_u64..).zip(&sample).all(|(row, cell)| cell.parse() == Ok(row));
            let is_distinct = facts.cells(at).collect::<HashSet<_>>().len() * 10 >= rows * 9;
            is_distinct.then(|| ((counts_rows, !NUMBER.has_any(&words(&column.heading))), column))
        });
    let (_, column) = candidates.min_by_key(|(rank, _)| *rank)?;
    Some(
        Finding::new(Kind::NumberColumn, &column.name)
            .with(column.samples.join(", "))
            .remedy(reading_as(column, Some(Field::Number))),
    )
}

/// Names a second column of addresses, if the choice between them was a guess.
fn address_column(facts: &Facts<'_>) -> Option<Finding> {
    let read = facts.grid.column_of(Field::Email).filter(|read| !read.is_chosen && !is_further_address(&read.heading))?;
    let has_addresses = |samples: &[String]| !samples.is_empty() && samples.iter().all(|sample| sample.contains('@'));
    let (_, other) = facts.unread().find(|(_, other)| has_addresses(&other.samples) && !is_further_address(&other.heading))?;
    Some(Finding::new(Kind::AddressColumn, &other.name).with(&read.name).remedy(reading_as(other, Some(Field::Email))))
}

/// Postal codes of four digits among those of five, in a list for one country.
fn short_postal_codes(facts: &Facts<'_>) -> Option<Finding> {
    let of_length = |length: usize| {
        let is_long = move |code: &str| code.len() == length && is_digits(code);
        facts.taken().filter(move |row| is_long(row.get(Field::PostalCode)) && row.get(Field::Country).is_empty())
    };
    let short: Vec<_> = of_length(4).collect();
    let found = Finding::about(Kind::PostalCodeShort, "", &short).filter(|_| short.len() <= of_length(5).count())?;
    Some(found.with(examples(short.iter().map(|row| format!("{} {}", row.get(Field::PostalCode), clipped(row.get(Field::City)))))))
}

fn unknown_languages(facts: &Facts<'_>) -> Option<Finding> {
    let unknown = facts.people().filter(|(voter, row)| voter.language.is_none() && !row.get(Field::Language).is_empty());
    let rows: Vec<_> = unknown.map(|(_, row)| row).collect();
    Some(Finding::about(Kind::LanguageUnknown, "", &rows)?.with(examples(rows.iter().map(|row| clipped(row.get(Field::Language))))))
}

/// One finding for each encoding that fits, the assumed one first.
fn possible_encodings<'a>(facts: &Facts<'a>) -> impl Iterator<Item = Finding> + use<'a> {
    let grid = facts.grid;
    grid.read_sheets().flat_map(|sheet| sheet.sheet.table.possible_encodings()).map(|(encoding, words)| {
        let remedy = ListChoices { encoding: Some(encoding.to_owned()), ..ListChoices::default() };
        Finding::new(Kind::EncodingAmbiguous, words).with(encoding).remedy(Some(remedy))
    })
}

fn assumed_encoding(facts: &Facts<'_>) -> Option<Finding> {
    let table = &facts.grid.read_sheets().next()?.sheet.table;
    let encoding = table.assumed_encoding()?;
    let example = table.rows().flat_map(|row| row.cells()).find(|cell| !cell.is_ascii()).unwrap_or_default();
    Some(Finding::new(Kind::EncodingAssumed, example.chars().take(EXAMPLE_CHARS).collect::<String>()).with(encoding))
}
