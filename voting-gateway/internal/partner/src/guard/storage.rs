//! A partner's records in the store. The continuous copy has all of them.

use std::sync::Arc;

use serde::Serialize;
use serde::de::DeserializeOwned;
use voting_api::codes::Code;
use voting_core::ids::ElectionId;
use voting_core::seams::{Condition, Op, Store, StoreError, StoreKey};
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::{Pager, RecordKind, Stored, delete_all, delete_where, from_json, to_json};

use super::record::{Guarded, HomeRecord};

pub(crate) const TAG: &str = RecordKind::GuardedData.tag();
/// Whatever else belongs to an election: `data:ELECTION:NAME`.
const DATA_PREFIX: &str = RecordKind::GuardedData.prefix();
/// The size of the parts of a large value.
const PART_BYTES: usize = 256 * 1024;
/// Parts that are written or read at a time.
const PARTS_AT_ONCE: usize = 16;

/// Returns the path of something that belongs to an election, or the beginning of several such paths.
pub(crate) fn data_path(election: ElectionId, name: &str) -> String {
    format!("{DATA_PREFIX}{election}:{name}")
}

pub(crate) fn data_key(election: ElectionId, name: &str) -> Result<StoreKey, StoreError> {
    RecordKind::GuardedData.key(&[&election, &name])
}

fn home_key(id: &str) -> Result<StoreKey, Problem> {
    RecordKind::GuardedHome.key(&[&id]).map_err(|_| Code::UnknownPairing.into())
}

fn election_key(id: ElectionId) -> Result<StoreKey, StoreError> {
    RecordKind::GuardedElection.key(&[&id])
}

#[derive(Clone)]
pub(crate) struct Storage(pub(crate) Arc<dyn Store>);

impl Storage {
    pub(super) async fn restored_at(&self) -> Result<Option<Timestamp>, StoreError> {
        Stored::at(self.0.as_ref(), RecordKind::GuardRestore.key(&[])?).get().await
    }

    pub(crate) async fn homes(&self) -> Result<Vec<HomeRecord>, StoreError> {
        RecordKind::GuardedHome.list(self.0.as_ref(), &[], |_| true).await
    }

    pub(crate) async fn home(&self, id: &str) -> Result<HomeRecord, Problem> {
        Ok(from_json(&self.0.get(&home_key(id)?).await?.ok_or(Code::UnknownPairing)?.value)?)
    }

    pub(crate) async fn insert_home(&self, home: &HomeRecord) -> Result<(), Problem> {
        Ok(self.0.put(home_key(&home.id)?, to_json(home)?, Condition::Absent, None).await?)
    }

    /// After a conflict, `change` runs again. Returns the record as it is stored.
    pub(crate) async fn change_home(
        &self,
        id: &str,
        change: impl FnMut(&mut HomeRecord) -> Result<(), Problem> + Send,
    ) -> Result<HomeRecord, Problem> {
        self.change_record(home_key(id)?, || Code::UnknownPairing.into(), change).await
    }

    /// Deletes a home with all its elections.
    pub(crate) async fn remove_home(&self, id: &str) -> Result<(), Problem> {
        for election in self.elections(|election| election.home == id).await? {
            self.remove_election(election.id).await?;
        }
        Ok(self.0.delete(home_key(id)?, Condition::Any).await?)
    }

    pub(crate) async fn elections(&self, is_wanted: impl Fn(&Guarded) -> bool + Send) -> Result<Vec<Guarded>, StoreError> {
        RecordKind::GuardedElection.list(self.0.as_ref(), &[], is_wanted).await
    }

    pub(crate) async fn find(&self, id: ElectionId) -> Result<Option<Guarded>, StoreError> {
        Stored::at(self.0.as_ref(), election_key(id)?).get().await
    }

    pub(crate) async fn election(&self, id: ElectionId) -> Result<Guarded, Problem> {
        self.find(id).await?.ok_or_else(|| Problem::no_election(id))
    }

    pub(super) async fn insert_election(&self, election: &Guarded) -> Result<(), StoreError> {
        self.0.put(election_key(election.id)?, to_json(election)?, Condition::Absent, None).await
    }

    /// After a conflict, `change` runs again. Returns the record as it is stored.
    pub(crate) async fn change(&self, id: ElectionId, mut change: impl FnMut(&mut Guarded) + Send) -> Result<Guarded, Problem> {
        let apply = move |record: &mut Guarded| {
            change(record);
            Ok(())
        };
        self.try_change(id, apply).await
    }

    /// Like [`Self::change`], for a change that may be refused.
    pub(crate) async fn try_change(
        &self,
        id: ElectionId,
        change: impl FnMut(&mut Guarded) -> Result<(), Problem> + Send,
    ) -> Result<Guarded, Problem> {
        self.change_record(election_key(id)?, || Problem::no_election(id), change).await
    }

    pub(super) async fn remove_election(&self, id: ElectionId) -> Result<(), StoreError> {
        self.delete_data(id, "").await?;
        self.0.delete(election_key(id)?, Condition::Any).await
    }

    /// Stores bytes as the parts of `name`, from the part `first` on. Returns the number of the next part.
    pub(crate) async fn put_parts(&self, id: ElectionId, name: &str, first: u32, bytes: &[u8]) -> Result<u32, StoreError> {
        let mut next = first;
        for some in bytes.chunks(PART_BYTES * PARTS_AT_ONCE) {
            let mut ops = Vec::new();
            for part in some.chunks(PART_BYTES) {
                let key = data_key(id, &format!("{name}:{next:010}"))?;
                ops.push(Op::Put { key, value: part.to_vec(), condition: Condition::Any, expires_in: None });
                next += 1;
            }
            self.0.batch(ops).await?;
        }
        Ok(next)
    }

    pub(crate) async fn part(&self, id: ElectionId, name: &str, number: u32) -> Result<Vec<u8>, StoreError> {
        let found = self.0.get(&data_key(id, &format!("{name}:{number:010}"))?).await?;
        found.map(|found| found.value).ok_or_else(|| StoreError::Damaged(format!("part {number} of {name} of {id} is missing")))
    }

    /// Joins the parts of `name`: the first `parts`, or else all.
    pub(crate) async fn parts(&self, id: ElectionId, name: &str, parts: Option<u32>) -> Result<Vec<u8>, StoreError> {
        let mut pager = Pager::new(self.0.as_ref(), TAG, data_path(id, &format!("{name}:"))).with_page_len(PARTS_AT_ONCE);
        let (mut bytes, mut left) = (Vec::new(), parts.unwrap_or(u32::MAX) as usize);
        while left > 0
            && let Some(page) = pager.page().await?
        {
            page.iter().take(left).for_each(|(_, found)| bytes.extend_from_slice(&found.value));
            left = left.saturating_sub(page.len());
        }
        Ok(bytes)
    }

    pub(super) async fn has_data(&self, id: ElectionId, prefix: &str) -> Result<bool, StoreError> {
        Ok(Pager::new(self.0.as_ref(), TAG, data_path(id, prefix)).with_page_len(1).page().await?.is_some())
    }

    /// Deletes an election's data whose names begin with `prefix`.
    pub(crate) async fn delete_data(&self, id: ElectionId, prefix: &str) -> Result<(), StoreError> {
        delete_all(self.0.as_ref(), TAG, &data_path(id, prefix)).await.map(drop)
    }

    /// Like [`Self::delete_data`], but keeps the parts of the names in `kept`.
    pub(crate) async fn delete_data_except(&self, id: ElectionId, prefix: &str, kept: &[String]) -> Result<(), StoreError> {
        let kept: Vec<_> = kept.iter().map(|name| data_path(id, &format!("{name}:"))).collect();
        let is_outdated = |key: &StoreKey, _: &[u8]| !kept.iter().any(|kept| key.path().starts_with(kept));
        delete_where(self.0.as_ref(), TAG, &data_path(id, prefix), is_outdated).await.map(drop)
    }

    async fn change_record<T: Clone + Serialize + DeserializeOwned>(
        &self,
        key: StoreKey,
        unknown: impl Fn() -> Problem + Send,
        mut change: impl FnMut(&mut T) -> Result<(), Problem> + Send,
    ) -> Result<T, Problem> {
        let apply = move |stored: &mut Option<T>| {
            let record = stored.as_mut().ok_or_else(&unknown)?;
            change(record)?;
            Ok(record.clone())
        };
        Stored::at(self.0.as_ref(), key).update(apply).await
    }
}
