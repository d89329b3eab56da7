//! Routes that call for nominations, take them, decide on them, and close them.
//!
//! The API's description has only one `impl` for each path, so all methods of a path must be in the same.

use poem::http::HeaderMap;
use poem_openapi::param::{Path, Query};
use poem_openapi::payload::Json;
use poem_openapi::{ApiResponse, OpenApi};
use voting_api::codes::Code;
use voting_api::full::Fields;
use voting_gateway_base::audit::note_links;
use voting_gateway_base::problem::Problem;

use super::mail::address_of;
use super::models::{
    CloseNominations, NewNomination, Nomination, NominationCall, NominationDecision, NominationLetters, NominationList,
    NominationRecord, NomineeLink, OpenCalls,
};
use super::nominating::log_only_if;
use super::session::EmptyResponse;
use crate::state::GatewayState;

pub(crate) struct NominationsApi(pub(super) GatewayState);

/// A nomination was made.
#[derive(ApiResponse)]
enum ProposeResponse {
    /// Made.
    #[oai(status = 201)]
    Created(Json<Nomination>),
}

#[OpenApi]
impl NominationsApi {
    /// List the calls for nominations that are open to the caller
    ///
    /// For everyone who is signed in. Lists the drafts and meetings that have the caller on their roll, until the last deadline.
    #[oai(path = "/nominations", method = "get", operation_id = "listOpenCalls")]
    async fn open_calls(&self, headers: &HeaderMap) -> Result<Json<OpenCalls>, Problem> {
        let caller = self.0.access.signed_in(headers).await?;
        let mut open = Fields::<OpenCalls> { calls: Vec::new() }.build();
        for (election, call) in self.0.nominations.open_calls().await? {
            if self.0.access.is_on_roll(&caller.account, &election).await? {
                open.calls.push(call);
            }
        }
        Ok(Json(open))
    }

    /// Get an election's nominations
    ///
    /// For those who run the election or meeting, the members on its roll, and nominees. It works for a draft too, and so do
    /// members' access codes once there is a call. A nominee who is no member sends all that follows the `#` of their link as the
    /// bearer token. Only those who run it see who supports what.
    #[oai(path = "/elections/:id/nominations", method = "get", operation_id = "getNominations")]
    async fn get(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<NominationList>, Problem> {
        self.show(headers, &id).await
    }

    /// Call for nominations, or change the call
    ///
    /// For those who run the draft or the meeting, until nominations are closed. The roll must have its members. The questions that
    /// it names cannot be put to the vote until then. A post stays in the call once somebody is nominated for it, and so do motions.
    #[oai(path = "/elections/:id/nominations", method = "put", operation_id = "callForNominations")]
    async fn set_call(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        body: Json<NominationCall>,
    ) -> Result<Json<NominationList>, Problem> {
        let (_, election) = self.0.access.require_roll_manager(headers, &id).await?;
        Box::pin(self.0.nominations.call(&election, &body.0)).await?;
        self.show(headers, &id).await
    }

    /// Call off nominations
    ///
    /// For those who run the election, until nominations are closed. Deletes the call and every nomination. What has been admitted
    /// stays on the ballot.
    #[oai(path = "/elections/:id/nominations", method = "delete", operation_id = "callOffNominations")]
    async fn call_off(&self, headers: &HeaderMap, id: Path<String>) -> Result<EmptyResponse, Problem> {
        let (_, election) = self.0.access.require_confirmed_roll_manager(headers, &id).await?;
        if self.0.erasures.status(&election).await?.hold.is_some() {
            return Err(Problem::new(Code::OnHold, "this election's data is on hold, so its nominations cannot be deleted"));
        }
        Box::pin(self.0.nominations.call_off(election.id())).await?;
        Ok(EmptyResponse::NoContent)
    }

    /// Propose a candidate or a motion
    ///
    /// For members until the deadline, and for those who run the election until nominations are closed. A nominee who has yet to
    /// accept is asked by mail. A member can make 20 nominations, and 60 changes or searches a minute. It is safe to repeat: the
    /// same proposal from the same proposer returns the first one.
    #[oai(path = "/elections/:id/nominations", method = "post", operation_id = "proposeNomination")]
    async fn propose(&self, headers: &HeaderMap, id: Path<String>, body: Json<NewNomination>) -> Result<ProposeResponse, Problem> {
        let (election, visitor) = self.0.access.acting_visitor(headers, &id).await?;
        log_only_if(visitor.records(&body.0));
        Ok(ProposeResponse::Created(Json(Box::pin(self.0.nominations.propose(&election, &visitor, &body.0)).await?)))
    }

    /// Mail the call for nominations
    ///
    /// For those who run the election. Each member gets it in their language, with the link that they will vote with. A repetition
    /// reaches only those who have missed it, unless the call has changed.
    #[oai(path = "/elections/:id/nominations/mail", method = "post", operation_id = "mailNominationCall")]
    async fn mail(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<NominationList>, Problem> {
        let (caller, election) = self.0.access.require_roll_manager(headers, &id).await?;
        self.0.nominations.mail_call(election.id(), caller.account.name.clone(), address_of(&caller)).await?;
        self.show(headers, &id).await
    }

    /// List the call for nominations as letters
    ///
    /// For those who run the election. Paged. There is one for each member whom mail does not reach, or for everybody if the server
    /// sends no mail. Keep them secret: anyone with a member's link can nominate and vote in their place. Each call is in the
    /// audit log.
    #[oai(path = "/elections/:id/nominations/letters", method = "get", operation_id = "listNominationLetters")]
    async fn letters(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        after: Query<Option<String>>,
    ) -> Result<Json<NominationLetters>, Problem> {
        let (_, election) = self.0.access.require_confirmed_roll_manager(headers, &id).await?;
        let home = self.0.organisation.profile().await?.country;
        let page = self.0.nominations.letters(&election, after.0.as_deref(), &home).await?;
        note_links(&format!("links shown: {}", page.letters.len()));
        Ok(Json(page))
    }

    /// Close nominations
    ///
    /// For those who run the election, once the deadlines have passed and every nomination that is `ready` is decided. It applies
    /// the rule for too few candidates, and puts the record's hash into the charter. It cannot be undone. After a failure, repeat it.
    #[oai(path = "/elections/:id/nominations/close", method = "post", operation_id = "closeNominations")]
    async fn close(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        body: Json<CloseNominations>,
    ) -> Result<Json<NominationList>, Problem> {
        let (_, election) = self.0.access.require_confirmed_roll_manager(headers, &id).await?;
        Box::pin(self.0.nominations.close(election.id(), body.0.early == Some(true))).await?;
        self.show(headers, &id).await
    }

    /// Get the record of nominations
    ///
    /// For those who run the election, once nominations are closed. Its hash is the `nominations_hash` of the election, or of the
    /// meeting's votes. It names supporters and refused nominees, and is erased with the election.
    #[oai(path = "/elections/:id/nominations/record", method = "get", operation_id = "getNominationRecord")]
    async fn record(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<NominationRecord>, Problem> {
        let (_, election) = self.0.access.require_roll_manager(headers, &id).await?;
        Ok(Json(self.0.nominations.record(election.id()).await?))
    }

    /// Admit or refuse a nomination
    ///
    /// For those who run the election, until nominations are closed. Admitting puts a candidate on the ballot, with statement and
    /// photo, and makes a motion a question or a vote. The nominee and the proposer get a mail.
    #[oai(path = "/elections/:id/nominations/:number/decision", method = "post", operation_id = "decideNomination")]
    async fn decide(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        number: Path<u32>,
        body: Json<NominationDecision>,
    ) -> Result<Json<Nomination>, Problem> {
        self.0.access.require_roll_manager(headers, &id).await?;
        let (election, visitor) = self.0.access.visitor(headers, &id).await?;
        Ok(Json(Box::pin(self.0.nominations.decide(election.id(), &visitor, number.0, &body.0)).await?))
    }

    /// Hand out a nominee's link
    ///
    /// For those who run the election, if the nominee is no member. Whoever has the link can answer in their place.
    #[oai(path = "/elections/:id/nominations/:number/link", method = "post", operation_id = "handOutNomineeLink")]
    async fn link(&self, headers: &HeaderMap, id: Path<String>, number: Path<u32>) -> Result<Json<NomineeLink>, Problem> {
        let (_, election) = self.0.access.require_confirmed_roll_manager(headers, &id).await?;
        Ok(Json(self.0.nominations.nominee_link(election.id(), number.0).await?))
    }
}

impl NominationsApi {
    async fn show(&self, headers: &HeaderMap, id: &str) -> Result<Json<NominationList>, Problem> {
        let (election, visitor) = self.0.access.visitor(headers, id).await?;
        Ok(Json(self.0.nominations.show(election.id(), &visitor).await?))
    }
}
