//! The chains that this gateway serves, and a snapshot of all their states.

use std::collections::BTreeMap;
use std::sync::Arc;

use tokio::sync::watch;
use voting_cluster::Chain;
use voting_cluster::chains::MainChain;
use voting_core::block::FinalizedBlock;
use voting_core::epoch::change::Handover;
use voting_core::ids::{BallotHash, ElectionId, Height, PartitionId};
use voting_core::state::{ElectionState, LedgerState, Position};
use voting_gateway_base::problem::Problem;

/// The main chain, and the added chains that the gateway has started to follow.
pub struct Chains {
    main: Arc<Chain>,
}

impl Chains {
    pub fn new(main: Chain) -> Self {
        Self { main: Arc::new(main) }
    }

    pub const fn main(&self) -> &Arc<Chain> {
        &self.main
    }

    pub fn numbered(&self, partition: PartitionId) -> Option<Arc<Chain>> {
        if partition == PartitionId::MAIN { Some(Arc::clone(&self.main)) } else { self.main.network.added_chain(partition) }
    }

    /// Returns the chain that an election's id names. If there is none, the main chain answers that the election is unknown.
    pub fn of(&self, election: ElectionId) -> Arc<Chain> {
        self.numbered(PartitionId::of_election(election)).unwrap_or_else(|| Arc::clone(&self.main))
    }

    /// Returns all chains, by ascending number.
    pub fn all(&self) -> Vec<Arc<Chain>> {
        std::iter::once(&self.main).chain(self.added().borrow().values()).cloned().collect()
    }

    /// Watches the added chains.
    pub fn added(&self) -> watch::Receiver<BTreeMap<PartitionId, Arc<Chain>>> {
        self.main.network.added_chains()
    }

    pub fn snapshot(&self) -> Snapshot {
        Snapshot(self.all().iter().map(|chain| (chain.partition, chain.replica.state())).collect())
    }

    pub fn election(&self, id: ElectionId) -> Option<Arc<ElectionState>> {
        self.of(id).replica.state().election(id).cloned()
    }

    /// Finds a recorded ballot's election and position.
    pub fn find_ballot(&self, ballot: BallotHash) -> Option<(ElectionId, Position)> {
        self.all().iter().find_map(|chain| chain.replica.find_ballot(ballot))
    }

    /// Returns the handovers from the genesis up to a state of a chain.
    pub async fn handovers(&self, chain: &Chain, state: &LedgerState) -> Result<Vec<Handover>, Problem> {
        let main = MainChain::new(Arc::clone(&self.main.replica), Arc::clone(&self.main.ledger));
        main.handovers_for(chain.ledger.as_ref(), state).await.map_err(Problem::internal)
    }
}

/// Returns a block that the chain's state has reached.
pub(crate) async fn block_at(chain: &Chain, height: Height) -> Result<FinalizedBlock, Problem> {
    let block = chain.ledger.block(height).await.map_err(Problem::internal)?;
    block.ok_or_else(|| Problem::internal(format!("the ledger has no block {height}")))
}

/// Counts a chain's elections that are neither published nor cancelled.
pub fn unfinished(state: &LedgerState) -> usize {
    state.real_elections().filter(|election| !election.phase().is_finished()).count()
}

/// A final state of each chain.
#[derive(Debug, Default)]
pub struct Snapshot(BTreeMap<PartitionId, LedgerState>);

impl Snapshot {
    pub fn insert(&mut self, state: LedgerState) {
        self.0.insert(state.partition(), state);
    }

    pub fn states(&self) -> impl Iterator<Item = &LedgerState> {
        self.0.values()
    }

    pub fn state(&self, partition: PartitionId) -> Option<&LedgerState> {
        self.0.get(&partition)
    }

    /// Returns the state of the chain that [`Chains::of`] chooses.
    pub fn state_of(&self, election: ElectionId) -> Option<&LedgerState> {
        self.state(PartitionId::of_election(election)).or_else(|| self.states().next())
    }

    pub fn election(&self, id: ElectionId) -> Option<&Arc<ElectionState>> {
        self.state_of(id)?.election(id)
    }

    pub fn elections(&self) -> impl Iterator<Item = &Arc<ElectionState>> {
        self.states().flat_map(LedgerState::real_elections)
    }
}
