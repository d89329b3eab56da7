//! Reads voter lists from files and from JSON.

use voting_core::formats::table::{Sheet, TableError};
use voting_core::text::is_formula;

use super::MAX_LABEL_BYTES;
use super::columns::{Collector, ParseOptions, ParsedList, read};

/// Reads voters from a file of any kind.
pub fn parse(bytes: &[u8], options: &ParseOptions) -> Result<ParsedList, TableError> {
    read(Sheet::read_all(bytes, options.choices().encoding.as_deref())?, options)
}

/// Validates rows of line number, address, name and weight.
pub fn check_rows(rows: impl Iterator<Item = (u64, String, Option<String>, Option<u64>)>) -> ParsedList {
    let mut collector = Collector::default();
    for (line, email, name, weight) in rows {
        collector.voter(line, email, name, weight);
    }
    ParsedList::of(collector)
}

/// Checks a credential's label, which may be empty. Refuses one that a spreadsheet would run as a formula.
pub fn check_name(name: &str) -> Result<(), String> {
    if name.is_empty() {
        return Ok(());
    }
    if is_formula(name) {
        return Err(format!("the name begins with `{}`, which a spreadsheet would run as a formula", &name[..1]));
    }
    voting_core::text::check_line(name, MAX_LABEL_BYTES).map_err(|error| format!("the name {error}"))
}
