//! The progress of the current request, which any code can report without being handed anything.

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::watch;

/// A job is given up after this long without progress. Reading the largest file is one step, and is slow on a busy machine.
const STALL_TIMEOUT: Duration = Duration::from_secs(300);

tokio::task_local! {
    static CURRENT: Arc<Activity>;
}

/// The completed and the total number of a request's steps. It is `None` until the request's body has arrived.
#[derive(Debug, Default)]
pub struct Activity(watch::Sender<Option<(u64, u64)>>);

/// Reports how far the current request has come. Does nothing unless it may become a job.
pub fn report(done: u64, of: u64) {
    let _ = CURRENT.try_with(|activity| activity.0.send_replace(Some((done, of))));
}

/// Reports that the current request has done some work that its steps do not count.
pub fn pulse() {
    let _ = CURRENT.try_with(|activity| activity.0.send_modify(|_| ()));
}

impl Activity {
    /// Runs `work`, and collects its reports.
    pub async fn follow<T>(self: Arc<Self>, work: impl Future<Output = T>) -> T {
        CURRENT.scope(self, work).await
    }

    pub(super) fn steps(&self) -> (u64, u64) {
        self.0.borrow().unwrap_or_default()
    }

    /// Waits for the first report.
    pub async fn begun(&self) {
        let _ = self.0.subscribe().wait_for(Option::is_some).await.map(drop); // the sender is alive
    }

    /// Waits until the reports have stopped for too long.
    pub async fn stalled(&self) {
        self.begun().await;
        let mut reports = self.0.subscribe();
        while tokio::time::timeout(STALL_TIMEOUT, reports.changed()).await.is_ok() {}
    }
}

#[cfg(test)]
mod tests {
    use tokio::time::{Instant, sleep};

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn work_is_given_up_only_when_it_stops_making_progress() {
        let (activity, started) = (Arc::<Activity>::default(), Instant::now());
        let step = STALL_TIMEOUT - Duration::from_secs(1);
        tokio::spawn(Arc::clone(&activity).follow(async move {
            for done in 0..10 {
                report(done, 20);
                sleep(step).await;
            }
            pulse();
            std::future::pending::<()>().await;
        }));
        activity.stalled().await;
        assert_eq!((started.elapsed(), activity.steps()), (10 * step + STALL_TIMEOUT, (9, 20)));
    }
}
