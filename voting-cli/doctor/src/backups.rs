//! Checks the backups: the newest file, and what a running server says. The age of the files shows a failure only days later, and
//! never its cause.

use std::path::Path;
use std::time::{Duration, SystemTime};

use voting_client::api::ServerTroubles;
use voting_cluster::deploy::{BackupSettings, GatewaySettings};
use voting_core::time::Timestamp;
use voting_gateway_backup::file::Reader;
use voting_gateway_backup::report::Report;
use voting_gateway_backup::{Location, NetworkStore};

use crate::configured::Settings;
use crate::finding::Finding;
use crate::frontend::Frontend;

const FIX: &str = "fix the cause; the server tries again within an hour, or when you restart it (docs/operating/faults.md)";
const MAKE_ONE: &str = "look for `backup` in the server's log; meanwhile make one by hand: voting backup create";

/// Checks the newest backup, if the settings ask for any. A gateway asks Redis who is on duty, if that `has_redis`.
pub(crate) async fn newest(settings: &Settings, has_redis: bool) -> Option<Finding> {
    let backup = settings.web_settings().2?;
    let folder = backup.folder.display();
    let files = std::fs::read_dir(&backup.folder).into_iter().flatten().flatten().map(|entry| entry.path());
    let files = files.filter(|path| path.extension().is_some_and(|ending| ending == "backup"));
    let own = files.filter_map(|path| Some((made_at(&path)?, path))).max();
    if let Some((_, path)) = &own
        && let Err(error) = Reader::open(path).and_then(Reader::check_sum)
    {
        return Some(Finding::bad("backups", format!("the newest cannot be used: {error}"), MAKE_ONE));
    }
    let found = match own {
        Some((made, _)) => judge_age(&format!("in {folder}"), made, backup),
        None => Finding::bad("backups", format!("there is none in {folder}"), MAKE_ONE),
    };
    match settings {
        Settings::Gateway(gateway) if !found.ok && has_redis => Some(of_gateway_on_duty(gateway, backup).await.unwrap_or(found)),
        _ => Some(found),
    }
}

/// Only one gateway at a time makes backups, and its folder may be on another machine.
async fn of_gateway_on_duty(gateway: &GatewaySettings, backup: &BackupSettings) -> Option<Finding> {
    let network = NetworkStore::open(&Location::Redis(Box::new(gateway.clone())), true).await.ok()?;
    let report = Report::read(network.store.as_ref()).await.ok()?.filter(|report| report.gateway != gateway.name)?;
    Some(judge_age(&format!("on {}, which is on duty,", report.gateway), system_time(report.newest?)?, backup))
}

fn judge_age(place: &str, made: SystemTime, backup: &BackupSettings) -> Finding {
    let hours = SystemTime::now().duration_since(made).unwrap_or_default().as_secs() / 3_600;
    let found = format!("the newest {place} is {hours} hours old");
    if hours > 2 * u64::from(backup.every_hours) {
        Finding::bad("backups", found, MAKE_ONE)
    } else {
        Finding::good("backups", found)
    }
}

/// Copying a file changes its time, so that counts only where the header cannot be read.
fn made_at(backup: &Path) -> Option<SystemTime> {
    match Reader::open(backup) {
        Ok(reader) => system_time(reader.metadata().created_at),
        Err(_) => backup.metadata().ok()?.modified().ok(),
    }
}

fn system_time(at: Timestamp) -> Option<SystemTime> {
    SystemTime::UNIX_EPOCH.checked_add(Duration::from_millis(at.as_millis()))
}

/// Returns what the server says is wrong, if it can be asked.
pub(crate) async fn trouble(config: &Path, frontend: &dyn Frontend) -> Option<Finding> {
    let client = frontend.administrator(config).ok()??;
    let listed = client.get::<ServerTroubles>("/network/troubles").await.ok()?;
    let mut causes = Vec::new();
    for trouble in listed.troubles {
        if matches!(trouble.kind.as_str(), "backup" | "old-backups") {
            causes.push(trouble.detail);
        }
    }
    if causes.is_empty() { None } else { Some(Finding::bad("backups", causes.join(". "), FIX)) }
}
