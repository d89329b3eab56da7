//! What a copy of a board knows of its election's close.
//!
//! The board lists only ballots, so a second history that adds some after the close looks like growth. The copy therefore notes
//! the close. It takes the gateway's word for that, which can raise an alarm but makes nothing acceptable.

use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};
use voting_core::Timestamp;

use crate::error::{BoardError, ReportedRestore, Result, SecondHistory, StorageError};
use crate::files;

/// The fields of an election that tell its close.
#[derive(Deserialize)]
pub(super) struct ShownClose {
    #[serde(default)]
    closed_at: Option<Timestamp>,
    #[serde(default)]
    ballots: u64,
}

/// The contents of a copy's file `closed`.
#[derive(Serialize, Deserialize)]
struct Close {
    closed_at: Timestamp,
    ballots: u64,
}

impl ShownClose {
    /// Compares this close with the one that the copy in `dir` has noted, or notes it. `served` is the size of a checkpoint that
    /// was fetched afterwards.
    pub(super) fn check(&self, dir: &Path, served: u64, restore: Option<ReportedRestore>) -> Result<()> {
        let Some(bytes) = files::read(&file_in(dir))? else { return self.note(dir, served) };
        let Close { closed_at, ballots } =
            serde_json::from_slice(&bytes).map_err(|error| StorageError::damaged(file_in(dir), error))?;
        if self.closed_at == Some(closed_at) && served <= ballots {
            return Ok(());
        }
        let second = SecondHistory { dir: dir.to_owned(), closed_at, ballots, now_closed_at: self.closed_at, served, restore };
        Err(BoardError::SecondHistory(Box::new(second)).into())
    }

    fn note(&self, dir: &Path, served: u64) -> Result<()> {
        let Some(closed_at) = self.closed_at else { return Ok(()) };
        // The checkpoint may lag behind the close, and a cancelled election reports no ballots.
        let close = Close { closed_at, ballots: self.ballots.max(served) };
        let json = serde_json::to_vec_pretty(&close).map_err(|error| StorageError::damaged(file_in(dir), error))?;
        Ok(files::write(&file_in(dir), &json)?)
    }
}

fn file_in(dir: &Path) -> PathBuf {
    dir.join("closed")
}
