//! The voter that a provider's person is.

use serde_json::{Value, json};

use super::campus::{Campus, person, plain};
use crate::support::live::Client;
use crate::support::site::access;
use crate::support::{expect_status, key_of, marks};

/// Each voter has another weight, which tells them apart.
const ROLL: &str = "Member number,E-mail,Weight
1001,,1
AB 02,erin@example.com,2
1003,family@example.com,3
1004,family@example.com,4
,dana@example.com,5
1006,,6
";

struct Election<'a> {
    campus: &'a Campus,
    admin: String,
    id: String,
}

impl<'a> Election<'a> {
    async fn open(campus: &'a Campus) -> Self {
        let admin = campus.login("admin").await;
        let id = campus.draft(&admin, |_| {}).await;
        expect_status(200, campus.post_csv(&format!("/elections/{id}/voters"), &admin, ROLL).await);
        campus.open_with_credentials(&admin, &id, &[json!({"label": "1007", "key": key_of(99).public().to_string()})]).await;
        Self { campus, admin, id }
    }

    /// Asks for a key, and returns the voter's weight. Checks that the list and the election's page agree.
    async fn certify(&self, token: &str, key: u64) -> Result<u64, String> {
        let Self { campus, id, .. } = self;
        let listed = campus.request("GET /elections", token).await.unwrap();
        let shown = campus.request(&format!("GET /elections/{id}"), token).await.unwrap();
        let certified =
            campus.call(&format!("POST /elections/{id}/key"), token, json!({"key": key_of(key).public().to_string()})).await;
        assert_eq!([&listed[0]["eligible"], &shown["eligible"]], [certified != Err("not_on_roll".into()); 2]);
        certified.map(|key| key["weight"].as_u64().unwrap())
    }

    async fn vote(&self, token: &str, key: u64) {
        self.certify(token, key).await.unwrap();
        let (status, cast) = self.campus.vote(&self.id, &key_of(key), 1, marks(&[0])).await;
        assert!(status < 300, "{cast}");
    }

    async fn enter_by_link(&self, label: &str) -> String {
        let links = self.campus.request(&format!("GET /elections/{}/links", self.id), &self.admin).await.unwrap();
        let link = links["links"].as_array().unwrap().iter().find(|link| link["label"] == label).unwrap();
        access(&self.campus.call("POST /auth/link", "", json!({"code": link["code"]})).await.unwrap())
    }
}

fn member(name: &str, number: impl Into<Value>) -> Value {
    json!({"sub": name, "number": number.into()})
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_voter_is_found_by_member_number_or_verified_address() {
    let campus = Campus::start().await;
    let election = Election::open(&campus).await;
    let cases = [
        (member("max", 1001), Some(1)),
        (member("spaced", " AB\u{a0} 02"), Some(2)),
        (plain("erin"), Some(2)),
        (plain("family"), None),
        (person("family", json!({"number": "1004"})), Some(4)),
        (plain("dana"), Some(5)),
        (person("dana", json!({"sub": "unverified", "email_verified": false, "number": 9})), None),
        (person("mallory", json!({"number": "dana@example.com"})), None),
        (member("like a credential", 1007), None),
        (plain("nina"), None),
    ];
    for (key, (claims, weight)) in (1..).zip(cases) {
        let token = campus.enter(claims.clone()).await;
        assert_eq!(election.certify(&token, key).await, weight.ok_or("not_on_roll".to_owned()), "{claims}");
    }
    let correction = format!("PUT /elections/{}/voters/1006", election.id);
    campus.call(&correction, &election.admin, json!({"email": "nina@example.com"})).await.unwrap();
    let nina = campus.enter(plain("nina")).await;
    assert_eq!(election.certify(&nina, 20).await.unwrap_err(), "not_on_roll", "a request does not read the roll");
    campus.pass(5);
    assert_eq!(election.certify(&nina, 20).await, Ok(6));
    campus.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn neither_a_link_nor_a_changed_claim_gives_a_second_vote() {
    let campus = Campus::start().await;
    let election = Election::open(&campus).await;
    election.vote(&campus.enter(member("max", 1001)).await, 1).await;
    assert_eq!(election.certify(&election.enter_by_link("1001").await, 2).await.unwrap_err(), "already_voted");
    assert_eq!(election.certify(&campus.enter(member("max", 1006)).await, 2).await.unwrap_err(), "not_on_roll");

    // Dana is on the roll twice, and has used one of her links.
    election.vote(&election.enter_by_link("dana@example.com").await, 3).await;
    let dana = campus.enter(person("dana", json!({"number": 1006}))).await;
    assert_eq!(election.certify(&dana, 4).await.unwrap_err(), "already_voted");
    assert_eq!(campus.counts(&election.id).0, 2);
    campus.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_former_address_and_a_lapsed_number_find_nobody() {
    let campus = Campus::start().await;
    let election = Election::open(&campus).await;
    campus.enter(plain("dana")).await;
    let moved = campus.enter(person("dana", json!({"email": "dee@example.com"}))).await;
    assert_eq!(election.certify(&moved, 1).await.unwrap_err(), "not_on_roll");

    campus.enter(person("alice", json!({"number": 1001}))).await;
    assert_eq!(election.certify(&campus.login("alice").await, 2).await, Ok(1));
    campus.pass(24 * 3_600);
    assert_eq!(election.certify(&campus.login("alice").await, 3).await.unwrap_err(), "not_on_roll");
    campus.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn results_and_live_updates_know_the_same_voter() {
    let campus = Campus::start().await;
    let max = campus.enter(member("max", 1001)).await;
    let connect = async || {
        let mut client = Client::hello(campus.address, Some(&max), json!({})).await;
        client.follow("me").await;
        client
    };
    let mut early = connect().await;
    let election = Election::open(&campus).await;
    let results = format!("GET /elections/{}/results", election.id);
    assert_eq!(campus.request(&results, &max).await.unwrap_err(), "results_hidden");
    election.vote(&max, 1).await;
    campus.request(&results, &max).await.unwrap();
    // The socket is older than the election, so the ballot comes as an event or in a new snapshot.
    while !early.next_of("me").await.to_string().contains("ballot_hash") {}
    assert_eq!(early.follow(&format!("election:{}:results", election.id)).await["t"], "snapshot");
    drop(early);

    let second = Election::open(&campus).await;
    let mut late = connect().await;
    second.vote(&max, 2).await;
    late.next_event("me", "voted").await;
    drop(late);
    campus.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_dishonest_provider_votes_under_any_member_number_but_not_under_an_address_with_a_factor() {
    let campus = Campus::start().await;
    let election = Election::open(&campus).await;
    for owner in [plain("dana"), member("max", 1001)] {
        campus.add_passkey(&campus.enter(owner).await, 1).await;
    }
    campus.enter(plain("mallory")).await;
    let as_dana = campus.enter(person("dana", json!({"sub": "mallory"}))).await;
    assert_eq!(election.certify(&as_dana, 1).await.unwrap_err(), "not_on_roll");
    election.vote(&campus.enter(member("mallory", 1001)).await, 1).await;
    campus.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_corrected_address_moves_the_ballot_to_its_owner() {
    let campus = Campus::start().await;
    let election = Election::open(&campus).await;
    let correction = format!("PUT /elections/{}/voters/dana@example.com", election.id);
    campus.call(&correction, &election.admin, json!({"email": "diana@example.com"})).await.unwrap();
    assert_eq!(election.certify(&campus.enter(plain("dana")).await, 1).await.unwrap_err(), "not_on_roll");
    assert_eq!(election.certify(&campus.enter(plain("diana")).await, 2).await, Ok(5));
    campus.stop().await;
}
