//! Turns concurrent calls into batches, without ever waiting for company.
//!
//! The first call starts a worker. It lets the tasks that are ready run first, for as long as they bring further calls. So batches
//! grow only when the process has a backlog, and no core idles for them.

use std::collections::VecDeque;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;

use parking_lot::Mutex;
use tokio::sync::oneshot;
use tokio::task::JoinHandle;

/// How large batches should be.
pub(super) struct Sizes<T> {
    /// Whether a batch is done so soon that a blocking thread is not worth waking.
    pub(super) is_quick: fn(&[T]) -> bool,
    /// A batch of this size has most of the saving, so it starts even if more calls are coming.
    pub(super) enough: usize,
    pub(super) max: usize,
}

/// Runs `work` for one batch at a time.
pub(super) struct Batcher<T, R> {
    /// Returns one result for each item, in order.
    work: Box<dyn Fn(Vec<T>) -> Vec<R> + Send + Sync>,
    sizes: Sizes<T>,
    backlog: Mutex<Backlog<T, R>>,
}

struct Backlog<T, R> {
    /// Needs no bound: each item has a caller who waits for it.
    items: VecDeque<(T, oneshot::Sender<R>)>,
    /// A worker leaves its handle behind only if its runtime has shut down.
    worker: Option<JoinHandle<()>>,
}

impl<T: Send + 'static, R: Send + 'static> Batcher<T, R> {
    pub(super) fn new(sizes: Sizes<T>, work: impl Fn(Vec<T>) -> Vec<R> + Send + Sync + 'static) -> Arc<Self> {
        let backlog = Mutex::new(Backlog { items: VecDeque::new(), worker: None });
        Arc::new(Self { work: Box::new(work), sizes, backlog })
    }

    /// Returns the result for one item.
    ///
    /// # Panics
    /// If the work on its batch has panicked.
    pub(super) async fn run(self: &Arc<Self>, item: T) -> R {
        let (done, result) = oneshot::channel();
        {
            let mut backlog = self.backlog.lock();
            backlog.items.push_back((item, done));
            if backlog.worker.as_ref().is_none_or(JoinHandle::is_finished) {
                backlog.worker = Some(tokio::spawn(Arc::clone(self).drain()));
            }
        }
        result.await.expect("the work on a batch does not panic")
    }

    async fn drain(self: Arc<Self>) {
        while let Some(batch) = self.next_batch().await {
            let (items, callers): (Vec<_>, Vec<_>) = batch.into_iter().unzip();
            // A panic reaches the callers of this batch, and must not leave later ones without a worker.
            let results = if (self.sizes.is_quick)(&items) {
                catch_unwind(AssertUnwindSafe(|| (self.work)(items))).unwrap_or_default()
            } else {
                let batcher = Arc::clone(&self);
                tokio::task::spawn_blocking(move || (batcher.work)(items)).await.unwrap_or_default()
            };
            for (caller, result) in callers.into_iter().zip(results) {
                let _ = caller.send(result); // the caller may have stopped waiting
            }
        }
    }

    /// Returns `None` if nobody is waiting, and the worker must then end.
    async fn next_batch(&self) -> Option<Vec<(T, oneshot::Sender<R>)>> {
        let mut seen = 0;
        loop {
            {
                let mut backlog = self.backlog.lock();
                let waiting = backlog.items.len();
                if waiting == 0 {
                    backlog.worker = None;
                    return None;
                }
                if std::mem::replace(&mut seen, waiting) == waiting || waiting >= self.sizes.enough {
                    return Some(backlog.items.drain(..waiting.min(self.sizes.max)).collect());
                }
            }
            tokio::task::yield_now().await;
        }
    }
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt as _;
    use futures_util::future::join_all;

    use super::*;

    #[tokio::test]
    async fn a_lone_call_starts_at_once_and_those_behind_it_share_batches() {
        let ((started, mut batches), (release, gate)) = (tokio::sync::mpsc::unbounded_channel(), std::sync::mpsc::channel::<()>());
        let gate = Mutex::new(gate);
        let batcher = Batcher::new(Sizes { is_quick: |_| false, enough: 3, max: 3 }, move |items: Vec<u32>| {
            started.send(items.clone()).unwrap();
            let _ = gate.lock().recv();
            items.iter().map(|item| item * 10).collect()
        });
        let mut first = Box::pin(batcher.run(1));
        assert_eq!(first.as_mut().now_or_never(), None);
        assert_eq!(batches.recv().await, Some(vec![1]));

        let mut others = Box::pin(join_all((2..=5).map(|item| batcher.run(item))));
        assert_eq!(others.as_mut().now_or_never(), None);
        drop(release);
        assert_eq!((first.await, others.await), (10, vec![20, 30, 40, 50]));
        assert_eq!((batches.recv().await, batches.recv().await), (Some(vec![2, 3, 4]), Some(vec![5])));
    }

    #[tokio::test]
    async fn tasks_that_are_ready_join_the_first_batch() {
        let sizes = Sizes { is_quick: |_| true, enough: 100, max: 100 };
        let batcher = Batcher::new(sizes, |items: Vec<()>| vec![items.len(); items.len()]);
        // The second task is behind the worker that the first one starts.
        let mut first = Box::pin(batcher.run(()));
        assert_eq!(first.as_mut().now_or_never(), None);
        let same = Arc::clone(&batcher);
        let second = tokio::spawn(async move { same.run(()).await });
        assert_eq!((first.await, second.await.unwrap()), (2, 2));
    }

    #[test]
    fn a_worker_that_ended_with_its_runtime_is_replaced() {
        let runtime = || tokio::runtime::Builder::new_current_thread().enable_time().start_paused(true).build().unwrap();
        let batcher = Batcher::new(Sizes { is_quick: |_| true, enough: 1, max: 1 }, |items: Vec<u32>| items);
        runtime().block_on(async { assert_eq!(batcher.run(1).now_or_never(), None) });
        let later = async { tokio::time::timeout(std::time::Duration::from_secs(1), batcher.run(2)).await };
        assert_eq!(runtime().block_on(later), Ok(2));
    }

    #[tokio::test]
    async fn a_panic_fails_only_its_own_batch() {
        for is_quick in [(|_| true) as fn(&[u32]) -> bool, |_| false] {
            let batcher = Batcher::new(Sizes { is_quick, enough: 1, max: 1 }, |items| items.iter().map(|item| 10 / item).collect());
            assert!(AssertUnwindSafe(batcher.run(0)).catch_unwind().await.is_err());
            assert_eq!(batcher.run(5).await, 2);
        }
    }
}
