//! Reads voter lists from files and from JSON.

use voting_core::formats::table::{Table, TableError};
use voting_core::text::is_formula;

use super::columns::{Collector, Field, ParsedList, read};
use super::{Issue, List, MAX_LABEL_BYTES};
use crate::codes::Code;
use crate::problem::Problem;

/// The uploader's options for parsing a file.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct ParseOptions {
    /// The field of each column. `None` skips a column.
    pub(crate) columns: Option<Vec<Option<Field>>>,
    /// The encoding of a text.
    pub(crate) encoding: Option<String>,
}

impl ParseOptions {
    /// Parses a column list such as `number,first_name,last_name,-,email`.
    pub(crate) fn new(columns: Option<&str>, encoding: Option<String>) -> Result<Self, Problem> {
        let field = |name: &str| match name.trim() {
            "" | "-" => Ok(None),
            name => Field::named(name).map(Some).ok_or_else(|| {
                let name: String = name.chars().take(40).collect();
                Problem::new(
                    Code::InvalidRequest,
                    format!("`{name}` is no column; there are {}, and `-`", Field::names().join(", ")),
                )
            }),
        };
        let columns = columns.map(|columns| columns.split(',').map(field).collect::<Result<_, _>>()).transpose()?;
        Ok(Self { columns, encoding })
    }
}

/// Reads voters from a file of any kind.
pub(crate) fn parse(bytes: &[u8], options: &ParseOptions) -> Result<(Table, ParsedList), TableError> {
    let table = Table::read(bytes, options.encoding.as_deref())?;
    let reading = read(&table, options.columns.as_deref());
    Ok((table, reading))
}

/// Validates rows of line number, address, name and weight.
pub(crate) fn check_rows(rows: impl Iterator<Item = (u64, String, Option<String>, Option<u64>)>) -> (List, Vec<Issue>) {
    let mut collector = Collector::default();
    for (line, email, name, weight) in rows {
        collector.voter(line, email, name, weight);
    }
    collector.done()
}

/// Checks a credential's label, which may be empty. Refuses one that a spreadsheet would run as a formula.
pub(crate) fn check_name(name: &str) -> Result<(), String> {
    if name.is_empty() {
        return Ok(());
    }
    if is_formula(name) {
        return Err(format!("the name begins with `{}`, which a spreadsheet would run as a formula", &name[..1]));
    }
    voting_core::text::check_line(name, MAX_LABEL_BYTES).map_err(|error| format!("the name {error}"))
}
