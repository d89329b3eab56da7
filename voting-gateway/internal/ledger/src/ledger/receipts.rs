//! Builds receipts and election proofs on demand.

use std::sync::Arc;
use std::time::Duration;

use tokio::time::{Instant, timeout_at};
use voting_api::codes::Code;
use voting_cluster::Chain;
use voting_core::block::FinalizedBlock;
use voting_core::ids::{BallotHash, ElectionId, Height};
use voting_core::receipt::{BlockReceipts, BuildReceiptError, ElectionProof, Receipt};
use voting_core::state::Position;
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;

use super::ballot_name::BallotName;
use super::service::Ledgers;

/// Blocks read at a time in search of the next certificate. Usually the first block has one.
const PAGE_LEN: usize = 8;
/// Maximum number of blocks between a ballot and a certificate. Pipelining is far shallower.
const MAX_BLOCKS: usize = 256;
/// How long to wait for a block that has its own certificate.
const CERTIFICATE_WAIT: Duration = Duration::from_secs(5);

impl Ledgers {
    /// Returns the receipt of the ballot at `position`, and the time when it was recorded.
    pub async fn receipt(&self, election: ElectionId, position: Position) -> Result<(Receipt, Timestamp), Problem> {
        let chain = self.chains.of(election);
        let known = self.receipts.lock().peek(&(chain.partition, position.height)).cloned();
        let block = match known {
            Some(block) => block,
            None => self.prepare(&chain, position.height).await?,
        };
        Ok((block.receipt(position.index).map_err(Problem::internal)?, block.header().timestamp))
    }

    /// Returns a proof of an election's state at the newest block. If that block has no certificate of its own, waits for one
    /// that has.
    pub async fn election_proof(&self, election: ElectionId) -> Result<ElectionProof, Problem> {
        let chain = self.chains.of(election);
        let replica = &chain.replica;
        let (mut heights, until) = (replica.heights(), Instant::now() + CERTIFICATE_WAIT);
        loop {
            let state = replica.state();
            let last = match replica.recent(state.height()) {
                Some(committed) => Some(Arc::clone(&committed.block)),
                None => chain.ledger.block(state.height()).await.map_err(Problem::internal)?.map(Arc::new),
            };
            if let Some(block) = last.filter(|block| block.certificate.is_some()) {
                let proof = ElectionProof::build(&block, &state, election);
                return proof.ok_or_else(|| Problem::no_election(election));
            }
            if !matches!(timeout_at(until, heights.changed()).await, Ok(Ok(()))) {
                return Err(Code::NotCertifiedYet.into());
            }
        }
    }

    async fn prepare(&self, chain: &Chain, height: Height) -> Result<Arc<BlockReceipts>, Problem> {
        let recent = chain.replica.recent(height).map(|committed| committed.block.as_ref().clone());
        let mut blocks: Vec<FinalizedBlock> = recent.into_iter().collect();
        loop {
            match BlockReceipts::new(&blocks, height) {
                Ok(block) => {
                    let block = Arc::new(block);
                    self.receipts.lock().put((chain.partition, block.header().height), Arc::clone(&block));
                    return Ok(block);
                }
                Err(BuildReceiptError::NotCertified(_) | BuildReceiptError::NoBlock(_)) if blocks.len() < MAX_BLOCKS => {}
                Err(error) => return Err(Problem::internal(error)),
            }
            let from = Height(height.0 + blocks.len() as u64);
            let page = chain.ledger.blocks(from, PAGE_LEN).await.map_err(Problem::internal)?;
            if page.is_empty() {
                return Err(Problem::internal(format!("the ledger ends before a certificate for block {height}")));
            }
            blocks.extend(page);
        }
    }

    /// Resolves a ballot hash or code. A code resolves only once its ballot is recorded.
    pub fn resolve_ballot(&self, text: &str) -> Result<BallotHash, Problem> {
        let code = match text.parse::<BallotName>()? {
            BallotName::Hash(hash) => return Ok(hash),
            BallotName::Code(code) => code,
        };
        let found = self.chains.all().iter().find_map(|chain| chain.replica.find_code(code));
        let (_, hash, _) = found.ok_or_else(|| Problem::new(Code::UnknownBallot, format!("no ballot {code} is recorded")))?;
        Ok(hash)
    }
}
