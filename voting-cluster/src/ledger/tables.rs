//! What a ledger keeps in its database: blocks, journal, and a summary of both.
//!
//! Invariant: every commit updates the `state` record with the head, the number of journal records and the sum of their
//! checksums. Readers compare their snapshot with it, so a missing record is detected as damage.

use std::collections::VecDeque;

use borsh::{BorshDeserialize, BorshSerialize};
use redb::{ReadTransaction, ReadableTable, Table, TableDefinition, WriteTransaction};
use voting_core::block::FinalizedBlock;
use voting_core::codec::Canonical;
use voting_core::ids::{BlockHash, Height, View};
use voting_core::seams::{JournalRecord, LedgerHead};

use super::blocks::{BlockReader, BlockWriter, Layout};
use super::checksum::{append_checksum, strip_checksum};
use super::error::TransactionError;

const STATE: TableDefinition<'_, (), &[u8]> = TableDefinition::new("state");
const JOURNAL: TableDefinition<'_, u64, &[u8]> = TableDefinition::new("journal");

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

/// What a writer must know of the tables.
#[derive(Debug)]
pub(super) struct Tables {
    layout: Layout,
    state: State,
    /// Number, checksum and view of each journal record, in order.
    index: VecDeque<(u64, u128, View)>,
}

impl Tables {
    pub(super) fn create(tx: &WriteTransaction) -> Result<(), TransactionError> {
        State::default().write(&mut tx.open_table(STATE)?)?;
        tx.open_table(JOURNAL)?;
        BlockWriter::open(tx, Layout::InPieces).map(drop)
    }

    /// Checks the journal and the last block against the summary.
    pub(super) fn check(tx: &ReadTransaction) -> Result<Self, TransactionError> {
        let state = State::read(&tx.open_table(STATE)?)?;
        let records = read_journal(&tx.open_table(JOURNAL)?, &state)?;
        let blocks = BlockReader::open(tx)?;
        check_head(&blocks, &state)?;
        let index = records.into_iter().map(|(number, sum, record)| (number, sum, record.view)).collect();
        Ok(Self { layout: blocks.layout(), state, index })
    }

    pub(super) fn head(&self) -> Option<LedgerHead> {
        self.state.head()
    }

    /// Removes the journal's records below `prune_below`, then appends `records` and `blocks`. After an error, `self` is useless.
    pub(super) fn write<'a>(
        &mut self,
        tx: &WriteTransaction,
        prune_below: View,
        records: &[(View, Vec<u8>)],
        blocks: impl Iterator<Item = &'a FinalizedBlock>,
    ) -> Result<(), TransactionError> {
        let (mut journal, mut stored) = (tx.open_table(JOURNAL)?, BlockWriter::open(tx, self.layout)?);
        self.prune(&mut journal, prune_below)?;
        records.iter().try_for_each(|(view, bytes)| self.append_record(&mut journal, *view, bytes))?;
        for block in blocks {
            let head = LedgerHead::of(&block.block.header);
            stored.insert(head.height.0, block.to_canonical())?;
            self.state.head = Some((head.height, head.view, head.hash));
        }
        self.state.write(&mut tx.open_table(STATE)?)
    }

    fn append_record(&mut self, journal: &mut Journal<'_>, view: View, bytes: &[u8]) -> Result<(), TransactionError> {
        let number = self.state.next_record;
        let stored = append_checksum("journal", &number.to_le_bytes(), [&view.0.to_le_bytes(), bytes].concat());
        let sum = record_sum(&stored);
        journal.insert(number, stored.as_slice())?;
        self.index.push_back((number, sum, view));
        self.state.next_record += 1;
        self.state.records += 1;
        self.state.sum = self.state.sum.wrapping_add(sum);
        Ok(())
    }

    fn prune(&mut self, journal: &mut Journal<'_>, below: View) -> Result<(), TransactionError> {
        for (number, sum, _) in self.index.iter().filter(|(.., view)| *view < below) {
            journal.remove(number)?;
            self.state.records -= 1;
            self.state.sum = self.state.sum.wrapping_sub(*sum);
        }
        self.index.retain(|(.., view)| *view >= below);
        Ok(())
    }
}

type Journal<'tx> = Table<'tx, u64, &'static [u8]>;

pub(super) fn stored_journal(tx: &ReadTransaction) -> Result<Vec<JournalRecord>, TransactionError> {
    let records = read_journal(&tx.open_table(JOURNAL)?, &State::read(&tx.open_table(STATE)?)?)?;
    Ok(records.into_iter().map(|(.., record)| record).collect())
}

/// Returns `limit` blocks from height `from`, or as many as there are.
pub(super) fn stored_blocks(tx: &ReadTransaction, from: u64, limit: usize) -> Result<Vec<FinalizedBlock>, TransactionError> {
    let (head, blocks) = (State::read(&tx.open_table(STATE)?)?.height().0, BlockReader::open(tx)?);
    (from..=head).take(limit).map(|height| decode_block(height, &blocks.get(height)?)).collect()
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
