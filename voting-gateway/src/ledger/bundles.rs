//! Writes an election's bundle from the ledger.

use std::time::Duration;

use voting_core::archive::Anchor;
use voting_core::bundle::{BundleWriter, WriteBundleError};
use voting_core::ids::{ElectionId, Height};
use voting_core::state::{LedgerState, Refusal};

use crate::codes::Code;
use crate::problem::Problem;
use crate::state::GatewayState;

/// Blocks read at a time.
const PAGE_LEN: usize = 64;
/// Attempts to end a bundle at a block that has its own certificate.
const MAX_ATTEMPTS: usize = 20;
const NEXT_BLOCK_TIMEOUT: Duration = Duration::from_millis(500);

impl GatewayState {
    /// Returns a bundle that ends at the newest block. The short bundle of an archived election ends at its anchor instead.
    ///
    /// The last block needs its own certificate. If it has none, this waits for the next block.
    pub(crate) async fn bundle(&self, id: ElectionId, is_short: bool) -> Result<Vec<u8>, Problem> {
        let replica = &self.backend.replica;
        let archive = replica.archive(id).filter(|_| is_short);
        for _ in 0..MAX_ATTEMPTS {
            let state = replica.state();
            let anchor = archive.as_ref().map(|archive| archive.anchor().clone()).or_else(|| Anchor::at(&state, id));
            let (election, anchor) = state.election(id).zip(anchor).ok_or(Refusal::UnknownElection { election: id })?;
            let first = election.acts().first().map_or(Height(1), |act| act.position.height);
            match self.bundle_blocks(id, &state, first, anchor.height).await?.finish_at(election, &anchor) {
                Err(WriteBundleError::NotCertified) => {}
                written => return written.map_err(Problem::internal),
            }
            if tokio::time::timeout(NEXT_BLOCK_TIMEOUT, replica.reached(state.height().next())).await.is_err() {
                break;
            }
        }
        Err(Code::NotCertifiedYet.into())
    }

    async fn bundle_blocks(
        &self,
        id: ElectionId,
        state: &LedgerState,
        first: Height,
        last: Height,
    ) -> Result<BundleWriter<Vec<u8>>, Problem> {
        let backend = &self.backend;
        let mut handovers = self.handovers(state).await?;
        handovers.truncate(state.epochs().iter().skip(1).take_while(|(begins, _)| *begins <= last.next()).count());
        let mut writer =
            BundleWriter::begin(Vec::new(), &backend.genesis, backend.partition, &handovers, id).map_err(Problem::internal)?;
        let mut next = first;
        while next <= last {
            let limit = PAGE_LEN.min((last.0 - next.0 + 1) as usize);
            let blocks = backend.ledger.blocks(next, limit).await.map_err(Problem::internal)?;
            if blocks.is_empty() {
                return Err(Problem::internal("the ledger ends before the state"));
            }
            for block in &blocks {
                writer.block(block).map_err(Problem::internal)?;
                next = block.block.header.height.next();
            }
        }
        Ok(writer)
    }
}
