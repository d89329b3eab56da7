//! The Redis client: a connection that survives failovers, key names, scripts and monitored subscriptions.
//!
//! Redis replicates asynchronously, so a failover can lose an acknowledged write. It therefore never holds the only copy of a
//! recorded ballot. Each backend documents how it handles such a loss.
//!
//! ```text
//!  RedisStore ─┐
//!  RedisQueue ─┤─▶ Redis (retries, reconnects) ─▶ ClusterConnection | MultiplexedConnection
//!  RedisLocks ─┤
//!  RedisTransport ─▶ Subscriber (RESP3 pushes, monitored by echoes) ─▶ a separate connection
//! ```

mod backends;
mod config;
mod connection;
mod error;
mod keys;
mod script;
mod subscriber;
mod topology;

pub use backends::RedisBackends;
pub use config::{DEFAULT_PATIENCE, MAX_NAMESPACE_BYTES, Namespace, RedisConfig, RedisConfigError};
pub use connection::Redis;
pub use error::RedisError;
pub use keys::slot_of;
pub use topology::{ServerStatus, ShardStatus, Topology, Usage};

pub(crate) use connection::convert;
pub(crate) use keys::Keys;
pub(crate) use script::Script;
pub(crate) use subscriber::{Subscriber, Subscription};

/// Returns a random id for a client or a call, by which a script recognises a retry.
pub(crate) fn random_number() -> Result<u128, RedisError> {
    let mut bytes = [0; 16];
    getrandom::fill(&mut bytes).map_err(|error| RedisError::Unexpected(format!("no randomness: {error}")))?;
    Ok(u128::from_be_bytes(bytes))
}
