//! The settings of `voting serve`, which runs a whole network in one process.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};
use voting_config::{ConfigError, Overrides, layered, parse, resolve};
use voting_core::board::VerifierKey;

use crate::backup::BackupSettings;
use crate::copy::CopySettings;
use crate::defaults::functions as defaults;
use crate::https::HttpsSettings;
use crate::mail::SmtpSettings;
use crate::mail_account::MailAccountSettings;
use crate::shared::{LISTS, check_and_resolve};
use crate::short_links::ShortLinkSettings;
use crate::trustees::TrusteesSettings;
use crate::webhooks::WebhookSettings;

/// Settings of a server that runs the whole network by itself.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ServeSettings {
    /// The name of the organisation, as shown to voters.
    pub organisation: String,
    /// The public URL of the server, optionally with a path. Voting links and links in mails start with it.
    pub public_url: String,
    /// The address to listen on, for plain HTTP.
    pub listen: SocketAddr,
    /// The folder for ledgers, accounts, rolls and keys.
    pub data: PathBuf,
    /// The sites whose pages may call the API from a browser, such as `https://club.example`.
    #[serde(default)]
    pub allowed_origins: Vec<String>,
    /// Addresses and networks of the proxies that may report a client's address. The default is loopback.
    #[serde(default = "defaults::trusted_proxies")]
    pub trusted_proxies: Vec<String>,
    /// Whether trusted proxies use the PROXY protocol.
    #[serde(default)]
    pub proxy_protocol: bool,
    /// The maximum number of open connections.
    #[serde(default = "defaults::server_connections")]
    pub connections: usize,
    /// The maximum number of WebSockets. Further ones get 429.
    #[serde(default = "defaults::sockets")]
    pub sockets: usize,
    /// Keys of the witnesses that may co-sign checkpoints.
    #[serde(default)]
    pub witnesses: Vec<VerifierKey>,
    /// The office's trustees: they decrypt elections that name none of their own.
    #[serde(default)]
    pub trustees: Option<TrusteesSettings>,
    /// HTTPS without a proxy.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub https: Option<HttpsSettings>,
    /// The outgoing mail server.
    #[serde(default)]
    pub mail: Option<SmtpSettings>,
    /// Periodic backups of the whole server.
    #[serde(default)]
    pub backup: Option<BackupSettings>,
    /// The continuous copy. In a file, its settings are in the section `[backup]` too.
    #[serde(default, skip_deserializing, skip_serializing_if = "Option::is_none")]
    pub copy: Option<CopySettings>,
}

impl ServeSettings {
    /// Reads the settings of a server.
    ///
    /// # Errors
    /// [`ConfigError`] naming the file and the setting.
    pub fn load(path: &Path, overrides: &Overrides) -> Result<Self, ConfigError> {
        let mut table = layered(path, overrides, &LISTS)?;
        table.remove("sign_in");
        table.remove(ShortLinkSettings::RETURN_URLS);
        MailAccountSettings::take_from(path, &mut table)?;
        table.remove(WebhookSettings::PRIVATE);
        let copy = CopySettings::take_from(path, &mut table)?;
        let mut settings = Self { copy, ..parse(path, table)? };
        resolve(path, &mut [&mut settings.data]);
        let Self { public_url, trustees, mail, backup, .. } = &mut settings;
        check_and_resolve(path, Some(public_url), trustees.as_ref(), mail.as_mut(), backup.as_mut())?;
        if let Some(https) = &mut settings.https {
            https.check_and_resolve(path, &settings.public_url)?;
        }
        Ok(settings)
    }

    /// Whether people reach the server over TLS.
    #[must_use]
    pub fn is_secure(&self) -> bool {
        self.public_url.starts_with("https://")
    }
}
