//! Routes that strike voters from a roll, with two-person approval, and that declare the roll final.

use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::param::Path;
use poem_openapi::payload::Json;
use voting_gateway_base::problem::Problem;

use super::elections::ElectionsApi;
use super::models::full::{Election, Fields};
use super::models::{NewStrike, StrikeRequest, StrikeRequests};
use crate::state::GatewayState;

pub(crate) struct StrikingApi(pub(super) GatewayState);

#[OpenApi]
impl StrikingApi {
    /// Request to strike voters from the roll
    ///
    /// For those who run an election that announced `striking`, from the opening until the roll is declared final. A second person
    /// who runs it must approve. The voters' ballots are then taken out of the count without being decrypted, and each voter is
    /// mailed. Their number, their pseudonyms, the time and the reason become public. Voters who are struck already are left out.
    /// Repeating a request that is still unanswered returns that one.
    #[oai(path = "/elections/:id/strikes", method = "post", operation_id = "askToStrike")]
    async fn ask(&self, headers: &HeaderMap, id: Path<String>, body: Json<NewStrike>) -> Result<Json<StrikeRequest>, Problem> {
        let (caller, election) = self.0.access.require_roll_manager(headers, &id).await?;
        self.0.strikes.request(&election, &caller.account, &body.0).await.map(Json)
    }

    /// List requests to strike voters
    ///
    /// For those who run the election. Includes answered requests.
    #[oai(path = "/elections/:id/strikes", method = "get", operation_id = "listStrikeRequests")]
    async fn list(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<StrikeRequests>, Problem> {
        let (caller, election) = self.0.access.require_roll_manager(headers, &id).await?;
        let requests = self.0.strikes.requests(&election, &caller.account).await?;
        Ok(Json(Fields::<StrikeRequests> { requests }.build()))
    }

    /// Approve a request to strike voters
    ///
    /// For those who run the election, except the request's author. It cannot be undone: look at the request's `risks` first.
    /// Repeat the call to resume after an interruption.
    #[oai(path = "/elections/:id/strikes/:number/agree", method = "post", operation_id = "agreeToStrike")]
    async fn agree(&self, headers: &HeaderMap, id: Path<String>, number: Path<u32>) -> Result<Json<StrikeRequest>, Problem> {
        self.answer(headers, &id, number.0, true).await
    }

    /// Decline a request to strike voters
    ///
    /// For those who run the election. The author can use this to retract the request.
    #[oai(path = "/elections/:id/strikes/:number/decline", method = "post", operation_id = "declineToStrike")]
    async fn decline(&self, headers: &HeaderMap, id: Path<String>, number: Path<u32>) -> Result<Json<StrikeRequest>, Problem> {
        self.answer(headers, &id, number.0, false).await
    }

    /// Declare the roll final
    ///
    /// For those who run a closed election that announced `striking`, once every request to strike voters is answered. Nobody can be
    /// struck afterwards. The count then goes on as closing would have let it, and a result that reveals how people voted is held.
    /// Repeat the call to resume after an interruption.
    #[oai(path = "/elections/:id/final-roll", method = "post", operation_id = "declareRollFinal")]
    async fn final_roll(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<Election>, Problem> {
        let (caller, election) = self.0.access.require_confirmed_roll_manager(headers, &id).await?;
        self.0.strikes.declare_roll_final(&election).await?;
        ElectionsApi(self.0.clone()).show(election.id(), Some(&caller)).await
    }
}

impl StrikingApi {
    async fn answer(&self, headers: &HeaderMap, id: &str, number: u32, agrees: bool) -> Result<Json<StrikeRequest>, Problem> {
        let (caller, election) = self.0.access.require_confirmed_roll_manager(headers, id).await?;
        self.0.strikes.answer(election.id(), &caller.account, number, agrees).await.map(Json)
    }
}
