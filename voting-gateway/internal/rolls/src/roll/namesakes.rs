//! Knows which names occur twice on a roll.
//!
//! Every phone in a hall asks, so a gateway keeps a hash of each name, and reads the roll again only after it has changed.

use std::collections::HashMap;
use std::hash::{BuildHasher as _, RandomState};
use std::sync::Arc;
use std::time::{Duration, Instant};

use parking_lot::Mutex;
use voting_core::ids::ElectionId;
use voting_core::seams::{Store, StoreError};
use voting_core::state::ElectionState;
use voting_gateway_lists::columns::folded;

use super::RollReader;
use super::stamp::stamp;

/// A corrected name is noticed after at most this long.
const RECHECK_INTERVAL: Duration = Duration::from_secs(5);
/// The most rolls whose names are kept. Few elections take proxies at once.
const MAX_ROLLS: usize = 32;

/// The names on one roll.
#[derive(Default)]
pub(super) struct Names {
    hasher: RandomState,
    /// The hash of each folded name, sorted.
    hashes: Vec<u64>,
}

impl Names {
    /// Returns how many voters have this folded name.
    pub(super) fn count(&self, name: &str) -> usize {
        let hash = self.hasher.hash_one(name);
        self.hashes.partition_point(|other| *other <= hash) - self.hashes.partition_point(|other| *other < hash)
    }

    async fn read(store: &dyn Store, election: ElectionId) -> Result<Self, StoreError> {
        let hasher = RandomState::new();
        let mut hashes = Vec::new();
        let mut reader = RollReader::new(store, election);
        while let Some(voters) = reader.batch().await? {
            let named = voters.iter().filter(|voter| !voter.name.is_empty());
            hashes.extend(named.map(|voter| hasher.hash_one(folded(&voter.name).as_str())));
        }
        hashes.sort_unstable();
        Ok(Self { hasher, hashes })
    }
}

#[derive(Default)]
struct Cached {
    /// The time of the last check, and the roll's size then.
    checked: Option<(Instant, u64)>,
    stamp: Vec<Option<u64>>,
    names: Arc<Names>,
}

/// The names on the rolls that were asked for.
#[derive(Default)]
pub(super) struct Namesakes(Mutex<HashMap<ElectionId, Arc<tokio::sync::Mutex<Cached>>>>);

impl Namesakes {
    pub(super) async fn of(&self, store: &dyn Store, election: &ElectionState) -> Result<Arc<Names>, StoreError> {
        let (id, size) = (election.id(), election.roll_size());
        let entry = self.entry(id);
        let mut cached = entry.lock().await; // so that a burst of requests reads the roll once
        if cached.checked.is_none_or(|(at, then)| then != size || at.elapsed() >= RECHECK_INTERVAL) {
            let current = stamp(store, id).await?;
            if current != cached.stamp {
                let names = Names::read(store, id).await?;
                cached.names = Arc::new(names);
                cached.stamp = current;
            }
            cached.checked = Some((Instant::now(), size));
        }
        Ok(Arc::clone(&cached.names))
    }

    pub(super) fn forget(&self, election: ElectionId) {
        self.0.lock().remove(&election);
    }

    fn entry(&self, election: ElectionId) -> Arc<tokio::sync::Mutex<Cached>> {
        let mut all = self.0.lock();
        if all.len() >= MAX_ROLLS && !all.contains_key(&election) {
            all.clear();
        }
        Arc::clone(all.entry(election).or_default())
    }
}
