//! Collects mails for one write, within a home's limit per day.

use std::time::Duration;

use voting_core::seams::{Condition, KeyClass, Op, StoreError, StoreKey};
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::{from_json, to_json};
use voting_gateway_mailings::mail::Letter;
use voting_gateway_mailings::mail::quota::DAY;

use super::desk::Desk;
use super::letters::Writer;
use crate::guard::storage::TAG;

/// The mails to one home's members on one day (UTC). At the usual pace, they take three hours. More wait for the next day.
const MEMBER_MAILS_PER_DAY: usize = 10_000;
/// Those to its scrutineer. They are counted apart, so that notices cannot hold up the news of an objection.
const SCRUTINEER_MAILS_PER_DAY: usize = 50;
const COUNT_LIFETIME: Duration = DAY.saturating_mul(2);

#[derive(Debug, Clone, Copy)]
pub(super) enum Readers {
    Members,
    Scrutineer,
}

pub(super) struct Post {
    /// Where the day's mails are counted.
    key: StoreKey,
    sent: usize,
    limit: usize,
    ops: Vec<Op>,
}

impl Post {
    pub(super) async fn open(desk: &Desk<'_>, readers: Readers) -> Result<Self, StoreError> {
        let (name, limit) = match readers {
            Readers::Members => ("members", MEMBER_MAILS_PER_DAY),
            Readers::Scrutineer => ("scrutineer", SCRUTINEER_MAILS_PER_DAY),
        };
        let day = desk.guard.clock.now().as_millis() / (DAY.as_secs() * 1_000);
        let key = StoreKey::new(TAG, KeyClass::Ephemeral, format!("mails:{}:{name}:{day}", desk.home.id))?;
        let sent = desk.guard.storage.0.get(&key).await?.map_or(Ok(0), |found| from_json::<usize>(&found.value))?;
        Ok(Self { key, sent, limit, ops: Vec::new() })
    }

    pub(super) const fn left_today(&self) -> usize {
        self.limit.saturating_sub(self.sent)
    }

    /// Adds a mail. `occasion` tells it from all others.
    pub(super) fn add(&mut self, desk: &Desk<'_>, occasion: &str, letter: Letter) -> Result<(), Problem> {
        self.ops.push(desk.guard.mail.guest_mail(desk.record.id, occasion, letter, None)?);
        self.sent += 1;
        Ok(())
    }

    /// Like [`Self::add`], for a member's notice. They count as told only once the mail server has accepted it,
    /// which is noted under `key`.
    pub(super) fn add_notice(&mut self, desk: &Desk<'_>, key: StoreKey, occasion: &str, letter: Letter) -> Result<(), Problem> {
        self.ops.push(desk.guard.mail.guest_mail(desk.record.id, occasion, letter, Some(&key))?);
        self.ops.push(Op::Delete { key, condition: Condition::Any });
        self.sent += 1;
        Ok(())
    }

    /// Queues the mails, and stores their `marks` and the desk's state, all or nothing.
    pub(super) async fn send(self, desk: &Desk<'_>, marks: Vec<Op>) -> Result<(), StoreError> {
        let Self { key, sent, mut ops, .. } = self;
        if ops.is_empty() {
            return Ok(());
        }
        desk.guard.storage.0.put(key, to_json(&sent)?, Condition::Any, Some(COUNT_LIFETIME)).await?;
        ops.extend(marks);
        desk.save(ops).await
    }
}

impl Desk<'_> {
    pub(super) async fn writer(&self) -> Result<Writer, StoreError> {
        let profile = self.guard.organisation.profile().await?;
        let language = self.guard.mail.current().await?.language();
        Ok(Writer {
            sender: Writer::sender(&self.home.own_name, profile),
            language,
            home: self.home.name.clone(),
            scrutineer: self.home.scrutineer.as_ref().map(|scrutineer| scrutineer.name.clone()).unwrap_or_default(),
            objection_days: self.state.objection_days,
            base: self.home.own().page(self.record.id),
            page: self.record.page(&self.home),
        })
    }
}
