//! Keeps a panic within the piece of work that caused it. The panic hook has logged it by then.
//!
//! The scheduler's jobs share one task, so without this one mail that cannot be worded would also end the counting of votes.

use std::panic::AssertUnwindSafe;
use std::time::Duration;

use futures_util::FutureExt as _;
use tokio::sync::watch;
use tracing::error;
use voting_cluster::shutdown;

/// The pause before a job starts again. It keeps a fault that comes back from filling the log.
const RESTART_DELAY: Duration = Duration::from_secs(2);

/// Returns the outcome of `work`, or `None` if it panics.
pub fn caught<F: Future>(work: F) -> impl Future<Output = Option<F::Output>> {
    let work = AssertUnwindSafe(Box::pin(work));
    async move { work.catch_unwind().await.ok() }
}

/// Runs a job until it returns, and starts it again after each panic. It must find its work anew, as it does after a restart.
pub async fn keep_running<F: Future<Output = ()>>(
    job: &'static str,
    mut stop: watch::Receiver<bool>,
    mut start: impl FnMut() -> F,
) {
    while caught(start()).await.is_none() {
        error!(job, "a job has failed, and starts again");
        tokio::select! {
            () = tokio::time::sleep(RESTART_DELAY) => {}
            () = shutdown::requested(&mut stop) => return,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_job_that_panics_starts_again() {
        let ((_running, stop), mut starts) = (watch::channel(false), 0);
        let start = || {
            starts += 1;
            let is_mended = starts == 3;
            async move { assert!(is_mended) }
        };
        keep_running("test", stop, start).await;
        assert_eq!(starts, 3);
    }
}
