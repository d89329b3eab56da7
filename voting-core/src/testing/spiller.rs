//! A spiller that writes when a test tells it to.

use std::collections::VecDeque;
use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use parking_lot::Mutex;

use super::MemoryScratch;
use crate::seams::Scratch;
use crate::spill::{Batch, Spiller};

/// Holds batches until [`ManualSpiller::write_all`].
#[derive(Debug)]
pub struct ManualSpiller {
    scratch: MemoryScratch,
    waiting: Mutex<VecDeque<Batch>>,
    has_fallen_behind: AtomicBool,
}

impl ManualSpiller {
    /// Creates a spiller for this disk.
    #[must_use]
    pub fn new(scratch: MemoryScratch) -> Arc<Self> {
        Arc::new(Self { scratch, waiting: Mutex::default(), has_fallen_behind: AtomicBool::new(false) })
    }

    /// Writes the waiting batches, and returns their number.
    ///
    /// # Errors
    /// The disk is full. The batches that were not written keep waiting.
    pub fn write_all(&self) -> io::Result<usize> {
        let mut waiting = self.waiting.lock();
        let batches = waiting.len();
        while let Some(batch) = waiting.front() {
            batch.write()?;
            waiting.pop_front();
        }
        Ok(batches)
    }

    /// Whether [`Spiller::fell_behind`] was ever called.
    pub fn has_fallen_behind(&self) -> bool {
        self.has_fallen_behind.load(Ordering::Relaxed)
    }
}

impl Spiller for ManualSpiller {
    fn scratch(&self) -> &dyn Scratch {
        &self.scratch
    }

    fn enqueue(&self, batch: Batch) {
        self.waiting.lock().push_back(batch);
    }

    fn fell_behind(&self) {
        self.has_fallen_behind.store(true, Ordering::Relaxed);
    }

    fn read_failed(&self, _: &io::Error) {}
}
