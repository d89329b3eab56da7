//! Routes that say what the store has lost, and repair it.

use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::param::{Path, Query};
use poem_openapi::payload::Json;
use voting_api::codes::Code;
use voting_api::full::Fields;
use voting_gateway_accounts::auth::caller::Caller;
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::members::roll_id;
use voting_gateway_office::outdated::{self, Confirmer};
use voting_gateway_rolls::proposals::Request;
use voting_gateway_rolls::roll::{Repair, Repairing};

use super::models::{CheckedData, OutdatedList, RepairRequest, RepairRequests};
use super::upload::{VoterList, read_list};
use crate::accounts::Role;
use crate::scheduler::losses;
use crate::state::GatewayState;

pub(crate) struct RepairsApi(pub(super) GatewayState);

#[OpenApi]
impl RepairsApi {
    /// List what may be outdated
    ///
    /// For organisers and administrators. The store can lose recent changes when a replica takes over, or a backup is restored.
    /// Organisers learn of their own elections; administrators also of the accounts, the member list and holds.
    #[oai(path = "/network/outdated", method = "get", operation_id = "listOutdated")]
    async fn list(&self, headers: &HeaderMap) -> Result<Json<OutdatedList>, Problem> {
        let caller = self.0.access.require_even_if_outdated(headers, &[Role::Admin, Role::Organiser]).await?;
        losses::survey_finished(&self.0).await?;
        self.outdated_for(&caller).await
    }

    /// Confirm that outdated data has been checked
    ///
    /// For those who run the election, or for administrators if it is about its team, the member list or holds. The accounts
    /// need an office token. Repeat the lost changes first. Responds with what is still outdated.
    #[oai(path = "/network/outdated/checked", method = "post", operation_id = "confirmChecked")]
    async fn confirm(&self, headers: &HeaderMap, body: Json<CheckedData>) -> Result<Json<OutdatedList>, Problem> {
        let confirmer = Confirmer::of(&body.topic);
        if confirmer != Confirmer::Organiser {
            let caller = self.0.access.require_even_if_outdated(headers, &[Role::Admin]).await?;
            if confirmer == Confirmer::Operator && !caller.account.is_office() {
                let detail = "an account cannot vouch for the accounts; run this on the server, with --config";
                return Err(Problem::new(Code::RoleRequired, detail));
            }
        }
        let (caller, election) = match &body.election_id {
            Some(id) => {
                // A request to withdraw belongs to one vote of a meeting, which has no roll of its own.
                let (caller, election) = if body.topic == "requests" {
                    self.0.access.require_manager(headers, id).await?
                } else {
                    self.0.access.require_roll_manager(headers, id).await?
                };
                (caller, Some(election.id()))
            }
            None => (self.0.access.require_any(headers, &[Role::Admin, Role::Organiser]).await?, None),
        };
        caller.check_confirmed()?;
        outdated::confirm(self.0.rolls.revisions(), &body.topic, election).await?;
        self.outdated_for(&caller).await
    }

    /// Request to repair a roll
    ///
    /// For those who run the election, while its roll is outdated. The list must be the whole roll. A draft is repaired at once.
    /// After the announcement, the list must have the totals that the ledger counts, and a second person must approve.
    #[oai(path = "/elections/:id/roll/repairs", method = "post", operation_id = "askToRepairRoll")]
    async fn ask(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        /// The public reason. Do not include names. A draft needs none.
        reason: Query<Option<String>>,
        /// The field of each column, in order, such as `number,first_name,last_name,-,email`. Detected if omitted.
        columns: Query<Option<String>>,
        body: VoterList,
    ) -> Result<Json<RepairRequest>, Problem> {
        let (caller, election) = self.0.access.require_confirmed_roll_manager(headers, &id).await?;
        let (reading, _) = read_list(&self.0, body, headers, columns.0.as_deref()).await?;
        if !reading.issues.is_empty() {
            return Err(reading.refusal());
        }
        let reason = reason.0.unwrap_or_default();
        Ok(Json(match Box::pin(self.0.rolls.request_repair(election.id(), &caller.account, &reading.list, &reason)).await? {
            Repairing::Done(repair) => repair_model(repair, "repaired", caller.account.email),
            Repairing::Requested(request) => request_model(request),
        }))
    }

    /// List requests to repair a roll
    ///
    /// For those who run the election. Includes answered requests.
    #[oai(path = "/elections/:id/roll/repairs", method = "get", operation_id = "listRepairRequests")]
    async fn requests(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<RepairRequests>, Problem> {
        let (_, election) = self.0.access.require_roll_manager(headers, &id).await?;
        let requests = self.0.rolls.repair_requests(election.id()).await?.into_iter().map(request_model).collect();
        Ok(Json(Fields::<RepairRequests> { requests }.build()))
    }

    /// Approve a request to repair a roll
    ///
    /// For those who run the election, except the request's author. The time and the reason become public. Repeat the call to
    /// resume after an interruption. Afterwards, send the invitations again: they go only to those whose link is new.
    #[oai(path = "/elections/:id/roll/repairs/:number/agree", method = "post", operation_id = "agreeToRepairRoll")]
    async fn agree(&self, headers: &HeaderMap, id: Path<String>, number: Path<u32>) -> Result<Json<RepairRequest>, Problem> {
        self.answer(headers, &id, number.0, true).await
    }

    /// Decline a request to repair a roll
    ///
    /// For those who run the election. The author can use this to retract the request.
    #[oai(path = "/elections/:id/roll/repairs/:number/decline", method = "post", operation_id = "declineToRepairRoll")]
    async fn decline(&self, headers: &HeaderMap, id: Path<String>, number: Path<u32>) -> Result<Json<RepairRequest>, Problem> {
        self.answer(headers, &id, number.0, false).await
    }
}

impl RepairsApi {
    async fn outdated_for(&self, caller: &Caller) -> Result<Json<OutdatedList>, Problem> {
        let run = self.0.access.run_by_even_if_outdated(Some(caller)).await?;
        let mut shown = Fields::<OutdatedList> { outdated: Vec::new() }.build();
        for loss in losses::survey(&self.0).await? {
            let owner = loss.election.map(|id| self.0.ledgers.chains().election(id).map_or(id, |known| roll_id(&known)));
            if owner.map_or(caller.is(Role::Admin), |id| run.has(id)) {
                shown.outdated.push(loss.describe());
            }
        }
        Ok(Json(shown))
    }

    async fn answer(&self, headers: &HeaderMap, id: &str, number: u32, agrees: bool) -> Result<Json<RepairRequest>, Problem> {
        let (caller, election) = self.0.access.require_confirmed_roll_manager(headers, id).await?;
        let request = Box::pin(self.0.rolls.answer_repair(election.id(), &caller.account, number, agrees)).await?;
        Ok(Json(request_model(request)))
    }
}

fn request_model(request: Request<Repair>) -> RepairRequest {
    let state = request.state("repaired");
    let mut shown = repair_model(request.proposal, state, request.asked.name);
    shown.number = Some(request.number);
    shown.answered_by = request.answer.map(|answer| answer.said.name);
    shown
}

fn repair_model(repair: Repair, state: &str, asked_by: String) -> RepairRequest {
    let shown = Fields::<RepairRequest> {
        state: state.to_owned(),
        reason: repair.reason,
        voters: repair.voters,
        new_links: repair.new_links,
        kept: repair.kept,
        asked_by,
        number: None,
        answered_by: None,
    };
    shown.build()
}
