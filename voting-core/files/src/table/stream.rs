//! Streams the rows of delimited text, holding one row in memory.

use std::cell::Cell;
use std::io::{self, Chain, Read};

use csv::{ErrorKind, StringRecord};

use super::TableError;

pub(super) const SEPARATORS: [u8; 3] = *b"\t;,";
/// Number of rows examined to detect the separator.
const SAMPLE_ROWS: usize = 50;
/// A sentinel row appended to the text. An unclosed quote absorbs it into a cell.
const SENTINEL: &str = "\u{1}";
/// Longest row: three times one that names a thousand candidates in full. Bounds the effect of an unclosed quote.
const MAX_ROW_BYTES: u64 = 1024 * 1024;

/// The rows of a text with LF line endings.
pub(crate) struct Rows<R> {
    reader: csv::Reader<LimitedReader<Chain<R, &'static [u8]>>>,
    /// Lines before the text.
    skipped: u64,
    line: u64,
}

impl<R: Read> Rows<R> {
    /// `skipped` is the number of lines before `text`.
    pub(crate) fn new(text: R, separator: u8, skipped: u64) -> Self {
        let text = LimitedReader { text: text.chain(b"\n\x01".as_slice()), passed: 0, bound: Cell::new(0) };
        let reader = csv::ReaderBuilder::new().has_headers(false).flexible(true).delimiter(separator).from_reader(text);
        Self { reader, skipped, line: skipped + 1 }
    }

    /// Reads the next row and returns its first line, from 1. Skips empty lines.
    pub(crate) fn next(&mut self, row: &mut StringRecord) -> Result<Option<u64>, RowError> {
        let open = |line| RowError::Table(TableError::OpenQuote { line });
        self.reader.get_ref().bound.set(self.reader.position().byte() + MAX_ROW_BYTES);
        match self.reader.read_record(row) {
            Ok(true) => {}
            Ok(false) => return Err(open(self.line)),
            Err(error) => {
                return Err(match error.into_kind() {
                    ErrorKind::Io(error) if error.kind() == io::ErrorKind::FileTooLarge => {
                        open(self.reader.position().line() + self.skipped)
                    }
                    ErrorKind::Io(error) => RowError::Io(error),
                    _ => RowError::Table(TableError::Encoding { line: self.reader.position().line() + self.skipped }),
                });
            }
        }
        if row.len() == 1 && row.get(0) == Some(SENTINEL) {
            return Ok(None);
        }
        let within = row.as_slice().bytes().filter(|byte| *byte == b'\n').count() as u64;
        let begins = (self.reader.position().line() + self.skipped).saturating_sub(within);
        if row.iter().next_back().is_some_and(|cell| cell.ends_with(SENTINEL)) {
            return Err(open(begins)); // the text ends within the row
        }
        self.line = begins.saturating_sub(1);
        Ok(Some(self.line))
    }
}

/// An error from reading a row.
pub(crate) enum RowError {
    Io(io::Error),
    Table(TableError),
}

/// A reader that fails when the current row exceeds its size limit.
struct LimitedReader<R> {
    text: R,
    passed: u64,
    bound: Cell<u64>,
}

impl<R: Read> Read for LimitedReader<R> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        if self.passed > self.bound.get() {
            return Err(io::ErrorKind::FileTooLarge.into());
        }
        let length = self.text.read(into)?;
        self.passed += length as u64;
        Ok(length)
    }
}

/// Parses Excel's optional first line `sep=;`. Returns the separator and the line's length.
pub(crate) fn stated_separator(text: &str) -> Option<(u8, usize)> {
    let (first, _) = text.split_once('\n').unwrap_or((text, ""));
    let named = first.trim_matches('"').strip_prefix("sep=").map(str::as_bytes);
    match named {
        Some([separator]) if SEPARATORS.contains(separator) => Some((*separator, first.len() + 1)),
        _ => None,
    }
}

/// Detects the separator: the one that gives the most rows of equal width, and then the widest rows.
pub(crate) fn separator(text: &str) -> u8 {
    let widths = |separator: u8| widths_between_quotes(text, separator).unwrap_or_else(|| widths_as_read(text, separator));
    let alike = |separator: &u8| {
        let widths = widths(*separator);
        widths.iter().filter(|width| **width > 1).map(|width| (widths.iter().filter(|other| *other == width).count(), *width)).max()
    };
    SEPARATORS.into_iter().rev().max_by_key(alike).unwrap_or(b',')
}

/// Returns the widths of the first rows, ignoring separators and line breaks in quotes; `None` if a quote is unclosed.
fn widths_between_quotes(text: &str, separator: u8) -> Option<Vec<usize>> {
    let (mut widths, mut width, mut is_quoted, mut is_empty) = (Vec::new(), 1, false, true);
    for byte in text.bytes() {
        match byte {
            b'"' => is_quoted = !is_quoted,
            b'\n' if !is_quoted => {
                if !is_empty {
                    widths.push(width);
                }
                if widths.len() == SAMPLE_ROWS {
                    return Some(widths);
                }
                (width, is_empty) = (1, true);
                continue;
            }
            _ if byte == separator && !is_quoted => width += 1,
            _ => {}
        }
        is_empty = false;
    }
    if !is_empty {
        widths.push(width);
    }
    (!is_quoted).then_some(widths)
}

fn widths_as_read(text: &str, separator: u8) -> Vec<usize> {
    let mut reader = csv::ReaderBuilder::new().has_headers(false).flexible(true).delimiter(separator).from_reader(text.as_bytes());
    reader.records().take(SAMPLE_ROWS).map_while(Result::ok).map(|record| record.len()).collect()
}
