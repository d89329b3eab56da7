//! Whatever ledger and store have acknowledged survives a power cut, and their files open again.
//!
//! A seed fixes the moments of the cuts and what they leave, but not the order of threads. `VOTING_POWER_SEEDS=100..200` selects
//! the seeds. `voting_cluster::testing::disk` states what the disk is assumed to do.

use std::ops::Range;
use std::sync::{Arc, Mutex};

use futures_util::future::join_all;
use voting_cluster::clock::SystemClock;
use voting_cluster::embedded::Identity;
use voting_cluster::ledger::RedbLedger;
use voting_cluster::replica::Submitted;
use voting_cluster::store::RedbStore;
use voting_cluster::testing::disk::{Flush, SimulatedDisk};
use voting_cluster::{EmbeddedConfig, EntryStatus, Node, NodeConfig};
use voting_core::block::FinalizedBlock;
use voting_core::election::ElectionDefinition;
use voting_core::entry::Entry;
use voting_core::ids::{BallotHash, Height, PartitionId, View};
use voting_core::seams::{Clock, Condition, JournalRecord, KeyClass, Ledger as _, LedgerBatch, Op, Store as _, StoreKey};
use voting_core::state::Position;
use voting_core::testing::conformance::ledger::{CHAIN, blocks};
use voting_core::testing::{ballot, key};

use crate::support::entries::{certification, election_for, opening_acts};
use crate::support::wiring::{Wiring, authority, founder};
use crate::support::{PATIENCE, until};

/// The seeds of one run. Each is cheap for the files alone.
const SEEDS: Range<u64> = 0..60;
/// Only one seed in this many holds a whole election.
const SEEDS_PER_ELECTION: usize = 20;
/// The cuts of a seed, each within so many steps of the disk. The short ones hit the creation of the files, and their repair.
const CUTS: [u64; 6] = [90, 90, 400, 30, 400, 60];
/// More writes than fit between all the cuts.
const MAX_WRITES: u64 = 100;

pub(crate) fn seeds() -> Range<u64> {
    let Ok(seeds) = std::env::var("VOTING_POWER_SEEDS") else { return SEEDS };
    let (first, end) = seeds.split_once("..").expect("VOTING_POWER_SEEDS is FIRST..END");
    first.parse().unwrap()..end.parse().unwrap()
}

fn clock() -> Arc<dyn Clock> {
    Arc::new(SystemClock::new())
}

fn roll_key(voter: u64) -> StoreKey {
    StoreKey::new("e:1", KeyClass::Account, format!("voter:{voter:04}")).unwrap()
}

/// Some rows fit a sector, and some span several pages.
fn row(number: u64) -> Vec<u8> {
    vec![number as u8; 20 + (number * number * 37 % 9_000) as usize]
}

fn put(voter: u64) -> Op {
    Op::Put { key: roll_key(voter), value: row(voter), condition: Condition::Absent, expires_in: None }
}

/// A ledger and a store, with the number of writes that each has acknowledged.
///
/// Write `n` of the ledger adds a block and a journal record, and prunes all but three records. Write `n` of the store adds a voter,
/// and removes all but three. So the newest block or voter determines the whole content.
struct Files {
    blocks: Vec<FinalizedBlock>,
    in_ledger: u64,
    in_store: u64,
}

impl Files {
    /// Returns what was lost, if anything.
    async fn survive(mut disk: SimulatedDisk) -> Result<Self, String> {
        let mut files = Self { blocks: blocks(CHAIN, MAX_WRITES), in_ledger: 0, in_store: 0 };
        for (round, steps) in CUTS.into_iter().enumerate() {
            disk.cut_within(steps);
            let written = async {
                let (ledger, store) = files.reopen(&disk).await?;
                // Every other round closes the files early, so that the cut may hit the closing.
                for _ in 0..if round % 2 == 0 { MAX_WRITES } else { 1 } {
                    files.write(&ledger, &store).await.map_err(Fault::Failed)?;
                }
                Ok(())
            };
            match written.await {
                Err(Fault::Failed(_)) if disk.is_off() => {}
                Err(Fault::Failed(what) | Fault::Wrong(what)) => return Err(format!("before cut {round}: {what}")),
                Ok(()) => {}
            }
            disk = disk.reboot();
        }
        match files.reopen(&disk).await {
            Ok(_) => Ok(files),
            Err(Fault::Failed(what) | Fault::Wrong(what)) => Err(format!("after the last cut: {what}")),
        }
    }

    async fn write(&mut self, ledger: &RedbLedger, store: &RedbStore) -> Result<(), String> {
        let n = self.in_ledger + 1;
        let (blocks, prune_below) = (vec![self.blocks[n as usize - 1].clone()], Some(View(n.saturating_sub(2))));
        ledger.write(LedgerBatch { journal: vec![record(n)], blocks, prune_below }).await.map_err(|error| error.to_string())?;
        self.in_ledger = n;
        let n = self.in_store + 1;
        let removal = Op::Delete { key: roll_key(n.saturating_sub(3)), condition: Condition::Any };
        store.batch(vec![put(n), removal]).await.map_err(|error| error.to_string())?;
        self.in_store = n;
        Ok(())
    }

    /// Opens both files. Each must have every acknowledged write, and the interrupted one whole or not at all.
    async fn reopen(&mut self, disk: &SimulatedDisk) -> Result<(RedbLedger, RedbStore), Fault> {
        let ledger = disk.open_ledger(CHAIN, "a0")?;
        let (blocks, journal) = (ledger.blocks(Height(1), usize::MAX).await?, ledger.journal().await?);
        let n = blocks.len() as u64;
        let is_whole = self.blocks.starts_with(&blocks) && journal.into_iter().eq(last_three(n).map(record));
        self.in_ledger = judge("the ledger", self.in_ledger, n, is_whole)?;

        let store = disk.open_store(clock())?;
        let rows = store.list("e:1", KeyClass::Account, "", None, 10).await?;
        let n = rows.last().map_or(0, |(key, _)| key.path()["voter:".len()..].parse().unwrap());
        let is_whole = rows.into_iter().map(|(key, row)| (key, row.value)).eq(last_three(n).map(|n| (roll_key(n), row(n))));
        self.in_store = judge("the store", self.in_store, n, is_whole)?;
        Ok((ledger, store))
    }
}

enum Fault {
    /// An operation failed, as it must once the power is cut.
    Failed(String),
    /// The content is wrong.
    Wrong(String),
}

impl<E: std::error::Error> From<E> for Fault {
    fn from(error: E) -> Self {
        Self::Failed(error.to_string())
    }
}

fn judge(file: &str, acknowledged: u64, found: u64, is_whole: bool) -> Result<u64, Fault> {
    if is_whole && (acknowledged..=acknowledged + 1).contains(&found) {
        return Ok(found);
    }
    Err(Fault::Wrong(format!("{file} acknowledged {acknowledged} writes, and has {found}; whole: {is_whole}")))
}

fn record(n: u64) -> JournalRecord {
    JournalRecord { view: View(n), bytes: row(n) }
}

fn last_three(n: u64) -> impl Iterator<Item = u64> {
    n.saturating_sub(2).max(1)..=n
}

#[tokio::test]
async fn ledger_and_store_keep_every_acknowledged_write() {
    let mut writes = 0;
    for seed in seeds() {
        let files = Files::survive(SimulatedDisk::new(seed)).await.unwrap_or_else(|lost| panic!("seed {seed}: {lost}"));
        writes += files.in_ledger + files.in_store;
    }
    println!("{writes} writes survived {} cuts", seeds().count() * CUTS.len());
    assert!(writes > 0, "the cuts left no time to write");
}

#[tokio::test]
async fn without_any_one_of_the_flushes_something_is_lost() {
    'flushes: for flush in [Flush::Database, Flush::Identity, Flush::Folder] {
        for seed in SEEDS {
            let disk = SimulatedDisk::new(seed);
            if flush == Flush::Database {
                // The files exist, so that the loss is one of commits.
                drop((disk.open_ledger(CHAIN, "a0").unwrap(), disk.open_store(clock()).unwrap()));
            }
            if let Err(lost) = Files::survive(disk.ignoring(flush)).await {
                println!("{flush:?}, seed {seed}: {lost}");
                continue 'flushes;
            }
        }
        panic!("nothing misses the flush of {flush:?}");
    }
}

/// Four authorities and a store on one disk, as in `voting serve`, but without anything that could heal a ledger.
struct Server {
    nodes: Vec<Node>,
    wiring: Wiring,
    store: RedbStore,
}

impl Server {
    async fn start(disk: &SimulatedDisk, identity: &Identity, first_start: bool) -> Self {
        let wiring = Wiring::new(clock());
        let mut nodes = Vec::new();
        for index in 0..identity.authorities.len() {
            let ledger = disk.open_ledger(identity.genesis.chain_id(PartitionId::MAIN), &authority(index).0).unwrap();
            let config = NodeConfig { first_start, ..founder(identity, index) };
            nodes.push(Node::start(config, wiring.join(authority(index), Arc::new(ledger))).await.unwrap());
        }
        Self { nodes, wiring, store: disk.open_store(clock()).unwrap() }
    }

    async fn record(&self, entry: Entry) -> Position {
        let status = match self.nodes[0].replica().submit(self.wiring.queue.as_ref(), entry.to_bytes()).await.unwrap() {
            Submitted::Decided(status) => status,
            Submitted::Waiting(waiter) => waiter.wait(PATIENCE).await,
        };
        let EntryStatus::Final(position) = status else { panic!("{status:?}") };
        position
    }
}

/// An election, and what its server has acknowledged.
struct Meeting {
    identity: Identity,
    election: ElectionDefinition,
    enrolled: Mutex<Vec<u64>>,
    receipts: Mutex<Vec<(BallotHash, Position)>>,
}

impl Meeting {
    const VOTERS_PER_ROUND: u64 = 1_000;
    const VOTERS_AT_ONCE: u64 = 4;

    async fn open(&self, server: &Server) {
        for entry in opening_acts(&self.identity, &self.election, 10 * Self::VOTERS_PER_ROUND) {
            server.record(entry).await;
        }
    }

    /// Puts voters on the roll and has them vote, one after another, until the store fails.
    async fn vote(&self, server: &Server, voters: impl Iterator<Item = u64>) {
        let chain = self.identity.genesis.chain_id(PartitionId::MAIN);
        for voter in voters {
            let Ok(()) = server.store.batch(vec![put(voter)]).await else { return };
            self.enrolled.lock().unwrap().push(voter);
            server.record(certification(&self.identity, self.election.id, [voter])).await;
            let ballot = ballot(chain, &self.election, &key(voter), &[0]);
            let receipt = (ballot.hash(), server.record(Entry::Cast(ballot)).await);
            self.receipts.lock().unwrap().push(receipt);
        }
    }

    async fn assert_kept(&self, server: &Server) {
        for (ballot, position) in self.receipts.lock().unwrap().iter() {
            assert_eq!(server.nodes[0].replica().find_ballot(*ballot), Some((self.election.id, *position)), "a ballot is lost");
        }
        let enrolled = self.enrolled.lock().unwrap().clone();
        for voter in enrolled {
            let found = server.store.get(&roll_key(voter)).await.unwrap();
            assert!(found.is_some_and(|found| found.value == row(voter)), "voter {voter} is lost");
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_election_keeps_every_acknowledged_ballot_and_voter() {
    for seed in seeds().step_by(SEEDS_PER_ELECTION) {
        println!("seed {seed}");
        let identity = Identity::generate(&EmbeddedConfig::default(), clock().as_ref()).unwrap();
        let election = election_for(&identity);
        let meeting = Meeting { identity, election, enrolled: Mutex::default(), receipts: Mutex::default() };
        let mut disk = SimulatedDisk::new(seed);
        let mut server = Server::start(&disk, &meeting.identity, true).await;
        meeting.open(&server).await;
        for first in (0..3).map(|round| round * Meeting::VOTERS_PER_ROUND) {
            // The server works, and the cut has something to lose.
            meeting.vote(&server, first..first + 1).await;
            disk.cut_within(1_500);
            let end = first + Meeting::VOTERS_PER_ROUND;
            let queues = (1..=Meeting::VOTERS_AT_ONCE).map(|n| (first + n..end).step_by(Meeting::VOTERS_AT_ONCE as usize));
            tokio::select! {
                _ = join_all(queues.map(|voters| meeting.vote(&server, voters))) => assert!(disk.is_off()),
                () = until("the cut", || disk.is_off()) => {}
            }
            join_all(server.nodes.into_iter().map(Node::shutdown)).await; // with the errors of the dead disk
            disk = disk.reboot();
            server = Server::start(&disk, &meeting.identity, false).await;
            meeting.assert_kept(&server).await;
        }
        meeting.vote(&server, [3 * Meeting::VOTERS_PER_ROUND].into_iter()).await;
        println!("{} ballots survived", meeting.receipts.lock().unwrap().len());
        for stopped in join_all(server.nodes.into_iter().map(Node::shutdown)).await {
            stopped.unwrap();
        }
    }
}
