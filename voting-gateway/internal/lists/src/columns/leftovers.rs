//! What programs leave in cells: `NULL`, `1001.0`, `="0017"`.

use super::Field;
use super::words::is_digits;

/// How databases and scripts write an empty cell. Letter case counts: Null and Nan are names.
const NOTHING: [&str; 14] =
    ["NULL", "null", "(null)", "\\N", "nan", "NaN", "NaT", "None", "<NA>", "N/A", "n/a", "undefined", "(blank)", "(Leer)"];

/// Returns what a cell of this field means. `has_decimals` says that `12.0` stands beside `12.1`, and so is no plain 12.
pub(super) fn cleaned(cell: &str, field: Field, has_decimals: bool) -> &str {
    // Exports write this so that Excel keeps the zeros.
    let cell = cell.strip_prefix("=\"").and_then(|cell| cell.strip_suffix('"')).unwrap_or(cell);
    match field {
        _ if is_nothing(cell) => "",
        Field::Number | Field::Email | Field::Weight | Field::AddressExtra if cell == "NA" => "",
        // A lookup turns an empty cell into 0.
        Field::Name | Field::FirstName | Field::LastName | Field::Email | Field::AddressExtra if cell == "0" => "",
        Field::Number | Field::PostalCode | Field::HouseNumber => {
            let cell = cell.strip_prefix('\'').filter(|digits| is_digits(digits)).unwrap_or(cell);
            decimals(cell).filter(|(_, part)| !has_decimals && is_zero(part)).map_or(cell, |(whole, _)| whole)
        }
        // Google Contacts puts several values in one cell.
        Field::Email | Field::OtherEmail => cell.split(" ::: ").next().unwrap_or(cell),
        _ => cell,
    }
}

pub(super) fn is_nothing(cell: &str) -> bool {
    NOTHING.contains(&cell)
}

/// Whether a cell is a number with decimals that are not zero.
pub(super) fn has_decimals(cell: &str) -> bool {
    decimals(cell).is_some_and(|(_, part)| !is_zero(part))
}

/// Splits off one or two decimals. Three would be thousands.
fn decimals(cell: &str) -> Option<(&str, &str)> {
    cell.split_once(['.', ',']).filter(|(whole, part)| is_digits(whole) && is_digits(part) && part.len() <= 2)
}

fn is_zero(digits: &str) -> bool {
    digits.bytes().all(|digit| digit == b'0')
}
