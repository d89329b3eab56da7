//! A ledger on disk: a redb file with a log in front of it, and one flush per write.
//!
//! ```text
//!  write ─▶ [bounded channel] ─▶ writer thread: all waiting batches ─▶ one commit ─▶ each caller
//!  blocks ─▶ the newest from memory, and the others from a snapshot, on a blocking thread
//! ```
//!
//! Batches that arrive during one flush share the next (group commit). Each batch is validated separately, so a refused one does
//! not affect the others.

use std::path::Path;
use std::sync::Arc;
use std::thread::JoinHandle;

use async_trait::async_trait;
use parking_lot::{Mutex, RwLock};
use tokio::sync::{mpsc, oneshot};
use voting_core::block::FinalizedBlock;
use voting_core::ids::{ChainId, Height};
use voting_core::seams::{Archives, JournalRecord, Ledger, LedgerBatch, LedgerError, LedgerHead, Scratch};

use super::disk::{Disk, RealDisk, with_suffix};
use super::error::FileError;
use super::file::{DatabaseFile, Purpose};
use super::tables::{Tables, stored_blocks};
use super::writer::{Newest, Writer};
use crate::archive::ArchiveFolder;
use crate::scratch::ScratchFile;

/// The capacity of the writer's queue. Callers wait when it is full.
const MAX_WAITING_BATCHES: usize = 64;
/// The size of redb's page cache: enough for the inner pages of its trees. Blocks are read in order, and the system caches them too.
const CACHE_BYTES: usize = 2 * 1024 * 1024;

impl From<FileError> for LedgerError {
    fn from(error: FileError) -> Self {
        match error {
            FileError::Damaged(what) => Self::Damaged(what),
            FileError::Foreign(owner) => Self::Foreign(owner),
            FileError::Io(why) => Self::Io(why),
        }
    }
}

/// The durable ledger of one authority in one chain. Until it is closed, its newest writes are in the file `PATH.wal`. Its archives are in the folder `PATH.archives`, and its
/// [scratch files](ScratchFile) are beside it.
#[derive(Debug)]
pub struct RedbLedger {
    file: Arc<DatabaseFile>,
    newest: Arc<RwLock<Newest>>,
    writer: Arc<Mutex<Writer>>,
    archives: Option<Arc<dyn Archives>>,
    scratch: Option<Arc<dyn Scratch>>,
    // Both are `Some` until the ledger is dropped.
    jobs: Option<mpsc::Sender<Job>>,
    thread: Option<JoinHandle<()>>,
}

/// A batch, and the caller who waits for it.
type Job = (LedgerBatch, oneshot::Sender<Result<(), LedgerError>>);

impl RedbLedger {
    /// Opens or creates an authority's ledger. This verifies the whole file, at about one second per gigabyte.
    ///
    /// # Errors
    /// [`LedgerError::Foreign`] if it belongs to another authority or chain, [`LedgerError::Damaged`] if it is corrupt,
    /// [`LedgerError::Io`] if it is open elsewhere or the disk fails.
    pub fn open(path: impl AsRef<Path>, chain: ChainId, authority: &str) -> Result<Self, LedgerError> {
        let ledger = Self::open_on(Arc::new(RealDisk), path.as_ref(), chain, authority)?;
        let archives = Arc::new(ArchiveFolder::open(with_suffix(path.as_ref(), "archives")));
        let scratch = Arc::new(ScratchFile::within(Path::new(".").join(path.as_ref()).with_file_name("")));
        Ok(ledger.with_archives(Some(archives)).with_scratch(Some(scratch)))
    }

    /// Opens or creates a ledger without archives and scratch files.
    pub(crate) fn open_on(disk: Arc<dyn Disk>, path: &Path, chain: ChainId, authority: &str) -> Result<Self, LedgerError> {
        let identity = format!("authority {authority} in chain {chain}");
        let purpose = Purpose { identity: &identity, cache_bytes: CACHE_BYTES, has_log: true };
        let (file, unsaved) = DatabaseFile::open(disk, path, purpose, Tables::create)?;
        let file = Arc::new(file);
        let writer = Writer::recover(chain, Arc::clone(&file), &unsaved)?;
        let (newest, writer) = (writer.newest(), Arc::new(Mutex::new(writer)));
        let ((jobs, waiting), writing) = (mpsc::channel(MAX_WAITING_BATCHES), Arc::clone(&writer));
        let thread = std::thread::Builder::new().name(format!("ledger-{authority}"));
        let thread = thread.spawn(move || write_all(&writing, waiting)).map_err(|error| LedgerError::Io(error.to_string()))?;
        Ok(Self { file, newest, writer, archives: None, scratch: None, jobs: Some(jobs), thread: Some(thread) })
    }

    /// Replaces the archive backend. With `None`, finished elections stay in memory.
    #[must_use]
    pub fn with_archives(mut self, archives: Option<Arc<dyn Archives>>) -> Self {
        self.archives = archives;
        self
    }

    /// Replaces the scratch disk. With `None`, running elections stay in memory.
    #[must_use]
    pub fn with_scratch(mut self, scratch: Option<Arc<dyn Scratch>>) -> Self {
        self.scratch = scratch;
        self
    }
}

fn write_all(writer: &Mutex<Writer>, mut waiting: mpsc::Receiver<Job>) {
    let mut jobs = Vec::with_capacity(MAX_WAITING_BATCHES);
    while waiting.blocking_recv_many(&mut jobs, MAX_WAITING_BATCHES) > 0 {
        let (batches, callers): (Vec<_>, Vec<_>) = jobs.drain(..).unzip();
        let outcomes = writer.lock().commit(batches);
        for (caller, outcome) in callers.into_iter().zip(outcomes) {
            let _ = caller.send(outcome); // the caller may have stopped waiting
        }
    }
}

/// Runs disk I/O on a blocking thread.
async fn on_disk<T: Send + 'static>(run: impl FnOnce() -> Result<T, FileError> + Send + 'static) -> Result<T, LedgerError> {
    Ok(tokio::task::spawn_blocking(run).await.map_err(|error| LedgerError::Io(error.to_string()))??)
}

#[async_trait]
impl Ledger for RedbLedger {
    async fn write(&self, batch: LedgerBatch) -> Result<(), LedgerError> {
        if batch.is_empty() {
            return Ok(());
        }
        let stopped = || LedgerError::Io("the writer has stopped".to_owned());
        let (done, outcome) = oneshot::channel();
        let jobs = self.jobs.as_ref().ok_or_else(stopped)?;
        jobs.send((batch, done)).await.map_err(|_| stopped())?;
        outcome.await.map_err(|_| stopped())?
    }

    async fn journal(&self) -> Result<Vec<JournalRecord>, LedgerError> {
        let writer = Arc::clone(&self.writer);
        on_disk(move || writer.lock().journal()).await
    }

    async fn head(&self) -> Result<Option<LedgerHead>, LedgerError> {
        Ok(self.newest.read().head)
    }

    async fn blocks(&self, from: Height, limit: usize) -> Result<Vec<FinalizedBlock>, LedgerError> {
        let from = from.0.max(1);
        // Memory comes first: a block leaves it only once the database has it.
        let (stored, newest) = self.newest.read().split(from, limit);
        if stored == 0 {
            return Ok(newest);
        }
        let file = Arc::clone(&self.file);
        let mut blocks = on_disk(move || file.read(|tx| stored_blocks(tx, from, stored))).await?;
        blocks.extend(newest);
        Ok(blocks)
    }

    fn archives(&self) -> Option<Arc<dyn Archives>> {
        self.archives.clone()
    }

    fn scratch(&self) -> Option<Arc<dyn Scratch>> {
        self.scratch.clone()
    }

    async fn close(&self) -> Result<(), LedgerError> {
        let writer = Arc::clone(&self.writer);
        on_disk(move || {
            writer.lock().close();
            Ok(())
        })
        .await
    }
}

impl Drop for RedbLedger {
    fn drop(&mut self) {
        self.jobs = None;
        if let Some(thread) = self.thread.take()
            && thread.join().is_ok()
        // it drains its queue first; a panic was already reported
        {
            self.writer.lock().close();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::blocks::{BlockReader, Layout};
    use super::*;

    #[test]
    fn a_new_ledger_stores_its_blocks_in_pieces() {
        let folder = tempfile::tempdir().unwrap();
        let ledger = RedbLedger::open(folder.path().join("ledger.redb"), ChainId([1; 32]), "a0").unwrap();
        assert_eq!(ledger.file.read(|tx| Ok(BlockReader::open(tx)?.layout())).unwrap(), Layout::InPieces);
    }
}
