//! The routes that report on the machine's date, and confirm it.

use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::payload::Json;
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;

use super::models::{DateConfirmation, DateStatus};
use crate::accounts::Role;
use crate::state::GatewayState;

pub(crate) struct ClockApi(pub(super) GatewayState);

#[OpenApi]
impl ClockApi {
    /// See whether the server trusts its date
    ///
    /// After its machine's clock has jumped, `voting serve` opens, closes and erases nothing by the new date until it trusts it.
    #[oai(path = "/network/clock", method = "get", operation_id = "getDateStatus")]
    async fn status(&self) -> Result<Json<DateStatus>, Problem> {
        Ok(Json(self.0.ledgers.date_status()))
    }

    /// Confirm the server's date
    ///
    /// For administrators. Whatever is due by that date then happens, and cannot be undone. Repeating the request is harmless.
    #[oai(path = "/network/clock", method = "put", operation_id = "confirmDate")]
    async fn confirm(&self, headers: &HeaderMap, body: Json<DateConfirmation>) -> Result<Json<DateStatus>, Problem> {
        self.0.access.require(headers, Role::Admin).await?;
        let time = body.0.time.parse::<Timestamp>().map_err(|error| Problem::invalid_field("time", error))?;
        self.0.ledgers.confirm_date(time)?;
        Ok(Json(self.0.ledgers.date_status()))
    }
}
