//! Why a server did not start. It lives in this crate because the released [`CopyPlan::from_settings`](crate::copy::CopyPlan::from_settings) returns it.

use std::io;
use std::net::SocketAddr;

use thiserror::Error;
use voting_cluster::deploy::{ConfigError, DeployError};
use voting_cluster::embedded::EmbeddedError;
use voting_gateway_accounts::auth::policy::SignInError;
use voting_gateway_base::audit::TrailError;

use crate::BackupError;
use crate::copy::CopyError;

/// Why a server did not start. Whatever had started is stopped again.
#[derive(Debug, Error)]
#[non_exhaustive]
pub enum StartError {
    /// A file of settings cannot be read.
    #[error(transparent)]
    Config(#[from] ConfigError),
    /// The settings for signing in are not valid.
    #[error(transparent)]
    SignIn(#[from] SignInError),
    /// Another setting is not valid.
    #[error("{name}: {source}")]
    Setting {
        /// The setting's name.
        name: &'static str,
        /// What is wrong with it.
        source: Box<dyn std::error::Error + Send + Sync>,
    },
    /// The settings name a copy, but the data folder has no recovery key.
    #[error("backup.to names a copy, but this server has no recovery key to encrypt it with")]
    NoRecoveryKey,
    /// The recovery key cannot be read.
    #[error(transparent)]
    RecoveryKey(BackupError),
    /// The address is in use, or not one of this machine's.
    #[error("port {} on {} cannot be listened on: {source}", address.port(), address.ip())]
    Listen {
        /// The address.
        address: SocketAddr,
        /// The I/O error.
        source: io::Error,
    },
    /// A port of the section `[https]` is in use, or needs a privilege.
    #[error("port {} is needed for HTTPS, but cannot be listened on: {source}", address.port())]
    HttpsPort {
        /// The address.
        address: SocketAddr,
        /// The I/O error.
        source: io::Error,
    },
    /// The authorities in this process did not start.
    #[error(transparent)]
    Embedded(#[from] EmbeddedError),
    /// The gateway cannot join its network.
    #[error(transparent)]
    Deployed(#[from] DeployError),
    /// The audit log cannot be opened.
    #[error("cannot append to the audit log: {0}")]
    AuditLog(#[from] TrailError),
    /// The continuous copy shows that this server must not run, or cannot be prepared.
    #[error(transparent)]
    Copy(#[from] CopyError),
    /// The data folder is that of a server which has moved away.
    #[error("this server has been moved to another machine")]
    Moved,
    /// The demonstration's accounts, elections or provider cannot be set up.
    #[error("the demonstration cannot be set up: {0}")]
    Demo(String),
}

impl StartError {
    #[doc(hidden)]
    pub fn setting<E: std::error::Error + Send + Sync + 'static>(name: &'static str) -> impl FnOnce(E) -> Self {
        move |source| Self::Setting { name, source: Box::new(source) }
    }
}
