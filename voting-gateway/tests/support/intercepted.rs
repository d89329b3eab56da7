//! A queue wrapper that lets a test intercept submissions.

use std::collections::HashSet;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_trait::async_trait;
use voting_core::block::EntryBytes;
use voting_core::ids::{EntryHash, Height};
use voting_core::seams::{BallotQueue, Delivery, DeliveryAt, QueueDepth, QueueError, SubmitOutcome};
use voting_gateway::Backend;

/// The hook that handles a submitted entry.
#[async_trait]
pub(crate) trait OnSubmit: Send + Sync + 'static {
    async fn submit(&self, queue: &dyn BallotQueue, entry: EntryBytes) -> Result<SubmitOutcome, QueueError>;
}

pub(crate) struct Intercepted<T> {
    pub(crate) queue: Arc<dyn BallotQueue>,
    pub(crate) by: T,
}

#[async_trait]
impl<T: OnSubmit> BallotQueue for Intercepted<T> {
    async fn submit(&self, entry: EntryBytes) -> Result<SubmitOutcome, QueueError> {
        self.by.submit(self.queue.as_ref(), entry).await
    }

    async fn take(&self, consumer: &str, max: usize, wait: Duration) -> Result<Vec<Delivery>, QueueError> {
        self.queue.take(consumer, max, wait).await
    }

    async fn acknowledge(&self, hashes: &[EntryHash]) -> Result<(), QueueError> {
        self.queue.acknowledge(hashes).await
    }

    async fn reclaim(&self, consumer: &str, max: usize, idle: Duration) -> Result<Vec<Delivery>, QueueError> {
        self.queue.reclaim(consumer, max, idle).await
    }

    async fn depth(&self) -> Result<QueueDepth, QueueError> {
        self.queue.depth().await
    }

    async fn submit_at(&self, entry: EntryBytes, height: Height) -> Result<SubmitOutcome, QueueError> {
        let queue = Intercepted { queue: Arc::clone(&self.queue), by: AtHeight(height) };
        self.by.submit(&queue, entry).await
    }

    async fn take_with_heights(&self, consumer: &str, max: usize, wait: Duration) -> Result<Vec<DeliveryAt>, QueueError> {
        self.queue.take_with_heights(consumer, max, wait).await
    }

    async fn reclaim_with_heights(&self, consumer: &str, max: usize, idle: Duration) -> Result<Vec<DeliveryAt>, QueueError> {
        self.queue.reclaim_with_heights(consumer, max, idle).await
    }
}

/// Gives an entry its height back, so that no hook has to pass it on.
struct AtHeight(Height);

#[async_trait]
impl OnSubmit for AtHeight {
    async fn submit(&self, queue: &dyn BallotQueue, entry: EntryBytes) -> Result<SubmitOutcome, QueueError> {
        queue.submit_at(entry, self.0).await
    }
}

/// A queue that never settles its entries, and so reports them as present.
#[derive(Default)]
struct Unsettled(Mutex<HashSet<EntryHash>>);

#[async_trait]
impl OnSubmit for Unsettled {
    async fn submit(&self, queue: &dyn BallotQueue, entry: EntryBytes) -> Result<SubmitOutcome, QueueError> {
        if self.0.lock().unwrap().insert(entry.hash()) { queue.submit(entry).await } else { Ok(SubmitOutcome::Present) }
    }
}

/// Gives a gateway an [`Unsettled`] queue.
pub(crate) fn never_settle(backend: &mut Backend) {
    backend.queue = Arc::new(Intercepted { queue: Arc::clone(&backend.queue), by: Unsettled::default() });
}
