//! A voter's key, and its certification. In a meeting, one key signs for all votes.

use voting_api::{CertifiedKey, NewKey};
use voting_core::ElectionId;
use voting_core::crypto::{PublicKey, SigningKey};

use super::Voter;
use crate::error::{Result, TrustError, VoteError};
use crate::notice::Notice;
use crate::wallet::VoterWallet;

/// The error code for a key and its ballots after the voter has switched to another device, or their link was replaced.
pub(super) const KEY_REPLACED: &str = "key_replaced";

/// The error code for a ballot whose key the ledger does not know.
pub(super) const KEY_NOT_CERTIFIED: &str = "key_not_certified";

/// A voter's key in the election or meeting that certifies it.
#[derive(Debug)]
pub(super) struct Keyring {
    voter: Voter,
    election: ElectionId,
    wallet: VoterWallet,
    /// The key that the gateway has.
    current: Option<PublicKey>,
}

impl Keyring {
    pub(super) fn new(voter: &Voter, election: ElectionId, current: Option<PublicKey>) -> Self {
        Self { wallet: voter.client.wallet().voter(election, &voter.account), voter: voter.clone(), election, current }
    }

    /// Returns the key, whether or not it is certified.
    pub(super) fn key(&self) -> Result<SigningKey> {
        self.voter.credential.clone().map_or_else(|| self.wallet.key(), Ok)
    }

    /// Returns the certified key. Creates a new one if another device has replaced it.
    pub(super) async fn certified_key(&self) -> Result<SigningKey> {
        let key = self.key()?;
        if self.voter.credential.is_some() {
            return Ok(key);
        }
        let certified = match self.certify(&key).await {
            Err(error) if error.has_code(KEY_REPLACED) => {
                let key = self.wallet.replace_key()?;
                self.certify(&key).await.map(|()| key)
            }
            certified => certified.map(|()| key),
        };
        match certified {
            Err(error) if error.has_code("already_voted") && self.voter.proxy > 0 => Err(VoteError::BoundToOtherDevice.into()),
            certified => certified,
        }
    }

    /// Asks the registrar to certify the key. This is idempotent.
    pub(super) async fn certify(&self, key: &SigningKey) -> Result<()> {
        if self.current == Some(key.public()) {
            return Ok(());
        }
        self.send(key).await
    }

    /// Whether the gateway takes this key again, now that it comes with the voter's new link. It refuses the key of a replaced
    /// link until then, even if the ledger still has it.
    pub(super) async fn reinstate(&self, public: PublicKey) -> bool {
        if self.voter.credential.is_some() || self.current != Some(public) {
            return false;
        }
        match self.key() {
            Ok(key) if key.public() == public => self.send(&key).await.is_ok(),
            _ => false,
        }
    }

    async fn send(&self, key: &SigningKey) -> Result<()> {
        let (client, request) = (&self.voter.client, NewKey { key: key.public().to_string() });
        let answer: CertifiedKey = client.post(&format!("/elections/{}/key", self.election), &request).await?;
        if answer.key != request.key {
            return Err(TrustError::OtherKey { certified: answer.key }.into());
        }
        client.notify(Notice::KeyCertified(&answer));
        Ok(())
    }
}
