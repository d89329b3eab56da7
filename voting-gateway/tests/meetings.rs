//! Meetings and their votes, from the draft to the record. `attendance.rs` tests who may vote in them.

pub(crate) mod hall;

use std::sync::Arc;
use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, json};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;
use voting_cluster::EmbeddedConfig;
use voting_cluster::clock::SystemClock;
use voting_cluster::store::RedbStore;
use voting_core::ballot::Selection;
use voting_core::codec::Canonical as _;
use voting_core::crypto::HashRng;
use voting_core::election::Phase;
use voting_core::entry::{Entry, TrusteeAct};
use voting_core::ranking::Ranking;
use voting_core::verify::{Options, verify};
use voting_gateway::backup::{self, Rebuild, Source};
use voting_gateway::testing::smtp::MailServer;
use voting_gateway::{Backend, Config, GatewayState, Limits, Role};

use self::hall::{Hall, MEMBERS, id_of, ok};
use crate::minutes::{assert_has, pdf_text};
use crate::organisers::someone;
use crate::support::mailing::{posting, until};
use crate::support::{Gateway, key_of, marks, roomy};

const TRUSTEE: u64 = 900;

#[track_caller]
fn code((status, body): (u16, Value)) -> String {
    assert!((400..500).contains(&status), "{status}: {body}");
    body["code"].as_str().unwrap().to_owned()
}

fn motion(title: &str) -> Value {
    let majority = json!({"numerator": 1, "denominator": 2, "comparison": "more-than", "base": "present"});
    json!([{"title": title, "motion": true, "required_majority": majority}])
}

/// A motion on which this member may not vote.
fn discharge(name: &str) -> Value {
    limited("Discharge", json!({"except": [format!("{name}@example.com")]}))
}

fn limited(title: &str, audience: Value) -> Value {
    let mut contests = motion(title);
    contests[0]["audience"] = audience;
    contests
}

/// Sets up a meeting that Olga, an organiser, chairs.
async fn draft(gateway: Gateway, new: Value) -> Hall {
    let chair = someone(&gateway, "olga", Role::Organiser).await;
    Hall::draft(gateway, chair, &MEMBERS, new).await
}

impl Hall {
    async fn put(&self, route: &str, body: Value) -> (u16, Value) {
        self.gateway.ask(Method::PUT, &format!("/meetings/{}{route}", self.id), Some(&self.chair), Some(body)).await
    }

    /// Returns the names of the meeting's audiences on the ledger.
    fn audiences(&self) -> Vec<String> {
        self.gateway.election(&self.id).terms().audiences().to_vec()
    }

    async fn office(&self, id: &str, route: &str, body: Value) -> (u16, Value) {
        self.gateway.post(&format!("/elections/{id}/{route}"), Some(&self.chair), body).await
    }

    async fn public(&self, path: &str) -> (u16, Value) {
        self.gateway.get(path, None).await
    }

    async fn shown(&self, query: &str) -> Value {
        ok(self.public(&format!("/meetings/{}{query}", self.id)).await)
    }

    async fn open_with_everybody(&self) {
        self.step("open").await;
        self.certify_all().await;
        for name in MEMBERS {
            self.check_in(name).await;
        }
    }

    /// Closes a vote, and returns the votes of each option and whether the first has won. So few vote in secret here that the
    /// chair has to publish the figures.
    async fn close(&self, vote: &str) -> (Vec<u64>, bool) {
        let closed = self.step(&format!("votes/{vote}/close")).await;
        assert_eq!(closed["phase"], if closed["secret"] == true { "tallied" } else { "published" });
        self.step(&format!("votes/{vote}/publish")).await;
        let result = ok(self.public(&format!("/elections/{vote}/results")).await);
        let options = result["contests"][0]["options"].as_array().unwrap();
        (options.iter().map(|option| option["votes"].as_u64().unwrap()).collect(), options[0]["elected"] == true)
    }

    /// The trustee does all that is due.
    async fn visit(&self, id: &str) {
        let (key, chain) = (key_of(TRUSTEE), self.gateway.network.replica().state().chain());
        while !self.gateway.election(id).duties().is_empty() {
            for step in self.gateway.election(id).steps_of(&key, &mut HashRng::new(b"trustee"), &mut |_, _| {}).unwrap() {
                let entry = Entry::trustee(TrusteeAct { chain, election: id.parse().unwrap(), step, trustee: key.public() }, &key);
                let entry = data_encoding::BASE64.encode(&entry.to_canonical());
                ok(self.gateway.post(&format!("/elections/{id}/trustees"), None, json!({"entry": entry})).await);
            }
        }
    }

    async fn assert_verifies(&self, id: &str) {
        let report = verify(self.bundle(id).await.bytes().await.unwrap().as_ref(), &Options::default());
        assert!(report.failure.is_none(), "{:?}", report.failure);
    }

    async fn bundle(&self, id: &str) -> reqwest::Response {
        self.gateway.send(Method::GET, &format!("/elections/{id}/bundle"), None, None).await
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_meeting_runs_from_its_agenda_to_a_record_that_verifies() {
    let hall = draft(Gateway::start().await, json!({"quorum": {"members": 2}})).await;
    let accounts = hall.ask(json!({"contests": motion("Accounts"), "secret": false, "when": "later"})).await;
    let candidates = json!([{"name": "Ada"}, {"name": "Grace"}, {"name": "Alan"}]);
    let contests = json!([{"title": "Treasurer", "method": "plurality", "majority": "simple", "options": candidates}]);
    let treasurer = hall.ask(json!({"contests": contests, "when": "later"})).await;
    let unused = hall.ask(json!({"contests": motion("Any other business"), "when": "later"})).await;
    assert_eq!(code(hall.public(&format!("/meetings/{}", hall.id)).await), "unknown_election");
    assert_eq!(code(hall.public(&format!("/elections/{unused}")).await), "unknown_election");

    // Carol cannot come, and votes ahead.
    assert_eq!(
        (&hall.step("announce").await["phase"], &hall.step("announce").await["phase"]),
        (&json!("scheduled"), &json!("scheduled"))
    );
    assert_eq!(ok(hall.public(&format!("/elections/{unused}")).await)["meeting"], hall.id);
    assert_eq!(ok(hall.public("/elections").await), json!([]));
    assert_eq!(ok(hall.public("/meetings").await)["meetings"][0]["votes"][1]["secret"], true);
    hall.certify_all().await;
    assert_eq!(hall.post(&format!("votes/{accounts}/open"), json!({"ahead": true})).await["ahead"], true);
    hall.cast(&accounts, 2, 0).await;
    assert_eq!(code(hall.public(&format!("/elections/{accounts}/results")).await), "results_hidden");
    assert_eq!(hall.bundle(&hall.id).await.status(), 403, "it would show Carol's vote");

    hall.step("open").await;
    hall.check_in("alice").await;
    let (status, refused) = hall.try_post(&format!("votes/{accounts}/open"), json!({})).await;
    assert!(status == 409 && refused["detail"].as_str().unwrap().contains("it needs 2 members"), "{refused}");
    hall.check_in("bob").await;
    let called = hall.step(&format!("votes/{accounts}/open")).await;
    assert_eq!(
        (&called["prepared"], &called["present"]["voters"], &called["entitled"]["voters"]),
        (&json!(true), &json!(2), &json!(3))
    );
    assert_eq!(code(hall.try_post(&format!("votes/{treasurer}/open"), json!({})).await), "vote_in_progress");
    assert_eq!(code(hall.try_post("close", json!({})).await), "vote_in_progress");
    hall.cast(&accounts, 0, 0).await;
    hall.cast(&accounts, 1, 1).await;
    let names = format!("/meetings/{}/votes/{accounts}/names", hall.id);
    assert_eq!(code(hall.gateway.get(&names, Some(&hall.chair)).await), "wrong_phase");
    let (minutes, named) = (format!("/elections/{}/minutes.pdf", hall.id), format!("/meetings/{}/named-minutes.pdf", hall.id));
    let so_far = pdf_text(&hall.gateway, &named, Some(&hall.chair)).await;
    assert!(so_far.contains("This vote has no result yet.") && !so_far.contains("Against") && !so_far.contains("bob"), "{so_far}");
    assert_eq!(hall.close(&accounts).await, (vec![2, 1], true));
    let bob = json!({"label": "bob@example.com", "name": "bob", "by_proxy": false, "choices": ["Against"]});
    assert_eq!(ok(hall.gateway.get(&names, Some(&hall.chair)).await)["members"][1], bob);

    // Nobody has a majority, and two chairs call the run-off at once.
    assert_eq!(hall.step(&format!("votes/{treasurer}/open")).await["prepared"], true);
    hall.cast(&treasurer, 0, 0).await;
    hall.cast(&treasurer, 1, 1).await;
    assert_eq!(hall.close(&treasurer).await, (vec![1, 1, 0], false));
    let (repeat, top_two) = (format!("votes/{treasurer}/repeat"), json!({"keep": "top-two"}));
    let (one, other) = tokio::join!(hall.try_post(&repeat, top_two.clone()), hall.try_post(&repeat, top_two));
    let (run_off, same) = (ok(one), ok(other));
    assert_eq!(
        (&run_off["id"], &run_off["title"], &run_off["follows"]),
        (&same["id"], &json!("Treasurer (round 2)"), &json!(treasurer))
    );
    let run_off = id_of(&run_off);
    hall.cast(&run_off, 0, 0).await;
    hall.cast(&run_off, 1, 0).await;
    assert_eq!(hall.close(&run_off).await, (vec![2, 0], true));
    let public = pdf_text(&hall.gateway, &minutes, None).await;
    assert_has(
        &public,
        &["are incomplete", "1. Accounts Vote by name", "Present: 2", "did not attend: 1", "The motion is carried."],
    );
    assert_has(
        &public,
        &[
            "Nobody was elected in this round, so it went to a run-off.",
            "3. Treasurer (round 2) Secret vote · Follows vote 2",
            "Elected: Ada",
        ],
    );
    assert!(!public.contains("bob"), "{public}");
    assert_has(&pdf_text(&hall.gateway, &named, Some(&hall.chair)).await, &["bob bob@example.com Against"]);

    // Nobody votes on a motion from the floor, so it is asked again. One vote is not a majority of the two who are present.
    let floor = hall.ask(json!({"contests": motion("Adjourn")})).await;
    let empty = hall.step(&format!("votes/{floor}/close")).await;
    assert_eq!((&empty["phase"], &empty["prepared"]), (&json!("cancelled"), &json!(false)));
    let again = id_of(&hall.post(&format!("votes/{floor}/repeat"), json!({"keep": "all"})).await);
    hall.cast(&again, 0, 0).await;
    assert_eq!(hall.close(&again).await, (vec![1, 0], false));

    let (closed, repeated) = (hall.step("close").await, hall.step("close").await);
    assert_eq!(
        (&closed["phase"], &closed["current"], &repeated["phase"]),
        (&json!("published"), &json!(again), &json!("published"))
    );
    assert_eq!(hall.gateway.election(&unused).phase(), Phase::Cancelled);
    assert_eq!(hall.try_post("open", json!({})).await.1["detail"], "the meeting is over");
    assert!(hall.bundle(&run_off).await.headers()["content-disposition"].to_str().unwrap().contains(&hall.id));
    hall.assert_verifies(&run_off).await;
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vote_that_waits_for_trustees_is_published_after_them_and_then_its_meeting() {
    let trustees = json!({"min_ballots": 2, "trustees": [{"name": "Tess", "key": key_of(TRUSTEE).public()}]});
    let hall = draft(Gateway::start().await, json!({"trustees": trustees})).await;
    let (path, tess) = (format!("/elections/{}/trustees/mail", hall.id), json!({"name": "Tess", "email": "tess@example.org"}));
    ok(hall.gateway.ask(Method::PUT, &path, Some(&hall.chair), Some(json!({"trustees": [tess]}))).await);
    assert_eq!(hall.step("announce").await["phase"], "ready");
    hall.visit(&hall.id).await;
    hall.open_with_everybody().await;
    let mut votes = Vec::new();
    for (ballots, obstacle) in [(1, "ballots"), (3, "trustees")] {
        let vote = hall.ask(json!({"contests": motion("Expel")})).await;
        for member in 0..ballots {
            hall.cast(&vote, member, 0).await;
        }
        assert_eq!(hall.step(&format!("votes/{vote}/close")).await["waiting_for"], obstacle);
        votes.push(vote);
    }
    let closed = hall.step("close").await;
    assert_eq!((&closed["phase"], &closed["votes"][0]["phase"]), (&json!("closed"), &json!("cancelled")));
    let mail = ok(hall.gateway.get(&format!("/elections/{}/trustees/mail", votes[1]), Some(&hall.chair)).await);
    assert_eq!(mail["trustees"][0]["email"], "tess@example.org", "the address is the meeting's");
    hall.visit(&votes[1]).await;
    let over = until("the meeting ends", async || Some(hall.shown("").await).filter(|now| now["phase"] == "published")).await;
    assert_eq!(over["votes"][1]["phase"], "published");
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_hall_behind_one_address_waits_for_the_question_but_not_for_each_arrival() {
    let limits = Limits { connections_per_address: 8, ..roomy().limits };
    let hall = draft(Gateway::with(Config { limits, ..roomy() }, |_| {}).await, json!({"secrecy": "open"})).await;
    let height = hall.step("open").await["height"].clone();
    // The chair's page comes first, and its connection stays open.
    hall.shown("").await;
    let mut phones = Vec::new();
    for _ in 0..40 {
        let mut phone = TcpStream::connect(hall.gateway.address).await.unwrap();
        let request = format!("GET /meetings/{}?after={height} HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n", hall.id);
        phone.write_all(request.as_bytes()).await.unwrap();
        phones.push(phone);
    }
    let turnout = format!("?after={height}&turnout=true");
    let (projector, ()) = tokio::join!(hall.shown(&turnout), hall.check_in("alice"));
    assert_eq!(projector["present"]["voters"], 1);
    let vote = hall.ask(json!({"contests": motion("Adjourn")})).await;
    for mut phone in phones {
        let mut response = String::new();
        phone.read_to_string(&mut response).await.unwrap();
        assert!(response.contains(&format!(r#""current":"{vote}""#)), "{response}");
    }
    // A phone that slept through it catches up at once.
    assert_eq!(hall.shown(&format!("?after={height}")).await["current"], vote);
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vote_has_the_team_of_its_meeting_and_refuses_what_belongs_to_that() {
    let hall = draft(Gateway::start().await, json!({"secrecy": "open"})).await;
    hall.step("open").await;
    assert_eq!(code(hall.try_post("votes", json!({"contests": motion("Early")})).await), "empty_roll");
    hall.check_in("alice").await;
    for (vote, field) in [
        (json!({"contests": []}), "contests"),
        (json!({"contests": motion("Secret"), "secret": true}), "secret"),
        (json!({"contests": discharge("bob")}), "contests[0].audience"),
    ] {
        assert_eq!(hall.try_post("votes", vote).await.1["field"], field);
    }

    let ask = async || {
        let request = hall.gateway.http.post(hall.gateway.url(&format!("/meetings/{}/votes", hall.id))).bearer_auth(&hall.chair);
        let response = request.header("idempotency-key", "one").json(&json!({"contests": motion("Adjourn")})).send().await.unwrap();
        id_of(&response.json().await.unwrap())
    };
    let vote = ask().await;
    assert_eq!(ask().await, vote);
    for (id, route, body) in [
        (&vote, "voters", json!({"voters": [{"email": "dan@example.com"}]})),
        (&vote, "mailings", json!({"kind": "invitation"})),
        (&vote, "publish", json!({})),
        (&vote, "run-off", json!({"contest": 0, "keep": "all"})),
        (&hall.id, "publish-result", json!({})),
        (&hall.id, "prolong", json!({"end_date": "2099-01-01T00:00:00Z"})),
    ] {
        assert_eq!(code(hall.office(id, route, body).await), "not_in_a_meeting", "{route}");
    }

    let (hugo, path) = (someone(&hall.gateway, "hugo", Role::Organiser).await, format!("/elections/{vote}/run-off"));
    assert_eq!(code(hall.gateway.get(&path, Some(&hugo)).await), "unknown_election");
    let helpers = Some(json!({"helpers": ["hugo@example.com"]}));
    ok(hall.gateway.ask(Method::PUT, &format!("/elections/{}/helpers", hall.id), Some(&hall.chair), helpers).await);
    ok(hall.gateway.get(&path, Some(&hugo)).await);

    code(hall.office(&hall.id, "cancel", json!({"reason": "x".repeat(100_000)})).await);
    assert_eq!(hall.gateway.election(&vote).phase(), Phase::Open, "a refused request cancels nothing");
    ok(hall.office(&hall.id, "cancel", json!({"reason": "Fire alarm"})).await);
    assert_eq!(hall.gateway.election(&vote).phase(), Phase::Cancelled);
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_draft_can_be_replaced_and_deleted_with_its_agenda() {
    let hall = draft(Gateway::start().await, json!({})).await;
    let (vote, path) = (hall.ask(json!({"contests": motion("Accounts"), "when": "later"})).await, format!("/meetings/{}", hall.id));
    let new = json!({"title": "Spring meeting", "proxies": {"most_held": 2}});
    let replaced = ok(hall.gateway.ask(Method::PUT, &path, Some(&hall.chair), Some(new)).await);
    assert_eq!((&replaced["proxies"]["most_held"], &replaced["roll"]["voters"]), (&json!(2), &json!(3)));
    assert_eq!(replaced["votes"][0]["id"], vote);
    ok(hall.gateway.ask(Method::DELETE, &format!("/elections/{}", hall.id), Some(&hall.chair), None).await);
    assert_eq!(ok(hall.gateway.get("/meetings", Some(&hall.chair)).await), json!({"meetings": []}));
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_meeting_has_the_audiences_that_it_declares_or_that_its_agenda_needs() {
    const DERIVED: &str = "All voters, with exceptions";
    let guests = json!({"name": "Guests", "except": ["alice@example.com"]});
    let hall = draft(Gateway::start().await, json!({"audiences": [guests]})).await;
    let later = |contests: Value| json!({"contests": contests, "when": "later"});
    assert_eq!(code(hall.try_post("votes", later(discharge("nobody"))).await), "exception_not_on_roll");
    let (vote, dropped) = (hall.ask(later(discharge("bob"))).await, hall.ask(later(discharge("carol"))).await);
    assert_eq!(hall.audiences(), ["Guests", DERIVED, &format!("{DERIVED} (2)")]);
    ok(hall.put("", json!({"title": "Spring meeting"})).await);
    assert_eq!(hall.audiences().len(), 3, "a draft that is replaced keeps them");

    let listed = ok(hall.put("/audiences", json!({"audiences": []})).await);
    assert_eq!((&listed["audiences"][0]["except"], &listed["audiences"][0]["voters"]), (&json!(["bob@example.com"]), &json!(2)));
    assert_eq!(hall.gateway.election(&vote).terms().question(0).audience, Some(0), "the agenda follows the meeting");
    ok(hall.put(&format!("/votes/{vote}"), json!({"contests": discharge("alice")})).await);
    let of_vote = ok(hall.gateway.get(&format!("/elections/{vote}/audiences"), Some(&hall.chair)).await);
    assert_eq!((&of_vote["contests"][0]["except"], &of_vote["contests"][0]["voters"]), (&json!(["alice@example.com"]), &json!(2)));
    hall.post(&format!("votes/{dropped}/cancel"), json!({"reason": "Withdrawn"})).await;

    hall.open_with_everybody().await;
    assert_eq!(hall.audiences(), [DERIVED]);
    assert_eq!(code(hall.put("/audiences", json!({"audiences": [guests]})).await), "wrong_phase");
    for contests in [discharge("bob"), limited("Boat", json!({"name": "Guests"}))] {
        let (_, refused) = hall.try_post("votes", json!({"contests": contests})).await;
        assert!(refused["detail"].as_str().unwrap().contains(&format!("has only `{DERIVED}`")), "{refused}");
    }
    let called = hall.step(&format!("votes/{vote}/open")).await;
    assert_eq!(
        (&called["prepared"], &called["audience"], &called["entitled"]["voters"]),
        (&json!(true), &json!(DERIVED), &json!(2))
    );
    let alice = ok(hall.public(&format!("/elections/{vote}/entitlement?key={}", key_of(0).public())).await);
    assert_eq!(alice["contests"], json!([false]));
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_member_who_is_left_out_is_no_part_of_the_majority_nor_of_the_run_off() {
    let audiences =
        ["alice", "carol"].map(|name| json!({"name": format!("Not {name}"), "except": [format!("{name}@example.com")]}));
    let hall = draft(Gateway::start().await, json!({"audiences": audiences})).await;
    hall.open_with_everybody().await;
    let (candidates, audience) = (json!([{"name": "Ada"}, {"name": "Grace"}, {"name": "Alan"}]), json!({"name": "Not carol"}));
    let contest =
        json!({"title": "Auditor", "method": "plurality", "majority": "simple", "options": candidates, "audience": audience});
    let vote = hall.ask(json!({"contests": [contest], "secret": false})).await;
    assert_eq!(ok(hall.public(&format!("/elections/{vote}")).await)["meeting_audiences"], json!(["Not alice", "Not carol"]));
    let carol = hall.gateway.ballot(&vote, &key_of(2), 1, marks(&[0])).await;
    assert_eq!(code(hall.gateway.cast(&vote, &carol).await), "not_entitled");
    hall.cast(&vote, 0, 0).await;
    hall.cast(&vote, 1, 1).await;
    assert_eq!(hall.close(&vote).await, (vec![1, 1, 0], false));
    let run_off = hall.post(&format!("votes/{vote}/repeat"), json!({"keep": "top-two"})).await;
    assert_eq!((&run_off["audience"], &run_off["entitled"]["voters"]), (&audience["name"], &json!(2)));
    hall.post(&format!("votes/{}/cancel", id_of(&run_off)), json!({"reason": "Postponed"})).await;

    // Two of the three who are present would be less than three quarters.
    let mut contests = limited("Discharge", audience);
    (contests[0]["required_majority"]["numerator"], contests[0]["required_majority"]["denominator"]) = (3.into(), 4.into());
    let secret = hall.ask(json!({"contests": contests})).await;
    hall.cast(&secret, 0, 0).await;
    hall.cast(&secret, 1, 0).await;
    assert_eq!(hall.close(&secret).await, (vec![2, 0], true));
    hall.step("close").await;
    hall.assert_verifies(&hall.id).await;
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vote_can_be_replaced_in_its_place_until_it_opens() {
    let hall = draft(Gateway::start().await, json!({})).await;
    let vote = hall.ask(json!({"contests": motion("Acounts"), "when": "later"})).await;
    hall.ask(json!({"contests": motion("Adjourn"), "when": "later"})).await;
    hall.step("announce").await;
    let (route, accounts) = (format!("/votes/{vote}"), json!({"contests": motion("Accounts")}));
    assert_eq!(hall.put(&route, json!({"contests": motion("Accounts"), "when": "now"})).await.1["field"], "when");
    assert_eq!(ok(hall.put(&route, accounts.clone()).await)["prepared"], true);
    assert_eq!(hall.shown("").await["votes"][0]["title"], "Accounts");
    hall.open_with_everybody().await;
    let by_name = ok(hall.put(&route, json!({"contests": motion("Accounts"), "secret": false})).await);
    assert_eq!((&by_name["secret"], &by_name["prepared"]), (&json!(false), &json!(true)));
    assert_eq!(ok(hall.put(&route, json!({"contests": motion("Budget")})).await)["prepared"], false);
    hall.step(&format!("votes/{vote}/open")).await;
    assert_eq!(code(hall.put(&route, accounts).await), "wrong_phase");
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_invitation_names_the_meeting_and_its_start() {
    let server = MailServer::start();
    let hall = draft(posting(&server).await.0, json!({"starts_at": "2099-05-04T17:00:00Z"})).await;
    hall.step("announce").await;
    ok(hall.office(&hall.id, "mailings", json!({"kind": "invitation"})).await);
    let invitation = async || server.taken().into_iter().find(|mail| mail.to.contains("carol"));
    let mail = until("an invitation", invitation).await;
    let message = mail_parser::MessageParser::default().parse(mail.data.as_bytes()).unwrap();
    assert_eq!(message.subject(), Some("Annual meeting: your link for the meeting"));
    assert!(message.body_text(0).unwrap().contains("The meeting begins on Monday, 4 May 2099"), "{}", mail.data);
    let entry = message.attachments().next().and_then(|part| part.text()).unwrap_or_default();
    assert!(entry.contains("DTSTART:20990504T170000Z") && mail.data.contains("text/calendar"), "{}", mail.data);
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_demonstration_has_one_meeting_in_session() {
    let gateway = Gateway::without_accounts(EmbeddedConfig::default(), |backend| GatewayState::new(backend, roomy())).await;
    for _ in 0..2 {
        voting_gateway::demo::seed(&gateway.state).await.unwrap();
    }
    let meetings = ok(gateway.get("/meetings", None).await)["meetings"].as_array().unwrap().clone();
    let [meeting] = meetings.as_slice() else { panic!("{meetings:?}") };
    assert_eq!((&meeting["phase"], &meeting["votes"][1]["prepared"]), (&json!("open"), &json!(true)));
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_secret_ranking_is_counted_after_a_restore_in_the_middle_of_it() {
    let (folder, mut source) = (tempfile::tempdir().unwrap(), None);
    let [lost, restored, file] = ["lost", "restored", "server.backup"].map(|name| folder.path().join(name));
    let on = |data: &std::path::Path| EmbeddedConfig { data: Some(data.to_owned()), ..EmbeddedConfig::default() };
    let state = |mut backend: Backend| {
        source = Some(Source::attach(&mut backend));
        GatewayState::new(backend, roomy())
    };
    let hall = draft(Gateway::on_network(on(&lost), state).await, json!({})).await;
    hall.open_with_everybody().await;
    hall.ask(json!({"contests": motion("Adjourn"), "when": "later"})).await;
    let contest = json!({"title": "Chair", "method": "instant-runoff", "options": [{"name": "Ada"}, {"name": "Grace"}]});
    let vote = hall.ask(json!({"contests": [contest]})).await;
    let ada_first = || vec![Selection::Ranking(Ranking::strict([0, 1]))];
    hall.cast_selections(&vote, 0, ada_first()).await;
    source.take().unwrap().moment().await.unwrap().write(&file, false).await.unwrap();
    let Hall { gateway, id, .. } = hall;
    gateway.stop().await;

    std::fs::create_dir(&restored).unwrap();
    std::fs::copy(lost.join("identity.json"), restored.join("identity.json")).unwrap();
    let rebuild = Rebuild::prepare(&file, &restored).await.unwrap().unwrap();
    let store = RedbStore::open(restored.join("store.redb"), Arc::new(SystemClock::new())).unwrap();
    rebuild.finish(&store, backup::Options::default(), None).await.unwrap();
    drop(store);
    let gateway = Gateway::without_accounts(on(&restored), |backend| GatewayState::new(backend, roomy())).await;
    let hall = Hall { chair: someone(&gateway, "olga", Role::Organiser).await, gateway, id, members: &MEMBERS };
    assert_eq!(hall.gateway.election(&vote).restores().len(), 1);
    hall.cast_selections(&vote, 1, ada_first()).await;
    assert_eq!(hall.close(&vote).await, (vec![2, 0], true));
    assert_eq!(hall.step("close").await["phase"], "published");
    hall.assert_verifies(&hall.id).await;
    hall.gateway.stop().await;
}

#[cfg(target_os = "linux")]
#[tokio::test]
async fn a_hall_can_connect_while_the_server_is_busy() {
    let gateway = Gateway::start().await;
    assert_eq!(gateway.get("/elections", None).await.0, 200);
    // The server shares this test's only thread, so it accepts nobody meanwhile.
    let connect = |_| std::net::TcpStream::connect_timeout(&gateway.address, Duration::from_secs(10));
    assert!((0..300).map(connect).all(|phone| phone.is_ok()));
    gateway.stop().await;
}
