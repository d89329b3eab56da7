//! The authorities behind a server: in this process, or on other machines.

use std::path::Path;

use voting_cluster::Embedded;
use voting_cluster::deploy::GatewayParts;
use voting_core::codec::Canonical as _;
use voting_core::crypto::SigningKey;
use voting_core::epoch::Genesis;

use super::error::StopError;
use crate::audit::{Trail, TrailError};
use crate::state::Backend;

/// The running authorities, or this gateway's connection to them.
pub(super) enum Authorities {
    Embedded(Box<Embedded>),
    Followed(Box<GatewayParts>),
}

impl Authorities {
    /// Returns the backend of a gateway with this name, whose audit log is in this file or else in memory.
    pub(super) fn backend(&self, name: &str, audit_log: Option<&Path>) -> Result<Backend, TrailError> {
        let trail = |genesis: &Genesis, officer: &SigningKey| match audit_log {
            Some(path) => Trail::open(path, genesis.digest(), name, officer.clone()),
            None => Ok(Trail::in_memory(genesis.digest(), name, officer.clone())),
        };
        Ok(match self {
            Self::Embedded(network) => Backend::embedded(network, trail(&network.identity().genesis, &network.identity().officer)?),
            Self::Followed(parts) => Backend::following(parts, trail(&parts.genesis, &parts.officer)?),
        })
    }

    /// Names a part that has stopped by itself.
    pub(super) fn ended(&self) -> Option<String> {
        match self {
            Self::Embedded(network) => network.failed(),
            Self::Followed(parts) => parts.has_failed().then(|| "following the authorities".to_owned()),
        }
    }

    pub(super) async fn shutdown(self) -> Result<(), StopError> {
        match self {
            Self::Embedded(network) => network.shutdown().await.map_err(StopError::Authority),
            Self::Followed(parts) => parts.shutdown().await.map_err(StopError::Follower),
        }
    }
}
