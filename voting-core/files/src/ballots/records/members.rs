//! Reads an export that consists of several files, in a folder or an archive.

use std::cell::Cell;
use std::io::{BufRead, Cursor, Read};

use super::super::input::{Text, encoding};
use super::super::{BallotFile, ReadError, ReadOptions, Reason};
use super::archive::Archive;
use super::{Files, OnText, Texts, format_of, head, read_texts};
use crate::any_file::in_memory;
use crate::table::EncodingDetector;

/// Bytes examined to detect a file's encoding.
const CHUNK_BYTES: usize = 64 * 1024;
/// Largest archive within a folder or another archive.
const MAX_INNER_ARCHIVE: u64 = 256 * 1024 * 1024;

/// Reads the cast vote records of an export that consists of several files.
///
/// # Errors
/// [`ReadError`] with the position, the problem and advice.
pub fn read_files(files: &mut dyn Files, options: &ReadOptions) -> Result<BallotFile, ReadError> {
    let mut texts = Members::new(files)?;
    let found = Cell::new(None);
    texts.each(&|_| found.get().is_none(), &mut |name, text| {
        found.set(format_of(name, &head(text)?));
        Ok(())
    })?;
    let Some(format) = found.get() else {
        let what = "none of these files has cast vote records in a known format";
        return Err(ReadError::new(Reason::Unknown, what, "give the file with the ballots itself"));
    };
    read_texts(&mut texts, format, options)
}

/// The texts of a set of files.
pub(super) struct Members<'a> {
    files: &'a mut dyn Files,
    /// The sorted paths of the JSON, XML and zip files.
    names: Vec<String>,
}

impl<'a> Members<'a> {
    pub(super) fn new(files: &'a mut dyn Files) -> Result<Self, ReadError> {
        let mut names = files.names()?;
        names.retain(|name| is_member(name));
        names.sort_unstable();
        Ok(Self { files, names })
    }

    /// Reads the wanted files. Opens nested archives only at the outermost level.
    fn visit(&mut self, is_outermost: bool, is_wanted: &dyn Fn(&str) -> bool, take: OnText<'_>) -> Result<(), ReadError> {
        for name in &self.names {
            let of_file = |error: ReadError| {
                let line = error.line.map(|line| format!(", line {line}")).unwrap_or_default();
                ReadError { line: None, what: format!("{name}{line}: {}", error.what), ..error }
            };
            if ends_with(name, ".zip") {
                if is_outermost {
                    let packed = read_inner_archive(&mut *self.files.open(name)?).map_err(of_file)?;
                    let mut archive = Archive::new(in_memory(&packed)).map_err(of_file)?;
                    Members::new(&mut archive)?.visit(false, is_wanted, take).map_err(of_file)?;
                }
            } else if is_wanted(name) {
                read_text(&mut *self.files.open(name)?, &mut |text| take(name, text)).map_err(of_file)?;
            }
        }
        Ok(())
    }
}

impl Texts for Members<'_> {
    fn each(&mut self, is_wanted: &dyn Fn(&str) -> bool, take: OnText<'_>) -> Result<(), ReadError> {
        self.visit(true, is_wanted, take)
    }
}

/// Whether a file can be part of an export. Excludes signatures and hidden files.
fn is_member(name: &str) -> bool {
    let is_hidden = name.split('/').any(|part| part.starts_with('.') || part == "__MACOSX");
    !is_hidden && !ends_with(name, ".sig.xml") && [".json", ".xml", ".zip"].iter().any(|end| ends_with(name, end))
}

fn ends_with(name: &str, end: &str) -> bool {
    name.len().checked_sub(end.len()).and_then(|at| name.get(at..)).is_some_and(|last| last.eq_ignore_ascii_case(end))
}

fn read_inner_archive(file: &mut dyn Read) -> Result<Vec<u8>, ReadError> {
    let mut bytes = Vec::new();
    if file.take(MAX_INNER_ARCHIVE + 1).read_to_end(&mut bytes)? as u64 > MAX_INNER_ARCHIVE {
        let what = format_args!("the archive has more than {} MiB", MAX_INNER_ARCHIVE >> 20);
        return Err(ReadError::new(Reason::TooLarge, what, "unpack it, and give the folder with its files"));
    }
    Ok(bytes)
}

/// Decodes a file that cannot be rewound, detecting its encoding from the first chunk.
fn read_text(file: &mut dyn Read, take: &mut dyn FnMut(&mut dyn BufRead) -> Result<(), ReadError>) -> Result<(), ReadError> {
    let mut begin = Vec::new();
    Read::take(&mut *file, CHUNK_BYTES as u64).read_to_end(&mut begin)?;
    // The chunk may end inside a character, which must not be mistaken for invalid UTF-8.
    let letters = if begin.len() < CHUNK_BYTES { begin.len() } else { begin.iter().rposition(|byte| *byte < 0x80).unwrap_or(0) };
    let mut scan = EncodingDetector::default();
    scan.take(begin.get(..letters).unwrap_or_default());
    let (encoding, _) = encoding(scan)?;
    let mut file = Cursor::new(begin).chain(file);
    take(&mut Text::new(&mut file, encoding))
}
