//! Mail to voters, to trustees and to those who run elections.
//!
//! ```text
//!  organisers ──▶ mailing ─┐
//!  a ballot is final ──────┼─▶ queue on the store ──▶ sender, one at a time ──▶ Postman ──▶ SMTP · outbox of a demonstration
//!  a trustee's turn ───────┤
//!  accounts ───────────────┘
//! ```
//!
//! A program that embeds the gateway can supply its own transport by implementing [`Postman`].

#[allow(deprecated)]
pub use crate::deprecated::OwnWords;
pub use voting_gateway_mailings::mail::{
    CalendarEntry, CustomTemplate, Enclosures, InlineLogo, Invitation, Letter, Outbox, PER_MINUTE, PersonMail, Post, PostError,
    Postman, Recipient,
};
#[cfg(feature = "smtp")]
pub use voting_gateway_mailings::mail::{SmtpPostman, SmtpSettingsError};
pub use voting_gateway_settings::{ImapSettings, MailAccountSettings, OAuthSettings, Security, SmtpSettings};
