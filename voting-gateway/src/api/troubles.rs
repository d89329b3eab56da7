//! The route that lists the server's own troubles.

use std::collections::BTreeMap;

use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::payload::Json;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::troubles::Trouble;

use super::models::{ServerTroubles, word};
use crate::accounts::Role;
use crate::backup::schedule;
use crate::scheduler::losses;
use crate::state::GatewayState;

pub(crate) struct TroublesApi(pub(super) GatewayState);

#[OpenApi]
impl TroublesApi {
    /// List the server's troubles
    ///
    /// For administrators. They are also mailed about a trouble that lasts for a minute.
    #[oai(path = "/network/troubles", method = "get", operation_id = "listTroubles")]
    async fn list(&self, headers: &HeaderMap) -> Result<Json<ServerTroubles>, Problem> {
        self.0.access.require_even_if_outdated(headers, &[Role::Admin]).await?;
        // If the store is away, the last findings stand, and the other troubles matter all the more.
        let _ = losses::survey(&self.0).await;
        let current = current(&self.0).await.into_iter();
        Ok(Json(ServerTroubles::new(current.map(|(trouble, detail)| (word(trouble), detail)))))
    }
}

/// Returns this gateway's troubles, and those that the gateway on duty has found.
pub(super) async fn current(state: &GatewayState) -> BTreeMap<Trouble, String> {
    state.webhooks.check_trouble().await;
    let mut troubles = schedule::shared_troubles(state).await;
    troubles.extend(state.troubles.current());
    troubles
}
