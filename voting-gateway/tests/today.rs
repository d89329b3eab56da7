//! What needs an organiser: each item appears with its cause, and goes with it.

use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, json};
use voting_core::seams::{Condition, KeyClass};
use voting_gateway::Role;
use voting_gateway::mail::{MailAccountSettings, Security};
use voting_gateway::testing::smtp::{MailServer, Step, Treatment};

use crate::organisers::someone;
use crate::support::mailing::{Club, post};
use crate::support::{Gateway, expect_status, key_of, marks};

/// Lists what needs somebody, and then what is under way, as in `print-letters 2; voting 0`.
pub(crate) async fn today(gateway: &Gateway, token: &str) -> String {
    let today = expect_status(200, gateway.get("/today", Some(token)).await);
    let line = |item: &Value| {
        let kind = item["kind"].as_str().unwrap();
        item.get("count").map_or_else(|| kind.to_owned(), |count| format!("{kind} {count}"))
    };
    let lines = |list: &str| {
        // The disk of the machine that runs the tests may be nearly full.
        let items = today[list].as_array().unwrap().iter().filter(|item| item["kind"] != "server-trouble");
        items.map(line).collect::<Vec<_>>().join(", ")
    };
    format!("{}; {}", lines("needs"), lines("under_way"))
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn each_step_of_an_election_needs_those_who_run_it() {
    let gateway = Gateway::start().await;
    let (olga, otto) = (someone(&gateway, "olga", Role::Organiser).await, someone(&gateway, "otto", Role::Organiser).await);
    let admin = gateway.login("admin").await;
    gateway.draft(&otto, |_| {}).await;
    let id = gateway.announce(&olga, |_| {}).await;
    let act = async |who: &str, method: Method, what: &str, body: Value| {
        gateway.ok(method, &format!("/elections/{id}/{what}"), who, body).await
    };
    assert_eq!(today(&gateway, &olga).await, "print-letters 2, open-voting; ", "without a mail server, everybody needs a letter");
    assert_eq!(today(&gateway, &otto).await, "; draft", "the election is not his");

    act(&olga, Method::PUT, "letters", json!({"out": true})).await;
    act(&olga, Method::POST, "open", json!({})).await;
    act(&olga, Method::POST, "withdrawals", json!({"contest": 0, "option": 2, "reason": "Has moved away"})).await;
    act(&olga, Method::POST, "late-voters?reason=Forgotten", json!({"voters": [{"email": "carol@example.com"}]})).await;
    assert_eq!(today(&gateway, &olga).await, "; voting 0", "she cannot approve her own requests");
    assert_eq!(today(&gateway, &admin).await, "approve-late-voters 1, approve-withdrawal 1; voting 0, draft");
    act(&admin, Method::POST, "withdrawals/1/decline", json!({})).await;
    act(&admin, Method::POST, "late-voters/1/decline", json!({})).await;

    for (number, name) in [(1, "alice"), (2, "bob")] {
        gateway.vote_as(&id, name, &key_of(number), marks(&[0])).await;
    }
    assert_eq!(today(&gateway, &admin).await, "close-voting; draft", "everybody has voted");
    act(&olga, Method::POST, "close", json!({"publish": false})).await;
    let expected = json!([{"kind": "publish-result", "election_id": id, "title": "Board", "meeting": false}]);
    assert_eq!(gateway.get("/today", Some(&olga)).await.1["needs"], expected);
    act(&olga, Method::POST, "publish-result", json!({})).await;
    assert_eq!(today(&gateway, &olga).await, "; ");

    for (days, expected) in [(30, "; "), (3, "erasure-due; ")] {
        gateway.ok(Method::PUT, "/retention", &admin, json!({"days": days})).await;
        assert_eq!(today(&gateway, &olga).await, expected, "{days} days");
    }
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_meeting_needs_its_chair_when_it_is_near_or_in_session() {
    let (gateway, admin) = Gateway::with_admin().await;
    let mut ids = Vec::new();
    for days in [1, 30] {
        let start = gateway.state.backend().clock.now().saturating_add(Duration::from_secs(days * 24 * 3_600)).to_string();
        let created = gateway.ok(Method::POST, "/meetings", &admin, json!({"title": "Annual meeting", "starts_at": start})).await;
        let id = created["id"].as_str().unwrap().to_owned();
        let voters =
            json!({"voters": [{"email": "alice@example.com"}, {"email": "bob@example.com"}, {"email": "carol@example.com"}]});
        gateway.ok(Method::POST, &format!("/elections/{id}/voters"), &admin, voters).await;
        gateway.ok(Method::POST, &format!("/meetings/{id}/announce"), &admin, json!({})).await;
        gateway.ok(Method::PUT, &format!("/elections/{id}/letters"), &admin, json!({"out": true})).await;
        ids.push(id);
    }
    assert_eq!(today(&gateway, &admin).await, "meeting-soon; announced");
    gateway.ok(Method::POST, &format!("/meetings/{}/open", ids[0]), &admin, json!({})).await;
    assert_eq!(today(&gateway, &admin).await, "meeting-in-session; announced");
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn voters_who_have_had_no_mail_need_an_organiser() {
    fn rule(address: &str, _: usize) -> Treatment {
        if address == "gone@example.org" { Treatment::Refuse } else { Treatment::Take }
    }
    let server = MailServer::with(Security::None, rule);
    let addresses = ["ann@example.org", "ben@example.org", "gone@example.org"].map(str::to_owned);
    let club = Club::open(post(&server, &MailAccountSettings::default(), Duration::from_secs(60)), &addresses).await;
    let listed = async || today(&club.gateway, &club.admin).await;
    assert_eq!(listed().await, "invite 3; voting 0");
    let office = club.gateway.office(&club.admin);
    let election = office.election(club.election.trim_start_matches("/elections/").parse().unwrap());
    election.mail_link("ann@example.org").await.unwrap();
    assert_eq!(listed().await, "invite 2; voting 0", "Ann was mailed singly");

    club.done(&club.send("invitation").await).await;
    assert_eq!(listed().await, "mail-bounced 1, print-letters 1; voting 0");
    club.ask(Method::PUT, &format!("{}/letters", club.election), Some(json!({"out": true}))).await;
    assert_eq!(listed().await, "; voting 0");

    club.post(&format!("{}/close", club.election), json!({})).await;
    assert_eq!(listed().await, "mail-result; ");
    club.done(&club.send("result").await).await;
    assert_eq!(listed().await, "; ");
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_call_for_nominations_needs_an_organiser_when_its_mail_is_stuck_or_its_time_is_up() {
    let server = MailServer::start();
    server.answer(|step, _| (step == Step::Data).then(|| "550 5.4.5 Daily user sending limit exceeded.".to_owned()));
    let addresses = ["ann@example.org", "ben@example.org", "cem@example.org"].map(str::to_owned);
    let club = Club::open(post(&server, &MailAccountSettings::default(), Duration::from_secs(60)), &addresses).await;
    let listed = async || today(&club.gateway, &club.admin).await;
    let draft = format!("/elections/{}", club.gateway.draft(&club.admin, |_| {}).await);
    let voters = addresses.map(|email| json!({"email": email}));
    club.post(&format!("{draft}/voters"), json!({"voters": voters})).await;
    let call = json!({"deadline": "2098-01-01T00:00:00Z", "motions": true});
    club.ask(Method::PUT, &format!("{draft}/nominations"), Some(call)).await;
    club.post(&format!("{draft}/nominations/mail"), json!({})).await;
    club.paused().await;
    assert_eq!(listed().await, "mail-stuck, invite 3; voting 0, nominations");

    // The API takes no deadline that has passed.
    let store = club.gateway.state.backend().store.as_ref();
    let (key, stored) = store.list("nominations", KeyClass::Account, "call:", None, 1).await.unwrap().remove(0);
    let mut call: Value = serde_json::from_slice(&stored.value).unwrap();
    for field in ["deadline", "support_deadline"] {
        call[field] = call["called_at"].clone();
    }
    store.put(key, call.to_string().into_bytes(), Condition::Any, None).await.unwrap();
    assert_eq!(listed().await, "mail-stuck, invite 3, close-nominations; voting 0, draft");

    club.post(&format!("{draft}/nominations/close"), json!({})).await;
    assert_eq!(listed().await, "invite 3; voting 0, draft");
    club.gateway.stop().await;
}
