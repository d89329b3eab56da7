//! What is wrong with a file of rules or a table of labels, and where.

use std::fmt;

use voting_count::text::sanitize;

/// A mistake in a file of rules, or in a table of labels. `Display` gives its line, its key and the reason.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RulesFileError {
    reason: String,
    field: Option<String>,
    line: Option<u64>,
}

impl RulesFileError {
    pub(super) fn new(reason: impl fmt::Display) -> Self {
        Self { reason: sanitize(&reason.to_string()).replace('\n', " "), field: None, line: None }
    }

    pub(super) fn of_field(self, field: &str) -> Self {
        Self { field: Some(sanitize(field).replace('\n', " ")).filter(|field| !field.is_empty()), ..self }
    }

    pub(super) fn at(self, line: u64) -> Self {
        Self { line: Some(line), ..self }
    }

    /// The key at fault, as a path such as `limits[0].at_most`.
    #[must_use]
    pub fn field(&self) -> Option<&str> {
        self.field.as_deref()
    }

    /// The line, from 1.
    #[must_use]
    pub const fn line(&self) -> Option<u64> {
        self.line
    }

    /// The reason alone, as a sentence without its capital and full stop.
    #[must_use]
    pub fn reason(&self) -> &str {
        &self.reason
    }
}

impl fmt::Display for RulesFileError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.line, &self.field) {
            (Some(line), Some(field)) => write!(f, "line {line}, `{field}`: ")?,
            (Some(line), None) => write!(f, "line {line}: ")?,
            (None, Some(field)) => write!(f, "`{field}`: ")?,
            (None, None) => {}
        }
        f.write_str(&self.reason)
    }
}

impl std::error::Error for RulesFileError {}
