//! Finds the voter behind a pseudonym. The store has no such index, so this builds one from the roll and keeps it in memory.

use std::collections::HashMap;
use std::sync::Arc;

use tokio::sync::Mutex;
use voting_core::ids::{ElectionId, Pseudonym};
use voting_core::seams::StoreError;

use crate::limits::MAX_PAGE_LEN;
use crate::roll::{Rolls, Voter, stamp};

/// The most rolls whose index is kept. Few meetings are in session at once.
const MAX_INDEXES: usize = 32;

struct Index {
    labels: HashMap<Pseudonym, String>,
    /// Shows whether the roll has changed. Its size would not, because a repair can exchange voters.
    stamp: Vec<Option<u64>>,
}

/// The labels of announced elections, by pseudonym. A pseudonym never changes, so an index is never wrong, only incomplete.
pub(super) struct Labels {
    rolls: Arc<Rolls>,
    /// Locked while a roll is read, so that a burst of requests reads it once.
    indexes: Mutex<HashMap<ElectionId, Index>>,
}

impl Labels {
    pub(super) fn new(rolls: Arc<Rolls>) -> Self {
        Self { rolls, indexes: Mutex::default() }
    }

    /// Returns the voter who has this pseudonym.
    pub(super) async fn voter(&self, election: ElectionId, pseudonym: &Pseudonym) -> Result<Option<Voter>, StoreError> {
        match self.label(election, pseudonym).await? {
            Some(label) => self.rolls.voter(election, &label).await,
            None => Ok(None),
        }
    }

    pub(super) async fn forget(&self, election: ElectionId) {
        self.indexes.lock().await.remove(&election);
    }

    async fn label(&self, election: ElectionId, pseudonym: &Pseudonym) -> Result<Option<String>, StoreError> {
        let mut indexes = self.indexes.lock().await;
        indexes.retain(|election, _| !self.rolls.keyring().is_erased(*election));
        if let Some(label) = indexes.get(&election).and_then(|index| index.labels.get(pseudonym)) {
            return Ok(Some(label.clone()));
        }
        let current = stamp(self.rolls.revisions().as_ref(), election).await?;
        if indexes.get(&election).is_some_and(|index| index.stamp == current) {
            return Ok(None);
        }
        let Some(labels) = self.read(election).await? else { return Ok(None) };
        let label = labels.get(pseudonym).cloned();
        if indexes.len() >= MAX_INDEXES {
            indexes.clear();
        }
        indexes.insert(election, Index { labels, stamp: current });
        Ok(label)
    }

    /// Returns `None` if the election's secret is gone.
    async fn read(&self, election: ElectionId) -> Result<Option<HashMap<Pseudonym, String>>, StoreError> {
        let Some(secret) = self.rolls.keyring().load(election).await? else { return Ok(None) };
        let mut labels = HashMap::new();
        let mut after = None::<String>;
        loop {
            let page = self.rolls.page(election, after.as_deref(), MAX_PAGE_LEN).await?;
            let Some((last, _)) = page.last() else { return Ok(Some(labels)) };
            after = Some(last.clone());
            labels.extend(page.into_iter().map(|(_, voter)| (secret.pseudonym(&voter.label), voter.label)));
        }
    }
}
