//! Ballot file formats, spreadsheet tables, and the stage-by-stage sheet of a count.

#[cfg(feature = "tables")]
pub mod ballots;
pub mod blt;
mod preferences;
pub mod rankings_csv;
pub mod sheet;
#[cfg(feature = "tables")]
pub mod table;
