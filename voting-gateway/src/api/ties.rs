//! Routes for a tie that the rules leave to a person.

use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::param::{Path, Query};
use poem_openapi::payload::Json;
use voting_api::codes::Code;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::rulebook::tie_in_words;

use super::elections::{ElectionsApi, refuse_meeting};
use super::models::full::{Election, Fields};
use super::models::{NewTieDecision, TieStatus};
use crate::access::viewer::Viewer;
use crate::state::GatewayState;

pub(crate) struct TiesApi(pub(super) GatewayState);

#[OpenApi]
impl TiesApi {
    /// Get the tie for which the count waits
    ///
    /// For those who run the election, or the meeting of a vote. There is one only if the question's rules leave ties to a person.
    /// It says what each choice leads to. The figures of the tied are for those who may see the result before it is published.
    #[oai(path = "/elections/:id/tie", method = "get", operation_id = "getTie")]
    async fn get(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        /// The language of the texts, such as `de`. English stands in for one that the server lacks, and is the default.
        language: Query<Option<String>>,
        /// Asks what one decision would lead to: the indexes that it picks, in order, such as `2,0`. `choices` then has only that one.
        picked: Query<Option<String>>,
    ) -> Result<Json<TieStatus>, Problem> {
        let (caller, election) = self.0.access.require_manager(headers, &id).await?;
        refuse_meeting(&election)?;
        let picked = picked.as_deref().map(parse_indexes).transpose()?;
        let mut shown = Fields::<TieStatus> { tie: None }.build();
        let Some((contest, outlook)) = self.0.elections.tie_outlook(&election).await? else { return Ok(Json(shown)) };
        let asked = match picked {
            Some(picked) => Some(vec![self.0.elections.choice_in_tie(&election, &outlook, picked).await?]),
            None => None,
        };
        let choices = asked.as_ref().unwrap_or(&outlook.choices);
        let sees_figures = self.0.access.shows(Some(caller), &election, Viewer::sees_figures_of_tie).await?;
        let units = self.0.rolls.units(&election).await;
        // Without its decimals, a weight of 12.5 would read as 125.
        let scale = (sees_figures && units.is_known()).then(|| units.scale());
        shown.tie = tie_in_words(&election, contest, &outlook, choices, scale, language.as_deref());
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

fn parse_indexes(text: &str) -> Result<Vec<u16>, Problem> {
    let indexes: Result<Vec<u16>, _> = text.split(',').map(str::parse).collect();
    indexes.map_err(|_| Problem::new(Code::InvalidRequest, "`picked` must be indexes with commas between them, such as 2,0"))
}
