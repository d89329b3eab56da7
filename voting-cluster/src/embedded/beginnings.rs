//! Tells a chain that has never run from one whose ledgers are all gone. Only the first may start empty.
//!
//! * The file `first-start` is written before the keys, and removed once the network has started. An operator creates it to give
//!   up lost ledgers.
//! * The file `begun-chains.json` lists the added chains that have had ledgers. A crash may come between the block that adds a
//!   chain and its ledgers, so the main chain alone cannot tell. Without a readable list, every known chain counts as begun.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use parking_lot::Mutex;
use voting_core::ids::PartitionId;

use super::EmbeddedError;
use crate::durable;

/// The marker file in a data folder whose keys may start without a ledger. The next successful start deletes it.
pub const FIRST_START: &str = "first-start";
const BEGUN_CHAINS: &str = "begun-chains.json";

/// Marks a folder whose keys are about to be written.
pub(super) fn mark_first_start(folder: &Path) -> Result<(), EmbeddedError> {
    let text = b"This network has not started yet. Its first start deletes this file.\n";
    let path = folder.join(FIRST_START);
    durable::replace(&path, text).map_err(EmbeddedError::file(&path))
}

/// Knows which chains of a network may start without ledgers.
pub(super) struct Beginnings {
    folder: Option<PathBuf>,
    is_first_start: bool,
    begun: Mutex<BTreeSet<PartitionId>>,
}

impl Beginnings {
    /// Looks for the marker. Without a folder, every start is the first.
    pub(super) fn of(folder: Option<&Path>) -> Self {
        let is_first_start = folder.is_none_or(|folder| folder.join(FIRST_START).exists());
        Self { folder: folder.map(Path::to_owned), is_first_start, begun: Mutex::new([PartitionId::MAIN].into()) }
    }

    pub(super) fn may_begin(&self, partition: PartitionId) -> bool {
        self.is_first_start || !self.begun.lock().contains(&partition)
    }

    /// Reads the list. Call this before the chains start that the main chain has `added`.
    pub(super) fn read_list(&self, added: impl Iterator<Item = PartitionId>) -> Result<(), EmbeddedError> {
        let bytes = self.folder.as_ref().and_then(|folder| fs::read(folder.join(BEGUN_CHAINS)).ok());
        let listed: Option<BTreeSet<PartitionId>> = bytes.and_then(|bytes| serde_json::from_slice(&bytes).ok());
        let mut begun = self.begun.lock();
        // A restored main chain may know fewer chains than the list.
        begun.extend(added.filter(|chain| listed.as_ref().is_none_or(|listed| listed.contains(chain))));
        if listed.as_ref() == Some(&begun) { Ok(()) } else { self.write_list(&begun) }
    }

    /// Notes on disk that a chain has its ledgers.
    pub(super) fn note_begun(&self, partition: PartitionId) -> Result<(), EmbeddedError> {
        let mut begun = self.begun.lock();
        if !begun.contains(&partition) {
            self.write_list(&begun.iter().copied().chain([partition]).collect())?;
            begun.insert(partition);
        }
        Ok(())
    }

    /// Removes the marker. If it stayed, lost ledgers would be mistaken for new ones.
    pub(super) fn end_first_start(&self) -> Result<(), EmbeddedError> {
        let Some(folder) = self.folder.as_ref().filter(|_| self.is_first_start) else { return Ok(()) };
        durable::remove(folder, FIRST_START).map_err(EmbeddedError::file(&folder.join(FIRST_START)))
    }

    fn write_list(&self, begun: &BTreeSet<PartitionId>) -> Result<(), EmbeddedError> {
        let Some(folder) = &self.folder else { return Ok(()) };
        durable::replace_json(folder, BEGUN_CHAINS, begun).map_err(EmbeddedError::file(&folder.join(BEGUN_CHAINS)))
    }
}
