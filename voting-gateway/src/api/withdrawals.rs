//! Routes that withdraw an option after publication, with two-person approval.

use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::param::Path;
use poem_openapi::payload::Json;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::withdrawals::{Withdrawal, is_pending};
use voting_gateway_rolls::proposals::Request;

use super::elections::refuse_meeting;
use super::models::NewWithdrawal;
use super::models::full::{Fields, WithdrawalRequest, WithdrawalRequests};
use crate::accounts::Account;
use crate::state::GatewayState;

pub(crate) struct WithdrawalsApi(pub(super) GatewayState);

#[OpenApi]
impl WithdrawalsApi {
    /// Request to withdraw an option
    ///
    /// For those who run the election, from its publication until the result is certified. A second person who runs it must
    /// approve. The option is then left out of the count, and the time and the reason become public.
    ///
    /// Somebody on a closed list is withdrawn in the same way, and their list keeps its votes. That is refused with
    /// `partner_outdated` or `authorities_outdated` while a partner or an authority runs an older version.
    #[oai(path = "/elections/:id/withdrawals", method = "post", operation_id = "askToLeaveOut")]
    async fn ask(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        body: Json<NewWithdrawal>,
    ) -> Result<Json<WithdrawalRequest>, Problem> {
        let (caller, election) = self.0.access.require_manager(headers, &id).await?;
        refuse_meeting(&election)?;
        let NewWithdrawal { contest, option, reason } = body.0;
        let request =
            self.0.elections.request_withdrawal(&election, &caller.account, Withdrawal { contest, option, reason }).await?;
        Ok(Json(show(&election, &caller.account, request)))
    }

    /// List withdrawal requests
    ///
    /// For those who run the election. Includes answered requests.
    #[oai(path = "/elections/:id/withdrawals", method = "get", operation_id = "listWithdrawalRequests")]
    async fn list(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<WithdrawalRequests>, Problem> {
        let (caller, election) = self.0.access.require_manager(headers, &id).await?;
        let requests = self.0.elections.withdrawal_requests(election.id()).await?;
        let shown = Fields::<WithdrawalRequests> {
            requests: requests.into_iter().map(|request| show(&election, &caller.account, request)).collect(),
        };
        Ok(Json(shown.build()))
    }

    /// Approve a withdrawal request
    ///
    /// For those who run the election, except the request's author. Look at the request's `risks` first. Repeat the call to resume after an interruption.
    #[oai(path = "/elections/:id/withdrawals/:number/agree", method = "post", operation_id = "agreeToLeaveOut")]
    async fn agree(&self, headers: &HeaderMap, id: Path<String>, number: Path<u32>) -> Result<Json<WithdrawalRequest>, Problem> {
        self.answer(headers, &id, number.0, true).await
    }

    /// Decline a withdrawal request
    ///
    /// For those who run the election. The author can use this to retract the request.
    #[oai(path = "/elections/:id/withdrawals/:number/decline", method = "post", operation_id = "declineToLeaveOut")]
    async fn decline(&self, headers: &HeaderMap, id: Path<String>, number: Path<u32>) -> Result<Json<WithdrawalRequest>, Problem> {
        self.answer(headers, &id, number.0, false).await
    }
}

impl WithdrawalsApi {
    async fn answer(&self, headers: &HeaderMap, id: &str, number: u32, agrees: bool) -> Result<Json<WithdrawalRequest>, Problem> {
        let (caller, election) = self.0.access.require_confirmed_manager(headers, id).await?;
        let request = self.0.elections.answer_withdrawal(election.id(), &caller.account, number, agrees).await?;
        Ok(Json(show(&election, &caller.account, request)))
    }
}

fn show(election: &ElectionState, account: &Account, request: Request<Withdrawal>) -> WithdrawalRequest {
    let may_agree = request.awaits(account);
    let pending = Some(is_pending(&request, election));
    let state = request.state("left-out").to_owned();
    let Request { number, proposal, asked, answer } = request;
    let shown = Fields::<WithdrawalRequest> {
        number,
        state,
        may_agree,
        pending,
        risks: if answer.is_none() { proposal.risks(election) } else { Vec::new() },
        contest: proposal.contest,
        option: proposal.option,
        name: proposal.name(election).unwrap_or_default().to_owned(),
        reason: proposal.reason,
        asked_by: asked.name,
        asked_at: asked.at.to_string(),
        answered_at: answer.as_ref().map(|answer| answer.said.at.to_string()),
        answered_by: answer.map(|answer| answer.said.name),
    };
    shown.build()
}
