//! The audit log records administrative requests, omits voters' requests, and reveals tampering.

use std::path::Path;

use reqwest::Method;
use serde_json::json;
use voting_core::Canonical as _;
use voting_core::crypto::PublicKey;
use voting_gateway::Role;
use voting_gateway::audit::{Chain, Record, Trail};

use crate::support::{Gateway, expect_problem, key_of, marks, roomy};

/// Starts a gateway that writes its audit log to `path`.
async fn audited(path: &Path) -> Gateway {
    Gateway::with_four_authorities(roomy(), |backend| {
        backend.audit = Trail::open(path, backend.genesis.digest(), "gateway-0", backend.officer.clone()).unwrap();
    })
    .await
}

/// Verifies a log and returns its records.
fn records(path: &Path, officer: PublicKey) -> Vec<Record> {
    let head = std::fs::read_to_string(path.with_extension("jsonl.head")).unwrap();
    let mut records = Vec::new();
    let text = std::fs::read(path).unwrap();
    let (_, summary) =
        Chain::verify(text.as_slice(), &[head.parse().unwrap()], &[officer], |_, record| records.push(record)).unwrap();
    assert_eq!(summary.signed, summary.lines, "the gateway has signed all of it");
    records
}

#[tokio::test(flavor = "multi_thread")]
async fn officers_acts_and_refusals_are_recorded_and_voters_acts_are_not() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("log.jsonl");
    let gateway = audited(&path).await;
    let officer = gateway.state.backend().officer.public();
    let (admin, alice) = (gateway.login("admin").await, gateway.login("alice").await);
    let id = gateway.open(&admin, |_| {}).await;
    gateway.certify(&id, &alice, &key_of(1)).await;
    assert_eq!(gateway.vote(&id, &key_of(1), 1, marks(&[0])).await.0, 201);
    for _ in 0..3 {
        let wrong = json!({"email": "admin@example.com", "password": "not this one"});
        assert_eq!(gateway.post("/auth/login", None, wrong).await.0, 401);
    }
    assert_eq!(gateway.post(&format!("/elections/{id}/close"), Some(&alice), json!({})).await.0, 403);
    let bob = format!("/elections/{id}/voters/bob@example.com");
    assert_eq!(gateway.ask(Method::PUT, &bob, Some(&admin), Some(json!({"name": "Bob"}))).await.0, 200);
    assert_eq!(gateway.ask(Method::DELETE, &bob, Some(&admin), None).await.0, 409);
    assert_eq!(gateway.post(&format!("/elections/{id}/open"), Some(&admin), json!({})).await.0, 409);

    let (status, page) = gateway.get("/audit?after=1&limit=2", Some(&admin)).await;
    assert_eq!((status, page["lines"].as_array().unwrap().len()), (200, 2), "{page}");
    expect_problem(403, "role_required", gateway.get("/audit", Some(&alice)).await);
    let account = |session: serde_json::Value| session["id"].as_str().unwrap().to_owned();
    let (_, me) = gateway.get("/auth/me", Some(&admin)).await;
    let (admin_id, alice_id) = (account(me), account(gateway.get("/auth/me", Some(&alice)).await.1));
    gateway.stop().await;

    let records = records(&path, officer);
    let of_admin: Vec<_> = records.iter().filter(|record| record.who.as_ref() == Some(&admin_id)).collect();
    let done =
        |what: &str| of_admin.iter().filter(|record| record.what == what).map(|record| record.outcome.as_str()).collect::<Vec<_>>();
    assert_eq!(done("POST /auth/login"), ["done"]);
    assert_eq!(done("POST /elections"), ["done"]);
    assert_eq!(done(&format!("POST /elections/{id}/voters")), ["done"]);
    assert_eq!(done(&format!("POST /elections/{id}/open")), ["done", "wrong_phase"]);
    assert_eq!(done(&format!("PUT /elections/{id}/voters/…")), ["done"]);
    assert_eq!(done(&format!("DELETE /elections/{id}/voters/…")), ["wrong_phase"]);
    let counted = |what: &str, outcome: &str| {
        let found = records.iter().find(|record| record.who.is_none() && record.what == what && record.outcome == outcome);
        found.map(|record| (record.times, record.about.clone()))
    };
    assert_eq!(counted("POST /auth/login", "invalid_credentials"), Some((3, Some(admin_id.clone()))));
    assert_eq!(counted(&format!("POST /elections/{id}/close"), "role_required"), Some((1, None)));
    assert!(records.iter().any(|record| record.what == "authority" && record.about.is_some() && record.outcome == "alive"));
    let ends = [records.first(), records.last()].map(|record| record.unwrap().what.as_str());
    assert_eq!(ends, ["started", "stopped"]);
    let text = std::fs::read_to_string(&path).unwrap();
    for hidden in [alice_id.as_str(), "/votes/", "/key", "example.com", "adminpass"] {
        assert!(!text.contains(hidden), "{hidden} in {text}");
    }
}

/// Votes are never logged, not even an administrator's.
#[tokio::test(flavor = "multi_thread")]
async fn an_officer_who_votes_is_a_voter() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("log.jsonl");
    let gateway = audited(&path).await;
    let rule = voting_gateway::PasswordRule::Demo;
    assert!(gateway.state.create_account("both@example.com", "Both", "bothpass", &[Role::Admin, Role::Voter], rule).await.unwrap());
    let (_, session) = gateway.post("/auth/login", None, json!({"email": "both@example.com", "password": "bothpass"})).await;
    let both = session["access_token"].as_str().unwrap();
    let id = gateway.draft(both, |_| {}).await;
    let voters = json!({"voters": [{"email": "both@example.com"}]});
    for (path, body) in [("voters", voters), ("publish", json!({})), ("open", json!({}))] {
        assert_eq!(gateway.post(&format!("/elections/{id}/{path}"), Some(both), body).await.0, 200);
    }
    gateway.certify(&id, both, &key_of(1)).await;
    gateway.stop().await;
    let text = std::fs::read_to_string(&path).unwrap();
    assert!(text.contains(&format!("/elections/{id}/open")) && !text.contains("/key"), "{text}");
}

#[tokio::test(flavor = "multi_thread")]
async fn officers_go_on_where_the_log_cannot_be_written_and_operators_are_told() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("log.jsonl");
    let gateway = audited(&path).await;
    let admin = gateway.login("admin").await;
    // A rename cannot replace a non-empty folder.
    let head = path.with_extension("jsonl.head");
    std::fs::remove_file(&head).unwrap();
    std::fs::create_dir_all(head.join("in the way")).unwrap();
    gateway.open(&admin, |_| {}).await;
    let metrics = gateway.http.get(gateway.url("/metrics")).send().await.unwrap().text().await.unwrap();
    let failures = metrics.lines().find_map(|line| line.strip_prefix("audit_log_failures_total ")).unwrap();
    assert!(failures.parse::<u64>().unwrap() > 0, "{failures}");
}
