//! Locks with leases and fencing tokens.

use std::fmt;
use std::time::Duration;

use async_trait::async_trait;
use thiserror::Error;

/// Longest lock name in bytes.
pub const MAX_LOCK_NAME_BYTES: usize = 128;

/// A number that increases with every acquisition of a lock. The protected resource rejects tokens lower than the highest it has
/// seen, so a holder whose lease has expired can do no harm.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct FencingToken(pub u64);

impl fmt::Display for FencingToken {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// A lock held for a time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Lease {
    /// Name of the lock.
    pub name: String,
    /// Identifies the holder.
    pub owner: u128,
    /// The token for the protected resource to check.
    pub token: FencingToken,
    /// The lease's duration, measured from before the request was sent.
    pub duration: Duration,
}

/// Why a lock was not acquired, renewed or released.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum LockError {
    /// The lock did not become free within the timeout.
    #[error("the lock `{name}` was not free within {waited:?}")]
    Timeout {
        /// The lock.
        name: String,
        /// How long we waited.
        waited: Duration,
    },
    /// The lease has expired, or the lock has another holder.
    #[error("the lock `{name}` is no longer held under this lease")]
    Lost {
        /// The lock.
        name: String,
    },
    /// The name is empty or too long, or the duration is zero.
    #[error("not a possible lock: {0}")]
    Invalid(String),
    /// The lock service cannot be reached: whether the lock is held is unknown until the lease has passed.
    #[error("the lock service is not available: {0}")]
    Unavailable(String),
}

/// Named mutexes.
///
/// * **Exclusion** holds while clocks run at about the same rate. Use the fencing token where it must always hold.
/// * **Failure**: the lock of a dead holder becomes free when its lease expires.
/// * **Fairness**: waiters are served roughly in arrival order.
/// * **Cancellation**: a dropped `acquire` holds no lock, or one that expires with its lease.
#[async_trait]
pub trait LockManager: Send + Sync + 'static {
    /// Waits up to `timeout` for the lock and holds it for `lease`.
    ///
    /// # Errors
    /// [`LockError::Timeout`], [`LockError::Invalid`], [`LockError::Unavailable`].
    async fn acquire(&self, name: &str, lease: Duration, timeout: Duration) -> Result<Lease, LockError>;

    /// Holds the lock for another `lease.duration` from now.
    ///
    /// # Errors
    /// [`LockError::Lost`], [`LockError::Unavailable`].
    async fn renew(&self, lease: &Lease) -> Result<(), LockError>;

    /// Releases the lock, unless it has another holder.
    ///
    /// # Errors
    /// [`LockError::Lost`], [`LockError::Unavailable`].
    async fn release(&self, lease: &Lease) -> Result<(), LockError>;
}
