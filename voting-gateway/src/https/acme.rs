//! Obtains certificates by ACME (RFC 8555), with the challenge `http-01`.
//!
//! Each pair of name and authority has a folder, so changing either starts afresh:
//!
//! ```text
//!  DATA/https/NAME-HASH/account.json      the account's key
//!                       certificate.pem   the chain and its key, in one file so that they change together
//!                       attempt.json      the last order, if it failed
//! ```

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, Instant};

use instant_acme::{
    Account, AccountCredentials, AuthorizationStatus, ChallengeType, Identifier, NewAccount, NewOrder, Order, OrderStatus,
    RetryPolicy,
};
use parking_lot::Mutex;
use serde::Serialize;
use serde::de::DeserializeOwned;
use tracing::info;
use voting_cluster::{durable, private};
use voting_core::Timestamp;
use voting_gateway_base::secrets::sha256_hex;
use voting_gateway_settings::HttpsSettings;

use super::attempt::Attempt;
use super::certificate::Certificate;
use super::failure::Failure;
use super::status::{FOLDER, readable};
use super::transport::Transport;

const ACCOUNT_FILE: &str = "account.json";
const CERTIFICATE_FILE: &str = "certificate.pem";
const ATTEMPT_FILE: &str = "attempt.json";
/// How long to wait for the authority's check, and then for the certificate. Some authorities take many minutes, and a new
/// order would join the end of their queue again.
const POLLING: RetryPolicy = RetryPolicy::new().backoff(1.2).timeout(Duration::from_mins(30));

/// The token that the authority is about to ask for, and the answer to it.
pub(super) type OpenChallenge = Arc<Mutex<Option<(String, String)>>>;

/// A server's dealings with its certificate authority.
pub(super) struct Acme {
    host: String,
    directory: String,
    folder: PathBuf,
    transport: Transport,
    challenge: OpenChallenge,
    last: Option<Attempt>,
}

impl Acme {
    pub(super) fn new(settings: &HttpsSettings, host: &str, data: &Path, challenge: OpenChallenge) -> Result<Self, String> {
        let directory = settings.directory.clone();
        let transport = Transport::new(&directory, settings.directory_ca_file.as_deref())?;
        let folder = data.join(FOLDER).join(format!("{host}-{:.8}", sha256_hex(&directory)));
        let last = read::<Attempt>(&folder.join(ATTEMPT_FILE)).filter(|attempt| attempt.is_counted);
        Ok(Self { host: host.to_owned(), directory, folder, transport, challenge, last })
    }

    pub(super) fn certificate_file(&self) -> PathBuf {
        self.folder.join(CERTIFICATE_FILE)
    }

    /// Returns why the last order failed, and when the next one is due.
    pub(super) fn problem(&self) -> Option<String> {
        let last = self.last.as_ref()?;
        let reason = last.reason.as_deref().unwrap_or("the server stopped during the last attempt");
        Some(format!("{reason}. The server tries again on {}", readable(last.next_at)))
    }

    /// Orders a certificate and stores it, unless the pause after a failure still lasts.
    pub(super) async fn renew(&mut self, now: Timestamp) {
        if self.last.as_ref().is_some_and(|last| !last.is_over(now)) {
            return;
        }
        let attempt = Attempt::after(self.last.as_ref(), now);
        let begun = Instant::now();
        let ordered = self.order(&attempt).await;
        *self.challenge.lock() = None;
        // An attempt counts its pause from its beginning, and the authority from its refusal.
        let asked = self.transport.take_asked_pause().map(|pause| pause.saturating_add(begun.elapsed()));
        if matches!(ordered, Err(Failure::NoAccount | Failure::AccountClosed(_))) {
            let _ = fs::remove_file(self.folder.join(ACCOUNT_FILE)); // if it stays, the next attempt fails in the same way
        }
        self.last = match ordered {
            Ok(pem) => self.keep(&pem, now).err().map(|failure| attempt.wasted(&failure)),
            Err(failure) => Some(attempt.failed(&failure, asked)),
        };
        // If this fails, the record from before the order stays, and has a pause too.
        let _ = match &self.last {
            Some(last) => self.write(ATTEMPT_FILE, last),
            None => fs::remove_file(self.folder.join(ATTEMPT_FILE)),
        };
    }

    /// Returns a new chain with its key, as PEM.
    async fn order(&self, attempt: &Attempt) -> Result<String, Failure> {
        // First, so that neither a crash nor a full disk leads to an order at every start.
        self.write(ATTEMPT_FILE, attempt)?;
        info!(name = %self.host, authority = %self.directory, "ordering a certificate");
        let names = [Identifier::Dns(self.host.clone())];
        let mut order = self.account().await?.new_order(&NewOrder::new(&names)).await.map_err(Failure::of_new_order)?;
        self.offer_proof(&mut order).await?;
        let checked = order.poll_ready(&POLLING).await;
        if !matches!(checked, Ok(OrderStatus::Ready)) {
            let failure = checked.err().map_or_else(|| Failure::Refused("the order is invalid".to_owned()), Failure::from);
            return Err(failed_challenge(&mut order).await.unwrap_or(failure));
        }
        let key = order.finalize().await?;
        Ok(format!("{}\n{key}", order.poll_certificate(&POLLING).await?))
    }

    async fn account(&self) -> Result<Account, Failure> {
        let builder = Account::builder_with_http(Box::new(self.transport.clone()));
        if let Some(credentials) = read::<AccountCredentials>(&self.folder.join(ACCOUNT_FILE)) {
            return Ok(builder.from_credentials(credentials).await?);
        }
        // The settings are refused unless `accept_terms` is true.
        let new = NewAccount { contact: &[], terms_of_service_agreed: true, only_return_existing: false };
        let (account, credentials) = builder.create(&new, self.directory.clone(), None).await?;
        self.write(ACCOUNT_FILE, &credentials)?;
        info!(authority = %self.directory, "opened an account, and accepted the authority's terms as https.accept_terms says");
        Ok(account)
    }

    /// Puts the answer on port 80, and asks the authority to fetch it. A recent proof may still be valid.
    async fn offer_proof(&self, order: &mut Order) -> Result<(), Failure> {
        let mut authorizations = order.authorizations();
        while let Some(authorization) = authorizations.next().await {
            let mut authorization = authorization?;
            if !matches!(authorization.status, AuthorizationStatus::Pending) {
                continue;
            }
            let Some(mut challenge) = authorization.challenge(ChallengeType::Http01) else {
                return Err(Failure::Refused("it offers no check on port 80".to_owned()));
            };
            let answer = challenge.key_authorization().as_str().to_owned();
            *self.challenge.lock() = Some((challenge.token.clone(), answer));
            challenge.set_ready().await?;
        }
        Ok(())
    }

    fn keep(&self, pem: &str, now: Timestamp) -> Result<(), Failure> {
        let certificate = Certificate::from_pem(pem.as_bytes(), &self.host).map_err(Failure::Answer)?;
        private::create_folder(&self.folder)?;
        durable::replace(&self.folder.join(CERTIFICATE_FILE), pem.as_bytes())?;
        if certificate.is_due(now) { Err(Failure::Clock) } else { Ok(()) }
    }

    fn write(&self, name: &str, value: &impl Serialize) -> std::io::Result<()> {
        private::create_folder(&self.folder)?;
        durable::replace(&self.folder.join(name), &serde_json::to_vec(value)?)
    }
}

/// Returns why the authority's check failed. Let's Encrypt says that in the challenge, and not in the order.
async fn failed_challenge(order: &mut Order) -> Option<Failure> {
    let mut authorizations = order.authorizations();
    let mut authorization = authorizations.next().await?.ok()?;
    let state = authorization.refresh().await.ok()?;
    state.challenges.iter().find_map(|challenge| challenge.error.as_ref()).map(Failure::of_challenge)
}

/// Reads a file of this folder. A damaged one counts as missing, because everything here can be obtained again.
fn read<T: DeserializeOwned>(path: &Path) -> Option<T> {
    serde_json::from_slice(&fs::read(path).ok()?).ok()
}

#[cfg(test)]
#[path = "acme_tests.rs"]
mod tests;
