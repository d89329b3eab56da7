//! Reads the scale of a roll's weights from its voters.

use std::num::NonZeroUsize;

use lru::LruCache;
use parking_lot::Mutex;
use voting_api::Scale;
use voting_core::ids::ElectionId;
use voting_core::seams::{Store, StoreError};

use super::page;

/// Far more elections than are looked at in one day.
const MAX_ROLLS: NonZeroUsize = NonZeroUsize::new(4_096).expect("not zero");

/// The scales of announced rolls, which no longer change. Every page of an election asks for its own.
pub(super) struct FixedScales(Mutex<LruCache<ElectionId, Option<Scale>>>);

impl Default for FixedScales {
    fn default() -> Self {
        Self(Mutex::new(LruCache::sparse(MAX_ROLLS)))
    }
}

impl FixedScales {
    /// Like [`stored_scale`], from the cache if possible.
    pub(super) async fn get(&self, store: &dyn Store, election: ElectionId) -> Result<Option<Scale>, StoreError> {
        if let Some(known) = self.0.lock().get(&election).copied() {
            return Ok(known);
        }
        let scale = stored_scale(store, election).await?;
        self.0.lock().put(election, scale);
        Ok(scale)
    }
}

/// Returns the scale of the stored voters, if there are any.
pub(super) async fn stored_scale(store: &dyn Store, election: ElectionId) -> Result<Option<Scale>, StoreError> {
    Ok(page(store, election, None, 1).await?.first().map(|(_, voter)| voter.scale()))
}
