//! A gateway serves elections on several chains as if they were on one.

use std::sync::Arc;
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use voting_core::Canonical as _;
use voting_core::entry::Entry;
use voting_core::epoch::Epoch;
use voting_core::epoch::change::{ApprovedChange, EpochChange, Epochs};
use voting_core::ids::PartitionId;
use voting_core::receipt::Receipt;
use voting_core::seams::{ManualClock, NodeName};
use voting_core::verify::{Options, verify};

use crate::support::live::{Client, position};
use crate::support::mailing::eventually;
use crate::support::{Gateway, PATIENCE, expect_status, key_of, marks, new_election, roomy};

fn chain_of(id: &str) -> u16 {
    PartitionId::of_election(id.parse().unwrap()).0
}

/// Has all authorities approve a proposal, and submits it.
async fn submit(gateway: &Gateway, admin: &str, proposal: EpochChange) -> (u16, Value) {
    let mut change = ApprovedChange::new(proposal);
    gateway.network.identity().authorities.iter().for_each(|key| change.approve(key));
    gateway.post("/network/epochs", Some(admin), json!({"change": STANDARD.encode(Entry::Change(change).to_canonical())})).await
}

/// A change that keeps the authorities and only begins a new epoch.
fn next_epoch(gateway: &Gateway) -> EpochChange {
    let state = gateway.network.replica().state();
    EpochChange { chain: state.chain(), epoch: Epoch { number: state.epoch().number + 1, ..state.epoch().as_ref().clone() } }
}

async fn epochs(gateway: &Gateway, chain: u16) -> Epochs {
    let listed: voting_gateway::api::Epochs =
        serde_json::from_value(gateway.get(&format!("/network/epochs?chain={chain}"), None).await.1).unwrap();
    Epochs::proved(&gateway.network.identity().genesis, PartitionId(chain), &listed.handovers().unwrap()).unwrap()
}

/// Alice votes. Returns the response, after verifying its receipt against the epochs of the election's chain.
async fn vote(gateway: &Gateway, alice: &str, id: &str) -> Value {
    let key = key_of(u64::from(chain_of(id)));
    gateway.certify(id, alice, &key).await;
    let ballot = gateway.ballot(id, &key, 1, marks(&[0])).await;
    let answer = expect_status(201, gateway.cast(id, &ballot).await);
    let receipt = Receipt::from_canonical(&STANDARD.decode(answer["proof"].as_str().unwrap()).unwrap()).unwrap();
    receipt.verify(&epochs(gateway, chain_of(id)).await, Some(&ballot)).unwrap();
    answer
}

fn cut_off(gateway: &Gateway, chain: u16) {
    let links = gateway.network.network_of(PartitionId(chain)).unwrap();
    (0..4).for_each(|number| links.isolate(&NodeName(format!("authority-{number}"))));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn elections_spread_over_the_chains_and_every_route_finds_them() {
    let (gateway, admin) = Gateway::four_with_admin().await;
    let alice = gateway.login("alice").await;
    assert_eq!(submit(&gateway, &admin, next_epoch(&gateway)).await.0, 201);
    let [first, second] = gateway.network.replica().state().chain_additions(3).try_into().unwrap();
    assert_eq!(submit(&gateway, &admin, second).await.1["code"], "chain_number");
    assert_eq!(submit(&gateway, &admin, first).await.0, 201);
    assert_eq!(gateway.get("/network/epochs?chain=2", None).await.1["code"], "unknown_chain");
    gateway.network.add_chains(3).await.unwrap();
    let mut ids = Vec::new();
    for _ in 0..3 {
        ids.push(gateway.open(&admin, |_| {}).await);
    }
    assert_eq!(ids.iter().map(|id| chain_of(id)).collect::<Vec<_>>(), [0, 1, 2]);
    assert_eq!(gateway.get("/elections", None).await.1.as_array().unwrap().len(), 3);
    assert_eq!(submit(&gateway, &admin, next_epoch(&gateway)).await.0, 201);

    // The added chains reach the same heights, so a cache that ignores the chain would mix up their receipts.
    for id in &ids {
        let recorded = vote(&gateway, &alice, id).await;
        let (code, hash) = (recorded["code"].as_str().unwrap(), recorded["ballot_hash"].as_str().unwrap());
        assert_eq!(gateway.get(&format!("/ballots/{code}"), None).await.1["status"], "final");
        assert_eq!(gateway.get(&format!("/ballots/{hash}/receipt"), None).await.1, recorded);
        for route in
            [format!("/elections/{id}/proof"), format!("/board/{id}/proof/{hash}"), format!("/board/{id}/tile/entries/000.p/1")]
        {
            assert_eq!(gateway.get(&route, Some(&alice)).await.0, 200, "{route}");
        }
        let events = gateway.get(&format!("/elections/{id}/events"), Some(&alice)).await.1;
        assert!(events.to_string().contains(hash), "{events}");
        assert_eq!(gateway.post(&format!("/elections/{id}/close"), Some(&admin), json!({})).await.1["phase"], "published");
        let bundle = gateway.http.get(gateway.url(&format!("/elections/{id}/bundle"))).send().await.unwrap().bytes().await.unwrap();
        let summary = verify(bundle.as_ref(), &Options::default()).summary.unwrap();
        assert_eq!((summary.partition.0, summary.epoch, summary.counts.voted), (chain_of(id), 2, 1));
    }
    let listed = gateway.get("/network/chains", None).await.1;
    let shown = |chain: &Value| ["number", "epoch", "elections", "running"].map(|field| chain[field].as_u64().unwrap());
    assert_eq!(
        listed["chains"].as_array().unwrap().iter().map(shown).collect::<Vec<_>>(),
        [[0, 2, 1, 0], [1, 2, 1, 0], [2, 2, 1, 0]]
    );
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn live_channels_cover_chains_that_are_added_later() {
    let (gateway, admin) = Gateway::four_with_admin().await;
    let alice = gateway.login("alice").await;
    let on_main = gateway.open(&admin, |_| {}).await;
    let mut client = Client::hello(gateway.address, Some(&alice), json!({})).await;
    let mut last = position(&client.follow("me").await["pos"]);
    gateway.network.add_chains(2).await.unwrap();
    let added = gateway.open(&admin, |_| {}).await;
    let board = format!("election:{added}:board");
    let mut watcher = Client::hello(gateway.address, None, json!({})).await;
    assert_eq!(watcher.follow("elections").await["data"]["elections"].as_array().unwrap().len(), 2);
    watcher.follow(&board).await;

    // The added chain is lower than the main one, and still its events must not look old.
    for id in [&on_main, &added] {
        let recorded = vote(&gateway, &alice, id).await;
        let voted = client.next_event("me", "voted").await;
        assert_eq!(voted["data"]["ballot_hash"], recorded["ballot_hash"]);
        assert!(position(&voted["pos"]) > last);
        last = position(&voted["pos"]);
        if *id == added {
            let ballots = watcher.next_event(&board, "ballots").await;
            assert_eq!(
                position(&ballots["pos"]),
                (recorded["height"].as_u64().unwrap(), 0),
                "a board has its own chain's positions"
            );
        }
    }
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_chain_without_a_quorum_gets_no_elections_and_holds_back_a_change() {
    let gateway =
        Gateway::with_four_authorities(voting_gateway::Config { act_wait: Duration::from_secs(5), ..roomy() }, |_| {}).await;
    let admin = gateway.login("admin").await;
    gateway.network.add_chains(2).await.unwrap();
    gateway.draft(&admin, |_| {}).await;
    cut_off(&gateway, 1);
    let chain = gateway.network.chain(PartitionId(1)).unwrap();
    eventually("the chain loses its quorum", async || !chain.network.has_quorum()).await;
    assert_eq!(chain_of(&gateway.draft(&admin, |_| {}).await), 0);
    let metrics = gateway.http.get(gateway.url("/metrics")).send().await.unwrap().text().await.unwrap();
    assert!(metrics.contains("chain_has_quorum{chain=\"1\"} 0"), "{metrics}");
    assert!(metrics.contains("chain_authorities_silent{chain=\"0\"} "), "{metrics}");

    let (status, problem) = submit(&gateway, &admin, next_epoch(&gateway)).await;
    assert!(status == 503 && problem["detail"].as_str().unwrap().contains("not followed yet: 1;"), "{problem}");
    gateway.network.network_of(PartitionId(1)).unwrap().heal_all();
    let mut epochs = chain.replica.epoch();
    tokio::time::timeout(PATIENCE, epochs.wait_for(|epoch| epoch.number == 1)).await.unwrap().unwrap();
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_chain_that_sends_heartbeats_and_decides_nothing_gets_no_more_elections() {
    let mut clock = None;
    let gateway =
        Gateway::with_four_authorities(voting_gateway::Config { act_wait: Duration::from_secs(5), ..roomy() }, |backend| {
            backend.clock = Arc::clone(clock.insert(Arc::new(ManualClock::new(backend.clock.now())))) as _;
        })
        .await;
    let (admin, clock) = (gateway.login("admin").await, clock.unwrap());
    gateway.network.add_chains(2).await.unwrap();
    gateway.draft(&admin, |_| {}).await;
    // The gateway's authority hears all others, but they hear nobody.
    let (links, name) = (gateway.network.network_of(PartitionId(1)).unwrap(), |number| NodeName(format!("authority-{number}")));
    (0..4).for_each(|from| (1..4).for_each(|to| links.cut_one_way(&name(from), &name(to))));
    assert_eq!(gateway.post("/elections", Some(&admin), new_election()).await.1["code"], "no_quorum");
    let noticed = async {
        let mut looks = tokio::time::interval(Duration::from_millis(200));
        loop {
            looks.tick().await;
            let chains = gateway.get("/network/chains", None).await.1["chains"].clone();
            if chains[1]["undecided_since"].is_string() && chains[1]["alive"] == 4 {
                break;
            }
            clock.advance(Duration::from_secs(2));
        }
    };
    tokio::time::timeout(PATIENCE, noticed).await.unwrap();
    assert_eq!(chain_of(&gateway.draft(&admin, |_| {}).await), 0);
    gateway.stop().await;
}
