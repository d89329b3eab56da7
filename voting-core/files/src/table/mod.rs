//! Reads a table from delimited text, or from an Excel or LibreOffice workbook.
//!
//! ```text
//!  bytes ─┬─ text ─────▶ decode ─▶ split ──┐
//!         └─ workbook ─▶ check its size ───┴─▶ Table: rows with line numbers, cells as displayed
//! ```
//!
//! This module does not interpret cells. It trims them and drops empty rows, keeping the original line numbers. [`Sheet`] also
//! reads what a workbook's formatting says.

mod charset;
mod decode;
mod guess;
mod looks;
mod packed;
mod separated;
mod sheets;
mod spelling;
mod stream;
mod workbook;

use std::borrow::Cow;
use std::ops::Range;

use thiserror::Error;

pub(crate) use decode::{EncodingDetector, XML};
pub use sheets::Sheet;
pub(crate) use stream::{RowError, Rows, separator, stated_separator};
pub(crate) use workbook::Workbook;

/// Maximum uncompressed size of a workbook: ample for 100,000 rows with dozens of columns.
pub const MAX_UNPACKED_BYTES: u64 = 256 * 1024 * 1024;
/// Maximum number of cells in a table, including empty ones between values.
pub const MAX_CELLS: usize = 8_000_000;

/// Rows of text.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Table {
    /// All cells, concatenated: separate strings would take several times the memory.
    text: String,
    /// Where each cell ends in the text.
    ends: Vec<u32>,
    rows: Vec<RowStart>,
    assumed: Option<&'static str>,
    readings: Vec<guess::Reading>,
    is_text: bool,
    /// The hidden rows, in order, from 0.
    hidden: Vec<Range<u32>>,
    /// The indexes of the cells that are struck through, in order.
    struck: Vec<usize>,
    /// The same for those in which a run of text is.
    corrected: Vec<usize>,
    /// The row of the first formula that has no result, from 1.
    uncalculated: Option<u64>,
}

/// A row's line number and the index of its first cell.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct RowStart {
    line: u32,
    first: u32,
}

/// Whether these first bytes belong to a workbook or an archive.
pub(crate) fn is_packed(begin: &[u8]) -> bool {
    workbook::kind(begin).is_some()
}

/// An error from reading a table.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum TableError {
    /// A known file type that is not a table.
    #[error("this is {0}, not a table: save it as a workbook (.xlsx, .ods) or as CSV")]
    OtherFile(&'static str),
    /// An unknown binary format.
    #[error("this file is neither text nor a workbook: save the table as a workbook (.xlsx, .ods) or as CSV")]
    NotText,
    /// Mixed or undetectable encodings.
    #[error("line {line} has characters in an unknown encoding: save the file as CSV in UTF-8, or as a workbook")]
    Encoding {
        /// The line, from 1.
        line: u64,
    },
    /// The declared encoding is unknown.
    #[error("`{0}` is not a known encoding")]
    UnknownEncoding(String),
    /// An unclosed quotation mark.
    #[error("a quotation mark in line {line} is never closed")]
    OpenQuote {
        /// The line, from 1.
        line: u64,
    },
    /// A password-protected workbook.
    #[error("the workbook is protected by a password: save it without one")]
    Protected,
    /// A damaged or unsupported workbook.
    #[error("the workbook cannot be read ({0}): open it and save it again")]
    Damaged(String),
    /// A formula has no stored result, as when a script wrote it.
    #[error("a formula in row {row} was never calculated: open the workbook in a spreadsheet program, and save it")]
    Uncalculated {
        /// The row, from 1.
        row: u64,
    },
    /// The workbook exceeds [`MAX_UNPACKED_BYTES`].
    #[error("the workbook unpacks to more than {} MiB, which is the limit: copy the columns you need into a new workbook", MAX_UNPACKED_BYTES >> 20)]
    Unpacked,
    /// Too many cells.
    #[error("the table has more than {MAX_CELLS} cells, which is the limit: delete the rows and columns you do not need")]
    Cells,
}

/// A row of a table.
#[derive(Debug, Clone, Copy)]
pub struct Row<'a> {
    table: &'a Table,
    line: u32,
    first: usize,
    end: usize,
}

/// Decodes a text file. Also returns the encoding's name if it had to be guessed.
///
/// # Errors
/// [`TableError`] if the file is not text, for example a workbook.
pub fn text_of(bytes: &[u8]) -> Result<(Cow<'_, str>, Option<&'static str>), TableError> {
    if is_packed(bytes) {
        return Err(TableError::OtherFile("an Excel workbook, or one of LibreOffice"));
    }
    let decode::Text { text, assumed, .. } = decode::decode(bytes, None)?;
    Ok((text, assumed))
}

impl Table {
    /// Reads a file. `encoding` is the sender's label, which applies unless the text shows another encoding.
    ///
    /// # Errors
    /// [`TableError`].
    pub fn read(bytes: &[u8], encoding: Option<&str>) -> Result<Self, TableError> {
        if let Some(kind) = workbook::kind(bytes) {
            return workbook::read(bytes, kind);
        }
        let text = decode::decode(bytes, encoding)?;
        let mut table = separated::read(&text.text)?;
        (table.assumed, table.readings, table.is_text) = (text.assumed, text.readings, true);
        Ok(table)
    }

    /// Reads every visible, non-empty sheet of a workbook, with its name.
    ///
    /// # Errors
    /// [`TableError`], also if the file is not a workbook.
    pub fn sheets(bytes: &[u8]) -> Result<Vec<(String, Self)>, TableError> {
        let sheets = Workbook::open(bytes)?.sheets()?;
        for (_, table) in &sheets {
            table.check_formulas()?;
        }
        Ok(sheets)
    }

    /// Refuses a formula without its result, whose cell would pass for an empty one.
    pub(crate) const fn check_formulas(&self) -> Result<(), TableError> {
        match self.uncalculated {
            Some(row) => Err(TableError::Uncalculated { row }),
            None => Ok(()),
        }
    }

    /// Returns the encoding's name if it had to be guessed.
    #[must_use]
    pub const fn assumed_encoding(&self) -> Option<&'static str> {
        self.assumed
    }

    /// Returns the encodings that fit the text about equally well, each with some words as it reads them. The assumed one comes
    /// first. There are none if the encoding is beyond doubt.
    pub fn possible_encodings(&self) -> impl Iterator<Item = (&'static str, &str)> {
        self.readings.iter().map(|(name, words)| (*name, words.as_str()))
    }

    /// Whether the source was delimited text, in which a missing quotation mark shifts all later cells.
    #[must_use]
    pub const fn is_text(&self) -> bool {
        self.is_text
    }

    /// Returns the non-empty rows.
    pub fn rows(&self) -> impl ExactSizeIterator<Item = Row<'_>> + Clone {
        self.rows.iter().enumerate().map(|(at, place)| self.row_from(at, *place))
    }

    /// Returns one of [`Self::rows`], from 0.
    #[must_use]
    pub fn row(&self, at: usize) -> Option<Row<'_>> {
        self.rows.get(at).map(|place| self.row_from(at, *place))
    }

    fn row_from(&self, at: usize, place: RowStart) -> Row<'_> {
        let end = self.rows.get(at + 1).map_or(self.ends.len(), |next| next.first as usize);
        Row { table: self, line: place.line, first: place.first as usize, end }
    }

    /// Number of cells in the longest row.
    #[must_use]
    pub fn width(&self) -> usize {
        self.rows().map(|row| row.len()).max().unwrap_or(0)
    }

    /// Begins a row; its cells follow.
    fn begin(&mut self, line: usize) -> Result<(), TableError> {
        let [line, first] = [line, self.ends.len()].map(u32::try_from);
        self.rows.push(RowStart { line: line.map_err(|_| TableError::Cells)?, first: first.map_err(|_| TableError::Cells)? });
        Ok(())
    }

    fn push(&mut self, cell: &str) -> Result<(), TableError> {
        if self.ends.len() >= MAX_CELLS {
            return Err(TableError::Cells);
        }
        self.text.push_str(trimmed(cell));
        self.ends.push(u32::try_from(self.text.len()).map_err(|_| TableError::Cells)?);
        Ok(())
    }

    /// Ends a row, dropping empty trailing cells, and the row itself if it is empty.
    fn end(&mut self) {
        let Some(place) = self.rows.last() else { return };
        let first = place.first as usize;
        while self.ends.len() > first && self.cell(self.ends.len() - 1).is_empty() {
            self.ends.pop();
        }
        if self.ends.len() == first {
            self.rows.pop();
        }
    }

    fn cell(&self, at: usize) -> &str {
        let end = |at: usize| self.ends.get(at).map_or(self.text.len(), |end| *end as usize);
        let begin = at.checked_sub(1).map_or(0, end);
        self.text.get(begin..end(at)).unwrap_or_default()
    }
}

impl<'a> Row<'a> {
    /// The line on which it begins, from 1; in a workbook the number of the row.
    #[must_use]
    pub const fn line(&self) -> u64 {
        self.line as u64
    }

    /// Number of cells up to the last non-empty one.
    #[must_use]
    pub const fn len(&self) -> usize {
        self.end - self.first
    }

    /// Whether the row has no cells. Never true for a row of a [`Table`].
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.end == self.first
    }

    /// A cell, from 0; empty where the row is shorter.
    #[must_use]
    pub fn cell(&self, at: usize) -> &'a str {
        if at < self.len() { self.table.cell(self.first + at) } else { "" }
    }

    /// Whether the workbook hides the row, by hand or by a filter. Only the rows of a [`Sheet`] know.
    #[must_use]
    pub fn is_hidden(&self) -> bool {
        let hidden = &self.table.hidden;
        hidden.get(hidden.partition_point(|rows| rows.end < self.line)).is_some_and(|rows| rows.start < self.line)
    }

    /// Whether a cell has text, and all of it is struck through. Only the rows of a [`Sheet`] know.
    #[must_use]
    pub fn is_struck(&self, at: usize) -> bool {
        at < self.len() && self.table.struck.binary_search(&(self.first + at)).is_ok()
    }

    /// Whether any of a cell's text is struck through, such as a digit that has been corrected.
    pub(crate) fn has_struck_text(&self, at: usize) -> bool {
        self.is_struck(at) || (at < self.len() && self.table.corrected.binary_search(&(self.first + at)).is_ok())
    }

    /// Returns the cells.
    pub fn cells(self) -> impl Iterator<Item = &'a str> {
        (0..self.len()).map(move |at| self.cell(at))
    }
}

/// Trims white space and invisible characters.
fn trimmed(cell: &str) -> &str {
    cell.trim_matches(|c: char| c.is_whitespace() || matches!(c, '\u{200b}' | '\u{2060}' | '\u{feff}'))
}

#[cfg(test)]
mod tests;
