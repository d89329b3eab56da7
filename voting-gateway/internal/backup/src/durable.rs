//! Makes the names in a folder survive a power cut, on whatever volume the backups are kept.

use std::io::{self, ErrorKind};
use std::path::Path;

use voting_cluster::durable::flush_folder;

/// Flushes a folder's names. Some shares cannot, and have flushed them already.
pub(crate) fn sync_folder(folder: &Path) -> io::Result<()> {
    match flush_folder(folder) {
        Err(error) if matches!(error.kind(), ErrorKind::InvalidInput | ErrorKind::Unsupported) => Ok(()),
        synced => synced,
    }
}
