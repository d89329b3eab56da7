//! A practice runs an election or a meeting to its result, and neither touches nor shows anything real.

use std::sync::Arc;

use reqwest::Method;
use serde_json::{Value, json};
use voting_api::live::Channel;
use voting_api::{MailKind, NewPractice, PracticeDifference, VoteTime};
use voting_client::minutes::MinutesOptions;
use voting_client::office::{Election, Member, Practice, VoteDraft};
use voting_client::{Audience, Choice, Client, Draft, Question};
use voting_core::election::{Attachment, CountMethodId, Phase};
use voting_core::seams::KeyClass;
use voting_core::testing::key;
use voting_gateway::Server;
use voting_gateway::mail::Post;

use crate::files::{pdf, store_file};
use crate::support::mailing::until;
use crate::support::{Gateway, roomy};

/// It is in the name or the address of every real person.
const REAL: &str = "genuine";
const PREFIX: &str = "/voting";

fn of_size(voters: u32) -> NewPractice {
    let mut new = NewPractice::default();
    new.voters = Some(voters);
    new
}

/// A gateway below a path, whose mails would show in its outbox.
struct Club {
    gateway: Gateway,
    admin: String,
    client: Client,
}

impl Club {
    async fn start() -> Self {
        let url = format!("https://example.org{PREFIX}");
        let gateway = Gateway::with_post_on(
            roomy(),
            |_| {},
            |backend| Post::to_outbox(url, Arc::clone(&backend.store), Arc::clone(&backend.clock)),
        )
        .await;
        let admin = gateway.login("admin").await;
        let client = Client::new(gateway.url(PREFIX)).unwrap().with_token(admin.clone());
        Self { gateway, admin, client }
    }

    /// A hidden draft that has trustees, dates in the future, weights, a group, a ranking and a document.
    async fn board(&self, paper: &Attachment) -> Election {
        let profile = json!({"name": "Rowing Club", "colour": "#1f4e5f", "contact": "Jo Genuine", "email": "jo@genuine.example"});
        assert_eq!(self.gateway.ask(Method::PUT, "/organisation", Some(&self.admin), Some(profile)).await.0, 200);
        let seniors = Audience::everyone().except(["member0@genuine.example"]).named("Seniors");
        let draft = Draft::new("Board")
            .question(Question::motion("Buy a boat").attachment(paper))
            .question(Question::new("Chair", CountMethodId::InstantRunoff, ["Ada", "Bob", "Cyd"]).by_head())
            .question(Question::choose_one("Speaker", ["Dan", "Eve"]).audience(seniors))
            .fixed_times("2090-01-01T00:00:00Z".parse().unwrap(), "2090-02-01T00:00:00Z".parse().unwrap())
            .trustee("Tess Genuine", key(1).public())
            .trustee("Tom Genuine", key(2).public())
            .members_only();
        let election = self.client.office().create(draft).await.unwrap();
        let member = |at: u64| Member::new(format!("member{at}@genuine.example")).named(format!("Genuine {at}")).weighing(41 + at);
        election.enrol((0..5).map(member)).await.unwrap();
        election
    }

    /// Returns the height of the real ledger, and the number of records in each of the real queues of mail.
    async fn traces(&self, election: &Election) -> (u64, Vec<usize>) {
        let (own, mut records) = (format!("mail:{}", election.id()), Vec::new());
        for tag in ["mail", "alerts", "resent-links", "outbox", own.as_str()] {
            records.push(self.gateway.state.backend().store.list(tag, KeyClass::Account, "", None, 1_000).await.unwrap().len());
        }
        (self.gateway.network.replica().state().height().0, records)
    }
}

fn path_in(practice: &Practice, path: &str) -> String {
    format!("{PREFIX}/practice/{}{path}", practice.details().id)
}

fn token_of(practice: &Practice) -> String {
    practice.client().require_session().unwrap().access_token
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_election_runs_to_its_result_and_leaves_no_trace() {
    let club = Club::start().await;
    let sha256 = store_file(&club.gateway, &club.admin, "pdf", &pdf(1_000)).await.parse().unwrap();
    let real = club.board(&Attachment { name: "Offer".to_owned(), sha256, bytes: 1_000 }).await;
    let before = club.traces(&real).await;

    let practice = real.practise(&of_size(12)).await.unwrap();
    let (details, copy, inside) = (practice.details(), practice.election(), practice.client());
    let expected =
        [PracticeDifference::Trustees, PracticeDifference::Dates, PracticeDifference::Weights, PracticeDifference::Groups];
    assert_eq!((details.title.as_str(), details.differences.as_slice()), ("PRACTICE: Board", expected.as_slice()));
    assert!(details.voter_link.starts_with(&format!("https://example.org{}", path_in(&practice, "/vote/"))));
    assert!(copy.id() != real.id() && inside.genesis().await.unwrap() != club.client.genesis().await.unwrap());
    assert!(copy.visibility().await.unwrap().members_only);
    assert_eq!(inside.download_file(sha256).await.unwrap(), pdf(1_000));
    assert_eq!(inside.organisation().await.unwrap().profile.name, "Rowing Club");

    copy.mail(MailKind::Invitation).await.unwrap();
    let outbox = until("the invitations are in the practice's outbox", async || {
        Some(inside.get::<Value>("/outbox").await.unwrap()).filter(|outbox| outbox["total"] == 12)
    })
    .await;
    assert!(outbox["mails"][0]["subject"].as_str().unwrap().contains("PRACTICE: Board"), "{outbox}");

    let choices = [Choice::one("Against"), Choice::ranked(["Cyd", "Ada"]), Choice::one("Eve")];
    practice.own_voter().await.unwrap().cast(choices).await.unwrap();
    for _ in 0..2 {
        assert!(practice.simulate_voters().await.unwrap().is_simulating);
    }
    if copy.close().await.unwrap().shown.election.phase == Phase::Tallied {
        copy.publish_result().await.unwrap();
    }
    let report = copy.result().await.unwrap();
    assert!(report.contests.iter().all(|contest| contest.options.iter().any(|option| option.elected())), "{report:?}");
    let shown: Value = inside.get(&format!("/elections/{}", copy.id())).await.unwrap();
    assert_eq!((&shown["phase"], &shown["voted"]), (&json!("published"), &json!(12)), "{shown}");

    let mail = format!("/outbox/{}", outbox["mails"][0]["id"].as_str().unwrap());
    let of_copy = ["", "/voters", "/links", "/audiences", "/helpers"].map(|part| format!("/elections/{}{part}", copy.id()));
    for path in
        of_copy.iter().map(String::as_str).chain(["/organisation", "/people", "/audit", "/outbox", "/practice", mail.as_str()])
    {
        let text = inside.get::<Value>(path).await.unwrap().to_string().to_lowercase();
        assert!(!text.contains(REAL) && !text.contains("admin@example.com"), "{path}: {text}");
    }

    assert_eq!(club.traces(&real).await, before);
    let metrics = club.gateway.http.get(club.gateway.url("/metrics")).send().await.unwrap().text().await.unwrap();
    assert!(metrics.contains("http_requests_total") && !metrics.contains("mails_total{"), "{metrics}");
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_practice_is_marked_sealed_off_and_explains_its_end() {
    let Club { gateway, admin, client } = Club::start().await;
    let id = gateway.open(&admin, |_| {}).await;
    let real = client.office().election(id.parse().unwrap());
    let practice = real.practise(&of_size(4)).await.unwrap();
    let (token, inside) = (token_of(&practice), |path: &str| path_in(&practice, path));

    // Nothing that opens one gateway opens the other.
    assert_eq!(gateway.get(&inside("/auth/me"), Some(&admin)).await.0, 401);
    assert_eq!(gateway.get("/auth/me", Some(&token)).await.0, 401);
    let real_code = real.invitations().await.unwrap().remove(0).code;
    let (_, code) = practice.details().voter_link.split_once('#').unwrap();
    for (path, code) in [(inside("/auth/link"), real_code.as_str()), ("/auth/link".to_owned(), code)] {
        assert_eq!(gateway.post(&path, None, json!({"code": code})).await.1["code"], "unknown_access_code", "{path}");
    }
    let with_key = json!({"key": practice.details().key});
    assert_eq!(gateway.post("/practice/sign-in", None, with_key.clone()).await.1["code"], "no_practice");
    assert_eq!(gateway.post(&inside("/practice/sign-in"), None, json!({"key": practice.details().id})).await.0, 401);
    assert_eq!(gateway.get(&inside(&format!("/elections/{id}")), Some(&token)).await.1["code"], "unknown_election");

    let signed_in = gateway.http.post(gateway.url(&inside("/practice/sign-in"))).json(&with_key).send().await.unwrap();
    let cookie = signed_in.headers()["set-cookie"].to_str().unwrap();
    assert!(cookie.starts_with("practice=") && cookie.contains(&format!("Path={}", inside(""))), "{cookie}");
    let second = practice.as_second_organiser().await.unwrap();
    assert_eq!(second.client().require_session().unwrap().user.name, "Second organiser");

    let copy = practice.election().id();
    let (again, next_year) = (format!("/elections/{copy}/practice"), format!("/meetings/{copy}/copy"));
    let refused = [
        (Method::PUT, "/mail/setup"),
        (Method::POST, "/mail/test"),
        (Method::PUT, "/network/copy/setup"),
        (Method::POST, "/people"),
        (Method::POST, "/members"),
        (Method::POST, "/files?kind=pdf"),
        (Method::POST, "/elections"),
        (Method::POST, "/polls"),
        (Method::POST, again.as_str()),
        (Method::POST, next_year.as_str()),
        (Method::GET, "/metrics"),
    ];
    for (method, path) in refused {
        assert_eq!(gateway.ask(method, &inside(path), Some(&token), None).await.1["code"], "not_in_a_practice", "{path}");
    }

    // A proxy may have stripped the prefix.
    let page = async |path: &str| gateway.http.get(gateway.url(path)).send().await.unwrap();
    let ballot = inside(&format!("/vote/{copy}"));
    for path in [ballot.as_str(), ballot.strip_prefix(PREFIX).unwrap()] {
        let html = page(path).await.text().await.unwrap();
        assert!(html.contains("<strong>Practice</strong>") && html.contains(&format!("src=\"{}", inside("/assets/"))), "{html}");
    }
    assert_eq!(page(&inside("/assets/ring.v1.svg")).await.status(), 200);
    assert!(!page("/voting/app").await.text().await.unwrap().contains("<aside"));

    assert_eq!(real.running_practice().await.unwrap().unwrap().details().id, practice.details().id);
    practice.end().await.unwrap();
    assert!(real.running_practice().await.unwrap().is_none());
    assert_eq!(gateway.get(&inside("/elections"), Some(&token)).await.1["code"], "no_practice");
    assert_eq!(page(&ballot).await.url().path(), "/voting/app/practice");
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn simulated_members_check_in_and_vote_on_whatever_is_put() {
    let server = Server::builder().configure_network(|network| network.authorities = Some(1)).start().await.unwrap();
    let new = json!({"title": "Annual Meeting", "description": "", "place": "Boathouse", "quorum": {"members": 40}});
    let real = server.office().create_meeting_full(&serde_json::from_value(new).unwrap()).await.unwrap();
    real.roll().enrol((0..48).map(|at| format!("member{at}@genuine.example"))).await.unwrap();
    real.ask(VoteDraft::new(Question::motion("Buy a boat")).when(VoteTime::Later)).await.unwrap();
    let height = || server.gateway().backend().replica.state().height();
    let before = height();

    let practice = real.practise(&of_size(12)).await.unwrap();
    assert_eq!(practice.details().differences, [PracticeDifference::Thresholds]);
    let (meeting, own) = (practice.meeting(), practice.own_voter().await.unwrap());
    drop(practice.client().watch(Channel::Elections).await.unwrap());
    practice.simulate_voters().await.unwrap();
    own.check_in_full().await.unwrap();
    let shown = meeting.show_full().await.unwrap();
    assert_eq!((shown.title.as_str(), shown.place.as_deref()), ("PRACTICE: Annual Meeting", Some("Boathouse")));
    assert_eq!((shown.present.voters, shown.quorum.needed.voters, shown.quorum.met), (12, 10, true));

    let prepared = meeting.vote(shown.votes[0].id.parse().unwrap());
    prepared.open_full().await.unwrap();
    own.in_vote(prepared.id()).cast([Choice::one("For")]).await.unwrap();
    until("all vote without another cue", async || (prepared.show_full().await.unwrap().voted == 12).then_some(())).await;
    prepared.close_full().await.unwrap();
    until("its result is out", async || (prepared.show_full().await.unwrap().phase == "published").then_some(())).await;

    let from_floor = meeting.ask(VoteDraft::new(Question::choose_any("Outings", ["Coast", "Zoo"])).by_name()).await.unwrap();
    practice.simulate_voters().await.unwrap();
    assert_eq!(from_floor.close_full().await.unwrap().voted, 11);
    assert_eq!(meeting.close_full().await.unwrap().phase, "published");
    assert!(practice.client().minutes(meeting.id(), &MinutesOptions::default()).await.unwrap().starts_with(b"%PDF"));

    assert_eq!(height(), before);
    // It stops the practice too, and would report a task that has failed.
    server.shutdown().await.unwrap();
}
