//! A voting link gives access to one ballot and nothing else.

mod personal;

use reqwest::Method;
use serde_json::{Value, json};
use voting_gateway::mail::Post;
use voting_gateway::proofs::proof;
use voting_gateway::testing::smtp::MailServer;
use voting_gateway::{Config, Limits};

use crate::support::{Gateway, expect_status, key_of, marks, roomy};

async fn codes(gateway: &Gateway, admin: &str, id: &str) -> Vec<(String, String)> {
    let page = expect_status(200, gateway.get(&format!("/elections/{id}/links"), Some(admin)).await);
    let text = |link: &Value, name: &str| link[name].as_str().unwrap().to_owned();
    let mut codes: Vec<_> =
        page["links"].as_array().unwrap().iter().map(|link| (text(link, "label"), text(link, "code"))).collect();
    codes.sort();
    codes
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_link_leads_to_its_ballot_and_to_nothing_else() {
    let (gateway, admin) = Gateway::with_admin().await;
    let (id, other) = (gateway.open(&admin, |_| {}).await, gateway.open(&admin, |_| {}).await);
    let codes = codes(&gateway, &admin, &id).await;
    let (label, code) = &codes[1];
    assert_eq!(label, "bob@example.com");

    // A code typed from a letter works without the election's id or hyphens.
    let typed = code.to_lowercase().replace('-', " ");
    let (status, session) = gateway.post("/auth/link", None, json!({"code": typed})).await;
    assert_eq!((status, &session["user"]["election_id"]), (200, &json!(id)), "{session}");
    let (status, again) = gateway.post("/auth/link", None, json!({"code": code, "election_id": id})).await;
    assert_eq!((status, &again["access_token"]), (200, &session["access_token"]), "nothing is used up");
    let voter = session["access_token"].as_str();

    let (_, election) = gateway.get(&format!("/elections/{id}"), voter).await;
    assert_eq!((&election["eligible"], &election["my_weight"]), (&json!(true), &json!(2)), "{election}");
    gateway.certify(&id, voter.unwrap(), &key_of(1)).await;
    assert_eq!(gateway.vote(&id, &key_of(1), 1, marks(&[0])).await.0, 201);
    let (_, election) = gateway.get(&format!("/elections/{id}"), voter).await;
    assert_eq!(election["hasVoted"], true);

    // Bob is also on the other election's roll, but this link gives no access to it.
    let key = json!({"key": key_of(2).public().to_string()});
    assert_eq!(gateway.post(&format!("/elections/{other}/key"), voter, key).await.1["code"], "not_on_roll");
    assert_eq!(gateway.get(&format!("/elections/{other}"), voter).await.1["eligible"], false);
    for path in [format!("/elections/{id}/voters"), format!("/elections/{id}/links"), "/audit".to_owned()] {
        assert_eq!(gateway.get(&path, voter).await.1["code"], "role_required", "{path}");
    }
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_key_made_elsewhere_shows_whose_it_is_and_opens_nothing_else() {
    let (gateway, admin) = Gateway::with_admin().await;
    let seats = json!({"credentials": [{"label": "17", "key": key_of(1).public().to_string(), "weight": 3}]});
    let id = &gateway.draft(&admin, |_| {}).await;
    let other = &gateway.draft(&admin, |_| {}).await;
    expect_status(200, gateway.post(&format!("/elections/{id}/credentials"), Some(&admin), seats).await);
    for election in [id, other] {
        let voters = json!({"voters": [{"email": "alice@example.com"}]});
        expect_status(200, gateway.post(&format!("/elections/{election}/voters"), Some(&admin), voters).await);
        gateway.publish_and_open(&admin, election).await;
    }
    let shown = |election: &str, key: u64| proof(election.parse().unwrap(), &key_of(key));
    let enter = async |code: &str| gateway.post("/auth/link", None, json!({"code": code})).await;
    let (status, session) = enter(&shown(id, 1)).await;
    assert_eq!((status, &session["user"]["election_id"]), (200, &json!(id)), "{session}");
    let voter = session["access_token"].as_str();
    let (_, election) = gateway.get(&format!("/elections/{id}"), voter).await;
    assert_eq!(
        (&election["eligible"], &election["my_weight"], &election["reason"]),
        (&json!(true), &json!(3), &json!(null)),
        "{election}"
    );
    assert_eq!(gateway.vote(id, &key_of(1), 1, marks(&[0])).await.0, 201);
    let (_, election) = gateway.get(&format!("/elections/{id}"), voter).await;
    assert_eq!((&election["hasVoted"], &election["my_sequence"]), (&json!(true), &json!(1)));

    assert_eq!(gateway.get(&format!("/elections/{other}"), voter).await.1["eligible"], false);
    for path in [format!("/elections/{id}/voters"), "/audit".to_owned()] {
        assert_eq!(gateway.get(&path, voter).await.1["code"], "role_required", "{path}");
    }
    // Another key, another election, and somebody else's signature.
    let (right, wrong) = (shown(id, 1), shown(id, 2));
    let forged = format!("{}.{}", right.rsplit_once('.').unwrap().0, wrong.rsplit_once('.').unwrap().1);
    for code in [wrong, shown(other, 1), forged] {
        let (status, problem) = enter(&code).await;
        assert_eq!((status, &problem["code"]), (401, &json!("unknown_voter_key")), "{code}");
    }
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_mistake_is_told_apart_and_only_guesses_are_slowed_down() {
    let limits = Limits { logins_per_address: 3, ..roomy().limits };
    let gateway = Gateway::with(Config { limits, ..roomy() }, |_| {}).await;
    let admin = gateway.login("admin").await;
    let draft = gateway.draft(&admin, |_| {}).await;
    let id = gateway.open(&admin, |_| {}).await;
    let codes = codes(&gateway, &admin, &id).await;
    let enter =
        async |code: &str, election: &str| gateway.post("/auth/link", None, json!({"code": code, "election_id": election})).await;
    for _ in 0..10 {
        for (_, code) in &codes {
            assert_eq!(enter(code, &id).await.0, 200, "a whole assembly comes through one address");
        }
        let mistyped = if codes[0].1.starts_with('2') { "3" } else { "2" }.to_owned() + &codes[0].1[1..];
        assert_eq!(enter(&mistyped, &id).await.1["code"], "invalid_access_code");
    }
    assert_eq!(enter(&codes[0].1, &draft).await.1["code"], "unknown_election", "nobody votes on a draft");
    for _ in 0..3 {
        assert_eq!(enter("0000-0000-0000-0000-0000", &id).await.1["code"], "unknown_access_code");
    }
    assert_eq!(enter("0000-0000-0000-0000-0000", &id).await.1["code"], "too_many_requests");
    assert_eq!(enter(&codes[0].1, &id).await.0, 200, "a stranger in the hall locks nobody out");
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn letters_are_out_until_somebody_needs_another() {
    let server = MailServer::start();
    let mail = Post::by_smtp(&server.settings(), "https://vote.example.org".to_owned()).unwrap();
    for (post, sends_mail) in [(mail, true), (Post::default(), false)] {
        let gateway = Gateway::with_post(roomy(), post, |_| {}).await;
        let admin = gateway.login("admin").await;
        let id = gateway.open(&admin, |_| {}).await;
        let reach = async || {
            let (status, reach) = gateway.get(&format!("/elections/{id}/reach"), Some(&admin)).await;
            assert_eq!((status, &reach["own_key"]), (200, &json!(0)), "{reach}");
            [&reach["by_mail"], &reach["by_letter"], &reach["letters_out"]].map(|count| count.as_u64().unwrap())
        };
        let letters = async |out: bool| {
            let path = format!("/elections/{id}/letters");
            expect_status(200, gateway.ask(Method::PUT, &path, Some(&admin), Some(json!({"out": out}))).await);
        };
        let bob = format!("/elections/{id}/voters/bob@example.com");
        let by_mail = u64::from(sends_mail);
        assert_eq!(reach().await, if sends_mail { [2, 0, 0] } else { [0, 2, 0] });
        assert_eq!(gateway.ask(Method::PUT, &bob, Some(&admin), Some(json!({"email": ""}))).await.0, 200);
        assert_eq!(reach().await, [by_mail, 2 - by_mail, 0]);
        letters(true).await;
        assert_eq!(reach().await, [by_mail, 2 - by_mail, 2 - by_mail]);
        assert_eq!(gateway.post(&format!("{bob}/link"), Some(&admin), json!({})).await.0, 200);
        assert_eq!(reach().await, [by_mail, 2 - by_mail, 1 - by_mail], "the code in his letter is no longer good");
        letters(true).await;
        letters(false).await;
        assert_eq!(reach().await, [by_mail, 2 - by_mail, 0]);
        gateway.stop().await;
    }
}
