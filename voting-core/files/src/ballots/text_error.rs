//! The error type whose advice is text. Programs construct and destructure it, so it cannot gain a field for [`Advice`](super::Advice).

use std::fmt;

use thiserror::Error;

use super::{Format, ReadError, Reason, Setting};

/// An error from writing a ballot file, or a [`ReadError`] with its advice as text.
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
}

impl fmt::Display for BallotFileError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(line) = self.line {
            write!(f, "line {line}: ")?;
        }
        f.write_str(&self.what)
    }
}

impl From<ReadError> for BallotFileError {
    fn from(ReadError { reason, format, line, what, advice, choices, .. }: ReadError) -> Self {
        Self { reason, format, line, what, next: advice.to_string(), choices }
    }
}

impl From<std::io::Error> for BallotFileError {
    fn from(error: std::io::Error) -> Self {
        error.downcast::<Self>().unwrap_or_else(|error| ReadError::from(error).into())
    }
}
