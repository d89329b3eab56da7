//! Finds voters by their address where it is not their label.
//!
//! A gateway reads a roll once, and later only the buckets that have changed. It keeps two short hashes per voter, and checks
//! every hit against the store.

use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::try_join_all;
use parking_lot::Mutex;
use sha2::{Digest as _, Sha256};
use voting_core::election::Phase;
use voting_core::ids::ElectionId;
use voting_core::seams::{Store, StoreError};
use voting_core::state::ElectionState;
use voting_core::time::Timestamp;
use voting_gateway_base::store::{BUCKETS, Pager, from_json};

use super::{PATH_PREFIX, Voter, find_by_hash_prefix, stamp, tag};

/// A corrected address is found after at most this long.
const RECHECK_INTERVAL: Duration = Duration::from_secs(5);

/// The indexes of all rolls that were searched.
#[derive(Default)]
pub(super) struct Addresses(Mutex<HashMap<ElectionId, Arc<tokio::sync::Mutex<Index>>>>);

#[derive(Default)]
struct Index {
    /// The time of the last check, and the election's phase and size then.
    checked: Option<(Timestamp, (Phase, u64))>,
    buckets: [Bucket; BUCKETS.len()],
}

#[derive(Default)]
struct Bucket {
    /// Its part of the roll's stamp.
    version: Option<u64>,
    /// The short hashes of address and label, sorted.
    entries: Box<[(u32, u32)]>,
}

fn short_hash(text: &str) -> u32 {
    let hash = Sha256::digest(text.as_bytes());
    u32::from_be_bytes(std::array::from_fn(|at| hash[at]))
}

impl Bucket {
    async fn update(
        &mut self,
        store: &dyn Store,
        election: ElectionId,
        digit: char,
        version: Option<u64>,
    ) -> Result<(), StoreError> {
        if version == self.version {
            return Ok(());
        }
        let (mut entries, mut pager) = (Vec::new(), Pager::new(store, tag(election, digit), PATH_PREFIX));
        while let Some(page) = pager.page().await? {
            for (_, found) in page {
                let Voter { label, email, .. } = from_json(&found.value)?;
                entries.extend(email.map(|email| (short_hash(&email), short_hash(&label))));
            }
        }
        entries.sort_unstable();
        *self = Self { version, entries: entries.into() };
        Ok(())
    }

    fn labels(&self, address: u32) -> impl Iterator<Item = u32> {
        let first = self.entries.partition_point(|(other, _)| *other < address);
        self.entries[first..].iter().take_while(move |(other, _)| *other == address).map(|(_, label)| *label)
    }
}

impl Addresses {
    pub(super) fn forget(&self, election: ElectionId) {
        self.0.lock().remove(&election);
    }

    /// Returns the voters who have this address beside their label, or none if there are more than `max`.
    pub(super) async fn voters(
        &self,
        store: &dyn Store,
        election: &ElectionState,
        address: &str,
        max: usize,
        now: Timestamp,
    ) -> Result<Vec<Voter>, StoreError> {
        let (id, labels) = (election.id(), self.labels(store, election, address, now).await?);
        let mut voters = Vec::new();
        for label in labels {
            let alike = find_by_hash_prefix(store, id, &format!("{label:08x}")).await?;
            voters.extend(alike.into_iter().filter(|voter| voter.email.as_deref() == Some(address)));
            if voters.len() > max {
                return Ok(Vec::new());
            }
        }
        Ok(voters)
    }

    /// Returns the short hashes of the labels that seem to have this address beside them.
    async fn labels(
        &self,
        store: &dyn Store,
        election: &ElectionState,
        address: &str,
        now: Timestamp,
    ) -> Result<BTreeSet<u32>, StoreError> {
        let (id, stage, wanted) = (election.id(), (election.phase(), election.roll_size()), short_hash(address));
        let index = Arc::clone(self.0.lock().entry(id).or_default());
        let mut index = index.lock().await;
        if index.checked.is_none_or(|(at, then)| then != stage || now.since(at) >= RECHECK_INTERVAL) {
            let versions = stamp(store, id).await?;
            let buckets = index.buckets.iter_mut().zip(BUCKETS.chars()).zip(versions);
            try_join_all(buckets.map(|((bucket, digit), version)| bucket.update(store, id, digit, version))).await?;
            index.checked = Some((now, stage));
        }
        Ok(index.buckets.iter().flat_map(|bucket| bucket.labels(wanted)).collect())
    }

    /// Whether another voter has this voter's address beside their label. It trusts the short hashes, so it may rarely say yes wrongly.
    pub(super) async fn is_shared(
        &self,
        store: &dyn Store,
        election: &ElectionState,
        voter: &Voter,
        now: Timestamp,
    ) -> Result<bool, StoreError> {
        let Some(address) = voter.mail_address() else { return Ok(false) };
        Ok(self.labels(store, election, address, now).await?.into_iter().any(|label| label != short_hash(&voter.label)))
    }
}
