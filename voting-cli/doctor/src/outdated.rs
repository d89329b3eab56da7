//! Asks a running server whether its store has lost recent changes.

use std::path::Path;

use crate::finding::Finding;
use crate::frontend::Frontend;

/// Returns a finding for each loss. A server that cannot be asked is reported by other checks.
pub(crate) async fn losses(config: &Path, frontend: &dyn Frontend) -> Vec<Finding> {
    let Ok(Some(client)) = frontend.administrator(config) else { return Vec::new() };
    let list = client.office().outdated().await.unwrap_or_default();
    list.outdated.into_iter().map(|data| Finding::bad("store", data.detail, data.remedy)).collect()
}
