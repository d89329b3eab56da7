//! Routes that show and set who may see an election.

use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::param::Path;
use poem_openapi::payload::Json;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;

use super::models::{ElectionVisibility, NewVisibility};
use crate::state::GatewayState;

pub(crate) struct VisibilityApi(pub(super) GatewayState);

#[OpenApi]
impl VisibilityApi {
    /// Get who may see an election
    ///
    /// Only those who run the election or meeting get its pass. A vote has the setting and the pass of its meeting.
    #[oai(path = "/elections/:id/visibility", method = "get", operation_id = "getVisibility")]
    async fn get(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<ElectionVisibility>, Problem> {
        let (caller, election) = self.0.access.reader(headers, &id).await?;
        let is_manager = match &caller {
            Some(caller) => self.0.access.runs(caller, election.id()).await?,
            None => false,
        };
        self.show(&election, is_manager).await
    }

    /// Choose who may see an election
    ///
    /// For those who run the election or meeting, until it is announced. By default, everybody may see it. A members-only election
    /// is shown to its voters, its trustees, those who run it, and whoever has its pass. To all others, every route responds as if
    /// it did not exist. Its votes and run-offs are hidden too.
    #[oai(path = "/elections/:id/visibility", method = "put", operation_id = "setVisibility")]
    async fn set(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        body: Json<NewVisibility>,
    ) -> Result<Json<ElectionVisibility>, Problem> {
        let (_, election) = self.0.access.require_roll_manager(headers, &id).await?;
        self.0.access.set_members_only(&election, body.members_only).await?;
        self.show(&election, true).await
    }
}

impl VisibilityApi {
    async fn show(&self, election: &ElectionState, is_manager: bool) -> Result<Json<ElectionVisibility>, Problem> {
        let members_only = self.0.access.settings().is_members_only(election).await?;
        Ok(Json(ElectionVisibility {
            members_only,
            pass: (members_only && is_manager).then(|| self.0.ledgers.privacy().pass(election)),
        }))
    }
}
