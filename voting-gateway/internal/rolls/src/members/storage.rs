//! Stores the member list, and replaces it atomically.
//!
//! | path under the tag `member-list` | value | in a backup |
//! |---|---|---|
//! | `part:V:N` | some members of version V; never changed | yes |
//! | `summary` | the current version, and its groups | yes |
//! | `writer` | nothing; its version is a fence | no |
//!
//! An import writes the parts of a new version, then the summary, and then deletes all other parts. Readers follow the summary,
//! so they see the old list or the new one.
//!
//! A writer begins by raising the fence, and each of its batches requires that nobody has raised it since. So only the latest
//! writer can write: it may delete what an interrupted one left behind, and an overtaken one fails without doing harm.

use std::sync::Arc;

use data_encoding::HEXLOWER;
use serde::{Deserialize, Serialize};
use voting_core::Timestamp;
use voting_core::seams::{Condition, KeyClass, Op, Store, StoreError, StoreKey};
use voting_gateway_base::jobs;
use voting_gateway_base::secrets::random_bytes;
use voting_gateway_base::store::{RecordKind, declared_key, from_json, to_json, was_written};

use super::groups::Groups;
use super::list::{Member, MemberList};

/// All keys have one tag, so that a batch can check the fence.
pub const TAG: &str = RecordKind::MemberPart.tag();
pub const PART_PREFIX: &str = RecordKind::MemberPart.prefix();
/// It sorts after the parts, so that a restore writes it last.
pub const SUMMARY_PATH: &str = RecordKind::MemberSummary.prefix();
const WRITER_PATH: &str = RecordKind::MemberWriter.prefix();

/// A part ends with the first member beyond this size. It keeps Redis busy for about a millisecond.
const PART_BYTES: usize = 256 * 1024;
/// The most parts of a replaced version that are deleted by their keys, in one batch. The sweep finds any others.
const MAX_KNOWN_PARTS: usize = 512;

/// The current version of the list, without its members.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Summary {
    pub(super) version: String,
    pub(super) imported_at: Timestamp,
    pub(super) members: u64,
    parts: usize,
    pub(super) groups: Groups,
}

/// Returns the version that a path is a part of.
pub fn version_of_part(path: &str) -> Option<&str> {
    Some(path.strip_prefix(PART_PREFIX)?.split_once(':')?.0)
}

/// Returns the current version, if there is a list.
pub async fn version(store: &dyn Store) -> Result<Option<String>, StoreError> {
    Ok(summary(store).await?.map(|summary| summary.version))
}

/// Deletes the parts that do not belong to the current version.
pub async fn tidy(store: &dyn Store) -> Result<(), StoreError> {
    let swept = async { Writer::begin(store).await?.sweep().await };
    ignore_overtaken(swept.await)
}

pub(super) async fn summary(store: &dyn Store) -> Result<Option<Summary>, StoreError> {
    store.get(&key(SUMMARY_PATH)?).await?.map(|found| from_json(&found.value)).transpose()
}

/// Reads a version of the list. Returns `None` if a part is missing, as it is once the version has been replaced.
pub(super) async fn read(store: &dyn Store, summary: &Summary) -> Result<Option<MemberList>, StoreError> {
    let mut members = Vec::new();
    for part in 0..summary.parts {
        let Some(found) = store.get(&part_key(&summary.version, part)?).await? else { return Ok(None) };
        members.extend(from_json::<Vec<Member>>(&found.value)?.into_iter().map(Arc::new));
        jobs::pulse();
    }
    Ok(Some(MemberList { members, groups: summary.groups.clone() }))
}

/// The right to change the list, until somebody else takes it. Every write then fails with [`StoreError::Conflict`].
pub(super) struct Writer<'a> {
    store: &'a dyn Store,
    fence: u64,
    /// The current version. Nobody else can change it.
    current: Option<Summary>,
}

impl<'a> Writer<'a> {
    pub(super) async fn begin(store: &'a dyn Store) -> Result<Self, StoreError> {
        let fence = store.get(&key(WRITER_PATH)?).await?.map_or(0, |found| found.version);
        let mut writer = Self { store, fence, current: None };
        writer.write(Vec::new()).await?;
        writer.current = summary(store).await?;
        Ok(writer)
    }

    pub(super) fn version(&self) -> Option<&str> {
        self.current.as_ref().map(|summary| summary.version.as_str())
    }

    pub(super) fn imported_at(&self) -> Option<Timestamp> {
        self.current.as_ref().map(|summary| summary.imported_at)
    }

    /// Makes `list` the current version, and returns that.
    pub(super) async fn replace(mut self, list: &MemberList, imported_at: Timestamp) -> Result<String, StoreError> {
        let version = HEXLOWER.encode(&random_bytes::<8>().map_err(|error| StoreError::Unavailable(error.to_string()))?);
        let (total, mut parts, mut part) = (list.members.len() as u64, 0, Vec::new());
        for (done, member) in (1..).zip(list.iter()) {
            part.push(if part.is_empty() { b'[' } else { b',' });
            part.extend(to_json(member)?);
            if part.len() >= PART_BYTES || done == total {
                part.push(b']');
                self.write(vec![put(part_key(&version, parts)?, std::mem::take(&mut part))]).await?;
                parts += 1;
                jobs::report(done, total);
            }
        }
        let summary = Summary { version: version.clone(), imported_at, members: total, parts, groups: list.groups.clone() };
        self.write(vec![put(key(SUMMARY_PATH)?, to_json(&summary)?)]).await?;
        let replaced = self.current.replace(summary);
        // The import has succeeded whatever happens now, and the next writer sweeps again.
        if let Err(error) = ignore_overtaken(self.discard(replaced).await) {
            tracing::warn!(%error, "the previous member list stays in the store until the next import");
        }
        Ok(version)
    }

    /// Deletes the list.
    pub(super) async fn delete(mut self) -> Result<(), StoreError> {
        self.write(vec![Op::Delete { key: key(SUMMARY_PATH)?, condition: Condition::Any }]).await?;
        let deleted = self.current.take();
        self.discard(deleted).await
    }

    /// Deletes the parts of a version that is no longer the current one, without reading them. Then it sweeps.
    async fn discard(&mut self, former: Option<Summary>) -> Result<(), StoreError> {
        if let Some(former) = former {
            let mut deletions = Vec::new();
            for part in 0..former.parts.min(MAX_KNOWN_PARTS) {
                deletions.push(Op::Delete { key: part_key(&former.version, part)?, condition: Condition::Any });
            }
            self.write(deletions).await?;
        }
        self.sweep().await
    }

    /// Deletes what an interrupted writer has left behind. Listing a part reads it, and there is rarely any, so it lists one at a time.
    async fn sweep(&mut self) -> Result<(), StoreError> {
        let mut after = None::<String>;
        loop {
            let mut listed = self.store.list(TAG, KeyClass::Account, PART_PREFIX, after.as_deref(), 1).await?;
            let Some((key, _)) = listed.pop() else { return Ok(()) };
            if let Some(current) = self.version()
                && version_of_part(key.path()) == Some(current)
            {
                // `~` sorts after every digit, which skips the rest of the current version.
                after = Some(format!("{PART_PREFIX}{current}:~"));
            } else {
                after = Some(key.path().to_owned());
                self.write(vec![Op::Delete { key, condition: Condition::Any }]).await?;
            }
            jobs::pulse();
        }
    }

    async fn write(&mut self, mut ops: Vec<Op>) -> Result<(), StoreError> {
        let condition = if self.fence == 0 { Condition::Absent } else { Condition::Version(self.fence) };
        ops.push(Op::Put { key: key(WRITER_PATH)?, value: Vec::new(), condition, expires_in: None });
        self.store.batch(ops).await?;
        self.fence += 1;
        Ok(())
    }
}

/// A later writer sweeps for an overtaken one.
fn ignore_overtaken(swept: Result<(), StoreError>) -> Result<(), StoreError> {
    was_written(swept).map(drop)
}

const fn put(key: StoreKey, value: Vec<u8>) -> Op {
    Op::Put { key, value, condition: Condition::Any, expires_in: None }
}

fn key(path: &str) -> Result<StoreKey, StoreError> {
    declared_key(TAG, path)
}

fn part_key(version: &str, part: usize) -> Result<StoreKey, StoreError> {
    key(&format!("{PART_PREFIX}{version}:{part:05}"))
}

#[cfg(test)]
mod tests {
    use voting_cluster::store::MemoryStore;
    use voting_core::seams::ManualClock;
    use voting_gateway_base::store::faulty::FaultyStore;

    use super::*;

    /// Returns a list in which each member fills a part.
    fn list_of(parts: usize) -> MemberList {
        let member = |number: usize| {
            let stored = serde_json::json!({"label": number.to_string(), "details": {"name": "x".repeat(PART_BYTES)}});
            Arc::new(serde_json::from_value::<Member>(stored).unwrap())
        };
        MemberList { members: (0..parts).map(member).collect(), groups: Groups::default() }
    }

    #[tokio::test]
    async fn a_replaced_list_is_deleted_without_being_read() {
        for parts in [2, 20] {
            let store = FaultyStore::new(Arc::new(MemoryStore::new(Arc::new(ManualClock::default()))));
            let list = list_of(parts);
            let replace = async || Writer::begin(store.as_ref()).await?.replace(&list, Timestamp::default()).await;
            replace().await.unwrap();
            let before = store.listed();
            let version = replace().await.unwrap();
            assert_eq!(store.listed() - before, 1, "the sweep only meets the first of {parts} new parts");

            let left = store.list(TAG, KeyClass::Account, PART_PREFIX, None, 100).await.unwrap();
            let versions: Vec<_> = left.iter().map(|(key, _)| version_of_part(key.path())).collect();
            assert_eq!(versions, vec![Some(version.as_str()); parts]);
        }
    }
}
