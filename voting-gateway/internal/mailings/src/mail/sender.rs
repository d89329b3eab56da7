//! Sends the queued mails, one at a time.
//!
//! ```text
//!  ┌─▶ wait for the rate limit
//!  │   pick a voter: due retries first, then the roll from the cursor on
//!  │   ONE write:    the last mail's outcome · the next mail in flight · this sender's claim
//!  └── send the mail
//! ```
//!
//! The write is conditional on the mailing's version. If another sender has taken over, the write fails and this sender backs
//! off. A new sender takes over at once, because it was started when another one ended. Later, it takes over only after
//! [`CLAIM_TIMEOUT`] without progress, which is longer than one mail can take.

use std::collections::{HashMap, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use data_encoding::HEXLOWER;
use tokio::sync::watch;
use tokio::time::{Instant, sleep};
use tracing::{info, warn};
use voting_api::MailTrouble;
use voting_cluster::shutdown;
use voting_core::election::Phase;
use voting_core::ids::ElectionId;
use voting_core::seams::{Condition, KeyClass, Op, StoreError};
use voting_core::state::ElectionState;
use voting_gateway_base::panics::caught;
use voting_gateway_base::secrets::random_bytes;
use voting_gateway_base::store::{from_json, to_json};
use voting_gateway_ledger::keyring::ElectionSecret;
use voting_gateway_mail::cause::Cause;
use voting_gateway_mail::doubts::{Doubts, Others, Refusal, Verdict};
use voting_gateway_mail::template::Kind;
use voting_gateway_rolls::roll::Voter;

use super::bounce::MailId;
use super::dispatch::Unsent;
use super::key_time::sortable_time;
use super::queue::{
    self, ActiveMailing, Claim, Delivery, DeliveryStatus, InFlight, Mailing, MailingState, SkipReason, truncate_reason,
};
use super::recent_voters::Look;
use super::service::Mail;
use super::{CalendarEntry, Letter, Outstanding, Pause, PostError, Retry, compose};

/// How often to poll an empty queue.
const POLL_INTERVAL: Duration = Duration::from_millis(500);
/// How long to work on one mailing before moving to the next.
const TIME_SLICE: Duration = Duration::from_secs(2);
/// Another sender's claim expires after this long without progress.
pub(super) const CLAIM_TIMEOUT: Duration = Duration::from_secs(15 * 60);
/// Maximum number of attempts per mail.
pub(super) const MAX_ATTEMPTS: u32 = 8;
/// The first and the longest pause while the mail server is unavailable.
const PAUSE_RANGE: (Duration, Duration) = (Duration::from_secs(2), Duration::from_secs(5 * 60));
/// Attempts of a new sender to take a mailing over from an active one.
const MAX_TAKEOVER_ATTEMPTS: usize = 10;
/// Keeps the ids of mails apart after a restore, which hands out the numbers of lost mailings again. Mailboxes drop a mail whose id
/// they know.
const PASSES_PER_RESTORE: u32 = 1_000;
/// Voters read from the roll at a time.
const PAGE_LEN: usize = 500;
/// Maximum number of skipped voters per write.
const MAX_SKIPPED_PER_WRITE: usize = 200;

/// What the organiser reads about a mail that has caused a panic.
const OWN_FAULT: &str = "the voting server failed on this mail; its log has the details";

/// Sends until `stop` becomes true.
pub(super) async fn run(mail: Arc<Mail>, mut stop: watch::Receiver<bool>) {
    // A restart may have brought new settings. If the store fails, the pause only takes its course.
    if matches!(mail.last_pause().await, Ok(Some(_))) {
        let _ = mail.resume().await;
    }
    let mut sender = Sender::new(mail);
    while !*stop.borrow() {
        let wait = match sender.run_pass(&stop).await {
            Ok(true) => continue,
            Ok(false) => POLL_INTERVAL,
            Err(error) => {
                warn!(%error, "mails wait until the store answers");
                POLL_INTERVAL * 4
            }
        };
        tokio::select! {
            () = sleep(wait) => {}
            () = shutdown::requested(&mut stop) => {}
        }
    }
}

/// Limits the sending rate. Unused capacity expires after a second.
struct Pace {
    each: Duration,
    next: Instant,
}

impl Pace {
    fn new(per_minute: u32) -> Self {
        Self { each: Duration::from_secs(60) / per_minute.max(1), next: Instant::now() }
    }

    /// How long until the next mail may go out.
    fn wait(&self) -> Duration {
        self.next.saturating_duration_since(Instant::now())
    }

    fn take(&mut self) {
        let earliest = Instant::now().checked_sub(Duration::from_secs(1)).unwrap_or(self.next);
        self.next = self.next.max(earliest) + self.each;
    }
}

pub(super) struct Sender {
    pub(super) mail: Arc<Mail>,
    /// A random id for this sender's claims.
    pub(super) name: String,
    /// True until the first pass over the queue is complete.
    pub(super) is_new: bool,
    /// The version of each mailing that another sender has claimed, and when that version was first seen.
    watched: HashMap<(ElectionId, u32), (u64, Instant)>,
    /// How far each election's confirmations have been queued.
    pub(super) looks: HashMap<ElectionId, Look>,
    pace: Pace,
    /// Whether a mailing's time in this pass has ended while it waited for the pace.
    awaits_pace: bool,
    /// The last pause, until a mail is accepted after it.
    pause: Option<Pause>,
    /// The length of the next pause for a mail server that is unavailable.
    backoff: Duration,
    /// The mailing whose mail was the last to be accepted, until it has no more to send.
    accepted: Option<(ElectionId, u32)>,
}

/// This sender's working copy of a mailing.
struct Round {
    secret: ElectionSecret,
    id: (ElectionId, u32),
    mailing: Mailing,
    version: u64,
    /// The outcome of the last mail, until it is stored.
    outcome: Option<Delivery>,
    /// Prefetched voters.
    roll: VecDeque<(String, Voter)>,
    /// Refused mails, which are stored as waiting until the next ones show whose trouble it is.
    doubts: Doubts<Delivery>,
}

/// The outcome of one time slice on a mailing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum SliceOutcome {
    Sent,
    /// Nothing was due.
    Idle,
    /// Another sender has claimed the mailing, or it was stopped or restarted.
    Lost,
}

/// The next mail of a mailing.
enum NextMail {
    Mail(Box<Letter>, Option<CalendarEntry>, Box<Delivery>),
    /// No mail is due.
    Nobody,
    /// This sender has lost its claim.
    Lost,
}

/// The action to take for one voter.
enum Plan {
    Write(Kind),
    LeaveOut(SkipReason),
    /// Leave the existing delivery record unchanged.
    Keep,
}

/// Says why the rest of a mailing would be of no use.
fn obsolete(mailing: &Mailing, election: &ElectionState) -> Option<String> {
    let asks_for_votes = matches!(mailing.kind, Kind::Invitation | Kind::Reminder | Kind::Correction);
    let is_late_call = mailing.kind == Kind::Nominations && election.phase().is_finished();
    if is_late_call || (asks_for_votes && !matches!(election.phase(), Phase::Scheduled | Phase::Open)) {
        return Some(format!("the election is {}", election.phase()));
    }
    let has_resumed = mailing.change.is_some_and(|change| change.is_adjournment) && !election.proceedings().is_adjourned();
    has_resumed.then(|| "the meeting has resumed".to_owned())
}

impl Sender {
    fn new(mail: Arc<Mail>) -> Self {
        let name = HEXLOWER.encode(&random_bytes::<8>().unwrap_or_default());
        let pace = Pace::new(mail.post().per_minute);
        Self {
            mail,
            name,
            is_new: true,
            watched: HashMap::new(),
            looks: HashMap::new(),
            pace,
            awaits_pace: false,
            pause: None,
            backoff: PAUSE_RANGE.0,
            accepted: None,
        }
    }

    /// Makes one pass over the queue. Returns whether it sent anything.
    async fn run_pass(&mut self, stop: &watch::Receiver<bool>) -> Result<bool, StoreError> {
        let post = self.mail.current().await?;
        if post.postman.is_none() {
            post.measure_closed(false);
            return Ok(false);
        }
        self.pace.each = Pace::new(post.per_minute).each;
        self.pause = self.mail.last_pause().await?;
        let is_trouble = |pause: &Pause| pause.trouble != MailTrouble::DailyLimit && pause.is_shown_at(self.mail.clock.now());
        post.measure_closed(self.pause.as_ref().is_some_and(is_trouble));
        if self.holds_notices() {
            return Ok(false);
        }
        // What fails is reported at the end, so that it does not hold up the rest of the queue.
        let (mut has_sent, mut failure) = match self.notices(stop).await {
            Ok(has_sent) => (has_sent, None),
            Err(error) => (false, Some(error)),
        };
        self.awaits_pace = false;
        for active in queue::active(self.mail.store.as_ref()).await? {
            if *stop.borrow() || self.is_paused() {
                return Ok(has_sent);
            }
            // A new sender retries, because the previous one may still be recording its last mail.
            for _ in 0..if self.is_new { MAX_TAKEOVER_ATTEMPTS } else { 1 } {
                match self.work_on(&active, stop).await {
                    Ok(SliceOutcome::Lost) => continue,
                    Ok(outcome) => has_sent |= outcome == SliceOutcome::Sent,
                    Err(error) => failure = Some(error),
                }
                break;
            }
        }
        if !has_sent && !self.awaits_pace {
            has_sent = self.guest_mails(stop).await?;
        }
        if let Some(error) = failure {
            return Err(error);
        }
        self.is_new = false;
        Ok(has_sent)
    }

    fn is_paused(&self) -> bool {
        self.pause.as_ref().is_some_and(|pause| pause.until > self.mail.clock.now())
    }

    pub(super) fn holds_notices(&self) -> bool {
        self.is_paused() && !self.pause.as_ref().is_some_and(Pause::is_about_refusals)
    }

    /// Pauses for the time between two tries of a mail.
    pub(super) async fn pause_for(&mut self, trouble: MailTrouble, reason: &str) {
        self.begin(Pause::new(trouble, reason, self.mail.clock.now().saturating_add(self.mail.post().retry_after))).await;
    }

    async fn begin(&mut self, pause: Pause) {
        if let Err(error) = self.mail.begin_pause(&pause).await {
            warn!(%error, "the pause cannot be noted");
        }
        (self.pause, self.accepted) = (Some(pause), None);
    }

    /// What is known about the other mails of a mailing.
    fn others(&self, id: (ElectionId, u32)) -> Others {
        match &self.pause {
            Some(pause) if pause.is_about_refusals() => Others::Refused,
            _ if self.accepted == Some(id) => Others::Accepted,
            _ => Others::Unknown,
        }
    }

    /// How long until the next mail may go out.
    pub(super) fn pace_wait(&self) -> Duration {
        self.pace.wait()
    }

    /// Sends mails of one mailing for a while.
    async fn work_on(&mut self, active: &ActiveMailing, stop: &watch::Receiver<bool>) -> Result<SliceOutcome, StoreError> {
        let store = self.mail.store.clone();
        let id = (active.election, active.number);
        let Some((mailing, version)) = queue::find(store.as_ref(), id.0, id.1).await? else {
            return Ok(SliceOutcome::Idle); // the index entry is written before the mailing
        };
        if mailing.state != MailingState::Going {
            return active.forget(store.as_ref()).await.map(|()| SliceOutcome::Idle);
        }
        if !self.may_take(id, &mailing, version) || !self.is_due(id.0, &mailing) {
            return Ok(SliceOutcome::Idle);
        }
        // Without the secret, the mails would have no links. They wait for a restore.
        let Some(secret) = self.mail.rolls.keyring().load(id.0).await? else { return Ok(SliceOutcome::Idle) };
        // An outdated roll has people who must not be mailed, and lacks others. The mailing waits for the repair.
        if self.mail.rolls.holds_mailings(id.0).await? {
            return Ok(SliceOutcome::Idle);
        }
        let mut round = Round { id, secret, mailing, version, outcome: None, roll: VecDeque::new(), doubts: Doubts::default() };
        let (end, mut outcome) = (Instant::now() + TIME_SLICE, SliceOutcome::Idle);
        while !*stop.borrow() && (Instant::now() < end || !round.doubts.is_empty()) && !self.is_paused() {
            let wait = self.pace.wait();
            self.awaits_pace = !wait.is_zero();
            if self.awaits_pace {
                // Store the outcome before sleeping, or a crash would resend the mail.
                if round.outcome.is_some() && !self.settle(&mut round).await? {
                    return Ok(SliceOutcome::Lost);
                }
                sleep(wait.min(TIME_SLICE)).await;
                continue;
            }
            match self.next(&mut round).await? {
                NextMail::Mail(letter, calendar, delivery) => {
                    round.outcome = self.send(&letter, calendar.as_ref(), *delivery, &mut round).await;
                    outcome = SliceOutcome::Sent;
                    let is_accepted = round.outcome.as_ref().is_some_and(|delivery| delivery.became == DeliveryStatus::Sent);
                    if is_accepted && !self.settle_doubts(&mut round, Others::Accepted).await? {
                        return Ok(SliceOutcome::Lost);
                    }
                }
                NextMail::Nobody => {
                    let others = self.others(id);
                    self.accepted = self.accepted.filter(|accepted| *accepted != id);
                    self.settle_doubts(&mut round, others).await?;
                    break;
                }
                NextMail::Lost => return Ok(SliceOutcome::Lost),
            }
        }
        if round.outcome.is_some() || self.is_paused() {
            self.settle(&mut round).await?;
        }
        Ok(outcome)
    }

    /// Whether this sender may claim the mailing.
    fn may_take(&mut self, id: (ElectionId, u32), mailing: &Mailing, version: u64) -> bool {
        let is_others = mailing.turn.as_ref().is_some_and(|turn| turn.sender != self.name);
        if !is_others || self.is_new {
            self.watched.remove(&id);
            return true;
        }
        let (seen, since) = self.watched.entry(id).or_insert_with(|| (version, Instant::now()));
        if *seen != version {
            (*seen, *since) = (version, Instant::now());
        }
        since.elapsed() > CLAIM_TIMEOUT
    }

    /// Whether a mailing's start time has come.
    fn is_due(&self, election: ElectionId, mailing: &Mailing) -> bool {
        let state = self.mail.ledgers.chains().of(election).replica.state();
        let (Some(hours), Some(election)) = (mailing.hours_before_end, state.election(election)) else { return true };
        let before = Duration::from_secs(u64::from(hours) * 3_600);
        self.mail.clock.now() >= election.closes_at().saturating_sub(before)
    }

    /// Gives up the mails whose refusal was about them alone. Returns whether this sender still has the claim.
    async fn settle_doubts(&mut self, round: &mut Round, others: Others) -> Result<bool, StoreError> {
        if round.doubts.is_empty() {
            return Ok(true);
        }
        let mut refused = Vec::new();
        for (delivery, verdict) in round.doubts.settle(others) {
            match verdict {
                Verdict::Refused(reason) => {
                    refused.push(Delivery { became: DeliveryStatus::Refused(truncate_reason(&reason)), ..delivery })
                }
                Verdict::Waits(reason) if others != Others::Accepted && round.mailing.state == MailingState::Going => {
                    round.mailing.trouble = Some(truncate_reason(&reason));
                }
                Verdict::Waits(_) => {}
            }
        }
        self.commit(round, &mut refused, None, &|_| {}).await
    }

    /// Sets a refused mail aside, and pauses if the trouble is the sender's. Such an attempt does not count against the mail.
    async fn set_aside(&mut self, delivery: Delivery, refusal: Refusal, round: &mut Round) -> Delivery {
        let (now, has_waited, reason) = (self.mail.clock.now(), delivery.tries > 0, truncate_reason(&refusal.reason));
        // It waits longer than a pause lasts, so that another mail goes first. This one may be the only one that is refused.
        let became = DeliveryStatus::Later(now.saturating_add(self.mail.post().retry_delay(2, 1)), reason.clone());
        let waiting = Delivery { tries: delivery.tries.max(1), at: now, became, ..delivery };
        if let Some(trouble) = round.doubts.add(waiting.clone(), refusal, has_waited, self.others(round.id)) {
            round.doubts = Doubts::default();
            self.pause_for(trouble, &reason).await;
            round.mailing.trouble = self.pause.as_ref().map(Pause::to_string);
        }
        waiting
    }

    /// Sends one mail. Returns its delivery record, or `None` if it must be sent again.
    async fn send(
        &mut self,
        letter: &Letter,
        calendar: Option<&CalendarEntry>,
        delivery: Delivery,
        round: &mut Round,
    ) -> Option<Delivery> {
        let sent = self.deliver(letter, calendar).await;
        if sent.as_ref().is_err_and(|error| Retry::of(error) == Retry::WhenOpen) {
            return None; // it stays in flight
        }
        if let Some(refusal) = sent.as_ref().err().and_then(Refusal::of) {
            return Some(self.set_aside(delivery, refusal, round).await);
        }
        if sent.is_ok() {
            self.accepted = Some(round.id);
        }
        let (election, mailing) = (round.id.0, &mut round.mailing);
        mailing.trouble = None;
        let undeliverable = if let Err(PostError::Undeliverable(reason)) = &sent { Some(truncate_reason(reason)) } else { None };
        // Only a pass that retries refused mails can find that an undeliverable address works again.
        if (undeliverable.is_some() || mailing.retries_refused)
            && let Err(problem) =
                self.mail.rolls.set_undeliverable(election, &delivery.label, &letter.address, undeliverable.as_deref()).await
        {
            warn!(?problem, "whether an address takes mail cannot be noted yet");
            if undeliverable.is_some() {
                return None; // it is tried again, and refused again
            }
        }
        let tries = delivery.tries + 1;
        let now = self.mail.clock.now();
        let became = match sent.map_err(|error| (Retry::of(&error), error.to_string())) {
            Ok(()) => DeliveryStatus::Sent,
            Err((Retry::Later | Retry::WhenOpen, reason)) if tries < MAX_ATTEMPTS => {
                DeliveryStatus::Later(now.saturating_add(self.mail.post().retry_delay(1, tries)), truncate_reason(&reason))
            }
            Err((Retry::Later | Retry::WhenOpen, reason)) => {
                DeliveryStatus::Refused(truncate_reason(&format!("given up after {tries} tries: {reason}")))
            }
            Err((Retry::Never, reason)) => DeliveryStatus::Refused(truncate_reason(&reason)),
        };
        Some(Delivery { tries, at: now, became, ..delivery })
    }

    /// Passes a mail to the transport, and pauses sending if the server is unavailable.
    pub(super) async fn deliver(&mut self, letter: &Letter, calendar: Option<&CalendarEntry>) -> Result<(), PostError> {
        self.pace.take();
        let sent = caught(self.mail.hand_over_with(letter, calendar)).await;
        let sent = sent.unwrap_or_else(|| Err(Unsent::Failed(PostError::Later(OWN_FAULT.to_owned()))));
        match &sent {
            Err(Unsent::Held(pause)) => self.begin(pause.clone()).await,
            Err(Unsent::Failed(error)) if Retry::of(error) == Retry::WhenOpen => {
                let reason = error.to_string();
                let trouble = match Cause::of(&reason) {
                    Cause::Sender(trouble @ (MailTrouble::ProviderLimit | MailTrouble::Sender | MailTrouble::Authentication)) => {
                        trouble
                    }
                    _ => MailTrouble::Unavailable,
                };
                self.begin(Pause::new(trouble, &reason, self.mail.clock.now().saturating_add(self.backoff))).await;
                self.backoff = (self.backoff * 2).min(PAUSE_RANGE.1);
            }
            Err(Unsent::Failed(_)) => self.backoff = PAUSE_RANGE.0,
            Ok(()) => {
                self.backoff = PAUSE_RANGE.0;
                if !self.is_paused() && self.pause.take().is_some() {
                    let _ = self.mail.resume().await; // if the store fails, the pause has ended anyway
                }
            }
        }
        sent.map_err(PostError::from)
    }

    /// Stores the last mail's outcome; a mail without one stays in flight. Returns whether this sender still has the claim.
    async fn settle(&mut self, round: &mut Round) -> Result<bool, StoreError> {
        let turn = round.mailing.turn.as_ref().filter(|_| round.outcome.is_none());
        let under_way = turn.and_then(|turn| turn.under_way.clone());
        self.commit(round, &mut Vec::new(), under_way, &|_| {}).await
    }

    /// Finds the next mail and claims it.
    async fn next(&mut self, round: &mut Round) -> Result<NextMail, StoreError> {
        let Some(election) = self.mail.ledgers.chains().election(round.id.0) else { return Ok(NextMail::Nobody) };
        if let Some(reason) = obsolete(&round.mailing, &election).or_else(|| self.mail.why_no_news(round.mailing.kind, &election)) {
            let end = |mailing: &mut Mailing| (mailing.state, mailing.trouble) = (MailingState::Stopped, Some(reason.clone()));
            return Ok(if self.commit(round, &mut Vec::new(), None, &end).await? { NextMail::Nobody } else { NextMail::Lost });
        }
        let mut skipped = Vec::new();
        // Start with a mail that was left in flight by a crash or an unavailable server.
        if let Some(InFlight { label, tries }) = round.mailing.turn.as_ref().and_then(|turn| turn.under_way.clone())
            && round.outcome.is_none()
            && let Some(next) = self.consider(round, &election, &label, tries, &mut skipped).await?
        {
            return Ok(next);
        }
        loop {
            if skipped.len() >= MAX_SKIPPED_PER_WRITE && !self.commit(round, &mut skipped, None, &|_| {}).await? {
                return Ok(NextMail::Lost);
            }
            let Some((label, tries)) = self.candidate(round).await? else { break };
            if let Some(next) = self.consider(round, &election, &label, tries, &mut skipped).await? {
                return Ok(next);
            }
            // Store a skipped retry now, or the loop would pick the same voter again.
            if tries > 0 && !self.commit(round, &mut skipped, None, &|_| {}).await? {
                return Ok(NextMail::Lost);
            }
        }
        if round.mailing.counts.later > 0 && skipped.is_empty() && round.outcome.is_none() {
            return Ok(NextMail::Nobody);
        }
        let end = |mailing: &mut Mailing| {
            if mailing.counts.later == 0 {
                (mailing.state, mailing.trouble) = (MailingState::Done, None);
            }
        };
        if !self.commit(round, &mut skipped, None, &end).await? {
            return Ok(NextMail::Lost);
        }
        if round.mailing.state == MailingState::Done {
            info!(election = %round.id.0, mailing = round.id.1, sent = round.mailing.counts.sent, "all mails are sent");
        }
        Ok(NextMail::Nobody)
    }

    /// Returns the next voter's label and number of attempts: due retries first, then the roll.
    async fn candidate(&self, round: &mut Round) -> Result<Option<(String, u32)>, StoreError> {
        let store = self.mail.store.as_ref();
        // Doubts are settled by mails that have not been refused before.
        if round.mailing.counts.later > 0 && round.doubts.is_empty() {
            let (tag, prefix) = (queue::tag(round.id.0), queue::retry_prefix(round.id.1));
            let due = sortable_time(self.mail.clock.now());
            let first = store.list(&tag, KeyClass::Account, &prefix, None, 1).await?;
            if let Some((key, found)) = first.first()
                && key.path().trim_start_matches(&prefix) <= due.as_str()
            {
                let label: String = from_json(&found.value)?;
                // Skip a voter whose new outcome is not stored yet.
                let is_noted = round.outcome.as_ref().is_some_and(|delivery| delivery.label == label);
                if !is_noted && let Some(delivery) = queue::delivery(store, round.id.0, round.id.1, &label).await? {
                    return Ok(Some((label, delivery.tries)));
                }
            }
        }
        if round.roll.is_empty() {
            round.roll = self.mail.rolls.page(round.id.0, round.mailing.cursor.as_deref(), PAGE_LEN).await?.into();
        }
        let Some((path, voter)) = round.roll.pop_front() else { return Ok(None) };
        round.mailing.cursor = Some(path);
        Ok(Some((voter.label, 0)))
    }

    /// Claims the mail for one voter, or skips the voter.
    async fn consider(
        &mut self,
        round: &mut Round,
        election: &ElectionState,
        label: &str,
        tries: u32,
        skipped: &mut Vec<Delivery>,
    ) -> Result<Option<NextMail>, StoreError> {
        let store = self.mail.store.clone();
        // Looked up at the last moment: addresses are corrected while mails go out.
        let voter = self.mail.rolls.voter(round.id.0, label).await?;
        if self.mail.rolls.is_entry_outdated(round.id.0, label).await? && self.mail.rolls.holds_mailings(round.id.0).await? {
            return Err(StoreError::Unavailable("it has lost recent changes to the roll".to_owned()));
        }
        let before = queue::delivery(store.as_ref(), round.id.0, round.id.1, label).await?;
        let now = self.mail.clock.now();
        let known = voter.clone().unwrap_or_else(|| Voter::new(label));
        let same_link = before.as_ref().filter(|before| before.is_for_link_of(&known));
        let also_at = same_link.and_then(|before| before.sent_elsewhere(known.mail_address())).map(str::to_owned);
        let delivery = |became| Delivery { tries, became, also_at: also_at.clone(), ..Delivery::waiting(&known, now) };
        let awaits_new_link = self.mail.awaits_new_link(round.id.0, &known).await?;
        let mut plan = self.plan(round, election, voter.as_ref(), before.as_ref(), awaits_new_link);
        if matches!(plan, Plan::Write(Kind::Moved | Kind::Adjourned)) && !self.mail.was_invited(election, label).await? {
            plan = Plan::LeaveOut(SkipReason::NotInvited);
        }
        match plan {
            Plan::Keep => Ok(None),
            Plan::LeaveOut(reason) => {
                skipped.push(delivery(DeliveryStatus::LeftOut(reason)));
                Ok(None)
            }
            Plan::Write(kind) => {
                let Some(letter) = caught(self.letter(round, election, &known, kind)).await else {
                    skipped.push(delivery(DeliveryStatus::Refused(OWN_FAULT.to_owned())));
                    return Ok(None);
                };
                let letter = Box::new(letter?);
                let calendar = self.mail.calendar_for(round.id.0, kind).await?;
                let under_way = InFlight { label: label.to_owned(), tries };
                let is_ours = self.commit(round, skipped, Some(under_way), &|_| {}).await?;
                Ok(Some(if is_ours {
                    NextMail::Mail(letter, calendar, Box::new(delivery(DeliveryStatus::Sent)))
                } else {
                    NextMail::Lost
                }))
            }
        }
    }

    fn plan(
        &self,
        round: &Round,
        election: &ElectionState,
        voter: Option<&Voter>,
        before: Option<&Delivery>,
        awaits_new_link: bool,
    ) -> Plan {
        let mailing = &round.mailing;
        let Some(voter) = voter else { return Plan::LeaveOut(SkipReason::StruckOut) };
        let Some(address) = voter.mail_address() else { return Plan::LeaveOut(SkipReason::NoAddress) };
        if voter.key.is_some() {
            return Plan::LeaveOut(SkipReason::OwnKey);
        }
        if voter.undeliverable.is_some() {
            match before.filter(|before| before.address.as_deref() == Some(address)).map(|before| &before.became) {
                Some(DeliveryStatus::Refused(_)) if mailing.retries_refused => {}
                Some(DeliveryStatus::Refused(_)) => return Plan::Keep,
                _ => return Plan::LeaveOut(SkipReason::Undeliverable),
            }
        }
        let mut kind = mailing.change.map_or(mailing.kind, queue::Change::kind);
        if let Some(before) = before {
            let is_same = before.address.as_deref() == Some(address) && before.is_for_link_of(voter);
            match &before.became {
                DeliveryStatus::Sent if is_same => return Plan::Keep,
                DeliveryStatus::Refused(_) if is_same && !mailing.retries_refused => return Plan::Keep,
                DeliveryStatus::Sent if !before.is_for_link_of(voter) && kind == Kind::Invitation => kind = Kind::Correction,
                _ => {}
            }
        }
        let had_it = before.is_some_and(|before| before.became == DeliveryStatus::Sent);
        if election.determinations().is_struck(&round.secret.pseudonym(&voter.label)) {
            return if had_it { Plan::Keep } else { Plan::LeaveOut(SkipReason::StruckOut) };
        }
        if !matches!(kind, Kind::Invitation | Kind::Reminder | Kind::Correction) {
            return Plan::Write(kind);
        }
        let reason = match (compose::outstanding(&self.mail, election, voter), kind) {
            // The mailing's own text may say that the reader has not voted.
            (Outstanding::Proxies, Kind::Reminder) => return Plan::Write(Kind::Proxies),
            (Outstanding::NoQuestion, Kind::Reminder) => SkipReason::NoQuestion,
            // Somebody else may have voted with the link that was replaced, and this mail says so.
            (Outstanding::Voted, Kind::Invitation | Kind::Correction) if awaits_new_link => return Plan::Write(kind),
            (Outstanding::Voted, _) => SkipReason::Voted,
            // Those without a question get their link too: they may yet be given a proxy.
            (Outstanding::OwnBallot | Outstanding::Proxies | Outstanding::NoQuestion, _) => return Plan::Write(kind),
        };
        if had_it { Plan::Keep } else { Plan::LeaveOut(reason) }
    }

    async fn letter(&self, round: &Round, election: &ElectionState, voter: &Voter, kind: Kind) -> Result<Letter, StoreError> {
        let mailing = &round.mailing;
        let words = (kind == mailing.kind).then_some(&mailing.words);
        let letter = match kind {
            Kind::Nominations => {
                self.mail.call_letter((election, &round.secret), voter, &mailing.words, mailing.language, false).await?
            }
            _ => compose::letter(&self.mail, (election, &round.secret), voter, kind, words, mailing.language).await?,
        };
        let pass = mailing.pass.wrapping_add(PASSES_PER_RESTORE.wrapping_mul(election.restores().len() as u32));
        let id = MailId::of(&self.mail.secret, round.id, pass, &voter.label, &letter.address);
        Ok(Letter { reply_to: letter.reply_to.clone().or(mailing.reply_to.clone()), id, ..letter })
    }

    /// Atomically stores the last mail's outcome, the skipped voters and the next mail in flight. Returns whether this sender may
    /// continue.
    async fn commit(
        &mut self,
        round: &mut Round,
        skipped: &mut Vec<Delivery>,
        under_way: Option<InFlight>,
        end: &(dyn Fn(&mut Mailing) + Sync),
    ) -> Result<bool, StoreError> {
        let store = self.mail.store.clone();
        let (election, number) = round.id;
        let key = queue::mailing_key(election, number)?;
        let (mut under_way, mut is_current, mut written) = (under_way, true, None::<Vec<u8>>);
        loop {
            let mut mailing = round.mailing.clone();
            let mut ops = Vec::new();
            for delivery in skipped.iter().chain(&round.outcome) {
                let before = queue::delivery(store.as_ref(), election, number, &delivery.label).await?;
                mailing.counts.note(before.as_ref().map(|before| &before.became), &delivery.became);
                queue::write_delivery(&mut ops, round.id, before.as_ref(), delivery)?;
            }
            mailing.turn = Some(Claim { sender: self.name.clone(), under_way: under_way.clone() });
            if is_current {
                end(&mut mailing);
            }
            let value = to_json(&mailing)?;
            let condition = Condition::Version(round.version);
            ops.push(Op::Put { key: key.clone(), value: value.clone(), condition, expires_in: None });
            match store.batch(ops).await {
                Ok(()) => {
                    (round.mailing, round.version, round.outcome) = (mailing, round.version + 1, None);
                    skipped.clear();
                    return Ok(is_current);
                }
                Err(StoreError::Conflict { .. }) => {}
                // The write may have succeeded. Retry until the store responds, so that the sent mail is not forgotten.
                Err(StoreError::Unavailable(reason)) if round.outcome.is_some() => {
                    warn!(%reason, "a mail is sent and cannot be noted yet");
                    written = Some(value);
                    sleep(POLL_INTERVAL).await;
                    continue;
                }
                Err(error) => return Err(error),
            }
            let Some(found) = store.get(&key).await? else { return Ok(false) };
            let now: Mailing = from_json(&found.value)?;
            if written.as_ref() == Some(&found.value) {
                (round.mailing, round.version, round.outcome) = (now, found.version, None);
                skipped.clear();
                return Ok(is_current);
            }
            let sender = now.turn.as_ref().map(|turn| &turn.sender);
            let is_free = sender.is_none() && round.mailing.turn.is_none();
            if !is_free && sender != Some(&self.name) {
                self.watched.insert(round.id, (found.version, Instant::now()));
                return Ok(false);
            }
            // If the mailing was stopped or restarted, still record the sent mail, but claim no other.
            if now.state != MailingState::Going || now.pass != round.mailing.pass {
                (is_current, under_way) = (false, None);
                (round.mailing, round.version) = (now, found.version);
            } else {
                (round.mailing, round.version) = (Mailing { cursor: round.mailing.cursor.clone(), ..now }, found.version);
            }
        }
    }
}
