//! Added chains on nodes in one process: they run by themselves, and follow the main chain's changes of the authorities.

use std::sync::Arc;
use std::time::Duration;

use voting_cluster::boards::Boards;
use voting_cluster::chains::MainChain;
use voting_cluster::clock::SystemClock;
use voting_cluster::ledger::MemoryLedger;
use voting_cluster::node::NodeError;
use voting_cluster::{Committed, Embedded, EmbeddedConfig, EntryStatus, Node, NodeConfig, Replica};
use voting_core::election::ElectionDefinition;
use voting_core::entry::{Act, Entry, OfficerAct};
use voting_core::epoch::change::Epochs;
use voting_core::ids::{ElectionId, PartitionId};
use voting_core::seams::{Ledger, LedgerBatch, NodeName};
use voting_core::testing::chain::authority_key;
use voting_core::testing::{TestChain, definition};

use crate::support::PATIENCE;
use crate::support::wiring::Wiring;

const ADDED: PartitionId = PartitionId(1);

fn election_on(partition: PartitionId, number: u8) -> ElectionDefinition {
    ElectionDefinition { id: ElectionId::on_chain(partition, [number; 16]), ..definition(number, &["Ada", "Bob"]) }
}

/// One authority's copy of the main chain, which the test feeds.
struct MainCopy {
    replica: Arc<Replica>,
    ledger: Arc<dyn Ledger>,
}

impl MainCopy {
    async fn of(main: &TestChain) -> Self {
        let ledger = Arc::new(MemoryLedger::new());
        ledger.write(LedgerBatch { blocks: main.blocks.clone(), ..LedgerBatch::default() }).await.unwrap();
        Self { replica: Arc::new(Replica::new(main.state.clone(), main.head(), Boards::new(main.chain()))), ledger }
    }

    async fn receive_last_block(&self, main: &TestChain) {
        let block = main.blocks.last().unwrap().clone();
        self.ledger.write(LedgerBatch { blocks: vec![block.clone()], ..LedgerBatch::default() }).await.unwrap();
        let committed = Committed { block: Arc::new(block), entries: [].into(), applied: [].into(), state: main.state.clone() };
        self.replica.publish(Arc::new(committed));
    }

    fn main(&self) -> MainChain {
        MainChain::new(Arc::clone(&self.replica), Arc::clone(&self.ledger))
    }
}

/// Real nodes `a0`, `a1`, … on an added chain, under a main chain that the test builds.
struct AddedChain {
    main: TestChain,
    wiring: Wiring,
    copies: Vec<MainCopy>,
    ledgers: Vec<Arc<dyn Ledger>>,
    nodes: Vec<Node>,
}

impl AddedChain {
    async fn start(mut main: TestChain, nodes: usize) -> Self {
        main.add_chain();
        let wiring = Wiring::new(Arc::new(SystemClock::new()));
        let ledgers = (0..nodes).map(|_| Arc::new(MemoryLedger::new()) as _).collect();
        let mut chain = Self { main, wiring, copies: Vec::new(), ledgers, nodes: Vec::new() };
        for _ in 0..nodes {
            chain.copies.push(MainCopy::of(&chain.main).await);
        }
        chain.start_nodes().await;
        chain
    }

    async fn start_node(&self, number: usize, partition: PartitionId) -> Result<Node, NodeError> {
        let seams = self.wiring.join(NodeName(format!("a{number}")), Arc::clone(&self.ledgers[number]));
        let config = NodeConfig::new(Arc::new(self.main.genesis.clone()), authority_key(number as u64));
        Node::start_added(NodeConfig { partition, first_start: true, ..config }, seams, self.copies[number].main()).await
    }

    async fn start_nodes(&mut self) {
        for number in 0..self.ledgers.len() {
            self.nodes.push(self.start_node(number, ADDED).await.unwrap());
        }
    }

    async fn stop_nodes(&mut self) {
        for node in self.nodes.drain(..) {
            node.shutdown().await.unwrap();
        }
    }

    /// Changes the authorities on the main chain.
    async fn decide(&mut self, authorities: &[u64]) {
        self.main.append(&[self.main.change(self.main.next_epoch(authorities))]).unwrap();
        for copy in &self.copies {
            copy.receive_last_block(&self.main).await;
        }
    }

    /// Submits an entry, and waits for the outcome that the last node learns.
    async fn submit(&self, entry: &Entry) -> EntryStatus {
        self.wiring.submit(self.nodes.last().unwrap(), entry).await
    }

    /// Asserts that the chain records an entry.
    async fn works(&self, number: u8) {
        let (election, officer) = (election_on(ADDED, number), &self.main.officer);
        let chain = self.main.genesis.chain_id(ADDED);
        let act = OfficerAct { chain, election: election.id, sequence: 1, act: Act::Define(election), officer: officer.public() };
        let status = self.submit(&Entry::act(act, officer)).await;
        assert!(matches!(status, EntryStatus::Final(_)), "{status:?}");
    }

    /// Waits until the last node has the main chain's authorities, and proves them from the genesis.
    async fn follows(&self) {
        let (replica, wanted) = (self.nodes.last().unwrap().replica(), self.main.state.epoch());
        let mut epochs = replica.epoch();
        tokio::time::timeout(PATIENCE, epochs.wait_for(|epoch| epoch == wanted)).await.expect("the chain follows").unwrap();
        let (main, ledger) = (self.copies.last().unwrap().main(), self.ledgers.last().unwrap());
        let handovers = main.handovers_for(ledger.as_ref(), &replica.state()).await.unwrap();
        assert_eq!(Epochs::proved(&self.main.genesis, ADDED, &handovers).unwrap().last(), wanted);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_chain_begins_with_the_authorities_in_office_and_follows_their_changes() {
    let mut main = TestChain::new(1);
    main.append(&[main.change(main.next_epoch(&[1, 2, 3]))]).unwrap();
    let mut chain = AddedChain::start(main, 5).await;
    assert_eq!(chain.nodes[0].status().borrow().authority, None, "the founder has retired");
    chain.decide(&[1, 2, 3, 4]).await;
    chain.follows().await;
    chain.works(1).await;
    chain.stop_nodes().await;
    assert_eq!(chain.start_node(0, PartitionId(2)).await.unwrap_err(), NodeError::UnknownChain(PartitionId(2)));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn changes_that_a_chain_missed_while_it_was_down_reach_it_in_order() {
    let mut chain = AddedChain::start(TestChain::new(4), 5).await;
    chain.works(1).await;
    chain.stop_nodes().await;
    chain.decide(&[0, 1, 2, 3, 4]).await;
    chain.decide(&[2, 3, 4]).await;
    chain.start_nodes().await;
    chain.follows().await;
    assert_eq!(chain.nodes[4].replica().state().epochs().len(), 3);
    chain.works(2).await;
    chain.stop_nodes().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_approved_change_that_the_main_chain_has_not_decided_is_refused() {
    let mut chain = AddedChain::start(TestChain::new(4), 4).await;
    let status = chain.submit(&chain.main.change(chain.main.next_epoch(&[0, 1]))).await;
    assert!(matches!(&status, EntryStatus::Refused { code, .. } if code == "wrong_chain"), "{status:?}");
    chain.decide(&[1, 2, 3]).await;
    chain.follows().await;
    chain.stop_nodes().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_cannot_lead_a_chain_to_other_authorities_than_the_main_chain() {
    let mut chain = AddedChain::start(TestChain::new(4), 4).await;
    // The first authority acts as if the main chain had decided another change that a quorum approved. It proposes that one.
    let mut false_main = chain.main.clone();
    false_main.append(&[false_main.change(false_main.next_epoch(&[0]))]).unwrap();
    chain.copies[0].receive_last_block(&false_main).await;
    let mut status = chain.nodes[0].status();
    tokio::time::timeout(PATIENCE, status.wait_for(|status| status.ready > 0 || status.epoch > 0)).await.unwrap().unwrap();
    // It leads in one of any four views.
    for number in 1..=8 {
        chain.works(number).await;
    }
    assert!(chain.nodes.iter().all(|node| node.replica().state().epoch().number == 0));
    chain.stop_nodes().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_embedded_network_adds_chains_and_finds_them_again() {
    let folder = tempfile::tempdir().unwrap();
    let config = EmbeddedConfig { data: Some(folder.path().to_owned()), ..EmbeddedConfig::default() };
    let define = async |network: &Embedded, election: ElectionDefinition, patience| {
        let (identity, id) = (network.identity(), election.id);
        let (chain, officer) = (identity.genesis.chain_id(PartitionId::of_election(id)), identity.officer.public());
        let act = OfficerAct { chain, election: id, sequence: 1, act: Act::Define(election), officer };
        network.submit(&Entry::act(act, &identity.officer), patience).await.unwrap()
    };
    let network = Embedded::start(config.clone()).await.unwrap();
    assert!(network.add_chains(257).await.unwrap_err().to_string().contains("256"));
    network.add_chains(3).await.unwrap();

    // A chain without a quorum delays no other.
    let cut = network.network_of(ADDED).unwrap();
    (0..4).for_each(|number| cut.isolate(&NodeName(format!("authority-{number}"))));
    assert_eq!(define(&network, election_on(ADDED, 1), Duration::ZERO).await, EntryStatus::Pending);
    for partition in [PartitionId::MAIN, PartitionId(2)] {
        assert!(matches!(define(&network, election_on(partition, 1), PATIENCE).await, EntryStatus::Final(_)));
    }
    assert_eq!(network.chain(ADDED).unwrap().replica.state().height().0, 0);
    cut.heal_all();
    assert!(matches!(define(&network, election_on(ADDED, 1), PATIENCE).await, EntryStatus::Final(_)));
    network.shutdown().await.unwrap();

    let network = Embedded::start(config).await.unwrap();
    for partition in (0..3).map(PartitionId) {
        let ids: Vec<_> = network.chain(partition).unwrap().replica.state().elections().map(|election| election.id()).collect();
        assert_eq!(ids, [election_on(partition, 1).id]);
    }
    assert!(network.chain(PartitionId(3)).is_none());
    network.shutdown().await.unwrap();
}
