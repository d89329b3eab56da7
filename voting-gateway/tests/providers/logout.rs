//! Signing out at both ends.

use serde_json::{Value, json};

use super::campus::{Campus, person, plain};
use crate::support::provider::{CLIENT, DISCOVERY, Reply, forgeries, merged, query_of, sign};
use crate::support::site::{ORIGIN, access, text};

fn logout_claims(campus: &Campus, changes: Value) -> Value {
    let claims = json!({
        "iss": campus.provider.issuer, "aud": CLIENT, "iat": campus.seconds(), "exp": campus.seconds() + 120, "sub": "alice",
        "jti": changes.to_string(), "events": {"http://schemas.openid.net/event/backchannel-logout": {}},
    });
    merged(claims, changes)
}

async fn notify(campus: &Campus, token: &str) -> u16 {
    let request = campus.http.post(campus.url("/auth/providers/uni/logout")).body(format!("logout_token={token}&unknown=1"));
    request.header("content-type", "application/x-www-form-urlencoded; charset=UTF-8").send().await.unwrap().status().as_u16()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn signing_out_leads_to_the_provider_and_works_without_it() {
    let campus = Campus::start().await;
    let visit = campus.visit(plain("alice")).await;
    let (token, local) = (access(&campus.finish(&visit).await.unwrap()["session"]), campus.login("alice").await);
    let query = query_of(&text(&campus.request("POST /auth/sign-out", &token).await.unwrap()["provider_url"]));
    assert_eq!(query["id_token_hint"], sign(&visit.claims, 1));
    assert_eq!(query["post_logout_redirect_uri"], format!("{ORIGIN}/app/login"));
    assert!(!campus.is_signed_in(&token).await && campus.is_signed_in(&local).await);

    campus.pass(500);
    let (token, local) = (campus.enter(plain("alice")).await, campus.login("alice").await);
    campus.provider.reply(DISCOVERY, Reply::Body(503, String::new()));
    campus.pass(100);
    assert_eq!(campus.call("POST /auth/sign-out", &token, json!({"everywhere": true})).await.unwrap(), json!({}));
    assert!(!campus.is_signed_in(&token).await && !campus.is_signed_in(&local).await);
    campus.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_logout_token_ends_the_sessions_that_it_names_once() {
    let campus = Campus::start().await;
    let mut tokens = Vec::new();
    for sid in ["phone", "laptop", "library"] {
        tokens.push(campus.enter(person("alice", json!({"sid": sid}))).await);
    }
    let elsewhere = campus.finish(&campus.visit_at("other", json!({}), plain("alice")).await).await.unwrap();
    tokens.extend([access(&elsewhere["session"]), campus.login("alice").await, campus.enter(plain("bob")).await]);
    let names = [json!({"sub": null, "sid": "unknown"}), json!({"sub": null, "sid": "phone"}), json!({"sid": "laptop"}), json!({})];
    for (ended, named) in names.into_iter().enumerate() {
        assert_eq!(notify(&campus, &sign(&logout_claims(&campus, named), 1)).await, 200);
        for (at, token) in tokens.iter().enumerate() {
            assert_eq!(campus.is_signed_in(token).await, at >= ended, "session {at} after token {ended}");
        }
    }
    let token = campus.enter(plain("alice")).await;
    assert_eq!(notify(&campus, &sign(&logout_claims(&campus, json!({})), 1)).await, 400);
    assert!(campus.is_signed_in(&token).await);
    campus.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_false_logout_token_ends_nothing() {
    let campus = Campus::start().await;
    let (session, past) = (campus.enter(plain("alice")).await, campus.seconds() - 800);
    let lies = [
        json!({"iss": campus.other.issuer}),
        json!({"aud": "library"}),
        json!({"events": null}),
        json!({"events": {}}),
        json!({"nonce": "n"}),
        json!({"sub": null}),
        json!({"jti": null}),
        json!({"exp": null}),
        json!({"exp": past}),
        json!({"iat": past}),
    ];
    let forged = forgeries(&logout_claims(&campus, json!({})));
    for token in lies.map(|lie| sign(&logout_claims(&campus, lie), 1)).into_iter().chain(forged) {
        assert_eq!(notify(&campus, &token).await, 400, "{token}");
    }
    assert!(campus.is_signed_in(&session).await);
    campus.stop().await;
}
