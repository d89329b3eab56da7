//! Runs the [spilling](voting_core::spill) of one ledger's large elections, and stops its owner if they cannot be read back.

use std::io;
use std::panic::{AssertUnwindSafe, resume_unwind};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use futures_util::FutureExt as _;
use tokio::sync::{mpsc, watch};
use tracing::warn;
use voting_core::ids::BlockHash;
use voting_core::seams::{Ledger, LedgerError, Scratch};
use voting_core::spill::{Batch, Spiller};
use voting_core::state::LedgerState;

use crate::boards::Boards;
use crate::mempool::Tip;
use crate::task::{DiskRetry, blocking};

/// Does nothing if the ledger has no scratch disk. The writing task ends with the last state that uses it.
#[derive(Clone)]
pub(crate) struct Spill(Option<Arc<Queue>>);

#[derive(Debug)]
struct Queue {
    scratch: Arc<dyn Scratch>,
    /// Needs no bound: a table waits for its last batch before it freezes another.
    batches: mpsc::UnboundedSender<Arc<Batch>>,
    progress: watch::Sender<Progress>,
    is_behind: AtomicBool,
    /// The latest read error.
    fault: watch::Sender<Option<LedgerError>>,
}

#[derive(Debug, Default)]
struct Progress {
    unwritten: usize,
    is_failing: bool,
}

impl Spill {
    pub(crate) fn start(ledger: &dyn Ledger) -> Self {
        Self(ledger.scratch().map(|scratch| {
            let ((batches, waiting), progress) = (mpsc::unbounded_channel(), watch::Sender::default());
            tokio::spawn(write_batches(waiting, progress.clone()));
            Arc::new(Queue { scratch, batches, progress, is_behind: AtomicBool::new(false), fault: watch::Sender::default() })
        }))
    }

    /// Returns the tip and boards before the first block, both set to spill.
    pub(crate) fn begin_chain(&self, mut origin: LedgerState) -> (Tip, Boards) {
        let mut boards = Boards::new(origin.chain());
        if let Some(queue) = &self.0 {
            origin.spill_to(Arc::clone(queue) as _);
            boards.spill_to(Arc::clone(queue) as _);
        }
        (Tip { hash: BlockHash::GENESIS, state: origin }, boards)
    }

    /// Waits for the disk if it is behind and works. A replay is faster than a long merge, and would fill the memory meanwhile.
    pub(crate) async fn keep_up(&self) {
        if let Some(queue) = self.0.as_ref().filter(|queue| queue.is_behind.swap(false, Ordering::Relaxed)) {
            // The sender lives in `queue`, so waiting cannot fail.
            let _ = queue.progress.subscribe().wait_for(|progress| progress.unwritten == 0 || progress.is_failing).await;
        }
    }

    /// Runs `work` until a read fails, on whatever thread. If `work` made that read, its panic becomes the error.
    pub(crate) async fn guard<T, E: From<LedgerError>>(&self, work: impl Future<Output = Result<T, E>>) -> Result<T, E> {
        let Some(queue) = &self.0 else { return work.await };
        tokio::select! {
            biased;
            fault = queue.wait_for_fault() => Err(fault.into()),
            outcome = AssertUnwindSafe(work).catch_unwind() => {
                outcome.unwrap_or_else(|panic| Err(queue.fault.borrow().clone().unwrap_or_else(|| resume_unwind(panic)).into()))
            }
        }
    }
}

impl Queue {
    async fn wait_for_fault(&self) -> LedgerError {
        let mut faults = self.fault.subscribe();
        loop {
            if let Some(fault) = faults.borrow_and_update().clone() {
                return fault;
            }
            let _ = faults.changed().await; // the sender lives in `self`
        }
    }
}

impl Spiller for Queue {
    fn scratch(&self) -> &dyn Scratch {
        self.scratch.as_ref()
    }

    fn enqueue(&self, batch: Batch) {
        self.progress.send_modify(|progress| progress.unwritten += 1);
        let _ = self.batches.send(Arc::new(batch)); // fails only while the runtime shuts down
    }

    fn fell_behind(&self) {
        self.is_behind.store(true, Ordering::Relaxed);
    }

    fn read_failed(&self, error: &io::Error) {
        let cause = format!("its temporary records of a running election are unreadable ({error}); a restart rebuilds them");
        self.fault.send_replace(Some(LedgerError::Io(cause)));
    }
}

async fn write_batches(mut waiting: mpsc::UnboundedReceiver<Arc<Batch>>, progress: watch::Sender<Progress>) {
    while let Some(batch) = waiting.recv().await {
        let (mut retry, write) = (DiskRetry::default(), |batch: Arc<Batch>| blocking(move || batch.write()));
        while let Err(error) = write(Arc::clone(&batch)).await {
            warn!(%error, retry = ?retry.delay(), "records of a running election cannot be written; they stay in memory");
            progress.send_modify(|progress| progress.is_failing = true);
            retry.wait().await;
        }
        progress.send_modify(|progress| *progress = Progress { unwritten: progress.unwritten - 1, is_failing: false });
    }
}
