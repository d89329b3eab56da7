//! The news of a call brings the question along: complete, verified, written once, and only for those who may have it.

use std::sync::Arc;

use async_trait::async_trait;
use bytes::Bytes;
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
