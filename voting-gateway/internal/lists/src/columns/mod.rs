//! Turns the sheets of a file into a voter list.
//!
//! ```text
//!  Sheets ─▶ headings ─▶ fields ─▶ Grid ─▶ rows left out ─▶ List, and Issues by line
//!            (layout)    (assign)   ▲        ▲   (strays)     │ (rows)
//!                                   └────────┴─ ListChoices   └─▶ Findings, with choices that settle them
//! ```
//!
//! An *issue* stops the import. A *finding* does not: it names what was left out, or what may be wrong. Nothing is left out
//! without one, and nobody is left out for what a column seems to say of them; that is for the uploader to decide.

mod address;
mod assign;
mod choices;
mod findings;
mod grid;
mod guess;
mod headings;
mod ignored;
mod language;
mod layout;
mod leftovers;
mod lines;
mod options;
mod parsed;
mod read;
mod rows;
mod serial;
mod status;
mod strays;
mod typed;
mod view;
mod weight;
mod words;

pub use address::{display as display_address, normalized as normalized_address};
pub use headings::Field;
pub use language::parse as parse_language;
pub use lines::{PlainList, first_table_line, read_lines, stray_table_line};
pub use options::ParseOptions;
pub use parsed::ParsedList;
pub use read::read;
pub(crate) use rows::Collector;
pub use rows::one_line;
pub use typed::{check_member, read_members};
pub use weight::Weight;
pub use words::folded;

#[cfg(test)]
mod tests;
