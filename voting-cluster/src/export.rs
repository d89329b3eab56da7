//! Streams an election's [bundle](voting_core::bundle) from a ledger. Several cores read and encode the blocks ahead.

use std::io;
use std::sync::Arc;

use futures_util::stream::{self, BoxStream};
use futures_util::{StreamExt as _, TryStreamExt as _};
use voting_core::archive::Anchor;
use voting_core::bundle::{BundleWriter, EncodedBlock};
use voting_core::ids::{ElectionId, Height};
use voting_core::seams::Ledger;
use voting_core::state::ElectionState;

use crate::task::blocking;

/// Blocks that one core reads and encodes at a time.
const PAGE_BLOCKS: usize = 8;
/// Bounds the memory of one download. Four cores already fill a gigabit link several times.
const MAX_PAGES_AHEAD: usize = 4;
/// A piece ends with the page that reaches this size.
const PIECE_BYTES: usize = 256 * 1024;

/// The part of a bundle that is not written yet.
pub struct Export {
    writer: BundleWriter<Vec<u8>>,
    pages: BoxStream<'static, io::Result<Vec<EncodedBlock>>>,
    election: Arc<ElectionState>,
    anchor: Anchor,
}

impl Export {
    /// Continues a bundle that `writer` has begun, from the election's first block to the anchor's, which needs a certificate.
    #[must_use]
    pub fn new(ledger: Arc<dyn Ledger>, writer: BundleWriter<Vec<u8>>, election: Arc<ElectionState>, anchor: Anchor) -> Self {
        let (id, first, last) = (election.id(), election.acts().first().map_or(1, |act| act.position.height.0), anchor.height.0);
        let votes: Arc<[ElectionId]> = election.votes().into();
        let pages = stream::iter((first..=last).step_by(PAGE_BLOCKS)).map(move |from| {
            let blocks = PAGE_BLOCKS.min((last - from + 1) as usize);
            // A task of its own goes on while the caller sends a piece.
            tokio::spawn(encode_page(Arc::clone(&ledger), (id, Arc::clone(&votes)), Height(from), blocks))
        });
        let pages = pages.buffered(rayon::current_num_threads().min(MAX_PAGES_AHEAD)).map(|page| page?).boxed();
        Self { writer, pages, election, anchor }
    }

    /// Returns the next piece, and what remains after it.
    ///
    /// # Errors
    /// The ledger fails, or its blocks do not lead to the anchor.
    pub async fn write_piece(mut self) -> io::Result<(Vec<u8>, Option<Self>)> {
        while self.writer.get_mut().len() < PIECE_BYTES {
            let Some(page) = self.pages.try_next().await? else {
                return Ok((self.writer.finish_at(&self.election, &self.anchor).map_err(io::Error::other)?, None));
            };
            page.into_iter().try_for_each(|block| self.writer.encoded_block(block)).map_err(io::Error::other)?;
        }
        Ok((std::mem::take(self.writer.get_mut()), Some(self)))
    }
}

impl std::fmt::Debug for Export {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Export").field("election", &self.election.id()).finish_non_exhaustive()
    }
}

async fn encode_page(
    ledger: Arc<dyn Ledger>,
    (election, votes): (ElectionId, Arc<[ElectionId]>),
    from: Height,
    len: usize,
) -> io::Result<Vec<EncodedBlock>> {
    let blocks = ledger.blocks(from, len).await.map_err(io::Error::other)?;
    if blocks.len() < len {
        return Err(io::Error::other("the ledger ends before the state"));
    }
    blocking(move || {
        blocks.iter().map(|block| EncodedBlock::with_votes(block, election, &votes).map_err(io::Error::other)).collect()
    })
    .await
}

#[cfg(test)]
mod tests {
    use voting_core::ids::PartitionId;
    use voting_core::seams::LedgerBatch;
    use voting_core::testing::{TestChain, definition};

    use super::*;
    use crate::ledger::MemoryLedger;

    #[tokio::test]
    async fn pages_join_to_the_bundle_of_one_thread_and_a_short_ledger_is_an_error() {
        let (mut chain, election) = (TestChain::new(1), definition(1, &["Ada", "Bob"]));
        chain.open_election(&election, 3).unwrap();
        (0..(MAX_PAGES_AHEAD + 1) * PAGE_BLOCKS).for_each(|_| drop(chain.append(&[])));
        let begin = || BundleWriter::begin(Vec::new(), &chain.genesis, PartitionId::MAIN, &[], election.id).unwrap();
        let export = async |blocks: usize| {
            let ledger = Arc::new(MemoryLedger::new());
            ledger.write(LedgerBatch { blocks: chain.blocks[..blocks].to_vec(), ..LedgerBatch::default() }).await.unwrap();
            let (state, anchor) = chain.state.election(election.id).zip(Anchor::at(&chain.state, election.id)).unwrap();
            Export::new(ledger, begin(), Arc::clone(state), anchor).write_piece().await
        };
        let mut writer = begin();
        chain.blocks.iter().for_each(|block| writer.block(block).unwrap());
        let (bundle, rest) = export(chain.blocks.len()).await.unwrap();
        assert!(rest.is_none() && bundle == writer.finish(&chain.state).unwrap());
        assert_eq!(export(chain.blocks.len() - 1).await.unwrap_err().to_string(), "the ledger ends before the state");
    }
}
