//! Queues the mails that an election's state calls for.

use voting_core::election::Phase;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::was_written;

use super::delivery::{Addressee, TurnMail};
use super::record;
use super::turn::{self, Task};
use crate::mail::notices;
use crate::mail::service::Mail;

/// Whether an election is in a phase in which it can wait for a trustee who is a person. It is cheap.
pub fn may_wait_for_people(election: &ElectionState) -> bool {
    let can_wait = match election.phase() {
        Phase::Draft | Phase::Ready => election.meeting_id().is_none(), // a vote gets its key from its meeting
        phase => phase == Phase::Closed,
    };
    can_wait && turn::people(election).next().is_some()
}

impl Mail {
    /// Queues the mails that are due now. `team` yields the organisers' accounts, and is awaited only if they are to be mailed.
    pub async fn queue_turns(
        &self,
        election: &ElectionState,
        team: impl Future<Output = Result<Vec<String>, Problem>> + Send,
    ) -> Result<(), Problem> {
        let (id, now, invitations) = (election.id(), self.clock.now(), self.invitations(election));
        let (trustees, organisers) = (turn::of_trustees(election, invitations), turn::of_organisers(election, invitations));
        if trustees.is_empty() && organisers.is_none() {
            return Ok(());
        }
        let (before, condition) = record::find(self.store.as_ref(), id).await?;
        let fallbacks = self.fallbacks(election).await?;
        let (mut record, mut mails) = (before.clone(), Vec::new());

        for (trustee, turn) in trustees {
            if turn.task == Task::Key {
                record.awaited_in = record.awaited_in.max(Some(turn.round));
            }
            let Some(mailbox) = fallbacks.mailbox(&record, trustee) else { continue };
            let history = record.history_mut(&trustee.name, &mailbox.address);
            if !history.is_undeliverable
                && let Some(earlier) = history.schedule.advance(turn, now)
            {
                let ticket = record.next_ticket(now);
                record.history_mut(&trustee.name, &mailbox.address).queued = Some(ticket);
                let to = Addressee::Trustee { name: trustee.name.clone(), is_reminder: earlier > 0 };
                mails.push(TurnMail { election: id, turn, ticket, to });
            }
        }
        if let Some(turn) = organisers.filter(|turn| turn.task != Task::StartCeremony || record.awaited_in == Some(turn.round))
            && record.organisers.advance(turn, now).is_some()
        {
            for email in team.await? {
                mails.push(TurnMail { election: id, turn, ticket: record.next_ticket(now), to: Addressee::Organiser { email } });
            }
        }

        if record == before {
            return Ok(());
        }
        let mut ops = vec![record::put(id, &record, condition)?];
        for mail in mails {
            ops.push(notices::queued_turn(now, mail)?);
        }
        // After a conflict, the next look starts from what the other writer left.
        was_written(self.store.batch(ops).await)?;
        Ok(())
    }
}
