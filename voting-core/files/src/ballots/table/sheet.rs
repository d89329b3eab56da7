//! Repeatable iteration over the rows of delimited text or of a workbook's sheet.

use std::collections::HashSet;

use csv::StringRecord;

use super::cells::trimmed;
use crate::ballots::input::{Input, decode_error};
use crate::ballots::{ReadError, Reason};
use crate::table::{RowError, Rows, Table, TableError, separator, stated_separator};

/// A table that can be read several times.
pub(super) enum Sheet<'a, 'f> {
    Text {
        input: &'a mut Input<'f>,
        separator: u8,
        /// Length of a first line that names the separator.
        begins: usize,
        /// Whether each line is a name and a total, separated only by a space or a colon.
        is_tally: bool,
    },
    Workbook(&'a Table),
}

/// A non-empty row.
#[derive(Debug, Clone, Default)]
pub(super) struct Row {
    /// From 1.
    pub(super) line: u64,
    cells: StringRecord,
}

impl Row {
    /// A cell, from 0; empty where the row is shorter.
    pub(super) fn cell(&self, at: usize) -> &str {
        trimmed(self.cells.get(at).unwrap_or_default())
    }

    pub(super) fn cells(&self) -> impl DoubleEndedIterator<Item = &str> + ExactSizeIterator {
        (0..self.cells.len()).map(|at| self.cell(at))
    }

    /// Number of cells up to the last non-empty one.
    pub(super) fn width(&self) -> usize {
        self.cells().rposition(|cell| !cell.is_empty()).map_or(0, |last| last + 1)
    }

    /// Number of non-empty cells.
    pub(super) fn filled(&self) -> usize {
        self.cells().filter(|cell| !cell.is_empty()).count()
    }

    /// Whether the row is blank or a Markdown code fence.
    fn is_empty(&self) -> bool {
        let mut cells = self.cells().filter(|cell| !cell.is_empty());
        cells.next().is_none_or(|cell| is_fence(cell) && cells.next().is_none())
    }
}

impl<'a, 'f> Sheet<'a, 'f> {
    /// Opens delimited text, detecting its separator.
    pub(super) fn of_text(input: &'a mut Input<'f>) -> Result<Self, ReadError> {
        let head = input.head()?;
        let (separator, begins) = stated_separator(&head).unwrap_or_else(|| (separator(&head), 0));
        let lines = || head.lines().map(trimmed).filter(|line| !line.is_empty());
        let names: HashSet<&str> = lines().filter_map(|line| Some(name_and_number(line)?.0)).collect();
        let is_tally = names.len() > 1 && names.len() == lines().count();
        Ok(Self::Text { input, separator, begins, is_tally })
    }

    /// Calls `visit` with each non-empty row until it returns `false`.
    pub(super) fn rows(&mut self, visit: &mut dyn FnMut(&Row) -> Result<bool, ReadError>) -> Result<(), ReadError> {
        let mut row = Row::default();
        match self {
            Self::Text { input, separator, begins, is_tally } => {
                let mut text = input.text()?;
                std::io::copy(&mut std::io::Read::take(&mut text, *begins as u64), &mut std::io::sink())?;
                let mut rows = Rows::new(text, *separator, u64::from(*begins > 0));
                while let Some(line) = rows.next(&mut row.cells).map_err(wrong)? {
                    row.line = line;
                    if let Some((name, number)) = name_and_number(row.cell(0)).filter(|_| *is_tally) {
                        row.cells = StringRecord::from(vec![name, number]);
                    }
                    if !row.is_empty() && !visit(&row)? {
                        break;
                    }
                }
            }
            Self::Workbook(table) => {
                for kept in table.rows() {
                    row.line = kept.line();
                    row.cells.clear();
                    kept.cells().for_each(|cell| row.cells.push_field(cell));
                    if !visit(&row)? {
                        break;
                    }
                }
            }
        }
        Ok(())
    }
}

/// Whether a cell opens or closes a Markdown code block.
pub(super) fn is_fence(cell: &str) -> bool {
    cell.starts_with("```") || cell.starts_with("~~~")
}

/// Splits a line such as `Ada Lark: 12`.
pub(super) fn name_and_number(line: &str) -> Option<(&str, &str)> {
    let at = line.rfind(|c: char| !c.is_ascii_digit())?;
    let (name, number) = (line.get(..=at)?, line.get(at..)?.trim_start_matches(|c: char| !c.is_ascii_digit()));
    let name = name.trim_end_matches([' ', '\t', ':', '=']);
    let is_apart = name.len() <= at && name.contains(char::is_alphabetic) && !name.contains([',', ';', '\t', '>']);
    (is_apart && !number.is_empty()).then_some((name, number))
}

fn wrong(error: RowError) -> ReadError {
    match error {
        RowError::Io(error) => error.into(),
        RowError::Table(TableError::OpenQuote { line }) => {
            ReadError::new(Reason::Wrong, "a quotation mark is never closed", "close it or remove it").at(line)
        }
        RowError::Table(error) => decode_error(error),
    }
}
