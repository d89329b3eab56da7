//! One authority's refusal is only an opinion. The gateway reports it once its own replica agrees.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::Duration;

use async_trait::async_trait;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use reqwest::Method;
use serde_json::{Value, json};
use voting_cluster::clock::{ClockConfig, SystemClock};
use voting_cluster::ledger::MemoryLedger;
use voting_cluster::queue::MemoryQueue;
use voting_cluster::transport::MemoryNetwork;
use voting_cluster::{Follower, FollowerConfig, FollowerSeams};
use voting_core::codec::Canonical as _;
use voting_core::entry::{Entry, EntryBytes};
use voting_core::ids::{ElectionId, Height, PartitionId};
use voting_core::seams::{BallotQueue, Ledger, NodeName, QueueError, SubmitOutcome};
use voting_gateway::{Backend, Config, GatewayState, Limits, Role};

use crate::members_only::announce_hidden;
use crate::organisers::someone;
use crate::support::intercepted::{Intercepted, OnSubmit};
use crate::support::lagging::Lag;
use crate::support::straggler::Straggler;
use crate::support::{Gateway, PATIENCE, expect_status, key_of, marks, roomy};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vote_opens_although_an_authority_that_lags_takes_the_entry() {
    let links = MemoryNetwork::new();
    let (network, straggler) = Straggler::start(&links).await;
    // As in a network of processes, the gateway follows the authorities, and hears the refusals of each.
    let ledger: Arc<dyn Ledger> = Arc::new(MemoryLedger::new());
    let genesis = Arc::new(network.identity().genesis.clone());
    let config = FollowerConfig { genesis, partition: PartitionId::MAIN, clock: ClockConfig::default() };
    let transport = Arc::new(links.join(NodeName::from("gateway")));
    let seams = FollowerSeams { ledger: Arc::clone(&ledger), transport, clock: Arc::new(SystemClock::new()) };
    let follower = Follower::start(config, seams).await.unwrap();
    let replica = Arc::clone(follower.replica());
    let gateway = Gateway::beside(network, |backend| GatewayState::new(Backend { replica, ledger, ..backend }, roomy())).await;

    let chair = someone(&gateway, "olga", Role::Organiser).await;
    let post = async |path: String, body: Value| {
        let (status, answer) = gateway.post(&path, Some(&chair), body).await;
        assert!(matches!(status, 200 | 201 | 204), "{path}: {status} {answer}");
        answer
    };
    let meeting = post("/meetings".to_owned(), json!({"title": "Annual meeting", "quorum": {"members": 2}})).await;
    let id = meeting["id"].as_str().unwrap();
    let voters = json!({"voters": [{"email": "alice@example.com"}, {"email": "bob@example.com"}]});
    post(format!("/elections/{id}/voters"), voters).await;
    post(format!("/meetings/{id}/open"), json!({})).await;
    post(format!("/meetings/{id}/check-in"), json!({"label": "alice@example.com"})).await;
    straggler.stop_at(&gateway.network, follower.replica().state().height()).await;
    // Bob makes the quorum, and the straggler never learns of it.
    post(format!("/meetings/{id}/check-in"), json!({"label": "bob@example.com"})).await;

    // Without a height, the straggler refuses. First the others get the entry from it, and record it. Then they get it only if the
    // gateway submits it again. With a height, the straggler passes the entry on without a verdict.
    for (gets_no_heights, loses_entries) in [(true, false), (true, true), (false, false)] {
        straggler.gets_no_heights.store(gets_no_heights, Ordering::SeqCst);
        straggler.loses_entries.store(loses_entries, Ordering::SeqCst);
        let refusals = straggler.refusals.load(Ordering::SeqCst);
        let motion = json!({"contests": [{"title": "Accounts", "motion": true}], "secret": false, "when": "now"});
        let vote = post(format!("/meetings/{id}/votes"), motion).await;
        assert_eq!(vote["phase"], "open", "{vote}");
        assert_eq!(straggler.refusals.load(Ordering::SeqCst) > refusals, gets_no_heights, "whether the straggler has refused it");
        post(format!("/meetings/{id}/votes/{}/close", vote["id"].as_str().unwrap()), json!({})).await;
    }
    follower.shutdown().await.unwrap();
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_gateway_that_lags_catches_up_before_it_refuses() {
    let here = Gateway::with_four_authorities(roomy(), |_| {}).await;
    let mut lag = None;
    let there = here.another(|backend| lag = Some(Lag::noticed(backend))).await;
    let (lag, admin, alice) = (lag.unwrap(), here.login("admin").await, here.login("alice").await);
    let ask_there = async |method: Method, path: String, body: Option<Value>| {
        let mut asked = Box::pin(here.ask_at(there.address, method, &path, Some(&admin), body));
        let early = tokio::time::timeout(Duration::from_millis(100), &mut asked).await;
        assert!(early.is_err(), "{path} was answered from an old state: {early:?}");
        lag.release();
        asked.await
    };

    lag.fall_behind().await;
    let id = here.open(&admin, |_| {}).await;
    assert_eq!(ask_there(Method::GET, format!("/elections/{id}"), None).await.1["phase"], "open");

    lag.fall_behind().await;
    here.certify(&id, &alice, &key_of(1)).await;
    let ballot = STANDARD.encode(here.ballot(&id, &key_of(1), 1, marks(&[0])).await.to_canonical());
    expect_status(201, ask_there(Method::PUT, format!("/votes/{id}"), Some(json!({"ballot": ballot}))).await);

    lag.fall_behind().await;
    assert_eq!(here.post(&format!("/elections/{id}/close"), Some(&admin), json!({"publish": false})).await.0, 200);
    expect_status(200, ask_there(Method::POST, format!("/elections/{id}/publish-result"), Some(json!({}))).await);
    there.stop().await;
    lag.end();
    here.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_outsider_waits_for_a_hidden_election_as_for_an_unknown_one() {
    let here = Gateway::with_four_authorities(roomy(), |_| {}).await;
    let mut lag = None;
    let there = here.another(|backend| lag = Some(Lag::noticed(backend))).await;
    let (lag, admin) = (lag.unwrap(), here.login("admin").await);
    let hidden = announce_hidden(&here, &admin, |_| {}).await;
    // A ballot for another election is refused before any look at the state.
    let other = here.announce(&admin, |_| {}).await;
    let ballot = json!({"ballot": STANDARD.encode(here.ballot(&other, &key_of(1), 1, marks(&[0])).await.to_canonical())});
    for id in [hidden, ElectionId::on_chain(PartitionId::MAIN, [7; 16]).to_string()] {
        for (method, resource, body) in [(Method::GET, "elections", None), (Method::PUT, "votes", Some(ballot.clone()))] {
            lag.fall_behind().await;
            here.draft(&admin, |_| {}).await;
            let path = format!("/{resource}/{id}");
            let mut asked = Box::pin(here.ask_at(there.address, method, &path, None, body));
            let early = tokio::time::timeout(Duration::from_millis(100), &mut asked).await;
            assert!(early.is_err(), "{path} was answered at once: {early:?}");
            lag.release();
            assert_eq!(asked.await.1["code"], "unknown_election", "{path}");
        }
    }
    there.stop().await;
    lag.end();
    here.stop().await;
}

/// Puts ballots into a queue that only the test reads.
struct Aside(Arc<MemoryQueue>);

#[async_trait]
impl OnSubmit for Aside {
    async fn submit(&self, queue: &dyn BallotQueue, entry: EntryBytes) -> Result<SubmitOutcome, QueueError> {
        let is_ballot = matches!(Entry::from_canonical(entry.as_slice()), Ok(Entry::Cast(_)));
        if is_ballot { self.0.submit(entry).await } else { queue.submit(entry).await }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_ballot_stays_pending_until_the_replica_confirms_its_refusal() {
    let aside = Arc::new(MemoryQueue::new(9, Arc::new(SystemClock::new())));
    let gateway = Gateway::with_four_authorities(Config { ballot_wait: Duration::ZERO, ..roomy() }, |backend| {
        backend.queue = Arc::new(Intercepted { queue: Arc::clone(&backend.queue), by: Aside(Arc::clone(&aside)) });
    })
    .await;
    let admin = gateway.login("admin").await;
    let id = gateway.open(&admin, |_| {}).await;
    gateway.certify(&id, &gateway.login("alice").await, &key_of(1)).await;
    let ballot = gateway.ballot(&id, &key_of(1), 1, marks(&[0])).await;
    assert_eq!(gateway.cast(&id, &ballot).await.0, 202);

    // The test plays the authority that takes the ballot.
    let (replica, path) = (gateway.network.replica(), format!("/ballots/{}", ballot.hash()));
    let refuse_at = async |height: Height| {
        let taken = aside.take("test", 9, Duration::ZERO).await.unwrap();
        assert_eq!(taken.len(), 1, "the ballot is in the queue");
        replica.note_refused_at(taken[0].hash, height, "key_not_certified", "who is that?".to_owned());
        aside.acknowledge(&[taken[0].hash]).await.unwrap();
    };
    refuse_at(Height(1)).await;
    assert_eq!(gateway.get(&path, None).await.1["status"], "pending", "the replica finds it valid");

    assert_eq!(gateway.post(&format!("/elections/{id}/close"), Some(&admin), json!({})).await.0, 200);
    let ahead = Height(replica.state().height().0 + 3);
    refuse_at(ahead).await;
    assert_eq!(gateway.get(&path, None).await.1["status"], "pending", "the authority has seen more");

    while replica.state().height() < ahead {
        gateway.draft(&admin, |_| {}).await;
    }
    let (_, status) = gateway.get(&path, None).await;
    assert_eq!((&status["status"], &status["reason_code"]), (&json!("refused"), &json!("wrong_phase")), "{status}");
    assert!(status["translations"]["en"].is_string(), "{status}");
    gateway.stop().await;
}

/// Loses the first certification that it gets.
#[derive(Default)]
struct LosesCertification(AtomicBool);

#[async_trait]
impl OnSubmit for LosesCertification {
    async fn submit(&self, queue: &dyn BallotQueue, entry: EntryBytes) -> Result<SubmitOutcome, QueueError> {
        let certifies = matches!(Entry::from_canonical(entry.as_slice()), Ok(Entry::Certify(_)));
        if certifies && !self.0.swap(true, Ordering::SeqCst) { Ok(SubmitOutcome::Queued) } else { queue.submit(entry).await }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_first_ballot_is_not_refused_because_its_certification_is_late() {
    let gateway = Gateway::with_four_authorities(Config { ballot_wait: PATIENCE, ..roomy() }, |backend| {
        backend.queue = Arc::new(Intercepted { queue: Arc::clone(&backend.queue), by: LosesCertification::default() });
    })
    .await;
    let (admin, alice) = (gateway.login("admin").await, gateway.login("alice").await);
    let id = gateway.open(&admin, |_| {}).await;
    let ballot = json!({"ballot": STANDARD.encode(gateway.ballot(&id, &key_of(1), 1, marks(&[0])).await.to_canonical())});
    expect_status(201, gateway.ask(Method::PUT, &format!("/votes/{id}?certify=true"), Some(&alice), Some(ballot)).await);
    gateway.stop().await;
}

/// Counts the certifications that it passes on.
struct CountsCertifications(Arc<AtomicUsize>);

#[async_trait]
impl OnSubmit for CountsCertifications {
    async fn submit(&self, queue: &dyn BallotQueue, entry: EntryBytes) -> Result<SubmitOutcome, QueueError> {
        let certifies = matches!(Entry::from_canonical(entry.as_slice()), Ok(Entry::Certify(_)));
        self.0.fetch_add(usize::from(certifies), Ordering::SeqCst);
        queue.submit(entry).await
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_first_ballot_whose_key_is_refused_is_tried_and_charged_once() {
    let (config, submitted) = (roomy(), Arc::new(AtomicUsize::new(0)));
    let config = Config { limits: Limits { ballots_per_voter: 2, ..config.limits }, ..config };
    let gateway = Gateway::with_four_authorities(config, |backend| {
        backend.queue =
            Arc::new(Intercepted { queue: Arc::clone(&backend.queue), by: CountsCertifications(Arc::clone(&submitted)) });
    })
    .await;
    let (admin, alice) = (gateway.login("admin").await, gateway.login("alice").await);
    let id = gateway.open(&admin, |_| {}).await;
    let ballot = json!({"ballot": STANDARD.encode(gateway.ballot(&id, &key_of(1), 1, marks(&[0])).await.to_canonical())});
    assert_eq!(gateway.post(&format!("/elections/{id}/close"), Some(&admin), json!({})).await.0, 200);
    for is_limited in [false, false, true] {
        let (status, answer) =
            gateway.ask(Method::PUT, &format!("/votes/{id}?certify=true"), Some(&alice), Some(ballot.clone())).await;
        assert_eq!((status >= 400, status == 429), (true, is_limited), "{answer}");
    }
    assert!(submitted.load(Ordering::SeqCst) <= 2, "at most one for each ballot that was checked");
    gateway.stop().await;
}
