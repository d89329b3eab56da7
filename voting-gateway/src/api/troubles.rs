//! The route that lists the server's own troubles.

use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::payload::Json;

use super::models::{ServerTroubles, word};
use crate::accounts::Role;
use crate::problem::Problem;
use crate::state::GatewayState;

pub(crate) struct TroublesApi(pub(super) GatewayState);

#[OpenApi]
impl TroublesApi {
    /// List the server's troubles
    ///
    /// For administrators. They are also mailed about a trouble that lasts for a minute.
    #[oai(path = "/network/troubles", method = "get", operation_id = "listTroubles")]
    async fn list(&self, headers: &HeaderMap) -> Result<Json<ServerTroubles>, Problem> {
        self.0.access.require(headers, Role::Admin).await?;
        self.0.webhooks.check_trouble().await;
        let current = self.0.troubles.current().into_iter();
        Ok(Json(ServerTroubles::new(current.map(|(trouble, detail)| (word(trouble), detail)))))
    }
}
