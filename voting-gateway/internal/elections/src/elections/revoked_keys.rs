//! Knows the keys of replaced links that the ledger still takes, without a read of the store for each ballot.
//!
//! A gateway reads an election's marks at most once in [`Rolls::MARKS_TTL`]. While the store does not answer, it goes by those that
//! it read last, because ballots must not depend on the store.

use std::collections::HashSet;
use std::num::NonZeroUsize;
use std::sync::Arc;
use std::time::Duration;

use lru::LruCache;
use parking_lot::Mutex;
use tokio::time::{Instant, timeout};
use tracing::warn;
use voting_core::crypto::PublicKey;
use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_gateway_base::problem::Problem;
use voting_gateway_rolls::roll::Rolls;

/// Far more than take ballots at once.
const MAX_ELECTIONS: NonZeroUsize = NonZeroUsize::new(1_024).expect("it is not zero");
/// How long ballots wait for the store.
const MAX_READ_TIME: Duration = Duration::from_millis(500);

/// The marks of each election. Their own lock is held while they are read, so that a burst of ballots reads them once.
pub(super) struct RevokedKeys(Mutex<LruCache<ElectionId, Arc<tokio::sync::Mutex<Marks>>>>);

#[derive(Default)]
struct Marks {
    keys: HashSet<PublicKey>,
    /// Whether the store has lost some.
    are_incomplete: bool,
    valid_until: Option<Instant>,
}

impl Default for RevokedKeys {
    fn default() -> Self {
        Self(Mutex::new(LruCache::sparse(MAX_ELECTIONS)))
    }
}

impl Marks {
    async fn refresh(&mut self, rolls: &Rolls, election: ElectionId) {
        let began = Instant::now();
        if self.valid_until.is_some_and(|until| began < until) {
            return;
        }
        if let Ok(Ok(())) = timeout(MAX_READ_TIME, self.read(rolls, election)).await {
            self.valid_until = Some(began + Rolls::MARKS_TTL);
        } else {
            warn!(%election, "cannot read which keys came with replaced links; going by those that are known");
            self.valid_until = Some(Instant::now() + Rolls::MARKS_TTL);
        }
    }

    async fn read(&mut self, rolls: &Rolls, election: ElectionId) -> Result<(), StoreError> {
        // In this order, because a loss ends only after its marks are written.
        let are_incomplete = rolls.has_lost_marks(election).await?;
        self.are_incomplete |= are_incomplete;
        let keys: HashSet<_> = rolls.marked_keys(election).await?.into_iter().collect();
        let has_news = !keys.is_subset(&self.keys);
        self.keys = keys;
        self.are_incomplete = are_incomplete;
        // Whoever knows of a mark must know of its new link too, or they would renew lost marks from an older roll.
        if has_news {
            rolls.has_lost_links(election).await?;
        }
        Ok(())
    }
}

impl RevokedKeys {
    pub(super) async fn contains(&self, rolls: &Rolls, election: ElectionId, key: &PublicKey) -> Result<bool, Problem> {
        let marks = Arc::clone(self.0.lock().get_or_insert(election, Arc::default));
        let mut marks = marks.lock().await;
        marks.refresh(rolls, election).await;
        let are_incomplete = marks.are_incomplete;
        let is_marked = marks.keys.contains(key);
        drop(marks);
        if are_incomplete {
            // Boxed, so that other ballots do not pay for it.
            Box::pin(rolls.check_unmarked_key(election, key)).await?;
        }
        if !is_marked {
            return Ok(false);
        }
        // The voter may just have opened their new link on the same device.
        if rolls.is_key_marked(election, key).await.unwrap_or(true) {
            return Ok(true);
        }
        // Or a replica that lacks the mark may just have taken over.
        Ok(rolls.has_lost_marks(election).await.unwrap_or(true))
    }
}
