//! Trustees submit their keys through invitation links, and publication waits for all of them.

use reqwest::Method;
use serde_json::{Value, json};
use voting_core::crypto::{PublicKey, SigningKey};

use crate::sealed::draft;
use crate::support::{Gateway, expect_problem, key_of, new_election};

fn sealing(names: &[&str]) -> Value {
    json!({"min_ballots": 1, "trustees": names.iter().map(|name| json!({"name": name})).collect::<Vec<_>>()})
}

/// Returns the code in a trustee's link.
async fn code(gateway: &Gateway, admin: &str, id: &str, place: usize) -> String {
    let (_, election) = gateway.get(&format!("/elections/{id}"), Some(admin)).await;
    let link = election["sealing"]["trustees"][place]["link"].as_str().unwrap().to_owned();
    let (page, code) = link.split_once('#').unwrap();
    assert_eq!(page, format!("/app/trustee/{id}"));
    code.to_owned()
}

async fn send(gateway: &Gateway, id: &str, code: &str, key: PublicKey) -> (u16, Value) {
    gateway.ask(Method::PUT, &format!("/elections/{id}/trustees/key"), None, Some(json!({"code": code, "key": key}))).await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn trustees_make_their_keys_by_a_link() {
    let (gateway, admin) = Gateway::with_admin().await;
    let id = draft(&gateway, &admin, sealing(&["Ann", "Ben"])).await;
    let publish = format!("/elections/{id}/publish");
    let (_, shown) = gateway.get(&format!("/elections/{id}"), Some(&admin)).await;
    assert_eq!(shown["sealing"]["trustees"][0]["awaited"], true);
    let awaited = expect_problem(409, "trustees_awaited", gateway.publish_checked(gateway.address, &id, &admin).await);
    assert!(awaited["detail"].as_str().unwrap().contains("Ann, Ben"), "{awaited}");

    let [ann, ben] = [code(&gateway, &admin, &id, 0).await, code(&gateway, &admin, &id, 1).await];
    let (status, asked) = gateway.post(&format!("/elections/{id}/trustees/invitation"), None, json!({"code": ann})).await;
    assert_eq!((status, &asked["name"], &asked["trustees"]), (200, &json!("Ann"), &json!(["Ann", "Ben"])));
    assert_eq!((&asked["threshold"], asked.get("key")), (&json!(2), None));

    let [key, other]: [SigningKey; 2] = [key_of(901), key_of(902)];
    assert_eq!(send(&gateway, &id, &ann, key.public()).await.0, 200);
    assert_eq!(
        send(&gateway, &id, &ann, key.public()).await.1["key"],
        json!(key.public()),
        "an answer that was lost is given again"
    );
    assert_eq!(send(&gateway, &id, &ann, other.public()).await.1["code"], "trustee_key_sent");
    assert_eq!(send(&gateway, &id, &ben, key.public()).await.1["code"], "invalid_definition", "two trustees with one key");
    assert_eq!(gateway.post(&publish, Some(&admin), json!({})).await.1["code"], "trustees_awaited");
    assert_eq!(send(&gateway, &id, &ben, other.public()).await.0, 200);

    let (status, ready) = gateway.post(&publish, Some(&admin), json!({})).await;
    assert_eq!((status, &ready["phase"], &ready["sealing"]["ceremony"]), (200, &json!("ready"), &json!("commit")));
    let trustees = ready["sealing"]["trustees"].as_array().unwrap();
    assert_eq!([&trustees[0]["key"], &trustees[1]["key"]], [&json!(key.public()), &json!(other.public())]);
    assert!(trustees.iter().all(|trustee| trustee.get("link").is_none() && trustee.get("awaited").is_none()));
    assert_eq!(send(&gateway, &id, &ann, key_of(903).public()).await.1["code"], "wrong_phase");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_link_belongs_to_a_name_and_an_election() {
    let (gateway, admin) = Gateway::with_admin().await;
    let id = draft(&gateway, &admin, sealing(&["Ann"])).await;
    let other = draft(&gateway, &admin, sealing(&["Ann"])).await;
    let ann = code(&gateway, &admin, &id, 0).await;
    let key = key_of(901).public();
    for (election, code) in [(&other, ann.as_str()), (&id, ""), (&id, "AAAAAAAAAAAAAAAAAAAAAA")] {
        expect_problem(401, "unknown_trustee_link", send(&gateway, election, code, key).await);
    }
    // A client replaces Ann's name, and sends her placeholder key back.
    let (_, shown) = gateway.get(&format!("/elections/{id}"), Some(&admin)).await;
    let renamed = json!({"min_ballots": 1, "trustees": [{"name": "Zoe", "key": shown["sealing"]["trustees"][0]["key"]}]});
    let mut body = new_election();
    body.as_object_mut().unwrap().remove("secrecy");
    body["sealing"] = renamed;
    let (status, replaced) = gateway.ask(Method::PUT, &format!("/elections/{id}"), Some(&admin), Some(body)).await;
    assert_eq!((status, &replaced["sealing"]["trustees"][0]["awaited"]), (200, &json!(true)), "{replaced}");
    assert_eq!(send(&gateway, &id, &ann, key).await.1["code"], "unknown_trustee_link");
    assert_eq!(send(&gateway, &id, &code(&gateway, &admin, &id, 0).await, key).await.0, 200);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn all_trustees_may_send_their_keys_at_the_same_moment() {
    let (gateway, admin) = Gateway::with_admin().await;
    let names = ["Ann", "Ben", "Cem", "Dan"];
    let id = draft(&gateway, &admin, sealing(&names)).await;
    let mut codes = Vec::new();
    for place in 0..names.len() {
        codes.push(code(&gateway, &admin, &id, place).await);
    }
    let sent = codes.iter().zip(901..).map(|(code, number)| send(&gateway, &id, code, key_of(number).public()));
    for (status, answer) in futures_util::future::join_all(sent).await {
        assert_eq!(status, 200, "{answer}");
    }
    let (_, shown) = gateway.get(&format!("/elections/{id}"), Some(&admin)).await;
    assert!(shown["sealing"]["trustees"].as_array().unwrap().iter().all(|trustee| trustee.get("awaited").is_none()), "{shown}");
}
