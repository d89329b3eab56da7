//! A queue that chooses which authority takes an entry, and prefers one that lags.

use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use tokio::sync::watch;
use tokio::time::timeout;
use voting_cluster::queue::MemoryQueue;
use voting_core::block::EntryBytes;
use voting_core::ids::{EntryHash, Height};
use voting_core::seams::{BallotQueue, Delivery, DeliveryAt, QueueDepth, QueueError, SubmitOutcome};

use super::fate::{Dice, Journal, Situation};
use super::links::Lag;

pub(super) fn authority_name(index: usize) -> String {
    format!("authority-{index}")
}

pub(super) struct Dealer {
    inner: MemoryQueue,
    /// One for each authority.
    lags: Vec<Arc<Lag>>,
    taker: watch::Sender<usize>,
    pub(super) dice: Dice,
    journal: Arc<Journal>,
}

impl Dealer {
    pub(super) fn new(inner: MemoryQueue, lags: &[Arc<Lag>], dice: Dice, journal: &Arc<Journal>) -> Self {
        Self { inner, lags: lags.to_vec(), taker: watch::Sender::new(0), dice, journal: Arc::clone(journal) }
    }

    fn choose_taker(&self) {
        let lagging = self.lags.iter().position(|lag| lag.is_on()).filter(|_| !self.dice.one_in(3));
        self.taker.send_replace(lagging.unwrap_or_else(|| self.dice.below(self.lags.len())));
    }

    /// Lets `take` run only while it is the consumer's turn.
    async fn in_turn<T>(
        &self,
        consumer: &str,
        wait: Duration,
        take: impl Future<Output = Result<Vec<T>, QueueError>>,
    ) -> Result<Vec<T>, QueueError> {
        let index = (0..self.lags.len()).find(|index| authority_name(*index) == consumer).unwrap();
        let mut taker = self.taker.subscribe();
        if timeout(wait, taker.wait_for(|taker| *taker == index)).await.is_err() {
            return Ok(Vec::new());
        }
        let taken = tokio::select! {
            biased;
            _ = taker.wait_for(|taker| *taker != index) => Vec::new(),
            taken = take => taken?,
        };
        if !taken.is_empty() && self.lags[index].is_on() {
            self.journal.note(Situation::LaggingAuthorityTookEntry, true);
            self.journal.write(&format!("    {consumer} takes an entry while it lags"));
        }
        Ok(taken)
    }
}

#[async_trait]
impl BallotQueue for Dealer {
    async fn submit(&self, entry: EntryBytes) -> Result<SubmitOutcome, QueueError> {
        self.choose_taker();
        self.inner.submit(entry).await
    }

    async fn submit_at(&self, entry: EntryBytes, height: Height) -> Result<SubmitOutcome, QueueError> {
        self.choose_taker();
        self.inner.submit_at(entry, height).await
    }

    async fn take(&self, consumer: &str, max: usize, wait: Duration) -> Result<Vec<Delivery>, QueueError> {
        self.in_turn(consumer, wait, self.inner.take(consumer, max, wait)).await
    }

    async fn take_with_heights(&self, consumer: &str, max: usize, wait: Duration) -> Result<Vec<DeliveryAt>, QueueError> {
        self.in_turn(consumer, wait, self.inner.take_with_heights(consumer, max, wait)).await
    }

    async fn acknowledge(&self, hashes: &[EntryHash]) -> Result<(), QueueError> {
        self.inner.acknowledge(hashes).await
    }

    async fn reclaim(&self, consumer: &str, max: usize, idle: Duration) -> Result<Vec<Delivery>, QueueError> {
        self.inner.reclaim(consumer, max, idle).await
    }

    async fn reclaim_with_heights(&self, consumer: &str, max: usize, idle: Duration) -> Result<Vec<DeliveryAt>, QueueError> {
        self.inner.reclaim_with_heights(consumer, max, idle).await
    }

    async fn depth(&self) -> Result<QueueDepth, QueueError> {
        self.inner.depth().await
    }
}
