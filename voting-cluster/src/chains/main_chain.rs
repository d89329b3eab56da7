//! What an added chain reads from the main chain.

use std::sync::Arc;

use voting_core::block::EntryBytes;
use voting_core::codec::Canonical as _;
use voting_core::epoch::change::Handover;
use voting_core::ids::{Digest, Height};
use voting_core::seams::{Ledger, LedgerError};
use voting_core::state::LedgerState;

use crate::handovers::handovers;
use crate::replica::Replica;

/// This process's copy of the main chain, from a node or a follower.
#[derive(Clone)]
pub struct MainChain {
    pub(crate) replica: Arc<Replica>,
    ledger: Arc<dyn Ledger>,
}

impl MainChain {
    /// `ledger` must hold the blocks that lead to the state of `replica`.
    #[must_use]
    pub const fn new(replica: Arc<Replica>, ledger: Arc<dyn Ledger>) -> Self {
        Self { replica, ledger }
    }

    /// Returns the handovers that prove the authorities of a chain from the genesis: first those that it has inherited from the
    /// main chain, then its own. `ledger` and `state` belong to that chain, which may be the main one.
    ///
    /// # Errors
    /// [`LedgerError`] if a ledger fails, or does not lead to its state.
    pub async fn handovers_for(&self, ledger: &dyn Ledger, state: &LedgerState) -> Result<Vec<Handover>, LedgerError> {
        let inherited = state.epochs().first().map_or(0, |(_, epoch)| epoch.number as usize);
        let mut all = if inherited == 0 { Vec::new() } else { handovers(self.ledger.as_ref(), &self.replica.state()).await? };
        all.truncate(inherited);
        all.extend(handovers(ledger, state).await?);
        Ok(all)
    }

    /// Whether the change to the epoch with this digest is final.
    pub(crate) fn has_entered(&self, epoch: Digest) -> bool {
        self.replica.state().epochs().iter().rev().any(|(_, known)| known.digest() == epoch)
    }

    /// Returns the entry that led to the epoch with this number, once it is final.
    pub(crate) async fn change_to(&self, epoch: u32) -> Result<Option<EntryBytes>, LedgerError> {
        let state = self.replica.state();
        let Some((first, _)) = state.epochs().iter().find(|(_, known)| known.number == epoch) else { return Ok(None) };
        // A change is the last entry of its epoch.
        let last = self.ledger.block(Height(first.0.saturating_sub(1))).await?;
        Ok(last.and_then(|mut last| last.block.entries.pop()))
    }
}

impl std::fmt::Debug for MainChain {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("MainChain").field("height", &self.replica.state().height()).finish_non_exhaustive()
    }
}
