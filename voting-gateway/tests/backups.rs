//! Periodic backups, with a manual clock and folders that also hold unrelated files.

use std::net::SocketAddr;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use reqwest::Method;
use voting_core::codec::Canonical as _;
use voting_core::seams::{Condition, KeyClass, ManualClock, StoreKey};
use voting_gateway::GatewayState;
use voting_gateway::audit::{LogCopy, LogCopyError, Trail};
use voting_gateway::backup::schedule::{Plan, Schedule};
use voting_gateway::backup::{BackupError, verify};

use crate::own_secrets::erase;
use crate::support::{Gateway, roomy};

/// Metrics are global, so tests that read them run one at a time.
static IN_TURN: tokio::sync::Mutex<()> = tokio::sync::Mutex::const_new(());
const START: &str = "2026-05-01T08:00:00Z";
const HOUR: Duration = Duration::from_secs(3_600);

fn plan(folder: &Path, keep: usize) -> Plan {
    Plan { folder: folder.to_owned(), every: 6 * HOUR, keep }
}

fn names(folder: &Path) -> Vec<String> {
    let mut names: Vec<_> =
        std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().file_name().into_string().unwrap()).collect();
    names.sort();
    names
}

async fn metric(gateway: &Gateway, name: &str) -> Option<f64> {
    let text = gateway.http.get(gateway.url("/metrics")).send().await.unwrap().text().await.unwrap();
    text.lines().find_map(|line| line.strip_prefix(name)?.trim().parse().ok())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn backups_are_made_on_time_and_the_oldest_of_ours_make_room() {
    let _turn = IN_TURN.lock().await;
    let (gateway, clock) = Gateway::at_time(START).await;
    let outer = tempfile::tempdir().unwrap();
    let folder = outer.path().join("made").join("by itself");
    let mut schedule = Schedule::new(plan(&folder, 2));
    let made = schedule.run_if_due(&gateway.state).await.expect("the first is due at once").unwrap();
    assert_eq!(made.accounts, 4);
    let genesis = gateway.network.identity().genesis.digest().to_string();
    let name = |time: &str| format!("voting-{}-20260501T{time}0000Z.backup", &genesis[..8]);
    assert_eq!(names(&folder), [name("08")]);
    assert_eq!(verify(&folder.join(name("08"))).unwrap(), made);
    #[cfg(unix)]
    {
        use std::os::unix::fs::PermissionsExt as _;
        let mode = |path: &Path| std::fs::metadata(path).unwrap().permissions().mode() & 0o777;
        assert_eq!((mode(&folder), mode(&folder.join(name("08")))), (0o700, 0o600));
    }

    clock.advance(6 * HOUR - Duration::from_secs(1));
    assert!(schedule.run_if_due(&gateway.state).await.is_none(), "a second too early");
    assert!(Schedule::new(plan(&folder, 2)).run_if_due(&gateway.state).await.is_none(), "nor does a restart make one");

    // Files that are not this network's backups are never deleted.
    let strangers = [
        format!("voting-{}-20200101T000000Z.backup", &genesis[..8]), // named like a backup, but is not one
        format!("voting-{}-20200101T000000Z.backup.old", &genesis[..8]),
        "voting-00000000-20200101T000000Z.backup".to_owned(),
        "notes.txt".to_owned(),
    ];
    strangers.iter().for_each(|name| std::fs::write(folder.join(name), "keep me").unwrap());
    for _ in 0..3 {
        clock.advance(6 * HOUR);
        schedule.run_if_due(&gateway.state).await.expect("it is due").unwrap();
    }
    let all = names(&folder);
    assert!(strangers.iter().all(|stranger| all.contains(stranger)), "{all:?}");
    let ours: Vec<_> = all.iter().filter(|name| !strangers.contains(name)).collect();
    assert_eq!(ours.len(), 2, "{all:?}");
    assert!(ours[0].contains("20260502T015959Z") && ours[1].contains("20260502T075959Z"), "the newest two: {ours:?}");
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_failure_is_told_and_tried_again_and_the_gateway_serves_on() {
    let _turn = IN_TURN.lock().await;
    let (gateway, clock) = Gateway::at_time(START).await;
    let outer = tempfile::tempdir().unwrap();
    let folder = outer.path().join("backups");
    std::fs::write(&folder, "in the way").unwrap();
    let mut schedule = Schedule::new(plan(&folder, 2));
    let failures = metric(&gateway, "backup_failures_total ").await.unwrap_or_default();
    let failed = schedule.run_if_due(&gateway.state).await.expect("it is due");
    assert!(matches!(&failed, Err(BackupError::File { path, .. }) if *path == folder), "{failed:?}");
    assert!(metric(&gateway, "backup_failures_total ").await.unwrap() >= failures + 1.0);
    assert_eq!(gateway.http.get(gateway.url("/readyz")).send().await.unwrap().status(), 200);
    assert!(schedule.run_if_due(&gateway.state).await.is_none(), "not at once again");

    clock.advance(Duration::from_secs(60));
    assert!(schedule.run_if_due(&gateway.state).await.expect("after a minute").is_err());
    clock.advance(Duration::from_secs(119));
    assert!(schedule.run_if_due(&gateway.state).await.is_none(), "the second wait is longer");
    std::fs::remove_file(&folder).unwrap();
    clock.advance(Duration::from_secs(1));
    schedule.run_if_due(&gateway.state).await.expect("after two").unwrap();
    assert_eq!(names(&folder).len(), 1);
    let last = metric(&gateway, "backup_last_success_timestamp_seconds ").await.unwrap();
    assert!(last >= 1_777_622_400.0 + 180.0, "{last}");
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_damaged_backup_is_not_one_of_those_to_keep() {
    let _turn = IN_TURN.lock().await;
    let (gateway, clock) = Gateway::at_time(START).await;
    let folder = tempfile::tempdir().unwrap();
    let mut schedule = Schedule::new(plan(folder.path(), 2));
    let mut back_up = async || {
        clock.advance(6 * HOUR);
        schedule.run_if_due(&gateway.state).await.unwrap().unwrap();
        folder.path().join(names(folder.path()).pop().unwrap())
    };
    let intact = back_up().await;
    let damaged = back_up().await;
    let bytes = std::fs::read(&damaged).unwrap();
    std::fs::write(&damaged, &bytes[..bytes.len() - 100]).unwrap();
    back_up().await;
    assert!(intact.exists());
    back_up().await;
    assert!(!intact.exists() && !damaged.exists());
    gateway.stop().await;
}

/// A backup with a future date, from a wrong clock, neither blocks new backups nor triggers them endlessly.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn dates_to_come_do_no_harm() {
    let _turn = IN_TURN.lock().await;
    let (gateway, clock) = Gateway::at_time(START).await;
    let folder = tempfile::tempdir().unwrap();
    let mut schedule = Schedule::new(plan(folder.path(), 1));
    schedule.run_if_due(&gateway.state).await.expect("it is due").unwrap();
    let first = names(folder.path()).remove(0);
    let later = first.replace("20260501", "20990501");
    std::fs::rename(folder.path().join(&first), folder.path().join(&later)).unwrap();

    clock.advance(HOUR);
    schedule.run_if_due(&gateway.state).await.expect("it is due, for the other one cannot be of today").unwrap();
    assert!(schedule.run_if_due(&gateway.state).await.is_none());
    let left = names(folder.path());
    assert_eq!(left.len(), 1, "{left:?}");
    assert!(left[0].contains("20260501T09"), "the one just made stays: {left:?}");
    gateway.stop().await;
}

/// Returns the cause of a trouble, on which Today and the list of troubles must agree.
async fn trouble(gateway: &Gateway, at: SocketAddr, admin: &str, kind: &str) -> Option<String> {
    let (_, today) = gateway.ask_at(at, Method::GET, "/today", Some(admin), None).await;
    let (_, list) = gateway.ask_at(at, Method::GET, "/network/troubles", Some(admin), None).await;
    let need = today["needs"].as_array().unwrap().iter().find(|item| item["trouble"] == kind);
    let listed = list["troubles"].as_array().unwrap().iter().find(|item| item["kind"] == kind);
    assert_eq!(need.map(|item| &item["detail"]), listed.map(|item| &item["detail"]));
    listed.map(|item| item["detail"].as_str().unwrap().to_owned())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_gateway_shows_a_failing_backup_until_one_succeeds() {
    let _turn = IN_TURN.lock().await;
    let gateway = Gateway::start().await;
    let other = gateway.another(|_| {}).await;
    let admin = gateway.login("admin").await;
    let outer = tempfile::tempdir().unwrap();
    let folder = outer.path().join("backups");
    std::fs::write(&folder, "in the way").unwrap();
    let mut schedule = Schedule::new(plan(&folder, 2));
    let cause = schedule.run_if_due(&gateway.state).await.unwrap().unwrap_err().to_string();
    assert!(schedule.run_if_due(&gateway.state).await.is_none(), "it waits for the next attempt");
    for at in [gateway.address, other.address] {
        let detail = trouble(&gateway, at, &admin, "backup").await.unwrap();
        assert_eq!(detail, format!("The backup failed on {}: {cause}", roomy().name));
    }

    // The gateway goes off duty, and a third one makes the next backup.
    schedule.run(gateway.state.clone(), tokio::sync::watch::channel(true).1).await;
    assert!(trouble(&gateway, gateway.address, &admin, "backup").await.is_some());
    std::fs::remove_file(&folder).unwrap();
    let third = GatewayState::new(gateway.state.backend().clone(), roomy());
    Schedule::new(plan(&folder, 2)).run_if_due(&third).await.unwrap().unwrap();
    for at in [gateway.address, other.address] {
        assert_eq!(trouble(&gateway, at, &admin, "backup").await, None);
    }
    other.stop().await;
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn erased_data_that_outstays_its_month_is_a_trouble() {
    let _turn = IN_TURN.lock().await;
    let (gateway, admin) = Gateway::with_admin().await;
    let id = gateway.open(&admin, |_| {}).await;
    let clock = Arc::new(ManualClock::new(gateway.network.clock().now()));
    let mut backend = gateway.state.backend().clone();
    backend.clock = Arc::clone(&clock) as _;
    let state = GatewayState::new(backend, roomy());
    let folder = tempfile::tempdir().unwrap();
    let mut schedule = Schedule::new(plan(folder.path(), 100));
    schedule.run_if_due(&state).await.unwrap().unwrap();
    let old = folder.path().join(names(folder.path()).remove(0));
    erase(&gateway, &admin, &id).await;

    let unknown = StoreKey::new("organisation", KeyClass::Account, "motto").unwrap();
    state.backend().store.put(unknown.clone(), vec![1], Condition::Any, None).await.unwrap();
    clock.advance(29 * 24 * HOUR);
    schedule.run_if_due(&state).await.unwrap().unwrap_err();
    assert_eq!(trouble(&gateway, gateway.address, &admin, "old-backups").await, None);
    clock.advance(2 * 24 * HOUR);
    schedule.run_if_due(&state).await.unwrap().unwrap_err();
    assert!(trouble(&gateway, gateway.address, &admin, "old-backups").await.unwrap().contains("no newer backup"));
    assert!(old.exists(), "the only backup is never deleted");

    state.backend().store.delete(unknown, Condition::Any).await.unwrap();
    clock.advance(HOUR);
    schedule.run_if_due(&state).await.unwrap().unwrap();

    let newer = folder.path().join(names(folder.path()).remove(1));
    let bytes = std::fs::read(&newer).unwrap();
    std::fs::write(&newer, &bytes[..bytes.len() - 100]).unwrap();
    clock.advance(HOUR);
    schedule.run_if_due(&state).await.expect("a damaged backup does not count").unwrap();
    assert!(old.exists(), "nor does it replace an intact one");

    assert!(schedule.run_if_due(&state).await.is_none());
    assert!(!old.exists());
    assert_eq!(trouble(&gateway, gateway.address, &admin, "old-backups").await, None);

    std::fs::write(&old, &bytes[1..]).unwrap();
    assert!(schedule.run_if_due(&state).await.is_none());
    let cause = trouble(&gateway, gateway.address, &admin, "old-backups").await.unwrap();
    assert!(old.exists() && cause.contains(old.to_str().unwrap()), "a file with a damaged header is named: {cause}");
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn another_gateways_audit_log_is_not_taken_for_a_forgery() {
    let gateway = Gateway::start().await;
    let other = gateway
        .another(|backend| backend.audit = Trail::in_memory(backend.genesis.digest(), "other", backend.officer.clone()))
        .await;
    let admin = gateway.login("admin").await;
    gateway.draft(&admin, |_| {}).await;
    let client = |at: SocketAddr| voting_client::Client::new(format!("http://{at}")).unwrap().with_token(admin.clone());
    let folder = tempfile::tempdir().unwrap();
    let copy = LogCopy::new(folder.path().join("audit.jsonl"));
    copy.update(&client(gateway.address)).await.unwrap();
    let refused = copy.update(&client(other.address)).await;
    assert!(matches!(&refused, Err(LogCopyError::OtherGateway { actual, .. }) if actual == "other"), "{refused:?}");
    copy.update(&client(gateway.address)).await.unwrap();
    other.stop().await;
    gateway.stop().await;
}
