//! Limits failed sign-in attempts. Successful ones are free, because a whole assembly may share one address.

use std::collections::HashMap;
use std::hash::Hash;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use parking_lot::Mutex;
use tokio::time::Instant;
use voting_gateway_base::limits::MAX_RATE_LIMIT_KEYS;

/// A full allowance of failures expires over this period, one failure at a time.
const WINDOW: Duration = Duration::from_secs(60);

/// Allows each name a fixed number of failures per minute.
pub(crate) struct FailureLimiter<K> {
    /// When the last failure of each name expires.
    forgiven_at: Mutex<HashMap<K, Instant>>,
    /// The number of names that causes the next sweep.
    sweep_at: AtomicUsize,
    /// The time that one failure takes to expire.
    each: Duration,
}

impl<K: Clone + Eq + Hash> FailureLimiter<K> {
    pub(super) fn new(per_minute: u32) -> Self {
        Self { forgiven_at: Mutex::default(), sweep_at: AtomicUsize::new(MAX_RATE_LIMIT_KEYS), each: WINDOW / per_minute.max(1) }
    }

    /// Checks that `name` may try again. The error is the time to wait.
    pub(super) fn check(&self, name: &K) -> Result<(), Duration> {
        let known = self.forgiven_at.lock();
        let owed = known.get(name).map_or(Duration::ZERO, |at| at.saturating_duration_since(Instant::now()));
        match (owed + self.each).checked_sub(WINDOW) {
            None | Some(Duration::ZERO) => Ok(()),
            Some(wait) => Err(wait),
        }
    }

    /// Records a failed attempt.
    pub(super) fn record(&self, name: &K) {
        let now = Instant::now();
        let mut known = self.forgiven_at.lock();
        if known.len() >= self.sweep_at.load(Ordering::Relaxed) {
            known.retain(|_, at| *at > now);
            // A sweep visits every name. If most are recent, each further failure would otherwise cause another.
            self.sweep_at.store(MAX_RATE_LIMIT_KEYS.max(2 * known.len()), Ordering::Relaxed);
        }
        let at = known.entry(name.clone()).or_insert(now);
        *at = ((*at).max(now) + self.each).min(now + WINDOW);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn failures_are_bounded_by_name_and_forgiven_with_time() {
        let failures = FailureLimiter::new(3);
        for _ in 0..3 {
            failures.check(&"hall").unwrap();
            failures.record(&"hall");
        }
        assert_eq!(failures.check(&"hall").unwrap_err(), Duration::from_secs(20));
        assert_eq!(failures.check(&"home"), Ok(()));
        tokio::time::advance(Duration::from_secs(20)).await;
        failures.check(&"hall").unwrap();
        failures.record(&"hall");
        assert!(failures.check(&"hall").is_err(), "one is forgiven, not all");
    }

    #[tokio::test(start_paused = true)]
    async fn names_are_swept_only_when_their_number_has_doubled() {
        let failures = FailureLimiter::new(3);
        (0..3 * MAX_RATE_LIMIT_KEYS).for_each(|name| failures.record(&name));
        assert_eq!(failures.sweep_at.load(Ordering::Relaxed), 4 * MAX_RATE_LIMIT_KEYS);
        tokio::time::advance(WINDOW).await;
        (3 * MAX_RATE_LIMIT_KEYS..=4 * MAX_RATE_LIMIT_KEYS).for_each(|name| failures.record(&name));
        assert_eq!(failures.forgiven_at.lock().len(), MAX_RATE_LIMIT_KEYS + 1, "the expired names are gone");
    }
}
