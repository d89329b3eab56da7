//! Reads ballot files in common formats, which it detects from the content.
//!
//! ```text
//!  file ──▶ decode and normalize ──▶ detect the format ──▶ parse ──▶ merge identical ballots ──▶ BallotFile
//! ```
//!
//! Readers stream the text and store only distinct ballots, so memory does not grow with the file. They report everything that
//! they skip or assume as a [`Note`]. An ambiguous file is refused with the [`Setting`] that resolves it. docs/reference/formats.md
//! describes the formats.

mod abif;
mod advice;
mod answers;
mod blt;
mod candidate_list;
mod collector;
mod debian;
mod error;
mod file;
mod foreign;
mod input;
mod irregular;
mod meanings;
#[cfg(feature = "reports")]
mod motion;
pub(crate) mod names;
mod non_votes;
mod note;
mod numbered_csv;
mod options;
mod preflib;
mod records;
mod table;
mod text_error;
mod words;
mod write;

use std::io::{BufRead, Read, Seek};

pub use advice::{Advice, listed};
pub use error::{ReadError, Reason};
pub use file::{BallotFile, Doubt, Format};
pub use irregular::{Repeated, WriteIns};
pub use meanings::{Best, Meanings};
pub use note::{Finding, Note};
pub use options::{ReadOptions, Setting};
pub use records::{Files, read_files};
pub use text_error::BallotFileError;
pub use voting_count::Ballots;

#[cfg(feature = "reports")]
pub(crate) use answers::{Side, are_two_sides, side_among};
use input::Input;
#[cfg(feature = "reports")]
pub(crate) use irregular::is_pool;
#[cfg(feature = "reports")]
pub(crate) use non_votes::has_non_votes;
pub(crate) use table::{Account, check_formatting, people};
#[cfg(feature = "reports")]
pub(crate) use table::{may_be_a_summary, names_a_figure, says_absent};

/// A text format's detector and reader.
type TextFormat = (fn(&str) -> bool, fn(&mut dyn BufRead, &ReadOptions) -> Result<BallotFile, ReadError>);

/// The text formats. At most one detector matches a file; if none does, the file is read as a table.
const TEXT_FORMATS: [TextFormat; 5] = [
    (blt::detect, blt::read),
    (numbered_csv::detect, numbered_csv::read),
    (preflib::detect, preflib::read),
    (abif::detect, abif::read),
    (debian::detect, debian::read),
];

/// Reads a file of any known format.
///
/// # Errors
/// [`ReadError`] with the position, the problem and advice.
pub fn read(file: &mut (impl Read + Seek), options: &ReadOptions) -> Result<BallotFile, ReadError> {
    read_with(file, options, &Meanings::default())
}

/// Like [`read`], for a user who says what the file's numbers mean.
///
/// # Errors
/// [`ReadError`] with the position, the problem and advice.
pub fn read_with(file: &mut (impl Read + Seek), options: &ReadOptions, meanings: &Meanings) -> Result<BallotFile, ReadError> {
    let mut input = Input::open(file)?;
    let mut file = detect_and_read(&mut input, options, meanings)?;
    check_meanings(&file, meanings)?;
    if let Some(encoding) = input.assumed {
        file.notes.push(Note(format!("read as {encoding}; if names look wrong, save the file in UTF-8")));
    }
    let best = meanings.best.map(|best| (Setting::Best, best.name().to_owned()));
    Ok(BallotFile { said: options.to_arguments().into_iter().chain(best).collect(), ..file })
}

/// Refuses a meaning that had no effect, because the user expects another count than they would get.
pub(crate) fn check_meanings(file: &BallotFile, meanings: &Meanings) -> Result<(), ReadError> {
    let has_numbers = matches!(file.format, Format::CsvCandidates | Format::CsvScores | Format::CsvLines);
    if meanings.best == Some(Best::Highest) && !has_numbers {
        let what = "the highest number cannot be the best, because this file has no numbers beside its candidates";
        return Err(ReadError::new(Reason::Ambiguous(Setting::Best), what, Advice::LeaveOutBest).with_format(file.format));
    }
    Ok(())
}

fn detect_and_read(input: &mut Input<'_>, options: &ReadOptions, meanings: &Meanings) -> Result<BallotFile, ReadError> {
    match records::read(input, options)? {
        Some(records) => Ok(records),
        None => read_table_or_text(input, options, meanings)?.without_non_votes(&options.candidates),
    }
}

fn read_table_or_text(input: &mut Input<'_>, options: &ReadOptions, meanings: &Meanings) -> Result<BallotFile, ReadError> {
    if input.is_packed() {
        let mut bytes = Vec::new();
        input.bytes()?.read_to_end(&mut bytes)?;
        return table::read_workbook(&bytes, options, meanings);
    }
    let head = input.head()?;
    match TEXT_FORMATS.iter().find(|(detect, _)| detect(&head)) {
        Some((_, read)) => read(&mut input.text()?, options),
        None => foreign::refusal(&head).map_or_else(|| table::read_text(input, options, meanings), Err),
    }
}
