//! The server builder and the office, as a program that embeds them uses them.

use std::net::{Ipv4Addr, SocketAddr};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use async_trait::async_trait;
use bytes::Bytes;
use poem::http;
use serde_json::{Value, json};
use tokio::sync::mpsc;
use voting_client::office::{Election, Member, WaitsFor};
use voting_client::transport::HttpTransport;
use voting_client::{BodyStream, Choice, Client, Draft, Error, Question, Transport, TransportError};
use voting_cluster::clock::SystemClock;
use voting_cluster::deploy::{Messages, Overrides, Plan, RedisSettings};
use voting_cluster::lock::MemoryLocks;
use voting_cluster::queue::MemoryQueue;
use voting_core::election::Phase;
use voting_core::epoch::QuorumRule;
use voting_core::sealed::ceremony::CeremonyPhase;
use voting_core::seams::{Clock as _, LockManager as _};
use voting_core::testing::key;
use voting_gateway::{Server, StartError};

use crate::support::PATIENCE;
use crate::support::site::Mailbox;

const ANY_PORT: (Ipv4Addr, u16) = (Ipv4Addr::LOCALHOST, 0);

fn board() -> Draft {
    Draft::new("Board").question(Question::choose_one("Chair", ["Ada", "Bob"]))
}

async fn enrolled(server: &Server, draft: Draft, voters: usize) -> Election {
    let election = server.office().create(draft).await.unwrap().with_patience(PATIENCE);
    election.enrol((0..voters).map(|number| format!("member{number}@example.org"))).await.unwrap();
    election
}

/// Every third voter chooses Bob.
async fn vote(server: &Server, election: &Election, voters: usize) {
    for (invitation, name) in election.invitations().await.unwrap().iter().take(voters).zip(["Ada", "Ada", "Bob"].iter().cycle()) {
        server.voter(invitation).await.unwrap().cast([Choice::one(*name)]).await.unwrap();
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn publishing_and_closing_say_what_they_wait_for() {
    let server = Server::builder().start().await.unwrap();
    let draft = board().trustee("Ann", key(1).public()).trustee("Ben", key(2).public()).trustee("Cem", key(3).public());
    let election = enrolled(&server, draft, 3).await.with_patience(Duration::ZERO);
    let [ann, ben, cem] = [1, 2, 3].map(|number| server.client().trustee(election.id(), key(number)));
    let names = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect();
    let ceremony = |awaited| WaitsFor::Ceremony { phase: CeremonyPhase::Commit, trustees: names(awaited) };

    assert_eq!(election.publish().await.unwrap().waits_for, Some(ceremony(&["Ann", "Ben", "Cem"])));
    ben.step().await.unwrap();
    assert!(matches!(election.open().await, Err(Error::Waiting(awaited)) if awaited == ceremony(&["Ann", "Cem"])));
    tokio::try_join!(ann.make_key(), ben.make_key(), cem.make_key()).unwrap();
    assert_eq!(election.open().await.unwrap().election.phase, Phase::Open);
    vote(&server, &election, 3).await;
    assert!(matches!(election.result().await, Err(Error::NotCounted(Phase::Open))));

    let decryption = |needed, awaited| WaitsFor::Decryption { needed, trustees: names(awaited) };
    assert_eq!(election.close().await.unwrap().waits_for, Some(decryption(2, &["Ann", "Ben", "Cem"])));
    ann.decrypt().await.unwrap();
    assert!(matches!(election.result().await, Err(Error::Waiting(awaited)) if awaited == decryption(1, &["Ben", "Cem"])));
    cem.decrypt().await.unwrap();
    for _ in 0..2 {
        let progress = election.close().await.unwrap();
        assert_eq!((progress.shown.election.phase, progress.waits_for), (Phase::Tallied, Some(WaitsFor::Review)));
    }
    assert!(server.client().reported_result(election.id()).await.unwrap_err().has_code("results_hidden"));
    assert_eq!(election.result().await.unwrap().contests[0].options[0].votes, 2);
    assert_eq!(election.publish_result().await.unwrap().election.phase, Phase::Published);
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn one_call_each_carries_a_sealed_election_through_if_its_trustees_attend() {
    let server = Server::builder().start().await.unwrap();
    for (voters, phase, waits_for) in
        [(10, Phase::Published, None), (2, Phase::Closed, Some(WaitsFor::TooFewBallots { ballots: 2, needed: 3 }))]
    {
        let election = enrolled(&server, board().trustee("Ann", key(1).public()).trustee("Ben", key(2).public()), 10).await;
        let trustees = [1, 2].map(|number| tokio::spawn(server.client().trustee(election.id(), key(number)).attend()));
        for _ in 0..2 {
            let progress = election.publish().await.unwrap();
            assert_eq!((progress.shown.election.phase, progress.waits_for), (Phase::Scheduled, None));
        }
        election.open().await.unwrap();
        vote(&server, &election, voters).await;
        for _ in 0..2 {
            let progress = election.close().await.unwrap();
            assert_eq!((progress.shown.election.phase, &progress.waits_for), (phase, &waits_for));
        }
        for trustee in trustees {
            assert_eq!(trustee.await.unwrap().is_ok(), waits_for.is_none());
        }
    }
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_server_goes_on_from_its_folder_and_a_failed_start_frees_it() {
    let folder = tempfile::tempdir().unwrap();
    let builder = || Server::builder().organisation("Chess Club").data(folder.path());
    let server = builder().listen(ANY_PORT).start().await.unwrap();
    let election = enrolled(&server, board().open_ballots(), 1_001).await;
    election.open().await.unwrap();
    vote(&server, &election, 1).await;
    let (id, address) = (election.id(), server.address().unwrap());
    let links = election.invitations().await.unwrap();
    assert_eq!(links.len(), 1_001, "more than one page");
    assert!(links[0].link.starts_with(&format!("http://localhost:{}/vote/{id}#", address.port())));
    assert!(matches!(Server::builder().listen(address).start().await, Err(StartError::Listen { .. })));
    server.shutdown().await.unwrap();
    assert!(matches!(election.show().await, Err(Error::Unreachable { .. })));

    // The audit log is opened after the ledgers, which the next start needs again.
    let log = folder.path().join("audit.jsonl");
    let lines = std::fs::read_to_string(&log).unwrap();
    std::fs::write(&log, "").unwrap();
    assert!(matches!(builder().start().await, Err(StartError::AuditLog(_))));
    std::fs::write(&log, &lines).unwrap();

    let server = builder().start().await.unwrap();
    let shown = server.office().election(id).show().await.unwrap().election.model;
    assert_eq!((shown.voted, shown.created_by.as_str(), server.address()), (1, "Chess Club", None));
    server.shutdown().await.unwrap();
    let stops = |lines: &str| lines.matches("\"stopped\"").count();
    assert_eq!(stops(&std::fs::read_to_string(&log).unwrap()), stops(&lines) + 1, "it is audited without a listener too");
}

#[tokio::test(flavor = "multi_thread")]
async fn the_callers_mailer_queue_and_locks_are_used() {
    let clock = Arc::new(SystemClock::new());
    let (locks, queue) = (Arc::new(MemoryLocks::new(clock.clone())), Arc::new(MemoryQueue::new(77, clock)));
    let (mailbox, mut letters) = mpsc::unbounded_channel();
    let builder = Server::builder().public_url("https://vote.example.org/").mailer(Arc::new(Mailbox(mailbox)));
    let server = builder.locks(locks.clone()).queue(move |_| queue.clone()).start().await.unwrap();
    assert_eq!(server.gateway().backend().queue.depth().await.unwrap().capacity, 77);

    let election = server.office().create(board().open_ballots()).await.unwrap();
    election.enrol([Member::new("ann@example.org").named("Ann Archer")]).await.unwrap();
    election.open().await.unwrap();
    let _: Value =
        election.client().post(&format!("/elections/{}/mailings", election.id()), &json!({"kind": "invitation"})).await.unwrap();
    let letter = tokio::time::timeout(PATIENCE, letters.recv()).await.unwrap().unwrap();
    assert_eq!(letter.name, "Ann Archer");
    assert!(letter.text.contains(&election.invitations().await.unwrap()[0].link), "{letter:?}");

    assert!(locks.acquire("scheduler", PATIENCE, Duration::ZERO).await.is_err(), "whoever sends mail holds the lease");
    server.shutdown().await.unwrap();
    locks.acquire("scheduler", PATIENCE, PATIENCE).await.unwrap();
}

/// Loses the answer to its first request.
struct Forgetful(HttpTransport, AtomicBool);

#[async_trait]
impl Transport for Forgetful {
    async fn send(&self, request: http::Request<Bytes>) -> Result<http::Response<BodyStream>, TransportError> {
        let response = self.0.send(request).await?;
        if self.1.swap(true, Ordering::SeqCst) { Ok(response) } else { Err(TransportError::Lost("cut".to_owned())) }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn creating_again_makes_no_second_election() {
    let server = Server::builder().listen(ANY_PORT).start().await.unwrap();
    let (address, now): (SocketAddr, _) = (server.address().unwrap(), SystemClock::new().now());
    let token = voting_gateway::office::token(server.genesis(), &server.gateway().backend().officer, now);
    let transport = Forgetful(HttpTransport::new(&format!("http://{address}")).unwrap(), AtomicBool::new(false));
    let remote = Client::with_transport(Arc::new(transport)).with_token(token).office();
    remote.create(board().open_ballots()).await.unwrap();
    assert_eq!(remote.client().elections().await.unwrap().len(), 1);

    let keyed = board().open_ballots().key("board-2026");
    let by_the_clock = Draft::from(voting_gateway::api::NewElection::default()).key("without-times");
    assert!(matches!(remote.create(by_the_clock).await, Err(Error::InvalidRequest { .. })));
    assert_eq!(remote.create(keyed.clone()).await.unwrap().id(), server.office().create(keyed).await.unwrap().id());
    assert_eq!(remote.client().elections().await.unwrap().len(), 2);
    server.shutdown().await.unwrap();
}

#[tokio::test]
async fn a_gateway_of_a_deployed_network_refuses_the_callers_own_seams() {
    let (folder, clock) = (tempfile::tempdir().unwrap(), Arc::new(SystemClock::new()));
    // Should the refusal ever be missing, the gateway finds only this silent port.
    let silent = std::net::TcpListener::bind(ANY_PORT).unwrap();
    let plan = Plan {
        network: "Club".to_owned(),
        authorities: 4,
        gateways: 1,
        quorum: QuorumRule::Byzantine,
        leader: "round-robin".parse().unwrap(),
        redis: RedisSettings { servers: vec![format!("redis://{}", silent.local_addr().unwrap())], ..RedisSettings::default() },
        port: 8000,
        messages: Messages::Redis,
        demo: false,
    };
    let file = plan.write(folder.path(), clock.as_ref()).unwrap().gateways.remove(0);
    let gateway = || voting_gateway::ServerBuilder::from_gateway_file(&file, &Overrides::default()).unwrap().listen(ANY_PORT);
    let builders = [
        ("clock", gateway().clock(clock)),
        ("queue", gateway().queue(|_| panic!("no queue is made"))),
        ("transport", gateway().transport(|_, _| panic!("no transport is made"))),
    ];
    for (seam, builder) in builders {
        assert!(matches!(builder.start().await, Err(StartError::Setting { name, .. }) if name == seam), "{seam}");
    }
}
