//! Reads a ledger for a replay. Only applying the blocks is sequential, so other cores check and decode the next page meanwhile.

use std::cmp::Reverse;
use std::ops::RangeInclusive;
use std::sync::Arc;

use rayon::prelude::*;
use tokio::task::JoinHandle;
use voting_core::block::FinalizedBlock;
use voting_core::ids::Height;
use voting_core::seams::{Ledger, LedgerError};

use crate::apply::{DecodedEntries, EntryElections, decode_entries, elections_of};

/// Two pages are in memory, each as bytes and decoded. With full blocks of sealed ballots, that is about 130 MB.
const PAGE_BLOCKS: usize = 16;

/// Consecutive blocks.
pub(super) type Page = Vec<(FinalizedBlock, Prepared)>;

/// What is known of a block's entries before its turn.
pub(super) enum Prepared {
    Decoded(DecodedEntries),
    /// The block is among the heights of an archived election, so a replay skips most of its entries.
    Archived(EntryElections),
}

/// The pages of a ledger, from its first block. At most one is ahead of the caller.
pub(super) struct Pages {
    ledger: Arc<dyn Ledger>,
    /// The heights of the archived elections that begin after the blocks read so far, the next one last.
    archived: Vec<RangeInclusive<Height>>,
    /// The last height of those that have begun.
    archived_through: Height,
    from: Height,
    ahead: Option<JoinHandle<Page>>,
}

impl Pages {
    pub(super) fn read(ledger: Arc<dyn Ledger>, mut archived: Vec<RangeInclusive<Height>>) -> Self {
        archived.sort_by_key(|heights| Reverse(*heights.start()));
        Self { ledger, archived, archived_through: Height(0), from: Height(1), ahead: None }
    }

    /// Returns the next page, or `None` at the end.
    pub(super) async fn next(&mut self) -> Result<Option<Page>, LedgerError> {
        if self.from == Height(1) {
            self.ahead = self.start_decoding().await?;
        }
        let Some(decoding) = self.ahead.take() else { return Ok(None) };
        self.ahead = self.start_decoding().await?;
        decoding.await.map(Some).map_err(|error| LedgerError::Io(error.to_string()))
    }

    async fn start_decoding(&mut self) -> Result<Option<JoinHandle<Page>>, LedgerError> {
        let blocks = self.ledger.blocks(self.from, PAGE_BLOCKS).await?;
        self.from = Height(self.from.0 + blocks.len() as u64);
        let blocks: Vec<_> =
            blocks.into_iter().map(|finalized| (self.is_archived(finalized.block.header.height), finalized)).collect();
        let decode = |(is_archived, finalized): (bool, FinalizedBlock)| {
            let block = &finalized.block;
            let prepared =
                if is_archived { Prepared::Archived(elections_of(block)) } else { Prepared::Decoded(decode_entries(block)) };
            (finalized, prepared)
        };
        Ok((!blocks.is_empty()).then(|| tokio::task::spawn_blocking(move || blocks.into_par_iter().map(decode).collect())))
    }

    /// The heights must ascend from call to call.
    fn is_archived(&mut self, height: Height) -> bool {
        while let Some(heights) = self.archived.pop_if(|heights| *heights.start() <= height) {
            self.archived_through = self.archived_through.max(*heights.end());
        }
        height <= self.archived_through
    }
}

#[cfg(test)]
mod tests {
    use voting_core::seams::LedgerBatch;
    use voting_core::testing::TestChain;

    use super::*;
    use crate::ledger::MemoryLedger;

    #[tokio::test]
    async fn all_blocks_come_in_order_and_only_those_outside_archives_are_decoded() {
        let (mut chain, ledger) = (TestChain::new(1), Arc::new(MemoryLedger::new()));
        (0..40).for_each(|_| drop(chain.append(&[])));
        ledger.write(LedgerBatch { blocks: chain.blocks, ..LedgerBatch::default() }).await.unwrap();
        let archived = [(30, 38), (3, 20), (5, 9)].map(|(first, last)| Height(first)..=Height(last));
        let (mut pages, mut seen) = (Pages::read(ledger, archived.into()), Vec::new());
        while let Some(page) = pages.next().await.unwrap() {
            seen.extend(
                page.iter()
                    .map(|(finalized, prepared)| (finalized.block.header.height.0, matches!(prepared, Prepared::Decoded(_)))),
            );
        }
        assert_eq!(seen, (1..=40).map(|height| (height, !matches!(height, 3..=20 | 30..=38))).collect::<Vec<_>>());
    }
}
