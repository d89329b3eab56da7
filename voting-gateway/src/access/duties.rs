//! What a helper with one duty may do beyond what members may: the operations in [`duty_of`], and no others.
//!
//! Such a helper does not [run](Access::runs) the election, so everything else is closed to them, and so is every new route.
//! No duty shows a voting link or a held result, changes the roll, or takes a ballot out of the count.

use std::sync::Arc;

use voting_api::HelperDuty;
use voting_api::codes::Code;
use voting_core::state::ElectionState;
use voting_gateway_accounts::auth::caller::Caller;
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::members::roll_id;

use super::service::Access;
use super::teams;
use crate::accounts::{Account, Role};

/// Returns the duty that includes the operation with this id.
pub(crate) fn duty_of(operation: &str) -> Option<HelperDuty> {
    match operation {
        "listMeetingMembers" | "checkIn" | "checkOut" => Some(HelperDuty::Door),
        "listProxies" | "setProxy" | "getProxyChair" => Some(HelperDuty::Door),
        "getPaper" | "readBallotFile" | "countPaper" => Some(HelperDuty::Teller),
        _ => None,
    }
}

tokio::task_local! {
    /// The duty that includes the current request. Where the middleware has not set it, no duty does.
    pub(crate) static REQUIRED_DUTY: Option<HelperDuty>;
}

fn includes_this_request(duty: HelperDuty) -> bool {
    REQUIRED_DUTY.try_with(|required| *required == Some(duty)).unwrap_or(false)
}

impl Access {
    /// Returns a person's duty in an election, or in a vote's meeting. It begins with the announcement. An outdated team has none.
    pub(crate) async fn duty(&self, account: &Account, election: &ElectionState) -> Result<Option<HelperDuty>, Problem> {
        if !account.roles.contains(&Role::Organiser) {
            return Ok(None);
        }
        let id = roll_id(election);
        let Some(duty) = self.team(id).await?.duties.get(&account.email).copied() else { return Ok(None) };
        let is_announced = self.ledgers.chains().election(id).is_some_and(|known| known.was_announced());
        if !is_announced || Box::pin(self.rolls.is_team_outdated(id)).await? {
            return Ok(None);
        }
        Ok(Some(duty))
    }

    /// Returns the unfinished elections and meetings in which a person has a duty.
    pub(crate) async fn duties(&self, account: &Account) -> Result<Vec<(Arc<ElectionState>, HelperDuty)>, Problem> {
        let mut duties = Vec::new();
        for (id, team) in teams::all(self.store.as_ref()).await? {
            if !team.duties.contains_key(&account.email) {
                continue;
            }
            let Some(election) = self.ledgers.chains().election(id).filter(|one| !one.phase().is_finished()) else { continue };
            if let Some(duty) = self.duty(account, &election).await? {
                duties.push((election, duty));
            }
        }
        Ok(duties)
    }

    /// Whether the caller runs the election, or has a duty in it that includes the current request.
    pub(crate) async fn runs_or_is_on_duty(&self, caller: &Caller, election: &ElectionState) -> Result<bool, Problem> {
        if self.runs(caller, election.id()).await? {
            return Ok(true);
        }
        Ok(Box::pin(self.duty(&caller.account, election)).await?.is_some_and(includes_this_request))
    }
}

/// Returns the refusal of a request that a helper's duty does not include.
pub(crate) fn outside_duty(duty: HelperDuty) -> Problem {
    let detail = match duty {
        HelperDuty::Door => "you are working the door, so you can only check people in and out, and record written proxies",
        HelperDuty::Teller => "you are a teller, so you can only enter the figures of the paper ballots",
        _ => "your duty does not include this",
    };
    Problem::new(Code::OutsideDuty, detail)
}
