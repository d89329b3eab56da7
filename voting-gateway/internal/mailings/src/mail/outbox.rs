//! The outbox of a demonstration or a practice: mails stay here, for its administrator to read.

use std::fmt;
use std::sync::Arc;

use async_trait::async_trait;
use serde::{Deserialize, Serialize};
use tokio::sync::Mutex;
use voting_core::seams::{Clock, Condition, KeyClass, Op, Store, StoreError, StoreKey};
use voting_core::time::Timestamp;
use voting_gateway_base::secrets::sha256_hex;
use voting_gateway_base::store::{RecordKind, from_json, to_json};

use super::key_time::sortable_time;
use super::{Enclosures, Letter, PostError, Postman};

/// Maximum number of stored mails.
const MAX_MAILS: usize = 2_000;
/// The number of oldest mails to delete when the outbox is full.
const EVICTION_BATCH_LEN: usize = 200;
pub(super) const TAG: &str = RecordKind::OutboxMail.tag();
const PATH_PREFIX: &str = RecordKind::OutboxMail.prefix();

/// A transport that stores mails instead of sending them.
#[derive(Clone)]
pub struct Outbox {
    store: Arc<dyn Store>,
    clock: Arc<dyn Clock>,
    /// The number of stored mails, once known.
    len: Arc<Mutex<Option<usize>>>,
}

/// A mail in the outbox.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoredMail {
    pub at: Timestamp,
    pub letter: Letter,
    /// The calendar entry that is attached.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub calendar: Option<String>,
}

impl fmt::Debug for Outbox {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Outbox")
    }
}

impl Outbox {
    /// Creates an outbox in `store`.
    #[must_use]
    pub fn new(store: Arc<dyn Store>, clock: Arc<dyn Clock>) -> Self {
        Self { store, clock, len: Arc::default() }
    }

    /// Returns all mails with their ids, newest first.
    #[doc(hidden)]
    pub async fn list(&self) -> Result<Vec<(String, StoredMail)>, StoreError> {
        let found = self.store.list(TAG, KeyClass::Account, PATH_PREFIX, None, MAX_MAILS + EVICTION_BATCH_LEN).await?;
        let id = |key: &StoreKey| key.path().trim_start_matches(PATH_PREFIX).to_owned();
        found.iter().rev().map(|(key, found)| Ok((id(key), from_json(&found.value)?))).collect()
    }

    /// Returns the mail with this id.
    #[doc(hidden)]
    pub async fn find(&self, id: &str) -> Result<Option<StoredMail>, StoreError> {
        let Ok(key) = RecordKind::OutboxMail.key(&[&id]) else { return Ok(None) };
        self.store.get(&key).await?.map(|found| from_json(&found.value)).transpose()
    }

    /// Makes the next mail count the stored ones again.
    pub(super) async fn forget_len(&self) {
        *self.len.lock().await = None;
    }

    async fn insert(&self, letter: &Letter, calendar: Option<String>) -> Result<(), StoreError> {
        let mut len = self.len.lock().await;
        let count = match *len {
            Some(count) => count,
            None => self.store.list(TAG, KeyClass::Account, PATH_PREFIX, None, MAX_MAILS + EVICTION_BATCH_LEN).await?.len(),
        };
        let at = self.clock.now();
        // A resent mail appears twice, as it would in a real mailbox.
        let id = sha256_hex(&format!("{}{}", letter.id, letter.address));
        let key = RecordKind::OutboxMail.key(&[&format!("{}-{}", sortable_time(at), id.get(..12).unwrap_or_default())])?;
        self.store.put(key, to_json(&StoredMail { at, letter: letter.clone(), calendar })?, Condition::Any, None).await?;
        *len = Some(count + 1);
        if count >= MAX_MAILS {
            let oldest = self.store.list(TAG, KeyClass::Account, PATH_PREFIX, None, EVICTION_BATCH_LEN).await?;
            let gone = oldest.len();
            self.store.batch(oldest.into_iter().map(|(key, _)| Op::Delete { key, condition: Condition::Any }).collect()).await?;
            *len = Some((count + 1).saturating_sub(gone));
        }
        Ok(())
    }
}

#[async_trait]
impl Postman for Outbox {
    async fn send(&self, letter: &Letter) -> Result<(), PostError> {
        self.send_with(letter, &Enclosures::default()).await.map(drop)
    }

    async fn send_with(&self, letter: &Letter, enclosures: &Enclosures<'_>) -> Result<Option<String>, PostError> {
        let calendar = enclosures.calendar.map(|entry| entry.as_str().to_owned());
        self.insert(letter, calendar).await.map(|()| None).map_err(|error| PostError::Closed(error.to_string()))
    }
}

#[cfg(test)]
mod tests {
    use voting_cluster::store::MemoryStore;
    use voting_core::seams::ManualClock;

    use super::*;

    #[tokio::test]
    async fn the_newest_mails_are_kept() {
        let clock = Arc::new(ManualClock::default());
        let outbox = Outbox::new(Arc::new(MemoryStore::new(Arc::clone(&clock) as _)), clock);
        for number in 0..MAX_MAILS + 1 {
            let [name, subject, text, html] = [const { String::new() }; 4];
            let letter = Letter {
                name,
                address: format!("{number:05}@example.org"),
                reply_to: None,
                subject,
                text,
                html,
                id: number.to_string(),
            };
            outbox.send(&letter).await.unwrap();
        }
        assert_eq!(outbox.list().await.unwrap().len(), MAX_MAILS + 1 - EVICTION_BATCH_LEN);
        let (id, newest) = outbox.list().await.unwrap().remove(0);
        assert_eq!(outbox.find(&id).await.unwrap(), Some(newest));
        assert_eq!(outbox.find("{}").await.unwrap(), None);
    }
}
