//! What is wrong with a file of rules or a table of labels, and where.

use std::fmt;

use voting_count::internal::Cause;
use voting_count::text::sanitize;

use crate::english::message;

/// A mistake in a file of rules, or in a table of labels. `Display` gives its line, its key and the reason.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RulesFileError {
    reason: String,
    cause: Box<Cause>,
    field: Option<String>,
    line: Option<u64>,
}

impl RulesFileError {
    pub(super) fn new(cause: impl Into<Cause>) -> Self {
        let cause: Cause = cause.into();
        Self { reason: one_line(&cause.to_string()), cause: Box::new(cause), field: None, line: None }
    }

    pub(super) fn of_field(self, field: &str) -> Self {
        Self { field: Some(one_line(field)).filter(|field| !field.is_empty()), ..self }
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

    /// The reason alone, for any language.
    #[doc(hidden)]
    #[must_use]
    pub fn cause(&self) -> &Cause {
        &self.cause
    }

    /// The line, the key and the reason, for any language.
    #[doc(hidden)]
    #[must_use]
    pub fn cause_with_place(&self) -> Cause {
        let place = match (self.line, &self.field) {
            (Some(line), Some(field)) => message!("flaw-at-line-and-key").with("line", line).with("key", field),
            (Some(line), None) => message!("flaw-at-line").with("line", line),
            (None, Some(field)) => message!("flaw-at-key").with("key", field),
            (None, None) => return self.cause().clone(),
        };
        place.with_part("reason", self.cause().clone())
    }
}

impl fmt::Display for RulesFileError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&one_line(&self.cause_with_place().to_string()))
    }
}

impl std::error::Error for RulesFileError {}

fn one_line(text: &str) -> String {
    sanitize(text).replace('\n', " ")
}
