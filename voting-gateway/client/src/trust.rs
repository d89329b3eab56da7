//! The trusted network of a gateway: its genesis, and the changes of authorities that follow from it.
//!
//! The genesis names the authorities whose signatures prove every receipt and bundle. It is fetched once and kept in the wallet.
//! After that, a gateway that presents another network is rejected. For more than trust on first use, give the published digest to
//! [`Client::pin`].

use std::sync::Arc;

use http::Method;
use parking_lot::Mutex;
use voting_core::ballot::SignedBallot;
use voting_core::epoch::Genesis;
use voting_core::epoch::change::Epochs;
use voting_core::receipt::{ElectionProof, Receipt, ReceiptError, VerifiedReceipt};
use voting_core::state::ElectionSummary;
use voting_core::{Canonical as _, ChainId, Digest, PartitionId};

use crate::client::Client;
use crate::error::{Result, TrustError};
use crate::notice::Notice;

/// Identifies a network. It converts from a [`Genesis`], or from the digest that the operator publishes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct NetworkId(Digest);

impl From<Digest> for NetworkId {
    fn from(digest: Digest) -> Self {
        Self(digest)
    }
}

impl From<&Genesis> for NetworkId {
    fn from(genesis: &Genesis) -> Self {
        Self(genesis.digest())
    }
}

impl Client {
    /// Trusts only the network with this genesis, even at first contact.
    #[must_use]
    pub fn pin(mut self, genesis: impl Into<NetworkId>) -> Self {
        self.expected_genesis = Some(genesis.into().0);
        self
    }

    /// Returns the trusted genesis. At first contact, fetches the gateway's and keeps it in the wallet.
    pub async fn genesis(&self) -> Result<Genesis> {
        if let Some(genesis) = self.wallet().genesis()? {
            self.expected_genesis.map_or(Ok(()), |expected| check_digest(&genesis, expected))?;
            return Ok(genesis);
        }
        let genesis = self.served_genesis().await?;
        let (server, actual) = (self.address(), genesis.digest());
        if self.expected_genesis.is_some_and(|expected| expected != actual) {
            return Err(TrustError::UnexpectedGenesis { server: server.to_owned(), actual }.into());
        }
        self.wallet().pin(&genesis)?;
        if self.expected_genesis.is_none() {
            self.notify(Notice::FirstContact { server, genesis: &genesis });
        }
        Ok(genesis)
    }

    /// Fetches, verifies and stores the epochs of a chain. If the gateway knows fewer than are stored, returns the stored ones.
    pub async fn epochs(&self, partition: PartitionId) -> Result<Epochs> {
        let genesis = self.genesis().await?;
        let (known, stored) = (self.wallet().epochs(&genesis, partition)?, self.wallet().handovers(partition)?);
        let query = if partition == PartitionId::MAIN { String::new() } else { format!("?chain={partition}") };
        let listed: voting_api::Epochs = self.anonymous(Method::GET, format!("/network/epochs{query}")).send().await?.json()?;
        let not_proved = |reason: String| TrustError::Authorities { server: self.address().to_owned(), reason };
        let handovers = listed.handovers().map_err(|error| not_proved(error.to_string()))?;
        if handovers.len() <= stored.len() {
            return Ok(known);
        }
        let proved = Epochs::proved(&genesis, partition, &handovers).map_err(|error| not_proved(error.to_string()))?;
        // Certificates and tails may differ between gateways. The epochs and their last blocks may not.
        let mut pairs = stored.iter().zip(&handovers);
        if pairs.any(|(before, now)| (&before.epoch, before.headers.first()) != (&now.epoch, now.headers.first())) {
            return Err(not_proved("it proves others than were proved before".to_owned()).into());
        }
        self.wallet().store_handovers(partition, &handovers)?;
        Ok(proved)
    }

    /// Returns a verifier for the proofs of a chain, which must belong to the trusted network.
    pub async fn verifier(&self, chain: ChainId) -> Result<ProofVerifier> {
        let partition = partition_of(&self.genesis().await?, chain)?;
        let epochs = Mutex::new(Arc::new(self.epochs(partition).await?));
        Ok(ProofVerifier { client: self.clone(), partition, epochs })
    }

    /// Like [`Self::verifier`], and asks for the epochs only once a proof needs others than the wallet has.
    pub(crate) async fn stored_verifier(&self, chain: ChainId) -> Result<ProofVerifier> {
        let genesis = self.genesis().await?;
        let partition = partition_of(&genesis, chain)?;
        let epochs = Mutex::new(Arc::new(self.wallet().epochs(&genesis, partition)?));
        Ok(ProofVerifier { client: self.clone(), partition, epochs })
    }

    /// Checks that the gateway still presents the pinned genesis.
    pub(crate) async fn check_same_network(&self) -> Result<()> {
        if self.wallet().genesis()? == Some(self.served_genesis().await?) {
            return Ok(());
        }
        Err(TrustError::NetworkChanged { server: self.address().to_owned() }.into())
    }

    /// The gateway's genesis, well formed but not yet trusted.
    async fn served_genesis(&self) -> Result<Genesis> {
        let bytes = self.anonymous(Method::GET, "/genesis").send().await?.bytes;
        Ok(decode_genesis(&bytes).map_err(|reason| TrustError::UnusableGenesis { server: self.address().to_owned(), reason })?)
    }
}

/// Verifies a gateway's proofs against the known epochs of one chain, and fetches newer epochs when a proof needs them.
#[derive(Debug)]
pub struct ProofVerifier {
    client: Client,
    partition: PartitionId,
    epochs: Mutex<Arc<Epochs>>,
}

impl ProofVerifier {
    /// The client that it asks.
    #[must_use]
    pub const fn client(&self) -> &Client {
        &self.client
    }

    /// The known epochs.
    #[must_use]
    pub fn epochs(&self) -> Arc<Epochs> {
        Arc::clone(&self.epochs.lock())
    }

    /// Verifies a ballot's receipt. The error is the reason.
    pub(crate) async fn verify_receipt(&self, receipt: &Receipt, ballot: &SignedBallot) -> Result<VerifiedReceipt, String> {
        self.verify_with_refresh(|epochs| receipt.verify(epochs, Some(ballot))).await
    }

    /// Verifies an election proof, and returns the certified summary. The error is the reason.
    pub(crate) async fn verify_election(&self, proof: &ElectionProof) -> Result<ElectionSummary, String> {
        self.verify_with_refresh(|epochs| proof.verify(epochs).map(|(summary, _)| *summary)).await
    }

    /// Runs `verify`. If the proof is from an unknown epoch, fetches the epochs and retries once.
    async fn verify_with_refresh<T>(&self, verify: impl Fn(&Epochs) -> Result<T, ReceiptError>) -> Result<T, String> {
        match verify(&self.epochs()) {
            Err(ReceiptError::Chain(_)) => {}
            verified => return verified.map_err(|error| error.to_string()),
        }
        let newer = self.client.epochs(self.partition).await.map_err(|error| error.to_string())?;
        *self.epochs.lock() = Arc::new(newer);
        verify(&self.epochs()).map_err(|error| error.to_string())
    }
}

/// Returns the partition of the pinned network that has this chain id.
pub fn partition_of(pinned: &Genesis, chain: ChainId) -> Result<PartitionId, TrustError> {
    PartitionId::of_chain(pinned, chain).ok_or_else(|| TrustError::OtherChain { pinned: pinned.digest() })
}

/// Refuses a digest other than that of the pinned genesis.
pub fn check_digest(pinned: &Genesis, other: Digest) -> Result<(), TrustError> {
    let pinned = pinned.digest();
    if pinned == other { Ok(()) } else { Err(TrustError::OtherGenesis { pinned, other }) }
}

/// Decodes and checks the bytes that `GET /genesis` serves. The error is the reason.
pub fn decode_genesis(bytes: &[u8]) -> Result<Genesis, String> {
    let genesis = Genesis::from_canonical(bytes).map_err(|error| error.to_string())?;
    genesis.check().map_err(|error| error.to_string())?;
    Ok(genesis)
}

#[cfg(test)]
mod tests {
    use voting_core::testing::TestChain;

    use super::*;

    #[test]
    fn nothing_but_the_pinned_network_passes() {
        let (genesis, other) = (TestChain::new(4).genesis, TestChain::new(7).genesis);
        check_digest(&genesis, genesis.digest()).unwrap();
        assert!(matches!(check_digest(&genesis, other.digest()), Err(TrustError::OtherGenesis { .. })));
        assert_eq!(partition_of(&genesis, genesis.chain_id(PartitionId(0))).unwrap(), PartitionId(0));
        assert!(matches!(partition_of(&genesis, other.chain_id(PartitionId(0))), Err(TrustError::OtherChain { .. })));
    }

    #[test]
    fn a_genesis_that_anyone_could_forge_a_quorum_for_is_refused() {
        let mut genesis = TestChain::new(4).genesis;
        genesis.epoch.quorum = 2;
        assert!(decode_genesis(&genesis.to_canonical()).unwrap_err().contains("quorum"));
    }
}
