//! Stores a roll's pending change: the voters to write, and the signed act that must become final first.
//!
//! A roll has at most one. The voters are stored first, in unreferenced parts. One conditional write then makes the change
//! pending.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde::{Deserialize, Serialize};
use voting_core::codec::Canonical as _;
use voting_core::entry::Entry;
use voting_core::ids::ElectionId;
use voting_core::seams::{Condition, KeyClass, Op, Store, StoreError, StoreKey};
use voting_gateway_base::jobs;
use voting_gateway_base::secrets::random_bytes;
use voting_gateway_base::store::{RecordKind, Stored, from_json, to_json};

use super::{Change, changes_tag};

/// Voters per part. Even with the longest texts, they fit the store's value limit.
const VOTERS_PER_PART: usize = 300;
/// Parts that are deleted at a time. Each batch waits for the disk, but a large one would hold up other requests.
const PARTS_PER_DELETION: usize = 10;
/// The prefix of a part's path.
const PART_PREFIX: &str = "part:";

/// A change that is pending.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct PendingChange {
    /// Base64 of the canonical bytes of the act.
    act: String,
    /// The random name in its parts' paths.
    name: String,
    parts: usize,
}

/// A roll's pending change, if any, and the store condition for replacing it.
pub(super) struct Slot {
    pub(super) pending: Option<PendingChange>,
    pub(super) condition: Condition,
}

impl PendingChange {
    pub(super) fn act(&self) -> Result<Entry, StoreError> {
        let bytes = STANDARD.decode(&self.act).map_err(|error| StoreError::Damaged(error.to_string()))?;
        Entry::from_canonical(&bytes).map_err(|error| StoreError::Damaged(error.to_string()))
    }

    fn keys(&self, election: ElectionId) -> impl Iterator<Item = Result<StoreKey, StoreError>> {
        (0..self.parts).map(move |part| key(election, &format!("{PART_PREFIX}{}:{part}", self.name)))
    }
}

fn key(election: ElectionId, path: &str) -> Result<StoreKey, StoreError> {
    RecordKind::RollChange.key(&[&election, &path])
}

pub(super) async fn read(store: &dyn Store, election: ElectionId) -> Result<Slot, StoreError> {
    Ok(match store.get(&key(election, "pending")?).await? {
        Some(found) => Slot { pending: from_json(&found.value)?, condition: Condition::Version(found.version) },
        None => Slot { pending: None, condition: Condition::Absent },
    })
}

/// Stores a change as pending. Returns `None` if another change took the slot first.
pub(super) async fn begin(
    store: &dyn Store,
    election: ElectionId,
    free: Condition,
    act: &Entry,
    changes: &[Change],
) -> Result<Option<Slot>, StoreError> {
    let name = random_bytes::<8>().map_err(|error| StoreError::Unavailable(error.to_string()))?;
    let parts = changes.len().div_ceil(VOTERS_PER_PART);
    let pending =
        PendingChange { act: STANDARD.encode(act.to_canonical()), name: format!("{:016x}", u64::from_le_bytes(name)), parts };
    for (key, some) in pending.keys(election).zip(changes.chunks(VOTERS_PER_PART)) {
        store.put(key?, to_json(&some)?, Condition::Absent, None).await?;
        jobs::pulse();
    }
    let taken = match free {
        Condition::Version(version) => Condition::Version(version + 1),
        _ => Condition::Version(1),
    };
    if !Stored::at(store, key(election, "pending")?).write_if(free, &pending).await? {
        delete_parts(store, election, &pending).await?;
        return Ok(None);
    }
    Ok(Some(Slot { pending: Some(pending), condition: taken }))
}

/// Reads a pending change's voters. Returns `None` if another gateway has written them and is cleaning up.
pub(super) async fn changes(
    store: &dyn Store,
    election: ElectionId,
    pending: &PendingChange,
) -> Result<Option<Vec<Change>>, StoreError> {
    let mut changes = Vec::new();
    for key in pending.keys(election) {
        let Some(found) = store.get(&key?).await? else { return Ok(None) };
        changes.extend(from_json::<Vec<Change>>(&found.value)?);
    }
    Ok(Some(changes))
}

/// Removes a pending change that was applied or discarded. Idempotent.
pub(super) async fn end(store: &dyn Store, election: ElectionId, slot: &Slot) -> Result<(), StoreError> {
    if let Some(pending) = &slot.pending {
        delete_parts(store, election, pending).await?;
    }
    Stored::at(store, key(election, "pending")?).write_if(slot.condition, &None::<PendingChange>).await.map(drop)
}

async fn delete_parts(store: &dyn Store, election: ElectionId, pending: &PendingChange) -> Result<(), StoreError> {
    for keys in pending.keys(election).collect::<Result<Vec<_>, _>>()?.chunks(PARTS_PER_DELETION) {
        store.batch(keys.iter().cloned().map(|key| Op::Delete { key, condition: Condition::Any }).collect()).await?;
        jobs::pulse();
    }
    Ok(())
}

/// Removes orphaned parts that crashed gateways left behind. Call it only once the roll is fixed.
pub(super) async fn sweep(store: &dyn Store, election: ElectionId) -> Result<(), StoreError> {
    let tag = changes_tag(election);
    loop {
        let left = store.list(&tag, KeyClass::Account, PART_PREFIX, None, PARTS_PER_DELETION).await?;
        if left.is_empty() {
            return Ok(());
        }
        store.batch(left.into_iter().map(|(key, _)| Op::Delete { key, condition: Condition::Any }).collect()).await?;
    }
}
