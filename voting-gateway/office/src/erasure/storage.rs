//! The records of holds, erasures and the retention period. None of them names a voter.
//!
//! | path under the tag `retention` | value | in a backup |
//! |---|---|---|
//! | `copies` | the places that the continuous copy has gone to | yes |
//! | `election:E` | the election's hold, or how far its erasure is | yes |
//! | `period` | the retention period | yes |
//! | `purge` | when the store's files must be rewritten again | no |

use std::collections::BTreeMap;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use voting_api::{ErasureHold, ErasureReport};
use voting_core::ids::ElectionId;
use voting_core::seams::{Condition, KeyClass, Store, StoreError, StoreKey};
use voting_core::time::Timestamp;

use crate::problem::Problem;
use crate::store::{Pager, from_json, to_json};

pub const TAG: &str = "retention";
pub const COPIES_PATH: &str = "copies";
pub const ELECTION_PREFIX: &str = "election:";
pub const PERIOD_PATH: &str = "period";
pub(super) const PURGE_PATH: &str = "purge";

/// Where an election's personal data stands. It is one value, so that a hold and an erasure cannot both begin.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Stage {
    #[default]
    Kept,
    Held(ErasureHold),
    /// With what was counted so far.
    Erasing(ErasureReport),
    Erased(ErasureReport),
}

/// The retention period.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Period {
    pub(super) days: u32,
    pub(super) set_at: Timestamp,
}

/// Whether a path under [`TAG`] belongs in a backup.
pub fn is_record(path: &str) -> bool {
    path == COPIES_PATH || path == PERIOD_PATH || election_of(path).is_some()
}

pub async fn stage(store: &dyn Store, election: ElectionId) -> Result<Stage, StoreError> {
    Ok(read(store, &path_of(election)).await?.0.unwrap_or_default())
}

/// Returns the stages of all elections that have a record.
pub(super) async fn stages(store: &dyn Store) -> Result<BTreeMap<ElectionId, Stage>, StoreError> {
    let (mut stages, mut pager) = (BTreeMap::new(), Pager::new(store, TAG, ELECTION_PREFIX));
    while let Some(page) = pager.page().await? {
        for (key, found) in page {
            let stage = from_json(&found.value)?;
            stages.extend(election_of(key.path()).map(|election| (election, stage)));
        }
    }
    Ok(stages)
}

/// Replaces an election's stage with what `next` makes of it, atomically. Returns the new stage.
pub(super) async fn advance(
    store: &dyn Store,
    election: ElectionId,
    next: impl Fn(Stage) -> Result<Stage, Problem>,
) -> Result<Stage, Problem> {
    let path = path_of(election);
    loop {
        let (before, condition) = read(store, &path).await?;
        let stage = next(before.unwrap_or_default())?;
        match store.put(key(&path)?, to_json(&stage)?, condition, None).await {
            Err(StoreError::Conflict { .. }) => {} // decide again, by what the other writer left
            written => return Ok(written.map(|()| stage)?),
        }
    }
}

/// Returns a value, and the condition under which it is still that value.
pub(super) async fn read<T: DeserializeOwned>(store: &dyn Store, path: &str) -> Result<(Option<T>, Condition), StoreError> {
    match store.get(&key(path)?).await? {
        Some(found) => Ok((Some(from_json(&found.value)?), Condition::Version(found.version))),
        None => Ok((None, Condition::Absent)),
    }
}

pub(super) fn key(path: &str) -> Result<StoreKey, StoreError> {
    StoreKey::new(TAG, KeyClass::Account, path)
}

fn path_of(election: ElectionId) -> String {
    format!("{ELECTION_PREFIX}{election}")
}

fn election_of(path: &str) -> Option<ElectionId> {
    path.strip_prefix(ELECTION_PREFIX)?.parse().ok()
}
