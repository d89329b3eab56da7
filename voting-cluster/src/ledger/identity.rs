//! The file beside a [database](super::file) that holds its owner, and its last commit number in two alternating slots.

use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use super::checksum::{CHECKSUM_BYTES, append_checksum, strip_checksum};
use super::disk::{Disk, LockedFile, with_suffix};
use super::error::{FileError, io_error};

/// Each field has its own disk sector, so a torn write damages at most one.
const SECTOR_BYTES: u64 = 512;
const IDENTITY_AT: u64 = 0;
const COMMITS_AT: u64 = 2 * SECTOR_BYTES;
/// What fits a sector, with its length and checksum.
pub(super) const MAX_IDENTITY_BYTES: usize = SECTOR_BYTES as usize - 2 - CHECKSUM_BYTES;

/// An identity file, locked until it is dropped.
#[derive(Debug)]
pub(super) struct IdentityFile {
    pub(super) path: PathBuf,
    file: Box<dyn LockedFile>,
    pub(super) was_written: bool,
}

impl IdentityFile {
    pub(super) fn open(disk: &dyn Disk, database: &Path) -> Result<Self, FileError> {
        let path = with_suffix(database, "identity");
        let mut file = disk.lock(&path).map_err(|error| match error.kind() {
            ErrorKind::WouldBlock => FileError::Io(format!("{} is in use already", database.display())),
            _ => io_error(&path, &error),
        })?;
        let was_written = !file.read_start(1).map_err(|error| io_error(&path, &error))?.is_empty();
        Ok(Self { path, file, was_written })
    }

    /// Returns the owner and the last commit number. The owner is `None` if it was never completely written.
    pub(super) fn read(&mut self) -> Result<(Option<String>, u64), FileError> {
        let bytes = self.file.read_start(COMMITS_AT + 2 * SECTOR_BYTES).map_err(|error| io_error(&self.path, &error))?;
        let at = |start: u64, length: usize| bytes.get(start as usize..start as usize + length);
        let owner = at(IDENTITY_AT, 2).and_then(|length| {
            let length = usize::from(u16::from_le_bytes([length[0], length[1]]));
            let stored = at(IDENTITY_AT + 2, length + CHECKSUM_BYTES)?;
            String::from_utf8(strip_checksum("marker", b"identity", stored).ok()?.to_vec()).ok()
        });
        let commit = |start: u64| {
            let stored = at(start, 8 + CHECKSUM_BYTES)?;
            Some(u64::from_le_bytes(strip_checksum("marker", b"commit", stored).ok()?.try_into().ok()?))
        };
        let last = commit(COMMITS_AT).max(commit(COMMITS_AT + SECTOR_BYTES)).unwrap_or(0);
        Ok((owner, last))
    }

    pub(super) fn write_identity(&mut self, disk: &dyn Disk, identity: &str) -> Result<(), FileError> {
        let mut bytes = (identity.len() as u16).to_le_bytes().to_vec();
        bytes.extend(append_checksum("marker", b"identity", identity.as_bytes().to_vec()));
        let written = self.file.write_at(IDENTITY_AT, &bytes).and_then(|()| self.file.flush_to_disk());
        written.map_err(|error| io_error(&self.path, &error))?;
        disk.flush_name(&self.path).map_err(|error| io_error(&self.path, &error))
    }

    pub(super) fn write_commit(&mut self, commit: u64) -> Result<(), FileError> {
        let bytes = append_checksum("marker", b"commit", commit.to_le_bytes().to_vec());
        self.file.write_at(COMMITS_AT + commit % 2 * SECTOR_BYTES, &bytes).map_err(|error| io_error(&self.path, &error))
    }

    pub(super) fn flush(&mut self) -> Result<(), FileError> {
        self.file.flush_to_disk().map_err(|error| io_error(&self.path, &error))
    }
}
