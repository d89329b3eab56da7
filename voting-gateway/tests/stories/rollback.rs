//! Puts the store alone back to an earlier step of a story, as a replica that lags does when it takes over.

use std::collections::BTreeMap;

use voting_core::seams::{Condition, StoreKey};

use crate::site::Site;
use crate::story::Story;

/// Tags are spread over this many shards.
const SHARDS: usize = 3;

pub(crate) struct Rollback {
    /// The place of the first step that the replica misses. Without one, it misses the announcement too.
    lags_from: Option<usize>,
    /// The place of the step before which it takes over.
    takes_over_at: usize,
    /// Without one, the whole store goes back.
    shard: Option<usize>,
    replica: BTreeMap<StoreKey, Vec<u8>>,
}

impl Rollback {
    pub(crate) fn of(story: &Story) -> Self {
        let takes_over_at = story.pick("takeover", story.steps.len());
        let lags_from = (story.pick("early", 5) > 0).then(|| story.pick("lag", takes_over_at));
        let shard = (story.pick("whole", 2) > 0).then(|| story.pick("shard", SHARDS));
        Self { lags_from, takes_over_at, shard, replica: BTreeMap::new() }
    }

    /// Does what is due before the step at `place`. If the store has gone back, it says so in plain words.
    pub(crate) async fn before_step(&mut self, site: &Site, place: usize) -> Option<String> {
        if self.lags_from == Some(place) {
            self.replica = records(site).await;
        }
        if place != self.takes_over_at {
            return None;
        }
        let store = &site.backend().store;
        let now = records(site).await;
        let is_lost = |key: &StoreKey| {
            let shard = key.tag().bytes().map(usize::from).sum::<usize>() % SHARDS;
            self.shard.is_none_or(|lost| lost == shard) && now.get(key) != self.replica.get(key)
        };
        for key in now.keys().filter(|key| is_lost(key)) {
            store.delete(key.clone(), Condition::Any).await.unwrap();
        }
        for (key, value) in self.replica.iter().filter(|(key, _)| is_lost(key)) {
            store.put(key.clone(), value.clone(), Condition::Any, None).await.unwrap();
        }
        let part = if self.shard.is_some() { "One shard of the store" } else { "The store" };
        Some(match self.lags_from {
            Some(from) => format!("{part} goes back by {} steps.", place - from),
            None => format!("{part} loses everything."),
        })
    }
}

async fn records(site: &Site) -> BTreeMap<StoreKey, Vec<u8>> {
    let store = site.backend().store.snapshot().await.unwrap().unwrap();
    let keys = site.keys.lock().unwrap().clone();
    let mut records = BTreeMap::new();
    for key in keys {
        if let Some(found) = store.get(&key).await.unwrap() {
            records.insert(key, found.value);
        }
    }
    records
}
