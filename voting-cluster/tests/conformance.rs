//! Runs the conformance suites on the in-memory and on-disk backends.
//!
//! Each suite runs with tokio's time paused, which makes waits exact and free. Cases about races also run on several threads.

use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use tempfile::TempDir;
use tokio::task::JoinSet;
use voting_cluster::clock::SystemClock;
use voting_cluster::ledger::{MemoryLedger, RedbLedger};
use voting_cluster::lock::MemoryLocks;
use voting_cluster::queue::MemoryQueue;
use voting_cluster::scratch::ScratchFile;
use voting_cluster::store::{MemoryStore, RedbStore};
use voting_cluster::transport::MemoryNetwork;
use voting_core::ids::ChainId;
use voting_core::seams::{
    BallotQueue, Clock, Ledger, LedgerError, LockManager, ManualClock, NodeName, Scratch as _, Store, StoreError, Transport,
};
use voting_core::testing::conformance::clock::ClockBuilder;
use voting_core::testing::conformance::ledger::LedgerBuilder;
use voting_core::testing::conformance::lock::LockBuilder;
use voting_core::testing::conformance::queue::QueueBuilder;
use voting_core::testing::conformance::store::StoreBuilder;
use voting_core::testing::conformance::transport::TransportBuilder;
use voting_core::testing::conformance::{Runtime, Task, clock, ledger, lock, queue, scratch, store, transport};
use voting_core::testing::{MemoryScratch, TestChain};

use crate::support::runtime::OnTokio;

/// The capacity of a test inbox, in messages.
const INBOX: usize = 16;

struct Memory;
struct Redb;

#[async_trait]
impl LedgerBuilder for OnTokio<Memory> {
    type Guard = ();

    async fn build(&self, _chain: ChainId) -> ((), Arc<dyn Ledger>) {
        ((), Arc::new(MemoryLedger::new()))
    }

    async fn open(&self, _guard: &(), _chain: ChainId) -> Option<Result<Arc<dyn Ledger>, LedgerError>> {
        None
    }
}

fn open_ledger(folder: &TempDir, chain: ChainId) -> Result<Arc<dyn Ledger>, LedgerError> {
    Ok(Arc::new(RedbLedger::open(folder.path().join("ledger.redb"), chain, "a0")?))
}

impl OnTokio<Redb> {
    fn open_store(&self, folder: &TempDir) -> Result<Arc<dyn Store>, StoreError> {
        Ok(Arc::new(RedbStore::open(folder.path().join("store.redb"), Arc::clone(&self.clock))?))
    }
}

#[async_trait]
impl LedgerBuilder for OnTokio<Redb> {
    type Guard = TempDir;

    async fn build(&self, chain: ChainId) -> (TempDir, Arc<dyn Ledger>) {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let ledger = open_ledger(&folder, chain).expect("a fresh ledger");
        (folder, ledger)
    }

    async fn open(&self, folder: &TempDir, chain: ChainId) -> Option<Result<Arc<dyn Ledger>, LedgerError>> {
        Some(open_ledger(folder, chain))
    }
}

#[async_trait]
impl StoreBuilder for OnTokio<Memory> {
    type Guard = ();

    async fn build(&self) -> ((), Arc<dyn Store>) {
        ((), Arc::new(MemoryStore::new(Arc::clone(&self.clock))))
    }

    async fn open(&self, _guard: &()) -> Option<Result<Arc<dyn Store>, StoreError>> {
        None
    }
}

#[async_trait]
impl StoreBuilder for OnTokio<Redb> {
    type Guard = TempDir;

    async fn build(&self) -> (TempDir, Arc<dyn Store>) {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let store = self.open_store(&folder).expect("a fresh store");
        (folder, store)
    }

    async fn open(&self, folder: &TempDir) -> Option<Result<Arc<dyn Store>, StoreError>> {
        Some(self.open_store(folder))
    }
}

#[async_trait]
impl QueueBuilder for OnTokio<Memory> {
    type Guard = ();

    async fn build(&self, capacity: usize) -> ((), Arc<dyn BallotQueue>) {
        ((), Arc::new(MemoryQueue::new(capacity, Arc::clone(&self.clock))))
    }
}

#[async_trait]
impl TransportBuilder for OnTokio<Memory> {
    type Guard = MemoryNetwork;

    async fn build(&self, nodes: usize) -> (MemoryNetwork, Vec<Arc<dyn Transport>>) {
        let network = MemoryNetwork::with_inboxes(INBOX);
        let ends = (0..nodes).map(|n| Arc::new(network.join(NodeName(format!("a{n}")))) as Arc<dyn Transport>).collect();
        (network, ends)
    }

    async fn close(&self, network: &MemoryNetwork, name: &NodeName) {
        network.close(name);
    }

    fn inbox_messages(&self) -> Option<usize> {
        Some(INBOX)
    }
}

#[async_trait]
impl LockBuilder for OnTokio<Memory> {
    type Guard = ();

    async fn build(&self) -> ((), Arc<dyn LockManager>) {
        ((), Arc::new(MemoryLocks::new(Arc::clone(&self.clock))))
    }
}

/// The clocks under test.
enum Clocks {
    System,
    Manual(Arc<ManualClock>),
}

#[async_trait]
impl Runtime for Clocks {
    async fn pass(&self, time: Duration) {
        match self {
            Self::System => tokio::time::sleep(time).await,
            Self::Manual(clock) => clock.advance(time),
        }
    }

    async fn together(&self, tasks: Vec<Task>) {
        JoinSet::from_iter(tasks).join_all().await;
    }
}

impl ClockBuilder for Clocks {
    fn build(&self) -> Arc<dyn Clock> {
        match self {
            Self::System => Arc::new(SystemClock::new()),
            Self::Manual(clock) => Arc::clone(clock) as Arc<dyn Clock>,
        }
    }
}

#[tokio::test(start_paused = true)]
async fn the_memory_ledger_conforms() {
    ledger::run_all(&OnTokio::new(Memory)).await;
}

#[tokio::test(start_paused = true)]
async fn the_redb_ledger_conforms() {
    ledger::run_all(&OnTokio::new(Redb)).await;
}

#[tokio::test(start_paused = true)]
async fn the_memory_store_conforms() {
    store::run_all(&OnTokio::new(Memory)).await;
}

#[tokio::test(start_paused = true)]
async fn the_redb_store_conforms() {
    store::run_all(&OnTokio::new(Redb)).await;
}

/// The suite lets a backend go without them.
#[tokio::test]
async fn the_stores_of_one_process_offer_snapshots() {
    let ((), memory) = StoreBuilder::build(&OnTokio::new(Memory)).await;
    let (_folder, redb) = StoreBuilder::build(&OnTokio::new(Redb)).await;
    for store in [memory, redb] {
        assert!(store.snapshot().await.unwrap().is_some());
    }
}

#[tokio::test(start_paused = true)]
async fn the_memory_queue_conforms() {
    queue::run_all(&OnTokio::new(Memory)).await;
    queue::entries_keep_their_heights(&OnTokio::new(Memory)).await;
}

#[tokio::test(start_paused = true)]
async fn the_memory_transport_conforms() {
    transport::run_all(&OnTokio::new(Memory)).await;
}

#[tokio::test(start_paused = true)]
async fn the_memory_locks_conform() {
    lock::run_all(&OnTokio::new(Memory)).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn clocks_conform() {
    clock::run_all(&Clocks::System).await;
    clock::run_all(&Clocks::Manual(Arc::new(ManualClock::new(TestChain::FOUNDED)))).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn ledgers_conform_on_several_threads() {
    ledger::run_all(&OnTokio::new(Memory)).await;
    ledger::run_all(&OnTokio::new(Redb)).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn stores_conform_on_several_threads() {
    async fn races<B: StoreBuilder>(builder: &B) {
        store::compare_and_set_loses_no_update(builder).await;
        store::only_one_creates(builder).await;
        store::batches_are_seen_whole(builder).await;
    }
    races(&OnTokio::new(Memory)).await;
    races(&OnTokio::new(Redb)).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn queue_transport_and_locks_conform_on_several_threads() {
    let memory = OnTokio::new(Memory);
    queue::many_who_submit_the_same_entry_queue_it_once(&memory).await;
    queue::every_waiting_consumer_is_woken(&memory).await;
    queue::an_entry_goes_to_one_consumer(&memory).await;
    transport::each_message_is_received_once(&memory).await;
    lock::no_update_is_lost_under_contention(&memory).await;
}

#[test]
fn the_scratch_disk_keeps_its_promises() {
    scratch::run_all(&|| Arc::new(MemoryScratch::new(1)));
    scratch::run_all(&|| Arc::new(ScratchFile::default()));
    let folder = tempfile::tempdir().unwrap();
    scratch::run_all(&|| Arc::new(ScratchFile::within(folder.path())));
    assert_eq!(std::fs::read_dir(folder.path()).unwrap().count(), 0, "the file has no name");
    let missing = ScratchFile::within(folder.path().join("missing"));
    assert_eq!(missing.put(0, &mut std::iter::empty()).unwrap_err().kind(), std::io::ErrorKind::NotFound);
}
