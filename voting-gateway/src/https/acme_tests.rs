//! Answers that Pebble does not give, from an authority on loopback.

use poem::http::StatusCode;
use poem::listener::TcpAcceptor;
use poem::{Request, Response};
use serde_json::json;
use tempfile::TempDir;
use voting_client::system::now;

use super::*;

/// Returns a client of an authority that opens accounts. It refuses each order with `refusal`, or else leaves it pending.
async fn client(refusal: Option<&'static str>, retry_after: String) -> (Acme, TempDir) {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let mut settings = HttpsSettings::default();
    settings.directory = format!("{url}/directory");
    let authority = poem::endpoint::make_sync(move |request: Request| {
        let order = format!("{url}/order");
        let (status, body) = match (request.uri().path(), refusal) {
            ("/order", Some(kind)) => (StatusCode::FORBIDDEN, json!({"type": format!("urn:ietf:params:acme:error:{kind}")})),
            ("/order", None) => (StatusCode::OK, json!({"status": "pending", "authorizations": [], "finalize": order})),
            _ => (StatusCode::OK, json!({"newNonce": url, "newAccount": url, "newOrder": order})),
        };
        let response = Response::builder().status(status).header("Replay-Nonce", "nonce").header("Location", order);
        response.header("Retry-After", retry_after.as_str()).body(body.to_string())
    });
    tokio::spawn(poem::Server::new_with_acceptor(TcpAcceptor::from_tokio(listener).unwrap()).run(authority));
    let data = tempfile::tempdir().unwrap();
    (Acme::new(&settings, "localhost", data.path(), OpenChallenge::default()).unwrap(), data)
}

#[tokio::test]
async fn a_deactivated_account_is_given_up() {
    for (refusal, keeps_account) in [("unauthorized", false), ("rejectedIdentifier", true)] {
        let (mut acme, _data) = client(Some(refusal), "0".to_owned()).await;
        acme.renew(now()).await;
        assert_eq!(acme.folder.join(ACCOUNT_FILE).exists(), keeps_account, "{:?}", acme.problem());
    }
}

#[tokio::test]
async fn a_pause_may_be_given_as_a_date() {
    let date = chrono::Utc::now() + Duration::from_mins(330);
    let (mut acme, _data) = client(Some("rateLimited"), date.format("%a, %d %b %Y %H:%M:%S GMT").to_string()).await;
    acme.renew(now()).await;
    assert_eq!(acme.last.unwrap().next_at.since(now()).as_secs() / 3_600, 5);
}

#[tokio::test]
async fn a_slow_order_is_not_given_up() {
    let (mut acme, _data) = client(None, "86400".to_owned()).await;
    let waited = tokio::time::timeout(Duration::from_secs(2), acme.renew(now())).await;
    assert!(waited.is_err(), "{:?}", acme.problem());
}
