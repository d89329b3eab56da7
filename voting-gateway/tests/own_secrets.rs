//! Each election's own secret, and what an erasure does to secrets, trustees' keys and backups.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, json};
use voting_cluster::EntryStatus;
use voting_core::election::ElectionDefinition;
use voting_core::entry::{Act, Entry, OfficerAct};
use voting_core::ids::{Digest, ElectionId, Pseudonym};
use voting_core::seams::{Condition, KeyClass, ManualClock, StoreKey};
use voting_gateway::GatewayState;
use voting_gateway::backup::schedule::{Plan, Schedule};
use voting_gateway::backup::{Options, restore};

use crate::support::hand_clock::HandClock;
use crate::support::mailing::eventually;
use crate::support::{Gateway, PATIENCE, key_of, marks, new_election, roomy};

const DAY: Duration = Duration::from_hours(24);

/// Ends an election, and erases it.
pub(crate) async fn erase(gateway: &Gateway, admin: &str, id: &str) {
    let cancelled = gateway.post(&format!("/elections/{id}/cancel"), Some(admin), json!({"reason": "Postponed"})).await;
    assert_eq!(cancelled.0, 200, "{cancelled:?}");
    let erased = gateway.post(&format!("/elections/{id}/erasure"), Some(admin), json!({})).await;
    assert_eq!(erased.0, 200, "{erased:?}");
}

/// Whether the lasting secret and Alice's address give a pseudonym that the ledger has.
fn is_linked_by_lasting_secret(gateway: &Gateway, id: &str) -> bool {
    let election = gateway.election(id);
    let secret = gateway.state.backend().pseudonym_secret;
    assert_eq!(election.certified(), 1);
    let guess = Digest::of_parts("voting/pseudonym/v1", &[&secret, &election.id().0, b"alice@example.com"]);
    election.voter(&Pseudonym(guess.0)).is_some()
}

async fn keys_under(gateway: &Gateway, tag: &str, prefix: &str) -> Vec<StoreKey> {
    let found = gateway.state.backend().store.list(tag, KeyClass::Account, prefix, None, 100).await.unwrap();
    found.into_iter().map(|(key, _)| key).collect()
}

async fn first_code(gateway: &Gateway, admin: &str, id: &str) -> Value {
    gateway.get(&format!("/elections/{id}/links"), Some(admin)).await.1["links"][0]["code"].take()
}

fn schedule(folder: &Path) -> Schedule {
    Schedule::new(Plan { folder: folder.to_owned(), every: 365 * DAY, keep: 100 })
}

fn backups(folder: &Path) -> Vec<PathBuf> {
    let files = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let mut files: Vec<_> = files.filter(|file| file.extension().is_some_and(|it| it == "backup")).collect();
    files.sort();
    files
}

fn secret_ballot(new: &mut Value) {
    new["secrecy"] = json!("secret");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_lasting_secret_gives_the_pseudonyms_of_older_elections_only() {
    let gateway = Gateway::start().await;
    let (admin, alice) = (gateway.login("admin").await, gateway.login("alice").await);
    let new = gateway.open(&admin, |_| {}).await;
    gateway.certify(&new, &alice, &key_of(1)).await;
    assert_eq!(gateway.vote(&new, &key_of(1), 1, marks(&[0])).await.0, 201);
    assert!(!is_linked_by_lasting_secret(&gateway, &new));

    // An older gateway defined its drafts with a plain random id, and stored nothing.
    let (id, officer) = (ElectionId([7; 16]), &gateway.network.identity().officer);
    let definition = ElectionDefinition { id, ..ElectionDefinition::clone(gateway.election(&new).definition()) };
    let chain = gateway.network.replica().state().chain();
    let act = OfficerAct { chain, election: id, sequence: 1, act: Act::Define(definition), officer: officer.public() };
    assert!(matches!(gateway.network.submit(&Entry::act(act, officer), PATIENCE).await.unwrap(), EntryStatus::Final(_)));
    let voters = json!({"voters": [{"email": "alice@example.com"}]});
    for (step, body) in [("voters", voters), ("publish", json!({})), ("open", json!({}))] {
        assert_eq!(gateway.post(&format!("/elections/{id}/{step}"), Some(&admin), body).await.0, 200, "{step}");
    }
    let older = id.to_string();
    let session = gateway.post("/auth/link", None, json!({"code": first_code(&gateway, &admin, &older).await})).await.1;
    gateway.certify(&older, session["access_token"].as_str().unwrap(), &key_of(2)).await;
    assert!(is_linked_by_lasting_secret(&gateway, &older));
    assert_eq!(keys_under(&gateway, "secrets", "").await.len(), 1);
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_repeatable_request_gives_the_election_one_secret() {
    let (gateway, admin) = Gateway::with_admin().await;
    for _ in 0..2 {
        let request = gateway.http.post(gateway.url("/elections")).bearer_auth(&admin).header("Idempotency-Key", "once");
        let request = request.header("content-type", "application/json").body(new_election().to_string());
        let id = request.send().await.unwrap().json::<Value>().await.unwrap()["id"].take();
        let secrets = keys_under(&gateway, "secrets", "").await;
        assert_eq!(secrets.iter().map(StoreKey::path).collect::<Vec<_>>(), [format!("election:{}", id.as_str().unwrap())]);
    }
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_lost_secret_certifies_nobody_again_until_a_backup_brings_it_back() {
    let (gateway, folder) = (Gateway::start().await, tempfile::tempdir().unwrap());
    let (admin, alice) = (gateway.login("admin").await, gateway.login("alice").await);
    let (id, draft) = (gateway.open(&admin, |_| {}).await, gateway.draft(&admin, |_| {}).await);
    gateway.certify(&id, &alice, &key_of(1)).await;
    let code = json!({"code": first_code(&gateway, &admin, &id).await, "election_id": id});
    let made = schedule(folder.path()).run_if_due(&gateway.state).await.unwrap().unwrap();

    let store = &gateway.state.backend().store;
    for key in keys_under(&gateway, "secrets", "").await {
        store.delete(key, Condition::Any).await.unwrap();
    }
    let restarted = gateway.another(|_| {}).await;
    let post = async |path: &str, token, body| gateway.ask_at(restarted.address, Method::POST, path, token, Some(body)).await;
    for (status, problem) in [
        post(&format!("/elections/{id}/key"), Some(alice.as_str()), json!({"key": key_of(2).public().to_string()})).await,
        post("/auth/link", None, code.clone()).await,
        gateway.publish_checked(restarted.address, &draft, &admin).await,
    ] {
        assert_eq!((status, &problem["code"]), (409, &json!("election_secret_missing")), "{problem}");
    }
    assert_eq!(gateway.election(&id).certified(), 1);

    restore(store.as_ref(), &backups(folder.path())[0], made.genesis, Options::default()).await.unwrap();
    assert_eq!(post("/auth/link", None, code).await.0, 200);
    restarted.stop().await;
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn another_gateway_forgets_an_erased_secret_although_the_roll_comes_back() {
    let (gateway, admin) = Gateway::with_admin().await;
    let (id, other) = (gateway.open(&admin, |_| {}).await, gateway.another(|_| {}).await);
    let code = json!({"code": first_code(&gateway, &admin, &id).await, "election_id": id});
    let enter = async || gateway.ask_at(other.address, Method::POST, "/auth/link", None, Some(code.clone())).await.0;
    assert_eq!(enter().await, 200);
    let (store, mut roll) = (&gateway.state.backend().store, Vec::new());
    for digit in "0123456789abcdef".chars() {
        roll.extend(store.list(&format!("roll:{id}:{digit}"), KeyClass::Account, "voter:", None, 9).await.unwrap());
    }
    assert_eq!(roll.len(), 2);

    erase(&gateway, &admin, &id).await;
    for (key, found) in roll {
        store.put(key, found.value, Condition::Any, None).await.unwrap();
    }
    assert_eq!(enter().await, 401);
    other.stop().await;
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_restore_leaves_out_what_the_list_beside_the_backup_names() {
    let (gateway, folder) = (Gateway::start().await, tempfile::tempdir().unwrap());
    let admin = gateway.login("admin").await;
    let (erased, kept) = (gateway.open(&admin, secret_ballot).await, gateway.open(&admin, secret_ballot).await);
    let made = schedule(folder.path()).run_if_due(&gateway.state).await.unwrap().unwrap();
    erase(&gateway, &admin, &erased).await;
    let (_stop, stopped) = tokio::sync::watch::channel(true);
    schedule(folder.path()).run(gateway.state.clone(), stopped).await;

    let (store, file) = (&gateway.state.backend().store, &backups(folder.path())[0]);
    restore(store.as_ref(), file, made.genesis, Options::default()).await.unwrap();
    let secrets = keys_under(&gateway, "secrets", "").await;
    assert_eq!(secrets.iter().map(StoreKey::path).collect::<Vec<_>>(), [format!("election:{kept}")]);
    assert_eq!(keys_under(&gateway, "trustee", "key:").await.len(), 1);
    for digit in "0123456789abcdef".chars() {
        assert_eq!(keys_under(&gateway, &format!("roll:{erased}:{digit}"), "voter:").await, []);
    }

    let list = folder.path().join(format!("voting-{}.erased", &made.genesis.to_string()[..8]));
    std::fs::write(&list, "election\n").unwrap();
    let error = restore(store.as_ref(), file, made.genesis, Options::default()).await.unwrap_err().to_string();
    assert!(error.contains(".erased: line 1: expected `election ID`"), "{error}");
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_key_that_comes_back_long_after_its_erasure_is_destroyed_again() {
    let clock = Arc::new(HandClock::new());
    let gateway = Gateway::with(roomy(), |backend| backend.clock = Arc::clone(&clock) as _).await;
    let folder = tempfile::tempdir().unwrap();
    let admin = gateway.login("admin").await;
    let id = gateway.open(&admin, secret_ballot).await;
    let made = schedule(folder.path()).run_if_due(&gateway.state).await.unwrap().unwrap();
    erase(&gateway, &admin, &id).await;
    clock.advance(DAY);

    // No list of erasures is beside this backup.
    let store = &gateway.state.backend().store;
    restore(store.as_ref(), &backups(folder.path())[0], made.genesis, Options::default()).await.unwrap();
    eventually("the key to go", async || keys_under(&gateway, "trustee", "key:").await.is_empty()).await;
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_erasure_causes_a_backup_and_older_ones_go_after_a_month() {
    let (gateway, folder) = (Gateway::start().await, tempfile::tempdir().unwrap());
    let admin = gateway.login("admin").await;
    let id = gateway.open(&admin, |_| {}).await;
    let (clock, mut backend) = (Arc::new(ManualClock::new(gateway.network.clock().now())), gateway.state.backend().clone());
    backend.clock = Arc::clone(&clock) as _;
    let (state, mut schedule) = (GatewayState::new(backend, roomy()), schedule(folder.path()));
    assert_eq!(schedule.run_if_due(&state).await.unwrap().unwrap().voters, 2);
    erase(&gateway, &admin, &id).await;

    clock.advance(DAY);
    assert_eq!(schedule.run_if_due(&state).await.expect("a backup follows the erasure").unwrap().voters, 0);
    clock.advance(28 * DAY);
    assert!(schedule.run_if_due(&state).await.is_none());
    let both = backups(folder.path());
    assert_eq!(both.len(), 2);
    clock.advance(2 * DAY);
    assert!(schedule.run_if_due(&state).await.is_none());
    assert_eq!(backups(folder.path()), both[1..]);
    gateway.stop().await;
}
