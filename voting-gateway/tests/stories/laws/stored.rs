//! Everything in the store has a declared kind, and a backup brings back what the table of kinds promises. The server
//! tells when its store has gone back in time, and only then.

use std::collections::BTreeSet;
use std::sync::Arc;

use voting_cluster::store::MemoryStore;
use voting_core::codec::Canonical as _;
use voting_core::seams::{Store, StoreKey};
use voting_gateway::backup::{self, Metadata, Options};
use voting_gateway_base::store::{Backup, RecordKind};

use crate::fault::{Checked, Fault, Law, ensure};
use crate::noted_store::{Keys, NotedStore};
use crate::site::Site;

/// The codes with which an election says that the store has lost something.
const TELLS_OF_LOSS: [&str; 3] = ["store_outdated", "election_secret_missing", "server_key_missing"];

/// Returns what the server says may be outdated.
pub(crate) async fn alarms(site: &Site) -> Checked<Vec<String>> {
    Ok(site.office().outdated().await?.outdated.into_iter().map(|data| data.detail).collect())
}

pub(crate) async fn check_no_alarm(site: &Site) -> Checked {
    let alarms = alarms(site).await?;
    ensure!(alarms.is_empty(), NoFalseAlarm, "Nothing was lost, but the server says: {alarms:?}");
    Ok(())
}

/// After the store has gone back, a story keeps every law, or is stopped by a refusal that names the loss.
pub(crate) fn check_after_rollback(outcome: Checked) -> Checked {
    match outcome {
        Err(fault) if !fault.code.as_deref().is_some_and(|code| TELLS_OF_LOSS.contains(&code)) => {
            Err(Fault { law: Law::ALossIsHarmlessOrTold, ..fault })
        }
        _ => Ok(()),
    }
}

pub(crate) fn check_declared(site: &Site) -> Checked {
    for key in site.keys.lock().unwrap().iter() {
        ensure!(RecordKind::of(key.tag(), key.path()).is_some(), ABackupHasEverything, "{key} is of no declared kind.");
    }
    Ok(())
}

/// Backs the store up as a network does, restores that into an empty one, and compares the two.
pub(crate) async fn check_backup(site: &Site) -> Checked {
    let backend = site.backend();
    let original = backend.store.snapshot().await.unwrap().unwrap();
    let elections: Vec<_> = backend.replica.state().elections().map(|election| election.id()).collect();
    let genesis = backend.genesis.digest();
    let metadata = Metadata { network: backend.genesis.network.clone(), genesis, created_at: backend.clock.now(), height: None };
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("backup");
    let restored = NotedStore { inner: Arc::new(MemoryStore::new(Arc::clone(&backend.clock))), keys: Keys::default() };
    let failed = |error| Fault::new(Law::ABackupHasEverything, format!("A backup or its restore fails: {error}"));
    backup::create(original.as_ref(), &metadata, elections, &file, false).await.map_err(failed)?;
    backup::restore(&restored, &file, genesis, Options::default()).await.map_err(failed)?;

    let mut keys: BTreeSet<StoreKey> = site.keys.lock().unwrap().clone();
    keys.append(&mut restored.keys.lock().unwrap());
    for key in &keys {
        let Some(kind) = RecordKind::of(key.tag(), key.path()) else { continue };
        if kind.backup() == Backup::Always || kind == RecordKind::VoterCount {
            let before = value_of(original.as_ref(), kind, key).await;
            let after = value_of(&restored, kind, key).await;
            ensure!(before == after, ABackupHasEverything, "The {kind:?} {key} is {before:?}, but {after:?} after a restore.");
        }
    }
    Ok(())
}

async fn value_of(store: &dyn Store, kind: RecordKind, key: &StoreKey) -> Option<String> {
    let value = store.get(key).await.unwrap().map(|found| found.value.escape_ascii().to_string());
    // A restore counts the voters again, and writes no zeros.
    value.filter(|value| kind != RecordKind::VoterCount || value != "0")
}
