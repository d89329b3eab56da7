//! The client against real servers.
#![allow(clippy::unwrap_used, reason = "a test fails by panicking")]

mod contradictions;
mod outcomes;
mod reruns;
mod retries;

use std::net::Ipv4Addr;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use bytes::Bytes;
use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use parking_lot::Mutex;
use voting_client::board::BoardCopy;
use voting_client::error::{TrustError, TrusteeError, VoteError};
use voting_client::office::{Election, Invitation, VoterList};
use voting_client::sign_in::SignIn;
use voting_client::transport::HttpTransport;
use voting_client::trustee::{Awaited, Step, Trustee};
use voting_client::voter::Plan;
use voting_client::wallet::Session;
use voting_client::{
    BodyStream, Choice, Client, Draft, Error, FolderWallet, MemoryWallet, Question, Transport, TransportError, Wallet as _,
};
use voting_core::ballot::Selection;
use voting_core::election::RevoteRule;
use voting_core::sealed::ceremony::CeremonyPhase;
use voting_core::testing::key;
use voting_core::{CountMethodId, Digest, Timestamp};
use voting_gateway::{PasswordRule, Role, Server};

/// A wait that reaches this timeout indicates a stall.
const PATIENCE: Duration = Duration::from_secs(60);
const ANY_PORT: (Ipv4Addr, u16) = (Ipv4Addr::LOCALHOST, 0);

async fn listening() -> Server {
    Server::builder().listen(ANY_PORT).start().await.unwrap()
}

fn url(server: &Server) -> String {
    format!("http://{}", server.address().unwrap())
}

fn board() -> Draft {
    Draft::new("Board").question(Question::choose_one("Chair", ["Ada", "Bob"])).revote(RevoteRule::FirstCounts)
}

async fn enrolled(server: &Server, draft: Draft) -> Election {
    let election = server.office().create(draft).await.unwrap().with_patience(PATIENCE);
    election.enrol(["ann@example.org", "ben@example.org", "cem@example.org"]).await.unwrap();
    election
}

async fn opened(server: &Server, draft: Draft) -> (Election, Vec<Invitation>) {
    let election = enrolled(server, draft).await;
    election.open().await.unwrap();
    let links = election.invitations().await.unwrap();
    (election, links)
}

/// Shows each cast ballot's request, and the body of its response, to a function that decides what the client gets.
struct Meddling<F>(HttpTransport, F);

#[async_trait]
impl<F> Transport for Meddling<F>
where
    F: Fn(&http::Request<Bytes>, Bytes) -> Result<Bytes, TransportError> + Send + Sync + 'static,
{
    async fn send(&self, request: http::Request<Bytes>) -> Result<http::Response<BodyStream>, TransportError> {
        let response = self.0.send(request.clone()).await?;
        if !request.uri().path().starts_with("/votes/") {
            return Ok(response);
        }
        let (head, body) = response.into_parts();
        let body = self.1(&request, body.try_collect::<Vec<_>>().await?.concat().into())?;
        Ok(http::Response::from_parts(head, stream::iter([Ok(body)]).boxed()))
    }
}

fn meddled(
    server: &Server,
    meddle: impl Fn(&http::Request<Bytes>, Bytes) -> Result<Bytes, TransportError> + Send + Sync + 'static,
) -> Client {
    Client::with_transport(Arc::new(Meddling(HttpTransport::new(&url(server)).unwrap(), meddle)))
}

#[tokio::test(flavor = "multi_thread")]
async fn a_lost_answer_makes_the_same_bytes_go_out_again() {
    let server = listening().await;
    let (election, links) = opened(&server, board().open_ballots()).await;
    let sent = Arc::new(Mutex::new(Vec::new()));
    let client = meddled(&server, {
        let sent = Arc::clone(&sent);
        move |request, answer| {
            let brings_key = request.uri().query().is_some_and(|query| query.contains("certify=true"));
            assert_eq!(request.headers().contains_key("authorization"), brings_key, "only a first ballot needs the session");
            sent.lock().push(request.body().clone());
            if sent.lock().len() == 1 { Err(TransportError::Lost("cut".to_owned())) } else { Ok(answer) }
        }
    });
    let voter = client.with_link(&links[0]).await.unwrap();
    let vote = voter.cast([Choice::one("Ada")]).await.unwrap();
    assert!(vote.is_new && vote.recorded.ballot_checked);
    assert!(matches!(&sent.lock()[..], [first, second] if first == second));

    let again = voter.cast([Choice::one("Ada")]).await.unwrap();
    assert_eq!((again.hash(), again.is_new), (vote.hash(), false));
    assert!(voter.cast([Choice::one("Bob")]).await.unwrap_err().has_code("already_voted"));
    assert_eq!(election.show().await.unwrap().election.model.voted, 1);
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_ballot_in_doubt_outlasts_the_client_and_blocks_any_other() {
    let (server, folder) = (listening().await, tempfile::tempdir().unwrap());
    let (_, links) = opened(&server, board().open_ballots()).await;
    let enter = async |client: Client| client.with_wallet(FolderWallet::new(folder.path())).with_link(&links[0]).await.unwrap();
    let deaf = enter(meddled(&server, |_, _| Err(TransportError::Lost("cut".to_owned())))).await.with_timeout(Duration::ZERO);
    assert!(matches!(deaf.cast([Choice::one("Ada")]).await, Err(Error::Vote(VoteError::OutcomeUnknown { .. }))));

    let voter = enter(meddled(&server, |_, answer| Ok(answer))).await;
    assert!(matches!(voter.cast([Choice::one("Bob")]).await, Err(Error::Vote(VoteError::InDoubt { .. }))));
    assert_eq!(voter.settle().await.unwrap().ballot.ballot.selections, [Selection::Marks(vec![0])]);
    assert_eq!(voter.wallet().ballots().unwrap().len(), 1);
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn the_receipt_of_another_ballot_is_kept_as_evidence() {
    let (server, wallet, first) = (listening().await, MemoryWallet::default(), Mutex::new(None));
    let (_, links) = opened(&server, board().open_ballots()).await;
    let client = meddled(&server, move |_, answer| Ok(first.lock().get_or_insert(answer).clone())).with_wallet(wallet.clone());
    client.with_link(&links[0]).await.unwrap().cast([Choice::one("Ada")]).await.unwrap();
    let second = client.with_link(&links[1]).await.unwrap().cast([Choice::one("Ada")]).await;
    let Err(Error::Vote(VoteError::BadReceipt { evidence, .. })) = second else { panic!("{second:?}") };
    assert!(wallet.read(evidence.to_str().unwrap()).unwrap().is_some());
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn only_the_pinned_or_first_network_is_trusted() {
    let (server, other, wallet) = (listening().await, listening().await, MemoryWallet::default());
    let (_, links) = opened(&server, board().open_ballots()).await;
    // These clients have no address, so one wallet takes both servers for the same.
    let client = |server| meddled(server, |_, answer| Ok(answer)).with_wallet(wallet.clone());
    let mistaken = client(&server).pin(Digest::ZERO).with_link(&links[0]).await;
    assert!(matches!(mistaken, Err(Error::Trust(TrustError::UnexpectedGenesis { .. }))));

    assert_eq!(&client(&other).genesis().await.unwrap(), other.genesis());
    let voter = client(&server).with_link(&links[0]).await.unwrap();
    assert!(matches!(voter.cast([Choice::one("Ada")]).await, Err(Error::Trust(TrustError::OtherChain { .. }))));
    assert!(voter.wallet().ballots().unwrap().is_empty());
    tokio::try_join!(server.shutdown(), other.shutdown()).unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_trustee_steps_through_a_sealed_election_and_never_decrypts_other_sums() {
    let (server, wallet) = (Server::builder().start().await.unwrap(), MemoryWallet::default());
    let election = enrolled(&server, board().trustee("Ann", key(1).public())).await;
    let trustee = server.client().trustee(election.id(), key(1));
    assert_eq!(trustee.step().await.unwrap(), Step::Waiting(Awaited::Publication));
    election.clone().with_patience(Duration::ZERO).publish().await.unwrap();
    assert_eq!(trustee.step().await.unwrap(), Step::Ceremony(CeremonyPhase::Commit));
    trustee.make_key().await.unwrap();
    assert_eq!(trustee.step().await.unwrap(), Step::Waiting(Awaited::Close));
    election.open().await.unwrap();

    for link in election.invitations().await.unwrap() {
        let (voter, bob) = (server.voter(&link).await.unwrap(), vec![Selection::Marks(vec![1])]);
        let Plan::Sign(new) = voter.booth().await.unwrap().plan(Some(bob.clone())).await.unwrap() else { panic!("no new ballot") };
        let mut marked = new.mark().await.unwrap();
        let tested = marked.sealed_hash().unwrap();
        assert_eq!(marked.test_seal().await.unwrap(), bob);
        let signed = marked.sign().unwrap().ballot().hash();
        let vote = voter.cast([Choice::one("Ada")]).await.unwrap();
        assert!(vote.is_earlier_seal && vote.hash() == signed && signed != tested);
    }
    assert!(matches!(trustee.decrypt().await, Err(Error::Trustee(TrusteeError::NotClosed(_)))));
    let closed = election.clone().with_patience(Duration::ZERO).close().await.unwrap().shown.election;

    let earlier = format!("decrypted/{}-{}/other.json", closed.chain, closed.id);
    wallet.write(&earlier, br#"{"ballots":2,"at":"2026-05-01T08:00:00Z"}"#).unwrap();
    let refused = server.client().with_wallet(wallet).trustee(election.id(), key(1)).step().await;
    assert!(matches!(refused, Err(Error::Trustee(TrusteeError::OtherSums { before: 2, now: 3, .. }))));
    assert_eq!((trustee.step().await.unwrap(), trustee.step().await.unwrap()), (Step::Decrypted, Step::Done));
    election.close().await.unwrap();
    assert_eq!(election.result().await.unwrap().contests[0].options.iter().find(|option| option.name == "Bob").unwrap().votes, 3);
    server.shutdown().await.unwrap();
}

/// A closed election with a secret ranking that Bob wins, and its three trustees, of whom two are needed.
async fn closed_ranking(server: &Server) -> (Election, [Trustee; 3]) {
    let draft = Draft::new("Chair").question(Question::new("Chair", CountMethodId::InstantRunoff, ["Ada", "Bob", "Cyd"]));
    let draft = draft.trustee("Ann", key(1).public()).trustee("Ben", key(2).public()).trustee("Cem", key(3).public());
    let election = enrolled(server, draft).await;
    let [ann, ben, cem] = [1, 2, 3].map(|number| server.client().trustee(election.id(), key(number)));
    election.clone().with_patience(Duration::ZERO).publish().await.unwrap();
    ben.step().await.unwrap();
    let Step::Waiting(awaited) = ben.step().await.unwrap() else { panic!("Ben cannot go on alone") };
    assert!(awaited.to_string().ends_with("waiting for Ann, Cem"), "{awaited}");
    tokio::try_join!(ann.make_key(), ben.make_key(), cem.make_key()).unwrap();
    election.open().await.unwrap();
    for (link, first) in election.invitations().await.unwrap().iter().zip(["Bob", "Ada", "Bob"]) {
        server.voter(link).await.unwrap().cast([Choice::ranked([first, "Cyd"])]).await.unwrap();
    }
    election.clone().with_patience(Duration::ZERO).close().await.unwrap();
    (election, [ann, ben, cem])
}

#[tokio::test(flavor = "multi_thread")]
async fn trustees_mix_and_decrypt_rankings_one_at_a_time_or_all_at_once() {
    let server = Server::builder().start().await.unwrap();
    let (apart, [ann, ben, cem]) = closed_ranking(&server).await;
    assert!(matches!(ann.decrypt().await, Err(Error::Trustee(TrusteeError::NotMixed))));
    assert_eq!(ann.step().await.unwrap(), Step::Waiting(Awaited::Mixers));
    assert!(cem.decrypt().await.unwrap(), "the last mixer decrypts in the same visit");
    assert_eq!((ben.step().await.unwrap(), ann.step().await.unwrap()), (Step::Decrypted, Step::Done));

    let (together, [ann, ben, cem]) = closed_ranking(&server).await;
    tokio::try_join!(ann.attend(), ben.attend(), cem.attend()).unwrap();
    for election in [apart, together] {
        election.close().await.unwrap();
        let result = election.result().await.unwrap();
        assert_eq!(result.contests[0].options.iter().find(|option| option.name == "Bob").unwrap().votes, 2);
    }
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn anyone_recounts_the_election_and_copies_its_board() {
    let (server, folder) = (listening().await, tempfile::tempdir().unwrap());
    let ((election, links), auditor) = (opened(&server, board().open_ballots()).await, Client::new(url(&server)).unwrap());
    server.voter(&links[0]).await.unwrap().cast([Choice::one("Ada")]).await.unwrap();
    election.close().await.unwrap();

    let audited = auditor.audit(election.id()).await.unwrap();
    assert!(audited.summary().genesis_pinned);
    assert_eq!(audited.summary().report.as_ref().unwrap().contests[0].options[0].votes, 1);
    let copy = BoardCopy::new(folder.path());
    copy.update(&auditor, election.id()).await.unwrap();
    let epochs = auditor.epochs(copy.partition().unwrap()).await.unwrap();
    server.shutdown().await.unwrap();
    assert!(copy.verify(&epochs).is_ok_and(|summary| summary.size == 1 && summary.ballots));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_session_is_renewed_once_for_all_clones_and_ends_on_request() {
    let server = listening().await;
    server.gateway().create_account("ann@example.org", "Ann", "annpass", &[Role::Voter], PasswordRule::Demo).await.unwrap();
    let client = Client::new(url(&server)).unwrap();
    let SignIn::Done(user) = client.sign_in("ann@example.org", "annpass").await.unwrap() else { panic!("no second factor is set") };
    let stale = Session { expires_at: Timestamp::default(), ..client.require_session().unwrap() };
    client.set_session(Some(&stale)).await.unwrap();

    let me = async |client: Client| client.get::<voting_client::api::User>("/auth/me").await;
    assert_eq!(tokio::try_join!(me(client.clone()), me(client.clone())).unwrap(), (user.clone(), user));
    let renewed = client.require_session().unwrap();
    assert_ne!(renewed.refresh_token, stale.refresh_token);

    client.sign_out().await.unwrap();
    assert!(matches!(client.delete("/account/sessions/1").await, Err(Error::NotSignedIn { .. })));
    client.set_session(Some(&renewed)).await.unwrap();
    assert!(matches!(me(client).await, Err(Error::SessionEnded { .. })));
    server.shutdown().await.unwrap();
}

#[cfg(feature = "live")]
#[tokio::test(flavor = "multi_thread")]
async fn live_updates_go_on_after_a_restart_of_the_server() {
    use std::net::SocketAddr;

    use voting_client::live::{Aspect, Channel, LiveEvent, LiveSnapshot, Update};

    let folder = tempfile::tempdir().unwrap();
    let start = async |address: SocketAddr| Server::builder().data(folder.path()).listen(address).start().await.unwrap();
    let mut server = start(ANY_PORT.into()).await;
    let ((election, links), client) = (opened(&server, board().open_ballots()).await, Client::new(url(&server)).unwrap());
    assert!(client.watch(Channel::Me).await.is_err_and(|error| error.has_code("not_signed_in")));
    let mut updates = client.watch(Channel::Election(election.id(), Aspect::Turnout)).await.unwrap();
    let mut next = async || tokio::time::timeout(PATIENCE, updates.try_next()).await.unwrap().unwrap().unwrap();

    for (before, link) in (0..2).zip(links) {
        assert!(matches!(next().await, Update::Snapshot(LiveSnapshot::Turnout(turnout)) if turnout.voted == before));
        server.voter(&link).await.unwrap().cast([Choice::one("Ada")]).await.unwrap();
        assert!(matches!(next().await, Update::Event(LiveEvent::Turnout(turnout)) if turnout.voted == before + 1));
        let address = server.address().unwrap();
        server.shutdown().await.unwrap();
        server = start(address).await;
    }
    server.shutdown().await.unwrap();
}

#[cfg(feature = "live")]
#[tokio::test(flavor = "multi_thread")]
async fn a_client_in_the_servers_process_gets_live_updates() {
    use voting_client::live::{Aspect, Channel, LiveEvent, LiveSnapshot, Update};

    let server = Server::builder().start().await.unwrap();
    let (election, links) = opened(&server, board().open_ballots()).await;
    let channel = Channel::Election(election.id(), Aspect::Turnout);
    let mut updates = server.client().watch(channel).await.unwrap();
    let mut next = async || tokio::time::timeout(PATIENCE, updates.try_next()).await.unwrap().unwrap().unwrap();
    assert!(matches!(next().await, Update::Snapshot(LiveSnapshot::Turnout(turnout)) if turnout.voted == 0));
    server.voter(&links[0]).await.unwrap().cast([Choice::one("Ada")]).await.unwrap();
    assert!(matches!(next().await, Update::Event(LiveEvent::Turnout(turnout)) if turnout.voted == 1));

    let client = server.client();
    server.shutdown().await.unwrap();
    assert!(matches!(client.watch(channel).await, Err(Error::Unreachable { .. })));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_list_is_previewed_and_enrolled_as_the_file_has_it() {
    let server = Server::builder().start().await.unwrap();
    let election = server.office().create(board().open_ballots()).await.unwrap();
    let list = "Name;E-Mail\r\nAnn;ann@example.org\r\nBen;ben@example.org\r\n";
    assert_eq!((election.preview_list(list).await.unwrap().added, election.roll_size().await.unwrap()), (2, 0));
    assert_eq!(election.enrol_from_file(list).await.unwrap().added, 2);
    assert_eq!(election.enrol_from_file(list).await.unwrap().already, 2);
    let wrong = election.enrol_from_file("email\ncem@example.org\nnot an address\n").await;
    assert!(wrong.is_err_and(|error| error.has_code("invalid_voters")));

    let register =
        VoterList::new("Email,Name,Status\ndi@example.org,Di,Current\ned@example.org,Ed,Moved out\nfay@example.org,Fay,Lodger\n");
    let review = election.review_list(register.statuses("Status", &["Current"], &["Moved out"])).await.unwrap();
    let asked = review.reading.findings.iter().find(|finding| finding.code == "statuses_unanswered").unwrap();
    assert_eq!((review.preview.added, asked.other.as_str()), (1, "`Lodger` (1)"));

    let czech = VoterList::new(&b"Dvo\xf8\xe1k,x,dvorak@example.org\n"[..]).encoding("windows-1250").columns("name, -, email");
    assert_eq!(election.enrol_from_file(czech).await.unwrap().total, 3);
    election.open().await.unwrap();
    assert!(election.invitations().await.unwrap().iter().any(|invitation| invitation.name == "Dvořák"));
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_trustee_stops_waiting_when_the_draft_is_deleted_after_its_ceremony() {
    let server = Server::builder().start().await.unwrap();
    let election = enrolled(&server, board().trustee("Ann", key(1).public())).await;
    let trustee = server.client().trustee(election.id(), key(1));
    election.publish_now().await.unwrap();
    trustee.make_key().await.unwrap();
    let attending = tokio::spawn(trustee.attend());
    election.delete().await.unwrap();
    let ended = tokio::time::timeout(PATIENCE, attending).await.unwrap().unwrap();
    assert!(ended.is_err_and(|error| error.has_code("unknown_election")));
    server.shutdown().await.unwrap();
}

/// Makes a gateway look like one that knows no idempotency keys, and loses its answer to every new election.
struct Older(HttpTransport);

#[async_trait]
impl Transport for Older {
    async fn send(&self, mut request: http::Request<Bytes>) -> Result<http::Response<BodyStream>, TransportError> {
        let creates = request.headers_mut().remove("idempotency-key").is_some();
        let (head, body) = self.0.send(request).await?.into_parts();
        let body = String::from_utf8(body.try_collect::<Vec<_>>().await?.concat()).unwrap().replace("idempotency-keys", "other");
        let response = http::Response::from_parts(head, stream::iter([Ok(body.into())]).boxed());
        if creates { Err(TransportError::Lost("cut".to_owned())) } else { Ok(response) }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn creating_is_not_repeated_on_a_gateway_that_would_make_a_second_draft() {
    let server = listening().await;
    let token = voting_gateway::office::token(server.genesis(), &server.gateway().backend().officer, voting_client::system::now());
    let client = Client::with_transport(Arc::new(Older(HttpTransport::new(&url(&server)).unwrap()))).with_token(token);
    assert!(matches!(client.office().create(board().open_ballots()).await, Err(Error::Lost { .. })));
    assert_eq!(client.elections().await.unwrap().len(), 1);
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn several_chairs_may_close_a_meeting_at_the_same_moment() {
    let server = Server::builder().start().await.unwrap();
    for _ in 0..3 {
        let new = voting_client::api::NewMeeting { title: "Annual Meeting".into(), ..Default::default() };
        let meeting = server.office().create_meeting(&new).await.unwrap();
        meeting.roll().enrol(["ann@example.org", "ben@example.org", "cem@example.org"]).await.unwrap();
        meeting.open().await.unwrap();
        tokio::try_join!(meeting.close(), meeting.close(), meeting.close()).unwrap();
        assert_eq!(meeting.show().await.unwrap().phase, "published");
    }
    server.shutdown().await.unwrap();
}
