//! Mailing each voter a link with their key.
//!
//! ```text
//!   skip if already sent ─▶ check that the link works ─▶ send ─▶ log
//! ```
//!
//! Each e-mail is logged on disk before the next is sent. A rerun after an interruption therefore repeats at most one e-mail,
//! with the same `Message-ID`.

use std::collections::BTreeSet;
use std::collections::VecDeque;
use std::path::Path;
use std::pin::pin;
use std::time::Duration;

use serde::Serialize;
use tokio::time::{Instant, sleep_until};
use voting_api::codes::Code;
use voting_api::proofs::proof;
use voting_api::{ElectionVisibility, MailTrouble, NO_END};
use voting_client::files::{self, FileLock};
use voting_client::link::{Link, Secret};
use voting_client::system::now;
use voting_client::{Client, ShownElection};
use voting_core::ElectionId;
use voting_core::crypto::SigningKey;
use voting_core::election::{Phase, Timing};
use voting_gateway_base::table::table;
use voting_gateway_mail::cause::Cause;
use voting_gateway_mail::doubts::{Doubts, Others, Refusal, Verdict};
use voting_gateway_mailings::mail::quota::DAY;
use voting_gateway_mailings::mail::{
    CalendarEntry, CustomTemplate, Enclosures, InlineLogo, Invitation, Letter, Occasion, Outstanding, Post, PostError, Recipient,
    Retry, WordedNotice,
};
use voting_gateway_rolls::organisation::Logo;

use super::error::CredentialError;
use super::folder::CredentialFolder;
use super::roll::{self, RollCheck};
use super::sent::{LogEntry, SentLog};

/// Number of attempts for an e-mail that the mail server defers.
const MAX_ATTEMPTS: u32 = 8;

/// What a mailing says.
#[derive(Debug, Clone, Default)]
pub struct Message {
    /// Whether it reminds those who have not voted. Each completed reminder lets the next reach them once more.
    pub is_reminder: bool,
    /// Replaces the default text. Without it, a reminder says so if a restore may have lost ballots.
    pub text: Option<CustomTemplate>,
}

/// One run of invitations or reminders. It holds the folder's lock.
#[derive(Debug)]
pub struct Mailing<'a> {
    folder: &'a CredentialFolder,
    client: Client,
    election: ElectionId,
    post: Post,
    invitation: Invitation,
    occasion: Occasion,
    logo: Option<InlineLogo>,
    calendar: Option<CalendarEntry>,
    log: SentLog,
    /// The reminder's number, or 0 for the invitation.
    reminder: u32,
    waiting: Vec<Recipient>,
    without_address: Vec<Recipient>,
    outcome: Outcome,
    _lock: FileLock,
}

/// How far a mailing has come.
#[derive(Debug, Clone, Default, Serialize)]
#[non_exhaustive]
pub struct Outcome {
    /// Number of e-mails that this run sent.
    pub sent: u64,
    /// Number of voters whose e-mail an earlier run sent.
    pub before: u64,
    /// Number of voters who got no reminder, because they have voted.
    pub voted: u64,
    /// Number of voters who got no reminder, because they may answer no question.
    pub no_question: u64,
    /// Those whose e-mail the mail server did not take.
    pub unreached: Vec<Unreached>,
    /// Whether the run was interrupted.
    pub stopped: bool,
}

/// A voter whom no mail has reached.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct Unreached {
    /// The voter's label.
    pub label: String,
    /// Their name, which may be empty.
    pub name: String,
    /// Their address, if they have one.
    pub email: Option<String>,
    /// Why.
    pub reason: String,
}

impl Unreached {
    /// Notes that a voter was not reached.
    #[must_use]
    pub fn new(to: &Recipient, reason: String) -> Self {
        Self { label: to.label.clone(), name: to.name.clone(), email: to.address.clone(), reason }
    }
}

/// What happens while a mailing is sent.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub enum MailingEvent<'a> {
    /// Nothing more will be tried for one voter.
    Settled,
    /// The mail server has put off an e-mail.
    Deferred {
        /// The voter's label.
        label: &'a str,
        /// The server's words.
        reason: &'a str,
    },
    /// Only e-mails that were put off are left.
    Pausing {
        /// How many.
        mails: usize,
        /// The time until they are tried again.
        wait: Duration,
    },
    /// The sender's own trouble holds up all e-mails. Nobody is given up for it.
    Held {
        /// The kind of trouble.
        trouble: MailTrouble,
        /// The details, usually in the mail server's words.
        reason: &'a str,
        /// The time until the next try.
        wait: Duration,
    },
}

/// The outcome for one voter.
enum Delivery {
    Sent,
    Voted,
    NoQuestion,
    Later(String),
    Refused(Refusal),
    Unreached(String),
}

impl<'a> Mailing<'a> {
    /// Works out who is still to get the message. The links lead to `client`'s gateway, which has shown the election.
    ///
    /// # Errors
    /// If the election is not announced or is over, or another mailing is using the folder.
    pub fn prepare(
        folder: &'a CredentialFolder,
        recipients: Vec<Recipient>,
        client: &Client,
        shown: &ShownElection,
        post: Post,
        message: Message,
    ) -> Result<Self, CredentialError> {
        let (election, Message { is_reminder, text }) = (&shown.election, message);
        let title = election.full.title.clone();
        if shown.election.full.meeting.is_some() && shown.election.full.quorum_rule.is_none() {
            return Err(CredentialError::VoteOfMeeting(title));
        }
        if !matches!(election.phase, Phase::Scheduled | Phase::Open) {
            return Err(CredentialError::NotVoting { title, phase: election.phase });
        }
        let lock = files::try_lock(&folder.path().join("lock"))?.ok_or(CredentialError::Busy)?;
        let log = SentLog::read(folder.path(), election.id)?;
        let reminder = if is_reminder { log.next_reminder() } else { 0 };
        let sent = log.sent(reminder);
        let has_it =
            |to: &Recipient| to.address.as_ref().is_some_and(|address| sent.contains(&(to.label.as_str(), address.as_str())));
        let mut seen = BTreeSet::new();
        let shared =
            recipients.iter().filter_map(|to| to.address.clone()).filter(|address| !seen.insert(address.clone())).collect();
        let (had, rest): (Vec<_>, Vec<_>) = recipients.into_iter().partition(has_it);
        let (waiting, without_address) = rest.into_iter().partition(|to| to.address.is_some());
        let explains_loss = is_reminder
            && shown.election.full.meeting.is_none()
            && shown.election.full.restores.iter().any(|restore| restore.lost_from.is_some());
        let is_by_hand = election.definition.as_ref().is_some_and(|definition| definition.timing == Timing::Officer);
        let occasion = Occasion {
            is_open: election.phase == Phase::Open,
            is_meeting: shown.election.full.quorum_rule.is_some(),
            shared,
            languages: shown.election.full.languages.clone().map(Into::into),
            corrections: shown.election.full.corrections.clone(),
            replaces: shown.election.full.replaces.clone(),
            ..Occasion::default()
        };
        let invitation = Invitation {
            title,
            organiser: election.full.created_by.clone(),
            opens_at: election.opens_at,
            closes_at: if is_by_hand { NO_END } else { election.closes_at },
            reminds: is_reminder,
            words: text.or_else(|| explains_loss.then(CustomTemplate::after_restore)),
        };
        let outcome = Outcome { before: had.len() as u64, ..Outcome::default() };
        let (client, election) = (client.clone(), election.id);
        Ok(Self {
            folder,
            client,
            election,
            post,
            invitation,
            occasion,
            logo: None,
            calendar: None,
            log,
            reminder,
            waiting,
            without_address,
            outcome,
            _lock: lock,
        })
    }

    /// Verifies the election's bundle, and checks that its roll has the folder's keys and no others. Call it before any link goes out.
    ///
    /// # Errors
    /// If the roll differs, or the bundle is invalid. Also if the gateway hides it before the first invitation.
    pub async fn check_roll(&self) -> Result<RollCheck, CredentialError> {
        match self.client.audit_roll(self.election).await {
            Ok(verified) => roll::compare(self.folder, verified.state()),
            Err(error) if !error.has_code(Code::ResultsHidden.as_str()) => Err(error.into()),
            Err(_) if self.invitation.reminds || self.log.times().next().is_some() => Ok(RollCheck::Hidden),
            Err(_) => Err(CredentialError::RollHidden(self.invitation.title.clone())),
        }
    }

    /// Fetches the organisation's name, logo, colour and contact for the mails. If the gateway does not tell, they go without.
    pub async fn fetch_organisation(&mut self) {
        let Ok(appearance) = self.client.organisation().await else { return };
        self.occasion.organisation = appearance.profile;
        if let Some(logo) = appearance.logo
            && let Ok(jpeg) = self.client.logo().await
        {
            self.logo = Some(InlineLogo::new(Logo { width: logo.width, height: logo.height, jpeg }));
        }
    }

    /// Fetches a meeting's notice and its calendar entry for the mails. They go without if the gateway is too old to have them.
    ///
    /// # Errors
    /// If the gateway fails. An invitation without its agenda might not be a valid notice.
    pub async fn fetch_notice(&mut self) -> Result<(), CredentialError> {
        if !self.occasion.is_meeting {
            return Ok(());
        }
        let (client, id) = (&self.client, self.election);
        let notice = match client.meeting_notice(id).await {
            Err(error) if error.problem().is_some_and(|problem| problem.status == 404) => return Ok(()),
            notice => notice?,
        };
        let visibility: ElectionVisibility = client.get(&format!("/elections/{id}/visibility")).await?;
        if notice.starts_at.is_some() {
            self.calendar = Some(CalendarEntry::new(client.meeting_calendar(id).await?));
        }
        let public_server = (!visibility.members_only).then(|| client.address());
        self.occasion.notice = Some(WordedNotice::new(&notice, self.invitation.reminds, public_server));
        Ok(())
    }

    /// Those who are to get an e-mail. A reminder skips those who have nothing left to cast.
    #[must_use]
    pub fn waiting(&self) -> &[Recipient] {
        &self.waiting
    }

    /// Those who need [a letter](Self::write_letters) or their key file instead. They are no part of the [outcome](Self::outcome).
    #[must_use]
    pub fn without_address(&self) -> &[Recipient] {
        &self.without_address
    }

    /// What has been done so far, even if [`Self::send`] has failed.
    #[must_use]
    pub const fn outcome(&self) -> &Outcome {
        &self.outcome
    }

    /// Composes the first e-mail, with a link that holds no key.
    #[must_use]
    pub fn preview(&self) -> Option<Letter> {
        let link = format!("{}/vote/{}#…", self.client.address(), self.election);
        self.waiting.first().map(|to| self.invitation.compose(to, link, &self.post, &self.occasion))
    }

    /// Writes a private CSV file with the names, postal addresses and links of those without an e-mail address.
    ///
    /// # Errors
    /// If a key cannot be read, or the file cannot be written.
    pub fn write_letters(&self, path: &Path) -> Result<(), CredentialError> {
        let mut rows = Vec::with_capacity(self.without_address.len());
        for Recipient { label, name, postal, .. } in &self.without_address {
            rows.push([label.clone(), name.clone(), postal.clone().unwrap_or_default(), self.link(self.folder.key(label)?)]);
        }
        Ok(files::write(path, table(["label", "name", "postal_address", "link"], rows).as_bytes())?)
    }

    /// Sends the e-mails at the mail server's pace, retries those that it puts off, and waits out its limits. Once `stop` is ready, it ends between two
    /// e-mails. To go on after that or after an error, prepare the mailing again.
    ///
    /// # Errors
    /// If a key is unusable or not registered, or the gateway or the mail server fails.
    pub async fn send(
        &mut self,
        stop: impl Future<Output = ()>,
        mut tell: impl FnMut(MailingEvent<'_>),
    ) -> Result<(), CredentialError> {
        let pause = Duration::from_secs(60) / self.post.per_minute.max(1);
        let (mut stop, mut next) = (pin!(stop), Instant::now());
        let (mut doubts, mut others) = (Doubts::default(), Others::Unknown);
        // Many vote as soon as their mail comes. In the list's order, the times of the ballots would point to names.
        self.waiting.sort_by_cached_key(|to| self.folder.public_key(&to.label));
        for tries in 1..=MAX_ATTEMPTS {
            // Each with whether it has waited before.
            let mut queue: VecDeque<_> = self.waiting.drain(..).map(|to| (to, tries > 1)).collect();
            while let Some((to, has_waited)) = queue.pop_front() {
                if let Some(wait) = self.wait_for_quota() {
                    let reason = format!("at most {} in 24 hours", self.post.per_day);
                    tell(MailingEvent::Held { trouble: MailTrouble::DailyLimit, reason: &reason, wait });
                    next = next.max(Instant::now() + wait);
                }
                tokio::select! {
                    biased;
                    () = &mut stop => {
                        self.outcome.stopped = true;
                        return Ok(());
                    }
                    () = sleep_until(next) => {}
                }
                next = Instant::now() + pause;
                let verdicts = match self.deliver(&to).await? {
                    Delivery::Sent => {
                        let address = to.address.unwrap_or_default();
                        self.log.add(LogEntry::Sent { label: to.label, address, reminder: self.reminder, at: now() })?;
                        self.outcome.sent += 1;
                        tell(MailingEvent::Settled);
                        others = Others::Accepted;
                        doubts.settle(others)
                    }
                    Delivery::Voted => {
                        self.outcome.voted += 1;
                        tell(MailingEvent::Settled);
                        continue;
                    }
                    Delivery::NoQuestion => {
                        self.outcome.no_question += 1;
                        tell(MailingEvent::Settled);
                        continue;
                    }
                    Delivery::Refused(refusal) => {
                        let (reason, wait) = (refusal.reason.clone(), self.post.retry_after);
                        if let Some(trouble) = doubts.add(to, refusal, has_waited, others) {
                            tell(MailingEvent::Held { trouble, reason: &reason, wait });
                            (next, others) = (Instant::now() + wait, Others::Refused);
                            queue.extend(doubts.settle(others).into_iter().map(|(to, _)| (to, true)));
                        }
                        continue;
                    }
                    Delivery::Later(reason) => vec![(to, Verdict::Waits(reason))],
                    Delivery::Unreached(reason) => vec![(to, Verdict::Refused(reason))],
                };
                self.note(verdicts, tries, &mut tell);
            }
            self.note(doubts.settle(others), tries, &mut tell);
            if self.waiting.is_empty() {
                break;
            }
            let wait = self.post.retry_delay(1, tries);
            tell(MailingEvent::Pausing { mails: self.waiting.len(), wait });
            next = Instant::now() + wait;
        }
        if self.invitation.reminds {
            self.log.add(LogEntry::Reminded(self.reminder))?;
        }
        Ok(())
    }

    /// Gives e-mails up, or keeps them for the next round.
    fn note(&mut self, verdicts: Vec<(Recipient, Verdict)>, tries: u32, tell: &mut impl FnMut(MailingEvent<'_>)) {
        for (to, verdict) in verdicts {
            match verdict {
                Verdict::Waits(reason) if tries < MAX_ATTEMPTS => {
                    tell(MailingEvent::Deferred { label: &to.label, reason: &reason });
                    self.waiting.push(to);
                }
                Verdict::Waits(reason) | Verdict::Refused(reason) => {
                    self.outcome.unreached.push(Unreached::new(&to, reason));
                    tell(MailingEvent::Settled);
                }
            }
        }
    }

    /// Returns the time until the limit per day allows another e-mail, if it allows none now. Earlier runs count too.
    fn wait_for_quota(&self) -> Option<Duration> {
        let oldest = self.log.times().rev().nth(usize::try_from(self.post.per_day.checked_sub(1)?).ok()?)?;
        Some(oldest.saturating_add(DAY).since(now())).filter(|wait| !wait.is_zero())
    }

    /// Sends one e-mail, if the gateway knows the key.
    async fn deliver(&self, to: &Recipient) -> Result<Delivery, CredentialError> {
        let key = self.folder.key(&to.label)?;
        let seen = match self.client.clone().with_token(proof(self.election, &key)).election(self.election).await {
            Err(error) if error.problem().is_some_and(|problem| problem.status == 401) => {
                return Err(CredentialError::NotRegistered { title: self.invitation.title.clone(), label: to.label.clone() });
            }
            seen => seen?,
        };
        // This is only the gateway's word, so it must not keep a key from its voter.
        let letter = match self.invitation.reminds.then(|| Outstanding::of(&seen.election.standing())) {
            Some(Outstanding::Voted) => return Ok(Delivery::Voted),
            Some(Outstanding::NoQuestion) => return Ok(Delivery::NoQuestion),
            Some(Outstanding::Proxies) => self.invitation.compose_for_holder(to, self.link(key), &self.post, &self.occasion),
            Some(Outstanding::OwnBallot) | None => self.invitation.compose(to, self.link(key), &self.post, &self.occasion),
        };
        let postman = self.post.postman.as_ref().ok_or(CredentialError::NoMailServer)?;
        let sent = postman.send_with(&letter, &Enclosures::new(self.logo.as_ref(), self.calendar.as_ref())).await.map(drop);
        let error = match sent {
            Ok(()) => return Ok(Delivery::Sent),
            // Some providers announce their limit before they have heard of a recipient.
            Err(PostError::Closed(reason)) if Cause::of(&reason) == Cause::Sender(MailTrouble::ProviderLimit) => {
                PostError::Later(reason)
            }
            Err(error) => error,
        };
        match (Refusal::of(&error), Retry::of(&error)) {
            (Some(refusal), _) => Ok(Delivery::Refused(refusal)),
            (None, Retry::Later) => Ok(Delivery::Later(error.to_string())),
            (None, Retry::WhenOpen) => Err(CredentialError::MailClosed(error.to_string())),
            (None, Retry::Never) => Ok(Delivery::Unreached(error.to_string())),
        }
    }

    fn link(&self, key: SigningKey) -> String {
        Link { server: self.client.address().to_owned(), election: self.election, secret: Secret::Key(Box::new(key)) }.to_string()
    }
}
