//! The final blocks of all chains, as one stream for the hub.

use std::collections::BTreeMap;
use std::sync::Arc;

use futures_util::stream::{self, BoxStream, SelectAll, StreamExt as _};
use tokio::sync::broadcast::error::RecvError;
use tokio::sync::watch;
use tracing::debug;
use voting_cluster::{Chain, Committed, Replica};
use voting_core::ids::{Height, PartitionId};
use voting_core::seams::Ledger;
use voting_core::state::{LedgerState, Position};

/// Where one chain's blocks come from.
#[derive(Clone)]
pub(super) struct Source {
    pub(super) replica: Arc<Replica>,
    pub(super) ledger: Arc<dyn Ledger>,
}

/// The next thing that the hub must handle.
pub(super) enum Update {
    Block(Arc<Committed>),
    /// The chain is new, or some of its blocks were missed. The hub must continue from its current state.
    Restart(Source),
}

/// Merges the chains. The blocks of each one stay in order.
pub(super) struct Feed {
    updates: SelectAll<BoxStream<'static, Update>>,
    added: watch::Receiver<BTreeMap<PartitionId, Arc<Chain>>>,
    sources: BTreeMap<PartitionId, Source>,
}

impl Feed {
    /// Subscribes to the main chain, and to the added ones as they appear.
    pub(super) fn new(main: Source, added: watch::Receiver<BTreeMap<PartitionId, Arc<Chain>>>) -> Self {
        let mut feed = Self { updates: SelectAll::new(), added, sources: BTreeMap::new() };
        feed.subscribe(PartitionId::MAIN, main);
        while feed.subscribe_to_new_chain().is_some() {}
        feed
    }

    /// The chains that the feed has subscribed to.
    pub(super) fn sources(&self) -> impl Iterator<Item = &Source> {
        self.sources.values()
    }

    /// Waits for the next update. It is safe to cancel.
    pub(super) async fn next(&mut self) -> Option<Update> {
        loop {
            tokio::select! {
                biased;
                Ok(()) = self.added.changed() => {
                    if let Some(source) = self.subscribe_to_new_chain() {
                        self.added.mark_changed(); // there may be more
                        return Some(Update::Restart(source));
                    }
                }
                update = self.updates.next() => return update,
            }
        }
    }

    fn subscribe_to_new_chain(&mut self) -> Option<Source> {
        let chain = self.added.borrow().values().find(|chain| !self.sources.contains_key(&chain.partition)).cloned()?;
        let source = Source { replica: Arc::clone(&chain.replica), ledger: Arc::clone(&chain.ledger) };
        self.subscribe(chain.partition, source.clone());
        Some(source)
    }

    fn subscribe(&mut self, partition: PartitionId, source: Source) {
        let updates = stream::unfold((source.replica.subscribe(), source.clone()), |(mut blocks, source)| async move {
            let update = match blocks.recv().await {
                Ok(committed) => Update::Block(committed),
                Err(RecvError::Lagged(missed)) => {
                    debug!(missed, "live updates start anew");
                    Update::Restart(source.clone())
                }
                Err(RecvError::Closed) => return None,
            };
            Some((update, (blocks, source)))
        });
        self.updates.push(updates.boxed());
        self.sources.insert(partition, source);
    }
}

impl Source {
    /// Returns the chain's current state, and the position of its last entry.
    pub(super) async fn head(&self) -> (LedgerState, Position) {
        let state = self.replica.state();
        let height = state.height();
        let entries = match self.replica.recent(height) {
            Some(committed) => Some(committed.block.block.header.entries),
            None => self.ledger.block(height).await.ok().flatten().map(|finalized| finalized.block.header.entries),
        };
        // If the block is unreadable, assume the highest index, so that none of its entries is sent twice.
        let index = if height == Height(0) { 0 } else { entries.map_or(u32::MAX, |entries| entries.saturating_sub(1)) };
        (state, Position { height, index })
    }
}
