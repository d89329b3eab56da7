//! The queue that carries ballots and other entries to the authorities.

use std::time::Duration;

use async_trait::async_trait;
use thiserror::Error;

use crate::block::EntryBytes;
use crate::ids::{EntryHash, Height};

#[allow(deprecated, reason = "released path")]
pub use crate::deprecated::Submitted;

/// The result of [`BallotQueue::submit`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SubmitOutcome {
    /// The entry was added.
    Queued,
    /// The same entry is in the queue already, waiting or taken.
    Present,
}

/// An entry handed to a consumer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Delivery {
    /// Its hash.
    pub hash: EntryHash,
    /// Its bytes.
    pub entry: EntryBytes,
    /// Number of deliveries so far, including this one.
    pub attempt: u32,
}

/// An entry handed to a consumer, with the height that its sender had seen.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct DeliveryAt {
    /// The entry.
    pub delivery: Delivery,
    /// The height of the sender's final state, or zero if it named none. Nobody has signed or checked it.
    pub height: Height,
}

impl DeliveryAt {
    /// An entry that was submitted at `height`.
    #[must_use]
    pub const fn new(delivery: Delivery, height: Height) -> Self {
        Self { delivery, height }
    }
}

/// The number of entries in each state.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct QueueDepth {
    /// Waiting to be taken.
    pub waiting: usize,
    /// Taken, not yet acknowledged.
    pub taken: usize,
    /// Discarded after too many deliveries.
    pub dead: usize,
    /// Maximum number of waiting and taken entries together.
    pub capacity: usize,
}

/// Why the queue refused or failed.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum QueueError {
    /// The queue is full. No entry was dropped; retry later.
    #[error("the queue is full ({capacity} entries); try again in {retry_after:?}")]
    Full {
        /// The queue's capacity.
        capacity: usize,
        /// The suggested delay before a retry.
        retry_after: Duration,
    },
    /// The queue is unreachable, so the entry may or may not be queued. It is safe to retry.
    #[error("the queue is not available: {0}")]
    Unavailable(String),
}

/// At-least-once queue of entries, identified by hash.
///
/// * **Idempotence**: an entry that is waiting or taken is not queued twice.
/// * **At least once**: an entry taken and not acknowledged is handed out again by
///   [`BallotQueue::reclaim`]; consumers deduplicate by hash.
/// * **Bounds**: a full queue refuses; it never drops what it accepted.
/// * **Loss**: an entry may vanish with the queue's server; the client then submits the same bytes again.
/// * **Cancellation**: a dropped `take` leaves entries either waiting or taken, and those are reclaimed later.
/// * **Heights**: an entry keeps the height of the submission that queued it. The methods with and without heights work on the same
///   entries. By default a queue forgets heights, so a queue that wraps another must forward all three of those methods.
#[async_trait]
pub trait BallotQueue: Send + Sync + 'static {
    /// Adds an entry.
    ///
    /// # Errors
    /// [`QueueError::Full`], [`QueueError::Unavailable`].
    async fn submit(&self, entry: EntryBytes) -> Result<SubmitOutcome, QueueError>;

    /// Takes up to `max` entries, oldest first; waits up to `wait` for the first one.
    ///
    /// # Errors
    /// [`QueueError::Unavailable`].
    async fn take(&self, consumer: &str, max: usize, wait: Duration) -> Result<Vec<Delivery>, QueueError>;

    /// Removes entries that are final or refused, regardless of which consumer took them. Unknown hashes are ignored.
    ///
    /// # Errors
    /// [`QueueError::Unavailable`].
    async fn acknowledge(&self, hashes: &[EntryHash]) -> Result<(), QueueError>;

    /// Takes over up to `max` entries that have been unacknowledged for at least `idle`. An entry that has had [`MAX_DELIVERIES`]
    /// deliveries is discarded as dead instead, and can be submitted again.
    ///
    /// # Errors
    /// [`QueueError::Unavailable`].
    async fn reclaim(&self, consumer: &str, max: usize, idle: Duration) -> Result<Vec<Delivery>, QueueError>;

    /// Returns the number of entries in each state.
    ///
    /// # Errors
    /// [`QueueError::Unavailable`].
    async fn depth(&self) -> Result<QueueDepth, QueueError>;

    /// Like [`BallotQueue::submit`], from a sender whose final state is at `height`. An authority below it does not refuse the entry.
    ///
    /// # Errors
    /// As [`BallotQueue::submit`].
    async fn submit_at(&self, entry: EntryBytes, height: Height) -> Result<SubmitOutcome, QueueError> {
        let _ = height;
        self.submit(entry).await
    }

    /// Like [`BallotQueue::take`], with the height of each entry.
    ///
    /// # Errors
    /// [`QueueError::Unavailable`].
    async fn take_with_heights(&self, consumer: &str, max: usize, wait: Duration) -> Result<Vec<DeliveryAt>, QueueError> {
        self.take(consumer, max, wait).await.map(at_height_zero)
    }

    /// Like [`BallotQueue::reclaim`], with the height of each entry.
    ///
    /// # Errors
    /// [`QueueError::Unavailable`].
    async fn reclaim_with_heights(&self, consumer: &str, max: usize, idle: Duration) -> Result<Vec<DeliveryAt>, QueueError> {
        self.reclaim(consumer, max, idle).await.map(at_height_zero)
    }
}

fn at_height_zero(deliveries: Vec<Delivery>) -> Vec<DeliveryAt> {
    deliveries.into_iter().map(|delivery| DeliveryAt::new(delivery, Height(0))).collect()
}

/// Maximum number of deliveries per entry. After this many failures, another attempt is unlikely to succeed.
pub const MAX_DELIVERIES: u32 = 5;
