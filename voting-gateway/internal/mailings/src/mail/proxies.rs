//! Queues mails about proxies: to a holder when one is granted or ends, and to a member whose holder has declined.
//!
//! Any member can cause a mail to a holder, as often as they change their mind. So a holder has at most one mail waiting, and news
//! joins it: a grant and its revocation cancel out. After the first few, mails go out at growing intervals.

use std::collections::BTreeSet;
use std::time::Duration;

use serde::{Deserialize, Serialize};
use voting_api::codes::Code;
use voting_core::ids::ElectionId;
use voting_core::seams::{Condition, Op, StoreKey};
use voting_core::state::ElectionState;
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::sha256_hex;
use voting_gateway_base::store::{RecordKind, Stored, to_json, was_written};
use voting_gateway_rolls::roll::Participant;

use super::notices::{notice_key, queued_proxy_mail, random_id, unclaimed_proxy_mail};
use super::proxy_mail::{ProxyMail, ProxyNews, Subject, TAG};
use super::service::Mail;

/// The mails that a holder gets without a pause: a grant, its end, and another grant.
const PROMPT_MAILS: u32 = 3;
/// The pause before the next one. It doubles with each further mail.
const FIRST_PAUSE: Duration = Duration::from_secs(15 * 60);
/// Still short enough for a holder to hear on the day.
const MAX_PAUSE: Duration = Duration::from_secs(12 * 3_600);
/// Attempts to queue news while the sender or other gateways write too.
const MAX_ATTEMPTS: usize = 20;

/// How many mails a holder has been queued, and where the last one is on the queue.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Pace {
    mails: u32,
    due: Timestamp,
    id: String,
}

impl Pace {
    fn next(&self, now: Timestamp, id: String) -> Self {
        let pause = self.mails.checked_sub(PROMPT_MAILS).map(|more| FIRST_PAUSE.saturating_mul(2u32.saturating_pow(more)));
        let due = self.due.saturating_add(pause.unwrap_or_default().min(MAX_PAUSE)).max(now);
        Self { mails: self.mails.saturating_add(1), due, id }
    }
}

fn put(key: StoreKey, value: Vec<u8>, condition: Condition) -> Op {
    Op::Put { key, value, condition, expires_in: None }
}

impl Mail {
    /// Queues news for a holder about the members with these labels.
    pub async fn tell_holder(
        &self,
        election: ElectionId,
        holder: &Participant,
        members: &[String],
        news: ProxyNews,
    ) -> Result<(), Problem> {
        if holder.working_address().is_none() {
            return Ok(());
        }
        for _ in 0..MAX_ATTEMPTS {
            let writes = self.writes_for(election, holder, members, news).await?;
            if was_written(self.store.batch(writes).await)? {
                return Ok(());
            }
        }
        Err(Code::ChangedMeanwhile.into())
    }

    /// Queues the mail to a member whose holder has declined. It needs no limit, because each follows a grant of their own.
    pub async fn tell_of_declined_proxy(
        &self,
        election: ElectionId,
        member: &Participant,
        holder: &Participant,
        has_cast: bool,
    ) -> Result<(), Problem> {
        if member.working_address().is_none() || !self.can_send().await? {
            return Ok(());
        }
        let mail = ProxyMail { election, to: member.label(), about: Subject::Declined { holder: holder.label(), has_cast } };
        let key = notice_key(TAG, self.clock.now(), &random_id()?)?;
        Ok(self.store.put(key, queued_proxy_mail(mail)?, Condition::Any, None).await?)
    }

    /// Queues a mail about a new time or place for each representative who holds a proxy, once for each revision. The others have
    /// no reason to come, and may be strangers whom a member has only named.
    pub(super) async fn tell_representatives(&self, meeting: &ElectionState, revision: u32) -> Result<(), Problem> {
        let election = meeting.id();
        for representative in self.rolls.representatives(meeting).await? {
            let to = representative.label();
            let pseudonym = self.rolls.secret(election).await?.pseudonym(&to);
            if meeting.attendance().member(&pseudonym).is_none_or(|attendee| attendee.holds.is_empty()) {
                continue;
            }
            let told = RecordKind::ToldOfMove.key(&[&election, &revision, &sha256_hex(&to)])?;
            let mail = queued_proxy_mail(ProxyMail { election, to, about: Subject::Moved { revision } })?;
            let place = notice_key(TAG, self.clock.now(), &random_id()?)?;
            let writes = vec![put(told, Vec::new(), Condition::Absent), put(place, mail, Condition::Any)];
            was_written(self.store.batch(writes).await)?; // they may have been told already
        }
        Ok(())
    }

    /// Returns the writes that add news to a holder's waiting mail, or else queue a new one.
    async fn writes_for(
        &self,
        election: ElectionId,
        holder: &Participant,
        members: &[String],
        news: ProxyNews,
    ) -> Result<Vec<Op>, Problem> {
        // Only the office can replace a link, and the new one must not wait.
        let recipient = sha256_hex(&format!("{}\n{}", holder.label(), holder.replaced_links()));
        let key = RecordKind::ProxyMailPace.key(&[&election, &recipient])?;
        let (last, condition) = Stored::<Pace>::at(self.store.as_ref(), key.clone()).read().await?;
        let last = last.unwrap_or_default();
        let last_key = notice_key(TAG, last.due, &last.id)?;
        if let Some(found) = self.store.get(&last_key).await?
            && let Some(mut waiting) = unclaimed_proxy_mail(&found.value)?
        {
            waiting.about.add(members, news);
            return Ok(vec![put(last_key, queued_proxy_mail(waiting)?, Condition::Version(found.version))]);
        }
        let mut about = Subject::Held { granted: BTreeSet::new(), ended: BTreeSet::new() };
        about.add(members, news);
        let (mail, next) =
            (queued_proxy_mail(ProxyMail { election, to: holder.label(), about })?, last.next(self.clock.now(), random_id()?));
        Ok(vec![put(notice_key(TAG, next.due, &next.id)?, mail, Condition::Any), put(key, to_json(&next)?, condition)])
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn however_often_members_change_their_minds_a_holder_gets_few_mails() {
        let start: Timestamp = "2027-05-01T08:00:00Z".parse().unwrap();
        let paces = std::iter::successors(Some(Pace::default().next(start, String::new())), |last| {
            Some(last.next(last.due, String::new()))
        });
        let minutes: Vec<_> = paces.take(11).map(|pace| pace.due.since(start).as_secs() / 60).collect();
        assert_eq!(minutes, [0, 0, 0, 15, 45, 105, 225, 465, 945, 1_665, 2_385]);

        let quiet = Pace { mails: 50, due: start, id: String::new() };
        let later = start.saturating_add(MAX_PAUSE * 2);
        assert_eq!(quiet.next(later, String::new()).due, later, "news after a quiet time does not wait");
    }
}
