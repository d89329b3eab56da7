//! Remembers which tie a count stops at. Finding out takes as long as the count, and every request and pass of the scheduler asks.
//!
//! A tie's outlook takes a count for each choice. It is kept apart, so that only the person who decides causes that work.

use std::num::NonZeroUsize;
use std::sync::Arc;

use lru::LruCache;
use parking_lot::Mutex;
use tokio::sync::OnceCell;
use voting_core::count::findings::OpenTie;
use voting_core::count::internal::TieOutlook;
use voting_core::ids::Digest;

/// Far more counts than ever wait for a person at one time.
const MAX_TIES: NonZeroUsize = NonZeroUsize::new(256).expect("not zero");
/// Each has all rounds of all its counts, and is needed only while somebody decides.
const MAX_OUTLOOKS: NonZeroUsize = NonZeroUsize::new(8).expect("not zero");

/// Once it is known: the index of the contest and what was found of its tie, or that there is none.
type Finding<T> = OnceCell<Option<(u16, T)>>;

pub(super) struct OpenTies {
    pub(super) ties: ByState<OpenTie>,
    pub(super) outlooks: ByState<Arc<TieOutlook>>,
}

impl Default for OpenTies {
    fn default() -> Self {
        Self { ties: ByState::new(MAX_TIES), outlooks: ByState::new(MAX_OUTLOOKS) }
    }
}

/// Findings by the digest of the election's state.
pub(super) struct ByState<T>(Mutex<LruCache<Digest, Arc<Finding<T>>>>);

impl<T> ByState<T> {
    fn new(capacity: NonZeroUsize) -> Self {
        Self(Mutex::new(LruCache::sparse(capacity)))
    }

    /// Returns the place of a state's finding. Those who ask at the same time share it, and so wait for one count.
    pub(super) fn of(&self, state: Digest) -> Arc<Finding<T>> {
        Arc::clone(self.0.lock().get_or_insert(state, Arc::default))
    }
}
