//! Mailings, their texts and their delivery status.

use serde::{Deserialize, Serialize};

/// The purpose of a mailing.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
pub enum MailKind {
    /// Sends the voting link.
    Invitation,
    /// Resends the link to voters who have not voted.
    Reminder,
    /// Sends a link that has changed, or tells of a meeting's new time or place.
    Correction,
    /// Announces the result.
    Result,
}

/// What has happened to a meeting whose members are mailed about it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum MeetingNews {
    /// It has a new time or place.
    Moved,
    /// It is adjourned.
    Adjourned,
}

/// The language of an e-mail.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
pub enum MailLanguage {
    /// English.
    En,
    /// German.
    De,
}

/// The language of an election's e-mails, and those that it could be.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct MailLanguages {
    /// The tag of the language for voters whose language is unknown.
    pub language: String,
    /// All languages that e-mails are written in.
    pub offered: Vec<OfferedLanguage>,
}

/// A language that e-mails are written in.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct OfferedLanguage {
    /// Its tag, such as `fr`.
    pub tag: String,
    /// Its own name for itself.
    pub name: String,
    /// Whether a language model has translated its texts.
    pub is_model_translated: bool,
}

/// A request to change the language of an election's e-mails.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct NewMailLanguage {
    /// The tag of an offered language.
    pub language: String,
}

/// An e-mail template in one language. Placeholders in braces, such as `{name}`, are filled in. An empty line starts a paragraph.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct MailWords {
    /// The language.
    pub language: MailLanguage,
    /// Subject.
    pub subject: String,
    /// Text. That of an invitation, a reminder or a correction must contain `{link}`.
    pub text: String,
}

/// A request to send a mailing.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct NewMailing {
    /// The purpose.
    pub kind: MailKind,
    /// The language for voters whose language is unknown. Default: the one in the election's mail settings.
    pub language: Option<MailLanguage>,
    /// Templates that replace the default ones, one per language.
    #[cfg_attr(feature = "openapi", oai(default))]
    pub words: Vec<MailWords>,
    /// Send this many hours before the election closes, instead of immediately.
    #[cfg_attr(feature = "openapi", oai(validator(minimum(value = "1"), maximum(value = "8760"))))]
    pub hours_before_end: Option<u32>,
}

/// An e-mail to preview.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct MailDraft {
    /// The purpose.
    pub kind: MailKind,
    /// The language for voters whose language is unknown.
    pub language: Option<MailLanguage>,
    /// Templates that replace the default ones, one per language.
    #[cfg_attr(feature = "openapi", oai(default))]
    pub words: Vec<MailWords>,
    /// The voter to address. Default: a sample voter who reads `language`.
    pub voter: Option<String>,
}

/// The preview of an e-mail. Its link is a dummy.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct MailPreview {
    /// Address of the recipient; empty if there is none.
    pub to: String,
    /// Subject.
    pub subject: String,
    /// The text.
    pub text: String,
    /// The text as HTML.
    pub html: String,
}

/// Confirms that a test e-mail was sent to the caller.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct MailTested {
    /// The recipient's address.
    pub to: String,
}

/// The number of voters in each delivery state.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct MailCounts {
    /// On the roll.
    pub voters: u64,
    /// Sent.
    pub sent: u64,
    /// Rejected permanently by the mail server.
    pub refused: u64,
    /// Not sent yet, or waiting for a retry.
    pub waiting: u64,
    /// Skipped because they have no address.
    pub no_address: u64,
    /// Skipped because their address is undeliverable.
    pub undeliverable: u64,
    /// Skipped because they have voted.
    pub voted: u64,
    /// Skipped because they have a pre-registered key, were removed from the roll, or had no invitation to a meeting that has moved.
    pub others: u64,
}

/// A voter who cannot be reached by e-mail.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
pub struct Unreached {
    /// The voter's identifier.
    pub label: String,
    /// Name.
    pub name: String,
    /// Address, if there is one.
    pub email: Option<String>,
    /// The reason why delivery fails.
    pub reason: Option<String>,
}

/// The settings for an election's automatic e-mails.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct MailSettingsModel {
    /// Whether voters get a confirmation when their ballot is recorded. A change applies to voters who start voting after it.
    pub recorded: bool,
    /// The language for voters whose language is unknown.
    pub language: MailLanguage,
}

/// The default templates for one kind of e-mail.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct UsualWords {
    /// The purpose.
    pub kind: MailKind,
    /// The available placeholders, without braces.
    pub placeholders: Vec<String>,
    /// The templates, one per language.
    pub words: Vec<MailWords>,
}

/// The delivery status of one voter's e-mail.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
pub struct MailedVoter {
    /// The voter's identifier.
    pub label: String,
    /// Name.
    pub name: String,
    /// The recipient's address.
    pub email: Option<String>,
    /// `sent`, `refused`, `waiting`, or the reason for skipping the voter: `no-address`, `undeliverable`, `own-key`, `voted`,
    /// `struck-out`, `not-invited`.
    pub state: String,
    /// The reason for the rejection or delay.
    pub reason: Option<String>,
    /// When this state was reached.
    pub at: String,
    /// The time of the next attempt.
    pub next_try: Option<String>,
}

/// A request to restart a mailing.
#[derive(Debug, Clone, Default, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct SendAgain {
    /// Also retry rejected e-mails whose address has not changed.
    #[cfg_attr(feature = "openapi", oai(default))]
    pub refused: bool,
}

/// A summary of an e-mail in the demo outbox.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct OutboxItem {
    /// Its id.
    pub id: String,
    /// When it would have been sent.
    pub at: String,
    /// Name of the recipient.
    pub name: String,
    /// Address of the recipient.
    pub to: String,
    /// Subject.
    pub subject: String,
}

/// The e-mails in the demo outbox, newest first.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct OutboxList {
    /// Number of e-mails in the outbox.
    pub total: u64,
    /// The newest e-mails.
    pub mails: Vec<OutboxItem>,
}

/// A text file that is attached to an e-mail.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[non_exhaustive]
pub struct MailAttachment {
    /// The name of the file.
    pub name: String,
    /// Its contents.
    pub text: String,
}

impl MailAttachment {
    /// Creates an attachment.
    #[must_use]
    pub const fn new(name: String, text: String) -> Self {
        Self { name, text }
    }
}

/// A bounce message from a mail server.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct Bounce {
    /// Base64 of the complete, unchanged message.
    pub message: String,
}

/// The outcome of processing a bounce.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct BounceNoted {
    /// Number of voters marked as unreachable. It is 0 unless the message reports a bad address for an e-mail from this service.
    pub voters: u32,
}
