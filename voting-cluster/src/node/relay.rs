//! Repeats the main chain's changes of the authorities on an added chain.
//!
//! A quorum may have approved two different changes, so approvals alone could lead two chains to different authorities. The main
//! chain therefore decides first. On an added chain, an authority admits and notarizes only a change that is final there.
//!
//! The work that is left follows from the two ledgers alone, so a crash at any point only delays it.

use std::sync::Arc;
use std::time::Duration;

use tracing::warn;
use voting_core::block::BlockHeader;
use voting_core::codec::Canonical as _;
use voting_core::entry::{Entry, VerifiedEntry};

use super::Shared;
use crate::chains::MainChain;

/// A change is offered again at this interval, because the leader may have missed it.
const OFFER_INTERVAL: Duration = Duration::from_secs(1);

/// Offers each change that this chain lacks, until the node stops.
pub(super) async fn run(shared: Arc<Shared>, main: MainChain) {
    let (mut decided, mut seats) = (main.replica.epoch(), shared.seat.subscribe());
    loop {
        let seat = Arc::clone(&seats.borrow_and_update());
        let is_behind = decided.borrow_and_update().number > seat.epoch.number;
        if is_behind && seat.me.is_some() {
            match main.change_to(seat.epoch.number + 1).await {
                Ok(Some(change)) => super::intake::offer(&shared, change).await,
                Ok(None) => {}
                Err(error) => warn!(%error, "a change of the authorities cannot be read from the main chain"),
            }
        }
        tokio::select! {
            _ = decided.changed() => {}
            _ = seats.changed() => {}
            () = tokio::time::sleep(OFFER_INTERVAL), if is_behind => {}
        }
    }
}

impl Shared {
    /// Whether the entry may wait for a block. A change that nobody would notarize would stall the chain.
    pub(super) fn may_admit(&self, entry: &VerifiedEntry) -> bool {
        match (&self.main, entry.entry()) {
            (Some(main), Entry::Change(change)) => main.has_entered(change.content.epoch.digest()),
            _ => true,
        }
    }

    /// Whether the block follows the main chain. Like a block's time, this affects the authority's vote but never validity.
    pub(super) fn follows_main_chain(&self, header: &BlockHeader) -> bool {
        self.main.as_ref().zip(header.successor).is_none_or(|(main, successor)| main.has_entered(successor))
    }
}
