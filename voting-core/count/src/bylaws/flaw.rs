//! Why bylaws do not fit a contest.

use thiserror::Error;

use crate::cause::Cause;

/// A rule that cannot be applied, or that contradicts another.
#[derive(Debug, Clone, Eq, Error)]
#[error("{reason}")]
#[non_exhaustive]
pub struct Flaw {
    /// The key at fault, as a path such as `limits[0].at_most`.
    pub field: String,
    /// The reason, as a sentence without its capital and full stop.
    pub reason: String,
    cause: Option<Box<Cause>>,
}

impl Flaw {
    /// Creates a flaw.
    #[must_use]
    pub fn new(field: impl Into<String>, reason: impl Into<String>) -> Self {
        Self { field: field.into(), reason: reason.into(), cause: None }
    }

    /// Returns this flaw unless the rule `holds`.
    ///
    /// # Errors
    /// The flaw.
    pub fn unless(holds: bool, field: &str, reason: &str) -> Result<(), Self> {
        if holds { Ok(()) } else { Err(Self::new(field, reason)) }
    }

    /// Like [`Self::new`], with a reason that can be translated.
    #[doc(hidden)]
    #[must_use]
    pub fn of(field: impl Into<String>, cause: impl Into<Cause>) -> Self {
        let cause: Cause = cause.into();
        Self { field: field.into(), reason: cause.to_string(), cause: Some(Box::new(cause)) }
    }

    /// Like [`Self::unless`], with a reason that can be translated.
    ///
    /// # Errors
    /// The flaw.
    #[doc(hidden)]
    pub fn require(holds: bool, field: &str, cause: impl Into<Cause>) -> Result<(), Self> {
        if holds { Ok(()) } else { Err(Self::of(field, cause)) }
    }

    /// Returns the reason for any language, unless the flaw was made from a plain text.
    #[doc(hidden)]
    #[must_use]
    pub fn cause(&self) -> Option<&Cause> {
        self.cause.as_deref()
    }
}

/// Programs compare a flaw with one from [`Flaw::new`], so only the public fields count.
impl PartialEq for Flaw {
    fn eq(&self, other: &Self) -> bool {
        self.field == other.field && self.reason == other.reason
    }
}
