//! Routes for a tie that the rules leave to a person.

use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::param::{Path, Query};
use poem_openapi::payload::Json;

use super::elections::{ElectionsApi, refuse_meeting};
use super::models::full::Election;
use super::models::{NewTieDecision, TieStatus};
use crate::problem::Problem;
use crate::rulebook::tie_in_words;
use crate::state::GatewayState;

pub(crate) struct TiesApi(pub(super) GatewayState);

#[OpenApi]
impl TiesApi {
    /// Get the tie for which the count waits
    ///
    /// For those who run the election, or the meeting of a vote. There is one only if the question's rules leave ties to a person.
    #[oai(path = "/elections/:id/tie", method = "get", operation_id = "getTie")]
    async fn get(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        /// The language of `stake`, such as `de`. English stands in for one that the server lacks, and is the default.
        language: Query<Option<String>>,
    ) -> Result<Json<TieStatus>, Problem> {
        let (_, election) = self.0.access.require_manager(headers, &id).await?;
        refuse_meeting(&election)?;
        let mut shown = TieStatus::default();
        let found = self.0.elections.findings_at_tie(&election).await?;
        shown.tie = found.and_then(|(contest, findings)| tie_in_words(&election, contest, &findings, language.as_deref()));
        Ok(Json(shown))
    }

    /// Decide a tie
    ///
    /// For those who run the election, or the meeting of a vote. The decision goes on the ledger, and cannot be changed. The count
    /// then goes on as closing would have let it, and may stop at another tie. Repeat the call to resume after an interruption.
    #[oai(path = "/elections/:id/tie", method = "post", operation_id = "decideTie")]
    async fn decide(&self, headers: &HeaderMap, id: Path<String>, body: Json<NewTieDecision>) -> Result<Json<Election>, Problem> {
        let (caller, election) = self.0.access.require_confirmed_manager(headers, &id).await?;
        refuse_meeting(&election)?;
        self.0.elections.decide_tie(&election, body.0).await?;
        ElectionsApi(self.0.clone()).show(election.id(), Some(&caller)).await
    }
}
