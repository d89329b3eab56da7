//! Queues a mail to each member whose early ballot is set aside: when that happens, and again for each later round or decision.

use tracing::warn;
use voting_core::ids::{ElectionId, Pseudonym};
use voting_core::seams::{Condition, Op};
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::sha256_hex;
use voting_gateway_base::store::RecordKind;
use voting_gateway_elections::agenda::Outline;

use super::notices::{notice_key, queued_proxy_mail};
use super::proxy_mail::{ProxyMail, SET_ASIDE_TAG, Subject};
use super::service::Mail;

/// Mails for each write to the store.
const BATCH_LEN: usize = 50;

/// The members of a meeting who are to hear of one round.
struct Affected {
    meeting: ElectionId,
    /// The last vote on their item.
    round: ElectionId,
    /// When that was set up. It fixes the mails' places on the queue, so that a second attempt adds none that is still waiting.
    since: Timestamp,
    /// Whether the chair has declared the item decided since. That ends the hope of another vote, so it is news of its own.
    is_decided: bool,
    members: Vec<Pseudonym>,
}

impl Mail {
    /// Tells those whose early ballots on this vote's item are set aside, unless they know. Call it after any step of the chair.
    ///
    /// That step stands, and members' own pages tell them too. So a failure is only logged.
    pub async fn tell_of_set_aside(&self, vote: ElectionId) {
        let Some(affected) = self.affected_by(vote) else { return };
        if let Err(problem) = Box::pin(self.queue_set_aside(&affected)).await {
            warn!(%vote, code = problem.code(), "members whose early ballots are set aside cannot be mailed");
        }
    }

    fn affected_by(&self, vote: ElectionId) -> Option<Affected> {
        let state = self.ledgers.chains().of(vote).replica.state();
        let meeting = state.election(state.election(vote)?.meeting_id()?)?;
        let outline = Outline::of(&state, meeting);
        let (item, None) = outline.find(vote.into())? else { return None };
        item.set_aside_by()?;
        let round = item.own.votes.last()?;
        let since = round.acts().first()?.timestamp;
        let is_decided = item.own.decision().is_some();
        Some(Affected { meeting: meeting.id(), round: round.id(), since, is_decided, members: item.set_aside_members() })
    }

    async fn queue_set_aside(&self, affected: &Affected) -> Result<(), Problem> {
        let Affected { meeting, round, since, is_decided, .. } = *affected;
        let occasion = format!("{round} {is_decided}");
        let told = RecordKind::ToldOfSetAside.key(&[&meeting, &sha256_hex(&occasion)])?;
        if !self.can_send().await? || self.store.get(&told).await?.is_some() {
            return Ok(());
        }
        for some in affected.members.chunks(BATCH_LEN) {
            let mut writes = Vec::new();
            for member in some {
                let Some(voter) = self.rolls.voter_behind(meeting, member).await? else { continue };
                let key = notice_key(SET_ASIDE_TAG, since, &sha256_hex(&format!("{occasion} {}", voter.label)))?;
                let value =
                    queued_proxy_mail(ProxyMail { election: meeting, to: voter.label, about: Subject::SetAside { round } })?;
                writes.push(Op::Put { key, value, condition: Condition::Any, expires_in: None });
            }
            if !writes.is_empty() {
                self.store.batch(writes).await?;
            }
        }
        Ok(self.store.put(told, Vec::new(), Condition::Any, None).await?)
    }
}
