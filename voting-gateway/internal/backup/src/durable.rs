//! Makes small files and the names in a folder survive a power cut.

use std::fs::File;
use std::io::{self, ErrorKind};
use std::path::Path;

use voting_client::error::StorageError;
use voting_client::files;

/// Writes a file that only its owner can read, and creates its folder if needed. A crash leaves the old content or the new.
///
/// The error does not name the file, because callers do.
pub fn replace(path: &Path, bytes: &[u8]) -> io::Result<()> {
    files::write(path, bytes).map_err(|error| match error {
        StorageError::Io { source, .. } => source,
        other => io::Error::other(other),
    })
}

/// Flushes a folder's names. Some shares cannot, and have flushed them already.
pub(crate) fn sync_folder(folder: &Path) -> io::Result<()> {
    match File::open(folder).and_then(|folder| folder.sync_all()) {
        Err(error) if !cfg!(unix) || matches!(error.kind(), ErrorKind::InvalidInput | ErrorKind::Unsupported) => Ok(()),
        synced => synced,
    }
}
