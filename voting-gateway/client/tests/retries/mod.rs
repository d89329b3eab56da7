//! Requests that take effect although the gateway has answered `no_quorum`.

use std::collections::HashSet;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use bytes::Bytes;
use futures_util::{StreamExt as _, stream};
use parking_lot::Mutex;
use voting_client::office::{Election, WaitsFor};
use voting_client::transport::HttpTransport;
use voting_client::trustee::{Step, Trustee};
use voting_client::voter::Plan;
use voting_client::{BodyStream, Choice, Client, Draft, Question, Transport, TransportError};
use voting_core::ballot::Selection;
use voting_core::election::Phase;
use voting_core::sealed::ceremony::CeremonyPhase;
use voting_core::testing::key;
use voting_core::{CountMethodId, Ranking};
use voting_gateway::Server;

use crate::{PATIENCE, board, enrolled, listening, url};

const NO_QUORUM: &str = r#"{"title":"Service Unavailable","status":503,"code":"no_quorum","detail":"not decided in time"}"#;

/// Like a gateway that stops waiting a moment too soon, the first time that it gets each change to an election.
struct Impatient {
    inner: HttpTransport,
    seen: Mutex<HashSet<(String, Bytes)>>,
    /// They take their next step before the client can try again.
    quick_trustees: Vec<Trustee>,
}

#[async_trait]
impl Transport for Impatient {
    async fn send(&self, request: http::Request<Bytes>) -> Result<http::Response<BodyStream>, TransportError> {
        let (response, path) = (self.inner.send(request.clone()).await?, request.uri().path());
        let has_changed = request.method() != "GET" && path.starts_with("/elections/") && response.status().is_success();
        if !has_changed || !self.seen.lock().insert((path.to_owned(), request.body().clone())) {
            return Ok(response);
        }
        for trustee in &self.quick_trustees {
            trustee.step().await.unwrap();
        }
        let body = stream::iter([Ok(NO_QUORUM.into())]).boxed();
        Ok(http::Response::builder().status(503).header("retry-after", 0).body(body).unwrap())
    }
}

fn impatient(server: &Server, quick_trustees: Vec<Trustee>) -> Client {
    let inner = HttpTransport::new(&url(server)).unwrap();
    Client::with_transport(Arc::new(Impatient { inner, seen: Mutex::default(), quick_trustees }))
}

fn run_impatiently(server: &Server, election: &Election, quick_trustees: Vec<Trustee>) -> Election {
    let token = voting_gateway::office::token(server.genesis(), &server.gateway().backend().officer, voting_client::system::now());
    impatient(server, quick_trustees).with_token(token).office().election(election.id()).with_patience(PATIENCE)
}

async fn vote(server: &Server, election: &Election, choices: &[&str]) {
    for (link, choice) in election.invitations().await.unwrap().iter().zip(choices) {
        server.voter(link).await.unwrap().cast([Choice::one(*choice)]).await.unwrap();
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_trustees_steps_and_a_voters_tested_ballots_succeed() {
    let server = listening().await;
    let client = impatient(&server, Vec::new());
    let draft = Draft::new("Chair").question(Question::new("Chair", CountMethodId::InstantRunoff, ["Ada", "Bob"]));
    let election = enrolled(&server, draft.trustee("Ann", key(1).public())).await;
    let hold = async {
        election.open().await?;
        for link in election.invitations().await? {
            let (voter, bob) = (client.with_link(&link).await?, vec![Selection::Ranking(Ranking::strict([1, 0]))]);
            let Plan::Sign(new) = voter.booth().await?.plan(Some(bob.clone())).await? else { panic!("no new ballot") };
            let mut marked = new.mark().await?;
            assert_eq!(marked.test_seal().await?, bob);
            marked.sign()?.send().await?;
        }
        election.close().await
    };
    tokio::try_join!(hold, client.trustee(election.id(), key(1)).attend()).unwrap();
    let winner = &election.result().await.unwrap().contests[0].options[0];
    assert_eq!((winner.name.as_str(), winner.votes), ("Bob", 3));
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn an_organisers_steps_succeed() {
    let server = listening().await;
    let guarded = board().trustee("Ann", key(1).public());
    for (draft, is_guarded) in [(board().open_ballots(), false), (board().secret_ballots(), false), (guarded, true)] {
        let direct = enrolled(&server, draft).await;
        // With fewer than ten ballots, a sealed result would be held back.
        direct.enrol((4..=10).map(|number| format!("member{number}@example.org"))).await.unwrap();
        let progress = run_impatiently(&server, &direct, Vec::new()).with_patience(Duration::ZERO).publish().await.unwrap();
        assert_eq!(progress.waits_for.is_some(), is_guarded);
        let attending = is_guarded.then(|| tokio::spawn(server.client().trustee(direct.id(), key(1)).attend()));
        let election = run_impatiently(&server, &direct, Vec::new());
        assert_eq!(election.open().await.unwrap().election.phase, Phase::Open);
        vote(&server, &direct, &["Ada", "Bob"].repeat(5)).await;
        assert_eq!(election.close().await.unwrap().waits_for, None);
        assert_eq!(direct.show().await.unwrap().election.phase, Phase::Published);
        if let Some(attending) = attending {
            attending.await.unwrap().unwrap();
        }
    }
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_step_that_works_only_once_succeeds_and_is_then_refused() {
    let server = listening().await;
    let now = voting_client::system::now();
    let [closes, until] = [1, 2].map(|hours| now.saturating_add(Duration::from_hours(hours)));
    let direct = enrolled(&server, board().announced_times(now, closes)).await;
    direct.publish().await.unwrap();
    let election = run_impatiently(&server, &direct, Vec::new());
    assert_eq!(election.open_now().await.unwrap().election.phase, Phase::Open);
    assert!(election.open_now().await.unwrap_err().has_code("wrong_phase"));
    assert_eq!(election.prolong(until).await.unwrap().election.closes_at, until);
    assert_eq!(election.cancel("Called in error").await.unwrap().election.phase, Phase::Cancelled);
    assert!(election.cancel("Called in error").await.unwrap_err().has_code("wrong_phase"));

    let draft = run_impatiently(&server, &enrolled(&server, board()).await, Vec::new());
    draft.delete().await.unwrap();
    assert!(draft.delete().await.unwrap_err().has_code("unknown_election"));
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_result_that_reveals_a_vote_stays_unpublished() {
    let server = listening().await;
    let direct = enrolled(&server, board().secret_ballots()).await;
    direct.open().await.unwrap();
    vote(&server, &direct, &["Ada"]).await;
    let closed = run_impatiently(&server, &direct, Vec::new()).close().await.unwrap();
    assert_eq!(direct.show().await.unwrap().election.phase, Phase::Tallied);
    assert_eq!(closed.waits_for, Some(WaitsFor::Review));
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn only_the_trustees_who_were_missing_are_left_out() {
    let server = listening().await;
    let draft = (1..=4).fold(board(), |draft, number| draft.trustee(format!("Trustee {number}"), key(number).public()));
    let election = enrolled(&server, draft.threshold(2)).await.with_patience(Duration::ZERO);
    election.publish().await.unwrap();
    let [first, second, slower] = [1, 2, 3].map(|number| server.client().trustee(election.id(), key(number)));
    tokio::try_join!(first.step(), second.step(), slower.step()).unwrap();
    let ended = run_impatiently(&server, &election, vec![first, second]).leave_out_missing_trustees().await;
    assert_eq!(slower.step().await.unwrap(), Step::Ceremony(CeremonyPhase::Reveal));
    assert!(ended.is_ok(), "the retry gets the first response: {ended:?}");
    server.shutdown().await.unwrap();
}
