//! Finds the voter behind a pseudonym. The store has no such index, so this builds one from the roll and keeps it in memory.

use std::collections::HashMap;
use std::sync::Arc;

use tokio::sync::Mutex;
use voting_core::ids::{ElectionId, Pseudonym};
use voting_core::seams::StoreError;

use crate::limits::MAX_PAGE_LEN;
use crate::roll::{Rolls, Voter};

/// The most rolls whose index is kept. Few meetings are in session at once.
const MAX_INDEXES: usize = 32;

type Index = HashMap<Pseudonym, String>;

/// The labels of announced elections, by pseudonym. Such a roll can only grow, so an index is never wrong, only incomplete.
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
        if let Some(index) = indexes.get(&election)
            && (index.contains_key(pseudonym) || index.len() as u64 == self.rolls.len(election).await?)
        {
            return Ok(index.get(pseudonym).cloned());
        }
        let index = self.read(election).await?;
        let label = index.get(pseudonym).cloned();
        if indexes.len() >= MAX_INDEXES {
            indexes.clear();
        }
        indexes.insert(election, index);
        Ok(label)
    }

    async fn read(&self, election: ElectionId) -> Result<Index, StoreError> {
        let (mut index, mut after) = (Index::new(), None::<String>);
        let Some(secret) = self.rolls.keyring().load(election).await? else { return Ok(index) };
        loop {
            let page = self.rolls.page(election, after.as_deref(), MAX_PAGE_LEN).await?;
            let Some((last, _)) = page.last() else { return Ok(index) };
            after = Some(last.clone());
            index.extend(page.into_iter().map(|(_, voter)| (secret.pseudonym(&voter.label), voter.label)));
        }
    }
}
