//! The mail queue and the delivery records in the store.
//!
//! | tag | key | value |
//! |---|---|---|
//! | `mail:E` | `mailing:N` | a mailing of election E: its templates, progress and current sender |
//! | | `voter:N:H` | the delivery record of the voter whose label has the hash H |
//! | | `later:N:T:H` | a retry for that voter at time T |
//! | | `help:H` | see [`history`](super::history) |
//! | | `settings`, `certified:P` | see [`notices`](super::notices) |
//! | `mail`, `mail:E`, `alerts` | `single:T:I` | a notice that is due at time T |
//! | `mail` | `active:E:N` | the index of unfinished mailings, because a store cannot list its tags |
//! | | `server:quota`, `server:mailbox` | the mails of the last 24 hours, and how far the mailbox has been read |
//! | | `server:setup`, `server:grant` | the account that an administrator has set up, and its refresh token; encrypted |
//! | | `pause`, `mailbox-error` | what holds up sending, and reading |
//! | `trustee-mail` | | see [`trustees::record`](super::trustees::record) |
//! | `guard` | `single:T:I` | see [`guests`](super::guests) |
//! | `relayed:H` | the hash of a relay's id | our id of the same mail |
//!
//! A sender records one mail's outcome and claims the next mail in a single conditional write. So only one of two senders can
//! claim a mail. After a crash, at most one mail has an unknown outcome, and the next sender resends it.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use voting_core::ids::ElectionId;
use voting_core::seams::{Condition, KeyClass, Op, Store, StoreError, StoreKey};
use voting_core::time::Timestamp;
use voting_gateway_base::secrets::sha256_hex;
use voting_gateway_base::store::{RecordKind, Stored, from_json, to_json, was_written};
use voting_gateway_mail::template::{Kind, Language, Template};
use voting_gateway_rolls::roll::Voter;

use super::key_time::sortable_time;
use super::service::Mail;

/// Maximum number of mailings per election.
pub(crate) const MAX_MAILINGS: usize = 500;
/// The tag of records that belong to no single election.
pub(super) const GLOBAL_TAG: &str = RecordKind::Notice.tag();
/// The tag of queued alerts. During an upgrade, an older gateway would stop at one in its own queue.
pub(super) const ALERT_TAG: &str = RecordKind::Alert.tag();
/// The tag of links that are to be sent again, for the same reason.
pub(super) const LINK_TAG: &str = RecordKind::LinkMail.tag();
/// The path prefix of the index of unfinished mailings.
pub(super) const ACTIVE_PREFIX: &str = RecordKind::ActiveMailing.prefix();
pub(super) const GRANT_PATH: &str = RecordKind::MailGrant.prefix();
pub(super) const SETUP_PATH: &str = RecordKind::MailSetup.prefix();
pub(super) const MAILING_PREFIX: &str = RecordKind::Mailing.prefix();
/// The path prefix of delivery records.
pub(super) const DELIVERY_PREFIX: &str = RecordKind::Delivery.prefix();

/// One kind of mail to the voters of an election.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mailing {
    pub number: u32,
    pub kind: Kind,
    /// Present in a correction that is about a meeting's time or place, and not about links.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub change: Option<Change>,
    /// The language for voters who have none on the roll.
    pub language: Language,
    pub words: BTreeMap<Language, Template>,
    /// The display name of its author.
    pub by: String,
    /// The `Reply-To` address.
    pub reply_to: Option<String>,
    pub created_at: Timestamp,
    /// Delays the mailing until this many hours before the election ends.
    pub hours_before_end: Option<u32>,
    pub state: MailingState,
    /// The number of restarts.
    pub pass: u32,
    /// Whether this pass retries refused mails.
    pub retries_refused: bool,
    /// The last voter processed.
    pub cursor: Option<String>,
    /// The claim of the current sender.
    pub turn: Option<Claim>,
    pub counts: Totals,
    /// The reason why sending is held up.
    pub trouble: Option<String>,
}

impl Mailing {
    /// Returns a mailing that is due at once, with the default text. It gets its number when it is queued.
    pub fn new(kind: Kind, language: Language, by: String, reply_to: Option<String>, created_at: Timestamp) -> Self {
        Self {
            number: 0,
            kind,
            change: None,
            language,
            words: BTreeMap::new(),
            by,
            reply_to,
            created_at,
            hours_before_end: None,
            state: MailingState::Going,
            pass: 0,
            retries_refused: false,
            cursor: None,
            turn: None,
            counts: Totals::default(),
            trouble: None,
        }
    }

    /// Starts another pass over the roll, for those who have missed the mail.
    pub fn go_again(&mut self) {
        // The last sender may be gone since, and the next would wait long for it.
        let is_idle = self.turn.as_ref().is_some_and(|turn| turn.under_way.is_none());
        if is_idle && self.state != MailingState::Going {
            self.turn = None;
        }
        self.state = MailingState::Going;
        self.cursor = None;
        self.trouble = None;
        self.pass += 1;
    }
}

/// A new time or place of a meeting.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Change {
    /// The number of such changes since the announcement, with this one.
    pub revision: u32,
    pub is_adjournment: bool,
}

impl Change {
    /// Returns the kind of mail that tells of it.
    pub(super) const fn kind(self) -> Kind {
        if self.is_adjournment { Kind::Adjourned } else { Kind::Moved }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum MailingState {
    Going,
    Stopped,
    Done,
}

/// A sender's claim on a mailing, and the mail that it is sending.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Claim {
    pub sender: String,
    pub(crate) under_way: Option<InFlight>,
}

/// A mail whose outcome is not recorded yet.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct InFlight {
    pub label: String,
    /// The number of earlier attempts.
    pub tries: u32,
}

/// The delivery record of one voter in one mailing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Delivery {
    pub label: String,
    pub name: String,
    pub address: Option<String>,
    /// The number of the link that the mail carried.
    pub link: u32,
    /// The seed of that link, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seed: Option<u64>,
    /// Another address to which this mailing has sent the same link. Sending again overwrites the record of that mail.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub also_at: Option<String>,
    pub tries: u32,
    pub at: Timestamp,
    pub became: DeliveryStatus,
}

impl Delivery {
    /// Returns the record of a mail that has been on the queue since this time, and was not tried yet.
    pub(super) fn waiting(voter: &Voter, at: Timestamp) -> Self {
        let (label, name, address) = (voter.label.clone(), voter.name.clone(), voter.mail_address().map(str::to_owned));
        let (link, seed) = voter.link_id();
        Self { label, name, address, link, seed, also_at: None, tries: 0, at, became: DeliveryStatus::Later(at, String::new()) }
    }

    /// Returns an address other than `current` that has got this mail's link.
    pub fn sent_elsewhere(&self, current: Option<&str>) -> Option<&str> {
        if self.became == DeliveryStatus::Sent
            && let Some(address) = self.address.as_deref()
            && Some(address) != current
        {
            return Some(address);
        }
        self.also_at.as_deref().filter(|address| Some(*address) != current)
    }

    /// Whether the voter's link is still the one that they had at the time of this mail.
    pub fn is_for_link_of(&self, voter: &Voter) -> bool {
        (self.link, self.seed) == voter.link_id()
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum DeliveryStatus {
    Sent,
    /// Refused permanently, for this reason.
    Refused(String),
    /// Deferred until this time, for this reason.
    Later(Timestamp, String),
    LeftOut(SkipReason),
}

/// Why nothing was sent to a voter.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum SkipReason {
    /// The roll has no address for mail.
    NoAddress,
    /// Mail to the address bounced.
    Undeliverable,
    /// The voter has a pre-registered key, and thus no link.
    OwnKey,
    /// The voter has already voted.
    Voted,
    /// No longer on the roll.
    StruckOut,
    /// The voter may answer no question, so there is nothing to remind them of.
    NoQuestion,
    /// The member has had no invitation, so a new time or place is no news to them.
    NotInvited,
}

impl SkipReason {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::NoAddress => "no-address",
            Self::Undeliverable => "undeliverable",
            Self::OwnKey => "own-key",
            Self::Voted => "voted",
            Self::StruckOut => "struck-out",
            Self::NoQuestion => "no-question",
            Self::NotInvited => "not-invited",
        }
    }
}

/// The number of voters per delivery status.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Totals {
    pub sent: u64,
    pub refused: u64,
    pub later: u64,
    pub left_out: BTreeMap<SkipReason, u64>,
}

impl Totals {
    fn of(&mut self, became: &DeliveryStatus) -> &mut u64 {
        match became {
            DeliveryStatus::Sent => &mut self.sent,
            DeliveryStatus::Refused(_) => &mut self.refused,
            DeliveryStatus::Later(..) => &mut self.later,
            DeliveryStatus::LeftOut(reason) => self.left_out.entry(*reason).or_default(),
        }
    }

    /// Moves one voter from the status `before` to the status `now`.
    pub(super) fn note(&mut self, before: Option<&DeliveryStatus>, now: &DeliveryStatus) {
        if let Some(before) = before {
            let count = self.of(before);
            *count = count.saturating_sub(1);
        }
        *self.of(now) += 1;
    }

    /// Returns the number of voters processed.
    pub fn all(&self) -> u64 {
        self.sent + self.refused + self.later + self.left_out.values().sum::<u64>()
    }
}

pub(super) fn tag(election: ElectionId) -> String {
    format!("{GLOBAL_TAG}:{election}")
}

pub(super) fn mailing_key(election: ElectionId, number: u32) -> Result<StoreKey, StoreError> {
    RecordKind::Mailing.key(&[&election, &format!("{number:06}")])
}

fn delivery_prefix(number: u32) -> String {
    format!("{DELIVERY_PREFIX}{number:06}:")
}

pub(super) fn delivery_key(election: ElectionId, number: u32, label: &str) -> Result<StoreKey, StoreError> {
    RecordKind::Delivery.key(&[&election, &format!("{number:06}"), &sha256_hex(label)])
}

pub(super) fn retry_prefix(number: u32) -> String {
    format!("{}{number:06}:", RecordKind::MailRetry.prefix())
}

pub(super) fn retry_key(election: ElectionId, number: u32, at: Timestamp, label: &str) -> Result<StoreKey, StoreError> {
    RecordKind::MailRetry.key(&[&election, &format!("{number:06}"), &sortable_time(at), &sha256_hex(label)])
}

/// Returns a mailing and its version.
pub async fn find(store: &dyn Store, election: ElectionId, number: u32) -> Result<Option<(Mailing, u64)>, StoreError> {
    let found = store.get(&mailing_key(election, number)?).await?;
    found.map(|found| Ok((from_json(&found.value)?, found.version))).transpose()
}

/// Returns one voter's delivery record.
pub async fn delivery(store: &dyn Store, election: ElectionId, number: u32, label: &str) -> Result<Option<Delivery>, StoreError> {
    store.get(&delivery_key(election, number, label)?).await?.map(|found| from_json(&found.value)).transpose()
}

fn active_key(election: ElectionId, number: u32) -> Result<StoreKey, StoreError> {
    RecordKind::ActiveMailing.key(&[&election, &format!("{number:06}")])
}

/// Adds a mailing to the index of unfinished mailings.
///
/// Call it before writing the mailing, in case of a crash, and again afterwards, in case a sender removed the entry in between.
pub(crate) async fn mark_active(store: &dyn Store, election: ElectionId, number: u32) -> Result<(), StoreError> {
    store.put(active_key(election, number)?, Vec::new(), Condition::Any, None).await
}

/// An entry in the index of unfinished mailings.
pub(super) struct ActiveMailing {
    pub(super) election: ElectionId,
    pub(super) number: u32,
    key: StoreKey,
    version: u64,
}

impl ActiveMailing {
    /// Removes the entry, unless it was rewritten since it was read.
    pub(super) async fn forget(&self, store: &dyn Store) -> Result<(), StoreError> {
        was_written(store.delete(self.key.clone(), Condition::Version(self.version)).await).map(drop)
    }
}

/// Returns the unfinished mailings.
pub(super) async fn active(store: &dyn Store) -> Result<Vec<ActiveMailing>, StoreError> {
    let found = store.list(GLOBAL_TAG, KeyClass::Account, ACTIVE_PREFIX, None, voting_core::seams::store::MAX_LIST).await?;
    let read = |(key, version): (StoreKey, u64)| {
        let (election, number) = key.path().strip_prefix(ACTIVE_PREFIX)?.split_once(':')?;
        Some(ActiveMailing { election: election.parse().ok()?, number: number.parse().ok()?, key, version })
    };
    Ok(found.into_iter().filter_map(|(key, found)| read((key, found.version))).collect())
}

impl Mail {
    /// Returns an election's mailings, oldest first.
    pub async fn mailings(&self, election: ElectionId) -> Result<Vec<Mailing>, StoreError> {
        let found = self.store.list(&tag(election), KeyClass::Account, MAILING_PREFIX, None, MAX_MAILINGS).await?;
        found.iter().map(|(_, found)| from_json(&found.value)).collect()
    }

    pub async fn mailing(&self, election: ElectionId, number: u32) -> Result<Option<Mailing>, StoreError> {
        Ok(find(self.store.as_ref(), election, number).await?.map(|(mailing, _)| mailing))
    }

    /// Returns a page of delivery records, each with its cursor.
    pub async fn deliveries(
        &self,
        election: ElectionId,
        number: u32,
        after: Option<&str>,
        limit: usize,
    ) -> Result<Vec<(String, Delivery)>, StoreError> {
        let (prefix, after) = (delivery_prefix(number), after.map(|after| format!("{}{after}", delivery_prefix(number))));
        let found = self.store.list(&tag(election), KeyClass::Account, &prefix, after.as_deref(), limit).await?;
        let hash = |key: &StoreKey| key.path().trim_start_matches(&prefix).to_owned();
        found.iter().map(|(key, found)| Ok((hash(key), from_json(&found.value)?))).collect()
    }

    /// Puts a mailing on the queue, with the next number. For a change that has a mailing already, it returns that one. Returns
    /// `None` if the election has too many.
    pub async fn start_mailing(&self, election: ElectionId, mut mailing: Mailing) -> Result<Option<Mailing>, StoreError> {
        let store = self.store.as_ref();
        loop {
            let known = self.mailings(election).await?;
            let last = known.last().map_or(0, |last| last.number);
            let covers_it =
                |other: &Mailing| other.change.zip(mailing.change).is_some_and(|(told, new)| told.revision >= new.revision);
            if let Some(told) = known.into_iter().find(covers_it) {
                return Ok(Some(told));
            }
            if last as usize >= MAX_MAILINGS {
                return Ok(None);
            }
            mailing.number = last + 1;
            mark_active(store, election, mailing.number).await?;
            // A concurrent request may take this number.
            if Stored::at(store, mailing_key(election, mailing.number)?).insert(&mailing).await? {
                mark_active(store, election, mailing.number).await?;
                return Ok(Some(mailing));
            }
        }
    }

    /// Updates a mailing and returns it, if it exists. A sender that is working on it continues from the updated record.
    pub async fn change_mailing(
        &self,
        election: ElectionId,
        number: u32,
        change: impl Fn(&mut Mailing),
    ) -> Result<Option<Mailing>, StoreError> {
        let store = self.store.as_ref();
        loop {
            let Some((mut mailing, version)) = find(store, election, number).await? else { return Ok(None) };
            change(&mut mailing);
            mark_active(store, election, number).await?;
            let key = mailing_key(election, number)?;
            // A mail may have gone out meanwhile.
            if Stored::at(store, key).write_if(Condition::Version(version), &mailing).await? {
                mark_active(store, election, number).await?;
                return Ok(Some(mailing));
            }
        }
    }
}

/// Adds the writes for a delivery record and its retry entry to a batch.
pub(super) fn write_delivery(
    ops: &mut Vec<Op>,
    (election, number): (ElectionId, u32),
    before: Option<&Delivery>,
    delivery: &Delivery,
) -> Result<(), StoreError> {
    let is_again = |at: &Timestamp| matches!(&delivery.became, DeliveryStatus::Later(then, _) if then == at);
    if let Some(DeliveryStatus::Later(at, _)) = before.map(|before| &before.became)
        && !is_again(at)
    {
        ops.push(Op::Delete { key: retry_key(election, number, *at, &delivery.label)?, condition: Condition::Any });
    }
    if let DeliveryStatus::Later(at, _) = &delivery.became {
        let key = retry_key(election, number, *at, &delivery.label)?;
        ops.push(Op::Put { key, value: to_json(&delivery.label)?, condition: Condition::Any, expires_in: None });
    }
    let key = delivery_key(election, number, &delivery.label)?;
    ops.push(Op::Put { key, value: to_json(delivery)?, condition: Condition::Any, expires_in: None });
    Ok(())
}

/// Changes the status of a mail that was sent and came back. Returns its earlier record, or `None` if nothing was changed.
pub(super) async fn mark_bounced(
    store: &dyn Store,
    (election, number): (ElectionId, u32),
    label: &str,
    address: &str,
    became: impl Fn(&Delivery) -> DeliveryStatus,
) -> Result<Option<Delivery>, StoreError> {
    loop {
        let Some((mut mailing, version)) = find(store, election, number).await? else { return Ok(None) };
        let Some(before) = delivery(store, election, number, label).await? else { return Ok(None) };
        if before.became != DeliveryStatus::Sent || before.address.as_deref() != Some(address) {
            return Ok(None);
        }
        let now = Delivery { became: became(&before), ..before.clone() };
        mailing.counts.note(Some(&before.became), &now.became);
        let reopens = mailing.state == MailingState::Done && mailing.counts.later > 0;
        if reopens {
            (mailing.state, mailing.turn) = (MailingState::Going, None);
            mark_active(store, election, number).await?;
        }
        let mut ops = Vec::new();
        write_delivery(&mut ops, (election, number), Some(&before), &now)?;
        let (key, condition) = (mailing_key(election, number)?, Condition::Version(version));
        ops.push(Op::Put { key, value: to_json(&mailing)?, condition, expires_in: None });
        if !was_written(store.batch(ops).await)? {
            continue; // a mail has gone out meanwhile
        }
        if reopens {
            mark_active(store, election, number).await?;
        }
        return Ok(Some(before));
    }
}

/// Maximum length of a stored reason, in characters.
const MAX_REASON_CHARS: usize = 300;

pub(super) fn truncate_reason(reason: &str) -> String {
    reason.chars().take(MAX_REASON_CHARS).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn another_pass_waits_only_for_a_sender_that_may_be_at_work() {
        let now = Timestamp::from_millis(0).expect("a time in range");
        for (state, is_claimed) in [(MailingState::Done, false), (MailingState::Stopped, false), (MailingState::Going, true)] {
            let mut mailing = Mailing::new(Kind::Invitation, Language::ENGLISH, String::new(), None, now);
            mailing.state = state;
            mailing.turn = Some(Claim { sender: "before the restart".to_owned(), under_way: None });
            mailing.go_again();
            assert_eq!((mailing.state, mailing.turn.is_some()), (MailingState::Going, is_claimed));
        }
    }
}
