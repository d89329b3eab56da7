//! Archives in memory.

use std::collections::BTreeMap;
use std::io::{self, Read as _};
use std::sync::{Mutex, MutexGuard, PoisonError};

use super::TestChain;
use crate::archive::{Anchor, Archive};
use crate::board::ElectionLog;
use crate::entry::VerifiedEntry;
use crate::ids::ElectionId;
use crate::seams::archives::{Archives, Contents};
use crate::state::Position;

/// Files in memory, which a test can damage.
#[derive(Debug, Default)]
pub struct MemoryArchives(Mutex<BTreeMap<ElectionId, Vec<u8>>>);

impl MemoryArchives {
    /// The bytes of every file.
    pub fn files(&self) -> MutexGuard<'_, BTreeMap<ElectionId, Vec<u8>>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Archives for MemoryArchives {
    fn list(&self) -> io::Result<Vec<ElectionId>> {
        Ok(self.files().keys().copied().collect())
    }

    fn write(&self, election: ElectionId, contents: &mut Contents<'_>) -> io::Result<()> {
        let mut bytes = Vec::new();
        contents(&mut bytes)?;
        self.files().insert(election, bytes);
        Ok(())
    }

    fn size(&self, election: ElectionId) -> io::Result<u64> {
        Ok(self.files().get(&election).ok_or(io::ErrorKind::NotFound)?.len() as u64)
    }

    fn read(&self, election: ElectionId, offset: u64, into: &mut [u8]) -> io::Result<()> {
        let files = self.files();
        let mut file = io::Cursor::new(files.get(&election).ok_or(io::ErrorKind::NotFound)?);
        file.set_position(offset);
        file.read_exact(into)
    }
}

impl TestChain {
    /// Returns the log of an election's ballots and their ledger positions.
    ///
    /// # Panics
    /// If a block is damaged.
    #[must_use]
    pub fn board(&self, election: ElectionId) -> (ElectionLog, Vec<Position>) {
        let (mut log, mut places) = (ElectionLog::new(self.chain(), election), Vec::new());
        for block in self.blocks.iter().map(|finalized| &finalized.block) {
            for (index, bytes) in (0..).zip(&block.entries) {
                let entry = VerifiedEntry::from_certified(bytes.clone()).expect("the chain's own entries");
                places.extend(log.push(&entry).map(|_| Position { height: block.header.height, index }));
            }
        }
        (log, places)
    }

    /// Writes the archive of an election.
    ///
    /// # Errors
    /// As [`Archive::write`], and if there is no such election.
    pub fn archive(&self, id: ElectionId, archives: &dyn Archives) -> io::Result<()> {
        let (election, anchor) = self.state.election(id).zip(Anchor::at(&self.state, id)).ok_or(io::ErrorKind::NotFound)?;
        let (log, places) = self.board(id);
        Archive::write(archives, election, &log, &places, &anchor)
    }
}
