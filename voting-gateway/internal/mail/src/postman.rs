//! A mail, and the transport that sends it.

use async_trait::async_trait;
use serde::{Deserialize, Serialize};
use thiserror::Error;

use crate::{CalendarEntry, InlineLogo};

/// One mail, ready to be sent.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Letter {
    /// Name of the recipient, which may be empty.
    pub name: String,
    /// Address of the recipient.
    pub address: String,
    /// The `Reply-To` address.
    pub reply_to: Option<String>,
    /// Subject.
    pub subject: String,
    /// The body as plain text.
    pub text: String,
    /// The body as HTML.
    pub html: String,
    /// The local part of the Message-ID. Retries reuse it, so that mail programs can detect duplicates.
    pub id: String,
}

/// What travels with a [`Letter`].
#[derive(Debug, Clone, Copy, Default)]
#[non_exhaustive]
pub struct Enclosures<'a> {
    /// The organisation's logo.
    pub logo: Option<&'a InlineLogo>,
    /// The calendar entry of a meeting.
    pub calendar: Option<&'a CalendarEntry>,
}

impl<'a> Enclosures<'a> {
    #[doc(hidden)]
    pub const fn new(logo: Option<&'a InlineLogo>, calendar: Option<&'a CalendarEntry>) -> Self {
        Self { logo, calendar }
    }
}

/// The reason why a mail was not accepted.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum PostError {
    /// The server rejected this mail permanently. If its words name a limit, or it rejects several mails in a row, a mailing pauses.
    #[error("{0}")]
    Refused(String),
    /// The address accepts no mail at all.
    #[error("{0}")]
    Undeliverable(String),
    /// The failure is temporary.
    #[error("{0}")]
    Later(String),
    /// No mail can be sent now: the server is unreachable or rejects this sender.
    #[error("{0}")]
    Closed(String),
}

/// When a mail that was not accepted is worth another try.
///
/// Other crates match on this, not on [`PostError`], where they would need a wildcard. So a new error does not compile until it
/// has been given its place here.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Retry {
    /// The mail was refused for good.
    Never,
    /// After a delay. Other mails can go meanwhile.
    Later,
    /// As soon as any mail can be sent again.
    WhenOpen,
}

impl Retry {
    pub const fn of(error: &PostError) -> Self {
        match error {
            PostError::Refused(_) | PostError::Undeliverable(_) => Self::Never,
            PostError::Later(_) => Self::Later,
            PostError::Closed(_) => Self::WhenOpen,
        }
    }
}

/// A mail transport.
#[async_trait]
pub trait Postman: Send + Sync + 'static {
    /// Sends one mail. On success, the next server has taken responsibility for it.
    ///
    /// # Errors
    /// [`PostError`].
    async fn send(&self, letter: &Letter) -> Result<(), PostError>;

    /// Like [`Self::send`]. If the next server names a Message-ID of its own, returns the part before the `@`, so that a bounce
    /// which quotes only that is understood. It must be hard to guess.
    ///
    /// # Errors
    /// [`PostError`].
    async fn send_for_id(&self, letter: &Letter) -> Result<Option<String>, PostError> {
        self.send(letter).await.map(|()| None)
    }

    /// Like [`Self::send_for_id`], for an organisation that has a logo. A transport that can attach files should attach it, and
    /// send the HTML that [`InlineLogo::shown_in`] returns. By default the mail has only the organisation's name.
    ///
    /// # Errors
    /// [`PostError`].
    async fn send_with_logo(&self, letter: &Letter, _logo: &InlineLogo) -> Result<Option<String>, PostError> {
        self.send_for_id(letter).await
    }

    /// Sends a mail with everything that belongs to it. A transport that can attach files should attach the calendar entry, and
    /// treat the logo as in [`Self::send_with_logo`]. By default the mail has no calendar entry; its text does not rely on one.
    ///
    /// # Errors
    /// [`PostError`].
    async fn send_with(&self, letter: &Letter, enclosures: &Enclosures<'_>) -> Result<Option<String>, PostError> {
        match enclosures.logo {
            Some(logo) => self.send_with_logo(letter, logo).await,
            None => self.send_for_id(letter).await,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_refusal_is_final() {
        let errors = [PostError::Refused, PostError::Undeliverable, PostError::Later, PostError::Closed];
        let retries = errors.map(|error| Retry::of(&error(String::new())));
        assert_eq!(retries, [Retry::Never, Retry::Never, Retry::Later, Retry::WhenOpen]);
    }
}
