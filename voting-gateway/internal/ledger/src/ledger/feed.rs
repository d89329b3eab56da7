//! An election's bundle in pages, for a partner that has its beginning already.
//!
//! A server that waits for its continuous copy sends only blocks that are in it. Otherwise its recovery would lose entries that the
//! partner has signed, or change sums that it has decrypted.

use std::sync::Arc;

use voting_api::codes::Code;
use voting_cluster::Chain;
use voting_core::block::FinalizedBlock;
use voting_core::bundle::{EncodedBlock, Opening, StatePath};
use voting_core::ids::{BlockHash, ElectionId, Height};
use voting_core::receipt::ElectionProof;
use voting_core::state::{ElectionState, LedgerState};
use voting_gateway_base::problem::Problem;

use super::bundles::{MAX_ATTEMPTS, NEXT_BLOCK_TIMEOUT};
use super::chains::block_at;
use super::service::Ledgers;

/// Blocks in memory at a time. A block has at most 4 MB.
const BLOCKS_AT_ONCE: usize = 8;
/// Bounds the time that a page takes. Other elections' entries must be decoded too, but hardly fill it.
const MAX_READ_BYTES: usize = 64 * 1024 * 1024;

/// Consecutive blocks of an election's bundle.
pub struct Page {
    /// The election or meeting, as it is after the last page.
    pub election: Arc<ElectionState>,
    pub opening: Opening,
    pub frames: Vec<u8>,
    /// Present on the last page. It leads from the election to the state root of the last block.
    pub path: Option<StatePath>,
}

/// The frames of a page so far.
struct Frames {
    next: Height,
    bytes: Vec<u8>,
    max_bytes: usize,
    read_bytes: usize,
}

impl Ledgers {
    /// Whether a block is one of those in an election's bundle.
    pub async fn is_in_bundle(&self, election: &ElectionState, height: Height, hash: BlockHash) -> Result<bool, Problem> {
        let chain = self.chains.of(election.id());
        if height < first_height(election) || height > chain.replica.state().height() {
            return Ok(false);
        }
        Ok(block_at(&chain, height).await?.block.header.hash() == hash)
    }

    /// Returns the blocks after one that [is in the bundle](Self::is_in_bundle), or else from the first. The page ends with the
    /// newest block, or with the one that reaches `max_bytes`.
    pub async fn feed(&self, id: ElectionId, after: Option<Height>, max_bytes: usize) -> Result<Page, Problem> {
        let chain = self.chains.of(id);
        let (state, path) = certified_state(&chain, id).await?;
        let election = state.election(id).cloned().ok_or_else(|| Problem::no_election(id))?;
        self.require_safe(id, state.height()).await?;
        let next = after.map_or_else(|| first_height(&election), Height::next);
        let frames = Frames { next, bytes: Vec::new(), max_bytes, read_bytes: 0 }.fill(&chain, &election, state.height()).await?;
        let handovers = self.chains.handovers(&chain, &state).await?;
        let opening = Opening { genesis: self.genesis().clone(), partition: chain.partition, handovers, election: id };
        Ok(Page { election, opening, path: (frames.next > state.height()).then_some(path), frames: frames.bytes })
    }
}

impl Frames {
    async fn fill(mut self, chain: &Chain, election: &Arc<ElectionState>, last: Height) -> Result<Self, Problem> {
        while self.next <= last && !self.is_full() {
            let wanted = (last.0 - self.next.0 + 1).min(BLOCKS_AT_ONCE as u64) as usize;
            let blocks = chain.ledger.blocks(self.next, wanted).await.map_err(Problem::internal)?;
            if blocks.len() < wanted {
                return Err(Problem::internal("the ledger ends before the state"));
            }
            let election = Arc::clone(election);
            self = tokio::task::spawn_blocking(move || self.with(&blocks, &election)).await.map_err(Problem::internal)??;
        }
        Ok(self)
    }

    fn with(mut self, blocks: &[FinalizedBlock], election: &ElectionState) -> Result<Self, Problem> {
        for block in blocks {
            let encoded = EncodedBlock::with_votes(block, election.id(), election.votes()).map_err(Problem::internal)?;
            self.bytes.extend(encoded.to_frame());
            self.read_bytes += block.block.entries.iter().map(|entry| entry.as_slice().len()).sum::<usize>();
            self.next = self.next.next();
            if self.is_full() {
                break;
            }
        }
        Ok(self)
    }

    fn is_full(&self) -> bool {
        self.bytes.len() >= self.max_bytes || self.read_bytes >= MAX_READ_BYTES
    }
}

/// Returns the newest state and the election's path in it. If its block has no certificate of its own, this waits for the next.
async fn certified_state(chain: &Chain, id: ElectionId) -> Result<(LedgerState, StatePath), Problem> {
    for _ in 0..MAX_ATTEMPTS {
        let state = chain.replica.state();
        state.election(id).ok_or_else(|| Problem::no_election(id))?;
        let last = block_at(chain, state.height()).await?;
        if let Some(proof) = ElectionProof::build(&last, &state, id) {
            return Ok((state, proof.path));
        }
        if tokio::time::timeout(NEXT_BLOCK_TIMEOUT, chain.replica.reached(state.height().next())).await.is_err() {
            break;
        }
    }
    Err(Code::NotCertifiedYet.into())
}

pub(super) fn first_height(election: &ElectionState) -> Height {
    election.acts().first().map_or(Height(1), |act| act.position.height)
}
