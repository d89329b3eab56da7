//! Routes with which an application sends its signed-in member to vote, and gets them back.

use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::param::Path;
use poem_openapi::payload::Json;
use voting_api::codes::Code;
use voting_api::full::Fields;
use voting_gateway_base::audit::{note_caller, note_voter};
use voting_gateway_base::problem::Problem;
use voting_gateway_rolls::roll::ShortCode;

use super::models::{NewShortLink, ReturnAddress, ShortLink, ShortLinkCode};
use crate::sites::Sites;
use crate::state::GatewayState;

pub(crate) struct ShortLinksApi(pub(super) GatewayState);

#[OpenApi]
impl ShortLinksApi {
    /// Make a short link for one voter
    ///
    /// For those who run the election or meeting, usually with a program token. Redirect the signed-in member's browser to the
    /// link. It can be opened for ten minutes, and then keeps them signed in for twelve hours. Their lasting link stays valid, and
    /// replacing that one revokes this one. It works from the announcement on, and in a draft that calls for nominations. It is
    /// refused with `own_key` if the voter's key was made offline. The audit log and the voter's card record it, at most once an
    /// hour for each voter and caller.
    #[oai(path = "/elections/:id/voters/:label/short-link", method = "post", operation_id = "createShortLink")]
    async fn create(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        /// The voter's number or address on the roll.
        label: Path<String>,
        body: Json<NewShortLink>,
    ) -> Result<Json<ShortLink>, Problem> {
        let (caller, election) = self.0.access.require_confirmed_roll_manager(headers, &id).await?;
        // Members cause these requests. So a repetition gets no line in the log, and refusals are added up.
        note_caller(None);
        let return_to = body.return_to.as_deref().map(|address| self.admit(address)).transpose()?;
        if let Err(problem) = self.0.access.linked_election(&id).await {
            let detail = "no link works in a draft: announce it first, or call for nominations";
            return Err(if problem.is(Code::UnknownElection) { Problem::new(Code::WrongPhase, detail) } else { problem });
        }
        let (link, audit_id) = self.0.helpdesk.short_link(&election, &label, &caller.account, return_to).await?;
        if let Some(audit_id) = audit_id {
            note_caller(caller.audit_id());
            note_voter(&audit_id);
        }
        Ok(Json(link))
    }

    /// Get the return address of a short link
    ///
    /// For the voter's pages, which offer it as the way back. It works after the link has expired, for as long as the server's
    /// `return_urls` allow the address.
    #[oai(path = "/auth/link/return", method = "post", operation_id = "getReturnAddress")]
    async fn return_address(&self, body: Json<ShortLinkCode>) -> Result<Json<ReturnAddress>, Problem> {
        let mut found = Fields::<ReturnAddress> { return_to: None }.build();
        if let Some(code) = ShortCode::parse(&body.code) {
            found.return_to = self.0.rolls.return_address(code).await?.and_then(|address| self.admit(&address).ok());
        }
        Ok(Json(found))
    }
}

impl ShortLinksApi {
    fn admit(&self, address: &str) -> Result<String, Problem> {
        self.0.sites.get().unwrap_or(&Sites::default()).return_urls.admit(address)
    }
}
