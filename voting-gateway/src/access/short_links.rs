//! Admits voters by short links, and by the sessions that these start.

use voting_api::codes::Code;
use voting_core::ids::ElectionId;
use voting_gateway_accounts::auth::caller::Caller;
use voting_gateway_accounts::auth::device::Device;
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::members::roll_id;
use voting_gateway_rolls::roll::{ShortCode, Visit};

use super::service::Access;
use crate::accounts::Account;

impl Access {
    /// Opens a short link, or returns to its session. Returns the voter, and their bearer token.
    ///
    /// Without `election`, it is for the one that the code names.
    pub(crate) async fn enter_short(
        &self,
        election: Option<&str>,
        code: ShortCode<'_>,
        device: &Device,
    ) -> Result<(Caller, String), Problem> {
        let election = self.roll_with_links(election.unwrap_or(&code.election().to_string())).await?;
        match self.rolls.visit(election, code).await {
            Ok(visit) => Ok((visitor(&visit), self.rolls.token_of(visit).await?)),
            // An expired link was a member's. It is no guess, and its holder may know of the election.
            Err(problem) if !problem.is(Code::UnknownAccessCode) => Err(problem),
            Err(problem) => self.conceal_refusal(Some(election), Err(self.auth.refuse_link(device, problem))).await,
        }
    }

    /// Authenticates the bearer token of such a session.
    pub(super) async fn authenticate_visit(&self, token: ShortCode<'_>) -> Result<Option<Caller>, Problem> {
        let visit = async { self.rolls.visit(self.roll_with_links(&token.election().to_string()).await?, token).await };
        match visit.await {
            Ok(visit) => Ok(Some(visitor(&visit))),
            Err(problem) if problem.status() == 401 || problem.is(Code::UnknownElection) => Ok(None),
            Err(problem) => Err(problem),
        }
    }

    async fn roll_with_links(&self, id: &str) -> Result<ElectionId, Problem> {
        Ok(roll_id(self.linked_election(id).await?.as_ref()))
    }
}

/// The account is that of the voter's lasting link, so a device finds the same key and receipts whichever link it is given.
fn visitor(Visit { election, voter, ends_at, .. }: &Visit) -> Caller {
    Caller::stateless(Account::of_link(*election, &voter.label, &voter.name, voter.mail_address().unwrap_or_default()), *ends_at)
}
