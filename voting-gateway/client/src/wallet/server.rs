//! What a wallet holds for one gateway.

use std::path::PathBuf;

use data_encoding::HEXLOWER;
use url::Url;
use voting_core::chains::MAX_CHAINS;
use voting_core::epoch::Genesis;
use voting_core::epoch::change::{Epochs, Handover};
use voting_core::{Canonical as _, ChainId, Digest, ElectionId, PartitionId};

use super::section::{Section, safe_name};
use super::voter::PROXY;
use super::{Lock, Session, VoterWallet, Wallet};
use crate::error::Result;
use crate::system::random_seed;

const SERVERS: &str = "servers";
const GENESIS: &str = "genesis.bin";
const SESSION: &str = "session.json";

/// One gateway's part of a wallet. It needs no connection.
#[derive(Debug, Clone)]
pub struct ServerWallet(Section);

impl ServerWallet {
    /// The part for the gateway at `url`, as [`parse_url`](crate::transport::parse_url) spells it. Nothing is created yet.
    pub fn new(wallet: impl Wallet, url: &Url) -> Self {
        let host = safe_name(url.host_str().unwrap_or("server"));
        let port = url.port_or_known_default().unwrap_or(0);
        let hash = Digest::of_parts("voting/state-dir/v1", &[url.as_str().as_bytes()]).to_string();
        Self(Section::new(wallet, &format!("{SERVERS}/{host}-{port}-{hash:.8}")))
    }

    /// The parts of all gateways that a wallet knows.
    pub fn all(wallet: impl Wallet) -> Result<Vec<Self>> {
        Ok(Section::new(wallet, SERVERS).children()?.into_iter().map(Self).collect())
    }

    /// Where a record or folder of this part is. For a folder wallet, this is its path.
    #[must_use]
    pub fn locate(&self, name: &str) -> PathBuf {
        self.0.locate(name)
    }

    /// The pinned genesis, if any.
    pub fn genesis(&self) -> Result<Option<Genesis>> {
        let genesis: Option<Genesis> = self.0.read_canonical(GENESIS)?;
        genesis.iter().try_for_each(Genesis::check).map_err(|error| self.0.damaged(GENESIS, error))?;
        Ok(genesis)
    }

    /// Trusts this genesis from now on.
    pub fn pin(&self, genesis: &Genesis) -> Result<()> {
        self.0.write(GENESIS, &genesis.to_canonical())
    }

    /// Removes the pinned genesis and its handovers. Sessions, keys and receipts stay.
    pub fn forget_genesis(&self) -> Result<()> {
        (0..MAX_CHAINS).try_for_each(|number| self.0.remove(&handovers_name(PartitionId(number))))?;
        self.0.remove(GENESIS)
    }

    /// The epochs of a chain of the pinned genesis, as far as they have been proved here.
    pub fn epochs(&self, genesis: &Genesis, partition: PartitionId) -> Result<Epochs> {
        let proved = Epochs::proved(genesis, partition, &self.handovers(partition)?);
        proved.map_err(|error| self.0.damaged(&handovers_name(partition), error))
    }

    /// The stored session, if any.
    pub fn session(&self) -> Result<Option<Session>> {
        self.0.read_json(SESSION)
    }

    /// One account's records in one election. Nothing is created yet.
    #[must_use]
    pub fn voter(&self, election: ElectionId, account: &str) -> VoterWallet {
        VoterWallet::new(self.0.child(&format!("elections/{election}/{}", safe_name(account))))
    }

    /// The ballots that an account casts under one proxy.
    pub(crate) fn holder(&self, election: ElectionId, account: &str, proxy: u32) -> VoterWallet {
        VoterWallet::new(self.0.child(&format!("elections/{election}/{}{PROXY}{proxy}", safe_name(account))))
    }

    /// The records of all accounts in all elections.
    pub fn voters(&self) -> Result<Vec<VoterWallet>> {
        let mut voters = Vec::new();
        for election in self.0.child("elections").children()? {
            voters.extend(election.children()?.into_iter().map(VoterWallet::new));
        }
        Ok(voters)
    }

    pub(crate) fn handovers(&self, partition: PartitionId) -> Result<Vec<Handover>> {
        Ok(self.0.read_json(&handovers_name(partition))?.unwrap_or_default())
    }

    pub(crate) fn store_handovers(&self, partition: PartitionId, handovers: &[Handover]) -> Result<()> {
        self.0.write_json(&handovers_name(partition), &handovers)
    }

    /// Takes the lock that guards changes to the session.
    pub(crate) async fn lock_session(&self) -> Result<Lock> {
        self.0.lock("session.lock").await
    }

    pub(crate) fn store_session(&self, session: Option<&Session>) -> Result<()> {
        session.map_or_else(|| self.0.remove(SESSION), |session| self.0.write_json(SESSION, session))
    }

    /// The secret by which the gateway recognises this device. A known device causes no mail, and strangers cannot slow it down.
    pub(crate) fn device_secret(&self) -> Result<String> {
        Ok(HEXLOWER.encode(&self.0.read_or_create("device", || Ok(random_seed()?.to_vec()))?))
    }

    /// What was stored when a draft file was last applied.
    #[cfg(feature = "draft-files")]
    pub(crate) fn applied_draft<T: serde::de::DeserializeOwned>(&self, name: &str) -> Result<Option<T>> {
        self.0.read_json(&format!("drafts/{name}.json"))
    }

    #[cfg(feature = "draft-files")]
    pub(crate) fn store_applied_draft(&self, name: &str, record: &impl serde::Serialize) -> Result<()> {
        self.0.write_json(&format!("drafts/{name}.json"), record)
    }

    /// A trustee's record of decrypted sums. It is not kept by gateway, because a restored server may have another address.
    pub(crate) fn decrypted(&self, chain: ChainId, election: ElectionId) -> Section {
        self.0.at_root(&format!("decrypted/{chain}-{election}"))
    }
}

fn handovers_name(partition: PartitionId) -> String {
    if partition == PartitionId::MAIN { "handovers.json".to_owned() } else { format!("handovers-{partition}.json") }
}

#[cfg(test)]
mod tests {
    use voting_core::testing::TestChain;

    use super::*;
    use crate::wallet::{FolderWallet, MemoryWallet};

    #[test]
    fn each_address_has_its_own_directory() {
        let dir = |url: &str| ServerWallet::new(FolderWallet::new("/s"), &url.parse().unwrap()).0.place();
        assert!(dir("http://localhost:8000").starts_with("/s"));
        assert_ne!(dir("http://localhost:8000"), dir("https://localhost:8000"));
        assert_ne!(dir("http://localhost:8000/a/"), dir("http://localhost:8000/b/"));
    }

    #[test]
    fn what_is_pinned_is_found_again_until_it_is_forgotten() {
        let wallet = ServerWallet::new(MemoryWallet::default(), &"http://a:1".parse().unwrap());
        assert!(wallet.genesis().unwrap().is_none());
        let genesis = TestChain::new(4).genesis;
        wallet.pin(&genesis).unwrap();
        assert_eq!(wallet.genesis().unwrap().unwrap(), genesis);
        wallet.forget_genesis().unwrap();
        assert!(wallet.genesis().unwrap().is_none());
    }

    #[test]
    fn a_damaged_session_is_an_error_and_not_a_logout() {
        let wallet = ServerWallet::new(MemoryWallet::default(), &"http://a:1".parse().unwrap());
        wallet.0.write(SESSION, b"{").unwrap();
        assert!(wallet.session().unwrap_err().to_string().contains("session.json is damaged"));
    }
}
