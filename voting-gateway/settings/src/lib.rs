#![doc = include_str!("../README.md")]

mod backup;
mod copy;
pub mod defaults;
mod https;
mod mail;
mod mail_account;
mod mail_providers;
mod mailing;
mod partners;
mod public_url;
mod serve;
mod shared;
mod short_links;
mod sign_in;
mod trustees;
mod webhooks;

pub use backup::BackupSettings;
pub use copy::{BucketAddress, CopySettings};
pub use https::HttpsSettings;
pub use mail::{Security, SmtpSettings};
pub use mail_account::{ImapSettings, MailAccountSettings, OAuthSettings};
pub use mail_providers::{MAIL_PROVIDERS, MailProvider};
pub use mailing::MailingSettings;
pub use partners::PartnerSettings;
pub use public_url::check_public_url;
pub use serve::ServeSettings;
pub use shared::{LISTS, READ_APART, check_and_resolve};
pub use short_links::ShortLinkSettings;
pub use sign_in::{ProviderKind, ProviderSettings, SignInSettings};
pub use trustees::TrusteesSettings;
pub use voting_config::{ConfigError, Overrides};
pub use webhooks::WebhookSettings;
