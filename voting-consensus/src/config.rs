//! The engine's configuration: its identity, its epoch, and how it verifies votes.

use std::sync::Arc;

use voting_core::ChainId;
use voting_core::certificate::{CertificateError, Vote};
use voting_core::crypto::SigningKey;
use voting_core::epoch::Epoch;
use voting_core::ids::{AuthorityIndex, Height};

#[cfg(feature = "mutations")]
use crate::mutation::Mutation;

/// The default for [`EngineConfig::max_depth`]. It bounds speculative state, and lets finality catch up.
pub const DEFAULT_MAX_DEPTH: usize = 8;

/// The index of a node that is not an authority. No epoch is large enough to use it.
pub const OBSERVER: AuthorityIndex = AuthorityIndex(u16::MAX);

/// Verifies the signatures of votes. The result must depend only on the arguments.
pub trait VerifyVote: std::fmt::Debug + Send + Sync {
    /// Checks that the author is an authority of `epoch` and signed the vote.
    ///
    /// # Errors
    /// [`CertificateError::UnknownAuthority`] or [`CertificateError::BadSignature`].
    fn verify(&self, vote: &Vote, chain: ChainId, epoch: &Epoch) -> Result<(), CertificateError>;
}

/// Verifies every signature, without a cache. Use this in production.
#[derive(Debug, Clone, Copy, Default)]
pub struct VerifyEach;

impl VerifyVote for VerifyEach {
    fn verify(&self, vote: &Vote, chain: ChainId, epoch: &Epoch) -> Result<(), CertificateError> {
        vote.verify(chain, epoch)
    }
}

/// Configuration of one authority's engine.
#[derive(Debug, Clone)]
pub struct EngineConfig {
    /// The chain that the authorities build.
    pub chain: ChainId,
    /// The authorities, quorum, leader policy and timeouts.
    pub epoch: Arc<Epoch>,
    /// The first height that these authorities decide on.
    pub first: Height,
    /// This node's index in the epoch, or [`OBSERVER`].
    pub me: AuthorityIndex,
    /// The key that signs this node's votes.
    pub key: SigningKey,
    /// An unpredictable value, fresh at each start. It prevents the replay of old responses to [`crate::Message::AskView`].
    pub nonce: [u8; 32],
    /// Proposals must be empty while this many notarized blocks are waiting for finality.
    pub max_depth: usize,
    /// Verifies votes. The simulator shares one caching verifier among all its nodes.
    pub verifier: Arc<dyn VerifyVote>,
    /// A deliberate defect, for mutation tests.
    #[cfg(feature = "mutations")]
    pub mutation: Option<Mutation>,
}

impl EngineConfig {
    /// Returns the default configuration for the first epoch. The host must still set [`Self::nonce`].
    #[must_use]
    pub fn new(chain: ChainId, epoch: Arc<Epoch>, me: AuthorityIndex, key: SigningKey) -> Self {
        Self {
            chain,
            epoch,
            first: Height(1),
            me,
            key,
            nonce: [0; 32],
            max_depth: DEFAULT_MAX_DEPTH,
            verifier: Arc::new(VerifyEach),
            #[cfg(feature = "mutations")]
            mutation: None,
        }
    }

    /// Returns the configuration of a node that follows the chain without voting.
    #[must_use]
    pub fn observer(chain: ChainId, epoch: Arc<Epoch>, key: SigningKey) -> Self {
        Self::new(chain, epoch, OBSERVER, key)
    }
}
