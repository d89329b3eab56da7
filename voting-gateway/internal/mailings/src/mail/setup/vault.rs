//! The stored set-up. It is encrypted with a key that only gateways can derive, so a copy of the store or a backup does not open
//! the mailbox.

use std::sync::Arc;

use async_trait::async_trait;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use voting_api::MailSetup;
use voting_core::seams::{Condition, Op, Store, StoreError, StoreKey};
use voting_gateway_base::secrets::{decrypt, encrypt};
use voting_gateway_base::store::{declared_key, from_json, to_json};
use voting_gateway_mail::oauth::{Keeper, Secret};
use zeroize::Zeroizing;

use crate::mail::queue::{GLOBAL_TAG, GRANT_PATH, SETUP_PATH};

#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Stored {
    /// Changes whenever the secrets would go somewhere else.
    pub(super) id: String,
    pub(super) settings: MailSetup,
    /// The password, or with OAuth the client secret.
    pub(super) secret: Option<String>,
    /// Counts the consents, so that every gateway drops its access token after a new one.
    pub(super) consents: u32,
}

impl Stored {
    pub(super) const fn needs_consent(&self) -> bool {
        self.settings.oauth.is_some() && self.consents == 0
    }
}

/// The refresh token has a record of its own, because it changes far more often.
#[derive(Serialize, Deserialize)]
struct Grant {
    setup: String,
    refresh_token: String,
}

#[derive(Clone)]
pub(super) struct Vault {
    pub(super) store: Arc<dyn Store>,
    pub(super) secret: [u8; 32],
}

fn key(path: &str) -> Result<StoreKey, StoreError> {
    declared_key(GLOBAL_TAG, path)
}

impl Vault {
    pub(super) fn seal(&self, purpose: &str, value: &impl Serialize) -> Result<String, StoreError> {
        encrypt(&self.secret, purpose, &Zeroizing::new(to_json(value)?)).map_err(StoreError::Unavailable)
    }

    pub(super) fn open<T: DeserializeOwned>(&self, purpose: &str, sealed: &[u8]) -> Option<T> {
        from_json(&Zeroizing::new(decrypt(&self.secret, purpose, std::str::from_utf8(sealed).ok()?)?)).ok()
    }

    fn put(&self, path: &str, value: &impl Serialize, condition: Condition) -> Result<Op, StoreError> {
        Ok(Op::Put { key: key(path)?, value: self.seal(path, value)?.into_bytes(), condition, expires_in: None })
    }

    /// Returns the set-up as it is stored, which is enough to see whether it has changed.
    pub(super) async fn sealed(&self) -> Result<Option<Vec<u8>>, StoreError> {
        Ok(self.store.get(&key(SETUP_PATH)?).await?.map(|found| found.value))
    }

    /// Returns the set-up, and the condition that it is unchanged. One that these keys cannot open counts as none.
    pub(super) async fn load(&self) -> Result<(Option<Stored>, Condition), StoreError> {
        let found = self.store.get(&key(SETUP_PATH)?).await?;
        Ok(found
            .map_or((None, Condition::Absent), |found| (self.open(SETUP_PATH, &found.value), Condition::Version(found.version))))
    }

    /// Stores the set-up, and with it a new refresh token. One that was issued for another set-up is removed.
    pub(super) async fn save(&self, stored: &Stored, refresh_token: Option<&str>, unchanged: Condition) -> Result<(), StoreError> {
        let mut ops = vec![self.put(SETUP_PATH, stored, unchanged)?];
        if let Some(token) = refresh_token {
            ops.push(self.put(GRANT_PATH, &Grant { setup: stored.id.clone(), refresh_token: token.to_owned() }, Condition::Any)?);
        } else if stored.consents == 0 {
            ops.push(Op::Delete { key: key(GRANT_PATH)?, condition: Condition::Any });
        }
        self.store.batch(ops).await
    }

    pub(super) async fn remove(&self) -> Result<(), StoreError> {
        let delete = |path| Ok::<_, StoreError>(Op::Delete { key: key(path)?, condition: Condition::Any });
        self.store.batch(vec![delete(SETUP_PATH)?, delete(GRANT_PATH)?]).await
    }
}

/// The refresh token of one set-up.
pub(super) struct StoredToken {
    pub(super) vault: Vault,
    pub(super) setup: String,
}

impl StoredToken {
    async fn grant(&self) -> Result<(Grant, u64), String> {
        let found = async { self.vault.store.get(&key(GRANT_PATH)?).await }.await.map_err(|error| error.to_string())?;
        let grant = found.and_then(|found| Some((self.vault.open::<Grant>(GRANT_PATH, &found.value)?, found.version)));
        grant.filter(|(grant, _)| grant.setup == self.setup).ok_or_else(|| "the mailbox's owner has not given consent".to_owned())
    }
}

#[async_trait]
impl Keeper for StoredToken {
    async fn load(&self) -> Result<Secret, String> {
        Ok(Secret::new(self.grant().await?.0.refresh_token))
    }

    async fn replace(&self, token: &str) -> Result<(), String> {
        let (grant, version) = self.grant().await?;
        let put = self.vault.put(GRANT_PATH, &Grant { refresh_token: token.to_owned(), ..grant }, Condition::Version(version));
        self.vault.store.batch(vec![put.map_err(|error| error.to_string())?]).await.map_err(|error| error.to_string())
    }
}
