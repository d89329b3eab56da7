//! Passes the troubles with backups from the gateway on duty to the other gateways of its network.

use std::collections::BTreeMap;
use std::time::Duration;

use voting_core::seams::{Condition, Store, StoreError, StoreKey};

use super::service::Trouble;
use crate::store::{RecordKind, from_json, to_json};

/// A report outlasts a change of duty. But it must end by itself, because nobody withdraws it once backups are turned off.
const LIFETIME: Duration = Duration::from_mins(15);

/// Replaces the report. Repeat it for as long as the troubles last.
pub async fn write(store: &dyn Store, troubles: &BTreeMap<Trouble, String>) -> Result<(), StoreError> {
    let key = key()?;
    if !troubles.is_empty() {
        store.put(key, to_json(troubles)?, Condition::Any, Some(LIFETIME)).await?;
    } else if store.get(&key).await?.is_some() {
        store.delete(key, Condition::Any).await?;
    }
    Ok(())
}

/// Returns each reported trouble with its sentence.
pub async fn read(store: &dyn Store) -> Result<BTreeMap<Trouble, String>, StoreError> {
    match store.get(&key()?).await? {
        Some(found) => from_json(&found.value),
        None => Ok(BTreeMap::new()),
    }
}

/// Like the diary, it is no part of a backup.
fn key() -> Result<StoreKey, StoreError> {
    RecordKind::TroubleNote.key(&[&"backups"])
}
