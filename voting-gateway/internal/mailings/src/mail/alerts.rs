//! Mails that tell people about sign-ins and changes to their account's protection.

use serde::{Deserialize, Serialize};
use voting_core::seams::StoreError;
use voting_core::time::Timestamp;
use voting_gateway_mail::template::{Kind, Language, Values, format_time};

use super::service::Mail;
use super::{Letter, SecurityEvent, compose};

fn headline(event: SecurityEvent, language: Language) -> String {
    language.text(match event {
        SecurityEvent::NewDevice => "mail-events-new-device",
        SecurityEvent::PasswordChanged => "mail-events-password-changed",
        SecurityEvent::PasskeyAdded => "mail-events-passkey-added",
        SecurityEvent::PasskeyRemoved => "mail-events-passkey-removed",
        SecurityEvent::AuthenticatorAdded => "mail-events-authenticator-added",
        SecurityEvent::AuthenticatorRemoved => "mail-events-authenticator-removed",
        SecurityEvent::RecoveryCodesRenewed => "mail-events-recovery-codes-renewed",
        SecurityEvent::RecoveryCodeUsed => "mail-events-recovery-code-used",
        SecurityEvent::WrongCodes => "mail-events-wrong-codes",
        SecurityEvent::FactorsReset => "mail-events-factors-reset",
        SecurityEvent::TokenCreated => "mail-events-token-created",
        SecurityEvent::ProviderLinked => "mail-events-provider-linked",
    })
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
            ("event", headline(self.event, language)),
            ("device", self.device.clone()),
            ("time", format_time(self.at, mail.post().zone(), language)),
            ("link", compose::page(mail, "/app/account")),
        ]);
        let draft = compose::draft(Kind::AccountAlert, None, language, values);
        compose::signed(mail, draft, (&account.name, account.mail_address())).await.map(Some)
    }
}
