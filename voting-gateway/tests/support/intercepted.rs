//! A queue wrapper that lets a test intercept submissions.

use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use voting_core::block::EntryBytes;
use voting_core::ids::EntryHash;
use voting_core::seams::{BallotQueue, Delivery, QueueDepth, QueueError, SubmitOutcome};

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
}
