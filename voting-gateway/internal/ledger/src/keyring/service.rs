//! The service that makes, loads and destroys elections' secrets.

use std::sync::{Arc, Once, Weak};
use std::time::Duration;

use voting_api::codes::Code;
use voting_core::ids::{Digest, ElectionId, PartitionId};
use voting_core::seams::{Condition, Store, StoreError, StoreKey};
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::{decrypt, encrypt, random_bytes};
use voting_gateway_base::store::{RecordKind, was_written};
use zeroize::Zeroizing;

use super::cache::KnownSecrets;
use super::ids::{despite_restores, is_marked, marked};
use super::secret::ElectionSecret;
use crate::ledger::Ledgers;

/// How often memory is compared with the ledger, which other gateways add elections and erasures to.
const REFRESH_INTERVAL: Duration = Duration::from_secs(1);

/// The secrets of all elections. All gateways of a network share them through the store.
pub struct Keyring {
    store: Arc<dyn Store>,
    ledgers: Arc<Ledgers>,
    known: Arc<KnownSecrets>,
    follower: Once,
}

impl Keyring {
    pub fn new(store: Arc<dyn Store>, lasting: [u8; 32], ledgers: Arc<Ledgers>) -> Self {
        Self { store, ledgers, known: Arc::new(KnownSecrets::new(lasting)), follower: Once::new() }
    }

    pub const fn known(&self) -> &Arc<KnownSecrets> {
        &self.known
    }

    /// Returns a random id for an election or a meeting that will have its own secret.
    pub fn new_id(&self, chain: PartitionId) -> Result<ElectionId, Problem> {
        Ok(marked(&self.known.lasting, chain, random_bytes().map_err(Problem::internal)?))
    }

    /// Like [`Self::new_id`], for an election that follows `earlier` on its chain. The same `purpose` and `attempt` give the same
    /// id until a restore loses that election. Only the gateways can compute it.
    pub fn derived_id(&self, purpose: &'static str, earlier: ElectionId, attempt: u16) -> ElectionId {
        let (lasting, chain) = (&self.known.lasting, PartitionId::of_election(earlier));
        let digest = Digest::of_parts(purpose, &[lasting.as_slice(), earlier.0.as_slice(), attempt.to_be_bytes().as_slice()]);
        despite_restores(lasting, &self.ledgers, marked(lasting, chain, ElectionId::derived(chain, digest).0))
    }

    /// Whether an election has a secret of its own, or had one.
    pub fn is_own(&self, election: ElectionId) -> bool {
        is_marked(&self.known.lasting, election)
    }

    /// Makes the secret of an election that is about to be defined, and returns once it is stored.
    pub async fn create(&self, election: ElectionId) -> Result<(), Problem> {
        // A lost secret must never be replaced.
        if !self.is_own(election) || self.ledgers.chains().election(election).is_some() {
            return Ok(());
        }
        let bytes = Zeroizing::new(random_bytes::<32>().map_err(Problem::internal)?);
        let encrypted = encrypt(&self.known.lasting, &purpose(election), bytes.as_slice()).map_err(Problem::internal)?;
        // An earlier attempt may have made it.
        was_written(self.store.put(record(election)?, encrypted.into_bytes(), Condition::Absent, None).await)?;
        Ok(())
    }

    /// Returns an election's secret, or `None` if it is erased or lost. Afterwards [`Self::known`] has the same answer.
    pub async fn load(self: &Arc<Self>, election: ElectionId) -> Result<Option<ElectionSecret>, StoreError> {
        self.follow();
        self.fetch(election).await
    }

    /// Like [`Self::load`], for callers that cannot go on without the secret.
    pub async fn secret(self: &Arc<Self>, election: ElectionId) -> Result<ElectionSecret, Problem> {
        self.load(election).await?.ok_or_else(|| self.absence(election))
    }

    /// Returns the secret of an election that was loaded before.
    pub fn loaded(&self, election: ElectionId) -> Result<ElectionSecret, Problem> {
        self.known.get(election).ok_or_else(|| self.absence(election))
    }

    /// Loads the secrets of all elections. From then on, those of new ones follow by themselves.
    pub async fn load_all(self: &Arc<Self>) {
        self.follow();
        self.refresh().await;
    }

    /// Checks that the store has an election's secret. One that is only in memory would not survive a restart.
    pub async fn check_stored(&self, election: ElectionId) -> Result<(), Problem> {
        if self.is_own(election) && self.read(election).await?.is_none() { Err(self.absence(election)) } else { Ok(()) }
    }

    /// Deletes an election's secret for good.
    pub async fn destroy(&self, election: ElectionId) -> Result<(), StoreError> {
        self.store.delete(record(election)?, Condition::Any).await?;
        self.known.forget(election);
        Ok(())
    }

    /// Whether an election's secret is gone on purpose.
    pub fn is_erased(&self, election: ElectionId) -> bool {
        self.known.is_forgotten(election) || self.ledgers.erased_at(election).is_some()
    }

    fn absence(&self, election: ElectionId) -> Problem {
        if self.is_erased(election) { Code::Erased.into() } else { Code::ElectionSecretMissing.into() }
    }

    async fn fetch(&self, election: ElectionId) -> Result<Option<ElectionSecret>, StoreError> {
        if self.is_erased(election) {
            self.known.forget(election);
        } else if self.known.get(election).is_none()
            && let Some(secret) = self.read(election).await?
        {
            self.known.insert(secret);
        }
        Ok(self.known.get(election))
    }

    async fn read(&self, election: ElectionId) -> Result<Option<ElectionSecret>, StoreError> {
        let Some(found) = self.store.get(&record(election)?).await? else { return Ok(None) };
        let bytes = std::str::from_utf8(&found.value).ok().and_then(|text| decrypt(&self.known.lasting, &purpose(election), text));
        let bytes = bytes.map(Zeroizing::new).and_then(|bytes| bytes.as_slice().try_into().ok());
        Ok(bytes.map(|bytes| ElectionSecret::new(election, bytes)))
    }

    /// Drops the secrets of erased elections, and loads the others as far as the store responds.
    async fn refresh(&self) {
        let snapshot = self.ledgers.chains().snapshot();
        let mut has_store = true;
        let ids: Vec<_> = snapshot.elections().filter(|election| election.meeting_id().is_none()).map(|it| it.id()).collect();
        for id in ids {
            if has_store || self.is_erased(id) {
                has_store &= self.fetch(id).await.is_ok();
            }
        }
    }

    /// Keeps memory up to date for as long as the keyring lives. It starts at the first use, which is within a runtime.
    fn follow(self: &Arc<Self>) {
        self.follower.call_once(|| drop(tokio::spawn(refresh_regularly(Arc::downgrade(self)))));
    }
}

async fn refresh_regularly(keyring: Weak<Keyring>) {
    loop {
        tokio::time::sleep(REFRESH_INTERVAL).await;
        let Some(keyring) = keyring.upgrade() else { return };
        keyring.refresh().await;
    }
}

fn record(election: ElectionId) -> Result<StoreKey, StoreError> {
    RecordKind::ElectionSecret.key(&[&election])
}

/// Binds a ciphertext to its record.
fn purpose(election: ElectionId) -> String {
    format!("secret of election {election}")
}
