//! The settings of `voting serve`, which runs a whole network in one process.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};
use voting_config::{ConfigError, Overrides, explain_unknown, layered, parse, resolve};
use voting_core::board::VerifierKey;

use crate::backup::BackupSettings;
use crate::copy::CopySettings;
use crate::defaults::functions as defaults;
use crate::https::HttpsSettings;
use crate::mail::SmtpSettings;
use crate::mail_account::MailAccountSettings;
use crate::partners::PartnerSettings;
use crate::shared::{LISTS, READ_APART, check_and_resolve};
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
        Self::read(path, overrides).map_err(Self::explain)
    }

    /// Completes an error about an unknown setting in a server's file.
    pub(crate) fn explain(error: ConfigError) -> ConfigError {
        let mut others = READ_APART.to_vec();
        others.push((CopySettings::SECTION, &crate::copy::KEYS));
        explain_unknown::<Self>(error, &others)
    }

    fn read(path: &Path, overrides: &Overrides) -> Result<Self, ConfigError> {
        let mut table = layered(path, overrides, &LISTS)?;
        table.remove("sign_in");
        table.remove(ShortLinkSettings::RETURN_URLS);
        MailAccountSettings::take_from(path, &mut table)?;
        table.remove(WebhookSettings::PRIVATE);
        table.remove(PartnerSettings::PRIVATE);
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sign_in::SignInSettings;

    #[test]
    fn an_unknown_setting_is_answered_with_all_that_the_file_takes_there() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("voting.toml");
        let top = "organisation = 'Club'\npublic_url = 'https://vote.example.org'\nlisten = '127.0.0.1:0'\ndata = 'data'\n";
        for (more, words) in [
            ("return_url = []", ["`listen`", "`return_urls`", "`private_webhooks`"]),
            ("[backup]\nfolder = 'b'\nwaits = true", ["`waits`", "`keep`", "`wait`"]),
            ("[mail]\nserver = 'a'\nsender = 'b'\nperday = 1", ["`perday`", "`per_minute`", "`per_day`"]),
            ("[backup]\nfolder = 'b'\nprivate_webhooks = true", ["`private_webhooks`", "`backup`", "move it to the top"]),
            ("[backup]\nfolder = 'b'\nprivate_partners = true", ["`private_partners`", "`backup`", "move it to the top"]),
            ("[backup]\nfolder = 'b'\nsockets = 5", ["`sockets`", "`backup`", "move it to the top"]),
            ("[sign_in]\nreturn_urls = []", ["`return_urls`", "`sign_in`", "move it to the top"]),
        ] {
            std::fs::write(&path, format!("{top}{more}\n")).unwrap();
            let none = Overrides::default();
            let error = ServeSettings::load(&path, &none).and_then(|_| SignInSettings::load(&path, &none)).unwrap_err().to_string();
            assert!(words.iter().all(|word| error.contains(*word)), "{error}");
        }
    }
}
