//! Helpers for tokio tasks that pass a panic on to the caller, or repeat a write.

use std::time::Duration;

use tokio::task::JoinHandle;

/// Runs slow synchronous work on a blocking thread, and propagates its panic.
pub(crate) async fn blocking<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> T {
    match tokio::task::spawn_blocking(work).await {
        Ok(value) => value,
        Err(error) => match error.try_into_panic() {
            Ok(panic) => std::panic::resume_unwind(panic),
            // The runtime is shutting down and has refused the work: nobody waits for the result.
            Err(_) => std::future::pending().await,
        },
    }
}

/// Waits for a task and propagates its panic.
pub(crate) async fn join<E>(task: JoinHandle<Result<(), E>>) -> Result<(), E> {
    match task.await {
        Ok(result) => result,
        Err(error) => match error.try_into_panic() {
            Ok(panic) => std::panic::resume_unwind(panic),
            Err(_) => Ok(()), // the runtime is going down
        },
    }
}

/// The delay before a failed write is repeated. It doubles, because a disk stays full for a while and each attempt fills it again.
pub(crate) struct DiskRetry(Duration);

impl Default for DiskRetry {
    fn default() -> Self {
        Self(Duration::from_secs(1))
    }
}

impl DiskRetry {
    const MAX_DELAY: Duration = Duration::from_secs(600);

    pub(crate) const fn delay(&self) -> Duration {
        self.0
    }

    pub(crate) async fn wait(&mut self) {
        tokio::time::sleep(self.0).await;
        self.0 = Self::MAX_DELAY.min(2 * self.0);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn the_delay_doubles_up_to_ten_minutes() {
        let mut retry = DiskRetry::default();
        for seconds in [1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 600, 600] {
            let began = tokio::time::Instant::now();
            retry.wait().await;
            assert_eq!(began.elapsed().as_secs(), seconds);
        }
    }
}
