//! The records of holds, erasures and the retention period. None of them names a voter.

use std::collections::BTreeMap;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use voting_api::{ErasureHold, ErasureReport};
use voting_core::ids::ElectionId;
use voting_core::seams::{Condition, Store, StoreError};
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::{Pager, RecordKind, Stored, from_json};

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

pub async fn stage(store: &dyn Store, election: ElectionId) -> Result<Stage, StoreError> {
    Ok(stage_of(store, election)?.get().await?.unwrap_or_default())
}

/// Returns the stages of all elections that have a record.
pub(super) async fn stages(store: &dyn Store) -> Result<BTreeMap<ElectionId, Stage>, StoreError> {
    let kind = RecordKind::ErasureStage;
    let mut stages = BTreeMap::new();
    let mut pager = Pager::new(store, kind.tag(), kind.prefix());
    while let Some(page) = pager.page().await? {
        for (key, found) in page {
            let stage = from_json(&found.value)?;
            stages.extend(kind.election_in(key.tag(), key.path()).map(|election| (election, stage)));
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
    let advance = move |stored: &mut Option<Stage>| {
        let stage = next(stored.take().unwrap_or_default())?;
        *stored = Some(stage.clone());
        Ok(stage)
    };
    stage_of(store, election)?.update(advance).await
}

/// Returns the only record of a kind, and the condition under which it is still that value.
pub(super) async fn read<T: Serialize + DeserializeOwned>(
    store: &dyn Store,
    kind: RecordKind,
) -> Result<(Option<T>, Condition), StoreError> {
    Stored::at(store, kind.key(&[])?).read().await
}

fn stage_of(store: &dyn Store, election: ElectionId) -> Result<Stored<'_, Stage>, StoreError> {
    Ok(Stored::at(store, RecordKind::ErasureStage.key(&[&election])?))
}
