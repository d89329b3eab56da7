//! Tells those who remember something about a roll which of its buckets have changed.

use futures_util::future::try_join_all;
use voting_core::ids::ElectionId;
use voting_core::seams::{Condition, Store, StoreError};
use voting_gateway_base::secrets::random_bytes;
use voting_gateway_base::store::{BUCKETS, RecordKind};

use super::count_key;

/// Returns a number for each bucket that has had voters. Every write to the bucket changes it, and so does [`renew_stamp`].
pub async fn stamp(store: &dyn Store, election: ElectionId) -> Result<Vec<Option<u64>>, StoreError> {
    let index = store.get(&RecordKind::RollIndex.key(&[&election])?).await?;
    let salt = index.and_then(|found| found.value.try_into().ok()).map_or(0, u64::from_be_bytes);
    let of_bucket = async |bucket| {
        let total = store.get(&count_key(election, bucket)?).await?;
        Ok::<_, StoreError>(total.map(|found| found.version ^ salt))
    };
    try_join_all(BUCKETS.chars().map(of_bucket)).await
}

/// Changes the whole stamp, after a restore or a repair.
///
/// The versions of the buckets' totals are not enough then: a restore writes voters without their totals, and a store that has lost
/// its data gives out the same versions again.
pub async fn renew_stamp(store: &dyn Store, election: ElectionId) -> Result<(), StoreError> {
    let salt = random_bytes::<8>().map_err(|error| StoreError::Unavailable(error.to_string()))?;
    store.put(RecordKind::RollIndex.key(&[&election])?, salt.to_vec(), Condition::Any, None).await
}
