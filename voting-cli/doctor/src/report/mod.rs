//! Collects a bug report: the findings and supporting data.
//!
//! Two measures keep secrets out: only the data listed here is collected, and all text passes through the [`Redactor`].

mod files;
mod logs;
mod redact;
mod settings;

use serde_json::{Value, json};
use voting_client::Client;
use voting_client::system::now;

pub use self::logs::Log;
use self::redact::Redactor;
use crate::doctor::Diagnosis;
use crate::server::anonymous;

impl Diagnosis {
    /// Returns a bug report: findings, versions, settings, status, metrics, sizes of files, and `logs`.
    ///
    /// Secrets are removed, and keys, tokens and addresses become placeholders. Logs are redacted by pattern, so names and
    /// unrecognised passwords remain in them.
    pub async fn report(&self, logs: &[Log]) -> Value {
        let Self { findings, settings, client, processes, .. } = self;
        let mut report = json!({
            "format": "voting-report/1",
            "written": now(),
            "system": {
                "os": std::env::consts::OS,
                "architecture": std::env::consts::ARCH,
                "processors": std::thread::available_parallelism().ok(),
            },
            "findings": findings,
            "versions": processes.versions,
            "settings": settings.as_ref().map(|settings| settings::allowed(settings, self.integration.as_ref())),
            "files": settings.as_ref().map(|settings| files::sizes(settings.data())),
            "heartbeats": processes.heartbeats,
            "server": fetch(client.as_ref(), "/version").await,
            "status": fetch(client.as_ref(), "/network/status").await,
            "metrics": fetch(client.as_ref(), "/metrics").await,
            "logs": logs,
        });
        Redactor::new(settings.as_ref().map(settings::secrets).unwrap_or_default()).value(&mut report);
        report
    }
}

/// Fetches a public endpoint, and returns its JSON, its lines, or the error.
async fn fetch(client: Option<&Client>, path: &str) -> Value {
    let Some(client) = client else { return Value::Null };
    match anonymous(client, path).send_once().await {
        Ok(response) => response.json().unwrap_or_else(|_| {
            String::from_utf8_lossy(&response.bytes).lines().filter(|line| !line.is_empty() && !line.starts_with('#')).collect()
        }),
        Err(error) => json!({ "error": error.to_string() }),
    }
}
