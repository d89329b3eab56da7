//! Ballot file formats, spreadsheet tables, and the stage-by-stage sheet of a count. They live in the crate
//! [`voting_ballot_files`].

#[cfg(feature = "tables")]
pub mod ballots;
mod selections;

pub use voting_ballot_files::{blt, rankings_csv, sheet};
#[cfg(feature = "tables")]
pub use voting_ballot_files::{rules, table};
