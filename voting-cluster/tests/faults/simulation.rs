//! Whole nodes in simulated time, for what lies outside the consensus engine: chains, batches of signatures, short proposals and
//! spilling.
//!
//! Five machines run two chains over links that lose, repeat and delay messages. Bursts of ballots contain forgeries and second
//! votes. Machines crash, also between the two chains' changes of the authorities. A seed fixes the faults, but not the order of
//! threads. `VOTING_NODE_SEEDS=100..200` selects the seeds.

use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_trait::async_trait;
use bytes::Bytes;
use tokio::time::{Instant, sleep, timeout};
use voting_cluster::chains::MainChain;
use voting_cluster::{Node, NodeConfig};
use voting_core::crypto::batch::MIN_BATCH;
use voting_core::election::ElectionDefinition;
use voting_core::entry::{Entry, VerifiedEntry};
use voting_core::ids::{ElectionId, Height, PartitionId};
use voting_core::seams::{
    BallotQueue as _, Clock, Envelope, Ledger as _, LedgerBatch, MessageKind, NodeName, Transport, TransportError,
};
use voting_core::testing::chain::authority_key;
use voting_core::testing::{Draws, TestChain, ballot, definition, key};

use super::proposals::{SHORT, WANTED};
use super::{Disk, FaultyLedger};
use crate::support::clock::TokioClock;
use crate::support::wiring::Wiring;

const MACHINES: usize = 5;
/// The first change is one of two that a quorum has approved.
const RIVAL_CHANGES: [&[u64]; 2] = [&[0, 1, 2, 4], &[0, 1, 2, 3, 4]];
const LAST_AUTHORITIES: [u64; 4] = [1, 2, 3, 4];
/// It is an authority in every epoch.
const OBSERVED: usize = 1;
const ROUNDS: u64 = 4;
/// Voters per round and chain. The first has no valid ballot, and the second has two.
const BURST: u64 = MIN_BATCH as u64 + 14;
/// Simulated time. Reaching it indicates a stall.
const PATIENCE: Duration = Duration::from_secs(600);

/// The seeded choices of a run, and the situations that it has reached.
struct Fate {
    draws: Mutex<Draws>,
    seen: Mutex<BTreeSet<&'static str>>,
}

impl Fate {
    fn below(&self, bound: u64) -> u64 {
        u64::from_le_bytes(self.draws.lock().unwrap().bytes()) % bound
    }

    fn note(&self, situation: &'static str, happened: bool) {
        self.seen.lock().unwrap().extend(happened.then_some(situation));
    }
}

struct LossyLinks(Arc<dyn Transport>, Arc<Fate>);

#[async_trait]
impl Transport for LossyLinks {
    fn name(&self) -> &NodeName {
        self.0.name()
    }

    async fn send(&self, to: &NodeName, kind: MessageKind, bytes: Bytes) -> Result<(), TransportError> {
        let Self(inner, fate) = self;
        let is_consensus = |first: u8| kind == MessageKind::Consensus && bytes.first() == Some(&first);
        fate.note("a short proposal", is_consensus(SHORT));
        fate.note("a request for entries", is_consensus(WANTED) && bytes.len() > 1 + 32 + 4);
        let entries = bytes.first_chunk().map_or(0, |count| u32::from_le_bytes(*count) as usize);
        fate.note("a batch of signatures", kind == MessageKind::Entries && entries >= MIN_BATCH);
        // Entries travel in few messages, so more of those are lost.
        let copies = match fate.below(if kind == MessageKind::Entries { 4 } else { 20 }) {
            0 => 0,
            1 => 2,
            _ => 1,
        };
        for _ in 0..copies {
            let (inner, to, bytes, delay) = (Arc::clone(inner), to.clone(), bytes.clone(), Duration::from_millis(fate.below(30)));
            tokio::spawn(async move {
                sleep(delay).await;
                let _ = inner.send(&to, kind, bytes).await; // either end may have crashed
            });
        }
        Ok(())
    }

    async fn broadcast(&self, kind: MessageKind, bytes: Bytes) -> Result<(), TransportError> {
        for to in (0..MACHINES).map(name).filter(|to| to != self.name()) {
            self.send(&to, kind, bytes.clone()).await?;
        }
        Ok(())
    }

    async fn send_acknowledged(
        &self,
        to: &NodeName,
        kind: MessageKind,
        bytes: Bytes,
        wait: Duration,
    ) -> Result<(), TransportError> {
        self.0.send_acknowledged(to, kind, bytes, wait).await
    }

    async fn receive(&self) -> Result<Envelope, TransportError> {
        self.0.receive().await
    }
}

fn name(machine: usize) -> NodeName {
    NodeName(format!("a{machine}"))
}

/// One chain with an open election, on all machines.
struct SimulatedChain {
    /// Its blocks before the nodes start.
    prepared: TestChain,
    election: ElectionDefinition,
    wiring: Wiring,
    ledgers: Vec<Arc<FaultyLedger>>,
    nodes: [Option<Node>; MACHINES],
}

impl SimulatedChain {
    async fn prepare(mut prepared: TestChain, clock: &Arc<dyn Clock>) -> Self {
        let id = ElectionId::on_chain(prepared.state.partition(), [1; 16]);
        let election = ElectionDefinition { id, ..definition(1, &["Ada", "Bob"]) };
        prepared.open_election(&election, ROUNDS * BURST).unwrap();
        let ledgers: Vec<_> = (0..MACHINES).map(|_| FaultyLedger::new()).collect();
        for ledger in &ledgers {
            let journal = vec![voting_consensus::first_record()];
            ledger.write(LedgerBatch { journal, blocks: prepared.blocks.clone(), prune_below: None }).await.unwrap();
        }
        Self { prepared, election, wiring: Wiring::new(Arc::clone(clock)), ledgers, nodes: Default::default() }
    }

    fn node(&self, machine: usize) -> &Node {
        self.nodes[machine].as_ref().unwrap()
    }

    fn epoch(&self, machine: usize) -> u32 {
        self.node(machine).replica().epoch().borrow().number
    }

    fn statuses(&self) -> String {
        (0..MACHINES).map(|machine| format!("\n{:?}", *self.node(machine).status().borrow())).collect()
    }

    async fn cast_burst(&self, voters: Range<u64>) {
        let signed = |voter, mark| ballot(self.prepared.chain(), &self.election, &key(voter), &[mark]);
        let mut ballots: Vec<_> = voters.clone().map(|voter| signed(voter, 0)).chain([signed(voters.start + 1, 1)]).collect();
        ballots[0].signature = ballots[1].signature;
        for ballot in ballots {
            self.wiring.queue.submit(Entry::Cast(ballot).to_bytes()).await.unwrap();
        }
    }

    /// Waits until the last authorities have every valid ballot and change, and checks all ledgers.
    async fn check(&self) {
        for machine in LAST_AUTHORITIES.map(|machine| machine as usize) {
            let replica = self.node(machine).replica();
            let ballots = || replica.state().election(self.election.id).unwrap().ballots();
            let mut heights = replica.heights();
            let complete = heights.wait_for(|_| ballots() >= ROUNDS * (BURST - 1) && self.epoch(machine) == 2);
            assert!(timeout(PATIENCE, complete).await.is_ok(), "a{machine} stalls: {}", self.statuses());
            assert_eq!(ballots(), ROUNDS * (BURST - 1));
        }
        let ours = self.ledgers[OBSERVED].blocks(Height(1), usize::MAX).await.unwrap();
        for ledger in &self.ledgers {
            let theirs = ledger.blocks(Height(1), usize::MAX).await.unwrap();
            assert!(ours.iter().zip(&theirs).all(|(ours, theirs)| ours.block == theirs.block), "the ledgers differ");
        }
        // One by one, and in memory.
        let mut state = self.prepared.state.clone();
        for block in ours.iter().skip(self.prepared.blocks.len()).map(|finalized| &finalized.block) {
            let verify = |bytes| Arc::new(VerifiedEntry::verify_across_chains(bytes, state.chain()).unwrap());
            let entries: Vec<_> = block.entries.iter().cloned().map(verify).collect();
            state = state.into_next(&block.header, &entries).unwrap().1;
        }
    }
}

struct Simulation {
    fate: Arc<Fate>,
    /// The main chain and an added one.
    chains: [SimulatedChain; 2],
}

impl Simulation {
    async fn prepare(seed: u64, main: TestChain, added: TestChain) -> Self {
        let clock: Arc<dyn Clock> = Arc::new(TokioClock(Instant::now()));
        let chains = [SimulatedChain::prepare(main, &clock).await, SimulatedChain::prepare(added, &clock).await];
        sleep(Duration::from_secs(60)).await; // until the prepared blocks are in the past
        let fate = Arc::new(Fate { draws: Mutex::new(Draws::new(&seed.to_string())), seen: Mutex::default() });
        Self { fate, chains }
    }

    async fn run(seed: u64) -> BTreeSet<&'static str> {
        let mut main = TestChain::new(4);
        let added = main.add_chain();
        let mut simulation = Self::prepare(seed, main, added).await;
        for machine in 0..MACHINES {
            simulation.start(machine).await;
        }
        for round in 0..ROUNDS {
            simulation.play(round).await;
        }
        for chain in &simulation.chains {
            chain.check().await;
        }
        let epochs = |chain: &SimulatedChain| {
            chain.node(OBSERVED).replica().state().epochs().iter().map(|(_, epoch)| Arc::clone(epoch)).collect::<Vec<_>>()
        };
        assert_eq!(epochs(&simulation.chains[0]), epochs(&simulation.chains[1]));
        simulation.fate.note("spilled records", simulation.chains[1].ledgers[OBSERVED].scratch.tables() > 0);
        simulation.crash(&Vec::from_iter(0..MACHINES)).await;
        simulation.fate.seen.lock().unwrap().clone()
    }

    async fn play(&mut self, round: u64) {
        for chain in &self.chains {
            chain.cast_burst(round * BURST..(round + 1) * BURST).await;
        }
        let changes = round % 2 == 1;
        if changes {
            self.change_authorities(round.div_ceil(2) as u32).await;
        } else {
            sleep(Duration::from_millis(self.fate.below(600))).await;
        }
        let victims: Vec<_> = (0..MACHINES).filter(|_| self.fate.below(2) == 0).collect();
        let is_torn = victims.iter().any(|machine| self.chains[1].epoch(*machine) < self.chains[0].epoch(*machine));
        self.fate.note("a crash between the chains' changes", is_torn);
        self.crash(&victims).await;
        sleep(Duration::from_millis(self.fate.below(3_000))).await;
        for machine in victims {
            self.start(machine).await;
        }
        sleep(Duration::from_millis(self.fate.below(2_000))).await;
    }

    /// Offers all approved changes to both chains, in opposite orders, until the main chain has reached an epoch.
    async fn change_authorities(&self, number: u32) {
        let changes = RIVAL_CHANGES.map(|first| {
            let mut main = self.chains[0].prepared.clone();
            let first = main.change(main.next_epoch(first));
            main.append(std::slice::from_ref(&first)).unwrap();
            (if number == 1 { first } else { main.change(main.next_epoch(&LAST_AUTHORITIES)) }).to_bytes()
        });
        let (mut epochs, end) = (self.chains[0].node(OBSERVED).replica().epoch(), Instant::now() + PATIENCE);
        loop {
            let first = self.fate.below(2) as usize;
            for (chain, change) in [(0, first), (1, 1 - first), (0, 1 - first), (1, first)] {
                self.chains[chain].wiring.queue.submit(changes[change].clone()).await.unwrap();
            }
            if timeout(Duration::from_secs(5), epochs.wait_for(|epoch| epoch.number == number)).await.is_ok() {
                return;
            }
            assert!(Instant::now() < end, "the main chain stalls");
        }
    }

    async fn start(&mut self, machine: usize) {
        let mut main = None;
        for chain in &mut self.chains {
            let ledger = Arc::clone(&chain.ledgers[machine]);
            ledger.disk.send_replace(Disk::Slow);
            let mut seams = chain.wiring.join(name(machine), ledger.clone());
            seams.transport = Arc::new(LossyLinks(seams.transport, Arc::clone(&self.fate)));
            let config = NodeConfig::new(Arc::new(chain.prepared.genesis.clone()), authority_key(machine as u64));
            let node = match main {
                None => Node::start(config, seams).await.unwrap(),
                Some(main) => Node::start_added(NodeConfig { partition: PartitionId(1), ..config }, seams, main).await.unwrap(),
            };
            main = Some(MainChain::new(Arc::clone(node.replica()), ledger));
            chain.nodes[machine] = Some(node);
        }
    }

    /// The machines send nothing more, and begin no further write.
    async fn crash(&mut self, machines: &[usize]) {
        let mut nodes = Vec::new();
        for machine in machines {
            for chain in &mut self.chains {
                assert!(!chain.node(*machine).is_finished(), "{:?}", chain.nodes[*machine].take().unwrap().stopped().await);
                chain.wiring.links.close(&name(*machine));
                chain.ledgers[*machine].disk.send_replace(Disk::Fails);
                nodes.extend(chain.nodes[*machine].take());
            }
        }
        for node in nodes {
            let _ = node.shutdown().await; // it may have noticed the crash first
        }
    }
}

#[tokio::test(start_paused = true)]
async fn two_chains_record_every_valid_ballot_and_change_alike_whatever_fails() {
    let seeds = std::env::var("VOTING_NODE_SEEDS").unwrap_or_else(|_| "0..4".to_owned());
    let (first, end) = seeds.split_once("..").expect("VOTING_NODE_SEEDS is FIRST..END");
    let mut seen = BTreeSet::new();
    for seed in first.parse().unwrap()..end.parse().unwrap() {
        println!("seed {seed}");
        seen.extend(Simulation::run(seed).await);
    }
    let wanted = [
        "a batch of signatures",
        "a crash between the chains' changes",
        "a request for entries",
        "a short proposal",
        "spilled records",
    ];
    assert_eq!(seen, wanted.into());
}

/// The change waits in every mempool before the engines start. They must still know of it, or nobody would skip a dead leader.
#[tokio::test(start_paused = true)]
async fn a_chain_that_starts_behind_the_main_chain_follows_it_whoever_is_down() {
    for down in 0..4 {
        let mut main = TestChain::new(4);
        let added = main.add_chain();
        main.append(&[main.change(main.next_epoch(&LAST_AUTHORITIES))]).unwrap();
        let mut simulation = Simulation::prepare(0, main, added).await;
        let running: Vec<_> = (0..4).filter(|machine| *machine != down).collect();
        for machine in &running {
            simulation.start(*machine).await;
        }
        let mut epochs = simulation.chains[1].node(running[0]).replica().epoch();
        assert!(timeout(PATIENCE, epochs.wait_for(|epoch| epoch.number == 1)).await.is_ok(), "it stalls without a{down}");
        simulation.crash(&running).await;
    }
}
