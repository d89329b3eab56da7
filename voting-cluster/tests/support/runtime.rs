//! The runtime for the conformance suites.

use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use tokio::task::JoinSet;
use tokio::time::Instant;
use voting_core::seams::Clock;
use voting_core::testing::conformance::{Runtime, Task};

use super::clock::TokioClock;

/// Each kind of backend `B` implements the suites' builders for its own `OnTokio<B>`.
pub(crate) struct OnTokio<B> {
    pub(crate) backend: B,
    /// It follows [`Runtime::pass`], also while time is paused.
    pub(crate) clock: Arc<dyn Clock>,
}

impl<B> OnTokio<B> {
    pub(crate) fn new(backend: B) -> Self {
        Self { backend, clock: Arc::new(TokioClock(Instant::now())) }
    }
}

#[async_trait]
impl<B: Send + Sync> Runtime for OnTokio<B> {
    async fn pass(&self, time: Duration) {
        tokio::time::sleep(time).await;
    }

    async fn together(&self, tasks: Vec<Task>) {
        JoinSet::from_iter(tasks).join_all().await;
    }
}
