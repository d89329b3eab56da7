//! What a gateway is given to work with.

use std::sync::Arc;

use voting_cluster::deploy::GatewayParts;
use voting_cluster::{Embedded, NetworkView, Replica};
use voting_core::codec::Canonical as _;
use voting_core::crypto::SigningKey;
use voting_core::epoch::Genesis;
use voting_core::ids::PartitionId;
use voting_core::seams::{BallotQueue, Clock, Ledger, Store};
use voting_gateway_base::audit::Trail;
use voting_gateway_base::replication::needs_replica;

/// The name of the gateway of a server in one process, which its audit log bears.
pub const AUDIT_NAME: &str = "gateway";

/// A readiness check: its name, and a function that returns a description or the reason for failure.
pub type Check = (&'static str, Arc<dyn Fn() -> Result<String, String> + Send + Sync>);

/// The services and keys that a gateway depends on. Replica, ledger and queue belong to the main chain. The gateway finds the
/// added chains through [`Backend::network`].
#[derive(Clone)]
pub struct Backend {
    /// The genesis of the network.
    pub genesis: Arc<Genesis>,
    /// The number of the replica's chain.
    pub partition: PartitionId,
    /// The local copy of the ledger's state.
    pub replica: Arc<Replica>,
    /// The source of final blocks.
    pub ledger: Arc<dyn Ledger>,
    /// The queue that carries entries to the authorities.
    pub queue: Arc<dyn BallotQueue>,
    /// Accounts, sessions, rolls.
    pub store: Arc<dyn Store>,
    /// The source of the current time.
    pub clock: Arc<dyn Clock>,
    /// Signs officers' acts.
    pub officer: SigningKey,
    /// Certifies voters' keys.
    pub registrar: SigningKey,
    /// Encrypts each election's own secret. Older elections derive their pseudonyms from it directly.
    pub pseudonym_secret: [u8; 32],
    /// A live view of the authorities.
    pub network: NetworkView,
    /// The audit log of this gateway.
    pub audit: Trail,
    /// Additional readiness checks.
    pub checks: Vec<Check>,
}

impl std::fmt::Debug for Backend {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Backend").field("network", &self.genesis.network).finish_non_exhaustive()
    }
}

impl Backend {
    /// Returns the backend of a gateway on a network in this process. Its audit log is in memory.
    #[must_use]
    pub fn of(network: &Embedded) -> Self {
        let identity = network.identity();
        Self::embedded(network, Trail::in_memory(identity.genesis.digest(), AUDIT_NAME, identity.officer.clone()))
    }

    #[doc(hidden)]
    pub fn embedded(network: &Embedded, audit: Trail) -> Self {
        network.view().await_replicas_for(needs_replica);
        let identity = network.identity();
        Self {
            genesis: Arc::new(identity.genesis.clone()),
            partition: PartitionId::MAIN,
            replica: Arc::clone(network.replica()),
            ledger: Arc::clone(&network.ledgers()[0]),
            queue: network.queue(),
            store: Arc::clone(network.store()),
            clock: Arc::clone(network.nodes()[0].clock()) as _,
            officer: identity.officer.clone(),
            registrar: identity.registrar.clone(),
            pseudonym_secret: identity.pseudonym_secret,
            network: network.view(),
            audit,
            checks: vec![("authorities", network.health())],
        }
    }

    #[doc(hidden)]
    pub fn following(parts: &GatewayParts, audit: Trail) -> Self {
        parts.view().await_replicas_for(needs_replica);
        Self {
            genesis: Arc::clone(&parts.genesis),
            partition: parts.partition,
            replica: Arc::clone(parts.follower.replica()),
            ledger: Arc::clone(&parts.ledger),
            queue: Arc::clone(&parts.queue),
            store: Arc::clone(&parts.store),
            clock: Arc::clone(&parts.clock) as _,
            officer: parts.officer.clone(),
            registrar: parts.registrar.clone(),
            pseudonym_secret: parts.pseudonym_secret,
            network: parts.view(),
            audit,
            checks: vec![("authorities", parts.health())],
        }
    }
}
