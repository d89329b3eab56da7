//! Conformance suites for the seams: one module per trait, one public function per guarantee.
//!
//! A suite is independent of runtime and backend. Its builder provides the runtime and creates fresh backends, each with a guard
//! that owns its resources, such as a folder or a server:
//!
//! ```text
//!  suite::run_all(&builder) ─▶ builder.build() ─▶ (guard, backend) ─▶ one case
//! ```
//!
//! A case panics if its guarantee is broken. Cases never sleep in the hope that something has happened. Those about time use
//! [`Runtime::pass`], so backends with a simulated clock are tested without delay.

use std::future::{Future, poll_fn};
use std::pin::{Pin, pin};
use std::task::Poll;
use std::time::Duration;

use async_trait::async_trait;

pub mod archives;
pub mod clock;
pub mod ledger;
pub mod lock;
pub mod queue;
pub mod scratch;
pub mod store;
pub mod transport;

/// A task that runs concurrently with others.
pub type Task = Pin<Box<dyn Future<Output = ()> + Send>>;

/// The timeout after which an operation is considered to hang.
const HANG_TIMEOUT: Duration = Duration::from_secs(60);
/// A short time that is still longer than any single call, even on a slow machine.
const SHORT_DELAY: Duration = Duration::from_millis(500);

/// The runtime services that the suites need.
#[async_trait]
pub trait Runtime: Send + Sync {
    /// Lets time pass, for this task and for the backend.
    async fn pass(&self, time: Duration);

    /// Runs tasks concurrently to completion.
    ///
    /// # Panics
    /// If a task panics.
    async fn together(&self, tasks: Vec<Task>);
}

/// Polls a future once, to start a call that is expected to wait.
async fn poll_once<F: Future + Unpin>(future: &mut F) -> Option<F::Output> {
    let mut future = pin!(future);
    poll_fn(|context| match future.as_mut().poll(context) {
        Poll::Ready(output) => Poll::Ready(Some(output)),
        Poll::Pending => Poll::Ready(None),
    })
    .await
}

fn task(work: impl Future<Output = ()> + Send + 'static) -> Task {
    Box::pin(work)
}
