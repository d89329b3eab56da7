//! The route that reports on the continuous copy.

use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::payload::Json;
use voting_gateway_base::problem::Problem;

use super::models::{CopyState, CopyStatus};
use crate::accounts::Role;
use crate::backup::copy::CopyReport;
use crate::state::GatewayState;

pub(crate) struct CopyApi(pub(super) GatewayState);

#[OpenApi]
impl CopyApi {
    /// Get the state of the continuous copy
    ///
    /// For administrators. Only `voting serve` keeps such a copy, once its setting `backup.to` or an administrator names a place.
    #[oai(path = "/network/copy", method = "get", operation_id = "getCopyStatus")]
    async fn status(&self, headers: &HeaderMap) -> Result<Json<CopyStatus>, Problem> {
        self.0.access.require(headers, Role::Admin).await?;
        let Some(CopyReport { place, waits, complete_at, is_current, error, .. }) = self.0.ledgers.copy_report() else {
            return Ok(Json(CopyStatus { state: CopyState::Off, place: None, waits: false, complete_at: None, error: None }));
        };
        let state = match (&error, is_current) {
            (Some(_), _) => CopyState::Failing,
            (None, true) => CopyState::Current,
            (None, false) => CopyState::Behind,
        };
        Ok(Json(CopyStatus { state, place: Some(place), waits, complete_at: complete_at.map(|at| at.to_string()), error }))
    }
}
