//! Why bylaws do not fit a contest.

use thiserror::Error;

/// A rule that cannot be applied, or that contradicts another.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[error("{reason}")]
#[non_exhaustive]
pub struct Flaw {
    /// The key at fault, as a path such as `limits[0].at_most`.
    pub field: String,
    /// The reason, as a sentence without its capital and full stop.
    pub reason: String,
}

impl Flaw {
    /// Creates a flaw.
    #[must_use]
    pub fn new(field: impl Into<String>, reason: impl Into<String>) -> Self {
        Self { field: field.into(), reason: reason.into() }
    }

    /// Returns this flaw unless the rule `holds`.
    ///
    /// # Errors
    /// The flaw.
    pub fn unless(holds: bool, field: &str, reason: &str) -> Result<(), Self> {
        if holds { Ok(()) } else { Err(Self::new(field, reason)) }
    }
}
