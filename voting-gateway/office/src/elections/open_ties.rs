//! Remembers which tie a count stops at. Finding out takes as long as the count, and every request and pass of the scheduler asks.

use std::num::NonZeroUsize;
use std::sync::Arc;

use lru::LruCache;
use parking_lot::Mutex;
use tokio::sync::OnceCell;
use voting_core::count::findings::Findings;
use voting_core::ids::Digest;

/// Far more counts than ever wait for a person at one time.
const MAX_REMEMBERED: NonZeroUsize = NonZeroUsize::new(256).expect("not zero");

/// Once it is known: the index of the contest and what its count has found up to the tie, or that there is none.
type Finding = OnceCell<Option<(u16, Arc<Findings>)>>;

/// The findings, by the digest of the election's state.
pub(super) struct OpenTies(Mutex<LruCache<Digest, Arc<Finding>>>);

impl Default for OpenTies {
    fn default() -> Self {
        Self(Mutex::new(LruCache::sparse(MAX_REMEMBERED)))
    }
}

impl OpenTies {
    /// Returns the place of a state's finding. Those who ask at the same time share it, and so wait for one count.
    pub(super) fn of(&self, state: Digest) -> Arc<Finding> {
        Arc::clone(self.0.lock().get_or_insert(state, Arc::default))
    }
}
