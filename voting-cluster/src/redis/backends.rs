//! Creates all Redis backends on one shared connection.

use voting_core::ids::PartitionId;
use voting_core::seams::NodeName;

use super::{Redis, RedisConfig, RedisError, Subscriber};
use crate::lock::RedisLocks;
use crate::queue::{QueueLayout, RedisQueue, Share};
use crate::store::RedisStore;
use crate::transport::RedisTransport;

/// A factory for Redis backends that share one connection and one subscriber. Clones share them too.
#[derive(Debug, Clone)]
pub struct RedisBackends {
    redis: Redis,
    subscriber: Subscriber,
}

impl RedisBackends {
    /// Connects to a cluster or a single server, and detects which it is.
    ///
    /// # Errors
    /// [`RedisError`] if no server answers within the timeout.
    pub async fn connect(config: RedisConfig) -> Result<Self, RedisError> {
        let redis = Redis::connect(config).await?;
        let subscriber = Subscriber::new(redis.clone())?;
        Ok(Self { redis, subscriber })
    }

    /// Backends that connect when they are first used; needs the tokio runtime.
    ///
    /// # Errors
    /// [`RedisError::Unexpected`] without randomness.
    pub fn lazy(config: RedisConfig) -> Result<Self, RedisError> {
        let redis = Redis::lazy(config);
        let subscriber = Subscriber::new(redis.clone())?;
        Ok(Self { redis, subscriber })
    }

    /// The connection itself.
    #[must_use]
    pub const fn redis(&self) -> &Redis {
        &self.redis
    }

    /// Creates the store backend.
    #[must_use]
    pub fn store(&self) -> RedisStore {
        RedisStore::new(self.redis.clone())
    }

    /// Creates the ballot queue. With a [`Share`], only that share of the buckets wakes the consumer.
    #[must_use]
    pub fn queue(&self, layout: QueueLayout, share: Option<Share>) -> RedisQueue {
        RedisQueue::new(self.redis.clone(), self.subscriber.clone(), layout, share)
    }

    /// Creates the lock manager.
    ///
    /// # Errors
    /// [`RedisError::Unexpected`] without randomness.
    pub fn locks(&self) -> Result<RedisLocks, RedisError> {
        RedisLocks::new(self.redis.clone(), self.subscriber.clone())
    }

    /// Creates a node's endpoint on the main chain. Returns once its subscriptions work.
    ///
    /// # Errors
    /// [`RedisError`] if they do not work within the timeout.
    pub async fn transport(&self, name: NodeName) -> Result<RedisTransport, RedisError> {
        self.chain_transport(PartitionId::MAIN, name).await
    }

    /// Like [`Self::transport`], for any chain. Its messages reach only endpoints of the same chain.
    ///
    /// # Errors
    /// [`RedisError`] if the subscriptions do not work within the timeout.
    pub async fn chain_transport(&self, partition: PartitionId, name: NodeName) -> Result<RedisTransport, RedisError> {
        RedisTransport::join(self.redis.clone(), &self.subscriber, partition, name).await
    }
}
