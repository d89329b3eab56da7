//! Whole-server backups and the continuous copy, in one process, with a place in memory that can fail.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use async_trait::async_trait;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use parking_lot::Mutex;
use reqwest::Method;
use serde_json::{Value, json};
use sha2::{Digest as _, Sha256};
use tokio::sync::watch;
use tokio::task::JoinHandle;
use voting_client::{Draft, Question};
use voting_cluster::clock::SystemClock;
use voting_cluster::store::RedbStore;
use voting_cluster::{Embedded, EmbeddedConfig, EntryStatus};
use voting_core::Timestamp;
use voting_core::block::FinalizedBlock;
use voting_core::codec::Canonical as _;
use voting_core::entry::Entry;
use voting_core::epoch::Epoch;
use voting_core::epoch::change::{ApprovedChange, EpochChange};
use voting_core::ids::PartitionId;
use voting_core::seams::{KeyClass, Store};
use voting_gateway::backup::copy::{Copier, CopyError, CopyPlan, Download, Place, PlaceError, RecoveryKey, allow_claim};
use voting_gateway::backup::schedule::{Plan, Schedule};
use voting_gateway::backup::{Metadata, Moment, Options, Rebuild, Rebuilt, ServerSummary, Source, create, verify_server};
use voting_gateway::{Backend, Config, GatewayState, Role};

use crate::files::{pdf, serves, store_file};
use crate::organisers::someone;
use crate::own_secrets::erase;
use crate::support::mailing::eventually;
use crate::support::{Gateway, PATIENCE, expect_status, key_of, marks, roomy};

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
enum Fault {
    #[default]
    None,
    Down,
    /// A write arrives, but its answer does not.
    AnswersLost,
}

#[derive(Default)]
struct Shelf {
    objects: Mutex<BTreeMap<String, Vec<u8>>>,
    fault: Mutex<Fault>,
    reads: AtomicUsize,
    listings: AtomicUsize,
}

impl Shelf {
    fn unless(&self, fault: Fault) -> Result<(), PlaceError> {
        if *self.fault.lock() == fault {
            Err(PlaceError { place: "shelf".to_owned(), reason: format!("{fault:?}") })
        } else {
            Ok(())
        }
    }

    fn ends(&self) -> Vec<String> {
        self.objects.lock().keys().filter(|name| name.ends_with(".end")).cloned().collect()
    }

    fn generations(&self) -> BTreeSet<String> {
        self.ends().iter().map(|name| name[..16].to_owned()).collect()
    }
}

#[async_trait]
impl Place for Shelf {
    fn name(&self) -> &str {
        "shelf"
    }

    async fn put(&self, name: &str, bytes: Vec<u8>) -> Result<(), PlaceError> {
        self.unless(Fault::Down)?;
        self.objects.lock().insert(name.to_owned(), bytes);
        self.unless(Fault::AnswersLost)
    }

    async fn get(&self, name: &str, _: usize) -> Result<Option<Vec<u8>>, PlaceError> {
        self.reads.fetch_add(1, Ordering::Relaxed);
        self.unless(Fault::Down).map(|()| self.objects.lock().get(name).cloned())
    }

    async fn list(&self) -> Result<Vec<String>, PlaceError> {
        self.listings.fetch_add(1, Ordering::Relaxed);
        self.unless(Fault::Down).map(|()| self.objects.lock().keys().cloned().collect())
    }

    async fn delete(&self, name: &str) -> Result<(), PlaceError> {
        self.unless(Fault::Down).map(|()| drop(self.objects.lock().remove(name)))
    }
}

/// A gateway on a network that keeps its data in a folder.
struct Server {
    gateway: Gateway,
    admin: String,
    source: Source,
    folder: tempfile::TempDir,
}

impl Server {
    async fn start(config: Config) -> Self {
        let (folder, mut source) = (tempfile::tempdir().unwrap(), None);
        let network = EmbeddedConfig { data: Some(folder.path().join("data")), ..EmbeddedConfig::default() };
        let state = |mut backend: Backend| {
            source = Some(Source::attach(&mut backend));
            GatewayState::new(backend, config)
        };
        let gateway = Gateway::on_network(network, state).await;
        Self { admin: gateway.login("admin").await, gateway, source: source.unwrap(), folder }
    }

    fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    async fn copy(&self, change: impl FnOnce(&mut CopyPlan)) -> Copy {
        let (shelf, key) = (Arc::new(Shelf::default()), RecoveryKey::generate().unwrap());
        let mut plan = CopyPlan::new(&self.path("data"), Arc::clone(&shelf) as _, key.clone());
        plan.check_every = Duration::from_millis(100);
        change(&mut plan);
        let (copier, (stop, stopping)) = (Copier::start(self.source.clone(), plan).await.unwrap(), watch::channel(false));
        self.gateway.state.watch_copy(copier.monitor());
        Copy { shelf, key, stop, task: tokio::spawn(copier.run(stopping)) }
    }

    async fn caught_up_copy(&self, change: impl FnOnce(&mut CopyPlan)) -> Copy {
        let copy = self.copy(change).await;
        self.copied().await;
        copy
    }

    async fn status(&self) -> Value {
        self.gateway.get("/network/copy", Some(&self.admin)).await.1
    }

    /// Waits until the copy has everything that has happened.
    async fn copied(&self) {
        let now = self.gateway.network.clock().now();
        let is_later = |at: &str| at.parse::<Timestamp>().unwrap() > now;
        eventually("the copy catches up", async || self.status().await["complete_at"].as_str().is_some_and(is_later)).await;
    }

    async fn add_voters(&self, election: &str, numbers: std::ops::Range<usize>) {
        let voters: Vec<_> = numbers.map(|number| json!({"email": format!("member{number}@example.org")})).collect();
        let added = self.gateway.post(&format!("/elections/{election}/voters"), Some(&self.admin), json!({"voters": voters})).await;
        assert_eq!(added.0, 200, "{added:?}");
    }

    /// Prepares a data folder that holds nothing but the keys.
    fn empty_disk(&self, name: &str) -> PathBuf {
        let data = self.path(name);
        std::fs::create_dir(&data).unwrap();
        std::fs::copy(self.path("data/identity.json"), data.join("identity.json")).unwrap();
        data
    }
}

struct Copy {
    shelf: Arc<Shelf>,
    key: RecoveryKey,
    stop: watch::Sender<bool>,
    task: JoinHandle<Result<(), CopyError>>,
}

impl Copy {
    async fn download(&self, server: &Server) -> Download {
        Download::fetch(Arc::clone(&self.shelf) as _, &self.key, server.folder.path()).await.unwrap()
    }

    /// Rebuilds the server in a new data folder, and returns the folder.
    async fn recover(&self, server: &Server) -> PathBuf {
        let data = server.path("new");
        let download = self.download(server).await;
        finish(download.rebuild(&data).await.unwrap(), &data).await;
        data
    }

    async fn stop(self) {
        self.stop.send(true).unwrap();
        self.task.await.unwrap().unwrap();
    }
}

fn store_in(data: &Path) -> RedbStore {
    RedbStore::open(data.join("store.redb"), Arc::new(SystemClock::new())).unwrap()
}

async fn finish(rebuild: Rebuild, data: &Path) -> Rebuilt {
    rebuild.finish(&store_in(data), Options::default(), None).await.unwrap()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn changes_follow_one_by_one_and_none_is_lost_when_a_write_fails() {
    let server = Server::start(roomy()).await;
    assert_eq!(server.status().await, json!({"state": "off", "waits": false}));
    let draft = server.gateway.draft(&server.admin, |_| {}).await;
    server.add_voters(&draft, 0..300).await;
    let copy = server.caught_up_copy(|_| {}).await;
    let bytes = || copy.shelf.objects.lock().values().map(Vec::len).sum::<usize>();
    let whole = bytes();

    for (fault, first) in [(Fault::Down, 300), (Fault::AnswersLost, 301)] {
        *copy.shelf.fault.lock() = fault;
        server.add_voters(&draft, first..first + 1).await;
        eventually("the failure shows", async || server.status().await["state"] == "failing").await;
        *copy.shelf.fault.lock() = Fault::None;
        server.copied().await;
    }
    let path = format!("/elections/{draft}/voters/member7@example.org");
    assert!(server.gateway.send(Method::DELETE, &path, Some(&server.admin), None).await.status().is_success());
    server.copied().await;
    assert!(bytes() - whole < whole / 2, "only the changes were added to {whole} bytes: {}", bytes());
    let download = copy.download(&server).await;
    assert_eq!((download.summary().store.voters, download.summary().store.accounts, download.damage()), (301, 4, None));
    copy.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_copy_has_the_key_of_a_secret_election() {
    let server = Server::start(roomy()).await;
    let copy = server.caught_up_copy(|_| {}).await;
    server.gateway.open(&server.admin, |election| election["secrecy"] = json!("secret")).await;
    server.copied().await;
    let store = store_in(&copy.recover(&server).await);
    let keys = async |store: &dyn Store| {
        let listed = store.list("trustee", KeyClass::Account, "key:", None, 10).await.unwrap();
        listed.into_iter().map(|(key, found)| (key, found.value)).collect::<Vec<_>>()
    };
    let copied = keys(&store).await;
    assert_eq!((copied.len(), &copied), (1, &keys(server.gateway.state.backend().store.as_ref()).await));
    copy.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_copy_has_files_from_before_and_after_it_began() {
    let server = Server::start(roomy()).await;
    let (earlier, later) = (pdf(300_000), pdf(600_000));
    store_file(&server.gateway, &server.admin, "pdf", &earlier).await;
    let copy = server.caught_up_copy(|_| {}).await;
    store_file(&server.gateway, &server.admin, "pdf", &later).await;
    server.copied().await;
    let store = store_in(&copy.recover(&server).await);
    let restored = server.gateway.another(|backend| backend.store = Arc::new(store)).await;
    for file in [earlier, later] {
        assert!(serves(&restored, &file).await);
    }
    restored.stop().await;
    copy.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_copy_follows_the_member_list() {
    let server = Server::start(roomy()).await;
    let import = async |email: &str| {
        expect_status(200, server.gateway.post("/members", Some(&server.admin), json!({"voters": [{"email": email}]})).await);
    };
    import("old@example.org").await;
    let copy = server.caught_up_copy(|_| {}).await;
    import("new@example.org").await;
    server.copied().await;
    let store = store_in(&copy.recover(&server).await);
    let values = async |store: &dyn Store| {
        let listed = store.list("member-list", KeyClass::Account, "", None, 10).await.unwrap();
        listed.into_iter().map(|(key, found)| (key, found.value)).collect::<Vec<_>>()
    };
    assert_eq!(values(&store).await, values(server.gateway.state.backend().store.as_ref()).await);
    copy.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn generations_replace_each_other_and_a_lost_piece_is_written_again() {
    let server = Server::start(roomy()).await;
    let copy = server.copy(|plan| plan.renew_after = Duration::ZERO).await;
    let draft = server.gateway.draft(&server.admin, |_| {}).await;
    let mut seen = BTreeSet::new();
    for round in 0.. {
        server.add_voters(&draft, round..round + 1).await;
        server.copied().await;
        assert_eq!(copy.download(&server).await.summary().store.voters, round as u64 + 1);
        seen.extend(copy.shelf.generations());
        if seen.len() >= 4 {
            break;
        }
    }
    eventually("two generations are kept", async || copy.shelf.generations().len() == 2).await;
    copy.stop().await;

    let server = Server::start(roomy()).await;
    let copy = server.caught_up_copy(|_| {}).await;
    server.gateway.open(&server.admin, |_| {}).await;
    server.copied().await;
    let first = copy.shelf.ends().remove(0);
    copy.shelf.objects.lock().remove(&first);
    eventually("a new generation begins", async || copy.shelf.generations().len() == 2).await;
    let download = copy.download(&server).await;
    assert_eq!((download.summary().store.voters, download.damage()), (2, None));
    copy.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_running_server_stops_when_another_has_taken_its_place() {
    let server = Server::start(roomy()).await;
    let copy = server.caught_up_copy(|_| {}).await;
    let data = copy.recover(&server).await;
    let mut source = None;
    let network = EmbeddedConfig { data: Some(data.clone()), ..EmbeddedConfig::default() };
    let _successor = Gateway::without_accounts(network, |mut backend| {
        source = Some(Source::attach(&mut backend));
        GatewayState::new(backend, roomy())
    })
    .await;
    let copier =
        Copier::start(source.unwrap(), CopyPlan::new(&data, Arc::clone(&copy.shelf) as _, copy.key.clone())).await.unwrap();
    let (_stop, stopping) = watch::channel(false);
    tokio::spawn(copier.run(stopping));
    let ended = tokio::time::timeout(PATIENCE, copy.task).await.unwrap().unwrap();
    assert!(matches!(ended, Err(CopyError::Replaced { .. })), "{ended:?}");
}

impl Server {
    /// Makes a change that the copier must write down, and returns how the copier ends.
    async fn end_after_a_change(&self, copy: Copy) -> Result<(), CopyError> {
        self.gateway.draft(&self.admin, |_| {}).await;
        tokio::time::timeout(PATIENCE, copy.task).await.unwrap().unwrap()
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_machine_that_was_cloned_with_its_memory_notices_the_others_piece() {
    let server = Server::start(roomy()).await;
    let copy = server.caught_up_copy(|plan| plan.check_every = Duration::from_hours(1)).await;
    let (shelf, own) = (Arc::clone(&copy.shelf), copy.shelf.ends().pop().unwrap());
    eventually("its end is noted", async || shelf.objects.lock().get("newest") == Some(&own.clone().into_bytes())).await;
    let number: u64 = own[17..33].parse().unwrap();
    shelf.objects.lock().insert("newest".to_owned(), format!("{}{:016}{}", &own[..17], number + 1, &own[33..]).into_bytes());
    let ended = server.end_after_a_change(copy).await;
    assert!(matches!(ended, Err(CopyError::Twin)), "{ended:?}");
    assert_eq!(shelf.ends().pop(), Some(own), "its own piece would mislead a recovery");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_copy_that_vanishes_confirms_nothing_until_it_is_back_or_claimed() {
    let server = Server::start(roomy()).await;
    let copy = server.copy(|plan| plan.wait = true).await;
    for is_claimed in [false, true] {
        server.copied().await;
        let kept = std::mem::take(&mut *copy.shelf.objects.lock());
        server.gateway.draft(&server.admin, |_| {}).await;
        let has_vanished = async || server.status().await["error"].as_str().is_some_and(|error| error.contains("has vanished"));
        eventually("it is a fault", has_vanished).await;
        if is_claimed {
            allow_claim(&server.path("data")).unwrap();
        } else {
            *copy.shelf.objects.lock() = kept;
        }
        server.copied().await;
        let (download, height) = (copy.download(&server).await, server.gateway.network.replica().head().unwrap().height);
        assert_eq!((download.summary().chains[0].height, download.has_all_confirmed()), (height, true));
    }
    assert!(!server.path("data/claim-copy").exists(), "the consent holds once");
    copy.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_recovery_goes_back_to_a_chosen_time_and_a_drill_only_reads() {
    let server = Server::start(roomy()).await;
    let before = server.gateway.network.clock().now().saturating_sub(Duration::from_secs(1));
    let copy = server.copy(|plan| plan.wait = true).await;
    let (draft, mut times) = (server.gateway.draft(&server.admin, |_| {}).await, Vec::new());
    for round in 0..2 {
        server.add_voters(&draft, round..round + 1).await;
        server.copied().await;
        times.push(server.gateway.network.clock().now());
        server.copied().await;
    }
    let (shelf, key) = (Arc::clone(&copy.shelf), copy.key.clone());
    copy.stop().await;
    let fetch = async |time| Download::fetch_as_of(Arc::clone(&shelf) as _, &key, server.folder.path(), time).await;
    let (early, late) = (fetch(times[0]).await.unwrap(), fetch(Timestamp::MAX).await.unwrap());
    assert_eq!([&early, &late].map(|it| (it.summary().store.voters, it.has_all_confirmed())), [(1, false), (2, true)]);
    assert!(matches!(fetch(before).await, Err(CopyError::TooEarly { .. })));

    let objects = shelf.objects.lock().clone();
    late.rehearse().await.unwrap();
    assert!(*shelf.objects.lock() == objects);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_idle_server_lists_its_copy_only_now_and_then() {
    let server = Server::start(roomy()).await;
    let copy = server.caught_up_copy(|plan| plan.check_every = Duration::from_millis(5)).await;
    let requests = || [&copy.shelf.reads, &copy.shelf.listings].map(|count| count.load(Ordering::Relaxed));
    let [reads, listings] = requests();
    eventually("it checks", async || requests()[0] >= reads + 60).await;
    let [reads, listings] = [requests()[0] - reads, requests()[1] - listings];
    assert!((1..=reads / 10).contains(&listings), "{listings} listings for {reads} reads");
    copy.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nothing_promises_a_ballot_that_the_awaited_copy_lacks() {
    let server = Server::start(Config { ballot_wait: Duration::from_millis(300), ..roomy() }).await;
    let copy = server.copy(|plan| plan.wait = true).await;
    let (gateway, admin) = (&server.gateway, Some(server.admin.as_str()));
    let (id, alice) = (gateway.open(&server.admin, |_| {}).await, gateway.login("alice").await);
    server.copied().await;
    *copy.shelf.fault.lock() = Fault::Down;
    gateway.certify(&id, &alice, &key_of(1)).await;
    let ballot = gateway.ballot(&id, &key_of(1), 1, marks(&[0])).await;
    assert_eq!(gateway.cast(&id, &ballot).await.0, 202);
    eventually("the ledger has it", async || gateway.get(&format!("/elections/{id}"), None).await.1["voted"] == 1).await;
    let hash = ballot.hash();
    let promises = async || {
        let mut statuses = vec![gateway.cast(&id, &ballot).await.0];
        for path in [format!("/ballots/{hash}/receipt"), format!("/board/{id}/checkpoint"), format!("/board/{id}/proof/{hash}")] {
            statuses.push(gateway.send(Method::GET, &path, None, None).await.status().as_u16());
        }
        let status = gateway.get(&format!("/ballots/{hash}"), None).await.1["status"].clone();
        (statuses, status, gateway.get(&format!("/elections/{id}"), Some(&alice)).await.1["hasVoted"].clone())
    };
    assert_eq!(promises().await, (vec![202, 503, 503, 503], json!("pending"), json!(false)));
    let tile = gateway.send(Method::GET, &format!("/board/{id}/tile/0/000.p/1"), None, None).await;
    assert_eq!(tile.headers()["cache-control"], "no-cache", "a restore could change it");
    assert_eq!(gateway.post(&format!("/elections/{id}/close"), admin, json!({})).await.0, 200);
    let bundle = format!("/elections/{id}/bundle");
    assert_eq!(gateway.get(&bundle, admin).await.1["code"], "not_copied_yet", "trustees would decrypt it");

    *copy.shelf.fault.lock() = Fault::None;
    server.copied().await;
    assert_eq!(promises().await, (vec![200, 200, 200, 200], json!("final"), json!(true)));
    assert_eq!(gateway.send(Method::GET, &bundle, admin, None).await.status(), 200);
    copy.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_strike_or_withdrawal_is_confirmed_that_the_awaited_copy_lacks() {
    let server = Server::start(Config { ballot_wait: Duration::from_millis(300), ..roomy() }).await;
    let copy = server.copy(|plan| plan.wait = true).await;
    let gateway = &server.gateway;
    let draft = Draft::new("Board").striking().question(Question::choose_one("Chair", ["Ada", "Bob", "Cyd"]));
    let ann = gateway.office(&server.admin).create(draft).await.unwrap();
    let ben = someone(gateway, "ben", Role::Admin).await;
    ann.enrol((0..5).map(|voter| format!("m{voter}@example.org"))).await.unwrap();
    ann.open().await.unwrap();
    let strike = ann.request_strike(["m1@example.org"], "Left in May").await.unwrap().number;
    let withdrawals = format!("/elections/{}/withdrawals", ann.id());
    let cyd = json!({"contest": 0, "option": 2, "reason": "Moved away"});
    let withdrawal = gateway.post(&withdrawals, Some(&server.admin), cyd).await.1["number"].clone();
    let approvals = [format!("/elections/{}/strikes/{strike}/agree", ann.id()), format!("{withdrawals}/{withdrawal}/agree")];
    server.copied().await;

    *copy.shelf.fault.lock() = Fault::Down;
    for approval in &approvals {
        assert_eq!(gateway.post(approval, Some(&ben), json!({})).await.1["code"], "not_copied_yet", "{approval}");
    }
    *copy.shelf.fault.lock() = Fault::None;
    server.copied().await;
    for approval in &approvals {
        expect_status(200, gateway.post(approval, Some(&ben), json!({})).await);
    }
    copy.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_backup_that_is_taken_during_imports_has_a_roll_that_fits_its_ledger() {
    let server = Server::start(roomy()).await;
    let id = server.gateway.draft(&server.admin, |_| {}).await;
    let (imports, mut files) = (tokio::sync::Mutex::new(()), Vec::new());
    let importing = imports.lock().await;
    let import = async {
        for round in 0..6 {
            server.add_voters(&id, round * 200..(round + 1) * 200).await;
        }
        drop(importing);
    };
    let back_up = async {
        while imports.try_lock().is_err() {
            let file = server.path(&format!("{}.backup", files.len()));
            files.push((server.source.moment().await.unwrap().write(&file, false).await.unwrap().store.voters, file));
        }
    };
    tokio::join!(import, back_up);
    // Each import changes the ledger, and then writes its voters in several steps.
    let (voters, file) = files.iter().find(|(voters, _)| voters % 200 != 0).or(files.last()).unwrap();
    let data = server.empty_disk("restored");
    let rebuilt = finish(Rebuild::prepare(file, &data).await.unwrap().unwrap(), &data).await;
    let size = rebuilt.elections[0].roll_size();
    assert!((*voters..=voters + 200).contains(&size), "{voters} voters, and {size} on the ledger");
    let network = EmbeddedConfig { data: Some(data), ..EmbeddedConfig::default() };
    let restored = Gateway::without_accounts(network, |backend| GatewayState::new(backend, roomy())).await;
    let admin = restored.login("admin").await;
    let published = restored.post(&format!("/elections/{id}/publish"), Some(&admin), json!({})).await.1;
    let listed = restored.get(&format!("/elections/{id}/voters?limit=1"), Some(&admin)).await.1;
    assert_eq!((&published["phase"], &published["roll_size"]), (&json!("scheduled"), &listed["total"]), "{published} {listed}");
    assert!(published["roll_size"].as_u64().unwrap() % 200 == 0, "an interrupted import is completed: {published}");
}

/// Changes the first line that `change` accepts, and gives the file the right checksum again.
fn tampered(file: &Path, mut change: impl FnMut(&mut Value) -> bool) -> String {
    let text = std::fs::read_to_string(file).unwrap();
    let (mut lines, mut is_done): (Vec<_>, _) = (text.lines().map(str::to_owned).collect(), false);
    let mut last: Value = serde_json::from_str(&lines.pop().unwrap()).unwrap();
    for line in &mut lines[2..] {
        let mut value: Value = serde_json::from_str(line).unwrap();
        if !is_done && change(&mut value) {
            let block = || format!("{{\"chain\":{},\"block\":{}}}", value["chain"], value["block"]);
            (*line, is_done) = (if value["block"].is_string() { block() } else { value.to_string() }, true);
        }
    }
    let body: String = lines.iter().filter(|line| *line != "null").map(|line| format!("{line}\n")).collect();
    last["sha256"] = data_encoding::HEXLOWER.encode(&Sha256::digest(&body)).into();
    let path = file.with_extension("tampered");
    std::fs::write(&path, format!("{body}{last}\n")).unwrap();
    verify_server(&path).unwrap_err().to_string()
}

fn in_block(change: impl Fn(&mut FinalizedBlock) -> bool) -> impl FnMut(&mut Value) -> bool {
    move |line| {
        let Some(text) = line["block"].as_str() else { return false };
        let mut block = FinalizedBlock::from_canonical(&STANDARD.decode(text).unwrap()).unwrap();
        let is_changed = change(&mut block);
        line["block"] = STANDARD.encode(block.to_canonical()).into();
        is_changed
    }
}

/// Hands over to the same authorities, in a new epoch.
async fn next_epoch(network: &Embedded) {
    let state = network.replica().state();
    let epoch = Epoch { number: state.epoch().number + 1, ..state.epoch().as_ref().clone() };
    let mut change = ApprovedChange::new(EpochChange { chain: state.chain(), epoch });
    network.identity().authorities.iter().for_each(|key| change.approve(key));
    assert!(matches!(network.submit(&Entry::Change(change), PATIENCE).await.unwrap(), EntryStatus::Final(_)));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_backup_proves_its_chains_across_epochs_and_brings_all_of_them_back() {
    let server = Server::start(roomy()).await;
    let (gateway, network) = (&server.gateway, &server.gateway.network);
    let first = gateway.open(&server.admin, |_| {}).await;
    next_epoch(network).await;
    network.add_chains(3).await.unwrap();
    let second = gateway.open(&server.admin, |_| {}).await;
    let file = server.path("server.backup");
    let made = server.source.moment().await.unwrap().write(&file, false).await.unwrap();
    assert_eq!(verify_server(&file).unwrap(), made);
    assert_eq!(made.chains.iter().map(|end| end.height.0 > 0).collect::<Vec<_>>(), [true, true, false]);

    let forged =
        tampered(&file, in_block(|block| block.certificate.as_mut().map(|signed| signed.signatures[0].1.0[0] ^= 1).is_some()));
    assert!(forged.contains("its certificate is not valid"), "{forged}");
    let changed = tampered(&file, in_block(|block| block.block.entries.pop().is_some()));
    assert!(changed.contains("entries, its header says"), "{changed}");
    let last = made.chains[1].height;
    let is_last = move |block: &mut FinalizedBlock| block.block.header.height == last && block.block.header.epoch == 1;
    let unsigned = tampered(&file, in_block(move |block| is_last(block) && block.certificate.take().is_some()));
    assert!(unsigned.contains("has no certificate"), "{unsigned}");
    let gap = tampered(&file, |line| line["block"].is_string() && !line.take().is_null());
    assert!(gap.contains("does not follow"), "{gap}");
    let hidden = tampered(&file, |line| line["audit"].is_string() && !line.take().is_null());
    assert!(hidden.contains("the audit log"), "{hidden}");

    let data = server.empty_disk("restored");
    let rebuilt = finish(Rebuild::prepare(&file, &data).await.unwrap().unwrap(), &data).await;
    let restores: Vec<_> =
        rebuilt.elections.iter().map(|election| (election.id().to_string(), election.restores().len())).collect();
    assert_eq!(restores, [(first, 1), (second, 1)]);
    // The record is certified like any block, and does not depend on the first authority's ledger.
    std::fs::remove_file(data.join("authority-0.redb")).unwrap();
    let store = Arc::new(store_in(&data));
    Moment::of_folder(&data, store, network.clock().now()).await.unwrap().unwrap().write(&file, true).await.unwrap();
    let heights = |summary: &ServerSummary| summary.chains.iter().map(|end| end.height.0).collect::<Vec<_>>();
    assert_eq!(heights(&verify_server(&file).unwrap()), [heights(&made)[0] + 1, heights(&made)[1] + 1, 0]);
    let restored = Embedded::start(EmbeddedConfig { data: Some(data), ..EmbeddedConfig::default() }).await.unwrap();
    assert!(restored.chain(PartitionId(2)).is_some());
    next_epoch(&restored).await;
    restored.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_generation_from_before_an_erasure_stays() {
    let server = Server::start(roomy()).await;
    let id = server.gateway.open(&server.admin, |_| {}).await;
    let copy = server.caught_up_copy(|_| {}).await;
    let before = copy.shelf.generations();
    erase(&server.gateway, &server.admin, &id).await;
    eventually("the old generation goes", async || copy.shelf.generations().is_disjoint(&before)).await;
    assert_eq!(copy.download(&server).await.summary().store.voters, 0);
    copy.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_server_restored_from_an_older_backup_erases_again() {
    let server = Server::start(roomy()).await;
    let (erased, kept) = (server.gateway.open(&server.admin, |_| {}).await, server.gateway.open(&server.admin, |_| {}).await);
    let file = server.path("older.backup");
    server.source.moment().await.unwrap().write(&file, false).await.unwrap();
    erase(&server.gateway, &server.admin, &erased).await;
    let plan = Plan { folder: server.folder.path().to_owned(), every: Duration::from_hours(24), keep: 1 };
    Schedule::new(plan).run(server.gateway.state.clone(), watch::channel(true).1).await;

    let data = server.empty_disk("restored");
    let rebuilt = finish(Rebuild::prepare(&file, &data).await.unwrap().unwrap(), &data).await;
    assert_eq!(rebuilt.elections.iter().map(|election| election.id().to_string()).collect::<Vec<_>>(), [kept.as_str()]);
    let network = EmbeddedConfig { data: Some(data), ..EmbeddedConfig::default() };
    let restored = Gateway::without_accounts(network, |backend| GatewayState::new(backend, roomy())).await;
    let admin = restored.login("admin").await;
    assert_eq!(restored.get(&format!("/elections/{erased}"), Some(&admin)).await.1["phase"], "cancelled");
    let again = server.path("again.backup");
    let genesis = restored.network.identity().genesis.digest();
    let about = Metadata { network: String::new(), genesis, created_at: restored.network.clock().now(), height: None };
    let ids = [erased.parse().unwrap(), kept.parse().unwrap()];
    assert_eq!(create(restored.state.backend().store.as_ref(), &about, ids, &again, false).await.unwrap().voters, 2);
    let secrets = restored.state.backend().store.list("secrets", KeyClass::Account, "", None, 9).await.unwrap();
    assert_eq!(secrets.len(), 1);
    // The ledger knows of the erasure, so the secret does not count as lost.
    let refused = restored.post(&format!("/elections/{erased}/publish"), Some(&admin), json!({})).await.1;
    assert_ne!(refused["code"], "election_secret_missing", "{refused}");
}
