//! Webhooks, from the ledger's steps to a receiver on loopback.

use std::sync::Arc;
use std::time::Duration;

use serde_json::{Value, json};
use tokio::net::TcpListener;
use voting_client::office::{Election, VoteDraft, Webhooks};
use voting_client::webhook::{Event, EventKind, Secret, Subject};
use voting_client::{Choice, Draft, Question};
use voting_cluster::clock::SystemClock;
use voting_cluster::lock::MemoryLocks;
use voting_cluster::store::MemoryStore;
use voting_cluster::{Embedded, EmbeddedConfig};
use voting_core::seams::{LockManager as _, ManualClock};
use voting_gateway::api::{ServerTroubles, WebhookDeliveries, WebhookDelivery, WebhookDeliveryState, WebhookState};
use voting_gateway::{Backend, GatewayState, Server, ServerBuilder};

use crate::support::backup::Backup;
use crate::support::mailing::until;
use crate::support::receiver::{Receiver, SECRET_PATH};
use crate::support::{Gateway, PATIENCE, assert_refused, roomy};

fn builder() -> ServerBuilder {
    Server::builder().configure_network(|network| network.authorities = Some(1))
}

fn board() -> Draft {
    Draft::new("Board").question(Question::choose_one("Chair", ["Ada", "Bob"]))
}

async fn opened(server: &Server, draft: Draft) -> Election {
    let election = server.office().create(draft).await.unwrap().with_patience(PATIENCE);
    election.enrol(["ann@example.org", "ben@example.org", "cem@example.org"]).await.unwrap();
    election.open().await.unwrap();
    election
}

/// Expects these events next. The specification's own library must accept each, and each must have nothing but ids and a time.
async fn expect(receiver: &mut Receiver, secret: &str, names: &[&str]) -> Event {
    let mut last = None;
    for name in names {
        let posted = receiver.next().await;
        standardwebhooks::Webhook::new(secret).unwrap().verify(&posted.body, &posted.headers).unwrap();
        let event = secret.parse::<Secret>().unwrap().verify(&posted.headers, &posted.body).unwrap();
        let data = match (event.subject, event.meeting) {
            (Subject::Other, _) => json!({}),
            (_, None) => json!({"election": event.election.to_string()}),
            (_, Some(meeting)) => json!({"election": event.election.to_string(), "meeting": meeting.to_string()}),
        };
        let body: Value = serde_json::from_slice(&posted.body).unwrap();
        assert_eq!(body, json!({"type": name, "timestamp": event.at.to_string(), "data": data}));
        last = Some(event);
    }
    last.unwrap()
}

/// Waits until a delivery has had this many attempts.
async fn tried(webhooks: &Webhooks, id: &str, number: u64, attempts: u32) -> WebhookDelivery {
    let look = async || {
        let deliveries = webhooks.deliveries(id).await.unwrap();
        deliveries.into_iter().find(|delivery| delivery.number == number && delivery.attempts >= attempts)
    };
    until("the attempt is noted", look).await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_step_is_told_in_order_and_nothing_about_the_voters() {
    let server = builder().private_webhooks(true).start().await.unwrap();
    let (office, mut receiver) = (server.office(), Receiver::start().await);
    let earlier = opened(&server, board().open_ballots()).await;
    // This one takes connections and never answers.
    let silent = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let slow = office.webhooks().add(format!("http://{}/", silent.local_addr().unwrap())).await.unwrap().webhook;
    let secret = office.webhooks().add(&receiver.url).await.unwrap().secret;

    office.create(board().open_ballots()).await.unwrap().delete().await.unwrap();
    earlier.cancel("A mistake").await.unwrap();
    let first = expect(&mut receiver, &secret, &["election.cancelled"]).await;
    assert_eq!((first.kind, first.election), (EventKind::Cancelled, earlier.id()), "neither history nor drafts");
    assert!(office.webhooks().deliveries(&slow.id).await.unwrap().iter().all(|delivery| delivery.attempts == 0));
    office.webhooks().remove(&slow.id).await.unwrap();
    drop(silent);

    let election = opened(&server, board().server_as_trustee()).await;
    for invitation in election.invitations().await.unwrap() {
        server.voter(&invitation).await.unwrap().cast([Choice::one("Ada")]).await.unwrap();
    }
    election.close().await.unwrap();
    expect(&mut receiver, &secret, &["election.announced", "election.opened", "election.closed", "election.result_held"]).await;
    let fetch_at_once = async {
        let published = expect(&mut receiver, &secret, &["election.result_published"]).await;
        office.election(published.election).result().await.unwrap();
        office.election(published.election).export().await.unwrap();
    };
    let (published, ()) = tokio::join!(election.publish_result(), fetch_at_once);
    published.unwrap();
    // The record of an erasure looks like a cancelled election on the ledger.
    let _: Value = office.client().post(&format!("/elections/{}/erasure", earlier.id()), &json!({})).await.unwrap();

    let new = json!({"title": "Annual Meeting", "description": "", "quorum": {"members": 1}});
    let meeting = office.create_meeting_full(&serde_json::from_value(new).unwrap()).await.unwrap();
    meeting.roll().enrol(["ann@example.org"]).await.unwrap();
    meeting.announce_full().await.unwrap();
    meeting.open_full().await.unwrap();
    meeting.check_in_full("ann@example.org").await.unwrap();
    let vote = meeting.ask(VoteDraft::new(Question::motion("Buy a boat")).by_name()).await.unwrap();
    vote.close_full().await.unwrap();
    let steps = ["meeting.announced", "meeting.opened", "vote.opened", "vote.closed", "vote.result_published"];
    let last = expect(&mut receiver, &secret, &steps).await;
    assert_eq!((last.subject, last.election, last.meeting), (Subject::Vote, vote.id(), Some(meeting.id())));
    meeting.close_full().await.unwrap();
    expect(&mut receiver, &secret, &["meeting.closed", "meeting.result_published"]).await;
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn steps_that_nobody_delivered_arrive_after_a_restart_but_only_where_they_may() {
    let (folder, mut receiver) = (tempfile::tempdir().unwrap(), Receiver::start().await);
    let stored = || builder().data(folder.path());
    // While another holds the lease, this server delivers nothing.
    let locks = Arc::new(MemoryLocks::new(Arc::new(SystemClock::new())));
    let _lease = locks.acquire("scheduler", PATIENCE, Duration::ZERO).await.unwrap();
    let server = stored().private_webhooks(true).locks(locks.clone()).start().await.unwrap();
    let first = server.office().webhooks().add(&receiver.url).await.unwrap();
    let id = first.webhook.id.as_str();
    opened(&server, board().open_ballots()).await;
    assert!(server.office().webhooks().deliveries(id).await.unwrap().is_empty());
    server.shutdown().await.unwrap();

    let server = stored().start().await.unwrap();
    let webhooks = server.office().webhooks();
    assert_refused(webhooks.add(&receiver.url).await, "invalid_webhook", "private_webhooks");
    let failed = tried(&webhooks, id, 1, 1).await;
    assert!(failed.last_attempt.unwrap().error.unwrap().contains("private_webhooks"));
    assert!(receiver.take_ids().is_empty());
    server.shutdown().await.unwrap();

    let server = stored().private_webhooks(true).start().await.unwrap();
    let webhooks = server.office().webhooks();
    let again = webhooks.add(&receiver.url).await.unwrap();
    assert!(!again.is_new && again.webhook.id == id && again.secret != first.secret);
    tried(&webhooks, id, 2, 1).await;
    assert_eq!(webhooks.retry(id, 1).await.unwrap().state, WebhookDeliveryState::Delivered);
    let deliveries = webhooks.deliveries(id).await.unwrap();
    assert_eq!(
        deliveries.iter().map(|one| one.payload.kind.as_str()).collect::<Vec<_>>(),
        ["election.opened", "election.announced"]
    );
    assert!(receiver.take_ids().contains(&failed.id));
    for secret in [&first.secret, &again.secret] {
        webhooks.send_test(id).await.unwrap();
        assert_eq!(expect(&mut receiver, secret, &["webhook.test"]).await.kind, EventKind::Test, "both secrets sign");
    }
    server.shutdown().await.unwrap();

    for file in ["store.redb", "audit.jsonl"] {
        let bytes = std::fs::read(folder.path().join(file)).unwrap();
        let text = String::from_utf8_lossy(&bytes);
        assert!(text.contains(id), "{file}");
        assert!([SECRET_PATH, &first.secret, &again.secret].iter().all(|secret| !text.contains(*secret)), "{file}");
    }
}

/// Two gateways deliver at once, as they may while the lease changes hands.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn failures_are_retried_by_the_clock_and_reported_and_a_backup_keeps_them() {
    let network = Embedded::start(EmbeddedConfig { authorities: Some(1), ..EmbeddedConfig::default() }).await.unwrap();
    let backend = Backend::of(&network);
    let clock = Arc::new(ManualClock::new(backend.clock.now()));
    let backend = Backend { clock: clock.clone(), ..backend };
    let run = |backend: Backend| {
        let state = GatewayState::new(backend, roomy());
        state.allow_private_webhooks();
        Server::run(state, None)
    };
    let (server, mut receiver) = (run(backend.clone()), Receiver::start().await);
    let webhooks = server.office().webhooks();
    let id = webhooks.add(&receiver.url).await.unwrap().webhook.id;
    let other = run(backend.clone());
    receiver.answer(307);
    opened(&server, board().open_ballots()).await;
    for (attempts, pause) in [(1, 6), (2, 331), (3, 1_981), (4, 0)] {
        let delivery = tried(&webhooks, &id, 1, attempts).await;
        assert_eq!(delivery.last_attempt.unwrap().status, Some(307));
        assert_eq!(receiver.take_ids(), [delivery.id], "one request: no redirect, no second gateway, no later event");
        clock.advance(Duration::from_secs(pause));
    }
    let troubles = async |server: &Server| {
        let listed: ServerTroubles = server.office().client().get("/network/troubles").await.unwrap();
        listed.troubles.into_iter().map(|trouble| trouble.kind).collect::<Vec<_>>()
    };
    assert_eq!(troubles(&other).await, ["webhook"]);
    assert_eq!(webhooks.list().await.unwrap()[0].state, WebhookState::Failing);
    other.shutdown().await.unwrap();
    server.shutdown().await.unwrap();

    let store = Arc::new(MemoryStore::new(Arc::clone(&backend.clock)));
    Backup::of(&backend).await.restore(&*store).await;
    let server = run(Backend { store, ..backend });
    let webhooks = server.office().webhooks();
    receiver.answer(200);
    clock.advance(Duration::from_hours(3));
    tried(&webhooks, &id, 2, 1).await;
    let deliveries = webhooks.deliveries(&id).await.unwrap();
    assert_eq!(receiver.take_ids(), deliveries.iter().rev().map(|delivery| delivery.id.clone()).collect::<Vec<_>>());
    assert!(troubles(&server).await.is_empty());

    receiver.answer(410);
    assert_eq!(webhooks.send_test(&id).await.unwrap().state, WebhookDeliveryState::Failed);
    assert_eq!(webhooks.list().await.unwrap()[0].state, WebhookState::Disabled);
    assert_eq!(webhooks.add(&receiver.url).await.unwrap().webhook.state, WebhookState::Active);
    server.shutdown().await.unwrap();
    network.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_routes_page_their_lists_keep_their_limits_and_show_no_secret_twice() {
    let (gateway, mut receiver) = (Gateway::start().await, Receiver::start().await);
    let admin = gateway.login("admin").await;
    let post = async |path: &str, body: Value| gateway.post(path, Some(&admin), body).await;
    let (_, refused) = post("/webhooks", json!({"url": receiver.url})).await;
    assert!(refused["translations"]["de"].as_str().unwrap().starts_with("Diese Adresse führt in ein privates"), "{refused}");
    gateway.state.allow_private_webhooks();
    for (body, field) in [(json!({"url": "club"}), "url"), (json!({"url": receiver.url, "secret": "whsec_c2hvcnQ="}), "secret")] {
        let (status, refused) = post("/webhooks", body).await;
        assert_eq!((status, &refused["field"]), (422, &json!(field)), "{refused}");
    }
    let own = Secret::generate().unwrap().reveal();
    let (_, added) = post("/webhooks", json!({"url": receiver.url, "secret": own})).await;
    let path = format!("/webhooks/{}", added["webhook"]["id"].as_str().unwrap());
    assert_eq!(post(&format!("{path}/test"), json!({})).await.1["state"], "delivered");
    expect(&mut receiver, &own, &["webhook.test"]).await;
    let (_, replaced) = post(&format!("{path}/secret"), json!({})).await;
    for _ in 0..2 {
        post(&format!("{path}/test"), json!({})).await;
        expect(&mut receiver, replaced["secret"].as_str().unwrap(), &["webhook.test"]).await;
    }
    assert_eq!(post(&format!("{path}/deliveries/4/retry"), json!({})).await.1["code"], "unknown_delivery");

    let page = async |query: &str| {
        let (_, page) = gateway.get(&format!("{path}/deliveries?{query}"), Some(&admin)).await;
        let page: WebhookDeliveries = serde_json::from_value(page).unwrap();
        (page.deliveries.iter().map(|delivery| delivery.number).collect::<Vec<_>>(), page.next)
    };
    assert_eq!(page("limit=2").await, (vec![3, 2], Some("2".to_owned())));
    assert_eq!(page("limit=2&after=2").await, (vec![1], None));

    for number in 2..=11 {
        let (status, _) = post("/webhooks", json!({"url": format!("{}/{number}", receiver.url)})).await;
        assert_eq!(status, if number <= 10 { 200 } else { 409 });
    }
    let listed = gateway.get("/webhooks", Some(&admin)).await.1.to_string();
    assert!(listed.contains("http://127.0.0.1:") && !listed.contains(SECRET_PATH) && !listed.contains("whsec_"), "{listed}");
    for status in [204, 404] {
        assert_eq!(gateway.ask(reqwest::Method::DELETE, &path, Some(&admin), None).await.0, status);
    }
    gateway.stop().await;
}
