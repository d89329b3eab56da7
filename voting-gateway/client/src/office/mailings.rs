//! Mail to everybody on a roll. The gateway queues it, and sends it at its mail server's pace.
//!
//! ```no_run
//! # async fn invite(election: voting_client::office::Election) -> voting_client::Result<()> {
//! let mailing = election.invite().await?;
//! let delivery = election.wait_for_mailing(mailing.number).await?;
//! println!("{} sent, {} failed, {} without an address", delivery.sent, delivery.failed, delivery.without_address);
//! # Ok(())
//! # }
//! ```

use std::time::Duration;

use http::Method;
use tokio::time::{Instant, sleep};
use voting_api::full::{MailingModel, MailingPage, Mailings};
use voting_api::{MailKind, MailLanguage, MailWords, NewMailing, SendAgain};
use voting_core::Timestamp;

use super::{Election, Meeting};
use crate::error::Result;
use crate::system::now;

/// A reminder within this time of the last one counts as its repetition. It is well short of a day, so that a daily job works.
const REMINDER_PERIOD: Duration = Duration::from_secs(12 * 3_600);
/// More than the slowest pace of one mail a minute. A mailing that rests for longer waits for retries, which take hours.
const PATIENCE: Duration = Duration::from_secs(90);
/// The shortest and the longest time between two looks at a mailing.
const POLL_INTERVALS: (Duration, Duration) = (Duration::from_millis(50), Duration::from_secs(1));
/// The refusals of an idempotency key that another attempt has used.
const KEY_TAKEN: [&str; 3] = ["idempotency_key_reused", "already_done", "maybe_done"];

/// An invitation, a reminder or the result, for [`Election::send`].
///
/// ```
/// use voting_client::MailLanguage;
/// use voting_client::office::Mailing;
///
/// let invitation = Mailing::invitation().text(MailLanguage::En, "Choose our board", "Dear {name},\n\nplease vote: {link}");
/// ```
#[derive(Debug, Clone)]
#[must_use]
pub struct Mailing {
    pub(super) new: NewMailing,
    /// How long an earlier mailing of this kind stands for this one.
    period: Duration,
}

/// The mailing that [`Election::send`] has started or continued.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Queued {
    /// The mailing. Its counts are of voters, and include those whom it had reached before.
    pub mailing: MailingModel,
    /// Whether this call, or an identical one at the same time, started it. If not, it keeps the text that it was started with.
    pub is_new: bool,
}

/// How far a mailing has come, in numbers of voters.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Delivery {
    /// The mail server has accepted their mail.
    pub sent: u64,
    /// The mail server has refused their mail, or their address is known not to work.
    pub failed: u64,
    /// They have no e-mail address, and need their link by other means.
    pub without_address: u64,
    /// They need no mail, for example because they have voted.
    pub skipped: u64,
    /// The mailing has not come to them, or will try again.
    pub unsent: u64,
    /// Why the mailing is held up or was stopped, if it is known.
    pub trouble: Option<String>,
}

impl Mailing {
    /// The mail that brings each voter their link. That of a meeting also has its notice and its calendar entry.
    pub const fn invitation() -> Self {
        Self::of(MailKind::Invitation, Duration::MAX)
    }

    /// The mail that brings the link again to those who have not voted.
    pub const fn reminder() -> Self {
        Self::of(MailKind::Reminder, REMINDER_PERIOD)
    }

    /// The mail that tells all voters the published result, or what a meeting has decided. It has no voting link.
    pub const fn result() -> Self {
        Self::of(MailKind::Result, Duration::MAX)
    }

    /// Replaces the standard subject and message in one language. The message may contain placeholders, such as `{name}`. That of
    /// an invitation or a reminder must contain `{link}`.
    ///
    /// The first text also goes to voters whose language is unknown, or is neither English nor German.
    pub fn text(mut self, language: MailLanguage, subject: impl Into<String>, message: impl Into<String>) -> Self {
        self.new.language.get_or_insert(language);
        self.new.words.retain(|words| words.language != language);
        self.new.words.push(MailWords { language, subject: subject.into(), text: message.into() });
        self
    }

    /// Starts a new mailing if the last of its kind began at least this long ago. The default is twelve hours for a
    /// reminder, and never for the others. With zero, every call mails everybody again.
    pub fn again_after(self, period: Duration) -> Self {
        Self { period, ..self }
    }

    const fn of(kind: MailKind, period: Duration) -> Self {
        Self { new: NewMailing { kind, language: None, words: Vec::new(), hours_before_end: None }, period }
    }

    /// Whether `earlier` stands for this mailing.
    pub(super) fn repeats(&self, earlier: &MailingModel, now: Timestamp) -> bool {
        let is_planned = earlier.hours_before_end.is_some() && earlier.counts.sent == 0;
        let age = earlier.created_at.parse::<Timestamp>().map_or(Duration::ZERO, |start| now.since(start));
        earlier.kind == self.new.kind && !is_planned && age < self.period
    }
}

impl Delivery {
    /// Whether nobody waits for a mail any more.
    #[must_use]
    pub const fn is_complete(&self) -> bool {
        self.unsent == 0
    }
}

impl From<&MailingModel> for Delivery {
    fn from(MailingModel { counts, trouble, .. }: &MailingModel) -> Self {
        let (sent, without_address) = (counts.sent, counts.no_address);
        let (failed, skipped) = (counts.refused.saturating_add(counts.undeliverable), counts.voted.saturating_add(counts.others));
        let unreached = [sent, failed, without_address, skipped].into_iter().fold(counts.voters, u64::saturating_sub);
        Self { sent, failed, without_address, skipped, unsent: unreached.max(counts.waiting), trouble: trouble.clone() }
    }
}

impl Election {
    /// Mails every voter their link, in their language. The election must be announced.
    ///
    /// It is safe to repeat. It then mails only those who were not invited yet, or whose address or link has changed.
    pub async fn invite(&self) -> Result<MailingModel> {
        Ok(self.send(Mailing::invitation()).await?.mailing)
    }

    /// Reminds the voters who have not voted.
    ///
    /// Within twelve hours of the last reminder, it mails only those whom that one missed. Later, it sends a new reminder.
    pub async fn remind(&self) -> Result<MailingModel> {
        Ok(self.send(Mailing::reminder()).await?.mailing)
    }

    /// Like [`Self::invite`] and [`Self::remind`], with your own text or period.
    ///
    /// A repetition continues the earlier mailing, even if it was stopped. Once voting has ended, it only returns that mailing.
    pub async fn send(&self, mailing: Mailing) -> Result<Queued> {
        let (kind, mut has_key) = (&mailing.new.kind, !mailing.period.is_zero());
        loop {
            let all = self.mailings().await?.mailings;
            let last = all.iter().filter(|earlier| earlier.kind == *kind).map(|earlier| earlier.number).max();
            if let Some(earlier) = all.into_iter().find(|earlier| mailing.repeats(earlier, now())) {
                return self.continue_mailing(earlier).await;
            }
            // Calls at the same time see the same mailings. So they send the same key, and only one of them starts a mailing.
            let key = has_key.then(|| format!("mailing-{}-{kind:?}-after-{last:?}", self.id()));
            let request = self.client().request(Method::POST, self.path("/mailings")).with_key(key);
            match request.json(&mailing.new).fetch().await {
                Ok(started) => return Ok(Queued { mailing: started, is_new: true }),
                // The other attempt has ended, so a second look shows whether it has started one.
                Err(error) if has_key && KEY_TAKEN.into_iter().any(|code| error.has_code(code)) => has_key = false,
                Err(error) => return Err(error),
            }
        }
    }

    async fn continue_mailing(&self, earlier: MailingModel) -> Result<Queued> {
        let path = self.path(&format!("/mailings/{}/again", earlier.number));
        let continued = match self.client().post(&path, &SendAgain::default()).await {
            Err(error) if error.has_code("wrong_phase") => earlier,
            continued => continued?,
        };
        Ok(Queued { mailing: continued, is_new: false })
    }

    /// Waits until the mailing with this number is through, and returns its outcome.
    ///
    /// It returns sooner if the mailing is planned for later, is stopped or held up, or has not moved for 90 seconds. The delivery
    /// is then not [complete](Delivery::is_complete). Unless the mailing is stopped, the gateway goes on by itself.
    pub async fn wait_for_mailing(&self, number: u32) -> Result<Delivery> {
        let path = self.path(&format!("/mailings/{number}?limit=1"));
        let (mut before, mut moved_at, mut interval) = (None, Instant::now(), POLL_INTERVALS.0);
        loop {
            let mailing = self.client().get_private::<MailingPage>(path.as_str()).await?.mailing;
            let delivery = Delivery::from(&mailing);
            if before.as_ref() != Some(&delivery) {
                moved_at = Instant::now();
            }
            if mailing.state != "going" || delivery.trouble.is_some() || moved_at.elapsed() >= PATIENCE {
                return Ok(delivery);
            }
            before = Some(delivery);
            sleep(interval).await;
            interval = (interval * 2).min(POLL_INTERVALS.1);
        }
    }

    /// Queues a mailing with the standard text, in each voter's language. Every call starts another, unlike [`Self::invite`].
    pub async fn mail(&self, kind: MailKind) -> Result<MailingModel> {
        self.client().post(&self.path("/mailings"), &Mailing::of(kind, Duration::ZERO).new).await
    }

    /// Fetches the mailings and their progress, the newest first.
    pub async fn mailings(&self) -> Result<Mailings> {
        self.client().get_private(self.path("/mailings")).await
    }
}

impl Meeting {
    /// Mails every member the notice, the calendar entry and their link. The meeting must be announced.
    ///
    /// It is safe to repeat, as [`Election::invite`] is. The meeting's [roll](Self::roll) takes a text of your own, and waits for
    /// the outcome.
    pub async fn invite(&self) -> Result<MailingModel> {
        self.roll().invite().await
    }

    /// Mails the members their link again. It is safe to repeat, as [`Election::remind`] is.
    pub async fn remind(&self) -> Result<MailingModel> {
        self.roll().remind().await
    }

    /// Like [`Self::invite`], but every call mails every member again.
    pub async fn mail_notice(&self) -> Result<MailingModel> {
        self.roll().mail(MailKind::Invitation).await
    }

    /// Mails every member what the meeting has decided, with or without ballots. The meeting must be closed.
    pub async fn mail_results(&self) -> Result<MailingModel> {
        self.roll().mail(MailKind::Result).await
    }
}

#[cfg(test)]
mod tests {
    use voting_api::MailCounts;

    use super::*;

    const HOUR: Duration = Duration::from_secs(3_600);

    fn begun(kind: MailKind) -> MailingModel {
        let counts =
            MailCounts { voters: 20, sent: 8, refused: 1, waiting: 0, no_address: 2, undeliverable: 2, voted: 3, others: 1 };
        let mut mailing = MailingModel::new(1, kind, counts);
        mailing.created_at = Timestamp::default().to_string();
        mailing
    }

    #[test]
    fn an_invitation_stands_for_good_and_a_reminder_for_half_a_day() {
        let repeats = |new: Mailing, kind, hours: u32| new.repeats(&begun(kind), Timestamp::default().saturating_add(HOUR * hours));
        assert!(repeats(Mailing::invitation(), MailKind::Invitation, 10_000));
        assert!(!repeats(Mailing::reminder(), MailKind::Invitation, 0));
        assert_eq!(
            [0, 11, 12, 168].map(|hours| repeats(Mailing::reminder(), MailKind::Reminder, hours)),
            [true, true, false, false]
        );
        assert!(!repeats(Mailing::reminder().again_after(Duration::ZERO), MailKind::Reminder, 0));

        let mut planned = begun(MailKind::Reminder);
        (planned.hours_before_end, planned.counts.sent) = (Some(24), 0);
        assert!(!Mailing::reminder().repeats(&planned, Timestamp::default()));
    }

    #[test]
    fn those_whom_a_stopped_mailing_has_missed_are_unsent() {
        let delivery = Delivery::from(&begun(MailKind::Invitation));
        assert_eq!([delivery.sent, delivery.failed, delivery.without_address, delivery.skipped, delivery.unsent], [8, 3, 2, 4, 3]);
        assert!(!delivery.is_complete());
    }
}
