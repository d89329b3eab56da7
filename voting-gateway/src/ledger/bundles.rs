//! Streams an election's bundle from the ledger.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use futures_util::{StreamExt as _, stream};
use poem::Body;
use tracing::warn;
use voting_cluster::Chain;
use voting_core::archive::Anchor;
use voting_core::bundle::BundleWriter;
use voting_core::ids::{ElectionId, Height};
use voting_core::seams::Ledger;
use voting_core::state::{ElectionState, LedgerState, Refusal};

use crate::codes::Code;
use crate::problem::Problem;
use crate::state::GatewayState;

/// Blocks read at a time.
const PAGE_LEN: usize = 16;
/// A bundle is written and sent in pieces of about this size, so that a download needs little memory.
const PIECE_BYTES: usize = 256 * 1024;
/// Attempts to end a bundle at a block that has its own certificate.
const MAX_ATTEMPTS: usize = 20;
const NEXT_BLOCK_TIMEOUT: Duration = Duration::from_millis(500);

/// The part of a bundle that is not written yet.
struct Remainder {
    ledger: Arc<dyn Ledger>,
    writer: BundleWriter<Vec<u8>>,
    next: Height,
    election: Arc<ElectionState>,
    anchor: Anchor,
}

impl GatewayState {
    /// Returns a bundle that ends at the newest block. The short bundle of an archived election ends at its anchor instead.
    ///
    /// The last block needs its own certificate. If it has none, this waits for the next block. An error after the first piece
    /// breaks the connection, so that no client takes a part for the whole.
    pub(crate) async fn bundle(&self, id: ElectionId, is_short: bool) -> Result<Body, Problem> {
        let (first, rest) = self.begin_bundle(id, is_short).await?.write_piece().await.map_err(Problem::internal)?;
        if rest.is_none() {
            return Ok(Body::from(first));
        }
        let rest = stream::try_unfold(rest, move |rest| async move {
            let Some(rest) = rest else { return Ok(None) };
            rest.write_piece().await.inspect_err(|error| warn!(election = %id, %error, "a bundle breaks off")).map(Some)
        });
        Ok(Body::from_bytes_stream(stream::iter([Ok(first)]).chain(rest)))
    }

    async fn begin_bundle(&self, id: ElectionId, is_short: bool) -> Result<Remainder, Problem> {
        let chain = self.chains.of(id);
        let replica = &chain.replica;
        let archive = replica.archive(id).filter(|_| is_short);
        for _ in 0..MAX_ATTEMPTS {
            let state = replica.state();
            let anchor = archive.as_ref().map(|archive| archive.anchor().clone()).or_else(|| Anchor::at(&state, id));
            let (election, anchor) = state.election(id).zip(anchor).ok_or(Refusal::UnknownElection { election: id })?;
            let last = chain.ledger.block(anchor.height).await.map_err(Problem::internal)?;
            if last.ok_or_else(|| Problem::internal("the ledger ends before the state"))?.certificate.is_some() {
                return self.write_opening(&chain, &state, Arc::clone(election), anchor).await;
            }
            if tokio::time::timeout(NEXT_BLOCK_TIMEOUT, replica.reached(state.height().next())).await.is_err() {
                break;
            }
        }
        Err(Code::NotCertifiedYet.into())
    }

    async fn write_opening(
        &self,
        chain: &Chain,
        state: &LedgerState,
        election: Arc<ElectionState>,
        anchor: Anchor,
    ) -> Result<Remainder, Problem> {
        let mut handovers = self.chains.handovers(chain, state).await?;
        let too_late = state.epochs().iter().filter(|(begins, _)| *begins > anchor.height.next()).count();
        handovers.truncate(handovers.len().saturating_sub(too_late));
        let writer = BundleWriter::begin(Vec::new(), &self.backend.genesis, chain.partition, &handovers, election.id());
        let next = election.acts().first().map_or(Height(1), |act| act.position.height);
        Ok(Remainder { ledger: Arc::clone(&chain.ledger), writer: writer.map_err(Problem::internal)?, next, election, anchor })
    }
}

impl Remainder {
    /// Returns the next piece, and what remains after it.
    async fn write_piece(mut self) -> io::Result<(Vec<u8>, Option<Self>)> {
        while self.next <= self.anchor.height {
            if self.writer.get_mut().len() >= PIECE_BYTES {
                return Ok((std::mem::take(self.writer.get_mut()), Some(self)));
            }
            let limit = PAGE_LEN.min((self.anchor.height.0 - self.next.0 + 1) as usize);
            let blocks = self.ledger.blocks(self.next, limit).await.map_err(io::Error::other)?;
            if blocks.is_empty() {
                return Err(io::Error::other("the ledger ends before the state"));
            }
            for block in &blocks {
                self.writer.block(block).map_err(io::Error::other)?;
                self.next = block.block.header.height.next();
            }
        }
        Ok((self.writer.finish_at(&self.election, &self.anchor).map_err(io::Error::other)?, None))
    }
}
