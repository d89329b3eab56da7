//! A server on one machine whose clock jumps.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use serde_json::Value;
use voting_client::office::Election;
use voting_client::{Choice, Draft, Error, Question};
use voting_cluster::clock::{OffsetClock, SystemClock};
use voting_core::election::Phase;
use voting_core::seams::Clock as _;
use voting_core::time::Timestamp;
use voting_gateway::Server;
use voting_gateway::api::{DateConfirmation, DateState, DateStatus};
use voting_gateway::backup::schedule::{Plan, Schedule};

use crate::support::PATIENCE;

const HOUR_MS: i64 = 3_600_000;
const YEAR_MS: i64 = 365 * 24 * HOUR_MS;

fn machine(ahead_ms: i64) -> Arc<OffsetClock> {
    Arc::new(OffsetClock::new(Arc::new(SystemClock::new()), ahead_ms))
}

async fn start(folder: &Path, machine: &Arc<OffsetClock>) -> Server {
    Server::builder().data(folder).machine_clock(Arc::clone(machine) as _).start().await.unwrap()
}

/// Opens an election that closes by itself after this time, or else by hand.
async fn opened(server: &Server, lasts: Option<Duration>) -> Election {
    let now = server.gateway().backend().clock.now();
    let mut draft = Draft::new("Board").question(Question::choose_one("Chair", ["Ada", "Bob"])).open_ballots();
    if let Some(lasts) = lasts {
        draft = draft.fixed_times(now.saturating_sub(Duration::from_secs(60)), now.saturating_add(lasts));
    }
    let election = server.office().create(draft).await.unwrap().with_patience(PATIENCE);
    election.enrol((0..3).map(|number| format!("member{number}@example.org"))).await.unwrap();
    election.open().await.unwrap();
    election
}

/// Returns the election as a restarted server has it.
fn again(server: &Server, election: &Election) -> Election {
    server.office().election(election.id())
}

async fn vote(server: &Server, election: &Election, voter: usize) -> Result<(), Error> {
    let invitations = election.invitations().await?;
    server.voter(&invitations[voter]).await?.cast([Choice::one("Ada")]).await.map(drop)
}

async fn status(server: &Server) -> DateStatus {
    server.client().get("/network/clock").await.unwrap()
}

async fn confirm(election: &Election, time: Timestamp) -> Result<DateStatus, Error> {
    election.client().put("/network/clock", &DateConfirmation::new(time.to_string())).await
}

async fn phase(election: &Election) -> Phase {
    election.show().await.unwrap().election.phase
}

#[tokio::test(flavor = "multi_thread")]
async fn a_glitch_closes_nothing_and_reaches_no_block() {
    let (folder, machine) = (tempfile::tempdir().unwrap(), machine(0));
    let server = start(folder.path(), &machine).await;
    let (timed, by_hand) = (opened(&server, Some(Duration::from_hours(1))).await, opened(&server, None).await);
    for (voter, (jump, state)) in [(YEAR_MS, DateState::Unconfirmed), (5 * HOUR_MS, DateState::Settling)].into_iter().enumerate() {
        machine.shift(jump);
        assert_eq!(status(&server).await.state, state);
        let readiness: Value = server.client().get("/readyz").await.unwrap();
        assert!(readiness["ready"] == true && readiness.to_string().contains("ahead of the last time"), "{readiness}");
        vote(&server, &by_hand, voter).await.unwrap();
        assert!(vote(&server, &timed, voter).await.unwrap_err().has_code("date_in_doubt"), "its deadline may have passed");
        assert!(by_hand.close().await.unwrap_err().has_code("date_in_doubt"));

        machine.shift(-jump);
        assert_eq!(status(&server).await.state, DateState::Trusted, "no block is ahead");
        assert_eq!(phase(&timed).await, Phase::Open);
    }
    vote(&server, &timed, 2).await.unwrap();
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn after_a_long_pause_an_election_closes_once_the_date_is_confirmed() {
    let folder = tempfile::tempdir().unwrap();
    let server = start(folder.path(), &machine(0)).await;
    let timed = opened(&server, Some(Duration::from_hours(1))).await;
    server.shutdown().await.unwrap();

    let later = machine(YEAR_MS);
    let server = start(folder.path(), &later).await;
    let timed = again(&server, &timed);
    assert!(status(&server).await.needs_help);
    assert!(confirm(&timed, SystemClock::new().now()).await.unwrap_err().has_code("date_differs"));
    assert_eq!(phase(&timed).await, Phase::Open);

    let replica = Arc::clone(&server.gateway().backend().replica);
    assert_eq!(confirm(&timed, later.now()).await.unwrap().state, DateState::Trusted);
    let (mut heights, id) = (replica.heights(), timed.id());
    let closed = heights.wait_for(|_| replica.state().election(id).unwrap().phase() != Phase::Open);
    drop(tokio::time::timeout(PATIENCE, closed).await.unwrap().unwrap());
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn voting_goes_on_after_a_boot_with_a_clock_that_was_ahead() {
    let folder = tempfile::tempdir().unwrap();
    let server = start(folder.path(), &machine(0)).await;
    let (timed, by_hand) = (opened(&server, Some(Duration::from_hours(1))).await, opened(&server, None).await);
    server.shutdown().await.unwrap();

    let server = start(folder.path(), &machine(2 * HOUR_MS)).await;
    assert_eq!(status(&server).await.state, DateState::Settling);
    vote(&server, &again(&server, &by_hand), 0).await.unwrap();
    assert!(vote(&server, &again(&server, &timed), 0).await.unwrap_err().has_code("date_in_doubt"));
    server.shutdown().await.unwrap();

    let server = start(folder.path(), &machine(0)).await;
    let (timed, found) = (again(&server, &timed), status(&server).await);
    assert_eq!((found.state, found.needs_help), (DateState::LedgerAhead, false));
    vote(&server, &timed, 1).await.unwrap();
    assert_eq!(phase(&timed).await, Phase::Open, "only the ledger's time is past its end");
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_ledger_that_is_far_ahead_is_named_with_the_way_out() {
    let folder = tempfile::tempdir().unwrap();
    let unguarded = Server::builder().data(folder.path()).clock(machine(YEAR_MS)).start().await.unwrap();
    let election = opened(&unguarded, None).await;
    unguarded.shutdown().await.unwrap();

    let server = start(folder.path(), &machine(0)).await;
    let found = status(&server).await;
    assert!(found.needs_help && found.detail.unwrap().contains("voting backup recover --at"));
    vote(&server, &again(&server, &election), 0).await.unwrap();
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn no_backup_is_deleted_while_the_date_is_in_doubt() {
    let (folder, backups, machine) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap(), machine(0));
    let server = start(folder.path(), &machine).await;
    let mut schedule = Schedule::new(Plan { folder: backups.path().to_owned(), every: Duration::from_hours(1), keep: 1 });
    let files = || std::fs::read_dir(backups.path()).unwrap().map(|entry| entry.unwrap().path()).collect::<Vec<_>>();
    // A backup's age is in its name. Dating them all back makes the next one due.
    let date_back = |first_year: u32| {
        for (year, path) in (first_year..).zip(files()) {
            let (network, _) = path.file_name().unwrap().to_str().unwrap().rsplit_once('-').unwrap();
            std::fs::rename(&path, path.with_file_name(format!("{network}-{year}0101T000000Z.backup"))).unwrap();
        }
    };
    schedule.run_if_due(server.gateway()).await.expect("the first is due at once").unwrap();
    date_back(2001);

    machine.shift(5 * HOUR_MS);
    assert!(schedule.run_if_due(server.gateway()).await.is_none(), "this doubt ends within minutes");
    machine.shift(YEAR_MS);
    schedule.run_if_due(server.gateway()).await.expect("this one may last").unwrap();
    assert_eq!(files().len(), 2, "the older backup may be the way back");
    date_back(2011);

    machine.shift(-YEAR_MS - 5 * HOUR_MS);
    schedule.run_if_due(server.gateway()).await.expect("it is due").unwrap();
    assert_eq!(files().len(), 1);
    server.shutdown().await.unwrap();
}
