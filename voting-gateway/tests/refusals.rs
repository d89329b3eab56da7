//! One authority's refusal is only an opinion. The gateway reports it once its own replica agrees.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use async_trait::async_trait;
use serde_json::{Value, json};
use voting_cluster::clock::{ClockConfig, SystemClock};
use voting_cluster::ledger::MemoryLedger;
use voting_cluster::queue::MemoryQueue;
use voting_cluster::transport::MemoryNetwork;
use voting_cluster::{Follower, FollowerConfig, FollowerSeams};
use voting_core::codec::Canonical as _;
use voting_core::entry::{Entry, EntryBytes};
use voting_core::ids::{Height, PartitionId};
use voting_core::seams::{BallotQueue, Ledger, NodeName, QueueError, SubmitOutcome};
use voting_gateway::{Backend, Config, GatewayState, Role};

use crate::organisers::someone;
use crate::support::intercepted::{Intercepted, OnSubmit};
use crate::support::straggler::Straggler;
use crate::support::{Gateway, key_of, marks, roomy};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vote_opens_although_an_authority_that_lags_refuses_it() {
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

    // First the others get the entry from the straggler, and record it. Then they get it only if the gateway submits it again.
    for loses_entries in [false, true] {
        straggler.loses_entries.store(loses_entries, Ordering::SeqCst);
        let refusals = straggler.refusals.load(Ordering::SeqCst);
        let motion = json!({"contests": [{"title": "Accounts", "motion": true}], "secret": false, "when": "now"});
        let vote = post(format!("/meetings/{id}/votes"), motion).await;
        assert_eq!(vote["phase"], "open", "{vote}");
        assert!(straggler.refusals.load(Ordering::SeqCst) > refusals, "the straggler has refused it");
        post(format!("/meetings/{id}/votes/{}/close", vote["id"].as_str().unwrap()), json!({})).await;
    }
    follower.shutdown().await.unwrap();
    gateway.stop().await;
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
    let gateway = Gateway::with(Config { ballot_wait: Duration::ZERO, ..roomy() }, |backend| {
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
    gateway.stop().await;
}
