//! A rate limiter with one bucket per key, which forgets the buckets that are full again.

use std::hash::Hash;
use std::num::NonZeroU32;
use std::sync::atomic::{AtomicUsize, Ordering};

use governor::{DefaultKeyedRateLimiter, Quota, RateLimiter};

use crate::limits::MAX_RATE_LIMIT_KEYS;

/// A bucket of tokens for each key.
pub struct Buckets<K: Clone + Eq + Hash> {
    limiter: DefaultKeyedRateLimiter<K>,
    /// The number of keys that causes the next sweep.
    sweep_at: AtomicUsize,
}

impl<K: Clone + Eq + Hash> Buckets<K> {
    pub fn new(quota: Quota) -> Self {
        Self { limiter: RateLimiter::keyed(quota), sweep_at: AtomicUsize::new(MAX_RATE_LIMIT_KEYS) }
    }

    /// Takes one token from the bucket of `key`. Returns whether there was one.
    pub fn take_one(&self, key: &K) -> bool {
        if self.limiter.len() >= self.sweep_at.load(Ordering::Relaxed) {
            self.limiter.retain_recent();
            // A sweep visits every key. In a busy election most are recent, and each ballot would otherwise cause another sweep.
            self.sweep_at.store(MAX_RATE_LIMIT_KEYS.max(2 * self.limiter.len()), Ordering::Relaxed);
        }
        self.limiter.check_key(key).is_ok()
    }
}

/// Returns a quota of so many requests a minute, and at least one.
pub fn per_minute(times: u32) -> Quota {
    Quota::per_minute(NonZeroU32::new(times).unwrap_or(NonZeroU32::MIN))
}

/// Returns a quota of so many requests an hour, of which `at_once` can be saved up. Both are at least one.
pub fn per_hour(times: u32, at_once: u32) -> Quota {
    let [times, at_once] = [times, at_once].map(|number| NonZeroU32::new(number).unwrap_or(NonZeroU32::MIN));
    Quota::per_hour(times).allow_burst(at_once)
}

#[cfg(test)]
mod tests {
    use std::num::NonZeroU32;
    use std::time::Duration;

    use super::*;

    #[test]
    fn recent_keys_are_swept_only_when_their_number_has_doubled() {
        let buckets = Buckets::new(Quota::per_hour(NonZeroU32::MIN));
        assert!((0..3 * MAX_RATE_LIMIT_KEYS).all(|key| buckets.take_one(&key)));
        assert_eq!(buckets.sweep_at.load(Ordering::Relaxed), 4 * MAX_RATE_LIMIT_KEYS);
        assert!(!buckets.take_one(&0), "a sweep keeps an empty bucket");
    }

    #[test]
    fn full_buckets_do_not_pile_up() {
        let buckets = Buckets::new(Quota::with_period(Duration::from_nanos(1)).unwrap());
        assert!((0..3 * MAX_RATE_LIMIT_KEYS).all(|key| buckets.take_one(&key)));
        assert!(buckets.limiter.len() <= MAX_RATE_LIMIT_KEYS);
    }
}
