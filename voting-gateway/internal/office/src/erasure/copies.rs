//! The places that the continuous copy has been written to.
//!
//! The copier removes erased data only from its present place. What it left in a former one never expires, so an erasure names
//! it. It is not deleted unasked: it may be the only backup there is, and a bucket's keys are not kept.
//!
//! An erasure also names every bucket, the present one included, because its provider may keep what the copier deletes.

use std::path::{Path, PathBuf};
use std::time::Duration;

use serde::{Deserialize, Serialize};
use voting_core::seams::{Store, StoreError};
use voting_core::time::Timestamp;
use voting_gateway_base::store::{RecordKind, to_json};
use voting_gateway_settings::CopySettings;

use super::storage;

/// A share that no longer answers must not hold up an erasure.
const LOOK_TIMEOUT: Duration = Duration::from_secs(2);

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct UsedPlace {
    /// The server's own folder in the place, as a person finds it.
    location: String,
    /// `None` while the copy goes there.
    left_at: Option<Timestamp>,
}

/// Notes where the copy goes from `now` on. `before` is a place that it went to earlier, if nothing was noted yet.
pub async fn note(store: &dyn Store, present: Option<String>, before: Option<String>, now: Timestamp) -> Result<(), StoreError> {
    let (stored, unchanged) = storage::read::<Vec<UsedPlace>>(store, RecordKind::CopyPlaces).await?;
    let used = |location| UsedPlace { location, left_at: None };
    let mut places = stored.clone().unwrap_or_else(|| before.map(used).into_iter().collect());
    places.retain(|place| Some(&place.location) != present.as_ref());
    for place in &mut places {
        place.left_at.get_or_insert(now);
    }
    places.extend(present.map(used));
    if places == stored.unwrap_or_default() {
        return Ok(());
    }
    store.put(RecordKind::CopyPlaces.key(&[])?, to_json(&places)?, unchanged, None).await
}

/// Returns the former places that may hold data which has existed `since` then.
pub(super) async fn former(store: &dyn Store, since: Option<Timestamp>) -> Result<Vec<String>, StoreError> {
    let places = storage::read::<Vec<UsedPlace>>(store, RecordKind::CopyPlaces).await?.0.unwrap_or_default();
    let present = places.iter().find(|place| place.left_at.is_none()).map(|place| PathBuf::from(&place.location));
    let left = places.into_iter().filter(|place| place.left_at.is_some() && place.left_at >= since);
    let all: Vec<_> = left.map(|place| place.location).collect();
    if all.is_empty() {
        return Ok(all);
    }
    let mut remaining = all.clone();
    let looking = tokio::task::spawn_blocking(move || {
        remaining.retain(|location| may_remain(Path::new(location), present.as_deref()));
        remaining
    });
    Ok(tokio::time::timeout(LOOK_TIMEOUT, looking).await.ok().and_then(Result::ok).unwrap_or(all))
}

/// Returns the buckets whose old versions may hold data which has existed `since` then.
pub(super) async fn buckets(store: &dyn Store, since: Option<Timestamp>) -> Result<Vec<String>, StoreError> {
    let places = storage::read::<Vec<UsedPlace>>(store, RecordKind::CopyPlaces).await?.0.unwrap_or_default();
    let used = places.into_iter().filter(|place| place.left_at.is_none() || place.left_at >= since).map(|place| place.location);
    Ok(used.filter(|location| CopySettings::to(location.as_str()).bucket().is_some()).collect())
}

/// Whether a stale copy may be there. A bucket cannot be looked into, and a missing share may only be unmounted.
fn may_remain(location: &Path, present: Option<&Path>) -> bool {
    match location.canonicalize() {
        Ok(folder) => present.and_then(|present| present.canonicalize().ok()) != Some(folder),
        Err(error) => error.kind() != std::io::ErrorKind::NotFound || !location.parent().is_some_and(Path::is_dir),
    }
}
