//! Measures the time and memory that one large running election takes at a start:
//! `cargo run --release -p voting-cluster --features testing --example replay_speed [BALLOTS]`.
//!
//! The election has full turnout and a thousand ballots in a block. A child process opens its ledger, applies the blocks and
//! computes the read models. It does so after a tenth of the ballots and after all, and for comparison without a scratch disk,
//! unless that would take gigabytes. Generating ten million ballots takes a quarter of an hour.
//! Signatures are fake, because a start checks none and real ones take minutes to generate.

#![allow(clippy::print_stdout, clippy::unwrap_used, reason = "it prints figures, and ends where something is wrong")]

mod generate;
mod measure;

use std::path::Path;
use std::sync::Arc;
use std::time::Instant;

use voting_core::testing::TestChain;

use measure::open_ledger;

const PER_BLOCK: usize = 1_000;
const MAX_BALLOTS_IN_MEMORY: u64 = 2_000_000;

#[tokio::main]
async fn main() {
    match std::env::args().skip(1).collect::<Vec<_>>().as_slice() {
        [] => run(1_000_000).await,
        [ballots] => run(ballots.parse().expect("BALLOTS is a number")).await,
        [records, path, ..] => start(Path::new(path), records == "on disk").await,
    }
}

async fn run(most: u64) {
    println!("  ballots  records       start   ballots/s     memory");
    let voters = generate::voters(most);
    for ballots in [most / 10, most] {
        // Avoid `/tmp`, which is often a RAM disk.
        let folder = tempfile::tempdir_in(std::env::current_exe().unwrap().parent().unwrap()).unwrap();
        let (path, mut chain) = (folder.path().join("ledger.redb"), TestChain::new(4));
        generate::vote(&mut chain, 1, &voters[..ballots as usize], PER_BLOCK);
        measure::write_blocks(&mut chain, &open_ledger(&path)).await;
        drop(chain);
        for records in ["on disk", "in memory"].into_iter().take(if ballots > MAX_BALLOTS_IN_MEMORY { 1 } else { 2 }) {
            let [seconds, peak] = measure::in_child_process(records, &path);
            println!("{ballots:>9}  {records:<9} {seconds:>7.1} s {:>11.0} {:>7.0} MB", ballots as f64 / seconds, peak / 1e6);
        }
    }
}

async fn start(path: &Path, spills: bool) {
    let started = Instant::now();
    let ledger = if spills { open_ledger(path) } else { open_ledger(path).with_scratch(None) };
    let follower = measure::start(Arc::new(ledger)).await;
    measure::report(started);
    assert!(follower.replica().state().elections().all(|election| election.voted() == election.roll_size()));
}
