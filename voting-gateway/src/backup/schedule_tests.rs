//! A network's backups around announcements and losses. The schedule has a manual clock.

use std::sync::atomic::Ordering;

use tempfile::TempDir;
use voting_client::{Draft, Question};
use voting_core::seams::{Clock as _, ManualClock, Store};
use voting_core::state::Record;
use voting_gateway_base::store::RecordKind;

use super::*;
use crate::backup::{Options, announced, restore, verify};
use crate::{Config, Server};

const DAY: Duration = Duration::from_hours(24);
const VOTERS: [&str; 3] = ["ann@example.org", "ben@example.org", "cem@example.org"];

struct Network {
    server: Server,
    /// The gateway on duty.
    duty: GatewayState,
    clock: Arc<ManualClock>,
    folder: TempDir,
    schedule: Schedule,
}

fn plan(folder: &Path) -> Plan {
    Plan { folder: folder.to_owned(), every: DAY, keep: 1 }
}

async fn draft(server: &Server) -> ElectionId {
    let election =
        server.office().create(Draft::new("Board").question(Question::choose_one("Chair", ["Ada", "Bob"]))).await.unwrap();
    election.enrol(VOTERS).await.unwrap();
    election.id()
}

impl Network {
    async fn start() -> Self {
        let server = Server::builder().configure_network(|network| network.authorities = Some(1)).start().await.unwrap();
        let mut backend = server.gateway().backend().clone();
        let clock = Arc::new(ManualClock::new(backend.clock.now()));
        backend.clock = Arc::clone(&clock) as _;
        let folder = tempfile::tempdir().unwrap();
        let schedule = Schedule::new(plan(folder.path()));
        Self { server, duty: GatewayState::new(backend, Config::default()), clock, folder, schedule }
    }

    fn store(&self) -> &dyn Store {
        self.duty.backend().store.as_ref()
    }

    async fn announce(&self) -> ElectionId {
        let id = draft(&self.server).await;
        self.server.office().election(id).publish_now().await.unwrap();
        id
    }

    async fn cancel(&self, id: ElectionId) {
        self.server.gateway().elections.cancel(id, "Its key is lost.".to_owned()).await.unwrap();
    }

    async fn after(&mut self, time: Duration) -> Option<Result<Summary, BackupError>> {
        self.clock.advance(time);
        self.schedule.run_if_due(&self.duty).await
    }

    /// Hands the duty to a gateway that has no backups of its own.
    fn change_duty(&mut self) -> TempDir {
        let folder = tempfile::tempdir().unwrap();
        self.schedule = Schedule::new(plan(folder.path()));
        std::mem::replace(&mut self.folder, folder)
    }

    async fn lose(&self, kinds: &[RecordKind], id: ElectionId) {
        for kind in kinds {
            if *kind == RecordKind::TrusteeKey {
                kind.delete_all(self.store(), &[]).await.unwrap();
            } else {
                kind.delete_all(self.store(), &[&id]).await.unwrap();
            }
        }
    }

    async fn restore(&self, file: &Path) {
        restore(self.store(), file, self.duty.backend().genesis.digest(), Options::default()).await.unwrap();
    }

    fn trouble(&self) -> Option<String> {
        self.duty.troubles.current().remove(&Trouble::Backup)
    }
}

fn files(folder: &TempDir) -> Vec<PathBuf> {
    std::fs::read_dir(folder.path()).unwrap().map(|entry| entry.unwrap().path()).collect()
}

const ROLL: [RecordKind; 2] = [RecordKind::Voter, RecordKind::VoterCount];
const ALL: [RecordKind; 4] = [RecordKind::Voter, RecordKind::VoterCount, RecordKind::ElectionSecret, RecordKind::TrusteeKey];

#[test]
fn attempts_become_rarer_but_never_stop() {
    let waits: Vec<u64> = (0..8).map(|failures| retry_after(failures).as_secs()).collect();
    assert_eq!(waits, [60, 120, 240, 480, 960, 1920, 3600, 3600]);
    assert_eq!(retry_after(u32::MAX), RETRY_MAX);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_announcement_returns_with_its_backup_or_with_a_warning() {
    let server = Server::builder().configure_network(|network| network.authorities = Some(1)).start().await.unwrap();
    let state = server.gateway().clone();
    let is_warned = async || {
        let announced = server.office().election(draft(&server).await).publish_now().await.unwrap();
        announced.election.full.lacks_backup == Some(true)
    };
    assert!(!is_warned().await, "a whole server needs no extra backup");
    state.is_in_network.store(true, Ordering::Relaxed);

    let (stop, stopping) = watch::channel(false);
    let off = tokio::spawn(announced::report_no_backups(state.clone(), stopping));
    assert!(is_warned().await, "backups are off");
    stop.send_replace(true);
    off.await.unwrap();

    let outer = tempfile::tempdir().unwrap();
    let folder = outer.path().join("backups");
    std::fs::write(&folder, "in the way").unwrap();
    let (stop, stopping) = watch::channel(false);
    let on = tokio::spawn(run(state.clone(), plan(&folder), stopping));
    assert!(is_warned().await, "backups fail");

    std::fs::remove_file(&folder).unwrap();
    for rolls in [4, 5] {
        assert!(!is_warned().await);
        let newest = backups_in(&folder, server.genesis().digest()).unwrap().present.pop().unwrap().1;
        assert_eq!(verify(&newest).unwrap().rolls, rolls);
    }
    stop.send_replace(true);
    on.await.unwrap();
    server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn several_changes_to_an_announced_roll_share_one_backup() {
    let mut network = Network::start().await;
    let id = network.announce().await;
    network.after(Duration::ZERO).await.unwrap().unwrap();
    for late in ["dan@example.org", "eve@example.org"] {
        voting_gateway_rolls::roll::add(network.store(), id, &[voting_gateway_rolls::roll::Voter::new(late)]).await.unwrap();
        assert!(network.after(CHANGES_GAP / 4).await.is_none());
    }
    assert_eq!(network.after(CHANGES_GAP / 2).await.unwrap().unwrap().voters, 5);
    assert!(network.after(CHANGES_GAP).await.is_none());

    network.server.office().election(id).replace_link(VOTERS[0]).await.unwrap();
    network.after(Duration::ZERO).await.expect("a replaced link is a change").unwrap();
    draft(&network.server).await;
    assert!(network.after(CHANGES_GAP).await.is_none(), "a draft can wait");
    network.server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_store_that_has_lost_data_displaces_no_backup_and_a_restore_ends_the_trouble() {
    let mut network = Network::start().await;
    let id = network.announce().await;
    network.after(Duration::ZERO).await.unwrap().unwrap();
    let losses: [(&[RecordKind], _, _); 4] = [
        (&ALL, LEAST_GAP, "all accounts and rolls"),
        (&[RecordKind::ElectionSecret], LEAST_GAP, "the secret of `Board`"),
        (&ROLL, CHANGES_GAP, "3 of the 3 voters of `Board`"),
        (&[RecordKind::TrusteeKey], DAY, "the key of `Board`"),
    ];
    for is_finished in [false, true] {
        for (kinds, noticed_after, named) in losses {
            let good = files(&network.folder);
            network.lose(kinds, id).await;
            network.after(if is_finished { DAY } else { noticed_after }).await.expect(named).unwrap_err();
            let trouble = network.trouble().unwrap();
            assert!(trouble.contains(named) && trouble.contains(good[0].to_str().unwrap()), "{trouble}");
            network.after(30 * DAY).await.unwrap().unwrap_err();
            assert_eq!(files(&network.folder), good);

            network.restore(&good[0]).await;
            assert_eq!(network.after(RETRY_MAX).await.unwrap().unwrap().voters, 3);
            assert_eq!(network.trouble(), None);
        }
        if !is_finished {
            network.cancel(id).await;
        }
    }
    network.server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_gateway_without_an_earlier_backup_asks_the_ledger() {
    let mut network = Network::start().await;
    let id = network.announce().await;
    network.after(Duration::ZERO).await.unwrap().unwrap();
    let first = network.change_duty();
    network.lose(&ROLL, id).await;
    network.after(LEAST_GAP).await.unwrap().unwrap_err();
    assert!(network.trouble().unwrap().contains("3 of the 3 voters of `Board`"));

    network.cancel(id).await;
    network.lose(&ALL, id).await;
    network.after(Duration::ZERO).await.unwrap().unwrap_err();
    assert!(network.trouble().unwrap().contains("all accounts and rolls"), "finished elections count too");
    network.duty.create_account("new@example.org", "New", "newcomerpass", &[], crate::PasswordRule::Demo).await.unwrap();
    network.after(RETRY_MAX).await.unwrap().expect_err("a new account does not make up for the loss");
    assert!(files(&network.folder).is_empty());

    network.restore(&files(&first)[0]).await;
    network.after(Duration::ZERO).await.expect("it does not wait for the next attempt").unwrap();
    network.server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_old_restore_excuses_no_later_loss() {
    let mut network = Network::start().await;
    let id = network.announce().await;
    voting_gateway_office::erasure::note_restore(network.store(), network.server.gateway().backend().clock.now()).await.unwrap();
    network.lose(&[RecordKind::TrusteeKey], id).await;
    network.after(DAY).await.unwrap().unwrap_err();
    assert!(network.trouble().unwrap().contains("the key of `Board`"));
    network.server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_key_that_no_backup_has_stops_backups_only_until_a_cancellation_or_a_restore() {
    let mut network = Network::start().await;
    network.after(Duration::ZERO).await.unwrap().unwrap();
    let cancelled = network.announce().await;
    network.lose(&[RecordKind::ElectionSecret], cancelled).await;
    network.after(LEAST_GAP).await.unwrap().unwrap_err();
    assert!(network.trouble().unwrap().contains("cancel it"));
    network.cancel(cancelled).await;
    network.after(LEAST_GAP).await.unwrap().unwrap();

    let left_open = network.announce().await;
    network.lose(&[RecordKind::ElectionSecret], left_open).await;
    // Dated by the schedule's clock, which is by now ahead of the ledger's.
    network.clock.advance(DAY);
    voting_gateway_office::erasure::note_restore(network.store(), network.clock.now()).await.unwrap();
    network.after(LEAST_GAP).await.unwrap().expect_err("the restore may still be running");
    network.after(Duration::from_mins(10)).await.unwrap().unwrap();
    assert_eq!(network.trouble(), None);
    assert!(!Report::read(network.store()).await.unwrap().unwrap().saved.contains(&left_open));
    assert!(network.after(CHANGES_GAP).await.is_none());
    network.after(DAY).await.unwrap().expect("it stays given up");
    network.server.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_backup_is_deleted_while_the_store_is_outdated() {
    let mut network = Network::start().await;
    network.after(Duration::ZERO).await.unwrap().unwrap();
    network.duty.troubles.set(Trouble::Outdated, Some("The accounts may be outdated.".to_owned()));
    network.after(DAY).await.unwrap().unwrap();
    assert_eq!(files(&network.folder).len(), 2);
    network.server.shutdown().await.unwrap();
}

/// A counted election cannot be cancelled, and a meeting with held figures is erased without ever finishing.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_election_that_is_counted_or_erased_awaits_no_backup_and_stops_none() {
    let mut network = Network::start().await;
    let running = network.announce().await;
    let counted = network.server.office().election(draft(&network.server).await);
    counted.open().await.unwrap();
    counted.close_unpublished().await.unwrap();
    network.lose(&[RecordKind::ElectionSecret], counted.id()).await;
    let erased = network.announce().await;
    network.server.gateway().ledgers.ensure_record(erased, Record::Erased).await.unwrap();

    assert_eq!(running_elections(&network.duty), BTreeSet::from([running]));
    network.after(Duration::ZERO).await.unwrap().unwrap();
    network.server.shutdown().await.unwrap();
}
