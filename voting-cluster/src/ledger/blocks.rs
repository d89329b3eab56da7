//! The tables of a ledger's blocks.
//!
//! redb gives a large value a page whose size is the next power of two, which leaves three tenths of the disk empty. So a block is
//! cut into pieces that fill their pages, and only its short end goes into the table `blocks`. One checksum covers the whole.
//!
//! A ledger from an earlier version has no table for pieces, and never gets one: its operator may still want to go back.

use redb::{ReadOnlyTable, ReadTransaction, ReadableTable, Table, TableDefinition, TableError, WriteTransaction};

use super::checksum::{append_checksum, strip_checksum};
use super::error::TransactionError;

/// The end of each block, by height.
const ENDS: TableDefinition<'_, u64, &[u8]> = TableDefinition::new("blocks");
/// What comes before it, by height and number.
const PIECES: TableDefinition<'_, (u64, u8), &[u8]> = TableDefinition::new("block_pieces");

/// redb's smallest page.
const PAGE_BYTES: usize = 4_096;
/// Room in a page for its header and the key.
const PAGE_OVERHEAD: usize = 32;

/// The encoded blocks, within one transaction.
pub(super) struct Blocks<Ends, Pieces> {
    ends: Ends,
    pieces: Option<Pieces>,
}

pub(super) type BlockReader = Blocks<ReadOnlyTable<u64, &'static [u8]>, ReadOnlyTable<(u64, u8), &'static [u8]>>;
pub(super) type BlockWriter<'tx> = Blocks<Table<'tx, u64, &'static [u8]>, Table<'tx, (u64, u8), &'static [u8]>>;

/// How a ledger stores its blocks. This is fixed when it is created.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Layout {
    Whole,
    InPieces,
}

impl BlockReader {
    pub(super) fn open(tx: &ReadTransaction) -> Result<Self, TransactionError> {
        let pieces = match tx.open_table(PIECES) {
            Err(TableError::TableDoesNotExist(_)) => None,
            table => Some(table?),
        };
        Ok(Self { ends: tx.open_table(ENDS)?, pieces })
    }

    pub(super) const fn layout(&self) -> Layout {
        if self.pieces.is_some() { Layout::InPieces } else { Layout::Whole }
    }
}

impl<'tx> BlockWriter<'tx> {
    /// Opens the tables of a layout, or creates them.
    pub(super) fn open(tx: &'tx WriteTransaction, layout: Layout) -> Result<Self, TransactionError> {
        Ok(Self { ends: tx.open_table(ENDS)?, pieces: (layout == Layout::InPieces).then(|| tx.open_table(PIECES)).transpose()? })
    }

    /// Adds a block at a new height.
    pub(super) fn insert(&mut self, height: u64, block: Vec<u8>) -> Result<(), TransactionError> {
        let stored = append_checksum("blocks", &height.to_le_bytes(), block);
        let (mut rest, mut number) = (stored.as_slice(), 0);
        while let Some(pieces) = self.pieces.as_mut().filter(|_| rest.len() + PAGE_OVERHEAD > PAGE_BYTES) {
            let (piece, later) = rest.split_at((1 << (rest.len() + PAGE_OVERHEAD).ilog2()) - PAGE_OVERHEAD);
            pieces.insert((height, number), piece)?;
            (rest, number) = (later, number + 1);
        }
        self.ends.insert(height, rest)?;
        Ok(())
    }
}

impl<Ends: ReadableTable<u64, &'static [u8]>, Pieces: ReadableTable<(u64, u8), &'static [u8]>> Blocks<Ends, Pieces> {
    pub(super) fn count(&self) -> Result<u64, TransactionError> {
        Ok(self.ends.len()?)
    }

    /// Returns a block, after verifying its checksum.
    pub(super) fn get(&self, height: u64) -> Result<Vec<u8>, TransactionError> {
        let end = self.ends.get(height)?.ok_or_else(|| TransactionError::Damaged(format!("block {height} is missing")))?;
        let mut stored = Vec::new();
        if let Some(pieces) = &self.pieces {
            for piece in pieces.range((height, 0)..=(height, u8::MAX))? {
                stored.extend_from_slice(piece?.1.value());
            }
        }
        stored.extend_from_slice(end.value());
        let len = strip_checksum("blocks", &height.to_le_bytes(), &stored)?.len();
        stored.truncate(len);
        Ok(stored)
    }
}

#[cfg(test)]
mod tests {
    use redb::backends::InMemoryBackend;
    use redb::{Database, ReadableDatabase as _};

    use super::*;

    fn block(len: usize) -> Vec<u8> {
        (0..len).map(|at| (at % 251) as u8).collect()
    }

    fn filled(layout: Layout, lens: &[usize]) -> Database {
        let database = Database::builder().create_with_backend(InMemoryBackend::new()).unwrap();
        let tx = database.begin_write().unwrap();
        for (height, len) in (1..).zip(lens) {
            BlockWriter::open(&tx, layout).unwrap().insert(height, block(*len)).unwrap();
        }
        tx.commit().unwrap();
        database
    }

    #[test]
    fn blocks_around_every_boundary_come_back_in_both_layouts() {
        let lens: Vec<_> = (1..=4).flat_map(|pages| pages * PAGE_BYTES - 90..pages * PAGE_BYTES).chain([0, 4 << 20]).collect();
        for layout in [Layout::Whole, Layout::InPieces] {
            let database = filled(layout, &lens);
            let blocks = BlockReader::open(&database.begin_read().unwrap()).unwrap();
            assert_eq!((blocks.layout(), blocks.count().unwrap()), (layout, lens.len() as u64));
            (1..).zip(&lens).for_each(|(height, len)| assert!(blocks.get(height).unwrap() == block(*len), "{len}"));
        }
    }

    #[test]
    fn pieces_fill_their_pages() {
        let lens: Vec<_> = (8_000..64_000).step_by(701).collect();
        let percent = |layout| {
            let stats = filled(layout, &lens).begin_write().unwrap().stats().unwrap();
            100 * stats.allocated_pages() as usize * stats.page_size() / lens.iter().sum::<usize>()
        };
        let (whole, in_pieces) = (percent(Layout::Whole), percent(Layout::InPieces));
        assert!(whole > 130 && in_pieces < 110, "{whole}, {in_pieces}");
    }

    #[test]
    fn a_missing_piece_is_damage() {
        let database = filled(Layout::InPieces, &[15_000]);
        let tx = database.begin_write().unwrap();
        assert!(tx.open_table(PIECES).unwrap().remove((1, 1)).unwrap().is_some());
        assert!(matches!(BlockWriter::open(&tx, Layout::InPieces).unwrap().get(1), Err(TransactionError::Damaged(_))));
    }
}
