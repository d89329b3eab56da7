//! Mails that tell people about sign-ins and changes to their account's protection.

use serde::{Deserialize, Serialize};
use voting_core::seams::StoreError;
use voting_core::time::Timestamp;

use super::service::Mail;
use super::template::{Kind, Language, Values, format_time};
use super::{Letter, compose};

/// An event that an account's owner should know about.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum SecurityEvent {
    NewDevice,
    PasswordChanged,
    PasskeyAdded,
    PasskeyRemoved,
    AuthenticatorAdded,
    AuthenticatorRemoved,
    RecoveryCodesRenewed,
    RecoveryCodeUsed,
    WrongCodes,
    FactorsReset,
    TokenCreated,
    ProviderLinked,
}

impl SecurityEvent {
    fn headline(self, language: Language) -> String {
        language.text(match self {
            Self::NewDevice => "mail-events-new-device",
            Self::PasswordChanged => "mail-events-password-changed",
            Self::PasskeyAdded => "mail-events-passkey-added",
            Self::PasskeyRemoved => "mail-events-passkey-removed",
            Self::AuthenticatorAdded => "mail-events-authenticator-added",
            Self::AuthenticatorRemoved => "mail-events-authenticator-removed",
            Self::RecoveryCodesRenewed => "mail-events-recovery-codes-renewed",
            Self::RecoveryCodeUsed => "mail-events-recovery-code-used",
            Self::WrongCodes => "mail-events-wrong-codes",
            Self::FactorsReset => "mail-events-factors-reset",
            Self::TokenCreated => "mail-events-token-created",
            Self::ProviderLinked => "mail-events-provider-linked",
        })
    }
}

/// A queued mail about an event.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Alert {
    pub(super) email: String,
    pub(super) event: SecurityEvent,
    /// The name and address of the device that caused it.
    pub(super) device: String,
    pub(super) at: Timestamp,
}

impl Alert {
    /// Composes the mail, or returns `None` if the account was removed.
    pub(super) async fn compose(&self, mail: &Mail) -> Result<Option<Letter>, StoreError> {
        let Some(account) = mail.people.find(&self.email).await? else { return Ok(None) };
        let language = mail.post().language();
        let values = Values::from([
            ("name", account.name.clone()),
            ("address", self.email.clone()),
            ("event", self.event.headline(language)),
            ("device", self.device.clone()),
            ("time", format_time(self.at, mail.post().zone(), language)),
            ("link", compose::page(mail, "/app/account")),
        ]);
        let draft = compose::draft(Kind::AccountAlert, None, language, values);
        compose::signed(mail, draft, (&account.name, account.mail_address())).await.map(Some)
    }
}
