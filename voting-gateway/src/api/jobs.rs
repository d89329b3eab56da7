//! The route that reports on a request in the background.

use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::param::Path;
use poem_openapi::payload::Json;
use voting_gateway_base::problem::Problem;

use super::models::Job;
use crate::accounts::Role;
use crate::state::GatewayState;

pub(crate) struct JobsApi(pub(super) GatewayState);

#[OpenApi]
impl JobsApi {
    /// Get a job
    ///
    /// For the organiser whose request got 202 after `Prefer: respond-async`. Works on any gateway, until two minutes after the
    /// job has ended. After `unknown_job`, the request may or may not have taken effect: send it again.
    #[oai(path = "/jobs/:id", method = "get", operation_id = "getJob")]
    async fn get(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<Job>, Problem> {
        let caller = self.0.access.require_any(headers, &[Role::Admin, Role::Organiser]).await?;
        Ok(Json(self.0.jobs.find(&id, &caller.account.id).await?))
    }
}
