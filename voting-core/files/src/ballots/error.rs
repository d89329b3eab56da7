//! Errors in ballot files.

use std::fmt;

use thiserror::Error;

use super::file::describe;
use super::{Advice, Format, Setting};

/// An error from reading a ballot file.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub struct ReadError {
    /// The kind of error.
    pub reason: Reason,
    /// The detected format, if any.
    pub format: Option<Format>,
    /// Line, from 1; in a workbook the number of the row.
    pub line: Option<u64>,
    /// The problem, phrased to follow "line N: ".
    pub what: String,
    /// What to do about it.
    pub advice: Advice,
    /// For an ambiguous file, the values that resolve it: names of columns, sheets or contests.
    pub choices: Vec<String>,
    pub(super) is_in_workbook: bool,
    /// Whether it is a table whose layout was not found. Its `format` then says only that it is a table.
    pub(super) lacks_layout: bool,
    /// Whether no other reading of the file may be tried.
    pub(crate) is_final: bool,
}

/// The kind of a [`ReadError`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Reason {
    /// An I/O error.
    Io,
    /// The format is unknown or holds no ballots.
    Unknown,
    /// The file breaks the rules of its format.
    Wrong,
    /// The file is ambiguous. This option resolves it.
    Ambiguous(Setting),
    /// The file exceeds a size limit.
    TooLarge,
}

impl ReadError {
    /// Creates an error about the whole file.
    #[must_use]
    pub fn new(reason: Reason, what: impl fmt::Display, advice: impl Into<Advice>) -> Self {
        Self {
            reason,
            format: None,
            line: None,
            what: what.to_string(),
            advice: advice.into(),
            choices: Vec::new(),
            is_in_workbook: false,
            lacks_layout: false,
            is_final: false,
        }
    }

    /// Creates an error about a malformed line.
    #[must_use]
    pub fn wrong(line: u64, what: impl fmt::Display) -> Self {
        Self::new(Reason::Wrong, what, "correct the file").at(line)
    }

    /// Creates an error about an ambiguity that `setting` resolves.
    #[must_use]
    pub fn ambiguous(setting: Setting, what: impl fmt::Display, advice: impl Into<Advice>) -> Self {
        Self::new(Reason::Ambiguous(setting), what, advice)
    }

    /// Sets the choices, unless they are already set.
    #[must_use]
    pub fn with_choices(mut self, choices: &[String]) -> Self {
        if self.choices.is_empty() {
            self.choices = choices.to_vec();
        }
        self
    }

    /// Sets the line.
    #[must_use]
    pub fn at(self, line: u64) -> Self {
        Self { line: Some(line), ..self }
    }

    /// Sets the format, unless it is already set.
    #[must_use]
    pub fn with_format(self, format: Format) -> Self {
        Self { format: self.format.or(Some(format)), ..self }
    }

    /// Describes the detected format, if any.
    #[must_use]
    pub fn describe_format(&self) -> Option<String> {
        if self.lacks_layout {
            return Some(if self.is_in_workbook { "a workbook" } else { "CSV" }.to_owned());
        }
        self.format.map(|format| describe(format, self.is_in_workbook))
    }

    /// Returns the format, unless a table's layout was not found, and whether the file is a workbook.
    #[doc(hidden)]
    #[must_use]
    pub fn known_format(&self) -> (Option<Format>, bool) {
        (if self.lacks_layout { None } else { self.format }, self.is_in_workbook)
    }

    pub(super) fn without_layout(self) -> Self {
        Self { lacks_layout: true, ..self.with_format(Format::CsvCandidates) }
    }

    pub(super) fn into_final(self) -> Self {
        Self { is_final: true, ..self }
    }

    pub(super) fn in_workbook(self) -> Self {
        Self { is_in_workbook: true, ..self }
    }
}

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(line) = self.line {
            write!(f, "line {line}: ")?;
        }
        f.write_str(&self.what)
    }
}

impl From<std::io::Error> for ReadError {
    fn from(error: std::io::Error) -> Self {
        // Our `Read` adapters wrap errors of this type in `io::Error`.
        match error.downcast::<Self>() {
            Ok(wrong) => wrong,
            Err(error) => {
                Self::new(Reason::Io, format_args!("the file cannot be read: {error}"), "check the disk and the file's permissions")
            }
        }
    }
}
