//! Opens, hashes and parses files and folders of ballots.

use std::fs::File;
use std::io::{self, Cursor, Read, Seek as _, SeekFrom, Write};
use std::path::{Path, PathBuf};

use sha2::{Digest as _, Sha256};
use thiserror::Error;
use voting_count::{BallotBox, Digest, Rules, RulesError, Settings, Ties};

use crate::ballots::{self, Advice, BallotFile, Files as _, Meanings, ReadError, ReadOptions, Reason, Setting};
use crate::folder::Folder;

/// Enough for ten million lines that rank twenty candidates.
const MAX_FILE_BYTES: u64 = 1024 * 1024 * 1024;

/// Reads a file or folder of ballots in any known format, ready for [`voting_count::count`].
///
/// [`BallotFile::notes_for_count`] says what the reader skipped or assumed. [`Source::open`] takes options for a file that is ambiguous.
///
/// # Errors
/// [`OpenError`], also if a column or a name may or may not be a candidate.
pub fn read(path: impl AsRef<Path>) -> Result<Source, OpenError> {
    let path = path.as_ref();
    let source = Source::open(path, &ReadOptions::default())?;
    let BallotFile { doubts, candidates, format, .. } = &source.file;
    let Some(name) = doubts.first().and_then(|doubt| candidates.get(usize::from(doubt.option))) else { return Ok(source) };
    let error = ReadError::ambiguous(Setting::Candidates, format_args!("is `{name}` a candidate?"), Advice::NameCandidates);
    Err(OpenError::Content { path: path.to_owned(), error: Box::new(error.with_choices(candidates).with_format(*format)) })
}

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

/// Why a file or folder gave no ballots.
#[derive(Debug, Error)]
pub enum OpenError {
    /// It cannot be opened or read.
    #[error("cannot read {}: {error}", .path.display())]
    Io {
        /// The file or folder.
        path: PathBuf,
        /// The operating system's error.
        error: io::Error,
    },
    /// Its content is wrong, ambiguous or too large.
    #[error("{}: {error}", .path.display())]
    Content {
        /// The file or folder.
        path: PathBuf,
        /// The problem, and what to do about it.
        error: Box<ReadError>,
    },
}

impl Source {
    /// Reads a file, a pipe, or a folder with an export of cast vote records.
    ///
    /// # Errors
    /// [`OpenError`].
    pub fn open(path: impl AsRef<Path>, options: &ReadOptions) -> Result<Self, OpenError> {
        Self::open_with(path, options, &Meanings::default())
    }

    /// Like [`Source::open`], for a user who says what the file's numbers mean.
    ///
    /// # Errors
    /// [`OpenError`].
    pub fn open_with(path: impl AsRef<Path>, options: &ReadOptions, meanings: &Meanings) -> Result<Self, OpenError> {
        let path = path.as_ref();
        let read = if path.is_dir() {
            read_folder(path, options, meanings)
        } else {
            File::open(path).and_then(|file| match file.metadata()?.is_file() {
                true => read_file(file, options, meanings),
                false => read_pipe(file, options, meanings), // a pipe can be read only once
            })
        };
        Self::named(path, read)
    }

    /// Reads a stream, such as standard input, into memory. `path` only names it.
    ///
    /// # Errors
    /// [`OpenError`].
    pub fn from_reader(path: impl AsRef<Path>, reader: impl Read, options: &ReadOptions) -> Result<Self, OpenError> {
        Self::from_reader_with(path, reader, options, &Meanings::default())
    }

    /// Like [`Source::from_reader`], for a user who says what the file's numbers mean.
    ///
    /// # Errors
    /// [`OpenError`].
    pub fn from_reader_with(
        path: impl AsRef<Path>,
        reader: impl Read,
        options: &ReadOptions,
        meanings: &Meanings,
    ) -> Result<Self, OpenError> {
        Self::named(path.as_ref(), read_pipe(reader, options, meanings))
    }

    fn named(path: &Path, read: io::Result<Outcome>) -> Result<Self, OpenError> {
        let (digest, file) = read.map_err(|error| OpenError::Io { path: path.to_owned(), error })?;
        let file = file.map_err(|error| OpenError::Content { path: path.to_owned(), error: Box::new(error) })?;
        let name = path.file_name().map(|name| name.to_string_lossy().into_owned()).unwrap_or_default();
        Ok(Self { name, digest, file })
    }

    /// See [`BallotBox::effective_settings`].
    ///
    /// # Errors
    /// [`RulesError`] if the rules do not fit the file.
    pub fn effective_settings(&self, rules: &Rules) -> Result<(Settings, Ties), RulesError> {
        self.empty_box().effective_settings(rules)
    }

    /// Returns everything that a count needs, except the ballots.
    fn empty_box(&self) -> BallotBox {
        let mut empty = BallotBox::new(&self.file.candidates);
        (empty.name, empty.digest) = (self.name.clone(), self.digest);
        (empty.lines, empty.seats, empty.has_no_opinions) = (self.file.lines, self.file.seats, self.file.has_no_opinions);
        (empty.withdrawn, empty.tie_order) = (self.file.withdrawn.clone(), self.file.tie_order.clone());
        empty.excluded = self.file.excluded();
        empty
    }
}

/// The file's hash seeds the lots. Its [doubts](BallotFile::doubts) all count as candidates, and pooled
/// [write-ins](BallotFile::with_write_ins) are excluded first.
impl From<Source> for BallotBox {
    fn from(source: Source) -> Self {
        let mut ballots = source.empty_box();
        ballots.ballots = source.file.ballots;
        ballots
    }
}

impl From<&Source> for BallotBox {
    fn from(source: &Source) -> Self {
        source.clone().into()
    }
}

type Outcome = (Digest, Result<BallotFile, ReadError>);

fn read_file(mut file: File, options: &ReadOptions, meanings: &Meanings) -> io::Result<Outcome> {
    if file.metadata()?.len() > MAX_FILE_BYTES {
        return Ok((Digest::ZERO, Err(too_large()))); // fail before reading it
    }
    let Some(digest) = hash(&mut file)? else { return Ok((Digest::ZERO, Err(too_large()))) };
    file.seek(SeekFrom::Start(0))?;
    Ok((digest, ballots::read_with(&mut file, options, meanings)))
}

/// A folder's digest is the SHA-256 of its file list in the format of `sha256sum`.
fn read_folder(path: &Path, options: &ReadOptions, meanings: &Meanings) -> io::Result<Outcome> {
    let mut folder = Folder::new(path)?;
    let mut list = String::new();
    for name in folder.names()? {
        let Some(digest) = hash(&mut folder.open(&name)?)? else { return Ok((Digest::ZERO, Err(too_large()))) };
        list.push_str(&format!("{digest}  {name}\n"));
    }
    let file = ballots::read_files(&mut folder, options).and_then(|file| ballots::check_meanings(&file, meanings).map(|()| file));
    Ok((Digest(Sha256::digest(&list).into()), file))
}

fn read_pipe(file: impl Read, options: &ReadOptions, meanings: &Meanings) -> io::Result<Outcome> {
    let mut bytes = Vec::new();
    file.take(MAX_FILE_BYTES + 1).read_to_end(&mut bytes)?;
    let Some(digest) = hash(&mut bytes.as_slice())? else { return Ok((Digest::ZERO, Err(too_large()))) };
    Ok((digest, ballots::read_with(&mut Cursor::new(bytes), options, meanings)))
}

fn too_large() -> ReadError {
    let what = format!("the file has more than {} MiB", MAX_FILE_BYTES >> 20);
    ReadError::new(Reason::TooLarge, what, "put ballots that say the same into one line, with their number")
}

/// Returns the SHA-256 of a file, or `None` if the file is too large.
fn hash(file: &mut impl Read) -> io::Result<Option<Digest>> {
    let mut hash = HashWriter(Sha256::new());
    let length = io::copy(&mut file.take(MAX_FILE_BYTES + 1), &mut hash)?;
    Ok((length <= MAX_FILE_BYTES).then(|| Digest(hash.0.finalize().into())))
}

struct HashWriter(Sha256);

impl Write for HashWriter {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.update(bytes);
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
