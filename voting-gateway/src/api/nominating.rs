//! Routes by which members support nominations, and nominees answer. The office uses them for what came on paper.

use poem::http::HeaderMap;
use poem::http::header::CACHE_CONTROL;
use poem_openapi::param::{Path, Query};
use poem_openapi::payload::{Binary, Json, Response};
use poem_openapi::{ApiResponse, OpenApi};
use voting_gateway_base::audit::note_caller;
use voting_gateway_base::problem::Problem;

use super::models::{FoundMembers, Nomination, NominationSupport, NominationWords, NomineeConsent};
use crate::state::GatewayState;

pub(crate) struct NominatingApi(pub(super) GatewayState);

#[derive(ApiResponse)]
enum PhotoResponse {
    /// The photo.
    #[oai(status = 200, content_type = "image/jpeg")]
    Found(Binary<Vec<u8>>),
}

/// Keeps what an organiser does as a member out of the audit log, which no erasure reaches.
pub(super) fn log_only_if(is_official: bool) {
    if !is_official {
        note_caller(None);
    }
}

#[OpenApi]
impl NominatingApi {
    /// Find a member to propose
    ///
    /// For members who may propose, and those who run the election. It searches names only, and shows no address.
    #[oai(path = "/elections/:id/nominations/members", method = "get", operation_id = "findNominees")]
    async fn members(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        /// At least two letters of a name.
        search: Query<Option<String>>,
    ) -> Result<Json<FoundMembers>, Problem> {
        let (election, visitor) = self.0.access.visitor(headers, &id).await?;
        let typed = search.0.unwrap_or_default();
        Ok(Json(self.0.nominations.find_members(election.id(), &visitor, &typed).await?))
    }

    /// Change a nomination's words
    ///
    /// For its nominee, the proposer of a motion, and those who run the election. Any change to a motion voids its support, and
    /// its supporters get a mail. After the deadline for support, such a change is refused, unless all of it came on paper.
    #[oai(path = "/elections/:id/nominations/:number", method = "put", operation_id = "rewordNomination")]
    async fn reword(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        number: Path<u32>,
        body: Json<NominationWords>,
    ) -> Result<Json<Nomination>, Problem> {
        let (election, visitor) = self.0.access.acting_visitor(headers, &id).await?;
        Ok(Json(Box::pin(self.0.nominations.reword(election.id(), &visitor, number.0, &body.0)).await?))
    }

    /// Accept or decline a nomination
    ///
    /// For its nominee. Those who run the election record an answer that came on paper.
    #[oai(path = "/elections/:id/nominations/:number/consent", method = "put", operation_id = "answerNomination")]
    async fn answer(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        number: Path<u32>,
        body: Json<NomineeConsent>,
    ) -> Result<Json<Nomination>, Problem> {
        let (election, visitor) = self.0.access.acting_visitor(headers, &id).await?;
        log_only_if(body.0.on_paper == Some(true));
        Ok(Json(Box::pin(self.0.nominations.answer(election.id(), &visitor, number.0, &body.0)).await?))
    }

    /// Support a nomination, or stop supporting it
    ///
    /// For members, until it is admitted. Those who run the election record support that came on paper. It is safe to repeat.
    #[oai(path = "/elections/:id/nominations/:number/support", method = "put", operation_id = "supportNomination")]
    async fn support(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        number: Path<u32>,
        body: Json<NominationSupport>,
    ) -> Result<Json<Nomination>, Problem> {
        let (election, visitor) = self.0.access.acting_visitor(headers, &id).await?;
        log_only_if(body.0.label.is_some());
        Ok(Json(Box::pin(self.0.nominations.support(&election, &visitor, number.0, &body.0)).await?))
    }

    /// Withdraw a nomination
    ///
    /// For its proposer until the nominee has answered, and for those who run the election. It cannot be undone, but the same
    /// can be proposed again.
    #[oai(path = "/elections/:id/nominations/:number/withdraw", method = "post", operation_id = "withdrawNomination")]
    async fn withdraw(&self, headers: &HeaderMap, id: Path<String>, number: Path<u32>) -> Result<Json<Nomination>, Problem> {
        let (election, visitor) = self.0.access.acting_visitor(headers, &id).await?;
        Ok(Json(Box::pin(self.0.nominations.withdraw(election.id(), &visitor, number.0)).await?))
    }

    /// Get a nominee's photo
    ///
    /// For whoever sees the nomination.
    #[oai(path = "/elections/:id/nominations/:number/photo", method = "get", operation_id = "getNomineePhoto")]
    async fn photo(&self, headers: &HeaderMap, id: Path<String>, number: Path<u32>) -> Result<Response<PhotoResponse>, Problem> {
        let (election, visitor) = self.0.access.visitor(headers, &id).await?;
        let jpeg = self.0.nominations.photo(election.id(), &visitor, number.0).await?;
        Ok(Response::new(PhotoResponse::Found(Binary(jpeg))).header(CACHE_CONTROL, "no-store"))
    }

    /// Set a nominee's photo
    ///
    /// For the nominee, five times a minute, and for those who run the election. The body is a JPEG, PNG or WebP picture of up to
    /// 20 MB, whatever its content type. It is stored as a small JPEG without metadata.
    #[oai(path = "/elections/:id/nominations/:number/photo", method = "put", operation_id = "setNomineePhoto")]
    async fn set_photo(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        number: Path<u32>,
        body: Binary<Vec<u8>>,
    ) -> Result<Json<Nomination>, Problem> {
        let (election, visitor) = self.0.access.acting_visitor(headers, &id).await?;
        Ok(Json(Box::pin(self.0.nominations.set_photo(election.id(), &visitor, number.0, Some(body.0))).await?))
    }

    /// Remove a nominee's photo
    ///
    /// For the nominee, and for those who run the election.
    #[oai(path = "/elections/:id/nominations/:number/photo", method = "delete", operation_id = "removeNomineePhoto")]
    async fn remove_photo(&self, headers: &HeaderMap, id: Path<String>, number: Path<u32>) -> Result<Json<Nomination>, Problem> {
        let (election, visitor) = self.0.access.acting_visitor(headers, &id).await?;
        Ok(Json(Box::pin(self.0.nominations.set_photo(election.id(), &visitor, number.0, None)).await?))
    }
}
