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
pub(super) type Page<A> = Vec<(FinalizedBlock, Prepared<A>)>;

/// What is known of a block's entries before its turn.
pub(super) enum Prepared<A> {
    Decoded(DecodedEntries),
    /// The block is among the heights of an archived election, so a replay skips most of its entries.
    Archived {
        elections: EntryElections,
        /// The archives whose heights begin with this block.
        begun: Vec<A>,
    },
}

/// The pages of a ledger, from its first block. At most one is ahead of the caller.
pub(super) struct Pages<A> {
    ledger: Arc<dyn Ledger>,
    /// The archives that begin after the blocks read so far, with their heights, the next one last.
    archives: Vec<(RangeInclusive<Height>, A)>,
    /// The last height of those that have begun.
    archived_through: Height,
    from: Height,
    ahead: Option<JoinHandle<Page<A>>>,
}

impl<A: Send + 'static> Pages<A> {
    pub(super) fn read(ledger: Arc<dyn Ledger>, mut archives: Vec<(RangeInclusive<Height>, A)>) -> Self {
        archives.sort_by_key(|(heights, _)| Reverse(*heights.start()));
        Self { ledger, archives, archived_through: Height(0), from: Height(1), ahead: None }
    }

    /// Returns the next page, or `None` at the end.
    pub(super) async fn next(&mut self) -> Result<Option<Page<A>>, LedgerError> {
        if self.from == Height(1) {
            self.ahead = self.start_decoding().await?;
        }
        let Some(decoding) = self.ahead.take() else { return Ok(None) };
        self.ahead = self.start_decoding().await?;
        decoding.await.map(Some).map_err(|error| LedgerError::Io(error.to_string()))
    }

    async fn start_decoding(&mut self) -> Result<Option<JoinHandle<Page<A>>>, LedgerError> {
        let blocks = self.ledger.blocks(self.from, PAGE_BLOCKS).await?;
        self.from = Height(self.from.0 + blocks.len() as u64);
        let blocks: Vec<_> =
            blocks.into_iter().map(|finalized| (self.begun_at(finalized.block.header.height), finalized)).collect();
        let decode = |(begun, finalized): (Option<Vec<A>>, FinalizedBlock)| {
            let prepared = match begun {
                Some(begun) => Prepared::Archived { elections: elections_of(&finalized.block), begun },
                None => Prepared::Decoded(decode_entries(&finalized.block)),
            };
            (finalized, prepared)
        };
        Ok((!blocks.is_empty()).then(|| tokio::task::spawn_blocking(move || blocks.into_par_iter().map(decode).collect())))
    }

    /// Returns the archives that begin at a height, or `None` if no archive covers it. The heights must ascend from call to call.
    fn begun_at(&mut self, height: Height) -> Option<Vec<A>> {
        let mut begun = Vec::new();
        while let Some((heights, archive)) = self.archives.pop_if(|(heights, _)| *heights.start() <= height) {
            self.archived_through = self.archived_through.max(*heights.end());
            begun.push(archive);
        }
        (height <= self.archived_through).then_some(begun)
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
        let archived = [(30, 38), (3, 20), (5, 9)].map(|(first, last)| (Height(first)..=Height(last), first));
        let (mut pages, mut seen) = (Pages::read(ledger, archived.into()), Vec::new());
        while let Some(page) = pages.next().await.unwrap() {
            for (finalized, prepared) in page {
                let height = finalized.block.header.height.0;
                seen.push((height, matches!(prepared, Prepared::Decoded(_))));
                if let Prepared::Archived { begun, .. } = prepared {
                    assert_eq!(begun, Vec::from_iter([3, 5, 30].into_iter().filter(|first| *first == height)));
                }
            }
        }
        assert_eq!(seen, (1..=40).map(|height| (height, !matches!(height, 3..=20 | 30..=38))).collect::<Vec<_>>());
    }
}
