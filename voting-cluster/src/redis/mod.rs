//! The Redis client: a connection that survives failovers, key names, scripts and monitored subscriptions.
//!
//! Redis replicates asynchronously, so a failover can lose an acknowledged write. It therefore never holds the only copy of a
//! recorded ballot. Each backend documents how it handles such a loss.
//!
//! Without the feature `redis` only the plain types remain, and [`RedisConfig::new`] refuses every address.
//!
//! ```text
//!  RedisStore ─┐
//!  RedisQueue ─┤─▶ Redis (retries, reconnects) ─▶ ClusterConnection | MultiplexedConnection
//!  RedisLocks ─┤
//!  RedisStore ─▶ Replicas (`WAIT`) ─▶ a separate connection to each master
//!  RedisTransport ─▶ Subscriber (RESP3 pushes, monitored by echoes) ─▶ a separate connection
//! ```

#[cfg(not(feature = "redis"))]
mod absent;
#[cfg(feature = "redis")]
mod address;
#[cfg(feature = "redis")]
mod backends;
mod config;
#[cfg(feature = "redis")]
mod connection;
mod error;
mod health;
#[cfg(feature = "redis")]
mod info;
#[cfg(feature = "redis")]
mod inspect;
#[cfg(feature = "redis")]
mod keys;
mod password;
#[cfg(feature = "redis")]
mod purge;
#[cfg(feature = "redis")]
mod script;
#[cfg(feature = "redis")]
mod shards;
#[cfg(feature = "redis")]
mod subscriber;
mod topology;

#[cfg(feature = "redis")]
pub use backends::RedisBackends;
pub use config::{DEFAULT_PATIENCE, Namespace, RedisConfig};
#[cfg(feature = "redis")]
pub use connection::Redis;
pub use error::RedisError;
#[doc(hidden)]
pub use health::{RedisFault, RedisHealth};
#[cfg(feature = "redis")]
pub use keys::slot_of;
pub use topology::{ServerStatus, ShardStatus, Topology, Usage};
pub use voting_config::{MAX_NAMESPACE_BYTES, RedisConfigError};

#[cfg(feature = "redis")]
pub(crate) use connection::convert;
#[cfg(feature = "redis")]
pub(crate) use keys::Keys;
pub(crate) use password::without_password;
#[cfg(feature = "redis")]
pub(crate) use script::Script;
#[cfg(feature = "redis")]
pub(crate) use subscriber::{Subscriber, Subscription};

#[cfg(not(feature = "redis"))]
pub(crate) use absent::{Redis, RedisBackends};

/// Returns a random id for a client or a call, by which a script recognises a retry.
pub(crate) fn random_number() -> Result<u128, RedisError> {
    let mut bytes = [0; 16];
    getrandom::fill(&mut bytes).map_err(|error| RedisError::Unexpected(format!("no randomness: {error}")))?;
    Ok(u128::from_be_bytes(bytes))
}
