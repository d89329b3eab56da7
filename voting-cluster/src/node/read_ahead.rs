//! Reads a ledger for a replay. Only applying the blocks is sequential, so other cores check and decode the next page meanwhile.

use std::ops::RangeInclusive;
use std::sync::Arc;

use rayon::prelude::*;
use tokio::task::JoinHandle;
use voting_core::block::FinalizedBlock;
use voting_core::ids::Height;
use voting_core::seams::{Ledger, LedgerError};

use crate::apply::{DecodedEntries, decode_entries};

/// Two pages are in memory, each as bytes and decoded. With full blocks of sealed ballots, that is about 130 MB.
const PAGE_BLOCKS: usize = 16;

/// Consecutive blocks. Those among the heights of an archived election are not decoded, because a replay skips most of them.
pub(super) type Page = Vec<(FinalizedBlock, Option<DecodedEntries>)>;

/// The pages of a ledger, from its first block. At most one is ahead of the caller.
pub(super) struct Pages {
    ledger: Arc<dyn Ledger>,
    archived: Arc<[RangeInclusive<Height>]>,
    from: Height,
    ahead: Option<JoinHandle<Page>>,
}

impl Pages {
    pub(super) fn read(ledger: Arc<dyn Ledger>, archived: Arc<[RangeInclusive<Height>]>) -> Self {
        Self { ledger, archived, from: Height(1), ahead: None }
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
        let archived = Arc::clone(&self.archived);
        let decode = move |finalized: FinalizedBlock| {
            let is_archived = archived.iter().any(|heights| heights.contains(&finalized.block.header.height));
            let entries = (!is_archived).then(|| decode_entries(&finalized.block));
            (finalized, entries)
        };
        Ok((!blocks.is_empty()).then(|| tokio::task::spawn_blocking(move || blocks.into_par_iter().map(decode).collect())))
    }
}
