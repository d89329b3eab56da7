//! Measures the disk space, start-up time and memory of a long ledger:
//! `cargo run --release -p voting-cluster --features testing --example ledger_cost [BALLOTS]`.
//!
//! The ledger has 100 consecutive open elections with full turnout and 100 ballots per block. A child process starts from it and
//! computes the read models: after ten elections (with and without archives) and after all of them. Signatures are fake,
//! because start-up checks none and real ones take minutes to generate. The default run needs 7 GB of disk.

#![allow(clippy::print_stdout, clippy::unwrap_used, reason = "it prints figures, and ends where something is wrong")]

mod generate;
mod measure;

use std::fs::{self, File};
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;
use std::sync::Arc;
use std::time::Instant;

use voting_cluster::ledger::RedbLedger;
use voting_core::archive::Archive;
use voting_core::entry::CertifiedVoter;
use voting_core::seams::Ledger as _;
use voting_core::testing::TestChain;
use voting_core::testing::chain::pseudonym;

use measure::open_ledger;

const ELECTIONS: u8 = 100;
const PER_BLOCK: usize = 100;
const MEGABYTE: f64 = 1e6;

#[tokio::main(flavor = "current_thread")]
async fn main() {
    match std::env::args().skip(1).collect::<Vec<_>>().as_slice() {
        [] => run(10_000_000).await,
        [ballots] => run(ballots.parse().expect("BALLOTS is a number")).await,
        [finished, path, ..] => start(Path::new(path), finished == "archived").await,
    }
}

async fn run(ballots: u64) {
    // Avoid `/tmp`, which is often a RAM disk.
    let folder = tempfile::tempdir_in(std::env::current_exe().unwrap().parent().unwrap()).unwrap();
    let (path, each) = (folder.path().join("ledger.redb"), ballots / u64::from(ELECTIONS));
    let voters = generate::voters(each);
    let mut chain = TestChain::new(4);
    println!("  ballots  finished elections     ledger   archives     start     memory  start : reading the ledger's file");
    for (numbers, ways) in [(1..=ELECTIONS / 10, &["in memory", "archived"][..]), (ELECTIONS / 10 + 1..=ELECTIONS, &["archived"])] {
        let (ledger, ballots) = (open_ledger(&path), u64::from(*numbers.end()) * each);
        for number in numbers {
            hold(&mut chain, number, &voters, &ledger).await;
        }
        drop(ledger);
        ways.iter().for_each(|finished| print_cost(&path, ballots, finished));
    }
}

/// Runs an election, writes its blocks and archives it.
async fn hold(chain: &mut TestChain, number: u8, voters: &[CertifiedVoter], ledger: &RedbLedger) {
    let id = generate::vote(chain, number, voters, PER_BLOCK);
    chain.finish_election(id).unwrap();
    let archives = ledger.archives().unwrap();
    chain.archive(id, archives.as_ref()).unwrap();
    Archive::open(archives, chain.chain(), id, Arc::new(|_, error| panic!("{error}"))).unwrap().take_over(&chain.state);
    measure::write_blocks(chain, ledger).await;
}

fn print_cost(path: &Path, ballots: u64, finished: &str) {
    let on_disk = |path: &Path| fs::metadata(path).unwrap().blocks() as f64 * 512.0 / MEGABYTE;
    let files = fs::read_dir(path.with_added_extension("archives")).unwrap().filter(|_| finished == "archived");
    let (ledger, archives) = (on_disk(path), files.fold(0.0, |sum, file| sum + on_disk(&file.unwrap().path())));
    let [seconds, peak] = measure::in_child_process(finished, path);
    let reading = Instant::now();
    std::io::copy(&mut File::open(path).unwrap(), &mut std::io::sink()).unwrap();
    let (ratio, memory) = (seconds / reading.elapsed().as_secs_f64(), peak / MEGABYTE);
    println!("{ballots:>9}  {finished:<18} {ledger:>7.0} MB {archives:>7.0} MB {seconds:>7.1} s {memory:>7.0} MB  {ratio:.0} : 1");
}

async fn start(path: &Path, has_archives: bool) {
    let started = Instant::now();
    let ledger = if has_archives { open_ledger(path) } else { open_ledger(path).with_archives(None).with_scratch(None) };
    let follower = measure::start(Arc::new(ledger)).await;
    measure::report(started);
    for election in follower.replica().state().elections() {
        assert_eq!(election.is_archived(), has_archives);
        assert!(election.voter(&pseudonym(0)).unwrap().counted.is_some());
    }
}
