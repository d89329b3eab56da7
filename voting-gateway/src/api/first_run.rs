//! Routes that set a new server up: its first administrator, and the place of its continuous copy.

use std::sync::Arc;

use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::payload::Json;
use voting_api::codes::Code;
use voting_api::full::{CopySetupState, Fields, NewCopySetup};
use voting_gateway_base::audit;
use voting_gateway_base::problem::Problem;

use super::models::{CopySetupSource, FirstAdministrator, NewFirstAdministrator};
use crate::accounts::Role;
use crate::state::GatewayState;

pub(crate) struct FirstRunApi(pub(super) GatewayState);

#[OpenApi]
impl FirstRunApi {
    /// Become the first administrator
    ///
    /// For the holder of the link that `voting serve --init` prints. It works once, for a week, and only while the server has no
    /// account.
    #[oai(path = "/auth/welcome", method = "post", operation_id = "addFirstAdministrator")]
    async fn welcome(&self, body: Json<NewFirstAdministrator>) -> Result<Json<FirstAdministrator>, Problem> {
        let welcome = self.0.welcome.get().ok_or(Code::InvalidWelcomeLink)?;
        let (id, password_token) =
            welcome.redeem(&self.0.people, &body.token, (&body.email, body.name.trim()), self.0.clock.now()).await?;
        audit::note_about(&id);
        Ok(Json(FirstAdministrator { password_token }))
    }

    /// Get the set-up of the continuous copy
    ///
    /// For administrators. Returns the stored place without its secret key.
    #[oai(path = "/network/copy/setup", method = "get", operation_id = "getCopySetup")]
    async fn copy(&self, headers: &HeaderMap) -> Result<Json<CopySetupState>, Problem> {
        self.0.access.require(headers, Role::Admin).await?;
        if let Some(control) = self.0.copy_control.get() {
            return control.state().await.map(Json);
        }
        let is_configured = self.0.ledgers.copy_report().is_some();
        let source = if is_configured { CopySetupSource::Configuration } else { CopySetupSource::Unavailable };
        let state = Fields::<CopySetupState> { source, place: None, is_on_same_disk: false, recovery_key: None, wait: None };
        Ok(Json(state.build()))
    }

    /// Set up the continuous copy
    ///
    /// For administrators of `voting serve`, unless its configuration has `backup.to`. The place is stored only if it can be
    /// written, read, listed and deleted from. Copying begins at once. Only the first response has the recovery key.
    #[oai(path = "/network/copy/setup", method = "put", operation_id = "setCopySetup")]
    async fn set_copy(&self, headers: &HeaderMap, body: Json<NewCopySetup>) -> Result<Json<CopySetupState>, Problem> {
        self.change_copy(headers, Some(body.0)).await
    }

    /// End the continuous copy
    ///
    /// For administrators. Deletes the stored place and its secret key. What has been copied stays where it is.
    #[oai(path = "/network/copy/setup", method = "delete", operation_id = "removeCopySetup")]
    async fn remove_copy(&self, headers: &HeaderMap) -> Result<Json<CopySetupState>, Problem> {
        self.change_copy(headers, None).await
    }
}

impl FirstRunApi {
    /// Whoever chooses the place and has the recovery key has the whole server, so the caller must have confirmed who they are.
    async fn change_copy(&self, headers: &HeaderMap, setup: Option<NewCopySetup>) -> Result<Json<CopySetupState>, Problem> {
        self.0.access.require_confirmed_admin(headers).await?;
        let control = Arc::clone(self.0.copy_control.get().ok_or(Code::CopySetupFixed)?);
        let state = control.change(setup).await?;
        if let Some(place) = &state.place {
            audit::note_about(&place.endpoint.as_ref().map_or_else(|| place.to.clone(), |url| format!("{} at {url}", place.to)));
        }
        Ok(Json(state))
    }
}
