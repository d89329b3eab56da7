//! Routes through which a browser approves a device that has none, such as the command line.

use poem::http::HeaderMap;
use poem::http::header::AUTHORIZATION;
use poem_openapi::OpenApi;
use poem_openapi::param::Path;
use poem_openapi::payload::Json;
use voting_gateway_accounts::auth::approvals::{Progress, REQUEST_TTL};
use voting_gateway_accounts::auth::caller::Owner;
use voting_gateway_base::problem::Problem;

use super::models::{DeviceCodes, DeviceDecision, DevicePoll, DeviceProgress, DeviceRequest};
use super::sender::Sender;
use super::session::{Delivery, EmptyResponse, session_model};
use crate::state::GatewayState;

/// Seconds between a device's polls.
const POLL_INTERVAL: u32 = 1;

pub(crate) struct ApprovalsApi(pub(super) GatewayState);

#[OpenApi]
impl ApprovalsApi {
    /// Ask a browser for approval
    ///
    /// Without a session, the device asks to sign in. With one, it asks for a confirmation, and must poll with that session.
    #[oai(path = "/auth/device", method = "post", operation_id = "requestApproval")]
    async fn request(&self, headers: &HeaderMap, device: Sender) -> Result<Json<DeviceCodes>, Problem> {
        let expires_at = self.0.clock.now().saturating_add(REQUEST_TTL).to_string();
        let (user_code, device_code) =
            self.0.auth.request_approval(device.clone(), self.owner_if_any(headers).await?.as_ref()).await?;
        let url = format!("{}/app/device", self.0.public_url.as_deref().unwrap_or_default());
        Ok(Json(DeviceCodes { device_code, user_code, url, expires_at, interval: POLL_INTERVAL }))
    }

    /// Poll for the approval
    ///
    /// Reports a decision only once.
    #[oai(path = "/auth/device/poll", method = "post", operation_id = "pollApproval")]
    async fn poll(&self, headers: &HeaderMap, body: Json<DevicePoll>) -> Result<Json<DeviceProgress>, Problem> {
        let (approved, session) =
            match self.0.auth.poll_request(&body.device_code, self.owner_if_any(headers).await?.as_ref()).await? {
                Progress::Pending => {
                    voting_gateway_base::audit::note_caller(None); // nothing has happened
                    (false, None)
                }
                Progress::Confirmed => (true, None),
                Progress::SignedIn(account, tokens) => (true, Some(session_model(&self.0, &account, tokens, Delivery::Body))),
            };
        Ok(Json(DeviceProgress { approved, session }))
    }

    /// See which device asks for approval
    #[oai(path = "/account/approvals/:code", method = "get", operation_id = "getApproval")]
    async fn get(&self, headers: &HeaderMap, device: Sender, code: Path<String>) -> Result<Json<DeviceRequest>, Problem> {
        let (request, _) = self.0.auth.undecided_request(&self.0.access.owner(headers).await?, &code).await?;
        Ok(Json(DeviceRequest {
            same_address: request.device.address == device.address,
            device: request.device.name,
            address: request.device.address,
            confirmation: request.confirms.is_some(),
            created_at: request.created_at.to_string(),
        }))
    }

    /// Approve or deny a device
    ///
    /// Approving needs a confirmation.
    #[oai(path = "/account/approvals/:code", method = "post", operation_id = "decideApproval")]
    async fn decide(&self, headers: &HeaderMap, code: Path<String>, body: Json<DeviceDecision>) -> Result<EmptyResponse, Problem> {
        let owner = if body.approve { self.0.access.confirmed_owner(headers).await? } else { self.0.access.owner(headers).await? };
        self.0.auth.decide_request(&owner, &code, body.approve).await?;
        Ok(EmptyResponse::NoContent)
    }
}

impl ApprovalsApi {
    async fn owner_if_any(&self, headers: &HeaderMap) -> Result<Option<Owner>, Problem> {
        if headers.contains_key(AUTHORIZATION) { self.0.access.owner(headers).await.map(Some) } else { Ok(None) }
    }
}
