//! What a server last knew about its certificate. It is a file, so that commands can read it while HTTPS does not work.

use std::io;
use std::path::Path;

use serde::{Deserialize, Serialize};
use voting_cluster::{durable, private};
use voting_core::Timestamp;

/// The folder for everything about HTTPS, within the data folder.
pub(super) const FOLDER: &str = "https";
const FILE: &str = "status.json";

/// The state of the certificate of a server that speaks HTTPS itself.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct CertificateStatus {
    /// When the certificate in use expires, if there is one.
    pub expires_at: Option<Timestamp>,
    /// What is wrong, in plain English.
    pub problem: Option<String>,
}

impl CertificateStatus {
    /// Reads the status from a server's data folder.
    ///
    /// # Errors
    /// If the server has never run with HTTPS, or the folder belongs to another user.
    pub fn read(data: &Path) -> io::Result<Self> {
        Ok(serde_json::from_slice(&std::fs::read(data.join(FOLDER).join(FILE))?)?)
    }

    pub(super) fn write(&self, data: &Path) -> io::Result<()> {
        let folder = data.join(FOLDER);
        private::create_folder(&folder)?;
        durable::replace(&folder.join(FILE), &serde_json::to_vec(self)?)
    }
}

/// Returns a time as people read it.
pub(super) fn readable(time: Timestamp) -> String {
    let time = i64::try_from(time.as_millis()).ok().and_then(chrono::DateTime::from_timestamp_millis);
    time.unwrap_or_default().format("%Y-%m-%d at %H:%M UTC").to_string()
}
