//! Reads the blocks of one message, for an authority or a follower that is behind.

use voting_consensus::{MAX_CATCH_UP_BLOCKS, trim_to_message};
use voting_core::block::{FinalizedBlock, MAX_BLOCK_BYTES};
use voting_core::ids::Height;
use voting_core::seams::transport::MAX_MESSAGE_BYTES;
use voting_core::seams::{Ledger, LedgerError};

/// The most that the entries of blocks may have before one of them is final.
///
/// Only the last of such blocks may get a certificate, and a message must end with one. If they did not fit into a message, nobody
/// who lacks them could ever catch up. The rest of the message is for headers, and for the empty blocks that may follow.
pub(crate) const MAX_PENDING_BYTES: usize = MAX_BLOCK_BYTES / 8 * 7;
/// Blocks read at a time. A message holds hundreds of small blocks, but only two of the largest.
const BLOCKS_PER_READ: usize = 8;

/// Returns as many blocks as one message holds, starting at `from`. The last one has a certificate.
pub(crate) async fn message_of_blocks(ledger: &dyn Ledger, from: Height) -> Result<Vec<FinalizedBlock>, LedgerError> {
    let mut blocks = Vec::new();
    let mut bytes = 0;
    while blocks.len() < MAX_CATCH_UP_BLOCKS && bytes < MAX_MESSAGE_BYTES {
        let next = Height(from.0.saturating_add(blocks.len() as u64));
        let read = ledger.blocks(next, BLOCKS_PER_READ).await?;
        let is_at_head = read.len() < BLOCKS_PER_READ;
        for finalized in read {
            bytes += finalized.block.entries.iter().map(|entry| entry.as_slice().len()).sum::<usize>();
            blocks.push(finalized);
        }
        if is_at_head {
            break;
        }
    }
    trim_to_message(&mut blocks);
    Ok(blocks)
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicUsize, Ordering};

    use async_trait::async_trait;
    use voting_core::block::EntryBytes;
    use voting_core::seams::{JournalRecord, LedgerBatch, LedgerHead};
    use voting_core::testing::conformance::ledger::{CHAIN, blocks};

    use super::*;

    /// A ledger that counts the blocks that are read.
    struct Counting {
        blocks: Vec<FinalizedBlock>,
        read: AtomicUsize,
    }

    impl Counting {
        /// Every second block has a certificate.
        fn with_blocks_of(bytes: usize) -> Self {
            let mut blocks = blocks(CHAIN, 300);
            let entry = EntryBytes::new(vec![0; bytes / 16]);
            for finalized in &mut blocks {
                finalized.block.entries = vec![entry.clone(); 16];
            }
            Self { blocks, read: AtomicUsize::new(0) }
        }
    }

    #[async_trait]
    impl Ledger for Counting {
        async fn write(&self, _: LedgerBatch) -> Result<(), LedgerError> {
            Ok(())
        }

        async fn journal(&self) -> Result<Vec<JournalRecord>, LedgerError> {
            Ok(Vec::new())
        }

        async fn head(&self) -> Result<Option<LedgerHead>, LedgerError> {
            Ok(None)
        }

        async fn blocks(&self, from: Height, limit: usize) -> Result<Vec<FinalizedBlock>, LedgerError> {
            let found: Vec<_> = self.blocks.iter().skip(from.0 as usize - 1).take(limit).cloned().collect();
            self.read.fetch_add(found.len(), Ordering::Relaxed);
            Ok(found)
        }
    }

    #[tokio::test]
    async fn few_more_blocks_are_read_than_a_message_holds() {
        let ledger = Counting::with_blocks_of(800_000);
        assert_eq!(message_of_blocks(&ledger, Height(1)).await.unwrap().len(), 5);
        assert_eq!(ledger.read.load(Ordering::Relaxed), BLOCKS_PER_READ);
    }

    #[tokio::test]
    async fn small_blocks_fill_a_message_or_end_at_the_last_certificate() {
        let ledger = Counting::with_blocks_of(160);
        assert_eq!(message_of_blocks(&ledger, Height(2)).await.unwrap(), ledger.blocks[1..=MAX_CATCH_UP_BLOCKS]);
        assert_eq!(message_of_blocks(&ledger, Height(290)).await.unwrap(), ledger.blocks[289..299]);
        assert!(message_of_blocks(&ledger, Height(301)).await.unwrap().is_empty());
    }
}
