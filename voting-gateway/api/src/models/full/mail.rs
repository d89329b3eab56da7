//! Mailings, and the mails in a demonstration's outbox.

use serde::Deserialize;

use crate::models::declare::{each, with_views};
use crate::models::{ElectionNews, MailAttachment, MailCounts, MailKind, MailSettingsModel, MailedVoter, MeetingNews, Unreached};

with_views! {
    /// A mailing.
    #[derive(Debug, Clone, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct MailingModel {
        /// Its number in the election.
        pub number: u32,
        /// The purpose.
        pub kind: MailKind,
        /// Present in a correction that the server has sent by itself, because a meeting's time or place has changed.
        added pub news: Option<MeetingNews>,
        /// Present in a correction that tells of a typo or of the cancellation. It has no voting link.
        added pub tells: Option<ElectionNews>,
        /// `planned`, `going`, `stopped` or `done`.
        pub state: String,
        /// The person who started the mailing. If it has `news`, this is the meeting's organiser.
        pub by: String,
        /// When it was queued.
        pub created_at: String,
        /// The mailing starts this many hours before the election closes.
        pub hours_before_end: Option<u32>,
        /// The number of voters in each delivery state.
        pub counts: MailCounts,
        /// The reason why sending is stalled. A mailing that is `going` resumes by itself.
        pub trouble: Option<String>,
    }

    /// The mailings of an election.
    #[derive(Debug, Clone, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct Mailings {
        /// Whether this server can send mail.
        pub can_send: bool,
        /// Whether e-mails go to the demo outbox instead of being sent.
        pub keeps_mail: bool,
        /// All mailings, the newest first.
        pub mailings: Vec<MailingModel> => each,
        /// The settings for automatic e-mails.
        pub settings: MailSettingsModel,
        /// Number of voters who cannot be reached by e-mail.
        pub unreached: u64,
        /// The first of these voters.
        pub unreached_voters: Vec<Unreached>,
    }

    /// A mailing with one page of its recipients.
    #[derive(Debug, Clone, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct MailingPage {
        /// The mailing.
        pub mailing: MailingModel => Into::into,
        /// Voters that the mailing has processed.
        pub voters: Vec<MailedVoter>,
        /// Pass this as `after` to get the next page. Omitted on the last page.
        pub next: Option<String>,
    }

    /// An e-mail in the demo outbox.
    #[derive(Debug, Clone, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    added #[derive(Default)]
    pub struct OutboxMail {
        /// When it would have been sent.
        pub at: String,
        /// Name of the recipient.
        pub name: String,
        /// Address of the recipient.
        pub to: String,
        /// The address for replies.
        pub reply_to: Option<String>,
        /// Subject.
        pub subject: String,
        /// The text.
        pub text: String,
        /// The text as HTML.
        pub html: String,
        /// The meeting's calendar entry, if one is attached.
        added pub calendar: Option<MailAttachment>,
    }
}

impl MailingModel {
    /// Creates a mailing that has no state, sender or date yet.
    #[must_use]
    pub fn new(number: u32, kind: MailKind, counts: MailCounts) -> Self {
        let (state, by, created_at) = (String::new(), String::new(), String::new());
        Self { number, kind, news: None, tells: None, state, by, created_at, hours_before_end: None, counts, trouble: None }
    }
}

impl Mailings {
    /// Creates an empty list, for a server that cannot send mail.
    #[must_use]
    pub const fn new(settings: MailSettingsModel) -> Self {
        Self { can_send: false, keeps_mail: false, mailings: Vec::new(), settings, unreached: 0, unreached_voters: Vec::new() }
    }
}

impl MailingPage {
    /// Creates a page.
    #[must_use]
    pub const fn new(mailing: MailingModel, voters: Vec<MailedVoter>, next: Option<String>) -> Self {
        Self { mailing, voters, next }
    }
}
