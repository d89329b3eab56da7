//! A ledger's writes survive a power cut on every way to the disk: through the log, around it, and when it is full.
//!
//! The small writes of [`crate::power`] never fill a log.

use voting_cluster::ledger::{MemoryLedger, RedbLedger};
use voting_cluster::testing::disk::{Flush, SimulatedDisk};
use voting_core::block::FinalizedBlock;
use voting_core::ids::{Height, View};
use voting_core::seams::{JournalRecord, Ledger, LedgerBatch};
use voting_core::testing::conformance::ledger::{CHAIN, blocks};

/// A log is full after twenty of the usual writes.
const USUAL_BYTES: usize = 100_000;
/// Every so many writes, one is too large for the log.
const WRITES_PER_LARGE_ONE: u64 = 27;
const WRITES: u64 = 60;
/// A cut comes within so many steps of the disk. That is about as long as all the writes take.
const STEPS: u64 = 400;

/// Write `n` adds a block and two records, one of which is older than what earlier writes have pruned.
fn batch(n: u64, blocks: &[FinalizedBlock]) -> LedgerBatch {
    let size = if n.is_multiple_of(WRITES_PER_LARGE_ONE) { 2 * USUAL_BYTES } else { USUAL_BYTES };
    let journal =
        vec![JournalRecord { view: View(n), bytes: vec![n as u8; size] }, JournalRecord { view: View(1), bytes: vec![1] }];
    LedgerBatch { journal, blocks: vec![blocks[n as usize - 1].clone()], prune_below: n.is_multiple_of(3).then(|| View(n - 1)) }
}

/// Whether the ledger reads like the model, also in a range that may begin in the database and end in the log.
async fn agrees(ledger: &RedbLedger, model: &MemoryLedger, written: u64) -> bool {
    let middle = Height(written.saturating_sub(4));
    ledger.journal().await == model.journal().await
        && ledger.head().await == model.head().await
        && ledger.blocks(Height(1), usize::MAX).await == model.blocks(Height(1), usize::MAX).await
        && ledger.blocks(middle, 3).await == model.blocks(middle, 3).await
}

/// Writes through cut after cut. Returns the first loss.
async fn survive(mut disk: SimulatedDisk) -> Result<(), String> {
    let (blocks, model, mut written) = (blocks(CHAIN, WRITES), MemoryLedger::new(), 0);
    while written < WRITES {
        let ledger = disk.open_ledger(CHAIN, "a0").map_err(|error| format!("after write {written}: {error}"))?;
        if ledger.head().await.unwrap().is_some_and(|head| head.height.0 == written + 1) {
            written += 1; // the interrupted write
            model.write(batch(written, &blocks)).await.unwrap();
        }
        if !agrees(&ledger, &model, written).await {
            return Err(format!("write {written} is not the last"));
        }
        disk.cut_within(STEPS);
        while written < WRITES && ledger.write(batch(written + 1, &blocks)).await.is_ok() {
            written += 1;
            model.write(batch(written, &blocks)).await.unwrap();
            assert!(!written.is_multiple_of(7) || agrees(&ledger, &model, written).await, "after write {written}");
        }
        disk = disk.reboot();
    }
    let ledger = disk.open_ledger(CHAIN, "a0").map_err(|error| format!("at the end: {error}"))?;
    agrees(&ledger, &model, written).await.then_some(()).ok_or_else(|| "the end is lost".to_owned())
}

#[tokio::test]
async fn every_acknowledged_write_survives() {
    for seed in crate::power::seeds().step_by(6) {
        survive(SimulatedDisk::new(seed)).await.unwrap_or_else(|lost| panic!("seed {seed}: {lost}"));
    }
}

#[tokio::test]
async fn without_the_flush_of_the_log_something_is_lost() {
    for seed in 0..10 {
        if survive(SimulatedDisk::new(seed).ignoring(Flush::Log)).await.is_err() {
            return;
        }
    }
    panic!("nothing misses the flush");
}
