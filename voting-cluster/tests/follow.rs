//! A follower receives final blocks from untrusted authorities and tracks their health.
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use voting_cluster::clock::SystemClock;
use voting_cluster::follow::FollowerError;
use voting_cluster::ledger::{MemoryLedger, RedbLedger};
use voting_cluster::membership::Health;
use voting_cluster::{Embedded, EmbeddedConfig, EntryStatus, Follower, FollowerSeams};
use voting_core::entry::Act;
use voting_core::ids::Height;
use voting_core::seams::{Ledger, MessageKind, NodeName, Transport};
use voting_core::testing::key;

use crate::support::entries::election_for;
use crate::support::wiring::follower_of;
use crate::support::{PATIENCE, act, must, open, submit, vote};

async fn follow(network: &Embedded, name: &str, ledger: Arc<dyn Ledger>) -> Follower {
    let config = follower_of(&network.identity().genesis);
    let transport = Arc::new(network.network().join(NodeName::from(name)));
    let seams = FollowerSeams { ledger, transport, clock: Arc::new(SystemClock::new()) };
    Follower::start(config, seams).await.unwrap()
}

async fn reaches(follower: &Follower, height: Height) {
    let reached = tokio::time::timeout(PATIENCE, follower.replica().reached(height)).await;
    reached.unwrap_or_else(|_| panic!("the follower stays at {}", follower.replica().state().height()));
}

async fn assert_same(network: &Embedded, follower: &Follower, ledger: &dyn Ledger) {
    let state = network.replica().state();
    reaches(follower, state.height()).await;
    assert_eq!(follower.replica().state().root(), state.root());
    let ours = ledger.blocks(Height(1), 1_000_000).await.unwrap();
    let theirs = network.ledgers()[0].blocks(Height(1), 1_000_000).await.unwrap();
    assert!(ours.iter().map(|b| &b.block).eq(theirs.iter().take(ours.len()).map(|b| &b.block)));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_follower_catches_up_follows_and_goes_on_where_it_stopped() {
    let network = Embedded::start(EmbeddedConfig::default()).await.unwrap();
    let election = open(&network, 40).await;
    for n in 0..20 {
        must(&network, &vote(&network, &election, &key(n), 0)).await;
    }
    let folder = tempfile::tempdir().unwrap();
    let chain = network.replica().state().chain();
    let open_ledger = || Arc::new(RedbLedger::open(folder.path().join("follower.redb"), chain, "gateway").unwrap());

    let ledger = open_ledger();
    let follower = follow(&network, "gateway", Arc::clone(&ledger) as Arc<dyn Ledger>).await;
    assert_same(&network, &follower, ledger.as_ref()).await;
    let ballot = vote(&network, &election, &key(20), 1);
    let waiter = follower.replica().watch(ballot.to_bytes().hash());
    must(&network, &ballot).await;
    assert!(matches!(waiter.wait(PATIENCE).await, EntryStatus::Final(_)), "whoever waits at the follower is told");
    assert_same(&network, &follower, ledger.as_ref()).await;
    follower.shutdown().await.unwrap();
    ledger.close().await.unwrap();

    for n in 21..30 {
        must(&network, &vote(&network, &election, &key(n), 1)).await;
    }
    let ledger = open_ledger();
    let stopped_at = ledger.head().await.unwrap().unwrap().height;
    let follower = follow(&network, "gateway", Arc::clone(&ledger) as Arc<dyn Ledger>).await;
    assert!(follower.replica().state().height() >= stopped_at, "what it had is not fetched again");
    assert_same(&network, &follower, ledger.as_ref()).await;
    follower.shutdown().await.unwrap();
    network.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_follower_turns_to_another_authority_when_its_own_is_cut_off() {
    let network = Embedded::start(EmbeddedConfig::default()).await.unwrap();
    let election = open(&network, 10).await;
    let ledger: Arc<dyn Ledger> = Arc::new(MemoryLedger::new());
    let follower = follow(&network, "gateway", Arc::clone(&ledger)).await;
    let mut source = follower.source();
    tokio::time::timeout(PATIENCE, source.wait_for(|source| source.answers)).await.unwrap().unwrap();
    let first = source.borrow().name.clone();

    network.network().isolate(&first);
    for n in 0..5 {
        // Submit through a connected authority: the first one's replica may be cut off.
        network.submit(&vote(&network, &election, &key(n), 0), Duration::ZERO).await.unwrap();
    }
    let votes = |count: u64| {
        let election = election.id;
        move |state: &voting_core::state::LedgerState| state.election(election).is_some_and(|e| e.ballots() >= count)
    };
    tokio::time::timeout(PATIENCE, async {
        while !votes(5)(&follower.replica().state()) {
            follower.replica().heights().changed().await.unwrap();
        }
    })
    .await
    .expect("the follower turned to another");
    assert_ne!(source.borrow_and_update().name, first);

    let mut members = follower.members();
    let is_down = |members: &Vec<voting_cluster::membership::Member>| {
        members.iter().all(|member| (member.health == Health::Down) == (member.name == first.0))
    };
    tokio::time::timeout(PATIENCE, members.wait_for(is_down)).await.expect("only the one cut off is down").unwrap();
    network.network().heal_all();
    let all_alive = |members: &Vec<voting_cluster::membership::Member>| members.iter().all(|m| m.health == Health::Alive);
    tokio::time::timeout(PATIENCE, members.wait_for(all_alive)).await.expect("it is heard of again").unwrap();
    follower.shutdown().await.unwrap();
    network.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn who_waits_at_a_follower_learns_of_refusals() {
    let network = Embedded::start(EmbeddedConfig::default()).await.unwrap();
    let election = open(&network, 3).await;
    let follower = follow(&network, "gateway", Arc::new(MemoryLedger::new())).await;
    let before = network.replica().state().height();
    reaches(&follower, before).await;
    must(&network, &vote(&network, &election, &key(0), 0)).await;
    let second = vote(&network, &election, &key(0), 1);
    let waiter = follower.replica().watch(second.to_bytes().hash());
    submit(&network, &second).await;
    let refused = waiter.wait(PATIENCE).await;
    assert!(matches!(&refused, EntryStatus::Refused { code, .. } if code == "already_voted"), "{refused:?}");
    let height = follower.replica().refused_at(&second.to_bytes().hash()).unwrap();
    assert!(height > before, "it was judged after the first ballot");
    follower.shutdown().await.unwrap();
    network.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_late_refusal_does_not_undo_a_recorded_entry() {
    let network = Embedded::start(EmbeddedConfig::default()).await.unwrap();
    let election = open(&network, 2).await;
    let follower = follow(&network, "gateway", Arc::new(MemoryLedger::new())).await;
    let ballots = [0, 1].map(|voter| vote(&network, &election, &key(voter), 0));
    let [recorded, unsent] = ballots.each_ref().map(|ballot| ballot.to_bytes().hash());
    let waiter = follower.replica().watch(recorded);
    must(&network, &ballots[0]).await;
    let status = waiter.wait(PATIENCE).await;
    assert!(matches!(status, EntryStatus::Final(_)), "{status:?}");

    // The second refusal shows that the follower has read the first.
    let refusals = vec![(recorded, "wrong_phase", "not open"), (unsent, "wrong_phase", "not open")];
    let waiter = follower.replica().watch(unsent);
    let peer = network.network().join(NodeName::from("peer"));
    peer.send(&NodeName::from("gateway"), MessageKind::Status, borsh::to_vec(&refusals).unwrap().into()).await.unwrap();
    assert!(matches!(waiter.wait(PATIENCE).await, EntryStatus::Refused { .. }));
    assert_eq!(follower.replica().status(&recorded), status);
    follower.shutdown().await.unwrap();
    network.shutdown().await.unwrap();
}

/// Blocks of another network and garbage are both rejected.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_follower_believes_certificates_only() {
    let network = Embedded::start(EmbeddedConfig::default()).await.unwrap();
    let liar_network = Embedded::start(EmbeddedConfig::default()).await.unwrap();
    let election = election_for(liar_network.identity());
    must(&liar_network, &act(&liar_network, election.id, Act::Define(election))).await;

    // The liar sends the follower a genuine response from the other network, and garbage.
    let asking = liar_network.network().join(NodeName::from("asker"));
    // The queried authority may be slightly behind, and sends no blocks until it catches up.
    let asked = Bytes::from(borsh::to_vec(&1u64).unwrap());
    let tells = async {
        loop {
            asking.send(&NodeName::from("authority-0"), MessageKind::Follow, asked.clone()).await.unwrap();
            let envelope = asking.receive().await.unwrap();
            if envelope.kind == MessageKind::Blocks && envelope.bytes.len() > 100 {
                break envelope.bytes;
            }
        }
    };
    let blocks = tokio::time::timeout(PATIENCE, tells).await.expect("the other network has something to tell");

    let follower = follow(&network, "gateway", Arc::new(MemoryLedger::new())).await;
    let liar = network.network().join(NodeName::from("liar"));
    for bytes in [blocks.clone(), blocks.slice(..50), Bytes::from_static(b"noise"), Bytes::new()] {
        for kind in [MessageKind::Blocks, MessageKind::Status, MessageKind::Heartbeat, MessageKind::Follow, MessageKind::Consensus]
        {
            liar.send(&NodeName::from("gateway"), kind, bytes.clone()).await.unwrap();
        }
    }
    let election = open(&network, 1).await;
    must(&network, &vote(&network, &election, &key(0), 0)).await;
    reaches(&follower, network.replica().state().height()).await;
    assert_eq!(follower.replica().state().root(), network.replica().state().root());
    assert_eq!(follower.shutdown().await, Ok::<(), FollowerError>(()));
    liar_network.shutdown().await.unwrap();
    network.shutdown().await.unwrap();
}
