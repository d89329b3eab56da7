//! Why a server did not start or did not stop cleanly, and what it does without.

use thiserror::Error;
use voting_cluster::embedded::EmbeddedError;
use voting_cluster::follow::FollowerError;
pub use voting_gateway_backup::StartError;

use crate::backup::BackupError;
use crate::backup::copy::CopyError;

/// Why a server stopped by itself, or did not stop cleanly. Recorded ballots are safe in each case.
#[derive(Debug, Error)]
#[non_exhaustive]
pub enum StopError {
    /// The continuous copy shows that this server was replaced, or has lost blocks.
    #[error(transparent)]
    Copy(CopyError),
    /// The server is being moved to another machine.
    #[error("this server is being moved to another machine")]
    Moved,
    /// An authority in this process failed.
    #[error("an authority stopped: {0}")]
    Authority(EmbeddedError),
    /// The gateway could no longer follow the authorities.
    #[error(transparent)]
    Follower(FollowerError),
    /// A part ended without an error. The log says why.
    #[error("{part} stopped by itself")]
    Ended {
        /// The name of an authority, or a description of another part.
        part: String,
    },
}

/// Something that a server has started without.
#[derive(Debug, Error)]
#[non_exhaustive]
pub enum Notice {
    /// The gateway may be behind its network.
    #[error("on some chain, no authority has answered yet; the gateway starts with what it has")]
    NotCaughtUp,
    /// Other processes cannot ask this server for a backup.
    #[error(transparent)]
    NoBackupSocket(BackupError),
    /// An entry of [`Config::allowed_origins`](crate::Config::allowed_origins) can match no browser, for this reason.
    #[error("allowed_origins: {0}")]
    UnusableOrigin(String),
}
