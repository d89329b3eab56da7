//! The mail account that administrators set up. No response contains a password, a client secret or a token.

use serde::{Deserialize, Serialize};

use super::mail::OfferedLanguage;

/// How the connection to a mail server is secured.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
pub enum MailSecurity {
    /// TLS from the first byte on.
    Tls,
    /// TLS after the command STARTTLS; without it nothing is sent.
    Starttls,
    /// None: only for a server on the gateway's machine.
    None,
}

/// An SMTP or IMAP server.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct MailEndpoint {
    /// The host name, as in the server's certificate.
    pub server: String,
    /// The port.
    pub port: u16,
    /// How the connection is secured.
    pub security: MailSecurity,
}

/// This server's registration at a provider that signs in with OAuth 2.0 (XOAUTH2).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct MailOAuth {
    /// The application's id.
    pub client_id: String,
    /// Where the owner of the mailbox gives consent.
    pub authorize_url: String,
    /// Where tokens are issued.
    pub token_url: String,
    /// The scopes, separated by blanks.
    pub scope: String,
}

/// The settings of a mail account.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
pub struct MailSetup {
    /// The name of the preset that these settings began with. It has no effect.
    pub preset: Option<String>,
    /// The sender, such as `Club <votes@example.org>`.
    pub sender: String,
    /// The name to sign in with, if the server asks for one.
    pub user: Option<String>,
    /// The server that sends.
    pub smtp: MailEndpoint,
    /// The server to read bounces from.
    pub imap: Option<MailEndpoint>,
    /// The folder with the bounces. Default: `INBOX`.
    pub folder: Option<String>,
    /// Signs in with OAuth instead of a password.
    pub oauth: Option<MailOAuth>,
    /// The most mails per minute; 0 selects the default.
    pub per_minute: u32,
    /// The most mails in any 24 hours; 0 sets no limit.
    pub per_day: u32,
    /// The time zone of dates in mails, such as `Europe/Vienna`. Default: UTC.
    pub time_zone: Option<String>,
    /// The tag of the language for people who have none set, such as `fr`.
    pub language: String,
    /// PEM certificates to trust in addition to the system's.
    pub certificates: Option<String>,
}

/// A request to set up mail.
#[derive(Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct NewMailSetup {
    /// The settings.
    pub settings: MailSetup,
    /// The password, or with `oauth` the client secret. Omit it to keep the stored one, which works only while the user, the
    /// servers, `oauth` and `certificates` stay the same.
    pub secret: Option<String>,
}

/// The servers and limits of a well-known provider.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
pub struct MailPreset {
    /// `microsoft-365`, `gmail` or `google-workspace`.
    pub name: String,
    /// The server that sends.
    pub smtp: MailEndpoint,
    /// The server with the mailbox.
    pub imap: MailEndpoint,
    /// The most mails per minute.
    pub per_minute: u32,
    /// The most mails in any 24 hours.
    pub per_day: u32,
    /// Where consent is given. Replace `{tenant}` with the organisation's id at the provider.
    pub authorize_url: String,
    /// Where tokens are issued, also with `{tenant}`.
    pub token_url: String,
    /// The scopes for sending.
    pub scope: String,
    /// The further scope for reading the mailbox.
    pub imap_scope: Option<String>,
}

/// Where the mail settings come from.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
pub enum MailSetupSource {
    /// Mail is not set up yet.
    Nowhere,
    /// An administrator has set it up.
    Stored,
    /// The server's configuration has them. They cannot be changed here.
    Configuration,
    /// Mail cannot be set up, because the server has no public URL or was built without SMTP.
    Unavailable,
}

/// How mail is set up.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
pub struct MailSetupState {
    /// Where the settings come from.
    pub source: MailSetupSource,
    /// The stored settings.
    pub settings: Option<MailSetup>,
    /// Whether a password or a client secret is stored.
    pub has_secret: bool,
    /// Whether mail waits for the consent of the mailbox's owner.
    pub needs_consent: bool,
    /// The redirect URI to register at the provider.
    pub redirect_uri: String,
    /// The well-known providers.
    pub presets: Vec<MailPreset>,
    /// The languages to choose from.
    pub languages: Vec<OfferedLanguage>,
}

/// Where to give consent.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct MailConsentRequest {
    /// The provider's page.
    pub url: String,
}

/// The provider's answer, from the query of the redirect URI.
#[derive(Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct MailConsentAnswer {
    /// The parameter `state`.
    pub state: String,
    /// The parameter `code`.
    pub code: String,
}

/// A request to test the mail account.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct NewMailTrial {
    /// The recipient. Default: the caller.
    pub to: Option<String>,
}

/// The outcome of a test of the mail account.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
pub struct MailTrial {
    /// The recipient.
    pub to: String,
    /// Why the mail was not sent.
    pub send_error: Option<String>,
    /// Whether bounces are read from a mailbox.
    pub has_mailbox: bool,
    /// Why that mailbox cannot be opened.
    pub mailbox_error: Option<String>,
}
