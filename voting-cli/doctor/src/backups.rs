//! Asks a running server about its backups. The age of the files shows a failure only days later, and never its cause.

use std::path::Path;

use voting_client::api::ServerTroubles;

use crate::finding::Finding;
use crate::frontend::Frontend;

const FIX: &str = "fix the cause; the server tries again within an hour, or when you restart it (docs/operating/faults.md)";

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
