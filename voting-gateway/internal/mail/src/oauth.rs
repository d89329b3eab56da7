//! Access tokens for XOAUTH2, from the authorisation code flow of OAuth 2.0 (RFC 6749) with PKCE (RFC 7636).
//!
//! The owner of the mailbox consents once, which yields a refresh token. Some providers replace it at every use, so it is read
//! from its [`Keeper`] each time, and the new one is written back.

use std::path::PathBuf;
use std::time::Duration;

use async_trait::async_trait;
use data_encoding::BASE64URL_NOPAD;
use reqwest::header::CONTENT_TYPE;
use reqwest::redirect::Policy;
use serde::Deserialize;
use sha2::{Digest as _, Sha256};
use tokio::sync::Mutex;
use tokio::time::Instant;
use tracing::warn;
use url::{Url, form_urlencoded};
use voting_gateway_base::limits::{MAX_PROVIDER_RESPONSE_BYTES, PROVIDER_TIMEOUT};
use voting_gateway_base::outbound::root_cause;
use voting_gateway_base::secrets::replace_secret_file;
use zeroize::Zeroizing;

use super::one_line;

/// An access token is replaced this long before it expires.
const MARGIN: Duration = Duration::from_secs(60);
/// The longest that an access token is used, and the lifetime assumed if the provider names none.
const MAX_LIFETIME: Duration = Duration::from_secs(3_600);

pub type Secret = Zeroizing<String>;

/// Parses an endpoint's address. Secrets are sent to it, so it needs TLS unless it is on this machine.
pub fn endpoint(text: &str) -> Result<Url, String> {
    if text.contains("{tenant}") {
        return Err("the tenant is missing: it is the directory's ID in Microsoft Entra".to_owned());
    }
    let url = Url::parse(text).ok().filter(|url| url.scheme() == "https" || (url.scheme() == "http" && is_loopback(url)));
    url.ok_or_else(|| format!("`{text}` is not an https address"))
}

fn is_loopback(url: &Url) -> bool {
    matches!(url.host_str(), Some("localhost" | "127.0.0.1" | "[::1]"))
}

/// This server, as an application registered at a provider.
pub struct Application {
    pub client_id: String,
    pub client_secret: Option<Secret>,
    pub token_url: Url,
}

/// One request for consent.
pub struct Consent<'a> {
    pub redirect_uri: &'a str,
    pub verifier: &'a str,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Answer {
    access_token: Option<String>,
    refresh_token: Option<String>,
    expires_in: Option<u64>,
    error: String,
    error_description: String,
}

impl Application {
    /// Returns the address of the provider's page that asks `user` for consent.
    pub fn consent_url(&self, mut page: Url, consent: &Consent<'_>, user: &str, scope: &str, state: &str) -> Url {
        page.query_pairs_mut().extend_pairs([
            ("response_type", "code"),
            ("client_id", self.client_id.as_str()),
            ("redirect_uri", consent.redirect_uri),
            ("scope", scope),
            ("login_hint", user),
            ("state", state),
            ("code_challenge", BASE64URL_NOPAD.encode(&Sha256::digest(consent.verifier)).as_str()),
            ("code_challenge_method", "S256"),
        ]);
        page
    }

    /// Exchanges the code that the provider has given for a refresh token.
    pub async fn redeem(&self, consent: &Consent<'_>, code: &str) -> Result<Secret, String> {
        let Consent { redirect_uri, verifier } = *consent;
        let grant =
            [("grant_type", "authorization_code"), ("code", code), ("redirect_uri", redirect_uri), ("code_verifier", verifier)];
        let token = self.request(&grant).await?.refresh_token;
        token.map(Secret::new).ok_or_else(|| "the provider has issued no refresh token: offline access must be allowed".to_owned())
    }

    async fn request(&self, grant: &[(&str, &str)]) -> Result<Answer, String> {
        let host = self.token_url.host_str().unwrap_or_default();
        let lost = |error: reqwest::Error| format!("{host} cannot be reached: {}", root_cause(&error));
        let secret = self.client_secret.as_ref().map(|secret| ("client_secret", secret.as_str()));
        let fields = grant.iter().copied().chain([("client_id", self.client_id.as_str())]).chain(secret);
        let form = form_urlencoded::Serializer::new(String::new()).extend_pairs(fields).finish();
        let request =
            self.http().map_err(lost)?.post(self.token_url.clone()).header(CONTENT_TYPE, "application/x-www-form-urlencoded");
        let mut response = request.body(form).send().await.map_err(lost)?;
        let mut body = Zeroizing::new(Vec::new());
        while let Some(chunk) = response.chunk().await.map_err(lost)? {
            if body.len() + chunk.len() > MAX_PROVIDER_RESPONSE_BYTES {
                return Err(format!("{host} sends more than {MAX_PROVIDER_RESPONSE_BYTES} bytes"));
            }
            body.extend_from_slice(&chunk);
        }
        let answer: Answer = serde_json::from_slice(&body).unwrap_or_default();
        let advice = match answer.error.as_str() {
            "" if answer.access_token.is_some() => return Ok(answer),
            "" => return Err(format!("{host} answers {} without a token", response.status())),
            "invalid_grant" => "the consent has expired or was withdrawn, and must be given again",
            "invalid_client" | "unauthorized_client" => "the client ID or the client secret is wrong or has expired",
            _ => "no token is issued",
        };
        Err(one_line(&format!("{advice} ({host}: {} {})", answer.error, answer.error_description)))
    }

    fn http(&self) -> reqwest::Result<reqwest::Client> {
        #[expect(deprecated, reason = "ring has no post-quantum key exchange; see rustls in Cargo.toml")]
        let _ = rustls::crypto::ring::default_provider().install_default(); // fails only if one is already installed
        let builder = reqwest::Client::builder().timeout(PROVIDER_TIMEOUT).redirect(Policy::none());
        // Plain HTTP must also work on a machine without root certificates.
        let builder = if self.token_url.scheme() == "http" { builder.no_proxy().tls_certs_only([]) } else { builder };
        builder.build()
    }
}

/// Where a refresh token is kept.
#[async_trait]
pub trait Keeper: Send + Sync {
    async fn load(&self) -> Result<Secret, String>;
    async fn replace(&self, token: &str) -> Result<(), String>;
}

/// A file that holds only a refresh token.
pub(super) struct TokenFile(pub(super) PathBuf);

#[async_trait]
impl Keeper for TokenFile {
    async fn load(&self) -> Result<Secret, String> {
        let text = Secret::new(std::fs::read_to_string(&self.0).map_err(|error| format!("{}: {error}", self.0.display()))?);
        Ok(Secret::new(text.trim().to_owned()))
    }

    async fn replace(&self, token: &str) -> Result<(), String> {
        replace_secret_file(&self.0, token.as_bytes()).map_err(|error| format!("cannot write {}: {error}", self.0.display()))
    }
}

/// The source of access tokens for one mailbox. SMTP and IMAP share it.
pub struct Tokens {
    application: Application,
    keeper: Box<dyn Keeper>,
    /// The current access token, and when to replace it.
    access: Mutex<Option<(Secret, Instant)>>,
}

impl Tokens {
    pub fn new(application: Application, keeper: impl Keeper + 'static) -> Self {
        Self { application, keeper: Box::new(keeper), access: Mutex::default() }
    }

    pub async fn access(&self) -> Result<Secret, String> {
        let mut access = self.access.lock().await;
        if let Some((token, _)) = access.as_ref().filter(|(_, until)| *until > Instant::now()) {
            return Ok(token.clone());
        }
        let refresh = self.keeper.load().await?;
        let answer = self.application.request(&[("grant_type", "refresh_token"), ("refresh_token", refresh.as_str())]).await?;
        if let Some(rotated) = answer.refresh_token.map(Secret::new).filter(|rotated| *rotated != refresh)
            && let Err(error) = self.keeper.replace(&rotated).await
        {
            warn!(%error, "the mail account's new refresh token cannot be kept; the old one will expire");
        }
        let lifetime = answer.expires_in.map_or(MAX_LIFETIME, Duration::from_secs).min(MAX_LIFETIME);
        let token = Secret::new(answer.access_token.unwrap_or_default());
        *access = Some((token.clone(), Instant::now() + lifetime.saturating_sub(MARGIN)));
        Ok(token)
    }

    /// Drops an access token that a server has refused, so that the next attempt gets a new one.
    pub(super) async fn forget(&self) {
        *self.access.lock().await = None;
    }
}
