//! The outbox of a demonstration: mails stay here, for its administrator to read.

use std::fmt;
use std::sync::Arc;

use async_trait::async_trait;
use serde::{Deserialize, Serialize};
use tokio::sync::Mutex;
use voting_core::seams::{Clock, Condition, KeyClass, Op, Store, StoreError, StoreKey};
use voting_core::time::Timestamp;

use super::queue::in_order;
use super::{Letter, PostError, Postman};
use crate::secrets::hashed;
use crate::store::{from_json, to_json};

/// Maximum number of stored mails.
const KEPT: usize = 2_000;
/// The number of oldest mails to delete when the outbox is full.
const GO: usize = 200;
const TAG: &str = "outbox";
const MAILS: &str = "mail:";

/// A transport that stores mails instead of sending them.
#[derive(Clone)]
pub struct Outbox {
    store: Arc<dyn Store>,
    clock: Arc<dyn Clock>,
    /// The number of stored mails, once known.
    kept: Arc<Mutex<Option<usize>>>,
}

/// A mail in the outbox.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct KeptMail {
    pub(crate) at: Timestamp,
    pub(crate) letter: Letter,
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
        Self { store, clock, kept: Arc::default() }
    }

    /// Returns all mails with their ids, newest first.
    pub(crate) async fn list(&self) -> Result<Vec<(String, KeptMail)>, StoreError> {
        let found = self.store.list(TAG, KeyClass::Account, MAILS, None, KEPT + GO).await?;
        let id = |key: &StoreKey| key.path().trim_start_matches(MAILS).to_owned();
        found.iter().rev().map(|(key, found)| Ok((id(key), from_json(&found.value)?))).collect()
    }

    /// Returns the mail with this id.
    pub(crate) async fn find(&self, id: &str) -> Result<Option<KeptMail>, StoreError> {
        let Ok(key) = StoreKey::new(TAG, KeyClass::Account, format!("{MAILS}{id}")) else { return Ok(None) };
        self.store.get(&key).await?.map(|found| from_json(&found.value)).transpose()
    }

    async fn keep(&self, letter: &Letter) -> Result<(), StoreError> {
        let mut kept = self.kept.lock().await;
        let count = match *kept {
            Some(count) => count,
            None => self.store.list(TAG, KeyClass::Account, MAILS, None, KEPT + GO).await?.len(),
        };
        let at = self.clock.now();
        // A resent mail appears twice, as it would in a real mailbox.
        let id = hashed(&format!("{}{}", letter.id, letter.address));
        let key = StoreKey::new(TAG, KeyClass::Account, format!("{MAILS}{}-{}", in_order(at), id.get(..12).unwrap_or_default()))?;
        self.store.put(key, to_json(&KeptMail { at, letter: letter.clone() })?, Condition::Any, None).await?;
        *kept = Some(count + 1);
        if count >= KEPT {
            let oldest = self.store.list(TAG, KeyClass::Account, MAILS, None, GO).await?;
            let gone = oldest.len();
            self.store.batch(oldest.into_iter().map(|(key, _)| Op::Delete { key, condition: Condition::Any }).collect()).await?;
            *kept = Some((count + 1).saturating_sub(gone));
        }
        Ok(())
    }
}

#[async_trait]
impl Postman for Outbox {
    async fn send(&self, letter: &Letter) -> Result<(), PostError> {
        self.keep(letter).await.map_err(|error| PostError::Closed(error.to_string()))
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
        for number in 0..KEPT + 1 {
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
        assert_eq!(outbox.list().await.unwrap().len(), KEPT + 1 - GO);
        let (id, newest) = outbox.list().await.unwrap().remove(0);
        assert_eq!(outbox.find(&id).await.unwrap(), Some(newest));
        assert_eq!(outbox.find("{}").await.unwrap(), None);
    }
}
