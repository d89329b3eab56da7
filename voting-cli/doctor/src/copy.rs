//! Checks the continuous copy of `voting serve`.

use std::path::Path;

use voting_client::api::{CopyState, CopyStatus};
use voting_cluster::deploy::{CopySettings, Overrides, ServeSettings};
use voting_gateway::backup::copy::{CopyError, CopyPlan, last_location};
use voting_gateway::backup::moving::has_left;

use crate::finding::Finding;
use crate::frontend::{Cause, Frontend};
use crate::server::is_silence;

const CHECK: &str = "copy";
const NONE: &str = "none is set up, so the backups must leave this machine in another way (docs/operating/lost-server.md)";
const MEND: &str = "check that the place can be reached and has room: a share must be mounted, and a bucket's access key valid. The server keeps trying";

/// Asks the running server about its copy. If none runs, it tries the place itself.
pub(crate) async fn check(config: &Path, settings: &ServeSettings, frontend: &dyn Frontend) -> Finding {
    if has_left(&settings.data) {
        return Finding::bad(CHECK, "this server has been moved to another machine", "leave it off here, and check it there");
    }
    let Some(copy) = &settings.copy else {
        let unasked = || {
            let detail = format!("the server copies to {}, but does not answer", last_location(&settings.data)?);
            Some(Finding::bad(CHECK, detail, "look at the end of its log, which says why it has stopped: journalctl -u voting"))
        };
        return stored(config, &settings.data, frontend).await.or_else(unasked).unwrap_or_else(|| Finding::good(CHECK, NONE));
    };
    match frontend.administrator(config) {
        Ok(Some(client)) => match client.get::<CopyStatus>("/network/copy").await {
            Ok(status) => return judge(status, copy, &settings.data),
            Err(error) if is_silence(&error) => {}
            Err(error) => return frontend.failed(CHECK, error),
        },
        Ok(None) => {}
        Err(fault) => return Finding::of_fault(CHECK, fault),
    }
    frontend.finding(CHECK, reach(config, settings).await)
}

/// Judges a copy that was set up in the browser. Only the running server knows of it.
async fn stored(config: &Path, data: &Path, frontend: &dyn Frontend) -> Option<Finding> {
    let status = frontend.administrator(config).ok()??.get::<CopyStatus>("/network/copy").await.ok()?;
    let copy = CopySettings::to(status.place.as_deref()?);
    Some(judge(status, &copy, data))
}

fn judge(status: CopyStatus, copy: &CopySettings, data: &Path) -> Finding {
    let since = status.complete_at.map_or("it has never been complete".to_owned(), |at| format!("it was last complete at {at}"));
    let effect = if status.waits { "new ballots stay pending" } else { "newer ballots would be lost with this machine" };
    match (status.state, status.error) {
        (_, Some(error)) => Finding::bad(CHECK, format!("{error}; {since}, and {effect}"), MEND),
        (CopyState::Current, None) if copy.bucket().is_none() && is_same_disk(Path::new(&copy.to), data) => {
            Finding::good(CHECK, format!("{} is up to date, but on the same disk as the server's data", copy.to))
        }
        (CopyState::Current, None) => Finding::good(CHECK, format!("{} is up to date", copy.to)),
        (CopyState::Off, None) => Finding::bad(CHECK, "the server was started before backup.to was set", "restart it"),
        (_, None) => Finding::bad(CHECK, format!("{} is behind: {since}, and {effect}", copy.to), MEND),
    }
}

async fn reach(config: &Path, settings: &ServeSettings) -> Result<String, Cause> {
    let Some(plan) = CopyPlan::from_settings(settings, config, &Overrides::default())? else { return Ok(String::new()) };
    plan.place.list().await.map_err(CopyError::from)?;
    Ok(format!("{} can be reached", plan.place.name()))
}

#[cfg(unix)]
fn is_same_disk(one: &Path, other: &Path) -> bool {
    use std::os::unix::fs::MetadataExt as _;
    one.metadata().ok().zip(other.metadata().ok()).is_some_and(|(one, other)| one.dev() == other.dev())
}

#[cfg(not(unix))]
fn is_same_disk(_: &Path, _: &Path) -> bool {
    false
}
