//! Helpers for tokio tasks that pass a panic on to the caller.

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
