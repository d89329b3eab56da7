//! The call for nominations, and the mails to nominees, proposers and supporters.
//!
//! The call is a mailing whose templates state its deadlines and posts. So it is queued, retried, backed up and erased like any
//! other, and a call that has changed is told from one that has not.

use serde::{Deserialize, Serialize};
use voting_api::codes::Code;
use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_core::state::ElectionState;
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::RecordKind;
use voting_gateway_ledger::keyring::ElectionSecret;
use voting_gateway_mail::template::{Draft, Kind, Language, Template, Values, format_time};
use voting_gateway_rolls::roll::{Fingerprint, NomineePass, Voter};

use super::queue::{Mailing, MailingState};
use super::service::Mail;
use super::{Letter, Templates, compose};

/// The tag of queued mails to nominees and proposers. During an upgrade, an older gateway would stop at one in its own queue.
pub(super) const TAG: &str = RecordKind::NominationMail.tag();
/// The tag of queued mails about a rewording, which a gateway that reads [`TAG`] may not know either.
pub(super) const REWORDING_TAG: &str = RecordKind::RewordingMail.tag();

/// What the call tells the members.
pub struct CallNews {
    pub called_at: Timestamp,
    pub deadline: Timestamp,
    pub support_deadline: Timestamp,
    pub message: String,
    /// Each post's title and seats. One whose vote has left the agenda has no seats.
    pub posts: Vec<(String, u16)>,
    /// Whether every member may both propose and stand.
    pub is_open_to_all: bool,
    /// The supporters that a candidate needs.
    pub supporters: u32,
    /// `None` if the call is not for motions.
    pub supporters_of_motions: Option<u32>,
}

/// A queued mail about one nomination. It holds no link.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NominationMail {
    pub election: ElectionId,
    pub to: NominationReader,
    /// Which member is meant, in case their number passes on while the mail waits.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fingerprint: Option<Fingerprint>,
    /// Whether the reader is the candidate.
    #[serde(default)]
    pub is_to_nominee: bool,
    /// The candidate's name, or the motion's title.
    pub name: String,
    /// The title of the post. `None` for a motion.
    pub post: Option<String>,
    pub news: NominationNews,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum NominationReader {
    /// By their label.
    Member(String),
    Outsider {
        name: String,
        address: String,
        pass: NomineePass,
    },
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum NominationNews {
    /// The proposer's name may be empty.
    Proposed { proposer: String, deadline: Timestamp },
    /// Without a refusal, it is admitted.
    Decided { refusal: Option<String> },
    /// The reader's support no longer counts. Members can give it again until the deadline.
    Reworded { deadline: Timestamp },
}

impl Mail {
    /// Returns the newest mailing of a call.
    pub async fn last_call(&self, election: ElectionId) -> Result<Option<Mailing>, StoreError> {
        Ok(self.mailings(election).await?.into_iter().rfind(|mailing| mailing.kind == Kind::Nominations))
    }

    /// Mails the call to everybody. If it has gone out in these words, it goes only to those who have missed it.
    pub async fn send_call(
        &self,
        election: ElectionId,
        news: &CallNews,
        by: String,
        reply_to: Option<String>,
    ) -> Result<(), Problem> {
        self.current().await?.check_can_send()?;
        let words = self.call_words(news);
        if let Some(last) = self.last_call(election).await?.filter(|last| last.words == words && last.created_at >= news.called_at)
        {
            self.change_mailing(election, last.number, Mailing::go_again).await?;
            return Ok(());
        }
        self.stop_calls(election).await?;
        let language = self.mail_settings(election).await?.language;
        let mailing = Mailing { words, ..Mailing::new(Kind::Nominations, language, by, reply_to, self.clock.now()) };
        self.start_mailing(election, mailing).await?.ok_or(Code::TooManyMailings)?;
        Ok(())
    }

    /// Stops the mailing of a call that is no longer true. One that has finished is marked too, so that nobody is sent it again.
    pub async fn stop_calls(&self, election: ElectionId) -> Result<(), StoreError> {
        if let Some(last) = self.last_call(election).await?.filter(|last| last.state != MailingState::Stopped) {
            self.change_mailing(election, last.number, |mailing: &mut Mailing| mailing.state = MailingState::Stopped).await?;
        }
        Ok(())
    }

    /// Returns the templates of a call, in every language.
    pub fn call_words(&self, news: &CallNews) -> Templates {
        let word = |language: Language| {
            let call = self.call_paragraphs(news, language).join("\n\n");
            let subject = language.template("mail-nominations-subject", &[]);
            (language, Template { subject, text: language.template("mail-nominations-text", &[("call", call.as_str())]) })
        };
        Language::all().map(word).collect()
    }

    fn call_paragraphs(&self, news: &CallNews, language: Language) -> Vec<String> {
        let needing = |mut sentence: String, supporters: u32| {
            if supporters > 0 {
                let number = language.number(supporters);
                sentence = format!("{sentence} {}", language.say("mail-nominations-supporters", &[("number", number.as_str())]));
            }
            sentence
        };
        let mut paragraphs = Vec::new();
        paragraphs.extend(Some(news.message.clone()).filter(|message| !message.is_empty()));
        if !news.posts.is_empty() {
            let posts: Vec<String> = news.posts.iter().map(|(title, seats)| with_seats(title, *seats, language)).collect();
            let posts = language.list(&posts);
            let wanted = language.say("mail-nominations-posts", &[("posts", posts.as_str())]);
            let stand = if news.is_open_to_all { "mail-nominations-stand" } else { "mail-nominations-stand-if-eligible" };
            paragraphs.push(needing(format!("{wanted} {}", language.text(stand)), news.supporters));
        }
        paragraphs
            .extend(news.supporters_of_motions.map(|supporters| needing(language.text("mail-nominations-motions"), supporters)));
        let time = format_time(news.deadline, self.post().zone(), language);
        paragraphs.push(language.say("mail-nominations-deadline", &[("time", time.as_str())]));
        if news.support_deadline != news.deadline {
            let time = format_time(news.support_deadline, self.post().zone(), language);
            paragraphs.push(language.say("mail-nominations-support-deadline", &[("time", time.as_str())]));
        }
        paragraphs
    }

    /// Composes the call for one member, in their language or else the `usual` one.
    pub async fn call_letter(
        &self,
        (election, secret): (&ElectionState, &ElectionSecret),
        voter: &Voter,
        words: &Templates,
        usual: Language,
        is_on_paper: bool,
    ) -> Result<Letter, StoreError> {
        let language = voter.language.as_deref().and_then(Language::of).unwrap_or(usual);
        let code = voter.code(secret).to_string();
        let mut values = self.nomination_values(election, &voter.name, Some(&code), language);
        values.insert("access_code", code);
        let mut draft = compose::draft(Kind::Nominations, Some(words), language, values);
        draft.takes_replies = !is_on_paper;
        if !is_on_paper {
            draft.addressee = compose::addressee(self, election, voter).await?;
        }
        compose::signed(self, draft, (&voter.name, voter.mail_address().unwrap_or_default())).await
    }

    /// `secret` is the access code or the pass that the link carries.
    fn nomination_values(&self, election: &ElectionState, name: &str, secret: Option<&str>, language: Language) -> Values {
        let (id, definition) = (election.id(), election.charter().definition_in(language.as_str()));
        let link = secret.and_then(|secret| self.rolls.nominations_link(id, secret));
        Values::from([
            ("name", name.to_owned()),
            ("title", definition.title),
            ("organiser", definition.created_by),
            ("link", link.unwrap_or_else(|| compose::page(self, &format!("/vote/{id}/nominations")))),
            ("code_page", compose::page(self, "/vote")),
        ])
    }
}

fn with_seats(post: &str, seats: u16, language: Language) -> String {
    let number = language.number(seats);
    match seats {
        0 => post.to_owned(),
        1 => language.say("mail-nominations-seat", &[("post", post)]),
        _ => language.say("mail-nominations-seats", &[("post", post), ("seats", number.as_str())]),
    }
}

impl NominationMail {
    /// Composes the mail, or returns `None` if nobody can get it, or the election is over.
    pub(super) async fn compose(&self, mail: &Mail) -> Result<Option<Letter>, StoreError> {
        let election = mail.ledgers.chains().election(self.election);
        let Some(election) = election.filter(|election| !election.phase().is_finished()) else { return Ok(None) };
        let Some(secret) = mail.rolls.keyring().load(self.election).await? else { return Ok(None) };
        let usual = mail.mail_settings(self.election).await?.language;
        let (name, address, mut draft) = match &self.to {
            NominationReader::Outsider { name, address, pass } => {
                let mut values = mail.nomination_values(&election, name, Some(&pass.token(&secret)), usual);
                values.insert("advice", usual.text("mail-nomination-own-link"));
                (name.clone(), address.clone(), self.draft(mail, values, usual))
            }
            NominationReader::Member(label) => {
                let Some(voter) = mail.rolls.voter(self.election, label).await? else { return Ok(None) };
                if self.fingerprint.is_some_and(|meant| meant.is_somebody_else(voter.fingerprint())) {
                    return Ok(None);
                }
                let Some(address) = voter.working_address() else { return Ok(None) };
                if mail.rolls.withholds_mail(self.election, label).await? {
                    return Ok(None);
                }
                let language = voter.language.as_deref().and_then(Language::of).unwrap_or(usual);
                // An organiser who has mailed no links may want members to sign in instead.
                let has_mailed = mail.last_call(self.election).await?.is_some() || mail.has_mailed_links(self.election).await?;
                let code = (has_mailed && voter.key.is_none()).then(|| voter.code(&secret).to_string());
                let mut values = mail.nomination_values(&election, &voter.name, code.as_deref(), language);
                values.insert(
                    "advice",
                    language.text(if code.is_some() { "mail-proxy-do-not-forward" } else { "mail-proxy-sign-in" }),
                );
                values.extend(code.map(|code| ("access_code", code)));
                let mut draft = self.draft(mail, values, language);
                draft.addressee = compose::addressee(mail, &election, &voter).await?;
                (voter.name.clone(), address.to_owned(), draft)
            }
        };
        // No organiser sends this mail, so only the organisation's address can take a reply.
        draft.takes_replies = !mail.organisation.profile().await?.email.is_empty();
        compose::signed(mail, draft, (&name, &address)).await.map(Some)
    }

    fn draft(&self, mail: &Mail, mut values: Values, language: Language) -> Draft {
        let post = self.post.as_deref().unwrap_or_default();
        let section = match &self.news {
            NominationNews::Proposed { proposer, deadline } => {
                values.insert("post", post.to_owned());
                values.insert("time", format_time(*deadline, mail.post().zone(), language));
                if !proposer.is_empty() {
                    values.insert("proposer", language.say("mail-nomination-proposer", &[("name", proposer.as_str())]));
                }
                "mail-nomination-consent"
            }
            NominationNews::Decided { refusal: None } if self.is_to_nominee => {
                values.insert("post", post.to_owned());
                "mail-nomination-standing"
            }
            NominationNews::Decided { refusal } => {
                values.insert("nomination", self.subject(language));
                values.extend(refusal.clone().map(|reason| ("reason", reason)));
                if refusal.is_some() { "mail-nomination-refused" } else { "mail-nomination-admitted" }
            }
            NominationNews::Reworded { deadline } => {
                let again = if mail.clock.now() <= *deadline {
                    let time = format_time(*deadline, mail.post().zone(), language);
                    language.say("mail-nomination-support-again", &[("time", time.as_str())])
                } else {
                    language.text("mail-nomination-support-late")
                };
                values.insert("nomination", self.subject(language));
                values.insert("again", again);
                "mail-nomination-reworded"
            }
        };
        Draft::new(section, language, values)
    }

    /// Names the candidate with their post, or the motion.
    fn subject(&self, language: Language) -> String {
        let name = self.name.as_str();
        match self.post.as_deref() {
            Some(post) => language.say("mail-nomination-of-candidate", &[("name", name), ("post", post)]),
            None => language.say("mail-nomination-of-motion", &[("name", name)]),
        }
    }
}
