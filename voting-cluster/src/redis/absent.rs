//! Stands in for the client in a build without the feature `redis`.
//!
//! [`RedisConfig::new`] refuses every address, so no configuration and no connection can exist. Code that may use Redis compiles as it is.

use std::convert::Infallible;

use voting_config::RedisConfigError;
use voting_core::ids::PartitionId;
use voting_core::seams::{NodeName, StoreKey};

use super::{RedisConfig, RedisError, RedisHealth, Topology};
use crate::lock::MemoryLocks;
use crate::queue::{MemoryQueue, QueueLayout, Share};
use crate::store::MemoryStore;
use crate::transport::MemoryTransport;

#[derive(Debug, Clone)]
pub(crate) struct Redis(Infallible);

impl Redis {
    pub(crate) async fn health(&self) -> Result<RedisHealth, RedisError> {
        match self.0 {}
    }

    pub(crate) fn await_replicas_for(&self, _: fn(&StoreKey) -> bool) {
        match self.0 {}
    }

    pub(crate) async fn topology(&self) -> Result<Topology, RedisError> {
        match self.0 {}
    }
}

#[derive(Debug, Clone)]
pub(crate) struct RedisBackends(Infallible);

impl RedisBackends {
    pub(crate) async fn connect(config: RedisConfig) -> Result<Self, RedisError> {
        Self::lazy(config)
    }

    pub(crate) fn lazy(_: RedisConfig) -> Result<Self, RedisError> {
        Err(RedisError::Unexpected(RedisConfigError::NotBuilt.to_string()))
    }

    pub(crate) const fn redis(&self) -> &Redis {
        match self.0 {}
    }

    pub(crate) fn store(&self) -> MemoryStore {
        match self.0 {}
    }

    pub(crate) fn queue(&self, _: QueueLayout, _: Option<Share>) -> MemoryQueue {
        match self.0 {}
    }

    pub(crate) fn locks(&self) -> Result<MemoryLocks, RedisError> {
        match self.0 {}
    }

    pub(crate) async fn chain_transport(&self, _: PartitionId, _: NodeName) -> Result<MemoryTransport, RedisError> {
        match self.0 {}
    }

    pub(crate) async fn transport(&self, _: NodeName) -> Result<MemoryTransport, RedisError> {
        match self.0 {}
    }
}
