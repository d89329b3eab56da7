//! Mail for programs that generate voters' keys offline. It uses the same lists, templates and mail servers as a gateway.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use voting_api::{CorrectionModel, MeetingNotice, NO_END, NO_START, OrganisationProfile, ReplacedElection};
use voting_core::election::Languages;
use voting_core::time::Timestamp;
use voting_gateway_base::problem::LineError;
use voting_gateway_base::secrets::sha256_hex;
use voting_gateway_elections::remarks;
use voting_gateway_mail::template::{Extent, Kind, Language, NoticeStyle, NoticeText, Period, Sitting, Template, Values};
use voting_gateway_rolls::roll::{self, ParseOptions};

use super::{Letter, Post, Templates, compose};

/// A voter's contact details from a list.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Recipient {
    /// The line number in the list.
    pub line: u64,
    /// The member number, or else the e-mail address.
    pub label: String,
    /// Their name, which may be empty.
    pub name: String,
    /// Their mail address, if they have one.
    pub address: Option<String>,
    /// A language code such as `de`.
    pub language: Option<String>,
    /// The postal address, with line breaks.
    pub postal: Option<String>,
}

impl Recipient {
    /// Parses a voter list: a workbook, or text with separators.
    ///
    /// # Errors
    /// One error for each invalid line.
    pub fn read_list(file: &[u8]) -> Result<Vec<Self>, Vec<LineError>> {
        let reading =
            roll::parse(file, &ParseOptions::default()).map_err(|error| vec![LineError { line: 1, message: error.to_string() }])?;
        if !reading.issues.is_empty() {
            return Err(reading.issues.iter().map(LineError::from).collect());
        }
        let recipient = |voter: roll::ListedVoter| Self {
            line: voter.line,
            name: voter.name.unwrap_or_default(),
            address: voter.email.or_else(|| Some(voter.label.clone()).filter(|label| label.contains('@'))),
            language: voter.language,
            postal: voter.postal,
            label: voter.label,
        };
        Ok(reading.list.voters.into_iter().map(recipient).collect())
    }
}

/// A template that replaces the default one in every language.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CustomTemplate(Templates);

impl CustomTemplate {
    /// Parses a template. The first line is the subject, and the rest is the text.
    ///
    /// # Errors
    /// A description of the mistake.
    pub fn read(text: &str) -> Result<Self, String> {
        let (subject, text) = text.trim_start_matches('\u{feff}').trim_start().split_once('\n').unwrap_or_default();
        let words = Template { subject: subject.to_owned(), text: text.to_owned() };
        let words = words.checked(Kind::Invitation).map_err(|error| error.to_string())?;
        Ok(Self(Language::all().map(|language| (language, words.clone())).collect()))
    }

    /// Returns the reminder for an election in which a restore may have lost ballots, in each voter's language.
    #[must_use]
    pub fn after_restore() -> Self {
        Self(Language::all().map(|language| (language, Kind::Restored.default_template(language))).collect())
    }
}

/// The election details for a mail that carries a voter's key.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Invitation {
    /// The title of the election.
    pub title: String,
    /// The name of the organiser.
    pub organiser: String,
    /// When it opens.
    pub opens_at: Timestamp,
    /// When it closes, or [`NO_END`] if it is opened and closed by hand.
    pub closes_at: Timestamp,
    /// Whether this is a reminder.
    pub reminds: bool,
    /// A custom template.
    pub words: Option<CustomTemplate>,
}

/// What an [`Invitation`] does not say about its election.
#[derive(Debug, Clone, Default)]
pub struct Occasion {
    pub is_open: bool,
    pub is_meeting: bool,
    pub organisation: OrganisationProfile,
    pub languages: Option<Languages>,
    /// The addresses that several recipients have.
    pub shared: BTreeSet<String>,
    pub notice: Option<WordedNotice>,
    pub corrections: Vec<CorrectionModel>,
    pub replaces: Option<ReplacedElection>,
}

/// A meeting's notice in every language.
#[derive(Debug, Clone)]
pub struct WordedNotice {
    start: Option<Timestamp>,
    is_adjourned: bool,
    changed_at: Option<String>,
    texts: BTreeMap<Language, Arc<NoticeText>>,
}

impl WordedNotice {
    /// `public_server` is the gateway's address, if anybody may download the meeting's files.
    pub fn new(notice: &MeetingNotice, is_reminder: bool, public_server: Option<&str>) -> Self {
        let extent = if is_reminder { Extent::Brief } else { Extent::Full };
        let word = |language| {
            let style = NoticeStyle {
                language,
                extent,
                public_server: public_server.map(str::to_owned),
                is_second_call: false,
                has_chair: false,
            };
            (language, Arc::new(NoticeText::new(notice, None, &style)))
        };
        let start = notice.starts_at.as_deref().and_then(|start| start.parse().ok());
        Self {
            start,
            is_adjourned: notice.adjourned,
            changed_at: notice.changed_at.clone(),
            texts: Language::all().map(word).collect(),
        }
    }
}

impl Invitation {
    /// Composes the mail for one voter, in their language.
    #[must_use]
    pub fn to(&self, recipient: &Recipient, link: String, post: &Post) -> Letter {
        self.compose(recipient, link, post, &Occasion::default())
    }

    /// Like [`Self::to`], for a caller who knows more about the election.
    #[doc(hidden)]
    pub fn compose(&self, recipient: &Recipient, link: String, post: &Post, occasion: &Occasion) -> Letter {
        let kind = match (occasion.is_meeting, self.reminds) {
            (true, _) => Kind::Meeting,
            (false, true) => Kind::Reminder,
            (false, false) if occasion.replaces.as_ref().is_some_and(|earlier| earlier.was_open) => Kind::Replacement,
            (false, false) => Kind::Invitation,
        };
        self.write(kind, recipient, link, post, occasion)
    }

    /// Composes the reminder for somebody who has only other members' ballots left to cast. It ignores a custom template, which may
    /// say that they have not voted.
    #[doc(hidden)]
    pub fn compose_for_holder(&self, recipient: &Recipient, link: String, post: &Post, occasion: &Occasion) -> Letter {
        Self { words: None, ..self.clone() }.write(Kind::Proxies, recipient, link, post, occasion)
    }

    fn write(&self, kind: Kind, recipient: &Recipient, link: String, post: &Post, occasion: &Occasion) -> Letter {
        let Occasion { is_open, is_meeting, .. } = *occasion;
        let language = recipient.language.as_deref().and_then(Language::of).unwrap_or(post.language());
        let address = recipient.address.as_deref().unwrap_or_default();
        // Hash the link, because a Message-ID is not secret.
        let mut id = format!("{address} {link} {}", self.reminds);
        // Mailboxes drop a mail whose id they know, and this one must not pass for an earlier reminder.
        if self.words == Some(CustomTemplate::after_restore()) {
            id.push_str(&format!(" restored {}", self.closes_at));
        }
        if kind == Kind::Proxies {
            id.push_str(" proxies");
        }
        // Nor must the mail with a meeting's new time.
        if let Some(changed_at) = occasion.notice.as_ref().and_then(|notice| notice.changed_at.as_ref()) {
            id.push_str(&format!(" changed {changed_at}"));
        }
        let id = sha256_hex(&id);
        let translation = occasion.languages.as_ref().and_then(|languages| languages.translation(language.as_str()));
        let title = translation.map(|texts| &texts.title).filter(|title| !title.is_empty()).unwrap_or(&self.title);
        let mut values = Values::from([
            ("name", recipient.name.clone()),
            ("title", title.clone()),
            ("organiser", self.organiser.clone()),
            ("link", link),
        ]);
        let fixed = (self.closes_at != NO_END).then_some((self.opens_at, self.closes_at));
        values.extend(if is_meeting {
            let first = (Some(self.opens_at).filter(|start| *start != NO_START), false);
            let (start, is_adjourned) = occasion.notice.as_ref().map_or(first, |notice| (notice.start, notice.is_adjourned));
            Sitting { start, is_open, is_adjourned }.values(post.zone(), language)
        } else {
            Period { fixed, is_open }.values(post.zone(), language)
        });
        let mut draft = compose::draft(kind, self.words.as_ref().map(|CustomTemplate(words)| words), language, values);
        draft.notice = occasion.notice.as_ref().and_then(|notice| notice.texts.get(&language)).cloned();
        draft.remarks = remarks::paragraphs(occasion.replaces.as_ref(), &occasion.corrections, language, post.zone());
        let known_as = if recipient.name.is_empty() { &recipient.label } else { &recipient.name };
        draft.addressee = occasion.shared.contains(address).then(|| known_as.clone());
        // A reply quotes the key, so it must not go to the office.
        draft.takes_replies = false;
        let letter = draft.letter(&occasion.organisation, (&recipient.name, address));
        Letter { id: format!("k.{}", id.get(..24).unwrap_or_default()), ..letter }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reminder_after_a_change_has_the_new_time_and_an_id_of_its_own() {
        let (title, organiser) = ("Spring".to_owned(), "Olga".to_owned());
        let invitation = Invitation { title, organiser, opens_at: NO_START, closes_at: NO_END, reminds: true, words: None };
        let remind = |notice: &MeetingNotice| {
            let occasion =
                Occasion { is_meeting: true, notice: Some(WordedNotice::new(notice, true, None)), ..Occasion::default() };
            invitation.compose(&Recipient::default(), "LINK".to_owned(), &Post::default(), &occasion)
        };
        let mut notice = MeetingNotice::default();
        let before = remind(&notice);
        (notice.starts_at, notice.changed_at) = (Some("2099-05-04T17:00:00Z".into()), Some("2099-04-01T08:00:00Z".into()));
        let after = remind(&notice);
        assert!(after.text.contains("begins on Monday, 4 May 2099") && after.id != before.id, "{after:?}");
    }

    #[test]
    fn a_membership_list_says_who_gets_mail_where() {
        let list = "Mitgliedsnummer;Name;E-Mail\n17;Ann Lee;Ann@Example.org\n18;Ben;\n";
        let read = Recipient::read_list(list.as_bytes()).unwrap();
        let [ann, ben] = read.as_slice() else { panic!("{read:?}") };
        assert_eq!((ann.label.as_str(), ann.name.as_str(), ann.address.as_deref()), ("17", "Ann Lee", Some("ann@example.org")));
        assert_eq!((ben.label.as_str(), &ben.address), ("18", &None));
        let alone = Recipient::read_list(b"ann@example.org\n").unwrap();
        assert_eq!((alone[0].label.as_str(), alone[0].address.as_deref()), ("ann@example.org", Some("ann@example.org")));
        assert!(CustomTemplate::read("Vote, {name}\n\nHere: {link}").is_ok());
        assert!(CustomTemplate::read("Vote\n\nHello").unwrap_err().contains("{link}"));
        assert_eq!(Recipient::read_list(b"number;email\n17;ann@example\n").unwrap_err()[0].line, 2);
    }
}
