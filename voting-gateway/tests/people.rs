//! Inviting people, setting passwords and removing accounts.

use std::sync::Arc;

use reqwest::Method;
use serde_json::{Value, json};
use tokio::sync::mpsc;
use voting_core::crypto::SigningKey;
use voting_core::seams::{Condition, KeyClass};
use voting_gateway::mail::Post;
use voting_gateway::{Role, office};

use crate::auth::sha256_hex;
use crate::organisers::{audit_log, someone};
use crate::support::live::Client;
use crate::support::site::Mailbox;
use crate::support::{Gateway, expect_status, roomy};

const PASSWORD: &str = "correct horse battery staple";

/// Returns an office token.
fn office_of(gateway: &Gateway) -> String {
    let officer: &SigningKey = &gateway.network.identity().officer;
    office::token(&gateway.network.identity().genesis, officer, gateway.network.clock().now())
}

async fn invite(gateway: &Gateway, token: &str, email: &str, role: &str) -> Value {
    expect_status(201, gateway.post("/people", Some(token), json!({"email": email, "roles": [role]})).await)
}

fn token_of(link: &Value) -> String {
    link.as_str().unwrap().split_once("/app/password#").unwrap().1.to_owned()
}

async fn set_password(gateway: &Gateway, token: &str) -> (u16, Value) {
    gateway.post("/auth/password", None, json!({"token": token, "password": PASSWORD})).await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn who_is_invited_sets_a_password_and_is_in() {
    let (gateway, admin) = Gateway::with_admin().await;
    let invited = invite(&gateway, &admin, " Ada@Example.org", "organiser").await;
    let person =
        json!({"id": invited["person"]["id"], "email": "ada@example.org", "name": "Ada", "roles": ["organiser"], "invited": true});
    assert_eq!((&invited["person"], &invited["mailed"]), (&person, &json!(false)));
    let token = token_of(&invited["link"]);
    let again = gateway.post("/people", Some(&admin), json!({"email": "ada@example.org", "roles": ["admin"]})).await;
    assert_eq!((again.0, &again.1["code"]), (409, &json!("account_exists")));
    for wrong in [json!({"email": "ada", "roles": ["voter"]}), json!({"email": "b@example.org", "roles": []})] {
        assert_eq!(gateway.post("/people", Some(&admin), wrong.clone()).await.1["code"], "invalid_person", "{wrong}");
    }

    let short = gateway.post("/auth/password", None, json!({"token": token, "password": "fourteen chars"})).await;
    assert_eq!((short.0, &short.1["code"]), (422, &json!("invalid_password")));
    let (status, session) = set_password(&gateway, &token).await;
    assert_eq!((status, &session["user"]["email"]), (200, &json!("ada@example.org")), "{session}");
    let ada = session["access_token"].as_str().unwrap();
    assert_eq!(gateway.get("/auth/me", Some(ada)).await.0, 200);
    assert_eq!(set_password(&gateway, &token).await.1["code"], "invalid_setup_link");

    // A new link has no effect until it is used. Using it ends all other sessions.
    let id = person["id"].as_str().unwrap();
    let (status, anew) = gateway.post(&format!("/people/{id}/link"), Some(&admin), json!({})).await;
    assert_eq!((status, &anew["person"]["invited"]), (200, &json!(false)));
    assert_eq!(gateway.get("/auth/me", Some(ada)).await.0, 200);
    let (_, newest) = set_password(&gateway, &token_of(&anew["link"])).await;
    assert_eq!(gateway.get("/auth/me", Some(ada)).await.1["code"], "session_ended");
    assert_eq!(gateway.get("/auth/me", newest["access_token"].as_str()).await.0, 200);
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn names_stand_and_are_found_as_people_read_them() {
    let (gateway, admin) = Gateway::with_admin().await;
    for (place, name) in ["Zoë", "Öz", "paul", "Ånd", "Özil"].into_iter().enumerate() {
        let new = json!({"email": format!("{place}@example.org"), "name": name, "roles": ["organiser"]});
        assert_eq!(gateway.post("/people", Some(&admin), new).await.0, 201);
    }
    let names = async |search: &str| {
        let (_, found) = gateway.get(&format!("/people?search={search}"), Some(&admin)).await;
        found["people"].as_array().unwrap().iter().map(|person| person["name"].as_str().unwrap().to_owned()).collect::<Vec<_>>()
    };
    assert_eq!(names("example.org").await, ["Ånd", "Öz", "Özil", "paul", "Zoë"]);
    assert_eq!(names("oz").await, ["Öz", "Özil"]);
    gateway.stop().await;
}

/// Between the password change and the revocation of sessions, a gateway may crash or someone may sign in with the old password.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_session_outlives_the_password_that_it_was_begun_with() {
    let gateway = Gateway::start().await;
    let (admin, alice) = (gateway.login("admin").await, gateway.login("alice").await);
    let store = gateway.network.store();
    let tag = format!("session:{}", &sha256_hex("alice@example.com")[..32]);
    let sessions = store.list(&tag, KeyClass::Account, "", None, 10).await.unwrap();
    assert_eq!(sessions.len(), 1);
    let (_, found) = gateway.get("/people?search=alice", Some(&admin)).await;
    let path = format!("/people/{}/link", found["people"][0]["id"].as_str().unwrap());
    let (_, link) = gateway.post(&path, Some(&admin), json!({})).await;
    assert_eq!(set_password(&gateway, &token_of(&link["link"])).await.0, 200);
    for (key, found) in sessions {
        store.put(key, found.value, Condition::Any, None).await.unwrap();
    }
    assert_eq!(gateway.get("/auth/me", Some(&alice)).await.1["code"], "session_ended");
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn who_is_removed_is_signed_out_everywhere_and_stays_in_the_audit_log() {
    let (gateway, admin) = Gateway::with_admin().await;
    let olga = someone(&gateway, "olga", Role::Organiser).await;
    gateway.draft(&olga, |_| {}).await;
    let (_, found) = gateway.get("/people?search=OLGA", Some(&admin)).await;
    assert_eq!((found["total"].as_u64(), &found["people"][0]["email"]), (Some(1), &json!("olga@example.com")));
    let id = found["people"][0]["id"].as_str().unwrap().to_owned();
    let mut live = Client::hello(gateway.address, Some(&olga), json!({})).await;

    assert_eq!(gateway.post(&format!("/people/{id}/remove"), Some(&admin), json!({})).await.0, 204);
    assert_eq!(gateway.get("/auth/me", Some(&olga)).await.1["code"], "session_ended");
    assert_eq!(live.next_or_close().await, Err((4401, "the session was ended".to_owned())));
    assert_eq!(gateway.post(&format!("/people/{id}/remove"), Some(&admin), json!({})).await.1["code"], "unknown_person");
    let lines = audit_log(&gateway).await;
    assert!(lines.iter().any(|line| line["who"] == id.as_str() && line["what"] == "POST /elections"), "{lines:?}");
    assert!(lines.iter().any(|line| line["what"] == format!("POST /people/{id}/remove") && line["outcome"] == "done"), "{lines:?}");

    // Old sessions give no access to a recreated account.
    invite(&gateway, &admin, "olga@example.com", "organiser").await;
    assert_eq!(gateway.get("/auth/me", Some(&olga)).await.1["code"], "session_ended");
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn roles_count_at_once_and_an_administrator_is_left() {
    let (gateway, admin) = Gateway::with_admin().await;
    let (_, people) = gateway.get("/people?limit=2", Some(&admin)).await;
    assert_eq!((people["total"].as_u64(), people["people"].as_array().unwrap().len()), (Some(4), 2));
    let (_, rest) = gateway.get(&format!("/people?after={}", people["next"].as_str().unwrap()), Some(&admin)).await;
    let emails =
        [&people, &rest].map(|page| page["people"].as_array().unwrap().iter().map(|person| person["email"].clone()).collect());
    let emails: Vec<Value> = emails.into_iter().flat_map(|page: Vec<Value>| page).collect();
    assert_eq!(emails, ["admin", "alice", "bob", "carol"].map(|name| json!(format!("{name}@example.com"))), "all have one name");
    let id = |at: usize| [&people["people"][at % 2], &rest["people"][at % 2]][at / 2]["id"].as_str().unwrap().to_owned();
    let change = async |token: &str, id: &str, change: Value| {
        gateway.ask(Method::PUT, &format!("/people/{id}"), Some(token), Some(change)).await
    };

    let voter = json!({"roles": ["voter"]});
    assert_eq!(change(&admin, &id(0), voter.clone()).await.1["code"], "last_administrator");
    assert_eq!(gateway.post(&format!("/people/{}/remove", id(0)), Some(&admin), json!({})).await.1["code"], "last_administrator");
    invite(&gateway, &admin, "new@example.com", "admin").await;
    assert_eq!(change(&admin, &id(0), voter.clone()).await.1["code"], "last_administrator", "who was invited is not in yet");
    let alice = gateway.login("alice").await;
    assert_eq!(gateway.get("/people", Some(&alice)).await.1["code"], "role_required");
    let mut live = Client::hello(gateway.address, Some(&alice), json!({})).await;
    let (status, alice_now) = change(&admin, &id(1), json!({"name": "Alice Adams", "roles": ["voter", "admin"]})).await;
    assert_eq!((status, &alice_now["name"], &alice_now["roles"]), (200, &json!("Alice Adams"), &json!(["voter", "admin"])));
    assert_eq!(gateway.get("/people", Some(&alice)).await.0, 200);
    assert_eq!(live.next_or_close().await, Err((4401, "your roles have changed; reconnect".to_owned())));
    assert_eq!(change(&alice, &id(0), voter.clone()).await.0, 200);
    assert_eq!(gateway.get("/people", Some(&admin)).await.1["code"], "role_required");
    assert_eq!(change(&office_of(&gateway), &id(1), voter).await.0, 200, "the office can always make a new one");
    assert_eq!(change(&office_of(&gateway), &id(1), json!({"name": " "})).await.1["code"], "invalid_person");
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_forgotten_password_is_mailed_about_and_nobody_learns_who_has_an_account() {
    let (letters, mut sent) = mpsc::unbounded_channel();
    let post = Post::new(Some("https://vote.example.org".to_owned()), Some(Arc::new(Mailbox(letters))), 1_000);
    let gateway = Gateway::with_post(roomy(), post, |_| {}).await;
    let forgotten = async |email: &str| gateway.post("/auth/forgotten", None, json!({"email": email})).await;
    assert_eq!(forgotten("nobody@example.com").await, (204, Value::Null));
    assert_eq!(forgotten("Alice@example.com").await, (204, Value::Null));
    let letter = sent.recv().await.unwrap();
    assert_eq!(letter.address, "alice@example.com");
    let link = letter.text.split_whitespace().find(|word| word.starts_with("https://vote.example.org/app/password#")).unwrap();
    assert_eq!(set_password(&gateway, &token_of(&json!(link))).await.0, 200);
    for email in ["nobody@example.com", "alice@example.com"] {
        for _ in 0..2 {
            assert_eq!(forgotten(email).await.0, 204);
        }
        assert_eq!(forgotten(email).await.1["code"], "too_many_requests", "whether there is an account or not");
    }

    // A mailed link is hidden from administrators, but not from a caller with an office token.
    let admin = gateway.login("admin").await;
    let invited = invite(&gateway, &admin, "ada@example.org", "organiser").await;
    assert_eq!((&invited["mailed"], invited.get("link")), (&json!(true), None));
    let invited = invite(&gateway, &office_of(&gateway), "ben@example.org", "organiser").await;
    assert_eq!(invited["mailed"], false);
    assert!(invited["link"].as_str().unwrap().starts_with("https://vote.example.org/app/password#"));
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn without_mail_people_are_told_whom_to_ask() {
    let gateway = Gateway::start().await;
    assert_eq!(gateway.post("/auth/forgotten", None, json!({"email": "alice@example.com"})).await.1["code"], "no_mail");
    gateway.stop().await;
}
