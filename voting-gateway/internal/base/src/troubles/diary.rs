//! Remembers who was told of which trouble, so that neither a restart nor another gateway repeats the mail.

use std::collections::BTreeMap;
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use voting_cluster::private;
use voting_core::seams::{Condition, Op, Store, StoreError, StoreKey};
use voting_core::time::Timestamp;

use super::service::Trouble;
use crate::store::{RecordKind, from_json, to_json};

const FILE: &str = "troubles.json";
/// The file is padded to this length, which is enough for every trouble and 35 administrators.
const FILE_BYTES: usize = 24 * 1024;
/// Released gateways discard a record that names any other trouble, and would repeat its mails during an upgrade.
const FIRST_TROUBLES: [Trouble; 7] =
    [Trouble::Copy, Trouble::Disk, Trouble::Clock, Trouble::Certificate, Trouble::Webhook, Trouble::Partner, Trouble::Guarding];
/// The record in the store for those troubles.
const FIRST_RECORD: &str = "told";
/// The record for all others.
const LATER_RECORD: &str = "told-later";

/// When each account was last told of each trouble. Its id is followed by the causes that it knows of, with a space before each.
pub(super) type Entries = BTreeMap<Trouble, BTreeMap<String, Timestamp>>;

/// Where the entries are kept. They are no part of a backup, because they concern this machine.
pub enum Diary {
    /// A file in the data folder. It takes its room in advance and is overwritten in place, which works on a full disk.
    File(PathBuf),
    /// The store that the gateways of a network share.
    Store(Arc<dyn Store>),
}

impl Diary {
    pub fn new(data: Option<&Path>, store: Arc<dyn Store>) -> Self {
        data.map_or(Self::Store(store), |data| Self::File(data.join(FILE)))
    }

    /// Returns the entries. Losing them costs only a repeated mail, so there are none if they cannot be read.
    pub async fn read(&self) -> Entries {
        let mut entries = Entries::new();
        match self {
            Self::File(path) => {
                let path = path.clone();
                if let Ok(Some(bytes)) = tokio::task::spawn_blocking(move || read_or_reserve(&path)).await {
                    entries = known_entries(&bytes);
                }
            }
            Self::Store(store) => {
                for record in [FIRST_RECORD, LATER_RECORD] {
                    if let Ok(key) = key(record)
                        && let Ok(Some(found)) = store.get(&key).await
                    {
                        entries.extend(known_entries(&found.value));
                    }
                }
            }
        }
        entries
    }

    pub async fn write(&self, entries: &Entries) -> Result<(), StoreError> {
        match self {
            Self::File(path) => {
                let path = path.clone();
                let bytes = to_json(entries)?;
                let written = tokio::task::spawn_blocking(move || overwrite(&path, bytes)).await;
                written
                    .unwrap_or_else(|error| Err(io::Error::other(error)))
                    .map_err(|error| StoreError::Unavailable(error.to_string()))
            }
            Self::Store(store) => {
                let (first, later) = entries.clone().into_iter().partition(|(trouble, _)| FIRST_TROUBLES.contains(trouble));
                store.batch(vec![put(FIRST_RECORD, &first)?, put(LATER_RECORD, &later)?]).await
            }
        }
    }
}

fn key(record: &str) -> Result<StoreKey, StoreError> {
    RecordKind::TroubleNote.key(&[&record])
}

fn put(record: &str, entries: &Entries) -> Result<Op, StoreError> {
    Ok(Op::Put { key: key(record)?, value: to_json(entries)?, condition: Condition::Any, expires_in: None })
}

/// Leaves out the troubles that only a later version knows.
fn known_entries(bytes: &[u8]) -> Entries {
    let all: BTreeMap<String, BTreeMap<String, Timestamp>> = from_json(bytes).unwrap_or_default();
    let mut entries = Entries::new();
    for (name, told) in all {
        if let Ok(trouble) = serde_json::from_value(name.into()) {
            entries.insert(trouble, told);
        }
    }
    entries
}

fn read_or_reserve(path: &Path) -> Option<Vec<u8>> {
    if !path.exists() {
        overwrite(path, b"{}".to_vec()).ok()?;
    }
    std::fs::read(path).ok()
}

fn overwrite(path: &Path, mut bytes: Vec<u8>) -> io::Result<()> {
    let mut file = private::options().write(true).create(true).truncate(false).open(path)?;
    let before = usize::try_from(file.metadata()?.len()).unwrap_or_default();
    bytes.resize(bytes.len().max(before).max(FILE_BYTES), b' ');
    file.write_all(&bytes)
}

#[cfg(test)]
mod tests {
    use voting_cluster::store::MemoryStore;
    use voting_core::seams::ManualClock;

    use super::*;

    #[tokio::test]
    async fn gateways_of_other_versions_share_the_diary() {
        let store = Arc::new(MemoryStore::new(Arc::new(ManualClock::default())));
        let diary = Diary::Store(store.clone());
        let told = BTreeMap::from([("ann".to_owned(), Timestamp::default())]);
        let entries = Entries::from(Trouble::ALL.map(|trouble| (trouble, told.clone())));
        diary.write(&entries).await.unwrap();
        assert_eq!(diary.read().await, entries);

        let released = store.get(&key("told").unwrap()).await.unwrap().unwrap();
        let released: BTreeMap<String, serde_json::Value> = from_json(&released.value).unwrap();
        assert!(released.keys().eq(["certificate", "clock", "copy", "disk", "guarding", "partner", "webhook"]), "{released:?}");

        let newer = to_json(&BTreeMap::from([("redis", &told), ("not-invented-yet", &told)])).unwrap();
        store.put(key(LATER_RECORD).unwrap(), newer, Condition::Any, None).await.unwrap();
        assert_eq!(diary.read().await.get(&Trouble::Redis), Some(&told));
    }

    #[tokio::test]
    async fn the_file_takes_its_room_before_there_is_any_trouble() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join(FILE);
        let (diary, length) = (Diary::File(path.clone()), || std::fs::read(&path).unwrap().len());
        assert_eq!((diary.read().await, length()), (Entries::new(), FILE_BYTES));
        let told = Entries::from([(Trouble::Disk, BTreeMap::from([("ann".to_owned(), Timestamp::default())]))]);
        for entries in [told, Entries::new()] {
            diary.write(&entries).await.unwrap();
            assert_eq!((diary.read().await, length()), (entries, FILE_BYTES));
        }
    }
}
