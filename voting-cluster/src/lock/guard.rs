//! A guard that renews a lock's lease in the background, and cancels the protected work if the lease is lost.

use std::future::Future;
use std::sync::Arc;
use std::time::Duration;

use tokio::sync::watch;
use tokio::task::JoinHandle;
use tokio::time::{Instant, sleep_until, timeout_at};
use voting_core::seams::{FencingToken, Lease, LockError, LockManager};

/// One tenth of the lease is left unused, to allow for clock drift and network delay.
const MARGIN_DIVISOR: u32 = 10;

/// Holds a lock until it is dropped or the lease is lost. It renews after each third of the lease.
pub struct LockGuard {
    lease: Lease,
    is_released: bool,
    lost: watch::Receiver<bool>,
    renewal: JoinHandle<()>,
    locks: Arc<dyn LockManager>,
}

impl std::fmt::Debug for LockGuard {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("LockGuard").field("lease", &self.lease).field("is_held", &self.is_held()).finish_non_exhaustive()
    }
}

impl LockGuard {
    /// Waits up to `timeout` for a lock, and starts renewing it.
    ///
    /// # Errors
    /// As [`LockManager::acquire`].
    pub async fn acquire(locks: Arc<dyn LockManager>, name: &str, lease: Duration, timeout: Duration) -> Result<Self, LockError> {
        let began = Instant::now();
        loop {
            let requested_at = Instant::now();
            let granted = locks.acquire(name, lease, timeout.saturating_sub(requested_at - began)).await?;
            // The lease began at an unknown moment after the request. If the response was slow, renew it to get a recent lower
            // bound for its start.
            if requested_at.elapsed() < lease / MARGIN_DIVISOR {
                return Ok(Self::hold(locks, granted, requested_at));
            }
            let renewed = Instant::now();
            match locks.renew(&granted).await {
                Ok(()) => return Ok(Self::hold(locks, granted, renewed)),
                Err(LockError::Lost { .. }) if began.elapsed() < timeout => {} // it expired in transit
                Err(LockError::Lost { .. }) => return Err(LockError::Timeout { name: name.to_owned(), waited: timeout }),
                Err(error) => {
                    // If the release fails, the lease expires.
                    tokio::spawn(async move { locks.release(&granted).await });
                    return Err(error);
                }
            }
        }
    }

    /// Acquires all of the locks or none. They are taken in name order, which prevents deadlock.
    ///
    /// # Errors
    /// As [`LockManager::acquire`]. Locks already acquired are released.
    pub async fn acquire_all(
        locks: &Arc<dyn LockManager>,
        names: &[&str],
        lease: Duration,
        timeout: Duration,
    ) -> Result<Vec<Self>, LockError> {
        let deadline = Instant::now() + timeout;
        let mut names = names.to_vec();
        names.sort_unstable();
        names.dedup();
        let mut guards = Vec::with_capacity(names.len());
        for name in names {
            let left = deadline.saturating_duration_since(Instant::now());
            guards.push(Self::acquire(Arc::clone(locks), name, lease, left).await?);
        }
        Ok(guards)
    }

    fn hold(locks: Arc<dyn LockManager>, lease: Lease, granted: Instant) -> Self {
        let (lose, lost) = watch::channel(false);
        let renewal = tokio::spawn(renew_until_lost(Arc::clone(&locks), lease.clone(), granted, lose));
        Self { lease, is_released: false, lost, renewal, locks }
    }

    /// The fencing token, for the protected resource to check.
    #[must_use]
    pub const fn token(&self) -> FencingToken {
        self.lease.token
    }

    /// Whether the lease is still held, as far as can be known here.
    #[must_use]
    pub fn is_held(&self) -> bool {
        !*self.lost.borrow()
    }

    /// Completes when the lease is lost.
    pub async fn lost(&self) {
        let _ = self.lost.clone().wait_for(|lost| *lost).await; // without the renewal task the lease is lost too
    }

    /// Runs `work`, and cancels it if the lease is lost.
    ///
    /// # Errors
    /// [`LockError::Lost`].
    pub async fn run<T>(&self, work: impl Future<Output = T>) -> Result<T, LockError> {
        tokio::select! {
            biased;
            () = self.lost() => Err(LockError::Lost { name: self.lease.name.clone() }),
            done = work => Ok(done),
        }
    }

    /// Frees the lock and waits until it is free.
    ///
    /// # Errors
    /// As [`LockManager::release`].
    pub async fn release(mut self) -> Result<(), LockError> {
        self.renewal.abort();
        self.is_released = true;
        self.locks.release(&self.lease).await
    }
}

impl Drop for LockGuard {
    fn drop(&mut self) {
        self.renewal.abort();
        if self.is_released {
            return;
        }
        let (locks, lease) = (Arc::clone(&self.locks), self.lease.clone());
        if let Ok(runtime) = tokio::runtime::Handle::try_current() {
            // If the release fails, the lease expires.
            runtime.spawn(async move { locks.release(&lease).await });
        }
    }
}

/// Renews the lease until it is lost or may have expired.
async fn renew_until_lost(locks: Arc<dyn LockManager>, lease: Lease, granted: Instant, lose: watch::Sender<bool>) {
    let usable = lease.duration - lease.duration / MARGIN_DIVISOR;
    let mut ends = granted + usable;
    let mut renew_at = granted + lease.duration / 3;
    loop {
        sleep_until(renew_at.min(ends)).await;
        let requested_at = Instant::now();
        if requested_at >= ends {
            break;
        }
        match timeout_at(ends, locks.renew(&lease)).await {
            Ok(Ok(())) => {
                ends = requested_at + usable;
                renew_at = requested_at + lease.duration / 3;
            }
            Ok(Err(LockError::Lost { .. })) | Err(_) => break,
            Ok(Err(_)) => renew_at = Instant::now() + lease.duration / 20, // it may be reachable again in time
        }
    }
    lose.send_replace(true);
}

#[cfg(test)]
mod tests {
    use std::sync::Mutex;

    use async_trait::async_trait;

    use super::*;

    const LEASE: Duration = Duration::from_secs(10);
    const PATIENCE: Duration = Duration::from_secs(60);

    /// A lock manager that delays its responses.
    #[derive(Default)]
    struct SlowLocks {
        answers: Mutex<Vec<Duration>>,
        granted: Mutex<Vec<Instant>>,
    }

    impl SlowLocks {
        fn by(seconds: &[u64]) -> Arc<Self> {
            let answers = seconds.iter().rev().map(|seconds| Duration::from_secs(*seconds)).collect();
            Arc::new(Self { answers: Mutex::new(answers), ..Self::default() })
        }

        /// When the last lease expires.
        fn ends(&self) -> Instant {
            *self.granted.lock().unwrap().last().unwrap() + LEASE
        }
    }

    #[async_trait]
    impl LockManager for SlowLocks {
        async fn acquire(&self, name: &str, lease: Duration, _: Duration) -> Result<Lease, LockError> {
            let token = {
                let mut granted = self.granted.lock().unwrap();
                granted.push(Instant::now());
                FencingToken(granted.len() as u64)
            };
            let late = self.answers.lock().unwrap().pop().unwrap_or_default();
            tokio::time::sleep(late).await;
            Ok(Lease { name: name.to_owned(), owner: 1, token, duration: lease })
        }

        async fn renew(&self, lease: &Lease) -> Result<(), LockError> {
            if Instant::now() >= self.ends() {
                return Err(LockError::Lost { name: lease.name.clone() });
            }
            self.granted.lock().unwrap().push(Instant::now());
            Ok(())
        }

        async fn release(&self, _: &Lease) -> Result<(), LockError> {
            Ok(())
        }
    }

    #[tokio::test(start_paused = true)]
    async fn a_late_answer_does_not_prolong_the_lease() {
        let locks = SlowLocks::by(&[9]);
        let guard = LockGuard::acquire(Arc::clone(&locks) as _, "a", LEASE, PATIENCE).await.unwrap();
        assert_eq!((guard.token(), locks.granted.lock().unwrap().len()), (FencingToken(1), 2), "it was renewed at once");
        assert!(locks.ends() >= Instant::now() + LEASE, "and lasts");
    }

    #[tokio::test(start_paused = true)]
    async fn an_answer_after_the_end_of_the_lease_is_none() {
        let locks = SlowLocks::by(&[11, 0]);
        let guard = LockGuard::acquire(Arc::clone(&locks) as _, "a", LEASE, PATIENCE).await.unwrap();
        assert_eq!(guard.token(), FencingToken(2), "acquired anew");
        assert!(guard.is_held() && locks.ends() >= Instant::now() + LEASE);
        let timeout = Duration::from_secs(5);
        let never = LockGuard::acquire(SlowLocks::by(&[11]), "a", LEASE, timeout).await.unwrap_err();
        assert_eq!(never, LockError::Timeout { name: "a".to_owned(), waited: timeout });
    }
}
