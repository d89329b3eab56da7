//! One authority's refusal is only an opinion. The gateway reports it once its own replica agrees.

use std::sync::Arc;
use std::sync::atomic::Ordering;

use serde_json::{Value, json};
use voting_cluster::clock::{ClockConfig, SystemClock};
use voting_cluster::ledger::MemoryLedger;
use voting_cluster::transport::MemoryNetwork;
use voting_cluster::{Follower, FollowerConfig, FollowerSeams};
use voting_core::ids::PartitionId;
use voting_core::seams::{Ledger, NodeName};
use voting_gateway::{Backend, GatewayState, Role};

use crate::organisers::someone;
use crate::support::straggler::Straggler;
use crate::support::{Gateway, roomy};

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
