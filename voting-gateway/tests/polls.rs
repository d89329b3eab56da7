//! A quick vote is an ordinary election that one request sets up and opens, or refuses without a trace.

use std::sync::Arc;

use serde_json::{Value, json};
use voting_core::election::{Trustee, Trustees};
use voting_gateway::Config;
use voting_gateway::api::PollVoters;
use voting_gateway::mail::Post;
use voting_gateway_base::store::faulty::{Fault, FaultyStore};

use crate::support::site::{Mailbox, ORIGIN, Site, text};
use crate::support::{Gateway, answer_to, expect_status, key_of, roomy};

fn poll(answers: &[&str], voters: &str) -> Value {
    json!({"question": "Where do we eat?", "answers": answers, "voters": PollVoters::listed(voters.as_bytes())})
}

fn lunch() -> Value {
    poll(&["Pizza", "Sushi"], "Ann\nben@example.org\nCem Kaya")
}

async fn elections(gateway: &Gateway, token: &str) -> usize {
    gateway.get("/elections", Some(token)).await.1.as_array().unwrap().len()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_request_opens_a_secret_election_once() {
    let (gateway, admin) = Gateway::with_admin().await;
    let mut ids = Vec::new();
    for _ in 0..2 {
        let request = gateway.http.post(gateway.url("/polls")).bearer_auth(&admin).header("idempotency-key", "lunch");
        let started = expect_status(201, answer_to(request.json(&lunch())).await);
        assert_eq!(started["voters"], 3, "{started}");
        ids.push(text(&started["election_id"]));
    }
    assert_eq!(ids[0], ids[1]);
    assert_eq!(elections(&gateway, &admin).await, 1);

    let path = format!("/elections/{}", ids[0]);
    let (_, election) = gateway.get(&path, Some(&admin)).await;
    assert_eq!([&election["phase"], &election["timing"]], ["open", "officer"]);
    assert_eq!([&election["title"], &election["contests"][0]["title"]], ["Where do we eat?"; 2]);
    assert_eq!(election["contests"][0]["thresholds"]["majority"], "most-votes");
    assert!(election["sealing"].is_object(), "{election}");
    assert_ne!(gateway.get(&path, None).await.0, 200, "it is for members only");
    let (_, page) = gateway.get(&format!("{path}/links"), Some(&admin)).await;
    let mut labels: Vec<_> = page["links"].as_array().unwrap().iter().map(|link| text(&link["label"])).collect();
    labels.sort();
    assert_eq!(labels, ["Ann", "Cem Kaya", "ben@example.org"]);

    let (_, motion) = gateway.post("/polls", Some(&admin), poll(&["Yes", "No"], "Ann\nBen\nCem")).await;
    let (_, motion) = gateway.get(&format!("/elections/{}", text(&motion["election_id"])), Some(&admin)).await;
    let thresholds = &motion["contests"][0]["thresholds"];
    assert_eq!([&thresholds["majority"], &thresholds["ties"]], ["simple", "fail"]);
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_refusal_leaves_no_election() {
    let (gateway, admin) = Gateway::with_admin().await;
    let mut of_members = lunch();
    of_members["voters"] = json!({"members": true});
    // Only the announcement finds these weights too large.
    let heavy = "Email,Weight\na@example.org,900000000\nb@example.org,900000000";
    for (request, code) in [
        (poll(&["Pizza"], "Ann"), "invalid_request"),
        (poll(&["Yes", "No", "Abstain"], "Ann"), "invalid_request"),
        (poll(&["Pizza", "Pizza"], "Ann"), "invalid_request"),
        (poll(&["Pizza", "Sushi", "pizza"], "Ann"), "invalid_request"),
        (poll(&["Pizza", "Sushi"], "Ann\nBen\nAnn"), "invalid_voters"),
        (poll(&["Pizza", "Sushi"], "Ann, Ben, Cem"), "invalid_voters"),
        (poll(&["Pizza", "Sushi"], "\n"), "empty_roll"),
        (of_members, "no_members"),
        (poll(&["Pizza", "Sushi"], heavy), "sealed_weight"),
    ] {
        assert_eq!(gateway.post("/polls", Some(&admin), request.clone()).await.1["code"], code, "{request}");
        assert_eq!(elections(&gateway, &admin).await, 0, "{request}");
    }
    let (_, problem) = gateway.post("/polls", Some(&admin), poll(&["Pizza", "Sushi"], "Ben\nLee, Ann\nCy\nDi")).await;
    assert!(text(&problem["detail"]).starts_with("line 2 has a comma"), "{problem}");
    let mixed = "Ann\nBen\nCem Oz, Jr.\ndee@example.org\neve@example.org\nfay@example.org";
    let (_, problem) = gateway.post("/polls", Some(&admin), poll(&["Pizza", "Sushi"], mixed)).await;
    assert!(text(&problem["detail"]).starts_with("line 3 has a comma"), "{problem}");
    // The key of an attempt whose draft was deleted leads to the same refusal, and not to that draft.
    for _ in 0..2 {
        let request = gateway.http.post(gateway.url("/polls")).bearer_auth(&admin).header("idempotency-key", "heavy");
        let problem: Value = request.json(&poll(&["Pizza", "Sushi"], heavy)).send().await.unwrap().json().await.unwrap();
        assert_eq!(problem["code"], "sealed_weight");
    }

    let (_, preview) = gateway.post("/polls/preview", Some(&admin), json!(PollVoters::listed(b"Name\nAnn\nBen"))).await;
    assert_eq!((&preview["voters"], &preview["is_too_small"]), (&json!(2), &json!(true)));
    assert_eq!(preview["notes"], json!(["Line 1, “Name”, is taken for a heading."]));
    assert_eq!((&preview["findings"][0]["code"], &preview["findings"][0]["value"]), (&json!("line_heading"), &json!("Name")));
    for list in ["Ann\nBen\nann", "Ann\nBen\nann <ann@example.org>"] {
        let (_, preview) = gateway.post("/polls/preview", Some(&admin), json!(PollVoters::listed(list.as_bytes()))).await;
        assert_eq!(preview["notes"], json!(["“ann” is listed more than once, and each line gets a vote of its own."]));
    }
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_token_needs_the_scope_of_every_step() {
    let site = Site::start().await;
    let admin = site.login("admin").await;
    site.add_passkey(&admin, 1).await;
    let mut request = lunch();
    request["invite"] = true.into();
    let needed = ["drafts", "rolls", "run", "mail"];
    for lacking in needed.into_iter().chain(["nothing"]) {
        let scopes: Vec<_> = needed.into_iter().filter(|scope| *scope != lacking).collect();
        let token = site.call("POST /account/tokens", &admin, json!({"name": lacking, "scopes": scopes, "days": 1})).await.unwrap();
        let outcome = site.call("POST /polls", &text(&token["token"]), request.clone()).await;
        if lacking == "nothing" {
            assert!(outcome.unwrap()["mailing"].is_number());
        } else {
            assert_eq!(outcome.unwrap_err(), "scope_required", "{lacking}");
        }
    }
    site.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_preview_and_the_start_warn_of_the_weights_that_the_election_warns_of() {
    let (gateway, admin) = Gateway::with_admin().await;
    for (weights, may_reveal) in [([10, 1, 1], true), ([2, 2, 2], false)] {
        let [a, b, c] = weights;
        let request = poll(&["Yes", "No"], &format!("Email,Weight\na@example.org,{a}\nb@example.org,{b}\nc@example.org,{c}"));
        let (_, preview) = gateway.post("/polls/preview?answers=2", Some(&admin), request["voters"].clone()).await;
        assert_eq!(preview["weights_may_reveal"], may_reveal, "{preview}");
        let (_, started) = gateway.post("/polls", Some(&admin), request).await;
        let notes = started["notes"].to_string();
        assert!(notes.contains("The voters have weights"), "{started}");
        assert_eq!(notes.contains("may reveal how people vote"), may_reveal, "{started}");
        let (_, election) = gateway.get(&format!("/elections/{}", text(&started["election_id"])), Some(&admin)).await;
        assert_eq!(election["weights_may_reveal"].as_bool().unwrap_or_default(), may_reveal, "{election}");
    }
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_slow_start_becomes_a_job() {
    let (gateway, admin) = Gateway::with_admin().await;
    let request = gateway.http.post(gateway.url("/polls")).bearer_auth(&admin).header("idempotency-key", "slow").json(&lunch());
    let first = request.try_clone().unwrap().header("prefer", "respond-async, wait=0").send().await.unwrap();
    assert_eq!(first.status().as_u16(), 202);
    // A repetition waits for the job, and gets its answer.
    assert_eq!(request.send().await.unwrap().status().as_u16(), 201);
    assert_eq!(elections(&gateway, &admin).await, 1);
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_failed_mailing_names_the_election_and_a_repetition_finishes_it() {
    let (letters, _sent) = tokio::sync::mpsc::unbounded_channel();
    let post = Post::new(Some(ORIGIN.to_owned()), Some(Arc::new(Mailbox(letters))), 60_000);
    let mut store = None;
    let gateway = Gateway::with_post(roomy(), post, |backend| {
        backend.store = store.insert(FaultyStore::new(Arc::clone(&backend.store))).clone();
    })
    .await;
    let store = store.unwrap();
    let admin = gateway.login("admin").await;
    let mut body = lunch();
    body["invite"] = true.into();
    let request = gateway.http.post(gateway.url("/polls")).bearer_auth(&admin).header("idempotency-key", "lunch").json(&body);

    store.plan(Fault::Cut, "mail:", 0);
    let problem: Value = request.try_clone().unwrap().send().await.unwrap().json().await.unwrap();
    assert_eq!(problem["code"], "poll_unfinished", "{problem}");
    store.mend();
    let started: Value = request.send().await.unwrap().json().await.unwrap();
    assert!(started["mailing"].is_number(), "{started}");
    assert_eq!(started["election_id"], problem["election_id"]);
    assert_eq!(elections(&gateway, &admin).await, 1);
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_server_with_trustees_refuses_before_it_creates_anything() {
    let trustees = (1..=3).map(|number| Trustee { name: format!("Trustee {number}"), key: key_of(700 + number).public() });
    let trustees = Trustees { threshold: 2, min_ballots: 3, trustees: trustees.collect() };
    let gateway = Gateway::with(Config { trustees: Some(trustees), ..roomy() }, |_| {}).await;
    let admin = gateway.login("admin").await;
    let (_, preview) = gateway.post("/polls/preview", Some(&admin), lunch()["voters"].clone()).await;
    assert_eq!(preview["needs_trustees"], true);
    let (_, problem) = gateway.post("/polls", Some(&admin), lunch()).await;
    assert!(text(&problem["detail"]).contains("trustees guard this server's elections"), "{problem}");
    assert_eq!(gateway.network.replica().state().elections().count(), 0);
    gateway.stop().await;
}
