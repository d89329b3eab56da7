//! The requests that the gateway sends, and the responses that it accepts.

use data_encoding::{BASE64, BASE64URL_NOPAD};
use serde_json::json;
use sha2::{Digest as _, Sha256};

use super::campus::{Campus, INVALID, person, plain};
use crate::support::provider::{CLIENT, DISCOVERY, Reply, forgeries, merged, query_of, sign};
use crate::support::site::{ORIGIN, access, text};

const UNAVAILABLE: &str = "provider_unavailable";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_code_is_redeemed_with_pkce_and_the_secret_as_the_provider_wants_it() {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, "se:cret\r\n").unwrap();
    let campus = Campus::with(|settings| {
        settings.client_secret_file = Some(file.path().to_owned());
        settings.scopes = vec!["openid".into(), "groups".into()];
    })
    .await;
    assert!(campus.provider.requests(DISCOVERY).is_empty(), "starting needs no provider");
    let visit = campus.visit(plain("erin")).await;
    campus.finish(&visit).await.unwrap();
    let (asked, sent) = (query_of(&visit.url), &campus.provider.requests("/token")[0]);
    assert_eq!([&asked["scope"], &asked["code_challenge_method"]], ["openid email profile groups", "S256"]);
    assert_eq!(asked["code_challenge"], BASE64URL_NOPAD.encode(&Sha256::digest(&sent["code_verifier"])));
    assert_eq!([&asked["redirect_uri"], &sent["redirect_uri"]], [&format!("{ORIGIN}/app/signed-in"); 2]);
    assert_eq!(sent["authorization"], format!("Basic {}", BASE64.encode(b"voting:se%3Acret")));

    let late = campus.visit(plain("erin")).await;
    campus.provider.describe(json!({"token_endpoint_auth_methods_supported": ["client_secret_post"]}));
    campus.pass(600);
    assert_eq!(campus.finish(&late).await.unwrap_err(), "invalid_ticket");
    campus.enter(plain("erin")).await;
    let sent = &campus.provider.requests("/token")[1];
    assert_eq!((sent["client_secret"].as_str(), sent.get("authorization")), ("se:cret", None));
    assert_eq!(campus.request("POST /auth/providers/none/start", "").await.unwrap_err(), "unknown_provider");
    campus.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_false_id_token_is_refused() {
    let campus = Campus::start().await;
    let visit = campus.visit(plain("erin")).await;
    let lies = [
        json!({"iss": campus.other.issuer}),
        json!({"aud": "library"}),
        json!({"aud": null}),
        json!({"aud": [CLIENT, "library"]}),
        json!({"azp": "library"}),
        json!({"nonce": "other"}),
        json!({"nonce": null}),
        json!({"exp": null}),
        json!({"sub": null}),
    ];
    for token in lies.map(|lie| sign(&merged(visit.claims.clone(), lie), 1)).into_iter().chain(forgeries(&visit.claims)) {
        campus.provider.issue(&token);
        assert_eq!(campus.finish(&visit).await.unwrap_err(), INVALID, "{token}");
    }
    campus.provider.issue(&sign(&merged(visit.claims.clone(), json!({"aud": [CLIENT, "library"], "azp": CLIENT})), 1));
    campus.finish(&visit).await.unwrap();
    assert_eq!(campus.step(person("erin", json!({"sub": ""}))).await.unwrap_err(), INVALID);
    campus.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn clocks_may_differ_by_two_minutes() {
    let campus = Campus::start().await;
    let now = campus.seconds();
    for (claim, within, beyond) in [("iat", now + 119, now + 122), ("nbf", now + 119, now + 122), ("exp", now - 119, now - 122)] {
        campus.enter(person("erin", json!({claim: within}))).await;
        let visit = campus.visit(person("erin", json!({claim: beyond}))).await;
        let (_, problem) = campus.post("/auth/providers/finish", None, visit.body).await;
        assert!(text(&problem["detail"]).contains("clocks of provider and gateway may differ by at most 120 s"), "{problem}");
    }
    campus.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_dishonest_provider_is_not_sent_the_code_of_another() {
    let campus = Campus::start().await;
    let mut visit = campus.visit(plain("erin")).await;
    let (state, own, other) = (&query_of(&visit.url)["state"], &campus.provider.issuer, &campus.other.issuer);
    for (query, code) in [
        (format!("code=c&state={state}&iss={other}"), INVALID),
        (format!("code=c&state={state}&iss={other}&iss={own}"), INVALID),
        (format!("code=c&state={state}"), INVALID),
        (format!("code=c&state=other&iss={own}"), INVALID),
        (format!("state={state}&iss={own}"), INVALID),
        (format!("error=access_denied&iss={own}"), INVALID),
        (format!("error=access_denied&state={state}&iss={own}"), "provider_refused"),
        (format!("error=temporarily_unavailable&state={state}&iss={own}"), UNAVAILABLE),
    ] {
        visit.body["query"] = query.into();
        assert_eq!(campus.finish(&visit).await.unwrap_err(), code, "{}", visit.body["query"]);
    }
    assert!(campus.provider.requests("/token").is_empty());
    campus.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_a_new_sign_in_at_the_provider_confirms() {
    let campus = Campus::start().await;
    let again = async |claims| campus.visit_at("uni", json!({"reauthenticate": true}), claims).await;
    for stale in [json!(campus.seconds() - 3_600), json!(null)] {
        let claims = json!({"sub": "max", "number": 1001, "auth_time": stale});
        let token = campus.enter(claims.clone()).await;
        assert_eq!(campus.request("POST /account/passkey-options", &token).await.unwrap_err(), "confirmation_required");
        assert_eq!(campus.finish(&again(claims).await).await.unwrap_err(), INVALID);
    }
    let visit = again(plain("erin")).await;
    assert_eq!(["prompt", "max_age"].map(|name| query_of(&visit.url)[name].clone()), ["login", "0"]);
    campus.add_passkey(&access(&campus.finish(&visit).await.unwrap()["session"]), 1).await;
    campus.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn new_keys_are_fetched_at_a_limited_rate_and_withdrawn_ones_expire() {
    let campus = Campus::start().await;
    let attempt = async |key| {
        let visit = campus.visit(plain("erin")).await;
        campus.provider.issue(&sign(&visit.claims, key));
        (campus.finish(&visit).await.is_ok(), campus.provider.requests("/keys").len())
    };
    assert_eq!([attempt(1).await, attempt(1).await], [(true, 1); 2]);
    campus.provider.publish_key(2);
    assert_eq!([attempt(2).await, attempt(1).await, attempt(3).await], [(true, 2), (false, 2), (false, 2)]);
    campus.provider.publish_key(3);
    campus.pass(10);
    assert_eq!(attempt(3).await, (true, 3));
    campus.provider.publish_key(4);
    campus.pass(600);
    assert!(!attempt(3).await.0);
    campus.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_broken_provider_disturbs_nothing_else_and_recovers() {
    let campus = Campus::start().await;
    let start = async || campus.request("POST /auth/providers/uni/start", "").await.unwrap_err();
    campus.provider.reply(DISCOVERY, Reply::Silence);
    let mut crowd = Box::pin(futures_util::future::join_all([start(), start(), start()]));
    tokio::select! {
        _ = &mut crowd => panic!("the other provider had to wait"),
        step = async { campus.finish(&campus.visit_at("other", json!({}), plain("bob")).await).await } => drop(step.unwrap()),
    }
    assert_eq!(crowd.await, [UNAVAILABLE; 3]);
    assert_eq!(campus.provider.requests(DISCOVERY).len(), 1);
    for lie in [
        json!({"issuer": campus.other.issuer}),
        json!({"authorization_endpoint": "javascript:void(0)"}),
        json!({"end_session_endpoint": "http://plain.invalid/"}),
        json!({"padding": " ".repeat(512 * 1024)}),
    ] {
        campus.pass(2);
        campus.provider.describe(lie);
        assert_eq!(start().await, INVALID);
    }
    campus.pass(2);
    campus.provider.describe(json!({}));
    for (path, reply, code) in [
        ("/token", Reply::Body(502, String::new()), UNAVAILABLE),
        ("/token", Reply::Redirect("/elsewhere"), UNAVAILABLE),
        ("/token", Reply::Body(200, "<html>".into()), INVALID),
        ("/token", Reply::Body(401, json!({"error": "invalid_client"}).to_string()), "provider_refused"),
        ("/userinfo", Reply::Body(500, String::new()), UNAVAILABLE),
        ("/userinfo", Reply::Body(200, "[]".into()), INVALID),
    ] {
        let visit = campus.visit(plain("erin")).await;
        campus.provider.reply(path, reply);
        assert_eq!(campus.finish(&visit).await.unwrap_err(), code, "{path}");
    }
    assert!(campus.provider.requests("/elsewhere").is_empty());
    campus.enter(plain("erin")).await;
    campus.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn userinfo_completes_the_claims_of_the_same_subject() {
    let campus = Campus::with(|settings| settings.groups_claim = Some("https://uni.example/access.roles".into())).await;
    let claims = person("erin", json!({"number": [42], "https://uni.example/access": {"roles": ["office"]}, "given_name": "Erin"}));
    let signed = sign(&merged(claims.clone(), json!({"iss": campus.provider.issuer, "aud": CLIENT})), 1);
    for body in [claims.to_string(), signed] {
        let visit = campus.visit(json!({"sub": "erin"})).await;
        campus.provider.serve("/userinfo", &plain("admin"));
        assert_eq!(campus.finish(&visit).await.unwrap_err(), INVALID);
        campus.provider.reply("/userinfo", Reply::Body(200, body));
        let session = campus.finish(&visit).await.unwrap()["session"].take();
        assert_eq!((&session["user"]["name"], &session["user"]["roles"]), (&json!("Erin"), &json!(["voter", "organiser"])));
        let account = campus.request("GET /account", &access(&session)).await.unwrap();
        assert_eq!([&account["member_number"], &account["provider"]["id"]], ["42", "uni"]);
    }
    campus.enter(claims).await;
    assert_eq!(campus.provider.requests("/userinfo").len(), 4, "a complete ID token is enough");

    let visit = campus.visit(json!({"sub": "eve", "email": "admin@example.com"})).await;
    campus.provider.serve("/userinfo", &plain("eve"));
    assert_eq!(campus.finish(&visit).await.unwrap()["session"]["user"]["email"], "eve@example.com");
    campus.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_a_verified_address_or_a_member_number_identifies() {
    let campus = Campus::with(|settings| (settings.trust_addresses, settings.domains) = (true, vec![])).await;
    for changes in [
        json!({"email_verified": false}),
        json!({"email_verified": "false"}),
        json!({"email": "\u{212a}ate@example.com"}),
        json!({"email": "max@provider.invalid"}),
        json!({"email": null, "number": "alice@example.com"}),
        json!({"email": null, "number": [1, 2]}),
        json!({"email": null, "number": 1.5}),
        json!({"email": null, "number": " - "}),
    ] {
        assert_eq!(campus.step(person("erin", changes.clone())).await.unwrap_err(), "provider_identity_missing", "{changes}");
    }
    let unmarked = json!({"sub": "erin", "email": "Erin@Example.com"});
    assert_eq!(campus.user(unmarked.clone()).await["email"], "erin@example.com");
    assert_eq!(campus.finish(&campus.visit_at("other", json!({}), unmarked).await).await.unwrap_err(), "provider_identity_missing");
    campus.stop().await;
}
