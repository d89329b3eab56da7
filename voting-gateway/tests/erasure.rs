//! Erasing an election's personal data, holds, the retention period, and one member's data.

use std::sync::Arc;

use reqwest::Method;
use serde_json::{Value, json};
use voting_cluster::store::MemoryStore;
use voting_core::Timestamp;
use voting_core::ids::Digest;
use voting_core::seams::{Condition, KeyClass, Store as _, StoreKey};
use voting_gateway::Role;
use voting_gateway::audit::Record;
use voting_gateway::backup::{self, Metadata, Options};

use crate::organisers::someone;
use crate::support::mailing::{eventually, until};
use crate::support::{Gateway, key_of, marks};

/// A gateway with an outbox, and its administrator.
struct Office {
    gateway: Gateway,
    admin: String,
}

impl Office {
    async fn start() -> Self {
        let gateway = Gateway::with_outbox(|_| {}).await;
        Self { admin: gateway.login("admin").await, gateway }
    }

    async fn ask(&self, method: Method, path: &str, body: Value) -> (u16, Value) {
        self.gateway.ask(method, path, Some(&self.admin), Some(body).filter(|body| !body.is_null())).await
    }

    async fn ok(&self, method: Method, path: &str, body: Value) -> Value {
        self.gateway.ok(method, path, &self.admin, body).await
    }

    async fn get(&self, path: &str) -> Value {
        self.ok(Method::GET, path, Value::Null).await
    }

    async fn post(&self, path: &str, body: Value) -> Value {
        self.ok(Method::POST, path, body).await
    }

    async fn refusal(&self, method: Method, path: &str, body: Value) -> Value {
        self.ask(method, path, body).await.1["code"].clone()
    }

    /// Holds an election in which Alice and Bob were invited and Alice voted. Returns its path.
    async fn finished(&self) -> String {
        let id = self.gateway.open(&self.admin, |_| {}).await;
        let path = format!("/elections/{id}");
        self.post(&format!("{path}/mailings"), json!({"kind": "invitation"})).await;
        eventually("the invitations", async || self.get(&format!("{path}/mailings/1")).await["mailing"]["state"] == "done").await;
        self.gateway.certify(&id, &self.gateway.login("alice").await, &key_of(1)).await;
        assert!(self.gateway.vote(&id, &key_of(1), 1, marks(&[1])).await.0 < 300);
        assert_eq!(self.post(&format!("{path}/close"), json!({})).await["phase"], "published");
        path
    }

    async fn voters(&self, election: &str) -> usize {
        self.get(&format!("{election}/voters")).await["voters"].as_array().unwrap().len()
    }

    async fn report(&self, election: &str) -> Value {
        until("the erasure", async || self.get(&format!("{election}/erasure")).await.get("report").cloned()).await
    }

    async fn plant(&self, tag: &str, path: &str, value: Value) {
        let key = StoreKey::new(tag, KeyClass::Account, path).unwrap();
        self.gateway.state.backend().store.put(key, value.to_string().into_bytes(), Condition::Any, None).await.unwrap();
    }

    async fn audit_log(&self) -> String {
        self.get("/audit?limit=1000").await["lines"].to_string()
    }
}

fn id_in(path: &str) -> &str {
    path.trim_start_matches("/elections/")
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_erasure_takes_one_elections_voters_and_mails_and_leaves_its_result() {
    let office = Office::start().await;
    let (election, other) = (office.finished().await, office.finished().await);
    let (erasure, result) = (format!("{election}/erasure"), office.get(&format!("{election}/results")).await);
    let outbox = async || office.get("/outbox").await.to_string().matches("bob@example.com").count();
    let mails_to_bob = outbox().await;

    let erased = office.post(&erasure, json!({})).await;
    assert_eq!((&erased["report"]["voters"], &erased["report"]["remains"]), (&json!(2), &json!(["backups"])), "{erased}");
    assert_eq!((office.voters(&election).await, office.voters(&other).await), (0, 2));
    assert_eq!(office.get(&format!("{election}/mailings")).await["mailings"], json!([]));
    assert_eq!((outbox().await * 2, mails_to_bob > 0), (mails_to_bob, true));
    assert_eq!(office.get(&format!("{election}/results")).await["contests"], result["contests"]);
    assert_eq!(office.post(&erasure, json!({})).await, erased, "repeating it changes nothing");
    assert_eq!(office.gateway.get(&erasure, None).await.1, json!({"erased_at": erased["erased_at"]}));
    assert_eq!(office.gateway.get(&election, Some(&office.gateway.login("alice").await)).await.0, 200);

    assert_eq!(office.refusal(Method::POST, &format!("{election}/mailings"), json!({"kind": "result"})).await, "erased");
    assert_eq!(office.refusal(Method::PUT, &format!("{erasure}/hold"), json!({"reason": "Late"})).await, "erased");

    // The ledger has a record, which no list and no route shows.
    let state = office.gateway.network.replica().state();
    let record = state.elections().find(|one| one.definition().description == id_in(&election)).unwrap();
    assert!(record.phase().is_finished());
    assert_eq!(office.get("/elections").await.as_array().unwrap().len(), 2);
    assert_eq!(office.refusal(Method::GET, &format!("/elections/{}", record.id()), Value::Null).await, "unknown_election");

    // A draft that looks like the record of the other election is none.
    let alike =
        |new: &mut Value| (new["title"], new["description"]) = (record.definition().title.clone().into(), id_in(&other).into());
    let forged = office.gateway.draft(&office.admin, alike).await;
    office.post(&format!("/elections/{forged}/cancel"), json!({"reason": record.cancel_reason()})).await;
    assert_eq!(office.get(&format!("{other}/erasure")).await, json!({}));
    office.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_meeting_is_erased_with_its_votes_and_only_once_it_is_over() {
    let office = Office::start().await;
    let id = office.post("/meetings", json!({"title": "Annual meeting"})).await["id"].as_str().unwrap().to_owned();
    let meeting = format!("/elections/{id}");
    office.post(&format!("{meeting}/voters"), json!({"voters": [{"email": "alice@example.com"}]})).await;
    office.post(&format!("/meetings/{id}/announce"), json!({})).await;
    let dues = json!({"contests": [{"title": "Dues", "motion": true}], "secret": false, "when": "later"});
    let vote = office.post(&format!("/meetings/{id}/votes"), dues).await;
    let vote = format!("/elections/{}/erasure", vote["id"].as_str().unwrap());
    assert_eq!(office.refusal(Method::POST, &format!("{meeting}/erasure"), json!({})).await, "wrong_phase");
    assert_eq!(office.voters(&meeting).await, 1);

    office.post(&format!("{meeting}/cancel"), json!({"reason": "The hall is flooded."})).await;
    assert_eq!(office.refusal(Method::POST, &vote, json!({})).await, "not_in_a_meeting");
    let erased = office.post(&format!("{meeting}/erasure"), json!({})).await;
    assert_eq!((office.voters(&meeting).await, &office.get(&vote).await["erased_at"]), (0, &erased["erased_at"]));
    office.get(&format!("/meetings/{id}")).await;
    office.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_hold_blocks_requests_and_the_retention_period() {
    let office = Office::start().await;
    let (disputed, plain) = (office.finished().await, office.finished().await);
    let running = format!("/elections/{}", office.gateway.open(&office.admin, |_| {}).await);
    let hold = format!("{disputed}/erasure/hold");
    assert_eq!(office.refusal(Method::PUT, &hold, json!({"reason": " "})).await, "invalid_reason");
    assert_eq!(office.ok(Method::PUT, &hold, json!({"reason": "A challenge"})).await["hold"]["reason"], "A challenge");
    assert_eq!(office.refusal(Method::POST, &format!("{disputed}/erasure"), json!({})).await, "on_hold");
    assert_eq!(office.gateway.get(&format!("{disputed}/erasure"), None).await.1, json!({}), "a hold is not public");
    let organiser = someone(&office.gateway, "olga", Role::Organiser).await;
    assert_eq!(office.gateway.ask(Method::DELETE, &hold, Some(&organiser), None).await.0, 403);

    assert_eq!(office.get("/retention").await, json!({}));
    for days in [0, 4_000] {
        assert_eq!(office.ask(Method::PUT, "/retention", json!({"days": days})).await.0, 422);
    }
    office.ok(Method::PUT, "/retention", json!({"days": 30})).await;
    let due: Timestamp = office.get(&format!("{plain}/erasure")).await["due_at"].as_str().unwrap().parse().unwrap();
    assert_eq!((due.since(office.gateway.network.clock().now()).as_secs() + 3_600) / 86_400, 30);

    // No request can set a period that is already over.
    office.plant("retention", "period", json!({"days": 0, "set_at": "2020-01-01T00:00:00Z"})).await;
    assert_eq!(office.report(&plain).await["voters"], 2);
    assert_eq!((office.voters(&disputed).await, office.voters(&running).await), (2, 2));
    office.ok(Method::DELETE, &hold, Value::Null).await;
    assert_eq!(office.report(&disputed).await["voters"], 2);
    eventually("the audit log", async || office.audit_log().await.contains("retention period")).await;
    office.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_scheduler_finishes_an_interrupted_erasure_and_repeats_one_that_was_undone() {
    let office = Office::start().await;
    let election = office.finished().await;
    let (id, store) = (id_in(&election), Arc::clone(&office.gateway.state.backend().store));
    let mut saved = store.list("rolls", KeyClass::Account, "", None, 10).await.unwrap();
    for bucket in "0123456789abcdef".chars() {
        saved.splice(..0, store.list(&format!("roll:{id}:{bucket}"), KeyClass::Account, "", None, 10).await.unwrap());
    }

    // A gateway has crashed right after it began.
    office.plant("retention", &format!("election:{id}"), json!({"erasing": {"voters": 2, "mail_records": 0, "remains": []}})).await;
    office.report(&election).await;
    assert_eq!(office.voters(&election).await, 0);

    for (key, found) in saved {
        store.put(key, found.value, Condition::Any, None).await.unwrap();
    }
    let is_gone = async || store.list("rolls", KeyClass::Account, "", None, 10).await.unwrap().is_empty();
    eventually("the second erasure", is_gone).await;
    assert_eq!(office.voters(&election).await, 0);
    office.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_audit_log_identifies_no_voter_and_older_lines_that_do_are_reported() {
    let office = Office::start().await;
    let election = format!("/elections/{}", office.gateway.draft(&office.admin, |_| {}).await);
    office.post("/members", json!({"voters": [{"email": "ada@example.org"}]})).await;
    office.post(&format!("{election}/roll/fill"), json!({"members": []})).await;
    office.post(&format!("{election}/voters/ada@example.org/link"), json!({})).await;
    office.ask(Method::DELETE, &format!("{election}/voters/ada-lovelace"), Value::Null).await;
    let export = office.post("/members/export", json!({"member": "ada@example.org"})).await;
    let log = office.audit_log().await;
    assert!(!log.contains("lovelace") && log.contains(export["rolls"][0]["audit_id"].as_str().unwrap()), "{log}");

    office.post(&format!("{election}/cancel"), json!({"reason": "Postponed"})).await;
    let remains = async || office.post(&format!("{election}/erasure"), json!({})).await["report"]["remains"].clone();
    assert_eq!(remains().await, json!(["backups"]));
    let older = Record::new(office.gateway.network.clock().now(), format!("PUT {election}/voters/1042"), "done");
    office.gateway.state.backend().audit.write(vec![Record { about: Some("0123456789abcdef".to_owned()), ..older }]).unwrap();
    assert_eq!(remains().await, json!(["audit-lines", "backups"]));
    office.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_members_data_is_exported_and_erased() {
    let office = Office::start().await;
    let election = office.finished().await;
    let voters = json!([{"email": "alice@example.com", "name": "Alice"}, {"email": "bob@example.com", "name": "Bob"}]);
    office.post("/members", json!({"voters": voters})).await;
    let deleted = format!("/elections/{}", office.gateway.draft(&office.admin, |_| {}).await);
    office.post(&format!("{deleted}/roll/fill"), json!({"members": []})).await;
    office.ok(Method::DELETE, &deleted, Value::Null).await;

    let alice = || json!({"member": " Alice@Example.com"});
    let export = office.post("/members/export", alice()).await;
    assert_eq!((&export["member_list"]["name"], &export["rolls"][0]["election"]), (&json!("Alice"), &json!(id_in(&election))));
    let mail = &export["rolls"][0]["mails"][0];
    assert_eq!((&mail["kind"], &mail["state"]), (&json!("invitation"), &json!("sent")), "{export}");
    assert!(!export.to_string().contains("bob") && !export.to_string().contains("Grace"), "{export}");

    assert_eq!(office.post("/members/erase", alice()).await["still_on"], json!(["Board"]), "the deleted draft's roll is gone");
    assert_eq!(office.get("/members/summary").await["total"], 1);
    assert_eq!(office.refusal(Method::POST, "/members/erase", alice()).await, "unknown_member");
    assert_eq!(office.post("/members/export", alice()).await.get("member_list"), None);
    office.post(&format!("{election}/erasure"), json!({})).await;
    assert_eq!(office.get("/elections").await[0]["erased"], true);
    assert_eq!(office.refusal(Method::POST, "/members/export", alice()).await, "unknown_member");
    office.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_restore_leaves_a_day_to_place_a_hold_again() {
    let office = Office::start().await;
    let election = office.finished().await;
    let backend = office.gateway.state.backend();
    let before = backend.clock.now();

    // The backup has a period that is over, and no hold.
    let earlier = MemoryStore::new(Arc::clone(&backend.clock));
    let key = StoreKey::new("retention", KeyClass::Account, "period").unwrap();
    earlier.put(key, br#"{"days":0,"set_at":"2020-01-01T00:00:00Z"}"#.to_vec(), Condition::Any, None).await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("a.backup");
    let metadata = Metadata { network: "Club".to_owned(), genesis: Digest::ZERO, created_at: before, height: None };
    backup::create(&earlier, &metadata, [], &file, false).await.unwrap();
    backup::restore(backend.store.as_ref(), &file, Digest::ZERO, Options::default()).await.unwrap();

    let due: Timestamp = office.get(&format!("{election}/erasure")).await["due_at"].as_str().unwrap().parse().unwrap();
    assert_eq!((due.since(before).as_secs() + 1_800) / 3_600, 24);
    office.ok(Method::PUT, &format!("{election}/erasure/hold"), json!({"reason": "A challenge"})).await;
    office.gateway.stop().await;
}
