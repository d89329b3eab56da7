//! A gateway whose replica lags, and which receives refusals before the blocks that caused them.
//!
//! The refusals name no height, like those of authorities up to 0.1.2.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use async_trait::async_trait;
use tokio::sync::watch;
use tokio::task::JoinHandle;
use voting_cluster::EntryStatus;
use voting_cluster::boards::Boards;
use voting_cluster::replica::Replica;
use voting_core::block::EntryBytes;
use voting_core::seams::{BallotQueue, QueueError, SubmitOutcome};
use voting_gateway::Backend;

use super::PATIENCE;
use super::intercepted::{Intercepted, OnSubmit};

/// Holds blocks back until the authorities refuse an entry from this gateway.
pub(crate) struct Lag {
    ahead: Arc<Replica>,
    behind: Arc<Replica>,
    is_behind: watch::Sender<bool>,
    /// How often it has fallen behind. The refusal of an earlier entry must not end a later lag.
    round: AtomicUsize,
    feeding: JoinHandle<()>,
}

impl Lag {
    /// Like [`Lag::noticed`], but no authority tells the gateway its height. So it acts on its old state.
    pub(crate) fn of(backend: &mut Backend) -> Arc<Self> {
        backend.network = backend.network.clone().unanswered();
        Self::noticed(backend)
    }

    /// Gives the backend a separate replica that follows its original one.
    pub(crate) fn noticed(backend: &mut Backend) -> Arc<Self> {
        let ahead = Arc::clone(&backend.replica);
        let mut blocks = ahead.subscribe();
        let behind = Arc::new(Replica::new(ahead.state(), ahead.head(), Boards::new(ahead.state().chain())));
        let (is_behind, mut gate) = watch::channel(false);
        let follower = Arc::clone(&behind);
        let feeding = tokio::spawn(async move {
            while let Ok(block) = blocks.recv().await {
                if gate.wait_for(|is_behind| !is_behind).await.is_err() {
                    return;
                }
                follower.publish(block);
            }
        });
        backend.replica = Arc::clone(&behind);
        let lag = Arc::new(Self { ahead, behind, is_behind, round: AtomicUsize::new(0), feeding });
        backend.queue = Arc::new(Intercepted { queue: Arc::clone(&backend.queue), by: RefusalForwarder(Arc::clone(&lag)) });
        lag
    }

    /// Brings the replica up to date, then holds further blocks back.
    pub(crate) async fn fall_behind(&self) {
        self.behind.reached(self.ahead.state().height()).await;
        self.round.fetch_add(1, Ordering::SeqCst);
        self.is_behind.send_replace(true);
    }

    /// Lets the blocks through.
    pub(crate) fn release(&self) {
        self.is_behind.send_replace(false);
    }

    pub(crate) fn is_behind(&self) -> bool {
        *self.is_behind.borrow()
    }

    pub(crate) fn end(&self) {
        self.feeding.abort();
    }
}

/// Delivers a refusal to the lagging gateway, and only then releases the blocks.
struct RefusalForwarder(Arc<Lag>);

#[async_trait]
impl OnSubmit for RefusalForwarder {
    async fn submit(&self, queue: &dyn BallotQueue, entry: EntryBytes) -> Result<SubmitOutcome, QueueError> {
        let (hash, lag) = (entry.hash(), Arc::clone(&self.0));
        let (waiter, round) = (lag.ahead.watch(hash), lag.round.load(Ordering::SeqCst));
        // Two gateways may submit an identical act.
        let is_known = matches!(lag.ahead.status(&hash), EntryStatus::Final(_));
        tokio::spawn(async move {
            if !is_known && let EntryStatus::Refused { code, reason } = waiter.wait(PATIENCE).await {
                lag.behind.note_refused(hash, code, reason);
            }
            lag.is_behind.send_modify(|is_behind| *is_behind &= lag.round.load(Ordering::SeqCst) != round);
        });
        queue.submit(entry).await
    }
}
