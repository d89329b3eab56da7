//! The mails that signing in causes. Whoever composes the services says how they are sent.

use async_trait::async_trait;
use serde::{Deserialize, Serialize};
use voting_core::seams::StoreError;
use voting_gateway_base::problem::Problem;

/// Queues mail to the holders of accounts.
#[async_trait]
pub trait AccountMail: Send + Sync {
    /// Whether mail can be sent at all.
    async fn can_send(&self) -> Result<bool, StoreError>;

    /// Queues a mail with a link for choosing a password.
    async fn send_to_person(&self, email: &str, mail: PersonMail) -> Result<(), Problem>;

    /// Tells an account's owner what `device` has just done.
    async fn send_alert(&self, email: &str, event: SecurityEvent, device: String) -> Result<(), Problem>;
}

/// The kinds of mail to an account holder.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum PersonMail {
    /// Asks the owner of a new account to choose a password.
    Invitation,
    /// Lets the owner choose a new password.
    Reset,
}

/// An event that an account's owner should know about.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum SecurityEvent {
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
