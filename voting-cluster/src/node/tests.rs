//! What a node does so that one that is behind can catch up.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use voting_consensus::trim_to_message;
use voting_core::block::{FinalizedBlock, Parent};
use voting_core::entry::{Act, Entry, OfficerAct, VerifiedEntry};
use voting_core::ids::View;
use voting_core::testing::conformance::ledger::{CHAIN, blocks};
use voting_core::testing::definition;

use super::Shared;
use super::propose::{Contents, assemble, build};
use crate::mempool::Admission;
use crate::{Embedded, EmbeddedConfig, EntryStatus};

const PATIENCE: Duration = Duration::from_secs(60);

/// Returns an entry of about 4 kB.
fn new_election(network: &Embedded, number: u16) -> Entry {
    let identity = network.identity();
    let mut draft = definition(1, &["Ada", "Bob"]);
    draft.id.0[..2].copy_from_slice(&number.to_be_bytes());
    draft.description = "a".repeat(3_900);
    draft.registrar = identity.registrar.public();
    let chain = network.replica().state().chain();
    let officer = identity.officer.public();
    Entry::act(OfficerAct { chain, election: draft.id, sequence: 1, act: Act::Define(draft), officer }, &identity.officer)
}

/// Builds four blocks, none of them final, from more entries than a message holds. On one thread, no authority runs meanwhile.
fn pending_blocks(network: &Embedded, shared: &Shared) -> Vec<FinalizedBlock> {
    let mut tip = shared.tree.lock().finalized().clone();
    for number in 0..1_200 {
        let entry = VerifiedEntry::verify(new_election(network, number).to_bytes(), shared.chain).unwrap();
        assert_eq!(shared.mempool().admit(Arc::new(entry), &tip, shared.clock.monotonic()), Admission::Ready);
    }
    let mut run = Vec::new();
    for view in 1_001..=1_004 {
        let parent = Parent { view: View(view - 1), hash: tip.hash };
        let block = assemble(shared, View(view), parent, &tip, Contents::Any).unwrap();
        tip = shared.tree.lock().tip(&block.hash()).unwrap();
        run.push(FinalizedBlock { block: block.as_ref().clone(), certificate: None, tail: Vec::new() });
    }
    run
}

#[tokio::test]
async fn blocks_that_become_final_together_fit_into_one_message() {
    let network = Embedded::start(EmbeddedConfig::default()).await.unwrap();
    let shared = network.nodes()[0].shared.upgrade().unwrap();
    let mut run = pending_blocks(&network, &shared);
    assert!(!run[1].block.entries.is_empty(), "a leader does not wait for every block to become final");
    run[3].certificate = blocks(CHAIN, 1).remove(0).certificate;
    trim_to_message(&mut run);
    assert_eq!(run.len(), 4);
    drop(shared);
    network.shutdown().await.unwrap();
}

#[tokio::test]
async fn a_leader_without_room_proposes_an_empty_block_although_entries_keep_arriving() {
    let network = Embedded::start(EmbeddedConfig::default()).await.unwrap();
    let shared = network.nodes()[0].shared.upgrade().unwrap();
    assert!(shared.synced.is_usable_within(PATIENCE).await);
    network.network().isolate(&shared.name);
    let last = pending_blocks(&network, &shared).pop().unwrap().block;
    let parent = Parent { view: last.header.view, hash: last.hash() };
    let intake = Arc::clone(&shared);
    let arrivals = tokio::spawn(async move {
        loop {
            intake.work.notify_waiters();
            tokio::task::yield_now().await;
        }
    });
    let building = build(Arc::clone(&shared), View(parent.view.0 + 1), parent, false);
    let block = tokio::time::timeout(PATIENCE, building).await.unwrap().unwrap();
    assert!(block.entries.is_empty());
    arrivals.abort();
    assert!(arrivals.await.is_err());
    drop(shared);
    network.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_authority_that_catches_up_judges_its_waiting_entries_once_for_many_blocks() {
    const MISSED: u16 = 20;
    let network = Embedded::start(EmbeddedConfig::default()).await.unwrap();
    let shared = network.nodes()[3].shared.upgrade().unwrap();
    let record = async |number| {
        let status = network.submit(&new_election(&network, number), PATIENCE).await.unwrap();
        assert!(matches!(status, EntryStatus::Final(_)), "{status:?}");
    };
    network.network().isolate(&shared.name);
    for number in 0..MISSED {
        record(number).await;
    }
    let before = shared.revalidations.load(Ordering::Relaxed);
    network.network().heal_all();
    record(MISSED).await;
    tokio::time::timeout(PATIENCE, shared.replica.reached(network.replica().state().height())).await.unwrap();
    let revalidations = shared.revalidations.load(Ordering::Relaxed) - before;
    assert!((1..usize::from(MISSED)).contains(&revalidations), "{revalidations}");
    drop(shared);
    network.shutdown().await.unwrap();
}
