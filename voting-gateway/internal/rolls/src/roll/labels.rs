//! Finds the voter behind a pseudonym. The store has no such index, so this builds one from the roll and keeps it in memory.

use std::collections::HashMap;

use voting_core::ids::{ElectionId, Pseudonym};
use voting_core::seams::StoreError;

use super::label_index::Index;
use super::{Rolls, Voter, stamp};

/// The most rolls whose index is kept. Few meetings are in session at once.
const MAX_INDEXES: usize = 32;

impl Rolls {
    /// Returns the voter who has this pseudonym.
    pub async fn voter_behind(&self, election: ElectionId, pseudonym: &Pseudonym) -> Result<Option<Voter>, StoreError> {
        match self.label_behind(election, pseudonym).await? {
            Some(label) => self.voter(election, &label).await,
            None => Ok(None),
        }
    }

    /// Drops the labels of an erased election from memory.
    pub async fn forget_labels(&self, election: ElectionId) {
        self.labels.indexes.lock().await.remove(&election);
    }

    async fn label_behind(&self, election: ElectionId, pseudonym: &Pseudonym) -> Result<Option<String>, StoreError> {
        let mut indexes = self.labels.indexes.lock().await;
        indexes.retain(|election, _| !self.keyring().is_erased(*election));
        if let Some(label) = indexes.get(&election).and_then(|index| index.labels.get(pseudonym)) {
            return Ok(Some(label.clone()));
        }
        let current = stamp(self.revisions().as_ref(), election).await?;
        if indexes.get(&election).is_some_and(|index| index.stamp == current) {
            return Ok(None);
        }
        let Some(labels) = self.read_labels(election).await? else { return Ok(None) };
        let label = labels.get(pseudonym).cloned();
        if indexes.len() >= MAX_INDEXES {
            indexes.clear();
        }
        indexes.insert(election, Index { labels, stamp: current });
        Ok(label)
    }

    /// Returns `None` if the election's secret is gone.
    async fn read_labels(&self, election: ElectionId) -> Result<Option<HashMap<Pseudonym, String>>, StoreError> {
        let Some(secret) = self.keyring().load(election).await? else { return Ok(None) };
        let mut labels = HashMap::new();
        let mut reader = self.reader(election);
        while let Some(voters) = reader.batch().await? {
            labels.extend(voters.into_iter().map(|voter| (secret.pseudonym(&voter.label), voter.label)));
        }
        Ok(Some(labels))
    }
}
