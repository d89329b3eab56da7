//! Errors in ballot files, each with a suggested remedy.

use std::fmt;

use thiserror::Error;

use super::{Format, Setting};

/// An error from reading a ballot file.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub struct BallotFileError {
    /// The kind of error.
    pub reason: Reason,
    /// The detected format, if any.
    pub format: Option<Format>,
    /// Line, from 1; in a workbook the number of the row.
    pub line: Option<u64>,
    /// The problem, phrased to follow "line N: ".
    pub what: String,
    /// The suggested remedy.
    pub next: String,
    /// For an ambiguous file, the values that resolve it: names of columns, sheets or contests.
    pub choices: Vec<String>,
}

/// The kind of a [`BallotFileError`].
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

impl BallotFileError {
    /// Creates an error about the whole file.
    #[must_use]
    pub fn new(reason: Reason, what: impl fmt::Display, next: impl fmt::Display) -> Self {
        Self { reason, format: None, line: None, what: what.to_string(), next: next.to_string(), choices: Vec::new() }
    }

    /// Creates an error about a malformed line.
    #[must_use]
    pub fn wrong(line: u64, what: impl fmt::Display) -> Self {
        Self::new(Reason::Wrong, what, "correct the file").at(line)
    }

    /// Creates an error about an ambiguity that `setting` resolves.
    #[must_use]
    pub fn ambiguous(setting: Setting, what: impl fmt::Display, next: impl fmt::Display) -> Self {
        Self::new(Reason::Ambiguous(setting), what, next)
    }

    /// Sets the choices, unless they are already set.
    #[must_use]
    pub fn with_choices(mut self, choices: &[String]) -> Self {
        if self.choices.is_empty() {
            self.choices = choices.to_vec();
        }
        self
    }

    /// The former name of [`Self::with_choices`].
    #[deprecated(note = "renamed to `with_choices`")]
    #[must_use]
    pub fn among(self, choices: &[String]) -> Self {
        self.with_choices(choices)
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

    /// The former name of [`Self::with_format`].
    #[deprecated(note = "renamed to `with_format`")]
    #[must_use]
    pub fn taken_for(self, format: Format) -> Self {
        self.with_format(format)
    }
}

impl fmt::Display for BallotFileError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(line) = self.line {
            write!(f, "line {line}: ")?;
        }
        f.write_str(&self.what)
    }
}

impl From<std::io::Error> for BallotFileError {
    fn from(error: std::io::Error) -> Self {
        // Our `Read` adapters wrap errors of this type in `io::Error`.
        match error.downcast::<Self>() {
            Ok(wrong) => wrong,
            Err(error) => Self::new(
                Reason::Io,
                format_args!("the file cannot be read: {error}"),
                "check the disk, and the rights to the file",
            ),
        }
    }
}
