//! What the benchmarks of ledgers share. They measure in a child process, so that set-up does not count towards the memory.

use std::path::Path;
use std::process::Command;
use std::sync::Arc;
use std::time::Instant;

use voting_cluster::clock::{ClockConfig, SystemClock};
use voting_cluster::ledger::RedbLedger;
use voting_cluster::projection::read_models;
use voting_cluster::transport::MemoryNetwork;
use voting_cluster::{Follower, FollowerConfig, FollowerSeams};
use voting_core::ids::PartitionId;
use voting_core::seams::{Ledger as _, LedgerBatch};
use voting_core::testing::TestChain;

/// Blocks per write.
const PAGE_BLOCKS: usize = 256;

/// Runs this program again with a mode and a path. Returns the seconds and bytes of memory that it [`report`]s.
pub(crate) fn in_child_process(word: &str, path: &Path) -> [f64; 2] {
    let ended = Command::new(std::env::current_exe().unwrap()).arg(word).arg(path).output().unwrap();
    assert!(ended.status.success(), "{}", String::from_utf8_lossy(&ended.stderr));
    let said = String::from_utf8(ended.stdout).unwrap();
    said.split_whitespace().map(|number| number.parse().unwrap()).collect::<Vec<_>>().try_into().unwrap()
}

/// Prints the elapsed seconds and this process's peak memory in bytes.
pub(crate) fn report(started: Instant) {
    let seconds = started.elapsed().as_secs_f64();
    let status = std::fs::read_to_string("/proc/self/status").expect("a system that tells of memory in /proc");
    let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:")).unwrap();
    println!("{seconds} {}", line.trim().trim_end_matches("kB").trim().parse::<u64>().unwrap() * 1_024);
}

/// Opens the ledger of an authority of [`TestChain::new(4)`](TestChain::new).
pub(crate) fn open_ledger(path: &Path) -> RedbLedger {
    RedbLedger::open(path, TestChain::new(4).chain(), "a0").unwrap()
}

/// Moves the chain's blocks to a ledger. The chain keeps the last one, as the parent of the next.
pub(crate) async fn write_blocks(chain: &mut TestChain, ledger: &RedbLedger) {
    for blocks in chain.blocks.chunks(PAGE_BLOCKS) {
        ledger.write(LedgerBatch { blocks: blocks.to_vec(), ..LedgerBatch::default() }).await.unwrap();
    }
    chain.blocks.drain(..chain.blocks.len() - 1);
}

/// Starts from a ledger as authorities and gateways do, and computes the read models.
pub(crate) async fn start(ledger: Arc<RedbLedger>) -> Follower {
    let (genesis, partition) = (Arc::new(TestChain::new(4).genesis), PartitionId::MAIN);
    let transport = Arc::new(MemoryNetwork::new().join("follower".into()));
    let seams = FollowerSeams { ledger, transport, clock: Arc::new(SystemClock::new()) };
    let follower = Follower::start(FollowerConfig { genesis, partition, clock: ClockConfig::default() }, seams).await.unwrap();
    read_models(&follower.replica().state(), follower.replica().head(), partition).unwrap();
    follower
}
