//! Cast vote records: the per-ballot exports of voting machines, in JSON and XML.
//!
//! ```text
//!  a file ───────────┐                        ┌─ the contests ─▶ select one ──────┐
//!  a folder ─ Files ─┴─ Texts ─ stream.rs ────┤                                   ▼
//!  an archive ─┘        (can be read again)   └─ the ballots, record by record ─▶ MarkCollector ─▶ BallotFile
//!                        with the layout in cdf.rs, dominion.rs or hart.rs
//! ```
//!
//! An export holds all contests of an election day and often defines them after the ballots. The reader therefore makes several
//! passes, and stores only the distinct ballots of one contest.

mod archive;
mod cdf;
mod contest;
mod dominion;
mod files;
mod hart;
mod members;
mod stream;
mod tree;

use std::io::BufRead;

pub use files::Files;
pub use members::read_files;

use self::archive::Archive;
use super::input::Input;
use super::{BallotFile, Format, ReadError, ReadOptions};

/// Reads a file if it has cast vote records, or is an archive of files.
pub(super) fn read(input: &mut Input<'_>, options: &ReadOptions) -> Result<Option<BallotFile>, ReadError> {
    if input.is_packed() {
        if !archive::detect(input) {
            return Ok(None);
        }
        let mut archive = Archive::new(Box::new(input.bytes()?))?;
        return read_files(&mut archive, options).map(Some);
    }
    let Some(format) = format_of("", &input.head()?) else { return Ok(None) };
    read_texts(input, format, options).map(Some)
}

/// Detects a text's format from its file name and its start.
fn format_of(name: &str, head: &str) -> Option<Format> {
    match () {
        () if dominion::has_ballots(name) || dominion::detect(head) => Some(Format::DominionExport),
        () if cdf::detect(head) => Some(Format::CommonData),
        () if hart::detect(head) => Some(Format::HartVerity),
        () => None,
    }
}

fn read_texts(texts: &mut dyn Texts, format: Format, options: &ReadOptions) -> Result<BallotFile, ReadError> {
    let read = match format {
        Format::DominionExport => dominion::read,
        Format::HartVerity => hart::read,
        _ => cdf::read,
    };
    read(texts, options).and_then(|file| file.without_non_votes(&options.candidates)).map_err(|error| error.with_format(format))
}

/// A callback that receives a file's name and text.
type OnText<'a> = &'a mut dyn FnMut(&str, &mut dyn BufRead) -> Result<(), ReadError>;

/// The texts of an export, which can be read several times.
trait Texts {
    /// Calls `take` with each text whose name is wanted.
    fn each(&mut self, is_wanted: &dyn Fn(&str) -> bool, take: OnText<'_>) -> Result<(), ReadError>;
}

/// A file on its own, whose name does not matter.
impl Texts for Input<'_> {
    fn each(&mut self, _: &dyn Fn(&str) -> bool, take: OnText<'_>) -> Result<(), ReadError> {
        take("", &mut self.text()?)
    }
}

/// Returns the first chunk of a text without consuming it.
fn head(text: &mut dyn BufRead) -> Result<String, ReadError> {
    Ok(String::from_utf8_lossy(text.fill_buf()?).into_owned())
}
