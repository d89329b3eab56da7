//! Opens, hashes and parses files and folders of ballots.

mod columns;
mod folder;

use std::fs::File;
use std::io::{self, Cursor, Read, Seek as _, SeekFrom, Write};
use std::path::Path;

use sha2::{Digest as _, Sha256};
use voting_core::Digest;
use voting_core::formats::ballots::{self, BallotFile, BallotFileError, Files as _, ReadOptions, Reason};
use voting_core::report::Source;

use self::folder::Folder;
use crate::exit::{CliError, Result};
use crate::output::Output;
use crate::state;

pub(crate) use self::columns::Columns;

/// Enough for ten million lines that rank twenty candidates.
const MAX_FILE_BYTES: u64 = 1024 * 1024 * 1024;

/// Reads a file and reports the detected format. `-` is standard input.
pub(crate) fn read(path: &Path, reading: &ReadOptions, out: &Output) -> Result<Source> {
    let cannot = |error: io::Error| match error.kind() {
        io::ErrorKind::NotFound | io::ErrorKind::IsADirectory => {
            CliError::usage(format!("cannot read {}: {error}", path.display()), "name a file of ballots, such as BLT or CSV")
        }
        _ => state::io_error("read", path, &error),
    };
    let (digest, read) = if path == Path::new("-") {
        read_pipe(io::stdin().lock(), reading)
    } else if path.is_dir() {
        read_folder(path, reading)
    } else {
        File::open(path).and_then(|file| match file.metadata()?.is_file() {
            true => read_file(file, reading),
            false => read_pipe(file, reading), // a pipe can be read only once
        })
    }
    .map_err(cannot)?;
    let name = path.file_name().map(|name| name.to_string_lossy().into_owned()).unwrap_or_default();
    match read {
        Ok(file) => {
            out.note(format!("{} is read as {}", path.display(), file.describe_format()));
            Ok(Source { name, digest, file })
        }
        Err(error) => {
            if let Some(format) = error.format {
                out.note(format!("{} is read as {format}", path.display()));
            }
            Err(invalid_file(path, &error))
        }
    }
}

type Outcome = (Digest, Result<BallotFile, BallotFileError>);

fn read_file(mut file: File, reading: &ReadOptions) -> io::Result<Outcome> {
    if file.metadata()?.len() > MAX_FILE_BYTES {
        return Ok((Digest::ZERO, Err(too_large()))); // fail before reading it
    }
    let Some(digest) = hash(&mut file)? else { return Ok((Digest::ZERO, Err(too_large()))) };
    file.seek(SeekFrom::Start(0))?;
    Ok((digest, ballots::read(&mut file, reading)))
}

/// A folder's digest is the SHA-256 of its file list in the format of `sha256sum`.
fn read_folder(path: &Path, reading: &ReadOptions) -> io::Result<Outcome> {
    let mut folder = Folder::new(path)?;
    let mut list = String::new();
    for name in folder.names()? {
        let Some(digest) = hash(&mut folder.open(&name)?)? else { return Ok((Digest::ZERO, Err(too_large()))) };
        list.push_str(&format!("{digest}  {name}\n"));
    }
    Ok((Digest(Sha256::digest(&list).into()), ballots::read_files(&mut folder, reading)))
}

fn read_pipe(file: impl Read, reading: &ReadOptions) -> io::Result<Outcome> {
    let mut bytes = Vec::new();
    file.take(MAX_FILE_BYTES + 1).read_to_end(&mut bytes)?;
    let Some(digest) = hash(&mut bytes.as_slice())? else { return Ok((Digest::ZERO, Err(too_large()))) };
    Ok((digest, ballots::read(&mut Cursor::new(bytes), reading)))
}

fn too_large() -> BallotFileError {
    let what = format!("the file has more than {} MiB", MAX_FILE_BYTES >> 20);
    BallotFileError::new(Reason::TooLarge, what, "put ballots that say the same into one line, with their number")
}

fn invalid_file(path: &Path, error: &BallotFileError) -> CliError {
    let (what, next) = (format!("{}: {error}", path.display()), &error.next);
    match error.reason {
        Reason::Io => CliError::failure(what, next),
        Reason::Wrong => CliError::usage(what, format!("{next}; docs/formats.md describes the formats")),
        _ => CliError::usage(what, next),
    }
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
