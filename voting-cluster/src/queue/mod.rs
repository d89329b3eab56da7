//! Backends of [`voting_core::seams::BallotQueue`].

mod heights;
mod layout;
mod memory;
#[cfg(feature = "redis")]
mod redis;

#[cfg(feature = "redis")]
pub use self::redis::RedisQueue;
pub use layout::{DEFAULT_BUCKETS, MAX_BUCKETS, QueueLayout, Share};
pub use memory::MemoryQueue;
