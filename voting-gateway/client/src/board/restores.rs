//! What a copy of a board knows of restores. A restore explains a changed board only if it is newer than the copy, so that one
//! honest restore cannot excuse every later change.

use std::path::{Path, PathBuf};

use voting_api::RestoreModel;

use crate::error::{ReportedRestore, Result, StorageError};
use crate::files;

/// The restores that can have changed an election's board, compared with those that a copy has seen.
pub(super) struct Restores {
    file: PathBuf,
    all: Vec<ReportedRestore>,
    /// The newest one that the copy has not seen.
    pub(super) unseen: Option<ReportedRestore>,
}

impl Restores {
    /// Compares an election's restores with those that the copy in `dir` has seen.
    pub(super) fn of(restores: &[RestoreModel], dir: &Path) -> Result<Self> {
        let all: Vec<_> = restores.iter().filter_map(before_close).collect();
        let file = dir.join("restores");
        let seen: Vec<ReportedRestore> = match files::read(&file)? {
            Some(bytes) => serde_json::from_slice(&bytes).map_err(|error| StorageError::damaged(&file, error))?,
            None => Vec::new(),
        };
        let unseen = all.iter().rfind(|restore| !seen.contains(restore)).copied();
        Ok(Self { file, all, unseen })
    }

    /// Notes that the copy agrees with the board after these restores.
    pub(super) fn mark_seen(&self) -> Result<(), StorageError> {
        if self.unseen.is_none() {
            return Ok(());
        }
        files::write(&self.file, &serde_json::to_vec_pretty(&self.all).map_err(|error| StorageError::damaged(&self.file, error))?)
    }
}

/// Any restore before the close can shorten the board: even a server that confirms only copied ballots shows the others.
fn before_close(restore: &RestoreModel) -> Option<ReportedRestore> {
    let is_before_close = matches!(restore.phase.as_deref(), Some("draft" | "ready" | "scheduled" | "open"));
    let (copied_at, restored_at) = (restore.copied_at.parse().ok()?, restore.restored_at.parse().ok()?);
    is_before_close.then_some(ReportedRestore { copied_at, restored_at })
}
