//! Why a backup failed.

use std::io;
use std::path::{Path, PathBuf};

use thiserror::Error;
use voting_cluster::embedded::EmbeddedError;
use voting_core::ids::Digest;
use voting_core::seams::{LedgerError, StoreError, StoreKey};
use voting_gateway_base::audit::TrailError;

use crate::SERVER_VERSION;

/// The reason why a backup could not be created, read or restored.
#[derive(Debug, Error)]
#[non_exhaustive]
pub enum BackupError {
    /// A file or folder cannot be read or written.
    #[error("{path}: {source}")]
    File {
        /// The file or folder.
        path: PathBuf,
        /// The I/O error.
        source: io::Error,
    },
    /// The file already exists, and was not changed.
    #[error("{path} exists already")]
    Exists {
        /// The file.
        path: PathBuf,
    },
    /// The file is not a backup.
    #[error("{path}: line 1 is not that of a backup")]
    NotABackup {
        /// The file.
        path: PathBuf,
    },
    /// This program does not support the backup's format version.
    #[error("{path}: line 1 says version {found} of the format; this program reads versions up to {SERVER_VERSION}")]
    Version {
        /// The file.
        path: PathBuf,
        /// Its version.
        found: u64,
    },
    /// A backup of another network.
    #[error("{path}: line 1 names the network `{network}` with genesis {found}; this network's is {expected}")]
    OtherNetwork {
        /// The file.
        path: PathBuf,
        /// The name of the backup's network.
        network: String,
        /// Digest of that network's genesis.
        found: Digest,
        /// Digest of this network's genesis.
        expected: Digest,
    },
    /// A line is invalid.
    #[error("{path}: line {line}: {reason}")]
    Line {
        /// The file.
        path: PathBuf,
        /// The line number, from 1.
        line: u64,
        /// A description of the error.
        reason: String,
    },
    /// The last line is missing: the file was cut off.
    #[error("{path}: the file ends after line {line}, without the line that ends a backup")]
    Truncated {
        /// The file.
        path: PathBuf,
        /// The number of the last complete line, or 0.
        line: u64,
    },
    /// The checksum does not match.
    #[error("{path}: line {line} states the checksum {stated}, the lines before it have {actual}")]
    Checksum {
        /// The file.
        path: PathBuf,
        /// The last line.
        line: u64,
        /// The checksum in the last line.
        stated: String,
        /// The computed checksum.
        actual: String,
    },
    /// The file changed between verification and restore.
    #[error("{path} was changed while it was restored")]
    Changed {
        /// The file.
        path: PathBuf,
    },
    /// The store failed.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// Every attempt to write a key conflicted with another writer.
    #[error("{key} was changed by others {attempts} times in a row")]
    Busy {
        /// The key.
        key: StoreKey,
        /// The number of attempts.
        attempts: u32,
    },
    /// A ledger cannot be read or written.
    #[error(transparent)]
    Ledger(#[from] LedgerError),
    /// The audit log cannot be read or written.
    #[error(transparent)]
    Audit(#[from] TrailError),
    /// The server's keys cannot be read.
    #[error(transparent)]
    Network(Box<EmbeddedError>),
    /// The store cannot be read as of one moment.
    #[error("this store has no snapshots, which a backup of the whole server needs")]
    NoSnapshots,
    /// The running server stopped sending its backup, without saying why.
    #[error("the server did not send a complete backup, and gave no reason")]
    BrokenOff,
    /// The data folder has ledgers that a restore would have to replace.
    #[error("{path} still has ledgers, but they cannot be used: {reason}")]
    LedgersInTheWay {
        /// The data folder.
        path: PathBuf,
        /// What is wrong with them.
        reason: String,
    },
    /// The ledger did not take the record of the restore.
    #[error("the restore could not be recorded in the election `{election}`: {reason}")]
    NotRecorded {
        /// The election's title.
        election: String,
        /// The cause.
        reason: String,
    },
    /// The store has a record that this program cannot put into a backup.
    #[error("this program cannot back up one of the server's records: {reason}")]
    Record {
        /// The record's key, and what is wrong with it.
        reason: String,
    },
    /// The running server could not make the backup that it was asked for.
    #[error("the server could not make the backup: {reason}")]
    Server {
        /// The cause, in the server's words.
        reason: String,
    },
    /// The store lacks data that it should have, so no backup was written.
    #[error("the store has lost {missing}")]
    DataLost {
        /// What it lacks.
        missing: String,
        /// What to do about it.
        remedy: String,
    },
}

impl From<EmbeddedError> for BackupError {
    fn from(error: EmbeddedError) -> Self {
        Self::Network(Box::new(error))
    }
}

impl BackupError {
    #[doc(hidden)]
    pub fn file(path: &Path) -> impl FnOnce(io::Error) -> Self + use<> {
        let path = path.to_owned();
        move |source| Self::File { path, source }
    }
}

/// Runs disk I/O on a blocking thread.
pub async fn blocking<T: Send + 'static>(
    path: &Path,
    run: impl FnOnce() -> Result<T, BackupError> + Send + 'static,
) -> Result<T, BackupError> {
    let ran = tokio::task::spawn_blocking(run).await;
    ran.map_err(|error| BackupError::file(path)(io::Error::other(error)))?
}
