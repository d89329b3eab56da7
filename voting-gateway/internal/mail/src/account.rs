//! An account at a mail provider: where its servers are, and how to sign in. Settings are checked here, and their files read.

use std::io;
use std::net::IpAddr;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use thiserror::Error;
use tokio_rustls::rustls::pki_types::CertificateDer;
use tokio_rustls::rustls::pki_types::pem::PemObject as _;
use tokio_rustls::rustls::{ClientConfig, crypto};
use voting_gateway_settings::{ImapSettings, MailAccountSettings, Security, SmtpSettings};

use super::oauth::{self, Application, Secret, TokenFile, Tokens};

/// An error in the SMTP settings.
#[derive(Debug, Error)]
#[non_exhaustive]
pub enum SmtpSettingsError {
    /// A remote server requires TLS.
    #[error("security = \"none\" is for a mail server on this machine, and `{0}` is another: choose \"starttls\" or \"tls\"")]
    InClear(String),
    /// The sender is not a valid mailbox.
    #[error("`{0}` is not a sender: write it as `Club <votes@example.org>`")]
    Sender(String),
    /// Only one of the user name and the password is set.
    #[error("`user` and `password_file` belong together: one of them is missing")]
    Credentials,
    /// A mailbox, a password or OAuth is named, but nobody to sign in as.
    #[error("a user name is missing, or the password that belongs to it")]
    NoLogin,
    /// The settings for OAuth cannot be used.
    #[error("{0}")]
    OAuth(String),
    /// A server's name is neither a host name nor an IP address.
    #[error("`{0}` is not a host name: write it as `mail.example.org`")]
    Host(String),
    /// A file cannot be read.
    #[error("{path}: {source}")]
    File {
        /// The file.
        path: PathBuf,
        /// The I/O error.
        source: io::Error,
    },
    /// The password file holds no password.
    #[error("{0} holds no password")]
    NoPassword(PathBuf),
    /// No such time zone.
    #[error("`{0}` is not a time zone: write it as `Europe/Vienna`")]
    TimeZone(String),
    /// The language is not supported.
    #[error("mails are not available in the language `{0}`: choose one of {tags}", tags = super::template::Language::listed())]
    Language(String),
    /// TLS cannot be prepared.
    #[error("TLS cannot be used with `{server}`: {reason}")]
    Tls {
        /// The server's name.
        server: String,
        /// A description of the error.
        reason: String,
    },
}

/// A server, and how the connection to it is secured.
#[derive(Debug, Clone)]
pub struct Endpoint {
    pub(super) server: String,
    pub(super) port: u16,
    pub(super) security: Security,
    /// PEM certificates to trust in addition to the system's.
    pub(super) roots: Option<Vec<u8>>,
}

impl Endpoint {
    pub fn smtp(settings: &SmtpSettings) -> Result<Self, SmtpSettingsError> {
        let port = settings.port.unwrap_or(match settings.security {
            Security::Tls => 465,
            Security::Starttls => 587,
            Security::None => 25,
        });
        Self::new(&settings.server, port, settings.security, roots(settings, settings.security)?)
    }

    pub fn imap(imap: &ImapSettings, smtp: &SmtpSettings) -> Result<Self, SmtpSettingsError> {
        let port = imap.port.unwrap_or(if imap.security == Security::Tls { 993 } else { 143 });
        Self::new(imap.server.as_ref().unwrap_or(&smtp.server), port, imap.security, roots(smtp, imap.security)?)
    }

    pub fn new(server: &str, port: u16, security: Security, roots: Option<Vec<u8>>) -> Result<Self, SmtpSettingsError> {
        if server.parse::<IpAddr>().is_err() && url::Host::parse(server).is_err() {
            return Err(SmtpSettingsError::Host(server.to_owned()));
        }
        // Mails give access to ballots and accounts.
        if security == Security::None && !is_loopback(server) {
            return Err(SmtpSettingsError::InClear(server.to_owned()));
        }
        Ok(Self { server: server.to_owned(), port, security, roots })
    }

    pub(super) fn unusable(&self, reason: impl ToString) -> SmtpSettingsError {
        SmtpSettingsError::Tls { server: self.server.clone(), reason: reason.to_string() }
    }

    pub(super) fn tls_config(&self) -> Result<ClientConfig, SmtpSettingsError> {
        let roots: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(self.roots.as_deref().unwrap_or_default()).collect();
        #[expect(deprecated, reason = "ring has no post-quantum key exchange; see rustls in Cargo.toml")]
        let (roots, provider) = (roots.map_err(|error| self.unusable(error))?, Arc::new(crypto::ring::default_provider()));
        let verifier = rustls_platform_verifier::Verifier::new_with_extra_roots(roots, Arc::clone(&provider));
        let verifier = Arc::new(verifier.map_err(|error| self.unusable(error))?);
        let builder = ClientConfig::builder_with_provider(provider).with_safe_default_protocol_versions();
        // "Dangerous" is rustls's word for any verifier but its own. This is the one that SMTP uses.
        Ok(builder
            .map_err(|error| self.unusable(error))?
            .dangerous()
            .with_custom_certificate_verifier(verifier)
            .with_no_client_auth())
    }
}

fn roots(settings: &SmtpSettings, security: Security) -> Result<Option<Vec<u8>>, SmtpSettingsError> {
    settings.ca_file.as_deref().filter(|_| security != Security::None).map(read).transpose()
}

fn is_loopback(server: &str) -> bool {
    server == "localhost" || server.parse::<IpAddr>().is_ok_and(|address| address.is_loopback())
}

/// How to sign in.
#[derive(Clone)]
pub enum Login {
    Password { user: String, password: Secret },
    Token { user: String, tokens: Arc<Tokens> },
}

impl Login {
    pub fn of(smtp: &SmtpSettings, account: &MailAccountSettings) -> Result<Option<Self>, SmtpSettingsError> {
        let Some(settings) = &account.oauth else { return Self::from_file(smtp.user.as_deref(), smtp.password_file.as_deref()) };
        let wrong = |reason: &str| SmtpSettingsError::OAuth(reason.to_owned());
        let (Some(user), None) = (&smtp.user, &smtp.password_file) else {
            return Err(wrong("OAuth needs `user`, and no `password_file`"));
        };
        let url = settings.token_url.as_deref().ok_or_else(|| wrong("OAuth needs `provider` or `token_url`"))?;
        let url = settings.tenant.as_ref().map_or_else(|| url.to_owned(), |tenant| url.replace("{tenant}", tenant));
        let application = Application {
            client_id: settings.client_id.clone(),
            client_secret: settings.client_secret_file.as_deref().map(read_secret).transpose()?,
            token_url: oauth::endpoint(&url).map_err(SmtpSettingsError::OAuth)?,
        };
        read_secret(&settings.refresh_token_file)?;
        let tokens = Tokens::new(application, TokenFile(settings.refresh_token_file.clone()));
        Ok(Some(Self::Token { user: user.clone(), tokens: Arc::new(tokens) }))
    }

    pub fn from_file(user: Option<&str>, password_file: Option<&Path>) -> Result<Option<Self>, SmtpSettingsError> {
        match (user, password_file) {
            (None, None) => Ok(None),
            (Some(user), Some(path)) => Ok(Some(Self::Password { user: user.to_owned(), password: read_secret(path)? })),
            _ => Err(SmtpSettingsError::Credentials),
        }
    }

    pub(super) fn user(&self) -> &str {
        match self {
            Self::Password { user, .. } | Self::Token { user, .. } => user,
        }
    }
}

fn read(path: &Path) -> Result<Vec<u8>, SmtpSettingsError> {
    std::fs::read(path).map_err(|source| SmtpSettingsError::File { path: path.to_owned(), source })
}

fn read_secret(path: &Path) -> Result<Secret, SmtpSettingsError> {
    let secret = Secret::new(String::from_utf8_lossy(&read(path)?).trim_end_matches(['\r', '\n']).to_owned());
    if secret.is_empty() { Err(SmtpSettingsError::NoPassword(path.to_owned())) } else { Ok(secret) }
}
