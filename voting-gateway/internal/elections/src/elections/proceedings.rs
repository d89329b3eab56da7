//! Writes a meeting's proceedings to the ledger.

use voting_core::entry::{Proceeding, Topic};
use voting_core::ids::ElectionId;
use voting_core::state::{ElectionState, LedgerState};
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::Plan;

use super::service::Elections;

/// Returns the proceeding that a goal needs in a state of the chain and of its meeting, or `None` if the goal is reached.
pub type ProceedingPlan<'a> = dyn Fn(&LedgerState, &ElectionState) -> Result<Option<Proceeding>, Problem> + Sync + 'a;

impl Elections {
    /// Writes the proceeding that `plan` asks for, and returns once it is final. No other act of the meeting can come between the
    /// state that the plan saw last and that proceeding.
    pub async fn proceed(&self, meeting: ElectionId, plan: &ProceedingPlan<'_>) -> Result<(), Problem> {
        let is_first = {
            let now = self.ledgers.basis(meeting);
            now.election()?.proceedings().is_empty() && plan(now.state(), now.election()?)?.is_some()
        };
        if is_first {
            self.check_takes_proceedings(meeting).await?;
        }
        self.ledgers
            .ensure(meeting, &mut |now| {
                let Some(proceeding) = plan(now.state(), now.election()?)? else { return Ok(Plan::Done) };
                let entry = now.act(proceeding.into_act());
                // The authorities would keep what comes too early, and record it by themselves once the meeting opens.
                match now.refusal_of(&entry)?.filter(|refusal| !refusal.is_permanent()) {
                    Some(early) => Err(early.into()),
                    None => Ok(Plan::submit(entry)),
                }
            })
            .await
    }

    /// Checks that all authorities of a meeting's chain can read proceedings. The meeting need not exist yet.
    pub async fn check_takes_proceedings(&self, meeting: ElectionId) -> Result<(), Problem> {
        self.check_format(meeting, Proceeding::FORMAT).await
    }

    /// Checks that a topic names only stored documents, and keeps them for its meeting.
    pub async fn keep_documents(&self, meeting: ElectionId, topic: &Topic) -> Result<(), Problem> {
        self.files.keep_for_topic(meeting, topic).await
    }
}
