//! Checks the ledgers and the store of a stopped server. A running one checked them when it started.

use std::path::Path;

use voting_cluster::embedded::{FIRST_START, Identity};
use voting_cluster::ledger::find_damage;

use crate::configured::Settings;
use crate::finding::Finding;

const SERVER_FIX: &str = "delete nothing, and check the disk; a start rebuilds one damaged ledger from the others, and for more, \
    see \"Damaged and missing files\" in docs/operating/faults.md";
const AUTHORITY_FIX: &str = "check the disk, and follow \"An authority's disk is lost\" in docs/operating/faults.md";

/// Returns nothing if the server is running, or has never run.
pub(crate) async fn check(settings: &Settings) -> Option<Finding> {
    let data = settings.data().to_owned();
    let examine = match settings {
        Settings::Serve(_) => of_server,
        Settings::Node(_) => of_authority,
        Settings::Gateway(_) => return None, // it has only copies of the authorities' blocks
    };
    tokio::task::spawn_blocking(move || examine(&data)).await.ok()?
}

fn of_server(data: &Path) -> Option<Finding> {
    if data.join(FIRST_START).exists() {
        return None;
    }
    let genesis = Identity::load(data).ok()?.genesis;
    let mut stems: Vec<_> = genesis.epoch.authorities.iter().map(|authority| authority.name.as_str()).collect();
    stems.push("store");
    Some(judge(&find_damage(data, &stems)?, SERVER_FIX))
}

fn of_authority(data: &Path) -> Option<Finding> {
    if !data.join("ledger.redb").exists() && !data.join("ledger.redb.identity").exists() {
        return None;
    }
    Some(judge(&find_damage(data, &["ledger"])?, AUTHORITY_FIX))
}

fn judge(faults: &[String], fix: &str) -> Finding {
    if faults.is_empty() {
        return Finding::good("ledgers", "their files are intact");
    }
    Finding::bad("ledgers", format!("damaged or missing files: {}", faults.join("; ")), fix)
}
