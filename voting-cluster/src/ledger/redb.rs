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
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use async_trait::async_trait;
use parking_lot::{Mutex, RwLock};
use tokio::sync::{OwnedSemaphorePermit, Semaphore, oneshot};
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
/// The database has every write after this long, so that a crash of a quiet server leaves nothing in the log alone.
const MAX_LOG_AGE: Duration = Duration::from_secs(60);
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
    /// One permit for each place in the writer's queue.
    places: Arc<Semaphore>,
    // Both are `Some` until the ledger is dropped.
    jobs: Option<mpsc::Sender<Job>>,
    thread: Option<JoinHandle<()>>,
}

#[derive(Debug)]
struct Job {
    batch: LedgerBatch,
    done: oneshot::Sender<Result<(), LedgerError>>,
    place: OwnedSemaphorePermit,
}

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
        let ((jobs, waiting), writing) = (mpsc::channel(), Arc::clone(&writer));
        let thread = std::thread::Builder::new().name(format!("ledger-{authority}"));
        let thread = thread.spawn(move || write_all(&writing, &waiting, MAX_LOG_AGE));
        let (thread, places) =
            (thread.map_err(|error| LedgerError::Io(error.to_string()))?, Arc::new(Semaphore::new(MAX_WAITING_BATCHES)));
        Ok(Self { file, newest, writer, archives: None, scratch: None, places, jobs: Some(jobs), thread: Some(thread) })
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

/// Runs until the ledger is dropped.
fn write_all(writer: &Mutex<Writer>, waiting: &mpsc::Receiver<Job>, max_log_age: Duration) {
    let mut due = None::<Instant>;
    loop {
        if due.take_if(|due| *due <= Instant::now()).is_some() {
            writer.lock().empty_log();
        }
        let next = match due {
            Some(due) => waiting.recv_timeout(due.saturating_duration_since(Instant::now())),
            None => waiting.recv().map_err(RecvTimeoutError::from),
        };
        let jobs = match next {
            Ok(first) => std::iter::once(first).chain(waiting.try_iter()),
            Err(RecvTimeoutError::Timeout) => continue,
            Err(RecvTimeoutError::Disconnected) => return,
        };
        let (batches, callers): (Vec<_>, Vec<_>) = jobs.map(|job| (job.batch, (job.done, job.place))).unzip();
        let outcomes = writer.lock().commit(batches);
        for ((caller, _place), outcome) in callers.into_iter().zip(outcomes) {
            let _ = caller.send(outcome); // the caller may have stopped waiting
        }
        due.get_or_insert_with(|| Instant::now() + max_log_age);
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
        let place = Arc::clone(&self.places).acquire_owned().await.map_err(|_| stopped())?;
        jobs.send(Job { batch, done, place }).map_err(|_| stopped())?;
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
        // The thread drains its queue first. After a panic, which was already reported, the log stays for the next start.
        if let Some(thread) = self.thread.take()
            && thread.join().is_ok()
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
    fn the_database_gets_a_small_write_once_it_is_old_enough() {
        let (folder, chain) = (tempfile::tempdir().unwrap(), ChainId([1; 32]));
        let ledger = RedbLedger::open(folder.path().join("ledger.redb"), chain, "a0").unwrap();
        let blocks = voting_core::testing::conformance::ledger::blocks(chain, 2);
        for (block, (max_log_age, stored)) in blocks.into_iter().zip([(MAX_LOG_AGE, 0), (Duration::ZERO, 2)]) {
            let ((jobs, waiting), place) = (mpsc::channel(), Arc::clone(&ledger.places).try_acquire_owned().unwrap());
            let batch = LedgerBatch { blocks: vec![block], ..LedgerBatch::default() };
            jobs.send(Job { batch, done: oneshot::channel().0, place }).unwrap();
            drop(jobs);
            write_all(&ledger.writer, &waiting, max_log_age);
            assert_eq!(ledger.file.read(|tx| stored_blocks(tx, 1, 9)).unwrap().len(), stored);
        }
    }

    #[test]
    fn a_new_ledger_stores_its_blocks_in_pieces() {
        let folder = tempfile::tempdir().unwrap();
        let ledger = RedbLedger::open(folder.path().join("ledger.redb"), ChainId([1; 32]), "a0").unwrap();
        assert_eq!(ledger.file.read(|tx| Ok(BlockReader::open(tx)?.layout())).unwrap(), Layout::InPieces);
    }
}
