//! The errors of a [database file](super::file), and how redb's become them.

use std::any::Any;
use std::io::{self, ErrorKind};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::Path;

use thiserror::Error;

/// Why a file cannot be opened, read or written.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub(crate) enum FileError {
    /// The bytes are not those that were written.
    #[error("{0}")]
    Damaged(String),
    /// The file belongs to this other owner.
    #[error("{0}")]
    Foreign(String),
    /// The operating system or the database refused.
    #[error("{0}")]
    Io(String),
}

/// An error inside a transaction.
#[derive(Debug)]
pub(crate) enum TransactionError {
    /// A redb error, caused by damage or by the disk.
    Database(Box<redb::Error>),
    /// A value is not what was written.
    Damaged(String),
}

impl<E: Into<redb::Error>> From<E> for TransactionError {
    fn from(error: E) -> Self {
        Self::Database(Box::new(error.into()))
    }
}

impl TransactionError {
    fn at(self, path: &Path) -> FileError {
        use redb::Error as E;
        let path = path.display();
        match self {
            Self::Damaged(what) => FileError::Damaged(format!("{path}: {what}")),
            Self::Database(error) => match *error {
                E::Io(error) if !matches!(error.kind(), ErrorKind::InvalidData | ErrorKind::UnexpectedEof) => {
                    FileError::Io(format!("{path}: {error}"))
                }
                error @ (E::DatabaseAlreadyOpen
                | E::PreviousIo
                | E::LockPoisoned(_)
                | E::DatabaseClosed
                | E::TransactionPoisoned) => FileError::Io(format!("{path}: {error}")),
                error => FileError::Damaged(format!("{path}: {error}")),
            },
        }
    }
}

/// Runs code that reads the file, and reports a panic as damage.
pub(super) fn catch_damage<T, E: Into<TransactionError>>(path: &Path, run: impl FnOnce() -> Result<T, E>) -> Result<T, FileError> {
    match catch_unwind(AssertUnwindSafe(run)) {
        Ok(result) => result.map_err(|error| error.into().at(path)),
        Err(panic) => Err(FileError::Damaged(format!("{}: the database gave up: {}", path.display(), message(panic.as_ref())))),
    }
}

fn message(panic: &(dyn Any + Send)) -> &str {
    let text = panic.downcast_ref::<String>().map(String::as_str);
    text.or_else(|| panic.downcast_ref::<&str>().copied()).unwrap_or("no reason given")
}

pub(super) fn io_error(path: &Path, error: &io::Error) -> FileError {
    FileError::Io(format!("{}: {error}", path.display()))
}
