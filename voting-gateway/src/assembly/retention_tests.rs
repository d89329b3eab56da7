//! The retention period on a real server whose clock jumps.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use tokio::time::sleep;
use voting_client::{Draft, Question};
use voting_cluster::clock::{OffsetClock, SystemClock};
use voting_core::ids::ElectionId;
use voting_core::seams::Clock as _;
use voting_gateway_office::erasure::storage::{self, Stage};

use super::Server;

const DAY_MS: i64 = 86_400_000;
/// Only a hang takes this long.
const PATIENCE: Duration = Duration::from_secs(60);

async fn start(folder: &Path, machine: &Arc<OffsetClock>) -> Server {
    Server::builder().data(folder).machine_clock(Arc::clone(machine) as _).start().await.unwrap()
}

async fn is_erased_after_a_look(server: &Server, election: ElectionId) -> bool {
    let erasures = &server.gateway().erasures;
    erasures.look().await.unwrap();
    storage::stage(server.gateway().backend().store.as_ref(), election).await.unwrap() != Stage::Kept
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_doubted_date_erases_nothing_until_it_is_confirmed() {
    let (folder, machine) = (tempfile::tempdir().unwrap(), Arc::new(OffsetClock::new(Arc::new(SystemClock::new()), 0)));
    let server = start(folder.path(), &machine).await;
    let draft = Draft::new("Board").question(Question::choose_one("Chair", ["Ada", "Bob"])).open_ballots();
    let election = server.office().create(draft).await.unwrap().with_patience(PATIENCE);
    election.enrol(["ann@example.org".to_owned()]).await.unwrap();
    election.open().await.unwrap();
    election.cancel("Called off").await.unwrap();
    server.gateway().erasures.set_retention(Some(1)).await.unwrap();
    let (id, overdue) = (election.id(), machine.now().saturating_add(Duration::from_hours(48)));

    machine.shift(365 * DAY_MS);
    assert!(!is_erased_after_a_look(&server, id).await, "after a jump");
    machine.shift(-365 * DAY_MS);
    server.shutdown().await.unwrap();

    // After a short pause, the server goes by the machine's date although it doubts it.
    machine.shift(3 * DAY_MS);
    let server = start(folder.path(), &machine).await;
    let followed = async {
        while server.gateway().backend().clock.now() < overdue {
            sleep(Duration::from_millis(20)).await; // poll interval
        }
    };
    tokio::time::timeout(PATIENCE, followed).await.unwrap();
    assert!(!is_erased_after_a_look(&server, id).await, "after a restart");

    server.gateway().ledgers.confirm_date(machine.now()).unwrap();
    assert!(is_erased_after_a_look(&server, id).await);
    server.shutdown().await.unwrap();
}
