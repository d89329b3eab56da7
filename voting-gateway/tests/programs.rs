//! Access without a browser: approved devices and program tokens.

use std::time::Duration;

use serde_json::{Value, json};
use voting_gateway::api::TokenScope;

use crate::support::new_election;
use crate::support::site::{Site, access, text};

const DAY: Duration = Duration::from_hours(24);

async fn new_token(site: &Site, owner: &str, scopes: Value) -> Value {
    site.call("POST /account/tokens", owner, json!({"name": "nightly import", "scopes": scopes, "days": 2})).await.unwrap()
}

async fn poll(site: &Site, codes: &Value, token: &str) -> Result<Value, String> {
    site.call("POST /auth/device/poll", token, json!({"device_code": codes["device_code"]})).await
}

async fn decide(site: &Site, codes: &Value, token: &str, approve: bool) -> Result<Value, String> {
    let typed = text(&codes["user_code"]).to_lowercase().replace('-', "");
    site.call(&format!("POST /account/approvals/{typed}"), token, json!({"approve": approve})).await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_token_does_only_what_its_scopes_and_its_owners_roles_allow() {
    let site = Site::start().await;
    let admin = site.login("admin").await;
    site.add_passkey(&admin, 1).await;
    let reader = text(&new_token(&site, &admin, json!([])).await["token"]);
    let all = text(&new_token(&site, &admin, json!(TokenScope::ALL)).await["token"]);
    site.mail("A token for a program was created").await;
    let id = site.open(&all, |_| {}).await;
    assert_eq!(site.request(&format!("GET /elections/{id}"), &reader).await.unwrap()["eligible_voters"], json!([]));
    for line in
        ["GET /elections/ID/links", "GET /elections/ID/voters", "POST /elections/ID/open", "DELETE /elections/ID", "GET /audit"]
    {
        assert_eq!(site.request(&line.replace("ID", &id), &reader).await.unwrap_err(), "scope_required", "{line}");
    }
    let short_link = format!("POST /elections/{id}/voters/alice@example.com/short-link");
    assert_eq!(site.call(&short_link, &reader, json!({})).await.unwrap_err(), "scope_required");
    assert!(text(&site.call(&short_link, &all, json!({})).await.unwrap()["link"]).contains("#short."));
    for (line, body) in [
        ("GET /people", Value::Null),
        ("POST /auth/device", Value::Null),
        ("POST /account/tokens", json!({"name": "another", "scopes": [], "days": 1})),
        ("POST /elections/ID/key", json!({"key": ""})),
        ("POST /network/epochs", json!({"change": ""})),
    ] {
        assert_eq!(site.call(&line.replace("ID", &id), &all, body).await.unwrap_err(), "scope_required", "{line}");
    }
    let voters = text(&new_token(&site, &site.login("alice").await, json!(["drafts"])).await["token"]);
    assert_eq!(site.call("POST /elections", &voters, new_election()).await.unwrap_err(), "role_required");

    let sealed = site.draft(&admin, |new| {
        new["secrecy"] = "sealed".into();
        new["sealing"] = json!({"trustees": [{"name": "Ann"}, {"name": "Ben"}]});
    });
    let read = format!("GET /elections/{}", sealed.await);
    let sees_links = async |token| site.request(&read, token).await.unwrap()["sealing"]["trustees"][0]["link"].is_string();
    assert_eq!((sees_links(&admin).await, sees_links(&all).await), (true, false), "a trustee's link would make it a trustee");
    site.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_token_ends_when_revoked_when_expired_and_with_the_password() {
    let site = Site::start().await;
    let alice = site.login("alice").await;
    let works = async |token: &Value| site.request("GET /auth/me", &text(&token["token"])).await.is_ok();
    for days in [0, 367] {
        let endless = site.call("POST /account/tokens", &alice, json!({"name": "x", "scopes": [], "days": days})).await;
        assert_eq!(endless.unwrap_err(), "invalid_request");
    }
    let revoked = new_token(&site, &alice, json!(["mail"])).await;
    assert!(works(&revoked).await);
    let listed = site.request("GET /account/tokens", &alice).await.unwrap()[0].take();
    assert_eq!(json!([listed["scopes"], listed["token"], listed["used_at"].is_string()]), json!([["read", "mail"], null, true]));
    let revoke = format!("DELETE /account/tokens/{}", text(&listed["id"]));
    assert_eq!(site.request(&revoke, &site.login("bob").await).await.unwrap_err(), "not_in_account");
    site.request(&revoke, &alice).await.unwrap();
    assert!(!works(&revoked).await);

    let expiring = new_token(&site, &alice, json!([])).await;
    site.clock.advance(DAY);
    assert!(works(&expiring).await);
    site.clock.advance(DAY);
    assert!(!works(&expiring).await);

    let alice = site.login("alice").await;
    let last = new_token(&site, &alice, json!([])).await;
    let session = site.call("POST /account/password", &alice, json!({"password": "something new at last"})).await.unwrap();
    assert!(!works(&last).await);
    assert_eq!(site.request("GET /account/tokens", &access(&session)).await.unwrap(), json!([]));
    site.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_browser_signs_a_device_in_and_confirms_for_it() {
    let site = Site::start().await;
    let (alice, bob) = (site.login("alice").await, site.login("bob").await);
    let codes = site.request("POST /auth/device", "").await.unwrap();
    assert_eq!(poll(&site, &codes, "").await.unwrap(), json!({"approved": false}));
    decide(&site, &codes, &alice, true).await.unwrap();
    assert_eq!(decide(&site, &codes, &bob, true).await.unwrap_err(), "unknown_device_code");
    let onlooker = json!({"device_code": format!("{}.", text(&codes["user_code"]))});
    assert_eq!(poll(&site, &onlooker, "").await.unwrap_err(), "unknown_device_code");
    let session = poll(&site, &codes, "").await.unwrap()["session"].take();
    assert_eq!((&session["user"]["email"], session["refresh_token"].is_string()), (&json!("alice@example.com"), true));
    assert_eq!(poll(&site, &codes, "").await.unwrap_err(), "unknown_device_code", "one session");

    let device = access(&session);
    let codes = site.request("POST /auth/device", &device).await.unwrap();
    assert_eq!(decide(&site, &codes, &bob, true).await.unwrap_err(), "forbidden");
    assert_eq!(decide(&site, &codes, &device, true).await.unwrap_err(), "confirmation_required");
    decide(&site, &codes, &alice, true).await.unwrap();
    for other in ["", &alice, &bob] {
        assert_eq!(poll(&site, &codes, other).await.unwrap_err(), "unknown_device_code");
    }
    assert_eq!(poll(&site, &codes, &device).await.unwrap(), json!({"approved": true}));
    new_token(&site, &device, json!([])).await;
    site.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_devices_request_can_be_denied_expires_and_cannot_be_guessed() {
    let site = Site::start().await;
    let (denied, late) =
        (site.request("POST /auth/device", "").await.unwrap(), site.request("POST /auth/device", "").await.unwrap());
    let alice = site.login("alice").await;
    decide(&site, &denied, &alice, false).await.unwrap();
    assert_eq!(poll(&site, &denied, "").await.unwrap_err(), "device_denied");
    let mut guesses = 0;
    while site.request("GET /account/approvals/00000000", &alice).await.unwrap_err() != "too_many_requests" {
        guesses += 1;
        assert!(guesses < 30);
    }
    site.clock.advance(Duration::from_secs(600));
    assert_eq!(poll(&site, &late, "").await.unwrap_err(), "unknown_device_code");
    site.stop().await;
}
