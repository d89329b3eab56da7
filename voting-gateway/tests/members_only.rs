//! Members-only elections: what outsiders cannot see, and members still can. `roles.rs` tries every API operation on one.

use std::sync::Arc;

use reqwest::Method;
use serde_json::{Value, json};
use voting_client::{Choice, Client, Draft, Question, ViewingLink};
use voting_cluster::store::MemoryStore;
use voting_core::ElectionId;
use voting_core::seams::{Condition, KeyClass, Store};
use voting_gateway::Role;
use voting_gateway::testing::smtp::MailServer;

use crate::organisers::someone;
use crate::support::mailing::{posting, until};
use crate::support::{Another, Gateway, asking, expect_status, key_of, live, marks};

const TITLE: &str = "Expel the treasurer";
const OPTION: &str = "Zebulon Quill";

async fn set_members_only(gateway: &Gateway, token: &str, id: &str, members_only: bool) -> (u16, Value) {
    gateway.ask(Method::PUT, &format!("/elections/{id}/visibility"), Some(token), Some(json!({"members_only": members_only}))).await
}

/// Hides a draft, and puts alice on its roll. Returns its pass.
async fn hide(gateway: &Gateway, organiser: &str, id: &str) -> String {
    let visibility = expect_status(200, set_members_only(gateway, organiser, id, true).await);
    gateway
        .ok(Method::POST, &format!("/elections/{id}/voters"), organiser, json!({"voters": [{"email": "alice@example.com"}]}))
        .await;
    visibility["pass"].as_str().unwrap().to_owned()
}

/// Announces a members-only election whose only voter is alice.
pub(crate) async fn announce_hidden(gateway: &Gateway, organiser: &str, change: impl FnOnce(&mut Value)) -> String {
    let describe = |new: &mut Value| {
        (new["title"], new["candidates"]) = (TITLE.into(), json!([OPTION, "Ada"]));
        change(new);
    };
    let id = gateway.draft(organiser, describe).await;
    hide(gateway, organiser, &id).await;
    gateway.ok(Method::POST, &format!("/elections/{id}/publish"), organiser, json!({})).await;
    id
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_request_that_creates_or_replaces_a_draft_can_hide_it() {
    let (gateway, admin) = Gateway::with_admin().await;
    let election = json!({"title": TITLE, "candidates": [OPTION, "Ada"], "secrecy": "open"});
    for (list, plain) in [("/elections", election), ("/meetings", json!({"title": TITLE}))] {
        let with = |members_only: bool| {
            let mut new = plain.clone();
            new["members_only"] = members_only.into();
            new
        };
        let id = gateway.ok(Method::POST, list, &admin, with(true)).await["id"].as_str().unwrap().to_owned();
        let visibility = format!("/elections/{id}/visibility");
        for (new, expected) in [(plain.clone(), true), (with(false), false), (plain.clone(), false), (with(true), true)] {
            expect_status(200, gateway.ask(Method::PUT, &format!("{list}/{id}"), Some(&admin), Some(new)).await);
            assert_eq!(gateway.get(&visibility, Some(&admin)).await.1["members_only"], expected, "{list}");
        }
    }
    gateway.stop().await;
}

pub(crate) fn assert_discreet(text: &str, id: &str, place: &str) {
    for secret in [TITLE, OPTION, id] {
        assert!(!text.contains(secret), "{place} reveals `{secret}`: {text}");
    }
}

pub(crate) fn without_request_id((status, mut answer): (u16, Value)) -> (u16, Value) {
    if let Some(fields) = answer.as_object_mut() {
        fields.remove("request_id");
        fields.remove("instance");
    }
    (status, answer)
}

/// Returns the status, the caching and the body of a response that need not be JSON.
async fn fetch(gateway: &Gateway, path: &str, header: Option<(&str, &str)>) -> (u16, String, String) {
    let request =
        header.into_iter().fold(gateway.http.get(gateway.url(path)), |request, (name, value)| request.header(name, value));
    let response = request.send().await.unwrap();
    let (status, caching) = (response.status().as_u16(), response.headers()["cache-control"].to_str().unwrap().to_owned());
    (status, caching, String::from_utf8_lossy(&response.bytes().await.unwrap()).into_owned())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_board_the_files_and_the_ballot_box_are_for_members() {
    let gateway = Gateway::start().await;
    let (admin, alice) = (gateway.login("admin").await, gateway.login("alice").await);
    let upload = gateway.http.post(gateway.url("/files?kind=statement")).bearer_auth(&admin);
    let upload = upload.header("content-type", "application/octet-stream").body(OPTION);
    let file: Value = upload.send().await.unwrap().json().await.unwrap();
    let options = json!([{"name": OPTION}, {"name": "Ada"}]);
    let presentations = json!([{"option": 0, "statement": file["sha256"]}]);
    let with_statement =
        asking(json!([{"title": TITLE, "method": "plurality", "options": options, "presentations": presentations}]));
    let id = announce_hidden(&gateway, &admin, with_statement).await;
    gateway.ok(Method::POST, &format!("/elections/{id}/open"), &admin, json!({})).await;
    gateway.certify(&id, &alice, &key_of(1)).await;

    let signed = |number| gateway.unsigned(&id, &key_of(number), 1, marks(&[0])).sign(&key_of(number));
    let refused = without_request_id(gateway.cast(&id, &signed(2)).await);
    assert_eq!(refused, without_request_id(gateway.cast(&"f".repeat(32), &signed(2)).await));
    let (status, receipt) = gateway.cast(&id, &signed(1)).await;
    assert_eq!(status, 201, "a member's ballot needs no session: {receipt}");
    gateway.ok(Method::POST, &format!("/elections/{id}/close"), &admin, json!({})).await;

    let hash = receipt["ballot_hash"].as_str().unwrap();
    for path in [format!("/ballots/{hash}/receipt"), format!("/board/{id}/proof/{hash}")] {
        assert_eq!(fetch(&gateway, &path, None).await.0, 200, "{path} is for whoever has the receipt");
    }
    let (_, visibility) = gateway.get(&format!("/elections/{id}/visibility"), Some(&admin)).await;
    assert_eq!(gateway.get(&format!("/elections/{id}/visibility"), Some(&alice)).await.1, json!({"members_only": true}));
    let (bearer, pass) = (format!("Bearer {alice}"), visibility["pass"].as_str().unwrap());
    let escaped = format!("%{:02x}{}", id.as_bytes()[0], &id[1..]);
    let board = ["checkpoint", "tile/0/000.p/1", "tile/entries/000.p/1"].map(|name| format!("/board/{id}/{name}"));
    let others = [format!("/elections/{id}/bundle"), format!("/elections/{id}/results"), format!("/elections/{escaped}")];
    for path in board.into_iter().chain(others).chain([format!("/files/{}", file["sha256"].as_str().unwrap())]) {
        for header in [None, Some(("x-election-pass", "0")), Some(("x-election-pass", &pass[1..]))] {
            let (status, _, body) = fetch(&gateway, &path, header).await;
            assert_eq!(status, 404, "{path}");
            assert_discreet(&body, &id, &path);
        }
        for header in [("authorization", bearer.as_str()), ("x-election-pass", pass)] {
            let (status, caching, _) = fetch(&gateway, &path, Some(header)).await;
            assert!(status == 200 && (caching == "no-store" || caching.starts_with("private")), "{path}: {status}, {caching}");
        }
    }
    for path in [format!("/board/{id}/witnessed"), format!("/board/{id}/proof/{}", "0".repeat(64))] {
        assert!(fetch(&gateway, &path, None).await.2.contains("unknown_election"), "{path}");
    }
    for path in ["/metrics", "/readyz", "/network/status", "/elections", &format!("/app/elections/{id}"), &format!("/vote/{id}")] {
        assert_discreet(&fetch(&gateway, path, None).await.2, &id, path);
    }
    assert_eq!(gateway.get("/elections", Some(&alice)).await.1[0]["title"], TITLE);
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_wrong_token_is_told_so_whether_or_not_the_election_exists() {
    let gateway = Gateway::start().await;
    let hidden = announce_hidden(&gateway, &gateway.login("admin").await, |_| {}).await;
    let unknown = "f".repeat(32);
    let outsider = gateway.login("bob").await;
    for part in ["results", "minutes.pdf", "bundle", "ceremony"] {
        let path = format!("/elections/{hidden}/{part}");
        for (token, words) in [("nonsense", "the token is wrong"), ("voting_a_b", "the program token is wrong"), ("", "is wrong")] {
            let (status, problem) = without_request_id(gateway.get(&path, Some(token)).await);
            assert_eq!((status, &problem["code"]), (401, &json!("session_ended")), "{part}");
            assert!(problem["detail"].as_str().unwrap().contains(words), "{problem}");
            let other = gateway.get(&format!("/elections/{unknown}/{part}"), Some(token)).await;
            assert_eq!(without_request_id(other), (status, problem), "{part}");
        }
        assert_eq!(gateway.get(&path, Some(&outsider)).await.0, 404, "{part}");
        assert_eq!(gateway.get(&path, None).await.0, 404, "{part}");
    }
    let (status, _, body) = fetch(&gateway, "/elections", Some(("authorization", outsider.as_str()))).await;
    assert!(status == 401 && body.contains("must read `Authorization: Bearer TOKEN`"), "{body}");
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_code_finds_a_hidden_election_and_a_wrong_one_does_not() {
    let (gateway, admin) = Gateway::with_admin().await;
    let (id, public) = (announce_hidden(&gateway, &admin, |_| {}).await, gateway.announce(&admin, |_| {}).await);
    let code_in = async |id: &str| gateway.get(&format!("/elections/{id}/links"), Some(&admin)).await.1["links"][0]["code"].clone();
    let enter = async |body| without_request_id(gateway.post("/auth/link", None, body).await);
    assert_eq!(enter(json!({"code": code_in(&id).await})).await.1["user"]["election_id"], id);

    let foreign = code_in(&public).await;
    let unknown = enter(json!({"code": foreign, "election_id": "f".repeat(32)})).await;
    assert_eq!(enter(json!({"code": foreign, "election_id": id})).await, unknown);
    let (_, session) = enter(json!({"code": foreign})).await;
    assert_eq!(gateway.get(&format!("/elections/{id}"), session["access_token"].as_str()).await.0, 404);

    // The setting is fixed now, and another gateway reads it from the store.
    assert_eq!(set_members_only(&gateway, &admin, &id, false).await.1["code"], "wrong_phase");
    assert_eq!(set_members_only(&gateway, &admin, &public, true).await.1["code"], "wrong_phase");
    assert_eq!(set_members_only(&gateway, &admin, &id, true).await.0, 200);
    let another = gateway.another(|_| {}).await;
    for (id, expected) in [(&id, 404), (&public, 200)] {
        assert_eq!(gateway.ask_at(another.address, Method::GET, &format!("/elections/{id}"), None, None).await.0, expected);
    }
    another.stop().await;
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_meeting_hides_its_votes_and_its_pass_shows_them() {
    let gateway = Gateway::start().await;
    let (admin, alice) = (gateway.login("admin").await, gateway.login("alice").await);
    let meeting = gateway.ok(Method::POST, "/meetings", &admin, json!({"title": TITLE})).await["id"].as_str().unwrap().to_owned();
    let pass = hide(&gateway, &admin, &meeting).await;
    gateway.ok(Method::POST, &format!("/meetings/{meeting}/open"), &admin, json!({})).await;
    let contests = json!([{"title": TITLE, "method": "plurality", "options": [{"name": OPTION}, {"name": "Ada"}]}]);
    gateway.ok(Method::POST, &format!("/meetings/{meeting}/votes"), &admin, json!({"contests": contests, "when": "later"})).await;
    let (_, listed) = gateway.get("/meetings", Some(&alice)).await;
    let vote = listed["meetings"][0]["votes"][0]["id"].as_str().unwrap();

    assert_eq!(gateway.get("/meetings", None).await.1["meetings"], json!([]));
    let other = announce_hidden(&gateway, &admin, |_| {}).await;
    for path in [format!("/meetings/{meeting}"), format!("/elections/{vote}"), format!("/elections/{meeting}/ceremony")] {
        assert_eq!(fetch(&gateway, &path, None).await.0, 404, "{path}");
        assert_eq!(fetch(&gateway, &path, Some(("x-election-pass", &pass))).await.0, 200, "{path}");
    }
    assert_eq!(fetch(&gateway, &format!("/elections/{other}"), Some(("x-election-pass", &pass))).await.0, 404);
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_members_get_live_updates() {
    let gateway = Gateway::start().await;
    let (admin, alice) = (gateway.login("admin").await, gateway.login("alice").await);
    let mut outsiders = Vec::new();
    for token in [None, Some(gateway.login("bob").await), Some(someone(&gateway, "oskar", Role::Organiser).await)] {
        let mut outsider = live::Client::hello(gateway.address, token.as_deref(), json!({})).await;
        outsider.follow("elections").await;
        outsiders.push(outsider);
    }
    let id = announce_hidden(&gateway, &admin, |_| {}).await;
    let mut member = live::Client::hello(gateway.address, Some(&alice), json!({})).await;
    assert_eq!(member.follow("elections").await["data"]["elections"][0]["title"], TITLE);
    let status = format!("election:{id}:status");
    assert_eq!(member.follow(&status).await["data"]["phase"], "scheduled");
    gateway.ok(Method::POST, &format!("/elections/{id}/open"), &admin, json!({})).await;
    assert_eq!(member.next_event(&status, "phase").await["data"]["phase"], "open");

    // Frames come in order, so the outsiders have had all about the hidden election when they hear of this one.
    let public = gateway.announce(&admin, |_| {}).await;
    for mut outsider in outsiders {
        assert_eq!(outsider.next().await["data"]["election_id"], public);
        assert_discreet(&outsider.follow("elections").await.to_string(), &id, "the list");
        for aspect in ["status", "turnout", "results", "board"] {
            assert_eq!(outsider.follow(&format!("election:{id}:{aspect}")).await["code"], "unknown_election");
        }
    }
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn trustees_voters_and_observers_do_their_part_with_the_client() {
    let gateway = Gateway::start().await;
    let visitor = gateway.client();
    let office = visitor.clone().with_token(gateway.login("admin").await).office();
    let draft = Draft::new(TITLE).question(Question::choose_one("Chair", [OPTION, "Ada"])).members_only();
    let election = office.create(draft.trustee("Tess", key_of(7).public()).server_as_trustee().threshold(2)).await.unwrap();
    let id: ElectionId = election.id();
    let trustee = tokio::spawn(visitor.trustee(id, key_of(7)).attend());
    election.enrol(["a@example.org", "b@example.org", "c@example.org", "d@example.org", "e@example.org"]).await.unwrap();
    election.open().await.unwrap();
    assert!(visitor.trustee(id, key_of(8)).ceremony().await.unwrap_err().has_code("unknown_election"));

    let (_, links) = gateway.get(&format!("/elections/{id}/links"), Some(&gateway.login("admin").await)).await;
    let mut voters = Vec::new();
    for (link, choice) in links["links"].as_array().unwrap().iter().zip([OPTION, "Ada"].into_iter().cycle()) {
        let voter = visitor.with_link(gateway.url(&format!("/vote/{id}#{}", link["code"].as_str().unwrap()))).await.unwrap();
        voter.cast([Choice::one(choice)]).await.unwrap();
        voters.push(voter);
    }
    election.close().await.unwrap();
    trustee.await.unwrap().unwrap();
    // The result of so few ballots waits for an organiser.
    gateway.ok(Method::POST, &format!("/elections/{id}/publish-result"), &gateway.login("admin").await, json!({})).await;

    assert!(visitor.audit(id).await.err().unwrap().has_code("unknown_election"));
    voters[0].client().audit(id).await.unwrap();
    let link = ViewingLink::parse(&election.viewing_link().await.unwrap()).unwrap();
    Client::new(&link.server).unwrap().with_pass(&link.pass).audit(link.election).await.unwrap();
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_result_mail_has_a_link_that_works_and_a_run_off_stays_hidden() {
    let server = MailServer::start();
    let (gateway, admin) = posting(&server).await;
    let needing_a_majority = |new: &mut Value| {
        new.as_object_mut().unwrap().remove("candidates");
        let options = json!([{"name": OPTION}, {"name": "Ada"}, {"name": "Alan"}]);
        new["contests"] = json!([{"title": TITLE, "method": "plurality", "majority": "simple", "options": options}]);
        new["results"] = "public".into();
    };
    let id = gateway.draft(&admin, needing_a_majority).await;
    let pass = hide(&gateway, &admin, &id).await;
    gateway.ok(Method::POST, &format!("/elections/{id}/voters"), &admin, json!({"voters": [{"email": "bob@example.com"}]})).await;
    gateway.publish_and_open(&admin, &id).await;
    for (option, name) in [(0, "alice"), (1, "bob")] {
        gateway.vote_as(&id, name, &key_of(u64::from(option)), marks(&[option])).await;
    }
    gateway.ok(Method::POST, &format!("/elections/{id}/close"), &admin, json!({})).await;

    gateway.ok(Method::POST, &format!("/elections/{id}/mailings"), &admin, json!({"kind": "result"})).await;
    let mail = until("the result mail", async || server.taken().pop()).await;
    let text = mail.data.replace("=\r\n", "").replace("=3D", "=");
    assert!(text.contains(&format!("/app/elections/{id}/result#pass={pass}")), "{text}");

    let run_off = gateway.ok(Method::POST, &format!("/elections/{id}/run-off"), &admin, json!({"contest": 0, "keep": "all"})).await;
    let run_off = format!("/elections/{}", run_off["id"].as_str().unwrap());
    gateway.ok(Method::POST, &format!("{run_off}/publish"), &admin, json!({})).await;
    assert_eq!(gateway.get(&run_off, None).await.0, 404);
    let (forgetful, _) = with_empty_store(&gateway).await;
    assert_eq!(gateway.ask_at(forgetful.address, Method::GET, &run_off, None, None).await.0, 404);
    forgetful.stop().await;
    gateway.stop().await;
}

async fn with_empty_store(gateway: &Gateway) -> (Another, Arc<dyn Store>) {
    let store: Arc<dyn Store> = Arc::new(MemoryStore::new(Arc::clone(&gateway.state.backend().clock)));
    (gateway.another(|backend| backend.store = Arc::clone(&store)).await, store)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_lost_store_makes_no_election_public() {
    let (gateway, admin) = Gateway::with_admin().await;
    let (hidden, public) = (announce_hidden(&gateway, &admin, |_| {}).await, gateway.announce(&admin, |_| {}).await);
    let reopened = gateway.draft(&admin, |_| {}).await;
    hide(&gateway, &admin, &reopened).await;
    assert_eq!(set_members_only(&gateway, &admin, &reopened, false).await.0, 200);
    gateway.ok(Method::POST, &format!("/elections/{reopened}/publish"), &admin, json!({})).await;
    assert_eq!(gateway.get(&format!("/elections/{reopened}"), None).await.0, 200, "the store overrides the record");
    assert_eq!(gateway.get("/elections", Some(&admin)).await.1.as_array().unwrap().len(), 3, "envelopes are not listed");

    let (forgetful, store) = with_empty_store(&gateway).await;
    let get = async |path: String| gateway.ask_at(forgetful.address, Method::GET, &path, None, None).await;
    assert_eq!(get(format!("/elections/{hidden}")).await.0, 404);
    assert_eq!(get(format!("/elections/{public}")).await.0, 200);
    assert_discreet(&get("/elections".to_owned()).await.1.to_string(), &hidden, "the list");

    assert_eq!(get(format!("/elections/{reopened}")).await.0, 404);
    for (key, team) in gateway.state.backend().store.list("teams", KeyClass::Account, "", None, 100).await.unwrap() {
        store.put(key, team.value, Condition::Any, None).await.unwrap();
    }
    assert_eq!(get(format!("/elections/{reopened}")).await.0, 200, "a restored store decides again");
    assert_eq!(get(format!("/elections/{hidden}")).await.0, 404);
    forgetful.stop().await;
    gateway.stop().await;
}
