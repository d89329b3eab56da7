//! The keys of `[mail]` that are about the account at the provider, and not about SMTP.

use std::path::{Path, PathBuf};

use config::{Map, Value};
use serde::{Deserialize, Serialize};
use voting_config::{ConfigError, Overrides, invalid, layered, parse, resolve};

use crate::mail::Security;
use crate::mail_providers::{MAIL_PROVIDERS, MailProvider};

const SECTION: &str = "mail";
pub(crate) const KEYS: [&str; 4] = ["provider", "per_day", "imap", "oauth"];

/// What `[mail]` says besides [`SmtpSettings`](crate::SmtpSettings).
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct MailAccountSettings {
    /// `microsoft-365`, `google-workspace` or `gmail`: supplies the servers and limits that the file leaves out.
    #[serde(default)]
    pub provider: Option<String>,
    /// The maximum number of mails in any 24 hours; 0 sets no limit.
    #[serde(default)]
    pub per_day: u32,
    /// The mailbox that bounces arrive in.
    #[serde(default)]
    pub imap: Option<ImapSettings>,
    /// Signs in with tokens instead of a password.
    #[serde(default)]
    pub oauth: Option<OAuthSettings>,
}

/// Signing in with XOAUTH2: the section `[mail.oauth]`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct OAuthSettings {
    /// The application's id at the provider.
    pub client_id: String,
    /// A file that contains only the application's secret, if it has one.
    #[serde(default)]
    pub client_secret_file: Option<PathBuf>,
    /// A file that contains only the refresh token. It is rewritten when the provider replaces the token.
    pub refresh_token_file: PathBuf,
    /// Where tokens are issued. `mail.provider` sets it.
    #[serde(default)]
    pub token_url: Option<String>,
    /// What `{tenant}` in that address stands for.
    #[serde(default)]
    pub tenant: Option<String>,
}

/// A mailbox to read bounces from: the section `[mail.imap]`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
#[non_exhaustive]
pub struct ImapSettings {
    /// The host name. The default is the provider's, or that of the SMTP server.
    pub server: Option<String>,
    /// The port. The default is 993 with `tls`, and 143 otherwise.
    pub port: Option<u16>,
    /// How the connection is secured.
    pub security: Security,
    /// The name to sign in with. The default is to sign in as for SMTP.
    pub user: Option<String>,
    /// A file that contains only the password of `user`.
    pub password_file: Option<PathBuf>,
    /// The folder. The default is `INBOX`.
    pub folder: Option<String>,
}

impl MailAccountSettings {
    /// Reads these keys from any file that may have a section `[mail]`.
    ///
    /// # Errors
    /// [`ConfigError`] naming the file and the setting.
    pub fn load(path: &Path, overrides: &Overrides) -> Result<Self, ConfigError> {
        Self::take_from(path, &mut layered(path, overrides, &[])?)
    }

    /// Removes these keys from the settings of the file at `path`, and leaves those of SMTP. The key `provider` supplies
    /// defaults for both.
    ///
    /// # Errors
    /// [`ConfigError`] naming the file and the setting.
    pub fn take_from(path: &Path, table: &mut Map<String, Value>) -> Result<Self, ConfigError> {
        let Some(section) = table.remove(SECTION) else { return Ok(Self::default()) };
        let mut section = section.into_table().map_err(invalid(path))?;
        let provider = section.get("provider").map(|name| provider(path, name.clone())).transpose()?;
        if let Some(&MailProvider { smtp: (server, port, security), per_minute, per_day, .. }) = provider {
            // The port and the security belong together.
            if !section.contains_key("port") && !section.contains_key("security") {
                let security = if security == Security::Starttls { "starttls" } else { "tls" };
                section.extend([("port".to_owned(), Value::from(port)), ("security".to_owned(), security.into())]);
            }
            for (key, value) in [("server", Value::from(server)), ("per_minute", per_minute.into()), ("per_day", per_day.into())] {
                section.entry(key.to_owned()).or_insert(value);
            }
        }
        let (own, rest): (Map<_, _>, Map<_, _>) = section.into_iter().partition(|(key, _)| KEYS.contains(&key.as_str()));
        table.insert(SECTION.to_owned(), rest.into());
        let mut settings: Self = parse(path, own)?;
        let mut files = Vec::new();
        if let Some(imap) = &mut settings.imap {
            imap.server = imap.server.take().or(provider.map(|provider| provider.imap.to_owned()));
            files.extend(&mut imap.password_file);
        }
        if let Some(oauth) = &mut settings.oauth {
            oauth.token_url = oauth.token_url.take().or(provider.map(|provider| provider.token_url.to_owned()));
            files.extend(&mut oauth.client_secret_file);
            files.push(&mut oauth.refresh_token_file);
        }
        resolve(path, &mut files);
        Ok(settings)
    }
}

fn provider(path: &Path, name: Value) -> Result<&'static MailProvider, ConfigError> {
    let name = name.into_string().map_err(invalid(path))?;
    MAIL_PROVIDERS.iter().find(|provider| provider.name == name).ok_or_else(|| {
        let known = MAIL_PROVIDERS.iter().map(|provider| provider.name).collect::<Vec<_>>().join(", ");
        ConfigError::Setting { path: path.to_owned(), reason: format!("mail.provider `{name}` is none of {known}") }
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::MailingSettings;

    const FILE: &str = "public_url = 'http://localhost'\n[mail]\nsender = 'votes@example.org'\n";

    fn load(rest: &str) -> Result<(MailingSettings, MailAccountSettings), ConfigError> {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("mail.toml");
        std::fs::write(&path, format!("{FILE}{rest}")).unwrap();
        Ok((MailingSettings::load(&path, &Overrides::default())?, MailAccountSettings::load(&path, &Overrides::default())?))
    }

    #[test]
    fn a_provider_supplies_what_the_file_leaves_out() {
        let rest = "[mail.imap]\nfolder = 'INBOX'\n[mail.oauth]\nclient_id = 'a'\nrefresh_token_file = 't'";
        let (MailingSettings { mail, .. }, account) = load(&format!("provider = 'microsoft-365'\n{rest}")).unwrap();
        assert_eq!((mail.server.as_str(), mail.port, mail.security), ("smtp.office365.com", Some(587), Security::Starttls));
        assert_eq!((mail.per_minute, account.per_day), (30, 10_000));
        assert_eq!(account.imap.unwrap().server.unwrap(), "outlook.office365.com");
        assert!(account.oauth.unwrap().token_url.unwrap().starts_with("https://login.microsoftonline.com/"));
        let (MailingSettings { mail, .. }, account) = load("provider = 'gmail'").unwrap();
        assert_eq!((mail.port, mail.security, account.per_day), (Some(587), Security::Starttls, 500));
        assert_eq!(load("provider = 'gmail'\nper_day = 100").unwrap().1.per_day, 100);
        assert!(load("provider = 'google'").unwrap_err().to_string().contains("google-workspace"));
    }

    #[test]
    fn one_section_holds_the_server_the_limit_and_the_mailbox() {
        let (smtp, account) =
            load("server = 'mail.example.org'\nper_day = 300\n[mail.imap]\nuser = 'a'\npassword_file = 'p'").unwrap();
        assert_eq!((smtp.mail.server.as_str(), account.per_day), ("mail.example.org", 300));
        assert!(account.imap.unwrap().password_file.unwrap().is_absolute());
        let misspelt = load("server = 'mail.example.org'\n[mail.imap]\nfoldr = 'a'").unwrap_err();
        assert!(misspelt.to_string().contains("foldr"), "{misspelt}");
    }
}
