//! Remembers the parts that all mails of a mailing share, so that thousands of recipients cost one reading of the agenda.

use std::hash::Hash;
use std::num::NonZeroUsize;
use std::sync::Arc;

use lru::LruCache;
use parking_lot::Mutex;

/// Enough for a few mailings in every language. A value has up to 100 kB.
const MAX_VALUES: NonZeroUsize = NonZeroUsize::new(16).expect("not zero");

/// The values that were last asked for, by all that determines them.
pub(super) struct Recent<K, V>(Mutex<LruCache<K, Arc<V>>>);

impl<K: Hash + Eq, V> Recent<K, V> {
    pub(super) fn new() -> Self {
        Self(Mutex::new(LruCache::new(MAX_VALUES)))
    }

    pub(super) fn get(&self, key: K, make: impl FnOnce() -> V) -> Arc<V> {
        Arc::clone(self.0.lock().get_or_insert(key, || Arc::new(make())))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_is_made_once_for_each_key() {
        let recent = Recent::new();
        assert_eq!([("en", 1), ("de", 2), ("en", 3)].map(|(key, value)| *recent.get(key, || value)), [1, 2, 1]);
    }
}
