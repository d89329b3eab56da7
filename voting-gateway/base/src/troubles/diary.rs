//! Remembers who was told of which trouble, so that neither a restart nor another gateway repeats the mail.

use std::collections::BTreeMap;
use std::fs::OpenOptions;
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use voting_core::seams::{Condition, Store, StoreError, StoreKey};
use voting_core::time::Timestamp;

use super::service::Trouble;
use crate::store::{RecordKind, from_json, to_json};

const FILE: &str = "troubles.json";
/// The file is padded to this length, which is enough for every trouble and 35 administrators.
const FILE_BYTES: usize = 16 * 1024;

/// When each account, by its id, was last told of each trouble.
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
        let bytes = match self {
            Self::File(path) => {
                let path = path.clone();
                tokio::task::spawn_blocking(move || read_or_reserve(&path)).await.ok().flatten()
            }
            Self::Store(store) => match key() {
                Ok(key) => store.get(&key).await.ok().flatten().map(|found| found.value),
                Err(_) => None,
            },
        };
        bytes.and_then(|bytes| from_json(&bytes).ok()).unwrap_or_default()
    }

    pub async fn write(&self, entries: &Entries) -> Result<(), StoreError> {
        let bytes = to_json(entries)?;
        match self {
            Self::File(path) => {
                let path = path.clone();
                let written = tokio::task::spawn_blocking(move || overwrite(&path, bytes)).await;
                written
                    .unwrap_or_else(|error| Err(io::Error::other(error)))
                    .map_err(|error| StoreError::Unavailable(error.to_string()))
            }
            Self::Store(store) => store.put(key()?, bytes, Condition::Any, None).await,
        }
    }
}

fn key() -> Result<StoreKey, StoreError> {
    RecordKind::TroubleNote.key(&[&"told"])
}

fn read_or_reserve(path: &Path) -> Option<Vec<u8>> {
    if !path.exists() {
        overwrite(path, b"{}".to_vec()).ok()?;
    }
    std::fs::read(path).ok()
}

fn overwrite(path: &Path, mut bytes: Vec<u8>) -> io::Result<()> {
    let mut options = OpenOptions::new();
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    let mut file = options.write(true).create(true).truncate(false).open(path)?;
    let before = usize::try_from(file.metadata()?.len()).unwrap_or_default();
    bytes.resize(bytes.len().max(before).max(FILE_BYTES), b' ');
    file.write_all(&bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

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
