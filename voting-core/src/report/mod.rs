//! Counts ballot files offline and renders the result.
//!
//! ```text
//!  file ──formats::ballots──▶ Source ──tabulate──▶ Counted ──text──▶ what a returning officer signs
//!                                                     ├───json──▶ for programs
//!                                                     └───html──▶ a page, with ──flow──▶ a picture of the transfers
//! ```

mod columns;
mod command;
mod doubts;
mod flow;
mod html;
mod json;
mod names;
mod rounds;
mod rules;
mod settings;
mod tabulate;
mod text;
mod words;

use std::fmt;

use thiserror::Error;

pub use self::columns::fields;
pub use self::command::command_for;
pub use self::rules::{Rules, Seed};
pub use self::tabulate::Counted;
use crate::Digest;
use crate::formats::ballots::BallotFile;

/// A parsed ballot file with its name and hash.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Source {
    /// Its name, without the directory.
    pub name: String,
    /// SHA-256 of its bytes, as `sha256sum` prints it.
    pub digest: Digest,
    /// Its parsed content.
    pub file: BallotFile,
}

/// Why a file was not counted, and what to do about it.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[error("{what}")]
pub struct CountError {
    /// The problem.
    pub what: String,
    /// The suggested remedy.
    pub next: String,
}

type Result<T, E = CountError> = std::result::Result<T, E>;

impl CountError {
    fn new(what: impl fmt::Display, next: impl fmt::Display) -> Self {
        Self { what: what.to_string(), next: next.to_string() }
    }
}

impl Counted {
    /// Renders the report as plain text.
    #[must_use]
    pub fn text(&self) -> String {
        text::text(self)
    }

    /// Renders the report as a self-contained HTML page without scripts.
    #[must_use]
    pub fn page(&self) -> String {
        html::page(self)
    }

    /// Renders the report as JSON. docs/formats.md describes every field.
    ///
    /// # Errors
    /// [`CountError`] if serialization fails, which no known input causes.
    pub fn json(&self) -> Result<String> {
        json::json(self)
    }

    /// Renders the rounds in RCTab's JSON format, for visualizers.
    ///
    /// # Errors
    /// [`CountError`] if the method has no such rounds.
    pub fn rounds(&self) -> Result<String> {
        rounds::rounds(self)
    }

    /// Returns the winners in one line.
    #[must_use]
    pub fn elected_line(&self) -> String {
        words::elected_line(self)
    }

    /// Returns the winners' names in order of election.
    #[must_use]
    pub fn elected(&self) -> Vec<&str> {
        self.outcome.elected().map(|option| self.name(option)).collect()
    }

    /// The title of the report.
    #[must_use]
    pub fn title(&self) -> &str {
        &self.title
    }
}
