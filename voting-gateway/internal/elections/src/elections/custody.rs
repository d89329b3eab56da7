//! What the server stores in order to be a trustee: its keys, and the organisers' orders to count.
//!
//! A key is random, so deleting its record destroys it. It is stored before the draft that names it is defined. Every backup or copy
//! of the whole server that has the election therefore has its key too.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use voting_core::crypto::{PublicKey, SigningKey};
use voting_core::election::{ElectionDefinition, SERVER_TRUSTEE};
use voting_core::ids::ElectionId;
use voting_core::seams::{Condition, Store, StoreError};
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::{decrypt_key, encrypt_key, random_key};
use voting_gateway_base::store::{RecordKind, Stored, to_json};

/// An organiser's request to close an election, which the server may need longer than the request to carry out.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct CountOrder {
    /// Whether to publish the result.
    pub publishes: bool,
    /// The number of restores that the election had recorded, and that the organiser could therefore know of.
    pub restores: usize,
}

/// The server's records as a trustee. All gateways of a network share them.
pub(super) struct Custody {
    store: Arc<dyn Store>,
    secret: [u8; 32],
}

impl Custody {
    pub(super) const fn new(store: Arc<dyn Store>, secret: [u8; 32]) -> Self {
        Self { store, secret }
    }

    /// Makes a key, and returns once it is stored.
    pub(super) async fn new_key(&self) -> Result<PublicKey, Problem> {
        let key = random_key().map_err(Problem::internal)?;
        let public = key.public();
        let encrypted = encrypt_key(&self.secret, &purpose(&public), &key).map_err(Problem::internal)?;
        self.store.put(RecordKind::TrusteeKey.key(&[&public])?, encrypted.into_bytes(), Condition::Absent, None).await?;
        Ok(public)
    }

    /// Returns the private half of a key, if the server has it.
    pub(super) async fn key(&self, public: &PublicKey) -> Result<Option<SigningKey>, StoreError> {
        let Some(found) = self.store.get(&RecordKind::TrusteeKey.key(&[&public])?).await? else { return Ok(None) };
        Ok(std::str::from_utf8(&found.value).ok().and_then(|text| decrypt_key(&self.secret, &purpose(public), text)))
    }

    pub(super) async fn destroy_key(&self, public: &PublicKey) -> Result<(), StoreError> {
        self.store.delete(RecordKind::TrusteeKey.key(&[&public])?, Condition::Any).await
    }

    pub(super) async fn set_order(&self, election: ElectionId, order: CountOrder) -> Result<(), StoreError> {
        self.store.put(RecordKind::CountOrder.key(&[&election])?, to_json(&order)?, Condition::Any, None).await
    }

    pub(super) async fn order(&self, election: ElectionId) -> Result<Option<CountOrder>, StoreError> {
        Stored::at(self.store.as_ref(), RecordKind::CountOrder.key(&[&election])?).get().await
    }
}

/// Returns the server's number and key, if it is a trustee of this election.
pub fn server_in(definition: &ElectionDefinition) -> Option<(u16, PublicKey)> {
    let mut numbered = (1..).zip(&definition.secrecy.trustees()?.trustees);
    numbered.find(|(_, trustee)| trustee.name == SERVER_TRUSTEE).map(|(number, trustee)| (number, trustee.key))
}

/// Whether the server is an election's only trustee.
pub fn is_server_alone(definition: &ElectionDefinition) -> bool {
    definition.secrecy.trustees().is_some_and(|all| matches!(all.trustees.as_slice(), [only] if only.name == SERVER_TRUSTEE))
}

/// Binds a ciphertext to its record.
fn purpose(public: &PublicKey) -> String {
    format!("trustee key {public}")
}
