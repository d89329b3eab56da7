//! Reads files and folders of ballots.

mod advice;
mod columns;

use std::io;
use std::path::Path;

use voting_ballot_files::ballots::{Meanings, Reason};
use voting_ballot_files::{FileCounter, OpenError, ReadError, ReadOptions, Source};

use crate::exit::{CliError, Result};
use crate::output::Output;
use crate::state;

pub(crate) use self::advice::note_text;
pub(crate) use self::columns::Columns;

/// Reads a file and reports the detected format. `-` is standard input.
pub(crate) fn read(path: &Path, reading: &ReadOptions, meanings: &Meanings, out: &Output) -> Result<Source> {
    let read = if path == Path::new("-") {
        Source::from_reader_with(path, io::stdin().lock(), reading, meanings)
    } else {
        Source::open_with(path, reading, meanings)
    };
    reported(path, read, out)
}

/// Like [`read`], for a count whose rules may say what kind of ballot to expect.
pub(crate) fn read_for(counter: &mut FileCounter, path: &Path, columns: &Columns, out: &Output) -> Result<Source> {
    let (reading, meanings) = (columns.reading(counter.rules.method), columns.meanings());
    let read = if path == Path::new("-") {
        counter.read(path, io::stdin().lock(), &reading, &meanings)
    } else {
        counter.open(path, &reading, &meanings)
    };
    reported(path, read, out)
}

fn reported(path: &Path, read: Result<Source, OpenError>, out: &Output) -> Result<Source> {
    match read {
        Ok(source) => {
            out.note(format!("{} is read as {}", path.display(), source.file.describe_format()));
            Ok(source)
        }
        Err(OpenError::Io { error, .. }) => Err(unreadable_file(path, &error)),
        Err(OpenError::Content { error, .. }) => {
            if let Some(format) = error.describe_format() {
                out.note(format!("{} is read as {format}", path.display()));
            }
            Err(invalid_file(path, &error))
        }
    }
}

fn unreadable_file(path: &Path, error: &io::Error) -> CliError {
    match error.kind() {
        io::ErrorKind::NotFound | io::ErrorKind::IsADirectory => {
            CliError::usage(format!("cannot read {}: {error}", path.display()), "name a file of ballots, such as BLT or CSV")
        }
        _ => state::io_error("read", path, error),
    }
}

fn invalid_file(path: &Path, error: &ReadError) -> CliError {
    let (what, next) = (format!("{}: {error}", path.display()), advice::with_options(&error.advice));
    match error.reason {
        Reason::Io => CliError::failure(what, next),
        Reason::Wrong => CliError::usage(what, format!("{next}; docs/reference/formats.md describes the formats")),
        _ => CliError::usage(what, next),
    }
}
