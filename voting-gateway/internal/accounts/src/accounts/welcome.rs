//! The link with which a new server's owner becomes its first administrator.
//!
//! It is made before the first start, when there is no store yet, so its hash waits in a file of the data folder. It works once,
//! for a week, and only while the server has no account.

use std::collections::BTreeSet;
use std::io;
use std::path::{Path, PathBuf};
use std::time::Duration;

use data_encoding::BASE64URL_NOPAD;
use serde::{Deserialize, Serialize};
use tokio::sync::Mutex;
use tracing::warn;
use voting_api::codes::Code;
use voting_cluster::private;
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::{constant_time_eq, random_bytes, sha256_hex};

use super::service::People;
use super::{AccountError, Role};

const FILE: &str = "welcome.json";
const PAGE: &str = "/app/welcome";
/// Time enough to get a domain and a certificate for the new server.
const LINK_TTL: Duration = Duration::from_secs(7 * 24 * 3_600);
/// Bytes that cannot be guessed.
const SECRET_BYTES: usize = 24;

#[derive(Serialize, Deserialize)]
struct Waiting {
    hash: String,
    ends_at: Timestamp,
}

/// Returns a link that makes its holder the first administrator of the server with this data folder. It works once, for a week,
/// and only while that server has no account.
///
/// # Errors
/// If the folder cannot be written, or the operating system gives no randomness.
pub fn welcome_link(data: &Path, public_url: &str, now: Timestamp) -> io::Result<String> {
    let token = BASE64URL_NOPAD.encode(&random_bytes::<SECRET_BYTES>().map_err(io::Error::other)?);
    let waiting = Waiting { hash: sha256_hex(&token), ends_at: now.saturating_add(LINK_TTL) };
    private::create_folder(data)?;
    private::write(&data.join(FILE), &serde_json::to_vec(&waiting)?)?;
    Ok(format!("{}{PAGE}#{token}", public_url.trim_end_matches('/')))
}

/// Redeems a server's link.
pub struct Welcome {
    /// Locked while the link is redeemed, so that two holders cannot both get an account.
    file: Mutex<PathBuf>,
}

impl Welcome {
    pub fn within(data: &Path) -> Self {
        Self { file: Mutex::new(data.join(FILE)) }
    }

    /// Creates the administrator's account, and returns its id and the token that sets its password. A refusal does not use the link up.
    pub async fn redeem(
        &self,
        people: &People,
        token: &str,
        (email, name): (&str, &str),
        now: Timestamp,
    ) -> Result<(String, String), Problem> {
        let file = self.file.lock().await;
        let waiting = std::fs::read(&*file).ok().and_then(|json| serde_json::from_slice::<Waiting>(&json).ok());
        let fits = |Waiting { hash, ends_at }| now < ends_at && constant_time_eq(hash.as_bytes(), sha256_hex(token).as_bytes());
        if !waiting.is_some_and(fits) || !people.all().await?.is_empty() {
            return Err(Code::InvalidWelcomeLink.into());
        }
        let invited = people.invite(email, name, BTreeSet::from([Role::Admin])).await.map_err(AccountError::into_problem)?;
        let account = invited.ok_or(Code::InvalidWelcomeLink)?;
        let issued = people.issue_setup_token(&account.email, now).await.map_err(AccountError::into_problem)?;
        if let Err(error) = std::fs::remove_file(&*file) {
            warn!(%error, "the first administrator's link could not be deleted; it is refused while there are accounts");
        }
        Ok((account.id, issued.ok_or(Code::InvalidWelcomeLink)?))
    }
}
