//! The stored set-up. It is encrypted like the mail account, so a backup does not open the bucket.

use serde::{Deserialize, Serialize};
use voting_api::NewCopySetup;
use voting_core::seams::{Condition, Store, StoreError, StoreKey};
use voting_gateway_base::secrets::{decrypt, encrypt};
use voting_gateway_base::store::{RecordKind, from_json, to_json};
use zeroize::Zeroizing;

const PURPOSE: &str = "copy-setup";

#[derive(Serialize, Deserialize)]
pub(super) struct Record {
    /// `None` after an administrator has ended the copy.
    pub(super) setup: Option<NewCopySetup>,
    /// Names the recovery key that an administrator was given. A server that is restored from a backup file has another key,
    /// and a copy under a key that nobody has would protect nothing.
    pub(super) shown_key: String,
    /// Whether ballots are confirmed only once they are in the copy.
    #[serde(default)]
    pub(super) wait: bool,
}

/// Whether an administrator has ever set up a copy for the server with this store.
///
/// # Errors
/// The store's.
pub async fn is_set_up_in(store: &dyn Store) -> Result<bool, StoreError> {
    Ok(store.get(&key()?).await?.is_some())
}

fn key() -> Result<StoreKey, StoreError> {
    RecordKind::CopySetup.key(&[])
}

impl Record {
    /// A record that `secret` cannot open counts as none.
    pub(super) async fn load(store: &dyn Store, secret: &[u8; 32]) -> Result<Option<Self>, StoreError> {
        let open = |sealed: &[u8]| from_json(&Zeroizing::new(decrypt(secret, PURPOSE, std::str::from_utf8(sealed).ok()?)?)).ok();
        Ok(store.get(&key()?).await?.and_then(|found| open(&found.value)))
    }

    pub(super) async fn save(&self, store: &dyn Store, secret: &[u8; 32]) -> Result<(), StoreError> {
        let sealed = encrypt(secret, PURPOSE, &Zeroizing::new(to_json(self)?)).map_err(StoreError::Unavailable)?;
        store.put(key()?, sealed.into_bytes(), Condition::Any, None).await
    }
}
