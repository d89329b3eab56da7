//! How many members were told, how long they can object, and the erasure that waits for that.
//!
//! The period runs by this server's clock, from the end of voting or the last notice that the mail server has accepted. Home cannot
//! shorten it: if it erases the election or ends the pairing, the addresses stay here until the period is over.

use std::collections::BTreeSet;
use std::time::Duration;

use voting_core::ids::{Digest, ElectionId, Pseudonym};
use voting_core::seams::{StoreError, StoreKey};
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::{Pager, from_json};
use voting_gateway_mailings::mail::quota::DAY;

use super::Next;
use super::deeds::{Deeds, Done};
use super::desk::{Desk, SENT_PREFIX, State};
use super::due::Stage;
use super::list::List;
use crate::guard::Guard;
use crate::guard::record::{Guarded, HomeRecord};
use crate::guard::storage::{TAG, data_key, data_path};

/// How long an erasure waits for the last notices. The largest roll takes five days at the daily limit.
const LAST_MAILS_WITHIN: Duration = DAY.saturating_mul(7);
/// How long the scrutineer can still see who objects. An objection may come in the last minute.
const SCRUTINY_AFTERWARDS: Duration = DAY.saturating_mul(7);

impl Desk<'_> {
    /// Returns where the mail queue notes that a notice was accepted. The name says what the notice has told, and at which address.
    pub(super) fn sent_key(&self, member: &Pseudonym, email: &str, done: &Done, is_final: bool) -> Result<StoreKey, StoreError> {
        let deeds = done.digest.unwrap_or(Digest::ZERO);
        let code = self.member_code(member, email);
        let notice = Digest::of_parts("voting/partner-sent/v1", &[&deeds.0, code.as_bytes()]);
        data_key(self.record.id, &format!("{SENT_PREFIX}{member}:{notice}:{is_final}"))
    }

    /// Counts the members who have had a notice that is still up to date, and moves the end of the period. It reads all their records.
    pub(super) async fn count_told(&mut self, approved: &List, deeds: &Deeds, stage: Stage) -> Result<(), StoreError> {
        let Some(days) = self.state.objection_days else { return Ok(()) };
        let prefix = data_path(self.record.id, SENT_PREFIX);
        let mut pager = Pager::new(self.guard.storage.0.as_ref(), TAG, prefix.clone());
        let mut told = BTreeSet::new();
        let mut last_sent = Timestamp::default();
        while let Some(page) = pager.page().await? {
            for (key, found) in page {
                last_sent = last_sent.max(from_json::<Timestamp>(&found.value)?);
                let name = key.path().strip_prefix(prefix.as_str()).and_then(|rest| rest.split(':').next());
                let member = name.and_then(|name| name.parse::<Pseudonym>().ok());
                let member = member.ok_or_else(|| StoreError::Damaged(format!("{} names no member", key.path())))?;
                // The link in a notice stops working when its address is replaced.
                let Some(email) = approved.0.get(&member).and_then(|contact| contact.email.as_deref()) else { continue };
                let done = deeds.of(&member);
                let is_final = key.path() == self.sent_key(&member, email, &done, true)?.path();
                let is_earlier = key.path() == self.sent_key(&member, email, &done, false)?.path();
                if is_final || (is_earlier && !stage.needs_final_notice(&done)) {
                    told.insert(member);
                }
            }
        }
        let now = self.guard.clock.now();
        let known = self.state.objections_until;
        self.state.told = told.len() as u64;
        self.state.last_sent = last_sent;
        self.state.objections_until = if !stage.has_ended() {
            None
        } else if self.record.has_come_to_nothing() {
            Some(known.unwrap_or(now))
        } else {
            let from_end = known.unwrap_or_else(|| now.saturating_add(period(days)));
            Some(from_end.max(last_sent.saturating_add(period(days))))
        };
        Ok(())
    }

    pub(super) fn is_too_late(&self) -> bool {
        self.state.objections_until.is_some_and(|until| until <= self.guard.clock.now())
    }
}

impl Guard {
    /// Follows home's erasure of an election, once nothing is left to decrypt, and the members are owed nothing.
    pub(super) async fn erase_when_due(&self, id: ElectionId) -> Result<Next, Problem> {
        let is_due = |record: &Guarded| record.is_erasure_due && record.is_over && record.erased_at.is_none();
        let Some(record) = self.storage.find(id).await?.filter(is_due) else { return Ok(Next::Idle) };
        let home = self.storage.home(&record.home).await?;
        if self.owes_members(&home, &record).await? {
            return Ok(Next::Later);
        }
        self.erase(id).await?;
        self.report_again(id).await?;
        Ok(Next::Idle)
    }

    /// Whether the end of a pairing must wait for the members of any of its elections.
    pub(in crate::guard) async fn owes_any_members(&self, home: &HomeRecord) -> Result<bool, Problem> {
        let records = self.storage.elections(|record| record.home == home.id && record.erased_at.is_none()).await?;
        for record in records.iter().rev() {
            if self.owes_members(home, record).await? {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Whether members have yet to be told, can still object, or have objected too recently for the scrutineer to be done.
    async fn owes_members(&self, home: &HomeRecord, record: &Guarded) -> Result<bool, Problem> {
        let state = State::load(self, record.id).await?;
        if state.offered.is_none() || record.has_come_to_nothing() {
            return Ok(false);
        }
        let now = self.ledgers.earliest_now();
        let afterwards = if state.objections > 0 { SCRUTINY_AFTERWARDS } else { Duration::ZERO };
        if state.objections_until.is_some_and(|until| now < until.saturating_add(afterwards)) {
            return Ok(true);
        }
        if home.scrutineer.is_none() {
            return Ok(false);
        }
        // The period may not have begun, because the list awaits approval, a mail is stuck, or home has dropped a running election.
        let idle = now.since(record.grown_at.max(state.last_sent));
        let is_in_time =
            state.objections_until.is_none() && state.objection_days.is_some_and(|days| idle < period(days) + afterwards);
        let are_mails_due = state.approved.is_some() && state.finished.is_none() && now.since(record.grown_at) < LAST_MAILS_WITHIN;
        Ok(is_in_time || are_mails_due)
    }
}

fn period(days: u16) -> Duration {
    DAY.saturating_mul(days.into())
}
