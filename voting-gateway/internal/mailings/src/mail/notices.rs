//! Notices: individual mails to account holders and trustees, and confirmations of recorded ballots.
//!
//! If an election sends confirmations, [`Mail::note_certified`] stores the label behind each certified pseudonym. When
//! the ledger shows a ballot of that pseudonym, one atomic write queues the mail and marks the ballot as confirmed.

use std::time::Duration;

use async_trait::async_trait;
use data_encoding::HEXLOWER;
use serde::{Deserialize, Serialize};
use tokio::sync::watch;
use tokio::time::sleep;
use tracing::warn;
use voting_api::MailTrouble;
use voting_core::election::RevoteRule;
use voting_core::ids::{BallotHash, ElectionId, Height, Pseudonym};
use voting_core::seams::{Condition, KeyClass, Op, StoreError, StoreKey, Versioned};
use voting_core::state::{ElectionState, LedgerState};
use voting_core::time::Timestamp;
use voting_gateway_accounts::accounts::is_placeholder;
use voting_gateway_accounts::auth::mail::{AccountMail, PersonMail, SecurityEvent};
use voting_gateway_base::panics::caught;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::{random_bytes, sha256_hex};
use voting_gateway_base::store::{Pager, RecordKind, Stored, declared_key, from_json, to_json, was_written};
use voting_gateway_elections::partner::GUARD_TAG;
use voting_gateway_ledger::ledger::members::own_ballot;
use voting_gateway_mail::doubts::Refusal;
use voting_gateway_mail::template::{Kind, Language};

use super::alerts::Alert;
use super::guest_mail::{GuestMail, is_guest};
use super::key_time::sortable_time;
use super::link_mail::LinkMail;
use super::nominations::{self, NominationMail};
use super::person;
use super::proxy_mail::{self, ProxyMail};
use super::queue::{ALERT_TAG, GLOBAL_TAG, LINK_TAG, tag, truncate_reason};
use super::recent_voters::Look;
use super::sender::{CLAIM_TIMEOUT, MAX_ATTEMPTS, Sender};
use super::service::Mail;
use super::strike_mail::{self, StrikeMail};
use super::trustees::{self, KeyDeletion, TurnMail};
use super::{Letter, PostError, Retry, compose};

/// Maximum number of notices to send before mailings continue.
const BATCH_LEN: usize = 50;
/// Maximum number of elections to check per pass.
const PAGE_LEN: usize = 1_000;
/// How long confirmations wait for the continuous copy before other mails go on.
const COPY_PATIENCE: Duration = Duration::from_millis(500);
pub(super) const NOTICE_PREFIX: &str = RecordKind::Notice.prefix();
const CERTIFIED_PREFIX: &str = RecordKind::CertifiedVoter.prefix();
/// The path prefix of the elections that send confirmations.
pub(super) const CONFIRMING_PREFIX: &str = RecordKind::Confirming.prefix();

/// An election's settings for automatic mails.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MailSettings {
    /// Whether voters get a confirmation when their ballot is recorded.
    pub recorded: bool,
    /// The language for voters who have none on the roll.
    pub language: Language,
}

/// A voter who gets confirmations.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct CertifiedVoter {
    label: String,
    /// The last ballot confirmed.
    told: Option<BallotHash>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Notice {
    Person { email: String, mail: PersonMail },
    Alert(Alert),
    Link(LinkMail),
    Recorded { election: ElectionId, label: String, language: Language },
    Turn(TurnMail),
    KeyDeletion(KeyDeletion),
    Proxy(ProxyMail),
    Nomination(NominationMail),
    Guest(GuestMail),
    Strike(StrikeMail),
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct QueuedNotice {
    notice: Notice,
    tries: u32,
    /// The sender that claimed it, and when.
    claim: Option<(String, Timestamp)>,
}

fn settings_key(election: ElectionId) -> Result<StoreKey, StoreError> {
    RecordKind::MailSettings.key(&[&election])
}

fn confirming_key(election: ElectionId) -> Result<StoreKey, StoreError> {
    RecordKind::Confirming.key(&[&election])
}

/// Returns the place on the queue of a notice that is due at this time.
pub(super) fn notice_key(tag: &str, at: Timestamp, id: &str) -> Result<StoreKey, StoreError> {
    declared_key(tag, &format!("{NOTICE_PREFIX}{}:{id}", sortable_time(at)))
}

impl QueuedNotice {
    const fn new(notice: Notice) -> Self {
        Self { notice, tries: 0, claim: None }
    }

    /// Returns the write that puts it on a queue, where it is due at this time.
    fn put(&self, tag: &str, at: Timestamp, id: &str) -> Result<Op, StoreError> {
        Ok(Op::Put { key: notice_key(tag, at, id)?, value: to_json(self)?, condition: Condition::Any, expires_in: None })
    }
}

/// Returns an id that no other mail has.
pub(super) fn random_id() -> Result<String, Problem> {
    Ok(HEXLOWER.encode(&random_bytes::<12>().map_err(Problem::internal)?))
}

/// Returns a mail about proxies as the queue holds it.
pub(super) fn queued_proxy_mail(mail: ProxyMail) -> Result<Vec<u8>, StoreError> {
    to_json(&QueuedNotice::new(Notice::Proxy(mail)))
}

/// Reads such a mail, unless a sender has begun with it.
pub(super) fn unclaimed_proxy_mail(queued: &[u8]) -> Result<Option<ProxyMail>, StoreError> {
    match from_json::<QueuedNotice>(queued)? {
        QueuedNotice { notice: Notice::Proxy(mail), claim: None, .. } => Ok(Some(mail)),
        _ => Ok(None),
    }
}

/// Returns the write that puts a mail about a turn on the queue.
pub(super) fn queued_turn(at: Timestamp, mail: TurnMail) -> Result<Op, StoreError> {
    let id = mail.id();
    QueuedNotice::new(Notice::Turn(mail)).put(trustees::record::TAG, at, &id)
}

/// Returns the write that puts a mail about a guarded election on the queue.
pub(super) fn queued_guest_mail(at: Timestamp, id: &str, mail: GuestMail) -> Result<Op, StoreError> {
    QueuedNotice::new(Notice::Guest(mail)).put(GUARD_TAG, at, id)
}

impl Mail {
    /// Puts a voter's invitation on the queue.
    pub(super) async fn send_link(&self, mail: LinkMail) -> Result<(), Problem> {
        self.queue_notice(Notice::Link(mail)).await
    }

    pub async fn tell_of_nomination(&self, mail: NominationMail) -> Result<(), Problem> {
        self.queue_notice(Notice::Nomination(mail)).await
    }

    /// Queues the mails to a reworded nomination's former supporters, of whom there may be thousands.
    pub async fn tell_of_rewording(&self, mails: &[NominationMail]) -> Result<(), Problem> {
        if mails.is_empty() || !self.can_send().await? {
            return Ok(());
        }
        for some in mails.chunks(BATCH_LEN) {
            let mut ops = Vec::new();
            for mail in some {
                let waiting = QueuedNotice::new(Notice::Nomination(mail.clone()));
                ops.push(waiting.put(nominations::REWORDING_TAG, self.clock.now(), &random_id()?)?);
            }
            self.store.batch(ops).await?;
        }
        Ok(())
    }

    /// Queues a mail to each voter who has been struck. With the same time `at`, a repetition adds none that is still waiting.
    pub async fn tell_of_strike(&self, election: ElectionId, labels: &[&str], at: Timestamp) -> Result<(), Problem> {
        if !self.can_send().await? {
            return Ok(());
        }
        let queued = |label: &&str| {
            let notice = Notice::Strike(StrikeMail { election, label: (*label).to_owned() });
            QueuedNotice::new(notice).put(strike_mail::TAG, at, &sha256_hex(&format!("{election} {label}")))
        };
        for some in labels.chunks(BATCH_LEN) {
            let ops = some.iter().map(queued).collect::<Result<_, _>>()?;
            self.store.batch(ops).await?;
        }
        Ok(())
    }

    pub(super) async fn send_key_deletion(&self, mail: KeyDeletion) -> Result<(), Problem> {
        self.queue_notice(Notice::KeyDeletion(mail)).await
    }

    async fn queue_notice(&self, notice: Notice) -> Result<(), Problem> {
        let lacks_address =
            matches!(&notice, Notice::Person { email, .. } | Notice::Alert(Alert { email, .. }) if is_placeholder(email));
        if lacks_address || !self.can_send().await? {
            return Ok(());
        }
        let tag = match notice {
            // An erasure empties the other queues of its election.
            Notice::Alert(_) | Notice::KeyDeletion(_) => ALERT_TAG,
            Notice::Link(_) => LINK_TAG,
            Notice::Turn(_) => trustees::record::TAG,
            Notice::Proxy(_) => proxy_mail::TAG,
            Notice::Nomination(_) => nominations::TAG,
            Notice::Guest(_) => GUARD_TAG,
            Notice::Strike(_) => strike_mail::TAG,
            Notice::Person { .. } | Notice::Recorded { .. } => GLOBAL_TAG,
        };
        let op = QueuedNotice::new(notice).put(tag, self.clock.now(), &random_id()?)?;
        Ok(self.store.batch(vec![op]).await?)
    }

    /// Returns an election's mail settings. Until they are set, its language is that of its own texts, or else the server's.
    pub async fn mail_settings(&self, election: ElectionId) -> Result<MailSettings, StoreError> {
        if let Some(found) = self.store.get(&settings_key(election)?).await? {
            return from_json(&found.value);
        }
        let election = self.ledgers.chains().election(election);
        let original = election.and_then(|election| Language::of(&election.terms().languages()?.original));
        Ok(MailSettings { recorded: false, language: original.unwrap_or_else(|| self.post().language()) })
    }

    pub async fn set_mail_settings(&self, election: ElectionId, settings: MailSettings) -> Result<(), StoreError> {
        let store = &self.store;
        if settings.recorded {
            store.put(confirming_key(election)?, Vec::new(), Condition::Any, None).await?;
        }
        store.put(settings_key(election)?, to_json(&settings)?, Condition::Any, None).await
    }

    /// Gives a new election the settings that were chosen for an earlier one, unless it has its own.
    pub async fn copy_mail_settings(&self, from: ElectionId, to: ElectionId) -> Result<(), StoreError> {
        let Some(chosen) = self.store.get(&settings_key(from)?).await? else { return Ok(()) };
        if self.store.get(&settings_key(to)?).await?.is_some() {
            return Ok(());
        }
        self.set_mail_settings(to, from_json(&chosen.value)?).await
    }

    /// Stores the label behind a pseudonym, if the election sends confirmations.
    pub async fn note_certified(&self, election: ElectionId, label: &str, pseudonym: Pseudonym) -> Result<(), StoreError> {
        let never_sends = self.configured.postman.is_none() && !self.configured.is_open_to_setup();
        if never_sends || !self.mail_settings(election).await?.recorded {
            return Ok(());
        }
        let key = RecordKind::CertifiedVoter.key(&[&election, &pseudonym])?;
        Stored::at(self.store.as_ref(), key).insert(&CertifiedVoter { label: label.to_owned(), told: None }).await.map(drop)
    }
}

#[async_trait]
impl AccountMail for Mail {
    async fn can_send(&self) -> Result<bool, StoreError> {
        Self::can_send(self).await
    }

    async fn send_to_person(&self, email: &str, mail: PersonMail) -> Result<(), Problem> {
        self.queue_notice(Notice::Person { email: email.to_owned(), mail }).await
    }

    async fn send_alert(&self, email: &str, event: SecurityEvent, device: String) -> Result<(), Problem> {
        self.queue_notice(Notice::Alert(Alert { email: email.to_owned(), event, device, at: self.clock.now() })).await
    }
}

impl Sender {
    /// Sends the due notices. Returns whether there were any.
    pub(super) async fn notices(&mut self, stop: &watch::Receiver<bool>) -> Result<bool, StoreError> {
        let mut has_sent = self.send_due(GLOBAL_TAG, stop).await?;
        has_sent |= self.send_due(ALERT_TAG, stop).await?;
        has_sent |= self.send_due(LINK_TAG, stop).await?;
        has_sent |= self.send_due(proxy_mail::SET_ASIDE_TAG, stop).await?;
        has_sent |= self.send_due(proxy_mail::TAG, stop).await?;
        has_sent |= self.send_due(nominations::TAG, stop).await?;
        has_sent |= self.send_due(nominations::REWORDING_TAG, stop).await?;
        has_sent |= self.send_due(strike_mail::TAG, stop).await?;
        has_sent |= self.send_due(trustees::record::TAG, stop).await?;
        let state = self.mail.ledgers.chains().snapshot();
        for (key, found) in self.mail.store.list(GLOBAL_TAG, KeyClass::Account, CONFIRMING_PREFIX, None, PAGE_LEN).await? {
            let election = key.path().strip_prefix(CONFIRMING_PREFIX).and_then(|id| state.election(id.parse().ok()?));
            let Some(election) = election else { continue };
            // The phase and the ballots come from one snapshot, so no ballot is missed.
            let look = Look::at(election, state.state_of(election.id()).map_or(Height(0), LedgerState::height));
            if self.looks.get(&election.id()).is_none_or(|earlier| look.has_news_since(*earlier)) {
                if !self.mail.ledgers.becomes_safe(election.id(), look.height, COPY_PATIENCE).await {
                    continue; // no mail says "recorded" before a receipt would
                }
                self.queue_confirmations(election, look).await?;
            }
            self.looks.insert(election.id(), look);
            let had_some = self.send_due(&tag(election.id()), stop).await?;
            has_sent |= had_some;
            let waiting = self.mail.store.list(&tag(election.id()), KeyClass::Account, NOTICE_PREFIX, None, 1).await?;
            if look.is_over && waiting.is_empty() {
                let _ = self.mail.store.delete(key, Condition::Version(found.version)).await; // retried on the next pass
                self.looks.remove(&election.id());
            }
        }
        Ok(has_sent)
    }

    /// Queues a confirmation for every ballot that has had none, unless confirmations have been switched off.
    async fn queue_confirmations(&self, election: &ElectionState, look: Look) -> Result<(), StoreError> {
        let id = election.id();
        let store = self.mail.store.as_ref();
        let MailSettings { recorded, language } = self.mail.mail_settings(id).await?;
        if !recorded {
            return Ok(());
        }
        let earlier = self.looks.get(&id).copied();
        if let Some(voters) = look.voters_since(earlier, &self.mail.ledgers, election).await? {
            for pseudonym in voters {
                let key = RecordKind::CertifiedVoter.key(&[&id, &pseudonym])?;
                if let Some(found) = store.get(&key).await? {
                    self.queue_confirmation(election, key, found, language).await?;
                }
            }
            return Ok(());
        }
        let mut all = Pager::new(store, tag(id), CERTIFIED_PREFIX);
        while let Some(page) = all.page().await? {
            for (key, found) in page {
                self.queue_confirmation(election, key, found, language).await?;
            }
        }
        Ok(())
    }

    /// Queues a confirmation for the voter who has this record, unless their ballot has had one.
    async fn queue_confirmation(
        &self,
        election: &ElectionState,
        key: StoreKey,
        found: Versioned,
        language: Language,
    ) -> Result<(), StoreError> {
        let pseudonym: Option<Pseudonym> = key.path().strip_prefix(CERTIFIED_PREFIX).and_then(|text| text.parse().ok());
        let counted = pseudonym.and_then(|pseudonym| own_ballot(election, &pseudonym));
        let certified: CertifiedVoter = from_json(&found.value)?;
        let Some(ballot) = counted.filter(|ballot| certified.told != Some(ballot.hash)) else { return Ok(()) };
        let notice = Notice::Recorded { election: election.id(), label: certified.label.clone(), language };
        let mail = QueuedNotice::new(notice).put(&tag(election.id()), self.mail.clock.now(), &ballot.hash.to_string())?;
        let condition = Condition::Version(found.version);
        let told = if election.definition().revote == RevoteRule::FirstCounts {
            Op::Delete { key, condition }
        } else {
            let value = to_json(&CertifiedVoter { told: Some(ballot.hash), ..certified })?;
            Op::Put { key, value, condition, expires_in: None }
        };
        was_written(self.mail.store.batch(vec![mail, told]).await).map(drop) // another sender may have done it
    }

    /// Sends the due notices under one store tag.
    async fn send_due(&mut self, tag: &str, stop: &watch::Receiver<bool>) -> Result<bool, StoreError> {
        self.send_first(tag, BATCH_LEN, stop).await
    }

    /// Like [`Self::send_due`], for at most `limit` of them.
    pub(super) async fn send_first(&mut self, tag: &str, limit: usize, stop: &watch::Receiver<bool>) -> Result<bool, StoreError> {
        let store = self.mail.store.clone();
        let mut has_sent = false;
        for (key, found) in store.list(tag, KeyClass::Account, NOTICE_PREFIX, None, limit).await? {
            let now = self.mail.clock.now();
            let path = key.path().to_owned();
            let (due, id) = path.trim_start_matches(NOTICE_PREFIX).split_once(':').unwrap_or_default();
            if due > sortable_time(now).as_str() || *stop.borrow() || self.holds_notices() {
                break;
            }
            let mut waiting: QueuedNotice = from_json(&found.value)?;
            // Only single servers guard elections, so there such a claim is that of a sender which has ended.
            let is_others =
                waiting.claim.as_ref().is_some_and(|(sender, at)| *sender != self.name && now.since(*at) < CLAIM_TIMEOUT);
            if is_others && !self.is_new && tag != GUARD_TAG {
                continue;
            }
            sleep(self.pace_wait()).await;
            waiting.claim = Some((self.name.clone(), now));
            if !Stored::at(store.as_ref(), key.clone()).write_if(Condition::Version(found.version), &waiting).await? {
                continue; // another sender has it
            }
            let composed = match caught(self.compose(&waiting.notice)).await {
                Some(Ok(letter)) => letter,
                Some(Err(error @ StoreError::Unavailable(_))) => return Err(error),
                // The fault is this mail's own, so it makes way for the others.
                failed => {
                    let (tries, error) = (waiting.tries + 1, failed.and_then(Result::err));
                    warn!(?error, tries, "a mail cannot be written");
                    let mut ops = vec![Op::Delete { key, condition: Condition::Any }];
                    if tries < MAX_ATTEMPTS {
                        let delay = self.mail.post().retry_delay(1, tries).max(Duration::from_millis(1));
                        ops.push(QueuedNotice { tries, claim: None, ..waiting }.put(tag, now.saturating_add(delay), id)?);
                    }
                    store.batch(ops).await?;
                    continue;
                }
            };
            let Some(mut letter) = composed else {
                store.delete(key, Condition::Any).await?;
                continue;
            };
            let address = letter.address.clone();
            if letter.id.is_empty() {
                letter.id = format!("s.{}", sha256_hex(id).get(..24).unwrap_or_default());
            }
            let calendar = match &waiting.notice {
                Notice::Link(link) => self.mail.calendar_for(link.election, Kind::Invitation).await?,
                _ => None,
            };
            let sent = self.deliver(&letter, calendar.as_ref()).await;
            if let Notice::Turn(turn) = &waiting.notice
                && let Err(error) = turn.note(&self.mail, &address, &sent).await
            {
                warn!(%error, "the outcome of a mail to a trustee cannot be noted");
            }
            has_sent = true;
            let tries = waiting.tries + 1;
            // It holds an address, so a retry must not bring it back after an erasure.
            let condition = if is_guest(&letter) { Condition::Version(found.version + 1) } else { Condition::Any };
            let mut ops = vec![Op::Delete { key, condition }];
            let refusal = sent.as_ref().err().and_then(Refusal::of).filter(Refusal::names_the_sender);
            if let Some(limit) = refusal.as_ref().filter(|refusal| refusal.is_limit()) {
                self.pause_for(MailTrouble::ProviderLimit, &limit.reason).await;
            }
            let waits = sent.as_ref().is_err_and(|error| match Retry::of(error) {
                Retry::WhenOpen => true,
                retry => (refusal.is_some() || retry == Retry::Later) && tries < MAX_ATTEMPTS,
            });
            if let Notice::Link(link) = &waiting.notice
                && let Err(problem) = link.note(&self.mail, &address, &sent, waits).await
            {
                warn!(code = problem.code(), "the outcome of a mail with a voting link cannot be noted");
            }
            match sent {
                Err(error) if Retry::of(&error) == Retry::WhenOpen => break, // this sender keeps the claim
                Err(_) if waits => {
                    let delay = self.mail.post().retry_delay(1, tries).max(Duration::from_millis(1));
                    ops.push(QueuedNotice { tries, claim: None, ..waiting }.put(tag, now.saturating_add(delay), id)?);
                }
                Err(error) => {
                    warn!(status = voting_gateway_mail::cause::codes_in(&error.to_string()), "a mail was refused");
                    if let (PostError::Undeliverable(reason), Notice::Recorded { election, label, .. }) = (&error, &waiting.notice)
                    {
                        let noted =
                            self.mail.rolls.set_undeliverable(*election, label, &address, Some(&truncate_reason(reason))).await;
                        noted.map_err(|problem| StoreError::Unavailable(problem.code().to_owned()))?;
                    }
                }
                Ok(()) => {
                    if let Notice::Guest(guest) = &waiting.notice {
                        ops.extend(guest.accepted(self.mail.clock.now())?);
                    }
                }
            }
            was_written(store.batch(ops).await)?; // it may have been erased meanwhile
        }
        Ok(has_sent)
    }

    /// Composes a notice. Returns `None` if the election or the recipient is gone, the address is undeliverable, or the mail is no longer wanted.
    async fn compose(&self, notice: &Notice) -> Result<Option<Letter>, StoreError> {
        match notice {
            Notice::Person { email, mail } => person::compose(&self.mail, email, *mail).await,
            Notice::Alert(alert) => alert.compose(&self.mail).await,
            Notice::Turn(turn) => turn.compose(&self.mail).await,
            Notice::KeyDeletion(deletion) => deletion.compose(&self.mail).await,
            Notice::Proxy(news) => news.compose(&self.mail).await,
            Notice::Nomination(news) => news.compose(&self.mail).await,
            Notice::Link(link) => link.compose(&self.mail).await,
            Notice::Guest(guest) => guest.open(&self.mail),
            Notice::Strike(strike) => strike.compose(&self.mail).await,
            Notice::Recorded { election, label, language } => {
                // Confirmations may have been switched off while this one was waiting.
                if !self.mail.mail_settings(*election).await?.recorded {
                    return Ok(None);
                }
                let Some(voter) = self.mail.rolls.voter(*election, label).await? else { return Ok(None) };
                if voter.working_address().is_none() {
                    return Ok(None);
                }
                let Some(election) = self.mail.ledgers.chains().election(*election) else { return Ok(None) };
                let Some(secret) = self.mail.rolls.keyring().load(election.id()).await? else { return Ok(None) };
                if election.determinations().is_struck(&secret.pseudonym(label)) {
                    return Ok(None);
                }
                compose::letter(&self.mail, (&election, &secret), &voter, Kind::Recorded, None, *language).await.map(Some)
            }
        }
    }
}
