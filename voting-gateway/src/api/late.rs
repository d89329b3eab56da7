//! Routes that add voters after publication, with two-person approval.

use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::param::{Path, Query};
use poem_openapi::payload::Json;
use voting_core::election::{Entitlement, Phase};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_rolls::proposals::Request;
use voting_gateway_rolls::roll::{LateVoters, Voter};

use super::models::LateVoterGroups;
use super::models::full::{Fields, LateRequest, LateRequests};
use super::upload::{VoterList, blocking, read_list};
use super::voters::voter_model;
use crate::accounts::Account;
use crate::state::GatewayState;

pub(crate) struct LateApi(pub(super) GatewayState);

#[OpenApi]
impl LateApi {
    /// Request to add late voters
    ///
    /// For those who run the election, from its publication until it closes. A second person who runs it must approve. The number
    /// of added voters, the time and the reason then become public. Whoever is on the roll already stays as they are, and is
    /// named in `ignored`.
    ///
    /// A voter's groups come from the member list, or from their row. If neither tells, or they differ, the request is refused with
    /// `group_needed`. It is refused with `audience_too_small` if their ballot would cost a question its result.
    #[oai(path = "/elections/:id/late-voters", method = "post", operation_id = "askToAddVoters")]
    async fn ask(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        /// The public reason why they were not on the roll. Do not include their names.
        reason: Query<Option<String>>,
        /// The field of each column, in order, such as `number,first_name,last_name,-,email`. Detected if omitted.
        columns: Query<Option<String>>,
        /// Whether the approval also mails their invitations, if the others have had theirs. Default: false.
        invite: Query<Option<bool>>,
        body: VoterList,
    ) -> Result<Json<LateRequest>, Problem> {
        let (caller, election) = self.0.access.require_roll_manager(headers, &id).await?;
        let (reading, _) = read_list(&self.0, body, headers, columns.0.as_deref()).await?;
        if !reading.issues.is_empty() {
            return Err(reading.refusal());
        }
        let reason = reason.0.as_deref().unwrap_or_default();
        let are_invited = invite.0 == Some(true);
        let request = self.0.rolls.request_late_voters(&election, &caller.account, &reading, reason, are_invited).await?;
        let added: Vec<String> = request.proposal.voters.iter().map(|voter| voter.label.clone()).collect();
        let mut shown = self.show(&election, &caller.account, request).await?;
        let groups = self.0.rolls.group_columns(&election).await?;
        shown.ignored = blocking(move || reading.ignored_when_adding(&added.iter().map(String::as_str).collect(), &groups)).await?;
        Ok(Json(shown))
    }

    /// List requests to add late voters
    ///
    /// For those who run the election. Includes answered requests.
    #[oai(path = "/elections/:id/late-voters", method = "get", operation_id = "listLateRequests")]
    async fn list(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<LateRequests>, Problem> {
        let (caller, election) = self.0.access.require_roll_manager(headers, &id).await?;
        let mut shown = Vec::new();
        for request in self.0.rolls.late_requests(election.id()).await? {
            shown.push(self.show(&election, &caller.account, request).await?);
        }
        Ok(Json(Fields::<LateRequests> { requests: shown }.build()))
    }

    /// Approve a request to add late voters
    ///
    /// For those who run the election, except the request's author. Look at the request's `risks` first. Repeat the call to resume after an interruption.
    #[oai(path = "/elections/:id/late-voters/:number/agree", method = "post", operation_id = "agreeToAddVoters")]
    async fn agree(&self, headers: &HeaderMap, id: Path<String>, number: Path<u32>) -> Result<Json<LateRequest>, Problem> {
        self.answer(headers, &id, number.0, true).await
    }

    /// Decline a request to add late voters
    ///
    /// For those who run the election. The author can use this to retract the request.
    #[oai(path = "/elections/:id/late-voters/:number/decline", method = "post", operation_id = "declineToAddVoters")]
    async fn decline(&self, headers: &HeaderMap, id: Path<String>, number: Path<u32>) -> Result<Json<LateRequest>, Problem> {
        self.answer(headers, &id, number.0, false).await
    }
}

impl LateApi {
    async fn answer(&self, headers: &HeaderMap, id: &str, number: u32, agrees: bool) -> Result<Json<LateRequest>, Problem> {
        let (caller, election) = self.0.access.require_confirmed_roll_manager(headers, id).await?;
        let request = self.0.helpdesk.answer_late_voters(&election, &caller.account, number, agrees).await?;
        Ok(Json(self.show(&election, &caller.account, request).await?))
    }

    async fn show(
        &self,
        election: &ElectionState,
        account: &Account,
        request: Request<LateVoters>,
    ) -> Result<LateRequest, Problem> {
        let (is_awaited, state) = (request.awaits(account), request.state("added"));
        let Request { number, proposal: LateVoters { voters, reason, .. }, asked, answer } = request;
        let mut risks = Vec::new();
        if answer.is_none() && election.phase() <= Phase::Open {
            risks = self.0.rolls.risks_of_adding(election, &voters).await?;
        }
        let mut groups = Vec::new();
        if !election.terms().audiences().is_empty() {
            groups = voters.iter().map(|voter| groups_of(election, voter)).collect();
        }
        let shown = Fields::<LateRequest> {
            number,
            state: state.to_owned(),
            reason,
            may_agree: is_awaited,
            risks,
            groups,
            voters: voters.into_iter().map(|voter| voter_model(&self.0, election, voter)).collect::<Result<_, _>>()?,
            asked_by: asked.name,
            asked_at: asked.at.to_string(),
            answered_at: answer.as_ref().map(|answer| answer.said.at.to_string()),
            answered_by: answer.map(|answer| answer.said.name),
            ignored: None,
        };
        Ok(shown.build())
    }
}

fn groups_of(election: &ElectionState, voter: &Voter) -> LateVoterGroups {
    let entitlement = Entitlement { weight: voter.weight, audiences: voter.audiences };
    let own = election.terms().audiences().iter().enumerate().filter(|(at, _)| entitlement.is_in(*at));
    let shown = Fields::<LateVoterGroups> { label: voter.label.clone(), groups: own.map(|(_, name)| name.clone()).collect() };
    shown.build()
}
