//! Keeps files in the store, in parts, because a value is limited to 1 MiB.
//!
//! | path under the tag `files:D`, where D is the first digit of the hash H | value |
//! |---|---|
//! | `file:H` | the [`Record`] |
//! | `part:H:N` | the bytes of part N |
//!
//! An upload writes the record, then the parts, and then marks the record as complete, so an interrupted one leaves nothing that
//! a sweep cannot find. A file is deleted in one batch, which requires that nobody has touched its record since it was read.

use std::collections::BTreeSet;
use std::io;
use std::sync::Arc;

use futures_util::{Stream, StreamExt as _, stream};
use serde::{Deserialize, Serialize};
use voting_api::FileKind;
use voting_core::Timestamp;
use voting_core::ids::{Digest, ElectionId};
use voting_core::seams::{Condition, Op, Store, StoreError, StoreKey};
use voting_gateway_base::store::{RecordKind, Stored, from_json, was_written};

/// A part keeps Redis busy for about a millisecond. Stored files depend on this number.
const PART_BYTES: usize = 256 * 1024;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Record {
    pub(super) kind: FileKind,
    pub(super) bytes: u32,
    /// Whether all parts have been written.
    pub(super) is_complete: bool,
    /// The latest upload.
    pub(super) uploaded_at: Timestamp,
    /// Every election whose draft or agenda has ever named it.
    pub(super) elections: BTreeSet<ElectionId>,
}

impl Record {
    fn parts(&self) -> usize {
        (self.bytes as usize).div_ceil(PART_BYTES)
    }
}

/// A record as it was read.
pub(super) struct Listed {
    pub(super) hash: Digest,
    pub(super) record: Record,
    version: u64,
}

/// Returns the record of a complete file.
pub(super) async fn find(store: &dyn Store, hash: Digest) -> Result<Option<Record>, StoreError> {
    let record = store.get(&record_key(hash)?).await?.map(|found| from_json::<Record>(&found.value)).transpose()?;
    Ok(record.filter(|record| record.is_complete))
}

pub(super) async fn list(store: &dyn Store) -> Result<Vec<Listed>, StoreError> {
    let mut all = Vec::new();
    for mut pager in RecordKind::File.pagers(store, &[]) {
        while let Some(page) = pager.page().await? {
            for (key, found) in page {
                let hash = key
                    .path()
                    .trim_start_matches(RecordKind::File.prefix())
                    .parse()
                    .map_err(|_| StoreError::Damaged(key.to_string()))?;
                all.push(Listed { hash, record: from_json(&found.value)?, version: found.version });
            }
        }
    }
    Ok(all)
}

/// Replaces a record with what `change` makes of it, and returns that. If `change` returns `None`, nothing is written.
pub(super) async fn update(
    store: &dyn Store,
    hash: Digest,
    change: impl Fn(Option<Record>) -> Option<Record>,
) -> Result<Option<Record>, StoreError> {
    let apply = |stored: &mut Option<Record>| {
        let after = change(stored.clone());
        if after.is_some() {
            stored.clone_from(&after);
        }
        Ok(after)
    };
    Stored::at(store, record_key(hash)?).update(apply).await
}

/// Stores a file. If it is there already, its parts are written again, which repairs a damaged one.
pub(super) async fn write(
    store: &dyn Store,
    hash: Digest,
    kind: FileKind,
    contents: &[u8],
    now: Timestamp,
) -> Result<(), StoreError> {
    let new = Record { kind, bytes: contents.len() as u32, is_complete: false, uploaded_at: now, elections: BTreeSet::new() };
    update(store, hash, |before| Some(Record { uploaded_at: now, ..before.unwrap_or_else(|| new.clone()) })).await?;
    for (number, part) in contents.chunks(PART_BYTES).enumerate() {
        store.put(part_key(hash, number)?, part.to_vec(), Condition::Any, None).await?;
    }
    update(store, hash, |before| Some(Record { is_complete: true, ..before? })).await.map(drop)
}

/// Reads a file part by part, so that a slow download holds little memory.
pub(super) fn read(store: Arc<dyn Store>, hash: Digest, record: &Record) -> impl Stream<Item = io::Result<Vec<u8>>> + Send + use<> {
    stream::iter(0..record.parts()).then(move |number| {
        let store = Arc::clone(&store);
        async move {
            let key = part_key(hash, number).map_err(io::Error::other)?;
            let part = store.get(&key).await.map_err(io::Error::other)?;
            part.map(|part| part.value).ok_or_else(|| io::Error::other(format!("{key} is missing")))
        }
    })
}

/// Deletes a file, unless its record has changed since it was listed. Returns whether it did.
pub(super) async fn delete(store: &dyn Store, Listed { hash, record, version }: &Listed) -> Result<bool, StoreError> {
    let mut ops = vec![Op::Delete { key: record_key(*hash)?, condition: Condition::Version(*version) }];
    for number in 0..record.parts() {
        ops.push(Op::Delete { key: part_key(*hash, number)?, condition: Condition::Any });
    }
    was_written(store.batch(ops).await)
}

fn record_key(hash: Digest) -> Result<StoreKey, StoreError> {
    RecordKind::File.key(&[&hash])
}

fn part_key(hash: Digest, number: usize) -> Result<StoreKey, StoreError> {
    RecordKind::FilePart.key(&[&hash, &format!("{number:03}")])
}
