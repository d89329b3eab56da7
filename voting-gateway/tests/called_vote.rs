//! The news of a call brings the question along: complete, verified, written once, and only for those who may have it.

use std::io::Read as _;
use std::sync::Arc;

use async_trait::async_trait;
use bytes::Bytes;
use flate2::read::GzDecoder;
use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use parking_lot::Mutex;
use poem::{Endpoint as _, http};
use serde_json::{Value, json};
use tokio::sync::Notify;
use voting_client::office::{Meeting, VoteDraft};
use voting_client::transport::HttpTransport;
use voting_client::voter::OpenQuestion;
use voting_client::{BodyStream, Choice, Client, Error, MeetingDraft, ProxyRules, Question, Transport, TransportError, Voter};

use crate::support::Gateway;
use crate::support::mailing::eventually;

/// The most that the news of a secret vote may weigh for the page, with its headers.
const MAX_NEWS_BYTES: usize = 5_000;
/// What the page asks for, and what a browser accepts.
const PAGE_QUERY: &str = "question=true&proof=false";
const BROWSER_CODINGS: &str = "gzip, deflate, br, zstd";

/// A response as it was sent.
struct Sent {
    headers: http::HeaderMap,
    body: Bytes,
}

impl Sent {
    fn is_compressed(&self) -> bool {
        self.headers.get("content-encoding").is_some_and(|coding| coding == "gzip")
    }

    fn json(&self) -> Value {
        if !self.is_compressed() {
            return serde_json::from_slice(&self.body).unwrap();
        }
        let mut text = Vec::new();
        GzDecoder::new(self.body.as_ref()).read_to_end(&mut text).unwrap();
        serde_json::from_slice(&text).unwrap()
    }

    fn bytes(&self) -> usize {
        let head: usize = self.headers.iter().map(|(name, value)| name.as_str().len() + ": \r\n".len() + value.len()).sum();
        head + self.body.len()
    }
}

/// A phone's connection. It notes the requests, and may change what the gateway says about a meeting.
struct Line {
    transport: HttpTransport,
    paths: Mutex<Vec<String>>,
    is_waiting: Notify,
    change: fn(&mut Value),
}

#[async_trait]
impl Transport for Line {
    async fn send(&self, request: http::Request<Bytes>) -> Result<http::Response<BodyStream>, TransportError> {
        let path = request.uri().to_string();
        self.paths.lock().push(path.clone());
        if path.contains("?after=") {
            self.is_waiting.notify_one();
        }
        let response = self.transport.send(request).await?;
        if !path.starts_with("/meetings/") {
            return Ok(response);
        }
        let pieces: Vec<Bytes> = response.into_body().try_collect().await?;
        let mut meeting: Value = serde_json::from_slice(&pieces.concat()).unwrap();
        if meeting.get("question").is_some() {
            (self.change)(&mut meeting);
        }
        Ok(http::Response::new(stream::iter([Ok(Bytes::from(meeting.to_string()))]).boxed()))
    }
}

/// A meeting in session. Ada and Bob are present, and Ada holds the proxy of Cyd.
struct Hall {
    gateway: Gateway,
    meeting: Meeting,
}

impl Hall {
    async fn of(draft: MeetingDraft) -> Self {
        let gateway = Gateway::start().await;
        let office = gateway.office(gateway.login("admin").await);
        let proxies = ProxyRules { most_held: 1, most_percent: None, is_either: false };
        let meeting = office.convene(draft.proxies(proxies)).await.unwrap();
        meeting.roll().enrol_from_file("Member no;Name\nada;Ada\nbob;Bob\ncyd;Cyd\ndan;Dan\n").await.unwrap();
        meeting.open_full().await.unwrap();
        let hall = Self { gateway, meeting };
        for label in ["ada", "bob"] {
            hall.phone(label, |_| {}).await.0.check_in_full().await.unwrap();
        }
        let (cyd, _) = hall.phone("cyd", |_| {}).await;
        cyd.grant_proxy(&cyd.find_holders("Ada").await.unwrap()[0]).await.unwrap();
        hall
    }

    async fn phone(&self, label: &str, change: fn(&mut Value)) -> (Voter, Arc<Line>) {
        let transport = HttpTransport::new(&self.gateway.url("")).unwrap();
        let line = Arc::new(Line { transport, paths: Mutex::default(), is_waiting: Notify::new(), change });
        let link = self.meeting.roll().hand_out_link(label).await.unwrap();
        (Client::with_transport(Arc::<Line>::clone(&line)).with_link(link).await.unwrap(), line)
    }

    async fn token(&self, label: &str) -> String {
        let code = self.meeting.roll().hand_out_link(label).await.unwrap().code;
        let (_, session) = self.gateway.post("/auth/link", None, json!({"code": code})).await;
        session["access_token"].as_str().unwrap().to_owned()
    }

    fn path(&self, query: &str) -> String {
        format!("/meetings/{}?{query}", self.meeting.id())
    }

    /// Asks for the meeting, and accepts these content codings. The tests' usual client cannot read a compressed body.
    async fn sent(&self, query: &str, token: &str, codings: &str) -> Sent {
        let request = http::Request::get(self.path(query)).header("authorization", format!("Bearer {token}"));
        let request = request.header("accept-encoding", codings).body(Bytes::new()).unwrap();
        let response = HttpTransport::new(&self.gateway.url("")).unwrap().send(request).await.unwrap();
        let headers = response.headers().clone();
        let pieces: Vec<Bytes> = response.into_body().try_collect().await.unwrap();
        Sent { headers, body: pieces.concat().into() }
    }

    /// Returns what Ada's phone makes of the vote that is being held.
    async fn question(&self, change: fn(&mut Value)) -> Result<OpenQuestion, Error> {
        let (ada, _) = self.phone("ada", change).await;
        ada.next_question().await.unwrap().unwrap().question().await
    }
}

fn motion() -> VoteDraft {
    VoteDraft::new(Question::motion("Buy a boat"))
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_waiting_phone_shows_and_verifies_the_question_without_another_request() {
    let hall = Hall::of(MeetingDraft::new("Annual meeting")).await;
    let (ada, line) = hall.phone("ada", |_| {}).await;
    for draft in [motion().by_name(), motion()] {
        let chair = async {
            line.is_waiting.notified().await;
            line.paths.lock().clear();
            hall.meeting.ask(draft).await.unwrap()
        };
        let (vote, voter) = tokio::join!(chair, ada.next_question());
        let voter = voter.unwrap().unwrap();
        let question = voter.question().await.unwrap();
        assert_eq!(line.paths.lock().clone(), Vec::<String>::new());
        assert_eq!((question.election.id, question.election.full.my_weight), (vote.id(), Some(1)));
        let whose: Vec<_> = question.ballots.iter().map(|ballot| ballot.for_member.as_deref()).collect();
        assert_eq!(whose, [None, Some("Cyd")]);

        voter.cast([Choice::one("For")]).await.unwrap();
        assert!(voter.election().await.unwrap().election.full.has_voted, "other calls still ask the gateway");
        vote.cancel_full("It was a test.").await.unwrap();
    }
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_question_that_was_tampered_with_is_refused_and_a_missing_one_is_fetched() {
    let hall = Hall::of(MeetingDraft::new("Annual meeting")).await;
    let vote = hall.meeting.ask(motion()).await.unwrap();
    let forgeries: [fn(&mut Value); 5] = [
        |meeting| meeting["question"]["election"]["title"] = json!("Sell the boat"),
        |meeting| meeting["question"]["election"]["contests"][0]["options"].as_array_mut().unwrap().swap(0, 1),
        |meeting| meeting["question"]["election"]["sealing"]["roll_root"] = json!("ab".repeat(32)),
        |meeting| drop(meeting["question"]["election"].as_object_mut().unwrap().remove("registrar")),
        |meeting| meeting["question"]["proof"] = json!("AAAA"),
    ];
    for (number, forgery) in forgeries.into_iter().enumerate() {
        let outcome = hall.question(forgery).await;
        assert!(matches!(outcome, Err(Error::Trust(_) | Error::Malformed { .. })), "forgery {number}: {outcome:?}");
    }
    let as_older_gateway = hall.question(|meeting| drop(meeting.as_object_mut().unwrap().remove("question"))).await.unwrap();
    assert_eq!((as_older_gateway.election.id, as_older_gateway.ballots.len()), (vote.id(), 2));
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_question_says_what_the_routes_say_and_is_only_for_members_who_ask() {
    let hall = Hall::of(MeetingDraft::new("Annual meeting")).await;
    let (gateway, id, vote) = (&hall.gateway, hall.meeting.id(), hall.meeting.ask(motion()).await.unwrap().id());
    let (_, election) = gateway.get(&format!("/elections/{vote}"), None).await;
    let (_, ceremony) = gateway.get(&format!("/elections/{vote}/ceremony"), None).await;
    for (label, ballots) in [("ada", 2), ("bob", 1), ("dan", 0)] {
        let token = hall.token(label).await;
        let (_, meeting) = gateway.get(&hall.path("question=true"), Some(&token)).await;
        let (question, (_, standing)) = (&meeting["question"], gateway.get(&format!("/elections/{id}/me"), Some(&token)).await);
        assert_eq!((&question["election"], &question["charter"]), (&election, &ceremony["definition"]));
        assert_eq!(question["standing"], standing);
        assert_eq!(standing["votes"][0]["ballots"].as_array().unwrap().len(), ballots);
    }
    let (ada, alice) = (hall.token("ada").await, gateway.login("alice").await);
    for (query, token) in [
        ("", Some(ada.as_str())),
        ("question=true", Some(alice.as_str())),
        ("question=true", Some("wrong")),
        ("question=true", None),
    ] {
        let (status, meeting) = gateway.get(&hall.path(query), token).await;
        assert_eq!((status, meeting.get("question")), (200, None), "{query} {token:?}");
    }
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_hidden_question_reaches_neither_an_outsider_nor_a_link_that_was_replaced_during_the_wait() {
    let hall = Hall::of(MeetingDraft::new("Annual meeting").members_only()).await;
    let (gateway, ada, bob) = (&hall.gateway, hall.token("ada").await, hall.token("bob").await);
    let height = gateway.get(&hall.path(""), Some(&ada)).await.1["height"].as_u64().unwrap();
    let path = hall.path(&format!("after={height}&question=true"));
    let chair = async {
        hall.meeting.roll().replace_link("bob").await.unwrap();
        hall.meeting.ask(motion().by_name()).await.unwrap();
    };
    let (to_ada, to_bob, ()) = tokio::join!(gateway.get(&path, Some(&ada)), gateway.get(&path, Some(&bob)), chair);
    assert_eq!(to_ada.1["question"]["standing"]["name"], "Ada");
    assert_eq!(to_bob.1.get("question"), None);
    let alice = gateway.login("alice").await;
    for token in [None, Some(alice.as_str())] {
        let (status, problem) = gateway.get(&path, token).await;
        assert!(status == 404 && !problem.to_string().contains("boat"), "{problem}");
    }
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn all_phones_get_the_very_same_bytes() {
    let hall = Hall::of(MeetingDraft::new("Annual meeting")).await;
    hall.meeting.ask(motion()).await.unwrap();
    let (service, path) = (&voting_gateway::build(&hall.gateway.state), &hall.path("question=true"));
    let question_for = |token: String| async move {
        let request = poem::Request::builder().uri_str(path).header("authorization", format!("Bearer {token}")).finish();
        let pieces: Vec<Bytes> = service.get_response(request).await.into_body().into_bytes_stream().try_collect().await.unwrap();
        pieces.into_iter().find(|piece| piece.starts_with(br#"{"election":"#)).unwrap()
    };
    let (ada, bob) = (hall.token("ada").await, hall.token("bob").await);
    // A new block between the two requests has the question written again.
    eventually("both get one copy", async || {
        let first = question_for(ada.clone()).await;
        let second = question_for(bob.clone()).await;
        first.as_ptr() == second.as_ptr()
    })
    .await;
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_news_of_a_secret_vote_reaches_the_page_within_its_budget() {
    let hall = Hall::of(MeetingDraft::new("Annual meeting")).await;
    // The news lists the earlier votes too.
    for _ in 0..9 {
        hall.meeting.ask(motion().by_name()).await.unwrap().cancel_full("It was a test.").await.unwrap();
    }
    let ada = hall.token("ada").await;
    let height = hall.sent("", &ada, "identity").await.json()["height"].as_u64().unwrap();
    let query = format!("after={height}&{PAGE_QUERY}");
    let vote = hall.meeting.ask(motion()).await.unwrap();
    let news = hall.sent(&query, &ada, BROWSER_CODINGS).await;
    assert_eq!(news.json()["question"]["election"]["id"], vote.id().to_string());
    assert!(news.bytes() <= MAX_NEWS_BYTES, "{} bytes", news.bytes());
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_those_who_ask_get_the_news_compressed_or_without_the_proof() {
    let hall = Hall::of(MeetingDraft::new("Annual meeting")).await;
    hall.meeting.ask(motion()).await.unwrap();
    let ada = hall.token("ada").await;
    let (_, lean) = hall.gateway.get(&hall.path(PAGE_QUERY), Some(&ada)).await;
    let (_, mut proven) = hall.gateway.get(&hall.path("question=true"), Some(&ada)).await;
    let question = proven["question"].as_object_mut().unwrap();
    assert!(question.remove("charter").is_some());
    assert_ne!(question.insert("proof".to_owned(), json!("")).unwrap(), "");
    assert_eq!(lean, proven);

    for query in ["", PAGE_QUERY, "question=true"] {
        // A new block between the two requests has a proof of its own.
        eventually("both say the same", async || {
            let plain = hall.sent(query, &ada, "br, gzip;q=0").await;
            let compressed = hall.sent(query, &ada, BROWSER_CODINGS).await;
            assert!(!plain.is_compressed() && compressed.is_compressed(), "{query}");
            plain.json() == compressed.json()
        })
        .await;
    }
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_lean_question_does_not_reach_a_link_that_was_replaced_during_the_wait() {
    let hall = Hall::of(MeetingDraft::new("Annual meeting").members_only()).await;
    let ada = hall.token("ada").await;
    // A request that arrives after the replacement is turned away before it waits, which proves nothing.
    eventually("Bob is admitted before his link is replaced", async || {
        let bob = hall.token("bob").await;
        let height = hall.sent("", &ada, BROWSER_CODINGS).await.json()["height"].as_u64().unwrap();
        let query = format!("after={height}&{PAGE_QUERY}");
        let chair = async {
            hall.meeting.roll().replace_link("bob").await.unwrap();
            hall.meeting.ask(motion().by_name()).await.unwrap()
        };
        let (to_ada, to_bob, vote) =
            tokio::join!(hall.sent(&query, &ada, BROWSER_CODINGS), hall.sent(&query, &bob, BROWSER_CODINGS), chair);
        assert_eq!(to_ada.json()["question"]["standing"]["name"], "Ada");
        assert_eq!(to_bob.json().get("question"), None);
        vote.cancel_full("It was a test.").await.unwrap();
        to_bob.json()["current"] == vote.id().to_string()
    })
    .await;
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn what_all_phones_share_is_compressed_once_and_a_standing_never() {
    let hall = Hall::of(MeetingDraft::new("Annual meeting")).await;
    hall.meeting.ask(motion()).await.unwrap();
    let service = voting_gateway::build(&hall.gateway.state);
    let pieces_for = async |token: &str, query: &str| -> Vec<Bytes> {
        let request = poem::Request::builder().uri_str(hall.path(query)).header("authorization", format!("Bearer {token}"));
        let response = service.get_response(request.header("accept-encoding", BROWSER_CODINGS).finish()).await;
        response.into_body().into_bytes_stream().try_collect().await.unwrap()
    };
    let ada = hall.token("ada").await;
    let bob = hall.token("bob").await;
    // A new block between the requests has the question written again.
    eventually("both get one copy of the meeting and of the vote", async || {
        let first = pieces_for(&ada, PAGE_QUERY).await;
        pieces_for(&ada, "question=true").await; // the other form must not displace this one
        let second = pieces_for(&bob, PAGE_QUERY).await;
        first.iter().zip(&second).filter(|(one, other)| one.as_ptr() == other.as_ptr()).count() == 2
    })
    .await;
    let wire = pieces_for(&ada, PAGE_QUERY).await.concat();
    assert!(String::from_utf8_lossy(&wire).contains(r#""standing":{"name":"Ada""#));
    hall.gateway.stop().await;
}
