//! Starts from a prepared ledger, and compares the result with the chain in memory.

use std::sync::Arc;

use voting_cluster::clock::SystemClock;
use voting_cluster::follow::FollowerError;
use voting_cluster::ledger::RedbLedger;
use voting_cluster::transport::MemoryNetwork;
use voting_cluster::{Follower, FollowerSeams, Replica};
use voting_core::entry::VerifiedEntry;
use voting_core::seams::{Ledger as _, LedgerBatch, MessageKind, NodeName, Transport as _};
use voting_core::testing::TestChain;

use super::PATIENCE;
use super::wiring::follower_of;

/// Writes a chain's blocks to an empty ledger, and starts an isolated follower from it.
pub(crate) async fn follow(chain: &TestChain, ledger: RedbLedger) -> Result<Follower, FollowerError> {
    ledger.write(LedgerBatch { blocks: chain.blocks.clone(), ..LedgerBatch::default() }).await.unwrap();
    start(chain, ledger, &MemoryNetwork::new()).await
}

/// Starts a follower from an empty ledger, and sends it all blocks of a chain as an authority does.
pub(crate) async fn catch_up(chain: &TestChain, ledger: RedbLedger) -> Follower {
    let network = MemoryNetwork::new();
    let follower = start(chain, ledger, &network).await.unwrap();
    let blocks = borsh::to_vec(&(chain.state.height(), &chain.blocks)).unwrap();
    network.join(NodeName::from("a0")).send(&NodeName::from("g"), MessageKind::Blocks, blocks.into()).await.unwrap();
    let reached = tokio::time::timeout(PATIENCE, follower.replica().reached(chain.state.height())).await;
    reached.expect("the follower takes the blocks");
    follower
}

async fn start(chain: &TestChain, ledger: RedbLedger, network: &MemoryNetwork) -> Result<Follower, FollowerError> {
    let config = follower_of(&chain.genesis);
    let transport = Arc::new(network.join(NodeName::from("g")));
    Follower::start(config, FollowerSeams { ledger: Arc::new(ledger), transport, clock: Arc::new(SystemClock::new()) }).await
}

pub(crate) fn agrees(replica: &Replica, chain: &TestChain) -> bool {
    let (state, boards) = (replica.state(), replica.boards());
    let bytes = chain.blocks.iter().flat_map(|finalized| finalized.block.entries.clone());
    let mut entries = bytes.map(|bytes| VerifiedEntry::from_certified(bytes).unwrap());
    (state.root(), state.epochs()) == (chain.state.root(), chain.state.epochs())
        && entries.all(|entry| state.position_of(&entry) == chain.state.position_of(&entry))
        && state.elections().all(|election| {
            let ((log, places), size) = (chain.board(election.id()), election.ballots());
            boards.checkpoint(election.id(), size) == log.checkpoint(size)
                && boards.get(election.id()).map(|board| board.positions(0, usize::MAX)).unwrap_or_default() == places
                && (0..).zip(&places).step_by(41).all(|(index, place)| {
                    boards.get(election.id()).is_some_and(|board| {
                        (board.index_of(*place), board.prove(index, size)) == (Some(index), log.tree().prove(index, size))
                    })
                })
        })
}
