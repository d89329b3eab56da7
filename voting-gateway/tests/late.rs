//! Changes during voting: adding late voters, and moving to another device.

use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, json};
use voting_core::election::Phase;
use voting_gateway::Role;

use crate::organisers::{audit_log, someone};
use crate::support::mailing::eventually;
use crate::support::{Gateway, expect_problem, key_of, marks};

/// Asks to add voters, by address.
async fn ask(gateway: &Gateway, id: &str, token: &str, voters: &[&str], reason: &str) -> (u16, Value) {
    let voters: Vec<_> = voters.iter().map(|email| json!({"email": email})).collect();
    let query = reqwest::Url::parse_with_params("http://x/", [("reason", reason)]).unwrap();
    let path = format!("/elections/{id}/late-voters?{}", query.query().unwrap());
    gateway.post(&path, Some(token), json!({"voters": voters})).await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn who_was_forgotten_votes_once_a_second_person_agrees() {
    let gateway = Gateway::start().await;
    let olga = someone(&gateway, "olga", Role::Organiser).await;
    let admin = gateway.login("admin").await;
    let id = gateway.open(&olga, |new| new["title"] = "Olga's".into()).await;
    let path = format!("/elections/{id}");
    let size = gateway.get(&path, None).await.1["roll_size"].as_u64().unwrap();

    assert_eq!(ask(&gateway, &id, &olga, &["new@example.com"], "").await.1["code"], "invalid_reason");
    assert_eq!(ask(&gateway, &id, &olga, &["alice@example.com"], "Forgotten").await.1["code"], "invalid_voters", "she is there");
    let (status, request) = ask(&gateway, &id, &olga, &["new@example.com", "alice@example.com"], "Joined in May: ü & <b>").await;
    assert_eq!((status, &request["state"], &request["may_agree"]), (200, &json!("asked"), &json!(false)), "{request}");
    assert_eq!(request["voters"].as_array().unwrap().len(), 1, "only who is not there yet: {request}");
    let agree = format!("{path}/late-voters/1/agree");
    assert_eq!(gateway.post(&agree, Some(&olga), json!({})).await.1["code"], "second_person_needed");
    assert_eq!(gateway.get(&path, None).await.1["roll_size"], size, "nobody has agreed");

    assert_eq!(gateway.get(&format!("{path}/late-voters"), Some(&admin)).await.1["requests"][0]["may_agree"], true);
    let (status, added) = gateway.post(&agree, Some(&admin), json!({})).await;
    assert_eq!((status, &added["state"], &added["answered_by"]), (200, &json!("added"), &json!("admin@example.com")), "{added}");
    assert_eq!(gateway.post(&agree, Some(&admin), json!({})).await.1["state"], "added", "once more changes nothing");

    let (_, seen) = gateway.get(&path, None).await;
    assert_eq!(seen["roll_size"], size + 1);
    let extensions = seen["roll_extensions"].as_array().unwrap();
    assert_eq!(extensions.len(), 1);
    assert_eq!((&extensions[0]["voters"], &extensions[0]["reason"]), (&json!(1), &json!("Joined in May: ü & <b>")));
    assert!(!seen.to_string().contains("new@example.com"), "who it is stays on the roll: {seen}");

    let new = someone(&gateway, "new", Role::Voter).await;
    gateway.certify(&id, &new, &key_of(30)).await;
    assert_eq!(gateway.vote(&id, &key_of(30), 1, marks(&[0])).await.0, 201);

    // A request is declined by a colleague, and another by its author.
    ask(&gateway, &id, &olga, &["other@example.com"], "Forgotten").await;
    assert_eq!(gateway.post(&format!("{path}/late-voters/2/decline"), Some(&admin), json!({})).await.1["state"], "declined");
    assert_eq!(gateway.post(&format!("{path}/late-voters/2/agree"), Some(&admin), json!({})).await.1["code"], "already_answered");
    ask(&gateway, &id, &olga, &["other@example.com"], "Forgotten").await;
    assert_eq!(gateway.post(&format!("{path}/late-voters/3/decline"), Some(&olga), json!({})).await.1["state"], "declined");
    let log = audit_log(&gateway).await;
    for what in ["late-voters", "late-voters/1/agree", "late-voters/2/decline"] {
        assert!(log.iter().any(|line| line["what"] == format!("POST {path}/{what}") && line["who"].is_string()), "{what}: {log:?}");
    }

    assert_eq!(gateway.post(&format!("{path}/close"), Some(&olga), json!({})).await.0, 200);
    assert_eq!(ask(&gateway, &id, &olga, &["late@example.com"], "Forgotten").await.1["code"], "wrong_phase");
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nobody_is_asked_before_the_election_is_published() {
    let (gateway, admin) = Gateway::with_admin().await;
    let id = gateway.draft(&admin, |_| {}).await;
    expect_problem(409, "wrong_phase", ask(&gateway, &id, &admin, &["new@example.com"], "Forgotten").await);
    assert_eq!(gateway.ask(Method::POST, &format!("/elections/{id}/late-voters/1/agree"), Some(&admin), None).await.0, 404);
    gateway.stop().await;
}

/// If a gateway stops between the act and the write to the roll, the next approval completes the change.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_yes_that_was_interrupted_is_finished_by_the_next() {
    let gateway = Gateway::start().await;
    let olga = someone(&gateway, "olga", Role::Organiser).await;
    let admin = gateway.login("admin").await;
    let id = gateway.open(&olga, |_| {}).await;
    let path = format!("/elections/{id}");
    let size = gateway.get(&path, None).await.1["roll_size"].as_u64().unwrap();
    ask(&gateway, &id, &olga, &["new@example.com"], "Forgotten").await;
    let another = gateway.another(|_| {}).await;
    let agree = format!("{path}/late-voters/1/agree");
    // The client disconnects at once, so the request is cancelled at an arbitrary point.
    for _ in 0..5 {
        let request = gateway.http.post(gateway.url(&agree)).bearer_auth(&admin).json(&json!({}));
        let _ = tokio::time::timeout(Duration::from_millis(3), request.send()).await; // the response is irrelevant
    }
    let (status, added) = gateway.ask_at(another.address, Method::POST, &agree, Some(&admin), Some(json!({}))).await;
    assert_eq!((status, &added["state"]), (200, &json!("added")), "{added}");
    let (_, seen) = gateway.get(&path, None).await;
    assert_eq!((&seen["roll_size"], seen["roll_extensions"].as_array().unwrap().len()), (&json!(size + 1), 1));
    assert_eq!(gateway.get(&format!("{path}/voters"), Some(&admin)).await.1["total"], size + 1);
    another.stop().await;
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_voter_goes_on_on_any_device_until_a_ballot_is_recorded() {
    let (gateway, admin) = Gateway::with_admin().await;
    let id = gateway.open(&admin, |_| {}).await;
    let alice = gateway.login("alice").await;
    let path = format!("/elections/{id}/key");
    let key = |number: u64| json!({"key": key_of(number).public().to_string()});
    let phone = gateway.ballot(&id, &key_of(1), 1, marks(&[0])).await;
    assert_eq!(gateway.post(&path, Some(&alice), key(1)).await.0, 201);
    assert_eq!(gateway.post(&path, Some(&alice), key(2)).await.0, 201);
    assert_eq!(gateway.cast(&id, &phone).await.1["code"], "key_replaced", "it was looked at on the phone, and not cast");
    assert_eq!(gateway.post(&path, Some(&alice), key(1)).await.1["code"], "key_replaced");
    assert_eq!(gateway.post(&path, Some(&alice), key(3)).await.0, 201, "the phone again, with another key");
    assert_eq!(gateway.vote(&id, &key_of(3), 1, marks(&[1])).await.0, 201);
    assert_eq!(gateway.post(&path, Some(&alice), key(4)).await.1["code"], "already_voted");
    assert_eq!(gateway.get(&format!("/elections/{id}"), Some(&alice)).await.1["voted"], 1);
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn where_the_last_ballot_counts_another_device_votes_again() {
    let (gateway, admin) = Gateway::with_admin().await;
    let id = gateway.open(&admin, |new| new["revote"] = "last-counts".into()).await;
    let alice = gateway.login("alice").await;
    let path = format!("/elections/{id}");
    gateway.certify(&id, &alice, &key_of(1)).await;
    assert_eq!(gateway.vote(&id, &key_of(1), 1, marks(&[0])).await.0, 201);
    gateway.certify(&id, &alice, &key_of(2)).await;
    let (_, seen) = gateway.get(&path, Some(&alice)).await;
    assert_eq!((&seen["my_sequence"], &seen["hasVoted"]), (&json!(1), &json!(true)), "{seen}");
    assert_eq!(gateway.vote(&id, &key_of(2), 2, marks(&[1])).await.0, 201);
    let (_, seen) = gateway.get(&path, Some(&alice)).await;
    assert_eq!((&seen["voted"], &seen["ballots"]), (&json!(1), &json!(2)));
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn voting_goes_on_until_a_later_time_for_everybody_to_see() {
    let (gateway, admin) = Gateway::with_admin().await;
    let end =
        |seconds: i64| (chrono::Utc::now() + chrono::Duration::seconds(seconds)).to_rfc3339_opts(chrono::SecondsFormat::Secs, true);
    let (first, later) = (end(4), end(9));
    let id = gateway
        .announce(&admin, |new| {
            new["timing"] = "fixed".into();
            new["end_date"] = first.clone().into();
        })
        .await;
    let path = format!("/elections/{id}");
    let prolong = async |until: &str| gateway.post(&format!("{path}/prolong"), Some(&admin), json!({"end_date": until})).await;
    assert_eq!(prolong("soon").await.1["code"], "close_not_later");
    assert_eq!(prolong("2020-01-01T00:00:00Z").await.1["code"], "close_not_later");
    let (status, prolonged) = prolong(&later).await;
    assert_eq!((status, &prolonged["closes_at"], &prolonged["end_date"]), (200, &json!(later), &json!(first)), "{prolonged}");
    assert_eq!(gateway.get("/elections", None).await.1[0]["end_date"], json!(later));

    eventually("it closes", async || gateway.election(&id).phase() >= Phase::Closed).await;
    let closed = gateway.election(&id);
    let at = closed.acts().iter().find(|act| act.phase == Phase::Closed).unwrap().timestamp;
    assert!(at >= later.parse().unwrap(), "closed at {at}, not before {later}");
    assert_eq!(prolong(&end(60)).await.1["code"], "wrong_phase");
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_draft_is_deleted_and_nobody_sees_it_any_more() {
    let (gateway, admin) = Gateway::with_admin().await;
    let draft = gateway.draft(&admin, |new| new["title"] = "Thrown away".into()).await;
    let cancelled = gateway.draft(&admin, |new| new["title"] = "Never announced".into()).await;
    gateway.post(&format!("/elections/{cancelled}/cancel"), Some(&admin), json!({"reason": "No"})).await;
    let announced = gateway.announce(&admin, |_| {}).await;
    let delete = async |id: &str| gateway.ask(Method::DELETE, &format!("/elections/{id}"), Some(&admin), None).await;
    assert_eq!(delete(&draft).await.0, 204);
    assert_eq!(delete(&draft).await.0, 404);
    assert_eq!(delete(&announced).await.1["code"], "wrong_phase");
    let titles = async |token: Option<&str>| {
        let (_, list) = gateway.get("/elections", token).await;
        list.as_array().unwrap().iter().map(|election| election["title"].as_str().unwrap().to_owned()).collect::<Vec<_>>()
    };
    assert_eq!(titles(Some(&admin)).await, ["Board", "Never announced"]);
    assert_eq!(titles(None).await, ["Board"], "what came to nothing is no news for the world");
    assert_eq!(gateway.get(&format!("/elections/{cancelled}"), None).await.0, 404);
    gateway.stop().await;
}

/// By default, neither voters nor organisers see the running tally.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nobody_sees_figures_before_the_close() {
    let (gateway, admin) = Gateway::with_admin().await;
    let id = gateway.open(&admin, |new| drop(new.as_object_mut().unwrap().remove("results"))).await;
    let alice = gateway.login("alice").await;
    let path = format!("/elections/{id}");
    assert_eq!(gateway.get(&path, None).await.1["results"], "after-close");
    gateway.certify(&id, &alice, &key_of(1)).await;
    assert_eq!(gateway.vote(&id, &key_of(1), 1, marks(&[0])).await.0, 201);
    let seen = async |token: Option<&str>| gateway.get(&format!("{path}/results"), token).await.0;
    assert_eq!([seen(None).await, seen(Some(&alice)).await, seen(Some(&admin)).await], [403; 3]);
    assert_eq!(gateway.get(&path, None).await.1["voted"], 1, "the turnout may be known");
    gateway.post(&format!("{path}/close"), Some(&admin), json!({"publish": false})).await;
    assert_eq!([seen(None).await, seen(Some(&alice)).await, seen(Some(&admin)).await], [403, 403, 200]);
    gateway.post(&format!("{path}/publish-result"), Some(&admin), json!({})).await;
    assert_eq!(seen(None).await, 200);
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_administrator_who_invents_the_second_person_is_in_the_audit_log() {
    let (gateway, admin) = Gateway::with_admin().await;
    let id = gateway.open(&admin, |_| {}).await;
    ask(&gateway, &id, &admin, &["nobody@example.com"], "Forgotten").await;
    let (_, invited) = gateway.post("/people", Some(&admin), json!({"email": "straw@example.com", "roles": ["admin"]})).await;
    let (_, token) = invited["link"].as_str().unwrap().split_once('#').unwrap();
    let chosen = json!({"token": token, "password": "correct horse battery staple"});
    let (_, session) = gateway.post("/auth/password", None, chosen).await;
    let agree = format!("/elections/{id}/late-voters/1/agree");
    assert_eq!(gateway.post(&agree, session["access_token"].as_str(), json!({})).await.1["state"], "added");

    let log = audit_log(&gateway).await;
    let line = |what: &str| log.iter().find(|line| line["what"] == format!("POST {what}")).unwrap();
    let (asked, made, agreed) = (line(&format!("/elections/{id}/late-voters")), line("/people"), line(&agree));
    assert!(made["who"].is_string() && made["about"].is_string(), "{made}");
    assert_eq!((&made["who"], &made["about"]), (&asked["who"], &agreed["who"]));
    gateway.stop().await;
}
