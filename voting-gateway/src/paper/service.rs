//! The service that keeps track of paper ballots.

use std::sync::Arc;

use tokio::time::timeout;
use voting_core::entry::{Act, PaperStep};
use voting_core::ids::ElectionId;
use voting_core::state::{ElectionState, PaperState};

use crate::codes::Code;
use crate::ledger::Ledgers;
use crate::ledger::submit::REPLICA_LAG;
use crate::problem::Problem;
use crate::roll::Rolls;

/// How often a step may be overtaken by others before its caller is told.
const MAX_ATTEMPTS: usize = 8;
/// The refusals which can mean that somebody else took the same step, or a part of it, first.
const OVERTAKEN: [Code; 5] = [Code::PaperMarked, Code::PaperUnmarked, Code::PaperSettled, Code::PaperContest, Code::ActSequence];

/// Carries out what the office and the tellers do with paper ballots. Whether they may is for its callers to check.
pub(crate) struct Paper {
    /// Tellers' tags are derived from it.
    pub(super) secret: [u8; 32],
    pub(super) ledgers: Arc<Ledgers>,
    pub(super) rolls: Arc<Rolls>,
}

impl Paper {
    pub(crate) const fn new(secret: [u8; 32], ledgers: Arc<Ledgers>, rolls: Arc<Rolls>) -> Self {
        Self { secret, ledgers, rolls }
    }

    /// Returns the newest state of an election.
    pub(crate) fn election(&self, id: ElectionId) -> Result<Arc<ElectionState>, Problem> {
        self.ledgers.chains().election(id).ok_or_else(|| Problem::no_election(id))
    }

    /// Takes the step that `due` finds in the election's newest state, and returns it. If somebody else is faster, it asks `due`
    /// again. So a request is safe to repeat, and to send from several desks at once.
    pub(super) async fn take(
        &self,
        id: ElectionId,
        due: impl Fn(&PaperState) -> Result<Option<PaperStep>, Problem> + Send + Sync,
    ) -> Result<Option<PaperStep>, Problem> {
        let mut heights = self.ledgers.chains().of(id).replica.heights();
        let due_now = || due(paper_of(self.election(id)?.as_ref())?);
        let mut step = due_now()?;
        for _ in 0..MAX_ATTEMPTS {
            let Some(taken) = step else { return Ok(None) };
            let is_unchanged = || due_now().is_ok_and(|now| now.as_ref() == Some(&taken));
            let is_still_due = |_: Option<&ElectionState>| if is_unchanged() { Ok(()) } else { Err(Code::ActSequence.into()) };
            let Err(problem) = self.ledgers.act_if(id, Act::Paper(taken.clone()), &is_still_due).await else {
                return Ok(Some(taken));
            };
            if !OVERTAKEN.iter().any(|code| problem.is(*code)) {
                return Err(problem);
            }
            // The refusal can arrive before the block that caused it.
            drop(timeout(REPLICA_LAG, heights.wait_for(|_| !is_unchanged())).await);
            if is_unchanged() && !problem.is(Code::ActSequence) {
                return Err(problem);
            }
            step = due_now()?;
        }
        Err(Code::ChangedMeanwhile.into())
    }
}

/// Returns an election's paper, or the problem that it has none.
pub(crate) fn paper_of(election: &ElectionState) -> Result<&PaperState, Problem> {
    election.paper().ok_or_else(|| match election.is_meeting() {
        true => Problem::new(Code::NoPaper, "a meeting has no ballots of its own: paper belongs to each of its votes"),
        false => Code::NoPaper.into(),
    })
}
