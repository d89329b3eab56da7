//! A ledger on disk: one redb file, one flush per commit.
//!
//! ```text
//!  write ─▶ [bounded channel] ─▶ writer thread: all waiting batches ─▶ one commit ─▶ each caller
//!  journal, blocks ─▶ a snapshot, on a blocking thread
//! ```
//!
//! Batches that arrive during one flush share the next (group commit). Each batch is validated separately, so a refused one does
//! not affect the others.
//!
//! Invariant: every commit updates the `state` record with the head, the number of journal records and the sum of their
//! checksums. Readers compare their snapshot with it, so a missing record is detected as damage.

use std::collections::VecDeque;
use std::path::Path;
use std::sync::Arc;
use std::thread::JoinHandle;

use async_trait::async_trait;
use borsh::{BorshDeserialize, BorshSerialize};
use parking_lot::Mutex;
use redb::{ReadableTable, Table, TableDefinition, WriteTransaction};
use tokio::sync::{mpsc, oneshot};
use voting_core::block::FinalizedBlock;
use voting_core::codec::Canonical;
use voting_core::ids::{BlockHash, ChainId, Height, View};
use voting_core::seams::{Archives, JournalRecord, Ledger, LedgerBatch, LedgerError, LedgerHead, Scratch};

use super::blocks::{BlockReader, BlockWriter, Layout};
use super::disk::{Disk, RealDisk};
use super::file::{DatabaseFile, FileError, TransactionError, append_checksum, strip_checksum, with_suffix};
use super::rules::{check_next, is_above, not_next};
use crate::archive::ArchiveFolder;
use crate::scratch::ScratchFile;

/// The capacity of the writer's queue. Callers wait when it is full.
const MAX_WAITING_BATCHES: usize = 64;

const STATE: TableDefinition<'_, (), &[u8]> = TableDefinition::new("state");
const JOURNAL: TableDefinition<'_, u64, &[u8]> = TableDefinition::new("journal");

impl From<FileError> for LedgerError {
    fn from(error: FileError) -> Self {
        match error {
            FileError::Damaged(what) => Self::Damaged(what),
            FileError::Foreign(owner) => Self::Foreign(owner),
            FileError::Io(why) => Self::Io(why),
        }
    }
}

/// A summary that the other tables must match.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
struct State {
    head: Option<(Height, View, BlockHash)>,
    next_record: u64,
    records: u64,
    /// The sum of the records' checksums modulo 2^128, which can be updated incrementally.
    sum: u128,
}

impl Canonical for State {
    const TAG: &'static str = "voting/ledger-state/v1";
    const MAX_BYTES: usize = 128;
}

impl State {
    fn head(&self) -> Option<LedgerHead> {
        self.head.map(|(height, view, hash)| LedgerHead { height, view, hash })
    }

    fn height(&self) -> Height {
        self.head.map_or(Height(0), |(height, ..)| height)
    }

    fn read(table: &impl ReadableTable<(), &'static [u8]>) -> Result<Self, TransactionError> {
        let missing = || TransactionError::Damaged("the record of its state is missing".to_owned());
        let stored = table.get(())?.ok_or_else(missing)?;
        Self::from_canonical(strip_checksum("state", &[], stored.value())?)
            .map_err(|error| TransactionError::Damaged(error.to_string()))
    }

    fn write(&self, table: &mut Table<'_, (), &'static [u8]>) -> Result<(), TransactionError> {
        table.insert((), append_checksum("state", &[], self.to_canonical()).as_slice())?;
        Ok(())
    }
}

/// The durable ledger of one authority in one chain. Its archives are in the folder `PATH.archives`, and its
/// [scratch files](ScratchFile) are beside it.
#[derive(Debug)]
pub struct RedbLedger {
    file: Arc<DatabaseFile>,
    head: Arc<Mutex<Option<LedgerHead>>>,
    archives: Option<Arc<dyn Archives>>,
    scratch: Option<Arc<dyn Scratch>>,
    // Both are `Some` until the ledger is dropped.
    jobs: Option<mpsc::Sender<Job>>,
    writer: Option<JoinHandle<()>>,
}

#[derive(Debug)]
struct Job {
    batch: LedgerBatch,
    done: oneshot::Sender<Result<(), LedgerError>>,
}

impl RedbLedger {
    /// Opens or creates an authority's ledger. This verifies the whole file, at about one second per gigabyte.
    ///
    /// # Errors
    /// [`LedgerError::Foreign`] if it belongs to another authority or chain, [`LedgerError::Damaged`] if it is corrupt,
    /// [`LedgerError::Io`] if it is open elsewhere or the disk fails.
    pub fn open(path: impl AsRef<Path>, chain: ChainId, authority: &str) -> Result<Self, LedgerError> {
        let ledger = Self::open_on(&RealDisk, path.as_ref(), chain, authority)?;
        let archives = Arc::new(ArchiveFolder::open(with_suffix(path.as_ref(), "archives")));
        let scratch = Arc::new(ScratchFile::within(Path::new(".").join(path.as_ref()).with_file_name("")));
        Ok(ledger.with_archives(Some(archives)).with_scratch(Some(scratch)))
    }

    /// Opens or creates a ledger without archives and scratch files.
    pub(crate) fn open_on(disk: &dyn Disk, path: &Path, chain: ChainId, authority: &str) -> Result<Self, LedgerError> {
        let identity = format!("authority {authority} in chain {chain}");
        let file = DatabaseFile::open(disk, path, &identity, |tx| {
            State::default().write(&mut tx.open_table(STATE)?)?;
            tx.open_table(JOURNAL)?;
            BlockWriter::open(tx, Layout::InPieces)?;
            Ok(())
        })?;
        let (state, layout, index) = file.read(|tx| {
            let state = State::read(&tx.open_table(STATE)?)?;
            let records = read_journal(&tx.open_table(JOURNAL)?, &state)?;
            let blocks = BlockReader::open(tx)?;
            check_head(&blocks, &state)?;
            Ok((state, blocks.layout(), records.into_iter().map(|(number, sum, record)| (number, sum, record.view)).collect()))
        })?;
        let file = Arc::new(file);
        let head = Arc::new(Mutex::new(state.head()));
        let writer = Writer { chain, file: Arc::clone(&file), layout, state, index, head: Arc::clone(&head) };
        let (jobs, waiting) = mpsc::channel(MAX_WAITING_BATCHES);
        let thread = std::thread::Builder::new().name(format!("ledger-{authority}"));
        let thread = thread.spawn(move || writer.run(waiting)).map_err(|error| LedgerError::Io(error.to_string()))?;
        Ok(Self { file, head, archives: None, scratch: None, jobs: Some(jobs), writer: Some(thread) })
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

    /// Reads one snapshot on a blocking thread.
    async fn read<T: Send + 'static>(
        &self,
        read: impl FnOnce(&redb::ReadTransaction) -> Result<T, TransactionError> + Send + 'static,
    ) -> Result<T, LedgerError> {
        let file = Arc::clone(&self.file);
        let read = tokio::task::spawn_blocking(move || file.read(read)).await;
        Ok(read.map_err(|error| LedgerError::Io(error.to_string()))??)
    }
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
        jobs.send(Job { batch, done }).await.map_err(|_| stopped())?;
        outcome.await.map_err(|_| stopped())?
    }

    async fn journal(&self) -> Result<Vec<JournalRecord>, LedgerError> {
        self.read(|tx| {
            let records = read_journal(&tx.open_table(JOURNAL)?, &State::read(&tx.open_table(STATE)?)?)?;
            Ok(records.into_iter().map(|(.., record)| record).collect())
        })
        .await
    }

    async fn head(&self) -> Result<Option<LedgerHead>, LedgerError> {
        Ok(*self.head.lock())
    }

    async fn blocks(&self, from: Height, limit: usize) -> Result<Vec<FinalizedBlock>, LedgerError> {
        let from = from.0.max(1);
        self.read(move |tx| {
            let head = State::read(&tx.open_table(STATE)?)?.height().0;
            let blocks = BlockReader::open(tx)?;
            (from..=head).take(limit).map(|height| decode_block(height, &blocks.get(height)?)).collect()
        })
        .await
    }

    fn archives(&self) -> Option<Arc<dyn Archives>> {
        self.archives.clone()
    }

    fn scratch(&self) -> Option<Arc<dyn Scratch>> {
        self.scratch.clone()
    }

    async fn close(&self) -> Result<(), LedgerError> {
        let file = Arc::clone(&self.file);
        tokio::task::spawn_blocking(move || file.close()).await.map_err(|error| LedgerError::Io(error.to_string()))
    }
}

impl Drop for RedbLedger {
    fn drop(&mut self) {
        self.jobs = None;
        if let Some(writer) = self.writer.take() {
            let _ = writer.join(); // it drains its queue first; a panic was already reported
        }
    }
}

/// The state of the only thread that writes.
struct Writer {
    chain: ChainId,
    file: Arc<DatabaseFile>,
    layout: Layout,
    state: State,
    /// Number, checksum and view of each journal record, in order.
    index: VecDeque<(u64, u128, View)>,
    head: Arc<Mutex<Option<LedgerHead>>>,
}

impl Writer {
    fn run(mut self, mut waiting: mpsc::Receiver<Job>) {
        let mut jobs = Vec::with_capacity(MAX_WAITING_BATCHES);
        while waiting.blocking_recv_many(&mut jobs, MAX_WAITING_BATCHES) > 0 {
            self.commit(std::mem::take(&mut jobs));
        }
    }

    fn commit(&mut self, jobs: Vec<Job>) {
        let file = Arc::clone(&self.file);
        let (batches, callers): (Vec<_>, Vec<_>) = jobs.into_iter().map(|job| (job.batch, job.done)).unzip();
        let written = file.write(|tx| {
            let mut tables = Tables { state: tx.open_table(STATE)?, journal: tx.open_table(JOURNAL)?, tx };
            let mut outcomes = Vec::with_capacity(batches.len());
            for batch in batches {
                outcomes.push(self.apply(&mut tables, batch)?);
            }
            if outcomes.iter().all(Result::is_err) {
                return Ok(Err(outcomes)); // nothing to write
            }
            self.state.write(&mut tables.state)?;
            Ok(Ok(outcomes))
        });
        let outcomes = match written {
            Ok(Ok(outcomes)) => {
                *self.head.lock() = self.state.head();
                outcomes
            }
            Ok(Err(outcomes)) => outcomes,
            Err(error) => vec![Err(error.into()); callers.len()],
        };
        for (caller, outcome) in callers.into_iter().zip(outcomes) {
            let _ = caller.send(outcome); // the caller may have stopped waiting
        }
    }

    /// Applies a batch, or refuses it before anything has changed. On a failure of the database the
    /// file refuses all further writes, so that state and index no longer matter.
    fn apply(&mut self, tables: &mut Tables<'_>, batch: LedgerBatch) -> Result<Result<(), LedgerError>, TransactionError> {
        let mut head = self.state.head();
        let mut fresh: Vec<FinalizedBlock> = Vec::with_capacity(batch.blocks.len());
        for block in batch.blocks {
            if is_above(head, &block) {
                if let Err(error) = check_next(self.chain, head, &block) {
                    return Ok(Err(error));
                }
                head = Some(LedgerHead::of(&block.block.header));
                fresh.push(block);
                continue;
            }
            let height = block.block.header.height;
            let is_stored = height.0 > 0
                && height <= self.state.height()
                && BlockWriter::open(tables.tx, self.layout)?.get(height.0)? == block.to_canonical();
            if !is_stored && !fresh.contains(&block) {
                return Ok(Err(not_next(head, &block)));
            }
        }
        if !fresh.is_empty() {
            let mut blocks = BlockWriter::open(tables.tx, self.layout)?;
            fresh.iter().try_for_each(|block| blocks.insert(block.block.header.height.0, block.to_canonical()))?;
        }
        self.state.head = head.map(|head| (head.height, head.view, head.hash));
        for record in batch.journal {
            self.append_record(tables, record)?;
        }
        if let Some(view) = batch.prune_below {
            self.prune(tables, view)?;
        }
        Ok(Ok(()))
    }

    fn append_record(&mut self, tables: &mut Tables<'_>, record: JournalRecord) -> Result<(), TransactionError> {
        let number = self.state.next_record;
        let mut value = record.view.0.to_le_bytes().to_vec();
        value.extend_from_slice(&record.bytes);
        let stored = append_checksum("journal", &number.to_le_bytes(), value);
        let sum = record_sum(&stored);
        tables.journal.insert(number, stored.as_slice())?;
        self.index.push_back((number, sum, record.view));
        self.state.next_record += 1;
        self.state.records += 1;
        self.state.sum = self.state.sum.wrapping_add(sum);
        Ok(())
    }

    fn prune(&mut self, tables: &mut Tables<'_>, below: View) -> Result<(), TransactionError> {
        for (number, sum, _) in self.index.iter().filter(|(.., view)| *view < below) {
            tables.journal.remove(number)?;
            self.state.records -= 1;
            self.state.sum = self.state.sum.wrapping_sub(*sum);
        }
        self.index.retain(|(.., view)| *view >= below);
        Ok(())
    }
}

struct Tables<'tx> {
    state: Table<'tx, (), &'static [u8]>,
    journal: Table<'tx, u64, &'static [u8]>,
    /// Two in three commits have no block, and do not open those tables.
    tx: &'tx WriteTransaction,
}

/// Returns the checksum at the end of a stored record.
fn record_sum(stored: &[u8]) -> u128 {
    stored.last_chunk().map_or(0, |sum| u128::from_le_bytes(*sum))
}

/// Returns the number, checksum and content of every journal record, after checking them against `state`.
fn read_journal(
    table: &impl ReadableTable<u64, &'static [u8]>,
    state: &State,
) -> Result<Vec<(u64, u128, JournalRecord)>, TransactionError> {
    let mut records = Vec::new();
    let mut sum = 0u128;
    for row in table.iter()? {
        let (number, stored) = row?;
        let (number, stored) = (number.value(), stored.value());
        let value = strip_checksum("journal", &number.to_le_bytes(), stored)?;
        let (view, bytes) =
            value.split_first_chunk().ok_or_else(|| TransactionError::Damaged(format!("journal record {number} has no view")))?;
        let record = JournalRecord { view: View(u64::from_le_bytes(*view)), bytes: bytes.to_vec() };
        sum = sum.wrapping_add(record_sum(stored));
        records.push((number, record_sum(stored), record));
    }
    if records.len() as u64 != state.records || sum != state.sum {
        return Err(TransactionError::Damaged(format!(
            "the journal has {} records, but should have {}",
            records.len(),
            state.records
        )));
    }
    Ok(records)
}

fn decode_block(height: u64, bytes: &[u8]) -> Result<FinalizedBlock, TransactionError> {
    FinalizedBlock::from_canonical(bytes).map_err(|error| TransactionError::Damaged(format!("block {height}: {error}")))
}

/// Checks that the last block is the head, and that the number of blocks equals its height.
fn check_head(blocks: &BlockReader, state: &State) -> Result<(), TransactionError> {
    let (length, height) = (blocks.count()?, state.height().0);
    if length != height {
        return Err(TransactionError::Damaged(format!("there are {length} blocks, but should be {height}")));
    }
    let last = if height > 0 { Some(LedgerHead::of(&decode_block(height, &blocks.get(height)?)?.block.header)) } else { None };
    if last != state.head() {
        return Err(TransactionError::Damaged(format!("block {height} is not the head")));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_new_ledger_stores_its_blocks_in_pieces() {
        let folder = tempfile::tempdir().unwrap();
        let ledger = RedbLedger::open(folder.path().join("ledger.redb"), ChainId([1; 32]), "a0").unwrap();
        assert_eq!(ledger.read(|tx| Ok(BlockReader::open(tx)?.layout())).await.unwrap(), Layout::InPieces);
    }
}
