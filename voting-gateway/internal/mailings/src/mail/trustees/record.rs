//! What the store holds about an election's trustees: their addresses, and the mails to them.
//!
//! | tag | key | value |
//! |---|---|---|
//! | `trustee-mail` | `election:E` | the [`Record`] of election E |
//! | | `single:T:I` | a notice that is due at time T |
//!
//! Both have one tag, because only then can one write change both. Older gateways never look at it.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use voting_core::ids::ElectionId;
use voting_core::seams::{Condition, Op, Store, StoreError, StoreKey};
use voting_core::time::Timestamp;
use voting_gateway_base::store::{RecordKind, Stored, to_json};
use voting_gateway_mail::template::Language;

use super::schedule::Schedule;

pub(in crate::mail) const TAG: &str = RecordKind::TrusteeMail.tag();

/// Trustees appear by name, because an invited one has no key yet, and numbers change while a draft is edited.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Record {
    pub(super) contacts: BTreeMap<String, Contact>,
    /// The address of the organiser who last changed a contact.
    pub(super) reply_to: Option<String>,
    pub(super) histories: BTreeMap<String, History>,
    /// The last round in which a key was awaited. Organisers who entered all keys themselves need no mail about them.
    pub(super) awaited_in: Option<u32>,
    pub(super) organisers: Schedule,
    /// The highest ticket so far.
    ticket: u64,
}

/// What an organiser has entered for a trustee.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Contact {
    pub(super) address: Address,
    pub(super) language: Option<Language>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Address {
    /// That in the election whose key this one shares, if there is one.
    #[default]
    Inherited,
    Given(String),
    Removed,
}

/// The mails to one trustee at one address.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct History {
    pub(super) address: String,
    pub(super) schedule: Schedule,
    /// The ticket of the one queued mail that is still wanted, so that reminders do not pile up while sending is paused.
    pub(super) queued: Option<u64>,
    /// When the mail server last accepted a mail.
    pub(super) mailed_at: Option<Timestamp>,
    /// Why the last mail failed.
    pub(super) failure: Option<String>,
    pub(super) is_undeliverable: bool,
}

impl Record {
    /// Returns the history of a trustee's current address.
    pub(super) fn history(&self, name: &str, address: &str) -> Option<&History> {
        self.histories.get(name).filter(|history| history.address == address)
    }

    /// Like [`Self::history`], but starts a new one if the address has changed.
    pub(super) fn history_mut(&mut self, name: &str, address: &str) -> &mut History {
        let history = self.histories.entry(name.to_owned()).or_default();
        if history.address != address {
            *history = History { address: address.to_owned(), ..History::default() };
        }
        history
    }

    /// Returns a new number for a mail. It follows the clock, so that no number comes twice after a restore.
    pub(super) fn next_ticket(&mut self, now: Timestamp) -> u64 {
        self.ticket = (self.ticket + 1).max(now.as_millis() / 1_000);
        self.ticket
    }
}

fn key_of(election: ElectionId) -> Result<StoreKey, StoreError> {
    RecordKind::TrusteeContacts.key(&[&election])
}

/// Returns a record, and the condition under which it may be replaced.
pub(super) async fn find(store: &dyn Store, election: ElectionId) -> Result<(Record, Condition), StoreError> {
    let (record, unchanged) = Stored::at(store, key_of(election)?).read().await?;
    Ok((record.unwrap_or_default(), unchanged))
}

pub(super) fn put(election: ElectionId, record: &Record, condition: Condition) -> Result<Op, StoreError> {
    Ok(Op::Put { key: key_of(election)?, value: to_json(record)?, condition, expires_in: None })
}

/// Updates a record. Nothing is written if it stays the same.
pub(super) async fn change(
    store: &dyn Store,
    election: ElectionId,
    change: impl Fn(&mut Record) + Send + Sync,
) -> Result<(), StoreError> {
    let apply = |record: &mut Record| {
        change(record);
        Ok(())
    };
    Stored::at(store, key_of(election)?).update_or_default(apply).await
}
