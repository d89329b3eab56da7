//! With an `Idempotency-Key`, a `POST` is safe to repeat.

use std::net::SocketAddr;
use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, json};
use voting_gateway::office;

use crate::support::held::Held;
use crate::support::{Gateway, answer_to, expect_problem, new_election};

async fn post(gateway: &Gateway, at: SocketAddr, path: &str, token: &str, key: &str, body: &Value) -> (u16, Value) {
    let request = gateway.http.post(format!("http://{at}{path}")).bearer_auth(token).header("idempotency-key", key);
    answer_to(request.json(body)).await
}

async fn create(gateway: &Gateway, at: SocketAddr, token: &str, key: &str, election: &Value) -> (u16, Value) {
    post(gateway, at, "/elections", token, key, election).await
}

fn titled(title: &str) -> Value {
    let mut election = new_election();
    election["title"] = json!(title);
    election
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_key_gives_one_election_at_every_gateway() {
    let gateway = Gateway::start().await;
    gateway.network.add_chains(2).await.unwrap(); // after the first attempt, another chain is the least busy
    let (admin, election) = (gateway.login("admin").await, new_election());
    let mut chains = Vec::new();
    for key in ["first", "second"] {
        let other = gateway.another(|_| {}).await;
        let at = |address| create(&gateway, address, &admin, key, &election);
        let (here, there) = tokio::join!(at(gateway.address), at(other.address));
        other.stop().await;
        let restarted = gateway.another(|_| {}).await;
        let later = at(restarted.address).await;
        restarted.stop().await;
        assert_eq!([here.0, there.0, later.0], [201; 3], "{here:?} {there:?} {later:?}");
        assert_eq!([&there.1["id"], &later.1["id"]], [&here.1["id"]; 2]);
        chains.push(here.1["chain"].clone());
    }
    assert_ne!(chains[0], chains[1], "elections with a key are spread over the chains too");
    assert_eq!(gateway.get("/elections", Some(&admin)).await.1.as_array().unwrap().len(), 2);
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_key_belongs_to_one_caller_and_one_request() {
    let (gateway, admin) = Gateway::with_admin().await;
    let send = async |token: &str, key: &str, title: &str| create(&gateway, gateway.address, token, key, &titled(title)).await;
    assert_eq!(send(&admin, "k", "").await.1["code"], "invalid_definition");
    let (status, first) = send(&admin, "k", "Board").await;
    assert_eq!(status, 201, "an invalid request does not use up its key: {first}");

    expect_problem(422, "idempotency_key_reused", send(&admin, "k", "Chair").await);
    for key in ["two words", &"k".repeat(256)] {
        assert_eq!(send(&admin, key, "Board").await.1["code"], "invalid_request");
    }

    let identity = gateway.network.identity();
    let office = office::token(&identity.genesis, &identity.officer, gateway.network.clock().now());
    let (status, other) = send(&office, "k", "Board").await;
    assert!(status == 201 && other["id"] != first["id"], "{other}");

    let path = format!("/elections/{}", first["id"].as_str().unwrap());
    assert_eq!(gateway.ask(Method::PUT, &path, Some(&admin), Some(titled("Edited"))).await.0, 200);
    let (_, repeated) = send(&admin, "k", "Board").await;
    assert_eq!((&repeated["id"], &repeated["title"]), (&first["id"], &json!("Edited")), "a repetition undoes no edit");
    gateway.ask(Method::DELETE, &path, Some(&admin), None).await;
    assert_eq!(send(&admin, "k", "Board").await.1["code"], "unknown_election");
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_post_route_honours_a_key_or_says_why_not() {
    let (gateway, admin) = Gateway::with_admin().await;
    let (_, spec) = gateway.get("/openapi.json", None).await;
    let mut ignoring = Vec::new();
    for (path, methods) in spec["paths"].as_object().unwrap() {
        let Some(operation) = methods.get("post") else { continue };
        let is_key = |parameter: &&Value| {
            parameter["name"] == "Idempotency-Key" || parameter["$ref"] == "#/components/parameters/IdempotencyKey"
        };
        let declared = operation["parameters"].as_array().into_iter().flatten().filter(is_key).count();
        if operation["x-ignores-idempotency-key"].is_string() {
            assert_eq!(declared, 0, "{path}");
            ignoring.push(path.as_str());
            continue;
        }
        assert_eq!(declared, 1, "{path}");
        assert_eq!(operation["security"], json!([{"session": []}]), "a key needs an owner: list {path} in operations.rs");
        // Only a route that reads the key finds fault with it.
        let (_, refused) = post(&gateway, gateway.address, &path.replace(['{', '}'], ""), &admin, "two words", &json!({})).await;
        assert!(refused["detail"].as_str().is_some_and(|detail| detail.contains("Idempotency-Key")), "{path}: {refused}");
    }
    ignoring.retain(|path| !path.starts_with("/auth/") && !path.ends_with("/preview"));
    ignoring.sort_unstable();
    let expected = [
        "/account/confirm",
        "/account/password",
        "/elections/{id}/attendance",
        "/elections/{id}/challenges",
        "/elections/{id}/erasure",
        "/elections/{id}/key",
        "/elections/{id}/links/hand-out",
        "/elections/{id}/links/resend",
        "/elections/{id}/nominations/{number}/link",
        "/elections/{id}/paper/ballot-file",
        "/elections/{id}/practice",
        "/elections/{id}/trustees",
        "/elections/{id}/trustees/invitation",
        "/elections/{id}/voters/{label}/short-link",
        "/guarded/{id}/list",
        "/guarded/{id}/list/approval",
        "/guarded/{id}/notice",
        "/members/export",
        "/partners/invitations",
        "/practice/sign-in",
        "/rules/reading",
    ];
    assert_eq!(ignoring, expected);
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_repetition_gets_the_first_response_at_any_gateway() {
    let gateway = Gateway::start().await;
    let held = Held::new(gateway.state.backend().queue.clone());
    let slow = gateway.another(|backend| backend.queue = held.clone()).await;
    let admin = gateway.login("admin").await;
    let (id, nothing) = (gateway.announce(&admin, |_| {}).await, json!({}));
    let [open, close, link] = ["open", "close", "voters/alice@example.com/link"].map(|step| format!("/elections/{id}/{step}"));
    let here = gateway.address;

    let release = format!("/elections/{id}/publish-result");
    assert_eq!(post(&gateway, here, &release, &admin, "k", &nothing).await.0, 409, "a refusal does not use up its key");
    assert_eq!(post(&gateway, here, &close, &admin, "early", &nothing).await.0, 409);
    assert_eq!(post(&gateway, here, &open, &admin, "early", &nothing).await.0, 422, "but a close is always remembered");
    let gate = held.hold_after(0);
    let repetition = async {
        gate.reached.notified().await;
        let mut waiting = Box::pin(post(&gateway, here, &open, &admin, "k", &nothing));
        // On its own, it would open the election by now.
        assert!(tokio::time::timeout(Duration::from_millis(300), &mut waiting).await.is_err(), "it waits for the first attempt");
        gate.opened.notify_one();
        waiting.await
    };
    let (first, second) = tokio::join!(post(&gateway, slow.address, &open, &admin, "k", &nothing), repetition);
    assert_eq!((first.0, &first), (200, &second));
    assert_eq!(post(&gateway, here, &close, &admin, "k", &nothing).await.1["code"], "idempotency_key_reused");

    let replaced = post(&gateway, here, &link, &admin, "link", &nothing).await;
    assert_eq!(replaced.0, 200, "{replaced:?}");
    assert_eq!(post(&gateway, slow.address, &link, &admin, "link", &nothing).await, replaced);
    let other_session = gateway.login("admin").await;
    assert_eq!(post(&gateway, here, &link, &other_session, "link", &nothing).await.1["code"], "already_done");
    let identity = gateway.network.identity();
    let office = office::token(&identity.genesis, &identity.officer, gateway.network.clock().now());
    let other_account = post(&gateway, here, &link, &office, "link", &nothing).await;
    assert!(other_account.0 == 200 && other_account != replaced, "{other_account:?}");
    slow.stop().await;
    gateway.stop().await;
}
