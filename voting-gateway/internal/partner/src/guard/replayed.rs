//! The verified state of a guarded election, for those who show it.
//!
//! A running election's is at hand. A finished one is replayed from the store when somebody asks, and soon forgotten again. So the
//! partner's memory does not grow with the elections that it has guarded.

use std::collections::VecDeque;
use std::io;
use std::sync::Arc;
use std::time::Duration;

use futures_util::StreamExt as _;
use futures_util::stream::{self, BoxStream};
use parking_lot::Mutex;
use tokio::sync::Semaphore;
use tokio::time::Instant;
use voting_core::codec::Canonical as _;
use voting_core::ids::ElectionId;
use voting_gateway_base::problem::Problem;

use super::Guard;
use super::history::{History, Replayed};
use super::record::{Branch, Guarded, history_name};

/// Finished elections that stay in memory, and for how long.
const MAX_RECENT: usize = 2;
const KEEP_RECENT: Duration = Duration::from_mins(5);

pub(super) struct Recent {
    kept: Mutex<VecDeque<(Arc<Replayed>, Instant)>>,
    /// Anybody can ask for a replay, so it takes turns with the others.
    replays: Semaphore,
}

impl Default for Recent {
    fn default() -> Self {
        Self { kept: Mutex::default(), replays: Semaphore::new(1) }
    }
}

impl Recent {
    fn find(&self, id: ElectionId, branch: &Branch) -> Option<Arc<Replayed>> {
        let kept = self.kept.lock();
        kept.iter().map(|(kept, _)| kept).find(|kept| kept.election.id() == id && kept.branch == *branch).cloned()
    }

    pub(super) fn keep(&self, replayed: Arc<Replayed>) {
        let mut kept = self.kept.lock();
        kept.retain(|(other, _)| other.election.id() != replayed.election.id());
        kept.push_front((replayed, Instant::now()));
        kept.truncate(MAX_RECENT);
    }

    pub(super) fn forget_old(&self) {
        self.kept.lock().retain(|(_, since)| since.elapsed() < KEEP_RECENT);
    }
}

impl Guard {
    /// Returns the number of elections whose states are in memory.
    pub fn in_memory(&self) -> usize {
        let followed = self.followed.lock().len();
        followed + self.recent.kept.lock().len()
    }

    /// Returns the state of the history that this server stands by.
    pub(super) async fn replayed(&self, record: &Guarded) -> Result<Arc<Replayed>, Problem> {
        let branch = record.branch.as_ref().ok_or_else(|| Problem::no_election(record.id))?;
        if let Some(replayed) = self.at_hand(record) {
            return Ok(replayed);
        }
        let _turn = self.recent.replays.acquire().await.map_err(Problem::internal)?;
        if let Some(replayed) = self.at_hand(record) {
            return Ok(replayed);
        }
        let genesis = self.storage.home(&record.home).await?.genesis.digest();
        let history = History::load(&self.storage, record.id, genesis, branch).await?;
        let replayed = Arc::new(history.complete().ok_or_else(|| Problem::internal("a stored history is incomplete"))?);
        self.recent.keep(Arc::clone(&replayed));
        Ok(replayed)
    }

    /// Returns that state if it needs no replay.
    pub(super) fn at_hand(&self, record: &Guarded) -> Option<Arc<Replayed>> {
        let followed = self.followed.lock().get(&record.id).and_then(|followed| followed.replayed.clone());
        followed.or_else(|| self.recent.find(record.id, record.branch.as_ref()?))
    }

    /// Streams the bundle that ends at this state.
    pub(super) fn bundle_of(&self, replayed: &Replayed) -> BoxStream<'static, io::Result<Vec<u8>>> {
        let (storage, id, name) = (self.storage.clone(), replayed.election.id(), history_name(replayed.branch.number));
        let parts = stream::iter(0..replayed.branch.parts).then(move |number| {
            let (storage, name) = (storage.clone(), name.clone());
            async move { storage.part(id, &name, number).await.map_err(io::Error::other) }
        });
        let (opening, closing) = (replayed.opening.to_frame(replayed.election.format()), replayed.closing.to_frame());
        stream::iter([Ok(opening)]).chain(parts).chain(stream::iter([Ok(closing)])).boxed()
    }
}
