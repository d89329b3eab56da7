//! Checks a ledger's batches, and decides where they go.
//!
//! A small one goes to the [log](super::log), and stays in memory. The database takes all of those in one commit, together with the
//! first batch that is too large or finds the log full, or after a while. By then, most journal records have been pruned, and are never written again.

use std::convert::Infallible;
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};
use parking_lot::RwLock;
use tracing::warn;
use voting_core::block::FinalizedBlock;
use voting_core::ids::{ChainId, View};
use voting_core::seams::{JournalRecord, LedgerBatch, LedgerError, LedgerHead};

use super::error::FileError;
use super::file::DatabaseFile;
use super::log::MAX_PAYLOAD_BYTES;
use super::rules::{check_next, is_above, not_next};
use super::tables::{Tables, stored_blocks, stored_journal};

/// Any number of batches as one. This is the payload of a record in the log.
#[derive(Debug, Default, BorshSerialize, BorshDeserialize)]
struct Changes {
    journal: JournalChanges,
    blocks: Vec<FinalizedBlock>,
}

/// The earlier records below a view are removed, and these follow the rest.
#[derive(Debug, Default, BorshSerialize, BorshDeserialize)]
struct JournalChanges {
    prune_below: View,
    records: Vec<(View, Vec<u8>)>,
}

impl Changes {
    fn head(&self) -> Option<LedgerHead> {
        self.blocks.last().map(|last| LedgerHead::of(&last.block.header))
    }

    fn extend(&mut self, later: Self) {
        self.journal.extend(later.journal);
        self.blocks.extend(later.blocks);
    }
}

impl JournalChanges {
    fn extend(&mut self, later: Self) {
        self.records.retain(|(view, _)| *view >= later.prune_below);
        self.records.extend(later.records);
        self.prune_below = self.prune_below.max(later.prune_below);
    }
}

/// The end of the chain, for readers.
#[derive(Debug)]
pub(super) struct Newest {
    pub(super) head: Option<LedgerHead>,
    /// The blocks up to the head that only the log has.
    blocks: Vec<FinalizedBlock>,
}

impl Newest {
    /// Of `limit` blocks from height `from`, returns how many must be read from the database, and those that follow them.
    pub(super) fn split(&self, from: u64, limit: usize) -> (usize, Vec<FinalizedBlock>) {
        let first = self.head.map_or(0, |head| head.height.0) + 1 - self.blocks.len() as u64;
        let count = |heights: u64| usize::try_from(heights).unwrap_or(usize::MAX);
        let stored = count(first.saturating_sub(from)).min(limit);
        (stored, self.blocks.iter().skip(count(from.saturating_sub(first))).take(limit - stored).cloned().collect())
    }
}

/// The only writer of a ledger. Once a write has failed, the file refuses all others, so this state no longer matters.
#[derive(Debug)]
pub(super) struct Writer {
    chain: ChainId,
    file: Arc<DatabaseFile>,
    tables: Tables,
    newest: Arc<RwLock<Newest>>,
    /// What only the log has of the journal, or `None` if the log holds nothing new.
    unsaved: Option<JournalChanges>,
}

impl Writer {
    /// Checks the database, and gives it the payloads that a crash has left in the log. That also flushes one whose own flush the
    /// crash has prevented.
    pub(super) fn recover(chain: ChainId, file: Arc<DatabaseFile>, unsaved: &[Vec<u8>]) -> Result<Self, FileError> {
        let tables = file.read(Tables::check)?;
        let (mut head, mut changes) = (tables.head(), Changes::default());
        let unusable = |why: &dyn std::fmt::Display| file.damaged(format!("its log does not fit it: {why}"));
        for payload in unsaved {
            changes.extend(Changes::try_from_slice(payload).map_err(|error| unusable(&error))?);
        }
        for block in &changes.blocks {
            check_next(chain, head, block).map_err(|error| unusable(&error))?;
            head = Some(LedgerHead::of(&block.block.header));
        }
        let newest = Arc::new(RwLock::new(Newest { head, blocks: Vec::new() }));
        let mut writer = Self { chain, file, tables, newest, unsaved: None };
        if !unsaved.is_empty() {
            writer.save(changes)?;
        }
        Ok(writer)
    }

    pub(super) fn newest(&self) -> Arc<RwLock<Newest>> {
        Arc::clone(&self.newest)
    }

    /// Makes the acceptable batches durable with one flush, and returns the outcome of each.
    pub(super) fn commit(&mut self, batches: Vec<LedgerBatch>) -> Vec<Result<(), LedgerError>> {
        let mut changes = Changes::default();
        let mut outcomes: Vec<_> = batches.into_iter().map(|batch| self.accept(batch, &mut changes)).collect();
        if outcomes.iter().any(Result::is_ok)
            && let Err(error) = self.write(changes)
        {
            outcomes.fill(Err(error.into()));
        }
        outcomes
    }

    /// Adds a batch to `changes`, or refuses all of it.
    fn accept(&self, batch: LedgerBatch, changes: &mut Changes) -> Result<(), LedgerError> {
        let mut head = changes.head().or(self.newest.read().head);
        let mut blocks = Vec::with_capacity(batch.blocks.len());
        for block in batch.blocks {
            if is_above(head, &block) {
                check_next(self.chain, head, &block)?;
                head = Some(LedgerHead::of(&block.block.header));
                blocks.push(block);
            } else if !blocks.contains(&block) && !changes.blocks.contains(&block) && !self.has(&block)? {
                return Err(not_next(head, &block));
            }
        }
        let prune_below = batch.prune_below.unwrap_or_default();
        let kept = batch.journal.into_iter().filter(|record| record.view >= prune_below);
        let records = kept.map(|record| (record.view, record.bytes)).collect();
        changes.extend(Changes { journal: JournalChanges { prune_below, records }, blocks });
        Ok(())
    }

    fn has(&self, block: &FinalizedBlock) -> Result<bool, FileError> {
        let height = block.block.header.height.0;
        let is_stored = || Ok(self.file.read(|tx| stored_blocks(tx, height, 1))?.contains(block));
        Ok(height > 0 && (self.newest.read().blocks.contains(block) || is_stored()?))
    }

    fn write(&mut self, changes: Changes) -> Result<(), FileError> {
        let is_small = borsh::object_length(&changes).is_ok_and(|length| length <= MAX_PAYLOAD_BYTES);
        match is_small.then(|| borsh::to_vec(&changes)) {
            Some(Ok(payload)) if self.file.append(&payload)? => {}
            _ => return self.save(changes),
        }
        let mut newest = self.newest.write();
        newest.head = changes.head().or(newest.head);
        newest.blocks.extend(changes.blocks);
        self.unsaved.get_or_insert_default().extend(changes.journal);
        Ok(())
    }

    /// Commits what the log holds to the database, followed by `changes`.
    fn save(&mut self, changes: Changes) -> Result<(), FileError> {
        let journal = self.unsaved.get_or_insert_default();
        journal.extend(changes.journal);
        let Ok(()) = self.file.write(|tx| {
            let newest = self.newest.read();
            let blocks = newest.blocks.iter().chain(&changes.blocks);
            self.tables.write(tx, journal.prune_below, &journal.records, blocks).map(Ok::<_, Infallible>)
        })?;
        self.unsaved = None;
        *self.newest.write() = Newest { head: self.tables.head(), blocks: Vec::new() };
        Ok(())
    }

    pub(super) fn journal(&self) -> Result<Vec<JournalRecord>, FileError> {
        self.file.check_writable()?;
        let mut records = self.file.read(stored_journal)?;
        if let Some(unsaved) = &self.unsaved {
            records.retain(|record| record.view >= unsaved.prune_below);
            records.extend(unsaved.records.iter().map(|(view, bytes)| JournalRecord { view: *view, bytes: bytes.clone() }));
        }
        Ok(records)
    }

    /// Gives the database all that the log holds. If that fails, so does the next write.
    pub(super) fn empty_log(&mut self) {
        if self.unsaved.is_some()
            && self.file.check_writable().is_ok()
            && let Err(error) = self.save(Changes::default())
        {
            warn!(%error, "the ledger's newest writes stay in its log until the next start");
        }
    }

    pub(super) fn close(&mut self) {
        self.empty_log();
        self.file.close();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Later releases must read the log that a crash has left. The fuzz target's seed pins the pages around a payload.
    #[test]
    fn a_payload_keeps_its_layout() {
        let block = voting_core::testing::conformance::ledger::blocks(ChainId([1; 32]), 1).remove(0);
        let journal = JournalChanges { prune_below: View(7), records: vec![(View(9), vec![0xab, 0xcd])] };
        let (view, count) = (u64::to_le_bytes, u32::to_le_bytes);
        let expected = [&view(7)[..], &count(1), &view(9), &count(2), &[0xab, 0xcd], &count(1), &borsh::to_vec(&block).unwrap()];
        assert_eq!(borsh::to_vec(&Changes { journal, blocks: vec![block] }).unwrap(), expected.concat());
    }
}
