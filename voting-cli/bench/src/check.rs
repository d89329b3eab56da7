//! Measures the check that precedes a voter's admission: has the store lost changes to their part of the roll?
//!
//! It is timed alone, because two runs of whole voters differ by more than it costs.

use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};

use voting_cluster::clock::SystemClock;
use voting_cluster::local::RedisServers;
use voting_cluster::redis::RedisBackends;
use voting_cluster::store::RedbStore;
use voting_core::ids::ElectionId;
use voting_core::seams::Store;
use voting_gateway_base::store::revisions::{Revisions, Subject};

use crate::bench::temporary_folder;
use crate::error::{Result, failed};
use crate::site::Layout;
use crate::usage::Usage;

/// Long enough for the system's coarse count of processor time.
const DURATION: Duration = Duration::from_secs(1);
const ELECTION: ElectionId = ElectionId([1; 16]);

/// Returns the processor time of one check, in the gateway and in its store.
pub(crate) async fn time_check(layout: Layout) -> Result<Duration> {
    let folder = temporary_folder()?;
    match layout {
        Layout::OneProcess => {
            let store = RedbStore::open(folder.path().join("store.redb"), Arc::new(SystemClock::new())).map_err(failed)?;
            time_on(Arc::new(store), folder.path()).await
        }
        Layout::Deployed => {
            let servers = tokio::task::spawn_blocking(|| RedisServers::cluster(3)).await.map_err(failed)?;
            let redis = RedisBackends::connect(servers.config("bench")).await.map_err(failed)?;
            time_on(Arc::new(redis.store()), folder.path()).await
        }
    }
}

async fn time_on(store: Arc<dyn Store>, folder: &Path) -> Result<Duration> {
    let revisions = Revisions::new(store);
    for subject in Subject::all_of(Some(ELECTION)) {
        revisions.adopt(subject).await.map_err(failed)?;
    }
    let before = Usage::now(folder)?;
    let started = Instant::now();
    let mut checks = 0;
    while checks == 0 || started.elapsed() < DURATION {
        let subjects = Subject::of_entry(ELECTION, &format!("member-{checks}@example.org"));
        revisions.outdated(&subjects).await.map_err(failed)?;
        checks += 1;
    }
    let after = Usage::now(folder)?;
    let used = (after.own_time + after.server_time).saturating_sub(before.own_time + before.server_time);
    Ok(used / checks)
}
