//! The service that keeps track of paper ballots.

use std::sync::Arc;

use voting_api::codes::Code;
use voting_core::entry::{Act, PaperStep};
use voting_core::ids::ElectionId;
use voting_core::state::{ElectionState, PaperState};
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::{Ledgers, Plan};
use voting_gateway_rolls::roll::Rolls;

/// Carries out what the office and the tellers do with paper ballots. Whether they may is for its callers to check.
pub struct Paper {
    /// Tellers' tags are derived from it.
    pub(super) secret: [u8; 32],
    pub(super) ledgers: Arc<Ledgers>,
    pub(super) rolls: Arc<Rolls>,
}

impl Paper {
    pub const fn new(secret: [u8; 32], ledgers: Arc<Ledgers>, rolls: Arc<Rolls>) -> Self {
        Self { secret, ledgers, rolls }
    }

    /// Takes the step that `due` finds in the election's newest state, and returns it. If somebody else is faster, it asks `due`
    /// again. So a request is safe to repeat, and to send from several desks at once.
    pub(super) async fn take(
        &self,
        id: ElectionId,
        due: impl Fn(&PaperState) -> Result<Option<PaperStep>, Problem> + Send + Sync,
    ) -> Result<Option<PaperStep>, Problem> {
        let mut step: Option<PaperStep> = None;
        self.ledgers
            .ensure(id, &mut |now| {
                step = due(paper_of(now.election()?)?)?;
                Ok(step.clone().map_or(Plan::Done, |step| Plan::submit(now.act(Act::Paper(step)))))
            })
            .await?;
        Ok(step)
    }
}

/// Returns an election's paper, or the problem that it has none.
pub fn paper_of(election: &ElectionState) -> Result<&PaperState, Problem> {
    election.paper().ok_or_else(|| match election.is_meeting() {
        true => Problem::new(Code::NoPaper, "a meeting has no ballots of its own: paper belongs to each of its votes"),
        false => Code::NoPaper.into(),
    })
}
