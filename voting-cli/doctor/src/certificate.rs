//! The check of a server that speaks HTTPS itself.

use std::io::ErrorKind;
use std::path::Path;

use voting_gateway::https::CertificateStatus;

use crate::finding::Finding;

const CHECK: &str = "certificate";

/// Reports what the server with this data folder last knew about its certificate.
pub(crate) fn check(data: &Path) -> Finding {
    match CertificateStatus::read(data) {
        Ok(CertificateStatus { problem: Some(problem), .. }) => {
            Finding::bad(CHECK, problem, "correct that; the running server notices by itself. See docs/operating/https.md")
        }
        Ok(CertificateStatus { expires_at: Some(end), .. }) if end > voting_client::system::now() => {
            Finding::good(CHECK, format!("it is valid until {end}"))
        }
        Err(error) if error.kind() != ErrorKind::NotFound => {
            Finding::bad(CHECK, format!("its status cannot be read: {error}"), "run this as root or as the server's user")
        }
        _ => Finding::bad(CHECK, "the server has no valid one yet", "start the server, and check again in a minute"),
    }
}
