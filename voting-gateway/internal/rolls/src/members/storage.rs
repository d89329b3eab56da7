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
/// Parts that are deleted at a time. Listing them reads them.
const SWEEP_LEN: usize = 8;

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
        members.extend(from_json::<Vec<Member>>(&found.value)?);
        jobs::pulse();
    }
    Ok(Some(MemberList { members, groups: summary.groups.clone() }))
}

/// The right to change the list, until somebody else takes it. Every write then fails with [`StoreError::Conflict`].
pub(super) struct Writer<'a> {
    store: &'a dyn Store,
    fence: u64,
    /// The current version. Nobody else can change it.
    pub(super) current: Option<String>,
}

impl<'a> Writer<'a> {
    pub(super) async fn begin(store: &'a dyn Store) -> Result<Self, StoreError> {
        let fence = store.get(&key(WRITER_PATH)?).await?.map_or(0, |found| found.version);
        let mut writer = Self { store, fence, current: None };
        writer.write(Vec::new()).await?;
        writer.current = version(store).await?;
        Ok(writer)
    }

    /// Makes `list` the current version, and returns that.
    pub(super) async fn replace(mut self, list: &MemberList, imported_at: Timestamp) -> Result<String, StoreError> {
        let version = HEXLOWER.encode(&random_bytes::<8>().map_err(|error| StoreError::Unavailable(error.to_string()))?);
        let (total, mut parts, mut part) = (list.members.len() as u64, 0, Vec::new());
        for (done, member) in (1..).zip(&list.members) {
            part.push(if part.is_empty() { b'[' } else { b',' });
            part.extend(to_json(member)?);
            if part.len() >= PART_BYTES || done == total {
                part.push(b']');
                self.write(vec![put(part_key(&version, parts)?, std::mem::take(&mut part))]).await?;
                parts += 1;
                jobs::report(done, total);
            }
        }
        let summary = Summary { version, imported_at, members: total, parts, groups: list.groups.clone() };
        self.write(vec![put(key(SUMMARY_PATH)?, to_json(&summary)?)]).await?;
        self.current = Some(summary.version.clone());
        // The import has succeeded whatever happens now, and the next writer sweeps again.
        if let Err(error) = ignore_overtaken(self.sweep().await) {
            tracing::warn!(%error, "the previous member list stays in the store until the next import");
        }
        Ok(summary.version)
    }

    /// Deletes the list.
    pub(super) async fn delete(mut self) -> Result<(), StoreError> {
        self.write(vec![Op::Delete { key: key(SUMMARY_PATH)?, condition: Condition::Any }]).await?;
        self.current = None;
        self.sweep().await
    }

    async fn sweep(&mut self) -> Result<(), StoreError> {
        let mut after = None::<String>;
        loop {
            let listed = self.store.list(TAG, KeyClass::Account, PART_PREFIX, after.as_deref(), SWEEP_LEN).await?;
            let Some((last, _)) = listed.last() else { return Ok(()) };
            let current_of =
                |key: &StoreKey| self.current.as_deref().filter(|current| version_of_part(key.path()) == Some(*current));
            // `~` sorts after every digit, which skips the rest of the current version.
            after = Some(current_of(last).map_or_else(|| last.path().to_owned(), |current| format!("{PART_PREFIX}{current}:~")));
            let stale = listed.into_iter().map(|(key, _)| key).filter(|key| current_of(key).is_none());
            let deletions: Vec<_> = stale.map(|key| Op::Delete { key, condition: Condition::Any }).collect();
            if !deletions.is_empty() {
                self.write(deletions).await?;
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
