//! Counts ballot files and renders the result.
//!
//! ```text
//!  Source ──count──▶ FileCount ──text──▶ to print and sign
//!                          ├───json──▶ for programs
//!                          └───html──▶ a page, with ──flow──▶ a picture of the transfers
//! ```
//!
//! A [`FileCounter`] reads and counts under an organisation's own [rules](crate::rules).
//!
//! Every report ends with the `voting count` command that repeats it.

mod by_lists;
mod columns;
mod command;
mod contest;
mod counter;
mod counts;
mod doubts;
mod error;
mod explained;
mod file_count;
mod findings;
mod flow;
mod html;
mod json;
mod markup;
mod phrases;
mod rounds;
mod text;
mod ties;

use voting_count::{Rules, Seed};

pub use self::columns::fields;
pub use self::command::{command_as_counted, command_for, command_under};
pub use self::counter::FileCounter;
#[doc(hidden)]
pub use self::counter::WaitingTie;
pub use self::error::FileCountError;
use self::error::Result;
pub use self::file_count::FileCount;
use crate::source::Source;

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
    /// [`FileCountError`] if serialization fails, which no known input causes.
    pub fn to_json(&self) -> Result<String> {
        json::json(self)
    }

    /// Renders the rounds in RCTab's JSON format, for visualizers.
    ///
    /// # Errors
    /// [`FileCountError`] if the method has no such rounds.
    pub fn to_rctab(&self) -> Result<String> {
        rounds::rounds(self)
    }

    /// Returns the winners in one line.
    #[must_use]
    pub fn elected_line(&self) -> String {
        phrases::elected_line(self)
    }

    /// Returns the winners' names in order of election. If people stand on lists, these are the people.
    #[must_use]
    pub fn elected(&self) -> Vec<&str> {
        if self.bylaws.lists.is_some() {
            return self.count.elected();
        }
        self.winners().map(|option| self.name(option)).collect()
    }

    /// The title of the report.
    #[must_use]
    pub fn title(&self) -> &str {
        &self.title
    }
}
