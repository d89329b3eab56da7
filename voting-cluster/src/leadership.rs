//! Elects the coordinator: the candidate that holds and renews a lease.
//!
//! The coordinator writes the read models and asks consensus to prefer it as leader. Safety does not depend on there being only
//! one: a coordinator that overruns its lease merely duplicates work.
//!
//! By default, the lease lasts 3 s and is renewed every second. An authority loses it when it dies or reaches no quorum.

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::watch;
use tokio::task::JoinHandle;
use tracing::{info, warn};
use voting_core::seams::{FencingToken, LockError, LockManager};

use crate::lock::LockGuard;

/// The lease duration, which is how long it takes to replace a dead coordinator.
pub const DEFAULT_LEASE: Duration = Duration::from_secs(3);
/// The delay after the lock manager was unreachable.
const RETRY_DELAY: Duration = Duration::from_millis(200);
/// A candidate restarts its wait after this long, so that its place in the queue does not go stale.
const ACQUIRE_TIMEOUT: Duration = Duration::from_secs(30);

/// Whether this process leads.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Leading {
    /// The fencing token of the current term, or `None` if this process does not lead. Later terms have higher tokens.
    pub token: Option<FencingToken>,
}

/// A candidacy for a lease. Dropping it withdraws the candidate.
#[derive(Debug)]
pub struct Leadership {
    leading: watch::Receiver<Leading>,
    task: JoinHandle<()>,
}

impl Leadership {
    /// Competes for the lease `name` while `fit` is `true`, and steps down when it turns `false`.
    #[must_use]
    pub fn run_for(locks: Arc<dyn LockManager>, name: impl Into<String>, lease: Duration, fit: watch::Receiver<bool>) -> Self {
        let (sender, leading) = watch::channel(Leading::default());
        let task = tokio::spawn(campaign(locks, name.into(), lease, fit, sender));
        Self { leading, task }
    }

    /// Watches whether this process leads.
    #[must_use]
    pub fn leading(&self) -> watch::Receiver<Leading> {
        self.leading.clone()
    }
}

impl Drop for Leadership {
    fn drop(&mut self) {
        self.task.abort(); // the guard in it releases the lease
    }
}

async fn campaign(
    locks: Arc<dyn LockManager>,
    name: String,
    lease: Duration,
    mut fit: watch::Receiver<bool>,
    sender: watch::Sender<Leading>,
) {
    loop {
        if wait_for_value(&mut fit, true).await.is_err() {
            return;
        }
        match LockGuard::acquire(Arc::clone(&locks), &name, lease, ACQUIRE_TIMEOUT).await {
            Ok(guard) => {
                info!(%name, token = %guard.token(), "leading from now on");
                sender.send_replace(Leading { token: Some(guard.token()) });
                tokio::select! {
                    () = guard.lost() => warn!(%name, "the leadership is lost"),
                    _ = wait_for_value(&mut fit, false) => info!(%name, "stepping down"),
                }
                sender.send_replace(Leading::default());
            }
            Err(LockError::Timeout { .. }) => {}
            Err(error) => {
                warn!(%name, %error, "no leadership can be had");
                tokio::time::sleep(RETRY_DELAY).await;
            }
        }
    }
}

/// Waits until the channel holds `value`. Fails if the sender is dropped.
async fn wait_for_value(watched: &mut watch::Receiver<bool>, value: bool) -> Result<(), watch::error::RecvError> {
    watched.wait_for(|now| *now == value).await.map(drop)
}
