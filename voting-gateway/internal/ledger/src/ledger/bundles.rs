//! Streams an election's bundle from the ledger.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use futures_util::StreamExt as _;
use futures_util::stream::{self, BoxStream};
use tracing::warn;
use voting_api::codes::Code;
use voting_cluster::Chain;
use voting_cluster::export::Export;
use voting_core::archive::Anchor;
use voting_core::bundle::BundleWriter;
use voting_core::ids::ElectionId;
use voting_core::state::{ElectionState, LedgerState, Refusal};
use voting_gateway_base::problem::Problem;

use super::chains::block_at;
use super::service::Ledgers;

/// Attempts to end a bundle at a block that has its own certificate.
pub(super) const MAX_ATTEMPTS: usize = 20;
pub(super) const NEXT_BLOCK_TIMEOUT: Duration = Duration::from_millis(500);

/// The bytes of a bundle.
pub enum BundleBytes {
    Whole(Vec<u8>),
    Pieces(BoxStream<'static, io::Result<Vec<u8>>>),
}

impl Ledgers {
    /// Returns a bundle that ends at the newest block. The short bundle of an archived election ends at its anchor instead.
    ///
    /// The last block needs its own certificate. If it has none, this waits for the next block. An error after the first piece
    /// breaks the connection, so that no client takes a part for the whole.
    pub async fn bundle(&self, id: ElectionId, is_short: bool) -> Result<BundleBytes, Problem> {
        let (first, rest) = self.begin_bundle(id, is_short).await?.write_piece().await.map_err(Problem::internal)?;
        if rest.is_none() {
            return Ok(BundleBytes::Whole(first));
        }
        let rest = stream::try_unfold(rest, move |rest| async move {
            let Some(rest) = rest else { return Ok(None) };
            rest.write_piece().await.inspect_err(|error| warn!(election = %id, %error, "a bundle breaks off")).map(Some)
        });
        Ok(BundleBytes::Pieces(stream::iter([Ok(first)]).chain(rest).boxed()))
    }

    async fn begin_bundle(&self, id: ElectionId, is_short: bool) -> Result<Export, Problem> {
        let chain = self.chains.of(id);
        let replica = &chain.replica;
        let archive = replica.archive(id).filter(|_| is_short);
        for _ in 0..MAX_ATTEMPTS {
            let state = replica.state();
            let anchor = archive.as_ref().map(|archive| archive.anchor().clone()).or_else(|| Anchor::at(&state, id));
            let (election, anchor) = state.election(id).zip(anchor).ok_or(Refusal::UnknownElection { election: id })?;
            if let Some(closed) = state.votes_of(election).chain([election]).filter_map(|one| one.closed_height()).max() {
                self.require_safe(id, closed).await?;
            }
            if block_at(&chain, anchor.height).await?.certificate.is_some() {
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
    ) -> Result<Export, Problem> {
        let mut handovers = self.chains.handovers(chain, state).await?;
        let too_late = state.epochs().iter().filter(|(begins, _)| *begins > anchor.height.next()).count();
        handovers.truncate(handovers.len().saturating_sub(too_late));
        let writer =
            BundleWriter::in_format(election.format(), Vec::new(), &self.genesis, chain.partition, &handovers, election.id());
        Ok(Export::new(Arc::clone(&chain.ledger), writer.map_err(Problem::internal)?, election, anchor))
    }
}
