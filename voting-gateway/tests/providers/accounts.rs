//! The account and the roles that a provider's person gets.

use reqwest::Method;
use serde_json::{Value, json};
use voting_gateway::Accounts;

use super::campus::{Campus, person, plain};
use crate::support::backup::{Backup, lose};
use crate::support::site::{access, text};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_account_follows_its_subject_through_a_new_address_and_a_restore() {
    let campus = Campus::start().await;
    let user = campus.user(plain("erin")).await;
    let moved = || person("erin", json!({"email": "admin@example.com"}));
    assert_eq!(campus.user(moved()).await, user);

    let backend = campus.state.backend();
    let backup = Backup::of(backend).await;
    for tag in (0..16).flat_map(|digit| [format!("accounts:{digit:x}"), format!("identity:{digit:x}")]) {
        lose(backend.store.as_ref(), &tag).await;
    }
    backup.restore(backend.store.as_ref()).await;
    assert_eq!(campus.user(moved()).await, user);
    campus.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_reused_address_takes_over_no_account() {
    let campus = Campus::start().await;
    let first = campus.step(plain("erin")).await.unwrap()["session"].take();
    let (app, _) = campus.add_app(&access(&first)).await;
    let waiting = campus.step(plain("erin")).await.unwrap();
    let successor = || person("erin", json!({"sub": "successor"}));
    assert_eq!(campus.step(successor()).await.unwrap_err(), "provider_account_conflict");

    campus.request(&format!("POST /people/{}/remove", text(&first["user"]["id"])), &campus.login("admin").await).await.unwrap();
    campus.add_app(&campus.enter(successor()).await).await;
    assert!(!campus.is_signed_in(&access(&first)).await);
    assert_eq!(campus.second_step(&waiting, campus.next_code(&app)).await.unwrap_err(), "invalid_ticket");
    assert_eq!(campus.user(person("erin", json!({"email": "evans@example.com"}))).await["email"], "evans@example.com");
    campus.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn roles_from_groups_are_renewed_and_kept_apart_from_given_ones() {
    let campus = Campus::start().await;
    let olga = campus.enter(person("olga", json!({"groups": ["staff", "office", "it"]}))).await;
    let admin = campus.login("admin").await;
    let me = async |token| campus.request("GET /auth/me", token).await.unwrap();
    let give = async |token, role: &str| {
        campus.call(&format!("PUT /people/{}", text(&me(token).await["id"])), &admin, json!({"roles": [role]})).await
    };
    let listed = give(&olga, "auditor").await.unwrap();
    assert_eq!((&listed["roles"], &listed["invited"]), (&json!(["auditor"]), &json!(false)));
    assert_eq!(me(&olga).await["roles"], json!(["admin", "organiser", "auditor"]));
    assert_eq!(give(&admin, "voter").await.unwrap_err(), "last_administrator");
    let helpers = format!("PUT /elections/{}/helpers", campus.draft(&admin, |_| {}).await);
    campus.call(&helpers, &admin, json!({"helpers": ["olga@example.com"]})).await.unwrap();

    campus.enter(plain("olga")).await;
    assert_eq!(me(&olga).await["roles"], json!(["auditor"]), "also in the older session");
    give(&olga, "admin").await.unwrap();
    give(&admin, "voter").await.unwrap();
    campus.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn roles_and_member_number_lapse_a_day_after_the_last_sign_in_at_the_provider() {
    let campus = Campus::start().await;
    let token = campus.enter(person("olga", json!({"groups": "office", "number": 7}))).await;
    let mut passkey = campus.add_passkey(&token, 1).await;
    let program =
        campus.call("POST /account/tokens", &token, json!({"name": "sync", "scopes": ["rolls"], "days": 9})).await.unwrap();
    for (hours, roles, number) in [(23, json!(["voter", "organiser"]), json!("7")), (1, json!(["voter"]), Value::Null)] {
        campus.pass(hours * 3_600);
        let session = campus.passkey_sign_in(&mut passkey).await.unwrap();
        assert_eq!(session["user"]["roles"], roles);
        assert_eq!(campus.request("GET /auth/me", &text(&program["token"])).await.unwrap()["roles"], roles);
        assert_eq!(campus.request("GET /account", &access(&session)).await.unwrap()["member_number"], number);
    }
    campus.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn removing_a_provider_from_the_settings_ends_its_sessions_and_roles() {
    let campus = Campus::start().await;
    let token = campus.enter(person("alice", json!({"groups": "it"}))).await;
    let without = campus.another(|_| {}).await;
    for (token, status) in [(token, 401), (campus.login("alice").await, 403)] {
        campus.request("GET /people", &token).await.unwrap();
        assert_eq!(campus.ask_at(without.address, Method::GET, "/people", Some(&token), None).await.0, status);
    }
    without.stop().await;
    campus.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_person_without_an_address_gets_no_mail() {
    let campus = Campus::start().await;
    let max = campus.step(json!({"sub": "max", "number": 1001})).await.unwrap()["session"].take();
    assert!(text(&max["user"]["email"]).ends_with(".invalid"));
    assert_eq!(campus.add_app(&access(&max)).await.0.account_name(), "1001");
    let admin = campus.login("admin").await;
    let link = format!("POST /people/{}/link", text(&max["user"]["id"]));
    assert_eq!(campus.request(&link, &admin).await.unwrap_err(), "invalid_person");
    campus.add_app(&admin).await;
    assert_eq!(campus.next_mail().await.address, "admin@example.com");
    campus.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn neither_an_old_invitation_nor_a_former_mailbox_leads_into_the_account() {
    let campus = Campus::start().await;
    let admin = campus.login("admin").await;
    campus.call("POST /people", &admin, json!({"email": "erin@example.com", "roles": ["organiser"]})).await.unwrap();
    let invitation = campus.next_mail().await.text;
    let token = invitation.split_once('#').unwrap().1.lines().next().unwrap();
    campus.enter(plain("erin")).await;
    let late = campus.call("POST /auth/password", "", json!({"token": token, "password": "the password of a thief"})).await;
    assert_eq!(late.unwrap_err(), "invalid_setup_link");

    let moved = campus.user(person("erin", json!({"email": "evans@example.com"}))).await;
    campus.request(&format!("POST /people/{}/link", text(&moved["id"])), &admin).await.unwrap();
    assert_eq!(campus.next_mail().await.address, "evans@example.com");
    campus.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_account_keeps_only_the_hour_of_a_sign_in() {
    let campus = Campus::start().await;
    let erin = campus.enter(plain("erin")).await;
    let mut passkey = campus.add_passkey(&erin, 1).await;
    campus.pass(3_600);
    campus.passkey_sign_in(&mut passkey).await.unwrap();
    let stored = json!(Accounts::default().find(campus.network.store().as_ref(), "erin@example.com").await.unwrap());
    for time in [&stored["identities"][0]["stated_at"], &stored["factors"]["passkeys"][0]["used_at"]] {
        assert_eq!(&text(time)[13..19], ":00:00");
    }
    campus.stop().await;
}
