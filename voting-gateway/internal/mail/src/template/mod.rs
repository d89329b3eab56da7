//! Mail templates: plain text with placeholders. The HTML version is generated from the text.
//!
//! ```text
//!  the language's catalogue ─┐
//!  organiser's template ─────┴─▶ validate ─▶ fill in for one voter ─▶ blocks ─▶ text · HTML, with the organisation's name
//! ```
//!
//! Values are escaped: they cannot end a header or a paragraph, or inject HTML. The catalogues are Fluent, but a template never is.

mod block;
mod figures;
mod fill;
mod html;
mod language;
mod notice;
#[cfg(test)]
mod notice_tests;
pub mod own_rules;
mod period;
mod placeholders;
mod plain;
mod results;
mod time;

use serde::{Deserialize, Serialize};
use thiserror::Error;
use voting_api::MailKind;
use voting_core::text::{TextError, check_line};

pub use figures::{Figures, Statement};
pub use fill::{Draft, Values};
pub(super) use html::{LOGO_PLACE, logo_row};
pub use language::Language;
pub use notice::{Extent, NoticeStyle, NoticeText};
pub use period::{Period, Sitting};
pub use results::{Caption, Results, as_shown, bylaws_as_shown, marked_name, marked_options, with_corrected_titles};
pub use time::format_time;

/// Longest subject in bytes.
const MAX_SUBJECT_BYTES: usize = 300;
/// Longest text in bytes.
const MAX_TEXT_BYTES: usize = 20_000;

/// The purpose of a mail.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Kind {
    /// Here is your link.
    Invitation,
    /// You have not voted yet.
    Reminder,
    /// The reminder's default text after a restore: your vote may be lost. No mailing is stored with this kind.
    Restored,
    /// The reminder for somebody who has only other members' ballots left to cast. No mailing is stored with this kind.
    Proxies,
    /// The default text of invitations and reminders for a meeting. No mailing is stored with this kind.
    Meeting,
    /// The meeting has a new time or place. Its mailing is stored as a correction.
    Moved,
    /// The meeting is adjourned. Its mailing is stored as a correction.
    Adjourned,
    /// Your link has changed.
    Correction,
    /// The invitation's default text if the election replaces another: vote again. No mailing is stored with this kind.
    Replacement,
    /// A typo has been corrected.
    Corrected,
    /// The election has been cancelled.
    Cancelled,
    /// Your vote is recorded.
    Recorded,
    /// The result is published.
    Result,
    /// Nominations are open. Its mailing has templates that state the deadlines and the posts.
    Nominations,
    /// An account has been made for you.
    AccountInvitation,
    /// You have forgotten your password.
    AccountReset,
    /// Something has happened to your account.
    AccountAlert,
}

impl From<MailKind> for Kind {
    fn from(kind: MailKind) -> Self {
        match kind {
            MailKind::Invitation => Self::Invitation,
            MailKind::Reminder => Self::Reminder,
            MailKind::Correction => Self::Correction,
            MailKind::Result => Self::Result,
        }
    }
}

impl From<Kind> for MailKind {
    fn from(kind: Kind) -> Self {
        match kind {
            Kind::Reminder => Self::Reminder,
            Kind::Correction | Kind::Corrected | Kind::Cancelled => Self::Correction,
            Kind::Result => Self::Result,
            // The other kinds never occur in a mailing.
            _ => Self::Invitation,
        }
    }
}

/// Subject and text of a mail, with placeholders such as `{name}`. An empty line begins a paragraph.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Template {
    pub subject: String,
    pub text: String,
}

/// The reason why a template is invalid.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum TemplateError {
    #[error("nothing can be filled in for `{{{unknown}}}`; there are {}", listed(.known))]
    Unknown { unknown: String, known: &'static [&'static str] },
    #[error("`{{link}}` is missing in the text: without their link nobody can vote")]
    NoLink,
    #[error("the link and the access code belong in the text: a subject is shown where others can read it")]
    LinkInSubject,
    #[error("the subject {0}")]
    Subject(TextError),
    #[error("the text is empty, or longer than {MAX_TEXT_BYTES} bytes")]
    Text,
}

fn listed(names: &[&str]) -> String {
    names.iter().map(|name| format!("`{{{name}}}`")).collect::<Vec<_>>().join(", ")
}

impl Kind {
    /// Returns the placeholders that this kind of mail supports.
    pub const fn placeholders(self) -> &'static [&'static str] {
        match self {
            Self::Invitation
            | Self::Reminder
            | Self::Restored
            | Self::Proxies
            | Self::Meeting
            | Self::Adjourned
            | Self::Replacement
            | Self::Correction => {
                &["name", "title", "link", "access_code", "code_page", "period", "opens", "closes", "contact", "organiser"]
            }
            Self::Moved => {
                &["name", "title", "news", "change", "link", "access_code", "code_page", "period", "contact", "organiser"]
            }
            Self::Corrected => &["name", "title", "link", "contact", "organiser"],
            Self::Cancelled => &["name", "title", "contact", "organiser"],
            Self::Recorded => &["name", "title", "link", "code", "contact", "organiser"],
            Self::Result => &["name", "title", "link", "result", "contact", "organiser"],
            Self::Nominations => &["name", "title", "call", "link", "access_code", "code_page", "contact", "organiser"],
            Self::AccountInvitation | Self::AccountReset => &["name", "link", "address"],
            Self::AccountAlert => &["name", "link", "address", "event", "device", "time"],
        }
    }

    /// Whether the mail is of no use without the link.
    const fn needs_link(self) -> bool {
        !matches!(self, Self::Recorded | Self::Result | Self::Corrected | Self::Cancelled)
    }

    /// Returns how much of its notice this kind of mail has, if it is about a meeting. Such a mail also has the calendar entry.
    pub const fn notice(self) -> Option<Extent> {
        match self {
            // A new link may be the first that reaches its member.
            Self::Invitation | Self::Meeting | Self::Correction => Some(Extent::Full),
            Self::Reminder | Self::Restored | Self::Proxies | Self::Moved | Self::Adjourned => Some(Extent::Brief),
            _ => None,
        }
    }

    /// Returns the default template.
    pub fn default_template(self, language: Language) -> Template {
        Template::of(self.section(), language)
    }

    /// Returns how the ids of its messages begin.
    pub const fn section(self) -> &'static str {
        match self {
            Self::Invitation => "mail-invitation",
            Self::Reminder => "mail-reminder",
            Self::Restored => "mail-restored",
            Self::Proxies => "mail-proxies",
            Self::Meeting => "mail-meeting",
            Self::Moved => "mail-moved",
            Self::Adjourned => "mail-adjourned",
            Self::Correction => "mail-correction",
            Self::Replacement => "mail-replacement",
            Self::Corrected => "mail-corrected",
            Self::Cancelled => "mail-cancelled",
            Self::Recorded => "mail-recorded",
            Self::Result => "mail-result",
            Self::Nominations => "mail-nominations",
            Self::AccountInvitation => "mail-account-invitation",
            Self::AccountReset => "mail-account-reset",
            Self::AccountAlert => "mail-account-alert",
        }
    }
}

impl Template {
    /// Returns the template in a section of a language's catalogue.
    fn of(section: &str, language: Language) -> Self {
        let text = |key: &str| language.template(&format!("{section}-{key}"), &[]);
        Self { subject: text("subject"), text: text("text") }
    }

    /// Normalises the template and validates it for a kind of mail.
    pub fn checked(self, kind: Kind) -> Result<Self, TemplateError> {
        let subject = self.subject.trim().to_owned();
        check_line(&subject, MAX_SUBJECT_BYTES).map_err(TemplateError::Subject)?;
        let text = self.text.replace("\r\n", "\n").replace('\r', "\n").trim().to_owned();
        if text.is_empty() || text.len() > MAX_TEXT_BYTES {
            return Err(TemplateError::Text);
        }
        let known = kind.placeholders();
        for name in placeholders::placeholders(&subject).chain(placeholders::placeholders(&text)) {
            if !known.contains(&name) {
                return Err(TemplateError::Unknown { unknown: name.to_owned(), known });
            }
        }
        if placeholders::placeholders(&subject).any(|name| name == "link" || name == "access_code") {
            return Err(TemplateError::LinkInSubject);
        }
        if kind.needs_link() && !placeholders::placeholders(&text).any(|name| name == "link") {
            return Err(TemplateError::NoLink);
        }
        Ok(Self { subject, text })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const KINDS: [Kind; 16] = [
        Kind::Invitation,
        Kind::Reminder,
        Kind::Restored,
        Kind::Proxies,
        Kind::Meeting,
        Kind::Moved,
        Kind::Adjourned,
        Kind::Correction,
        Kind::Replacement,
        Kind::Corrected,
        Kind::Cancelled,
        Kind::Recorded,
        Kind::Result,
        Kind::AccountInvitation,
        Kind::AccountReset,
        Kind::AccountAlert,
    ];

    #[test]
    fn the_words_of_the_house_are_acceptable() {
        for kind in KINDS {
            for language in Language::all() {
                let template = kind.default_template(language);
                assert_eq!(template.clone().checked(kind), Ok(template), "{kind:?} {language:?}");
            }
        }
    }

    #[test]
    fn what_cannot_be_filled_in_is_named() {
        let template = |subject: &str, text: &str| Template { subject: subject.to_owned(), text: text.to_owned() };
        let refused = |kind, template: Template| template.checked(kind).unwrap_err().to_string();
        let unknown = refused(Kind::Invitation, template("Hello {nmae}", "{link}"));
        assert!(unknown.contains("`{nmae}`") && unknown.contains("`{name}`, `{title}`"), "{unknown}");
        assert!(refused(Kind::Invitation, template("Vote", "{link} {Title}")).contains("`{Title}`"));
        assert_eq!(template("Vote", "Come to the hall.").checked(Kind::Reminder), Err(TemplateError::NoLink));
        assert!(template("Result", "It is on the wall.").checked(Kind::Result).is_ok());
        assert_eq!(template("{link}", "{link}").checked(Kind::Reminder), Err(TemplateError::LinkInSubject));
        assert_eq!(template("{access_code}", "{link}").checked(Kind::Reminder), Err(TemplateError::LinkInSubject));
        assert!(matches!(template("a\nb", "{link}").checked(Kind::Reminder), Err(TemplateError::Subject(_))));
        assert_eq!(template("Vote", " \n").checked(Kind::Reminder), Err(TemplateError::Text));
        let windows = template("Vote", "Hello\r\n\r\n{link} { } {} {not this}\r\n").checked(Kind::Invitation).unwrap();
        assert_eq!(windows.text, "Hello\n\n{link} { } {} {not this}");
    }
}
