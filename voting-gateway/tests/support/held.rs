//! A queue that can hold entries back, so that a test controls their order without depending on time.

use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};

use async_trait::async_trait;
use tokio::sync::Notify;
use voting_core::block::EntryBytes;
use voting_core::seams::{BallotQueue, QueueError, SubmitOutcome};

use super::intercepted::{Intercepted, OnSubmit};

pub(crate) type Held = Intercepted<GateBefore>;

/// The current gate in front of the queue.
pub(crate) struct GateBefore(Mutex<Arc<Gate>>);

/// Lets some entries pass, and holds the next one until it is opened.
pub(crate) struct Gate {
    passes: AtomicUsize,
    is_reached: AtomicBool,
    pub(crate) reached: Notify,
    pub(crate) opened: Notify,
}

impl Gate {
    fn after(passes: usize) -> Arc<Self> {
        let (is_reached, reached, opened) = (AtomicBool::new(false), Notify::new(), Notify::new());
        Arc::new(Self { passes: AtomicUsize::new(passes), is_reached, reached, opened })
    }

    async fn pass(&self) {
        let passes = self.passes.try_update(Ordering::SeqCst, Ordering::SeqCst, |left| left.checked_sub(1)).is_ok();
        if !passes && !self.is_reached.swap(true, Ordering::SeqCst) {
            self.reached.notify_one();
            self.opened.notified().await;
        }
    }
}

impl Held {
    pub(crate) fn new(queue: Arc<dyn BallotQueue>) -> Arc<Self> {
        Arc::new(Self { queue, by: GateBefore(Mutex::new(Gate::after(usize::MAX))) })
    }

    /// Lets `entries` entries pass, and holds the next one.
    pub(crate) fn hold_after(&self, entries: usize) -> Arc<Gate> {
        let gate = Gate::after(entries);
        *self.by.0.lock().unwrap() = Arc::clone(&gate);
        gate
    }
}

#[async_trait]
impl OnSubmit for GateBefore {
    async fn submit(&self, queue: &dyn BallotQueue, entry: EntryBytes) -> Result<SubmitOutcome, QueueError> {
        let gate = Arc::clone(&self.0.lock().unwrap());
        gate.pass().await;
        queue.submit(entry).await
    }
}
