//! Signs that the store has changed in a way that matters to backups. Reading them takes no pass over a roll.

use std::collections::BTreeMap;

use voting_core::ids::ElectionId;
use voting_core::seams::{KeyClass, Store, StoreError};
use voting_core::time::Timestamp;
use voting_gateway_backup::expected::{Expected, finished_restore};
use voting_gateway_base::store::RecordKind;
use voting_gateway_rolls::roll;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Marks {
    /// For each running election, the versions of the records that change with its voters and their links.
    pub(super) rolls: BTreeMap<ElectionId, Vec<Option<u64>>>,
    pub(super) has_secrets: bool,
    pub(super) restored_at: Option<Timestamp>,
}

impl Marks {
    pub(super) async fn read(store: &dyn Store, expected: &Expected, now: Timestamp) -> Result<Self, StoreError> {
        let mut rolls = BTreeMap::new();
        for election in expected.running() {
            let mut versions = roll::stamp(store, election).await?;
            for kind in [RecordKind::Appointments, RecordKind::KeysRevision] {
                let key = kind.key(&[&election])?;
                versions.push(store.get(&key).await?.map(|found| found.version));
            }
            rolls.insert(election, versions);
        }
        let secrets = store.list(RecordKind::ElectionSecret.tag(), KeyClass::Account, "", None, 1).await?;
        Ok(Self { rolls, has_secrets: !secrets.is_empty(), restored_at: finished_restore(store, now).await? })
    }
}
