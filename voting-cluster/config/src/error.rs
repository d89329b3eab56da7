//! The ways in which settings can be wrong.

use std::io;
use std::path::PathBuf;

use thiserror::Error;

/// The maximum length of a namespace, which is part of every key.
pub const MAX_NAMESPACE_BYTES: usize = 32;

/// Why a configuration cannot be used.
#[derive(Debug, Error)]
#[non_exhaustive]
pub enum ConfigError {
    /// The file cannot be read.
    #[error("the configuration {path}: {source}")]
    File {
        /// The path.
        path: PathBuf,
        /// The I/O error.
        source: io::Error,
    },
    /// A setting is missing, unknown or invalid.
    #[error("the configuration {path}: {reason}")]
    Setting {
        /// The file.
        path: PathBuf,
        /// Which setting, and what is wrong with it.
        reason: String,
    },
    /// An override that is not of the form KEY=VALUE.
    #[error("`{0}` sets nothing: write KEY=VALUE, as in redis.namespace=voting")]
    Override(String),
    /// The Redis addresses or the namespace are invalid.
    #[error("redis: {0}")]
    Redis(#[from] RedisConfigError),
    /// The genesis is unreadable or invalid.
    #[error("the genesis {path}: {reason}")]
    Genesis {
        /// The path.
        path: PathBuf,
        /// The cause.
        reason: String,
    },
}

/// Why the settings of Redis are not usable.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum RedisConfigError {
    /// No address was given.
    #[error("no address of a Redis server is given; write at least one, as redis://HOST:PORT")]
    NoServer,
    /// An address cannot be parsed.
    #[error(
        "`{url}` is not the address of a Redis server ({reason}); write redis://[USER:PASSWORD@]HOST:PORT, or rediss://… for TLS"
    )]
    Url {
        /// The address, without its password.
        url: String,
        /// The cause.
        reason: String,
    },
    /// The namespace is empty, too long, or has invalid characters.
    #[error("`{0}` is not usable as a namespace: write 1 to {MAX_NAMESPACE_BYTES} letters, digits, `-` or `_`")]
    Namespace(String),
    /// The program has no Redis client.
    #[error("this program was built without the feature `redis` of voting-cluster")]
    NotBuilt,
}
