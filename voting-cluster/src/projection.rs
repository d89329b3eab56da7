//! Read models: summaries in the store for programs that do not follow the ledger, such as dashboards and `voting backup`.
//!
//! ```text
//!  {chain:P}:projection:head         JSON: height, hash and view of the last final block
//!  {election:ID}:projection:summary  JSON: an election's phase, turnout and digest
//! ```
//!
//! The coordinator runs the [`Projector`]; [`HeadModel::read`] and [`ElectionModel::read`] are the readers. A write applies only
//! if its height is above the stored one, and a lost model returns within [`REFRESH_EVERY`].
//!
//! The models are unsigned and may lag: follow the ledger if you need proof.
//! `docs/adr/0020-read-models-are-a-public-interface.md` gives the reasons for them.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use tokio::sync::watch;
use tokio::time::{Instant, sleep_until};
use tracing::warn;
use voting_core::election::Phase;
use voting_core::ids::{BlockHash, Digest, ElectionId, Height, PartitionId, View};
use voting_core::seams::{Condition, KeyClass, LedgerHead, Store, StoreError, StoreKey};
use voting_core::state::{ElectionState, LedgerState, Record};
use voting_core::time::Timestamp;

use crate::leadership::Leading;
use crate::replica::Replica;

/// The minimum time between writes, which makes their cost independent of the load.
pub const WRITE_EVERY: Duration = Duration::from_millis(250);
/// All models are rewritten at this interval, which restores lost ones.
pub const REFRESH_EVERY: Duration = Duration::from_secs(2);

/// The head of a chain.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct HeadModel {
    /// Height of the last finalized block; 0 before the first.
    pub height: Height,
    /// Its hash.
    pub hash: BlockHash,
    /// Its view.
    pub view: View,
}

impl HeadModel {
    /// Reads a chain's head. Returns `None` if it has not been written yet, or was lost.
    ///
    /// # Errors
    /// [`StoreError::Damaged`] if the value cannot be parsed, or the store's own error.
    pub async fn read(store: &dyn Store, partition: PartitionId) -> Result<Option<Self>, StoreError> {
        read_json(store, &head_key(partition)?).await
    }
}

/// The summary of an election.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ElectionModel {
    /// Its id.
    pub id: ElectionId,
    /// Its title.
    pub title: String,
    /// Its phase.
    pub phase: Phase,
    /// When voting begins.
    pub opens_at: Timestamp,
    /// When voting ends.
    pub closes_at: Timestamp,
    /// The number of voters on the roll.
    pub entitled: u64,
    /// Voters whose keys are certified.
    pub certified: u64,
    /// Voters who have voted.
    pub voted: u64,
    /// Commits to the whole state of the election, tally included.
    pub state: Digest,
}

impl ElectionModel {
    /// Reads an election's summary. Returns `None` if it has not been written yet, or was lost.
    ///
    /// # Errors
    /// [`StoreError::Damaged`] if the value cannot be parsed, or the store's own error.
    pub async fn read(store: &dyn Store, election: ElectionId) -> Result<Option<Self>, StoreError> {
        read_json(store, &election_key(election)?).await
    }

    fn of(election: &ElectionState) -> Self {
        let definition = election.definition();
        Self {
            id: election.id(),
            title: definition.title.clone(),
            phase: election.phase(),
            opens_at: definition.opens_at,
            closes_at: definition.closes_at,
            entitled: election.roll().voters,
            certified: election.certified(),
            voted: election.voted(),
            state: election.digest(),
        }
    }
}

/// Whether the read models show a record about an election. They lag, so the ledger may have one that they do not.
///
/// # Errors
/// The store's own error.
pub async fn has_record(store: &dyn Store, election: ElectionId, record: &Record) -> Result<bool, StoreError> {
    let Some(envelope) = record.envelope_id(election) else { return Ok(false) };
    match ElectionModel::read(store, envelope).await {
        Err(StoreError::Damaged(_)) => Ok(true), // nothing else has a model under this id
        model => Ok(model?.is_some()),
    }
}

/// Returns the store key of a chain's [`HeadModel`].
///
/// # Errors
/// None in practice: the key is always valid.
pub fn head_key(partition: PartitionId) -> Result<StoreKey, StoreError> {
    StoreKey::new(format!("chain:{}", partition.0), KeyClass::Projection, "head")
}

/// Returns the store key of an [`ElectionModel`].
///
/// # Errors
/// None in practice: the key is always valid.
pub fn election_key(election: ElectionId) -> Result<StoreKey, StoreError> {
    StoreKey::new(format!("election:{election}"), KeyClass::Projection, "summary")
}

/// Computes the key and JSON value of every read model of a state.
///
/// # Errors
/// [`StoreError::Damaged`] if a value cannot be written as JSON.
pub fn read_models(
    state: &LedgerState,
    head: Option<LedgerHead>,
    partition: PartitionId,
) -> Result<Vec<(StoreKey, Vec<u8>)>, StoreError> {
    let mut models = vec![(head_key(partition)?, json(&head_model(head))?)];
    for election in state.elections() {
        models.push((election_key(election.id())?, json(&ElectionModel::of(election))?));
    }
    Ok(models)
}

fn head_model(head: Option<LedgerHead>) -> HeadModel {
    head.map_or(HeadModel { height: Height(0), hash: BlockHash::GENESIS, view: View(0) }, |head| HeadModel {
        height: head.height,
        hash: head.hash,
        view: head.view,
    })
}

async fn read_json<T: DeserializeOwned>(store: &dyn Store, key: &StoreKey) -> Result<Option<T>, StoreError> {
    let Some(found) = store.get(key).await? else { return Ok(None) };
    serde_json::from_slice(&found.value).map(Some).map_err(|error| StoreError::Damaged(format!("{key}: {error}")))
}

fn json<T: Serialize>(value: &T) -> Result<Vec<u8>, StoreError> {
    serde_json::to_vec(value).map_err(|error| StoreError::Damaged(error.to_string()))
}

/// Writes the read models of one chain while this process is the coordinator.
pub struct Projector {
    /// The source of the final state.
    pub replica: Arc<Replica>,
    /// The store to write to.
    pub store: Arc<dyn Store>,
    /// The chain.
    pub partition: PartitionId,
    /// Whether this process is the coordinator.
    pub leading: watch::Receiver<Leading>,
}

impl Projector {
    /// Runs until the candidacy is dropped.
    pub async fn run(mut self) {
        loop {
            if self.leading.wait_for(|leading| leading.token.is_some()).await.is_err() {
                return;
            }
            self.lead().await;
        }
    }

    /// Writes until this process loses the lease.
    async fn lead(&mut self) {
        let mut written: HashMap<StoreKey, Vec<u8>> = HashMap::new();
        let mut heights = self.replica.heights();
        let mut refresh_at = Instant::now();
        while self.leading.borrow().token.is_some() {
            let now = Instant::now();
            if now >= refresh_at {
                written.clear();
                refresh_at = now + REFRESH_EVERY;
            }
            heights.borrow_and_update();
            if let Err(error) = self.write(&mut written).await {
                warn!(%error, "the read models cannot be written; they will be later");
                written.clear();
            }
            sleep_until(now + WRITE_EVERY).await;
            tokio::select! {
                _ = heights.changed() => {}
                _ = self.leading.changed() => {}
                () = sleep_until(refresh_at) => {}
            }
        }
    }

    async fn write(&self, written: &mut HashMap<StoreKey, Vec<u8>>) -> Result<(), StoreError> {
        let (state, head) = (self.replica.state(), self.replica.head());
        let height = state.height();
        for (key, value) in read_models(&state, head, self.partition)? {
            if written.get(&key) != Some(&value) {
                self.store.put(key.clone(), value.clone(), Condition::Height(height.0), None).await?;
                written.insert(key, value);
            }
        }
        Ok(())
    }
}

impl std::fmt::Debug for Projector {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Projector").field("partition", &self.partition).finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    use voting_core::seams::FencingToken;
    use voting_core::testing::{TestChain, definition};

    use super::*;
    use crate::boards::Boards;
    use crate::clock::SystemClock;
    use crate::store::MemoryStore;

    #[tokio::test(start_paused = true)]
    async fn readers_see_missing_written_and_damaged_models() {
        let (mut chain, election, partition) = (TestChain::new(4), definition(1, &["A", "B"]), PartitionId(0));
        chain.open_election(&election, 5).unwrap();
        let store: Arc<dyn Store> = Arc::new(MemoryStore::new(Arc::new(SystemClock::new())));
        assert_eq!(HeadModel::read(&*store, partition).await, Ok(None));

        let replica = Arc::new(Replica::new(chain.state.clone(), chain.head(), Boards::new(chain.chain())));
        let (_lease, leading) = watch::channel(Leading { token: Some(FencingToken(1)) });
        tokio::spawn(Projector { replica, store: Arc::clone(&store), partition, leading }.run());
        tokio::time::sleep(WRITE_EVERY).await;
        assert_eq!(HeadModel::read(&*store, partition).await.unwrap().unwrap().height, chain.state.height());
        let summary = ElectionModel::read(&*store, election.id).await.unwrap().unwrap();
        assert_eq!((summary.phase, summary.entitled, summary.voted), (Phase::Open, 5, 0));

        store.put(head_key(partition).unwrap(), b"{".to_vec(), Condition::Any, None).await.unwrap();
        assert!(matches!(HeadModel::read(&*store, partition).await, Err(StoreError::Damaged(_))));
    }
}
