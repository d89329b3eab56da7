//! Errors from counting a ballot file.

use std::fmt;

use thiserror::Error;

/// Why a file was not counted, and what to do about it.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[error("{what}")]
pub struct CountError {
    /// The problem.
    pub what: String,
    /// The suggested remedy.
    pub next: String,
}

pub(super) type Result<T, E = CountError> = std::result::Result<T, E>;

impl CountError {
    pub(super) fn new(what: impl fmt::Display, next: impl fmt::Display) -> Self {
        Self { what: what.to_string(), next: next.to_string() }
    }
}
