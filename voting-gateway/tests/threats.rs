//! The table "Signing in" of `docs/THREATS.md`: what each attacker can and cannot do.

use std::time::Duration;

use serde_json::{Value, json};

use crate::support::site::{Site, access, text};

/// Requests that give lasting access to an account.
fn account_changes() -> [(&'static str, Value); 8] {
    [
        ("POST /account/password", json!({"password": "the password of a thief"})),
        ("POST /account/passkey-options", Value::Null),
        ("POST /account/authenticator-setup", Value::Null),
        ("DELETE /account/authenticator", Value::Null),
        ("DELETE /account/passkeys/any", Value::Null),
        ("POST /account/recovery-codes", Value::Null),
        ("POST /account/tokens", json!({"name": "thief", "scopes": ["run"], "days": 1})),
        ("POST /account/approvals/any", json!({"approve": true})),
    ]
}

/// Requests that cannot be undone, or that would lead around a confirmation. `ID` stands for an election.
fn guarded_actions() -> Vec<(&'static str, Value)> {
    vec![
        ("POST /elections/ID/publish", json!({})),
        ("POST /elections/ID/open", json!({})),
        ("POST /elections/ID/prolong", json!({"end_date": ""})),
        ("POST /elections/ID/ceremony/close", json!({})),
        ("POST /elections/ID/voters", json!({"voters": []})),
        ("POST /elections/ID/close", json!({})),
        ("POST /elections/ID/publish-result", json!({})),
        ("POST /elections/ID/cancel", json!({"reason": "stolen"})),
        ("POST /elections/ID/roll/freeze", json!({})),
        ("GET /elections/ID/voters", Value::Null),
        ("GET /elections/ID/voters?limit=1&after=x", Value::Null),
        ("GET /elections/ID/links", Value::Null),
        ("PUT /elections/ID/voters/bob@example.com", json!({})),
        ("POST /elections/ID/voters/bob@example.com/link", json!({})),
        ("POST /elections/ID/credentials", json!({"credentials": []})),
        ("POST /elections/ID/late-voters/1/agree", json!({})),
        ("POST /elections/ID/withdrawals/1/agree", json!({})),
        ("POST /elections/ID/strikes/1/agree", json!({})),
        ("POST /elections/ID/final-roll", json!({})),
        ("POST /elections/ID/tie", json!({"picked": [0], "by": "The chair"})),
        ("PUT /elections/ID/helpers", json!({"helpers": []})),
        ("POST /network/epochs", json!({"change": ""})),
        ("POST /people", json!({"email": "thief@example.com", "roles": ["admin"]})),
        ("PUT /people/any", json!({"roles": ["admin"]})),
        ("POST /people/any/link", json!({})),
        ("POST /people/any/remove", json!({})),
        ("POST /people/any/reset-factors", json!({})),
    ]
}

/// Uses the refresh token of a session, which is all that its cookie holds.
async fn refresh(site: &Site, session: &Value) -> Result<Value, String> {
    site.call("POST /auth/refresh", "", json!({"refresh_token": session["refresh_token"]})).await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_stolen_password_opens_only_an_account_without_a_factor() {
    let site = Site::start().await;
    site.login("alice").await;
    let stolen = json!({"email": "alice@example.com", "password": "alicepass"});
    let thief = site.http.post(site.url("/auth/login")).header("user-agent", "curl/8").json(&stolen).send().await.unwrap();
    assert_eq!(thief.status(), 200);
    assert!(site.mail("A new device signed in").await.text.contains("Device: curl (127.0.0.1)"));

    let bob = site.login("bob").await;
    let planted = site.call("POST /account/tokens", &bob, json!({"name": "thief", "scopes": [], "days": 9})).await.unwrap();
    site.add_app(&bob).await;
    assert_eq!(site.request("GET /auth/me", &text(&planted["token"])).await.unwrap_err(), "session_ended");
    site.add_passkey(&site.login("carol").await, 1).await;
    for name in ["bob", "carol"] {
        let (email, password) = (format!("{name}@example.com"), format!("{name}pass"));
        let login = site.call("POST /auth/login", "", json!({"email": email, "password": password})).await;
        assert_eq!(login.unwrap_err(), "second_factor_required");
        let first = site.first_step(name).await;
        assert_eq!(first["session"], Value::Null);
        assert_eq!(site.request("GET /auth/me", &text(&first["second_factor"]["ticket"])).await.unwrap_err(), "session_ended");
        assert_eq!(site.second_step(&first, json!({"password": password})).await.unwrap_err(), "second_factor_required");
        assert_eq!(site.second_step(&first, json!({"code": ""})).await.unwrap_err(), "wrong_code");
        assert_eq!(site.second_step(&first, json!({})).await.unwrap_err(), "invalid_request");
    }
    site.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_stolen_mailbox_replaces_the_password_but_no_factor() {
    let site = Site::start().await;
    site.add_app(&site.login("bob").await).await;
    let mut passkey = site.add_passkey(&site.login("carol").await, 1).await;
    let password = "the password of a thief";
    let reset = async |email: &str| {
        site.call("POST /auth/forgotten", "", json!({"email": email})).await.unwrap();
        let mail = site.mail("A new password").await;
        let token = mail.text.split_once('#').unwrap().1.lines().next().unwrap();
        site.call("POST /auth/password", "", json!({"token": token, "password": password})).await
    };
    assert_eq!(reset("alice@example.com").await.unwrap()["user"]["email"], "alice@example.com");
    for email in ["bob@example.com", "carol@example.com"] {
        assert_eq!(reset(email).await.unwrap_err(), "second_factor_required");
        let login = site.call("POST /auth/login", "", json!({"email": email, "password": password})).await;
        assert_eq!(login.unwrap_err(), "second_factor_required");
    }
    site.passkey_sign_in(&mut passkey).await.unwrap();
    site.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_copied_cookie_is_never_confirmed() {
    let site = Site::start().await;
    let session = site.first_step("admin").await["session"].take();
    let id = site.announce(&access(&session), |_| {}).await;
    let thief = access(&refresh(&site, &session).await.unwrap());
    for (line, body) in account_changes() {
        assert_eq!(site.call(line, &thief, body).await.unwrap_err(), "confirmation_required", "{line}");
    }
    site.request(&format!("GET /elections/{id}/links"), &thief).await.expect("without a factor, elections are not guarded");
    site.call("POST /people", &thief, json!({"email": "accomplice@example.com", "roles": ["admin"]}))
        .await
        .expect("nor are people");

    let (app, _) = site.add_app(&site.login("admin").await).await;
    let session = site.second_step(&site.first_step("admin").await, site.next_code(&app)).await.unwrap();
    let thief = access(&refresh(&site, &session).await.unwrap());
    site.call("POST /account/confirm", &access(&session), site.next_code(&app)).await.unwrap();
    for (line, body) in guarded_actions().into_iter().chain(account_changes()) {
        assert_eq!(site.call(&line.replace("ID", &id), &thief, body).await.unwrap_err(), "confirmation_required", "{line}");
    }
    assert_eq!(site.request(&format!("GET /elections/{id}"), &thief).await.unwrap()["eligible_voters"], json!([]));
    site.request(&format!("GET /elections/{id}/voters?limit=200"), &thief).await.unwrap();
    assert_eq!(refresh(&site, &session).await.unwrap_err(), "refresh_reused");
    assert_eq!(site.request("GET /auth/me", &thief).await.unwrap_err(), "session_ended");
    site.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_confirmation_lasts_five_minutes_and_needs_the_factor() {
    let site = Site::start().await;
    let admin = site.login("admin").await;
    let export = format!("GET /elections/{}/links", site.announce(&admin, |_| {}).await);
    let mut passkey = site.add_passkey(&admin, 1).await;
    site.clock.advance(Duration::from_secs(299));
    site.request(&export, &admin).await.unwrap();
    site.clock.advance(Duration::from_secs(1));
    let by_password = site.call("POST /account/confirm", &admin, json!({"password": "adminpass"})).await;
    assert_eq!(by_password.unwrap_err(), "second_factor_required");
    assert_eq!(site.request(&export, &admin).await.unwrap_err(), "confirmation_required");
    site.call("POST /account/confirm", &admin, json!({"passkey": site.touch(&mut passkey).await})).await.unwrap();
    site.request(&export, &admin).await.unwrap();
    site.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_phishing_page_relays_a_code_but_no_passkey() {
    let site = Site::start().await;
    assert!(site.first_step("alice").await["session"].is_object(), "a password works from anywhere");
    let (app, _) = site.add_app(&site.login("bob").await).await;
    let typed_into_the_page = site.next_code(&app);
    site.second_step(&site.first_step("bob").await, typed_into_the_page).await.unwrap();

    let mut passkey = site.add_passkey(&site.login("carol").await, 1).await;
    for origin in ["https://vote.example.org.evil.example", "https://evil.vote.example.org", "https://vote.example.org:8443"] {
        passkey.origin = origin;
        assert_eq!(site.passkey_sign_in(&mut passkey).await.unwrap_err(), "wrong_passkey", "{origin}");
    }
    site.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_phished_approval_gives_an_unconfirmed_session() {
    let site = Site::start().await;
    let admin = site.login("admin").await;
    let id = site.announce(&admin, |_| {}).await;
    site.add_passkey(&admin, 1).await;
    let codes = site.http.post(site.url("/auth/device")).header("x-forwarded-for", "203.0.113.9").send().await.unwrap();
    let codes: Value = codes.json().await.unwrap();
    let path = format!("/account/approvals/{}", text(&codes["user_code"]));
    let shown = site.request(&format!("GET {path}"), &admin).await.unwrap();
    assert_eq!((&shown["address"], &shown["same_address"]), (&json!("203.0.113.9"), &json!(false)));
    site.call(&format!("POST {path}"), &admin, json!({"approve": true})).await.unwrap();
    let polled = site.call("POST /auth/device/poll", "", json!({"device_code": codes["device_code"]})).await.unwrap();
    assert!(site.mail("A new device signed in").await.text.contains("203.0.113.9"));
    for (line, body) in guarded_actions().into_iter().chain(account_changes()) {
        let outcome = site.call(&line.replace("ID", &id), &access(&polled["session"]), body).await;
        assert_eq!(outcome.unwrap_err(), "confirmation_required", "{line}");
    }
    site.stop().await;
}
