//! Removes an option from the count after publication, for example when a candidate withdraws or dies.
//!
//! This is irreversible and can decide the election, so it needs two-person approval. The ledger makes the option, the time and
//! the reason public.

use serde::{Deserialize, Serialize};
use voting_core::election::Phase;
use voting_core::entry::{Act, MAX_REASON_BYTES};
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_core::text::check_line;

use super::approval::{Answered, Matter, Request};
use crate::accounts::Account;
use crate::codes::Code;
use crate::problem::Problem;
use crate::state::GatewayState;

/// A proposal to remove an option from the count.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Gone {
    /// Index of the contest.
    pub(crate) contest: u16,
    /// Index of the option.
    pub(crate) option: u16,
    /// The public reason.
    pub(crate) reason: String,
}

impl Matter for Gone {
    const PATHS: &'static str = "withdrawal:";
}

impl Gone {
    fn is_out(&self, election: &ElectionState) -> bool {
        let rules = election.rules().contests.get(usize::from(self.contest));
        rules.is_some_and(|rules| rules.withdrawn.contains(&self.option))
    }

    /// Checks that the ledger would accept it, so that a mistake shows before the second person is asked.
    fn check(&self, election: &ElectionState) -> Result<(), Problem> {
        match election.phase() {
            Phase::Draft | Phase::Ready => {
                let detail = "the election is not published yet: change its questions, nobody has to agree";
                return Err(Problem::new(Code::WrongPhase, detail));
            }
            Phase::Scheduled | Phase::Open | Phase::Closed => {}
            phase => {
                let detail = format!("the election is {phase}: nobody can be left out of its count any more");
                return Err(Problem::new(Code::WrongPhase, detail));
            }
        }
        check_line(&self.reason, MAX_REASON_BYTES)
            .map_err(|error| Problem::new(Code::InvalidReason, format!("the reason {error}; everybody will read it")))?;
        Ok(election.check_withdrawal(self.contest, self.option)?)
    }
}

impl GatewayState {
    /// Requests approval for a withdrawal.
    pub(crate) async fn ask_to_leave_out(
        &self,
        election: &ElectionState,
        account: &Account,
        gone: Gone,
    ) -> Result<Request<Gone>, Problem> {
        let gone = Gone { reason: gone.reason.trim().to_owned(), ..gone };
        gone.check(election)?;
        self.ask(election.id(), account, gone).await
    }

    /// Answers a request. An approval withdraws the option; if that fails, approving again resumes it.
    pub(crate) async fn answer_withdrawal(
        &self,
        id: ElectionId,
        account: &Account,
        number: u32,
        agrees: bool,
    ) -> Result<Request<Gone>, Problem> {
        let may = |gone: &Gone| gone.check(self.election(&id.to_string(), true)?.as_ref());
        match self.answer(id, account, number, agrees, may).await? {
            Answered::Settled(request) => Ok(request),
            Answered::Agreed(request, version) => {
                self.leave_out(id, &request.matter).await?;
                self.settle(id, request, version).await
            }
        }
    }

    /// Withdraws an option, unless that has already happened.
    async fn leave_out(&self, id: ElectionId, gone: &Gone) -> Result<(), Problem> {
        let is_out = || self.backend.replica.state().election(id).is_some_and(|election| gone.is_out(election));
        if is_out() {
            return Ok(());
        }
        let Gone { contest, option, reason } = gone.clone();
        match self.act(id, Act::Withdraw { contest, option, reason }).await {
            Err(_) if is_out() => Ok(()),
            done => done,
        }
    }
}
