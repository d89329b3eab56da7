//! The continuous copy of a server. `voting_gateway::backup::copy` says how it works.

#[cfg(feature = "s3")]
mod bucket;
mod configured;
mod copier;
mod custody;
mod drill;
mod fence;
mod folder;
mod generation;
pub(super) mod home;
mod key;
mod listing;
mod marks;
mod memory;
mod piece;
mod place;
mod plan;
mod recovery;
pub mod setup;
#[cfg(test)]
mod simulation;
mod sorter;
mod status;
mod tidying;

use std::path::PathBuf;
use std::sync::Arc;

use thiserror::Error;
use voting_cluster::deploy::{CopySettings, PlanError};
use voting_core::time::Timestamp;

pub use copier::Copier;
pub use home::last_location;
pub use key::{ParseKeyError, RecoveryKey};
pub use listing::Damage;
pub use memory::allow_claim;
#[cfg(feature = "testing")]
pub use piece::fuzz;
#[cfg(feature = "testing")]
pub(super) use piece::samples;
pub use place::{Creation, Place, PlaceError};
pub use plan::CopyPlan;
pub use recovery::Download;
pub use setup::record::is_set_up_in;
pub use status::{CopyMonitor, CopyReport};

use self::folder::Folder;
use super::BackupError;

/// Returns the place of the copy that `key` encrypts. It contacts nobody yet.
///
/// # Errors
/// [`PlaceError`] if the settings are not valid, or a bucket's credentials are missing.
pub fn open_place(settings: &CopySettings, key: &RecoveryKey) -> Result<Arc<dyn Place>, PlaceError> {
    open_place_with(settings, None, key)
}

/// Like [`open_place`], with a bucket's secret key that is in no file.
#[cfg_attr(not(feature = "s3"), expect(unused_variables))]
fn open_place_with(settings: &CopySettings, secret: Option<&str>, key: &RecoveryKey) -> Result<Arc<dyn Place>, PlaceError> {
    let invalid = |reason: String| PlaceError { place: settings.to.clone(), reason };
    settings.check().map_err(invalid)?;
    Ok(match settings.bucket() {
        #[cfg(not(feature = "s3"))]
        Some(_) => return Err(invalid("this program was built without the feature `s3`; copy to a folder instead".to_owned())),
        #[cfg(feature = "s3")]
        Some(address) => Arc::new(bucket::Bucket::new(settings, secret, address, &key.folder()).map_err(invalid)?),
        None => Arc::new(Folder::new(&settings.to, &key.folder())),
    })
}

/// The reason why a copy could not be written or read.
#[derive(Debug, Error)]
#[non_exhaustive]
pub enum CopyError {
    /// The folder or the bucket failed.
    #[error(transparent)]
    Place(#[from] PlaceError),
    /// The server's own data cannot be read or written.
    #[error(transparent)]
    Server(#[from] BackupError),
    /// The settings of a recovered server cannot be written.
    #[error(transparent)]
    Settings(#[from] PlanError),
    /// The place has nothing that this key wrote.
    #[error("there is no copy for this recovery key in {place}")]
    NoCopy {
        /// The folder or bucket.
        place: String,
    },
    /// A piece is missing, or is not what was written.
    #[error(transparent)]
    Damaged(#[from] Damage),
    /// Another machine has taken this server's place. Two must never run, because their ledgers would contradict each other.
    #[error("this server was replaced: on {at}, another one was restored in its place, and now writes to the copy")]
    Replaced {
        /// The time of that restore.
        at: Timestamp,
    },
    /// The server has lost blocks, as after going back to a disk image or an older backup.
    #[error("the copy has blocks that this server's ledger lacks: it was last written on {at}, and this data is older")]
    Behind {
        /// The time of the copy's newest moment.
        at: Timestamp,
    },
    /// A clone of this server has started after it.
    #[error("another server has been using this copy since {at}: a clone of this one, or the one that it was cloned from")]
    TakenOver {
        /// The time of that server's start.
        at: Timestamp,
    },
    /// The data folder was copied while its server was running.
    #[error("this data folder is a copy of one on which a server was running, and two servers must never run with the same keys")]
    Cloned,
    /// The running machine was cloned or set back, together with its memory.
    #[error("the copy has pieces that this server did not write: its machine was cloned, or has gone back to a snapshot")]
    Twin,
    /// The server that was taken for lost has gone on after the recovery.
    #[error("this recovery is out of date: the old server, or another recovered one, has used the copy since, on {at}")]
    Stale {
        /// When it did.
        at: Timestamp,
    },
    /// The place no longer has the copy that the server has written there.
    #[error(
        "the copy has vanished from {place}; if its disk or share is not mounted, mount it, and if it was deleted, run `voting backup claim`"
    )]
    Vanished {
        /// The folder or bucket.
        place: String,
    },
    /// A recovered server says that no confirmed ballot is missing, and cannot see whether that is still true.
    #[error("a recovered server must reach its copy once before it runs, to see that the old one has not gone on: {reason}")]
    Unchecked {
        /// Why it cannot.
        reason: String,
    },
    /// The copy does not go back to the chosen time.
    #[error("the copy goes back only to {oldest}")]
    TooEarly {
        /// Its earliest moment.
        oldest: Timestamp,
    },
    /// A recovery would overwrite a server.
    #[error("{path} already holds a server")]
    Occupied {
        /// The data folder.
        path: PathBuf,
    },
}

impl CopyError {
    /// Whether the server must stop, because going on would split the ledger's history.
    #[must_use]
    pub const fn is_fork(&self) -> bool {
        matches!(
            self,
            Self::Replaced { .. } | Self::Behind { .. } | Self::TakenOver { .. } | Self::Cloned | Self::Twin | Self::Stale { .. }
        )
    }
}
