//! Claims of a gateway that do not hold.

use voting_core::Digest;
use voting_core::verify::Failure;

/// What a gateway failed to prove. Each of these may be an attack: do not try again until you know the cause.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum TrustError {
    /// The gateway's genesis is malformed, or anyone could forge a quorum for it.
    #[error("the genesis of {server} is not usable: {reason}")]
    UnusableGenesis {
        /// The gateway's address.
        server: String,
        /// What is wrong with it.
        reason: String,
    },
    /// At first contact, the gateway's genesis is not the one given to `Client::pin`.
    #[error("the genesis of {server} is {actual}, not the published one")]
    UnexpectedGenesis {
        /// The gateway's address.
        server: String,
        /// Digest of its genesis.
        actual: Digest,
    },
    /// The wallet holds another genesis for this gateway.
    #[error("the genesis pinned here is {pinned}, this one is {other}")]
    OtherGenesis {
        /// Digest of the genesis in the wallet.
        pinned: Digest,
        /// The digest that was compared with it.
        other: Digest,
    },
    /// The gateway no longer serves the pinned genesis.
    #[error("{server} serves a different network from the pinned one")]
    NetworkChanged {
        /// The gateway's address.
        server: String,
    },
    /// The gateway names a chain that the pinned network does not have.
    #[error("the server belongs to a different network from the one pinned here, genesis {pinned}")]
    OtherChain {
        /// Digest of the pinned genesis.
        pinned: Digest,
    },
    /// The changes of the authorities do not follow from the genesis, or contradict those proved earlier.
    #[error("{server} does not prove who the authorities are: {reason}")]
    Authorities {
        /// The gateway's address.
        server: String,
        /// What is wrong with the proof.
        reason: String,
    },
    /// The election, as the gateway shows it, is not the one that the authorities have certified.
    #[error("{reason}")]
    Election {
        /// The difference.
        reason: String,
    },
    /// The gateway certified a key that is not the voter's.
    #[error("the server certified the key {certified} instead of the one made here")]
    OtherKey {
        /// The key that it names.
        certified: String,
    },
    /// A key ceremony does not replay, or belongs to something else.
    #[error("the server shows an invalid ceremony: {reason}")]
    Ceremony {
        /// What is wrong with it.
        reason: String,
    },
    /// What the gateway passes on as its partner's confirmation of a ballot does not hold.
    #[error("the partner's confirmation of the ballot is not valid: {reason}")]
    Confirmation {
        /// What is wrong with it.
        reason: String,
    },
    /// A bundle failed verification.
    #[error("the election is not valid: {0}")]
    Bundle(Box<Failure>),
    /// A valid bundle is not that of the election in question.
    #[error("the bundle is for another election")]
    OtherBundle,
}
