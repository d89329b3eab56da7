//! Writes one file for a bug report: the findings and supporting data.
//!
//! Two measures keep secrets out: only the data listed here is collected, and all text passes through the [`Redactor`].

mod files;
mod logs;
mod redact;
mod settings;

use std::path::{Path, PathBuf};

use reqwest::Method;
use serde_json::{Value, json};

use self::redact::Redactor;
use super::Diagnosis;
use crate::client::{Auth, Body, Client};
use crate::exit::Result;
use crate::session::now;
use crate::state;

/// Writes the report to a new file. Returns warnings about missing data.
pub(super) async fn write(to: &Path, diagnosis: &Diagnosis, config: Option<&Path>, log_files: &[PathBuf]) -> Result<Vec<String>> {
    let Diagnosis { findings, settings, client, processes, .. } = diagnosis;
    let (logs, lacking) = logs::gather(log_files, config)?;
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
        "settings": settings.as_ref().map(settings::allowed),
        "files": settings.as_ref().map(|settings| files::sizes(settings.data())),
        "heartbeats": processes.heartbeats,
        "server": fetch(client.as_ref(), "/version").await,
        "status": fetch(client.as_ref(), "/network/status").await,
        "metrics": fetch(client.as_ref(), "/metrics").await,
        "logs": logs,
    });
    Redactor::new(settings.as_ref().map(settings::secrets).unwrap_or_default()).value(&mut report);
    if state::write_new(to, format!("{report:#}\n").as_bytes())? { Ok(lacking) } else { Err(super::report_exists(to)) }
}

/// Fetches a public endpoint, and returns its JSON, its lines, or the error.
async fn fetch(client: Option<&Client>, path: &str) -> Value {
    let Some(client) = client else { return Value::Null };
    match client.call(Method::GET, path, Body::Empty, Auth::None).await {
        Ok(response) => response.json().unwrap_or_else(|_| {
            String::from_utf8_lossy(&response.bytes).lines().filter(|line| !line.is_empty() && !line.starts_with('#')).collect()
        }),
        Err(error) => json!({ "error": client.explain(error).what }),
    }
}
