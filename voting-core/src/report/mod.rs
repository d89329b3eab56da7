//! Counts ballot files offline and renders the result.
//!
//! ```text
//!  file ──formats::ballots──▶ Source ──tabulate──▶ FileCount ──text──▶ to print and sign
//!                                                       ├───json──▶ for programs
//!                                                       └───html──▶ a page, with ──flow──▶ a picture of the transfers
//! ```

mod columns;
mod command;
mod doubts;
mod error;
mod flow;
mod html;
mod json;
mod markup;
mod names;
mod phrases;
mod rounds;
mod rules;
mod settings;
mod source;
mod tabulate;
mod text;

pub use self::columns::fields;
pub use self::command::command_for;
pub use self::error::CountError;
use self::error::Result;
pub use self::rules::{Rules, Seed};
pub use self::source::Source;
pub use self::tabulate::FileCount;

impl FileCount {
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

    /// Renders the report as JSON. `voting count --help` describes every field.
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
        phrases::elected_line(self)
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

/// The former name of [`FileCount`].
#[deprecated(note = "renamed to `FileCount`")]
pub type Counted = FileCount;
