//! Remembers the answers of slow examinations. Every request, live frame and pass of the scheduler asks for them.

use std::num::NonZeroUsize;
use std::sync::{Arc, OnceLock};

use lru::LruCache;
use parking_lot::Mutex;
use voting_core::ids::Digest;

/// Far more votes and results than are ever open or unpublished at one time.
const MAX_REMEMBERED: NonZeroUsize = NonZeroUsize::new(4_096).expect("not zero");

/// Answers, by the digest of all that determines them. So all gateways of a process can share one.
pub struct Memo<T>(Mutex<LruCache<Digest, Arc<OnceLock<T>>>>);

impl<T> Default for Memo<T> {
    fn default() -> Self {
        Self(Mutex::new(LruCache::sparse(MAX_REMEMBERED)))
    }
}

impl<T: Clone> Memo<T> {
    /// Calls `examine` once for each key, even if several callers ask at the same time.
    pub fn get(&self, key: Digest, examine: impl FnOnce() -> T) -> T {
        let known = Arc::clone(self.0.lock().get_or_insert(key, Arc::default));
        known.get_or_init(examine).clone()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_state_is_examined_once() {
        let memo = Memo::default();
        let state = |name: &str| Digest::of_parts("test", &[name.as_bytes()]);
        assert_eq!(memo.get(state("one"), || 1), 1);
        assert_eq!(memo.get(state("other"), || 2), 2);
        assert_eq!(memo.get(state("one"), || panic!("it was examined before")), 1);
    }
}
