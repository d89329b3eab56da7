//! Routes for one's own second factors: passkeys, the authenticator app and recovery codes.

use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::param::Path;
use poem_openapi::payload::Json;
use voting_api::codes::Code;
use voting_gateway_accounts::accounts::{Factors, NamedPasskey, checked_name};
use voting_gateway_accounts::auth::one_time_codes::{AuthenticatorSecret, renew_recovery_codes};
use voting_gateway_accounts::auth::passkeys::Challenge;
use voting_gateway_base::limits::MAX_PASSKEYS;
use voting_gateway_base::problem::Problem;
use voting_gateway_mailings::mail::SecurityEvent;

use super::models::{AuthenticatorSetup, NewAuthenticator, NewPasskey, PasskeyName, PasskeyOptions, RecoveryCodes};
use super::sender::Sender;
use super::session::EmptyResponse;
use crate::accounts::Account;
use crate::state::GatewayState;

pub(crate) struct FactorsApi(pub(super) GatewayState);

#[OpenApi]
impl FactorsApi {
    /// Get a challenge for a new passkey
    ///
    /// Needs a confirmation.
    #[oai(path = "/account/passkey-options", method = "post", operation_id = "beginPasskey")]
    async fn begin_passkey(&self, headers: &HeaderMap) -> Result<Json<PasskeyOptions>, Problem> {
        let owner = self.0.access.confirmed_owner(headers).await?;
        check_room(&owner.account.factors)?;
        let Challenge { ticket, options } = self.0.auth.begin_passkey(&owner.account)?;
        Ok(Json(PasskeyOptions { ticket, options }))
    }

    /// Add a passkey
    ///
    /// Needs a confirmation. An account's first factor ends its other sessions and tokens, and comes with recovery codes.
    #[oai(path = "/account/passkeys", method = "post", operation_id = "addPasskey")]
    async fn add_passkey(
        &self,
        headers: &HeaderMap,
        device: Sender,
        body: Json<NewPasskey>,
    ) -> Result<Json<RecoveryCodes>, Problem> {
        let owner = self.0.access.confirmed_owner(headers).await?;
        let name = checked_name(&body.name)?;
        let key = self.0.auth.finish_passkey(&owner.account, &body.response.ticket, &body.response.credential).await?;
        let passkey = NamedPasskey { name, created_at: self.0.clock.now(), used_at: None, key };
        let add = |factors: &mut Factors| {
            factors.passkeys.retain(|other| other.key != passkey.key);
            check_room(factors)?;
            factors.passkeys.push(passkey.clone());
            Ok(())
        };
        Ok(Json(RecoveryCodes {
            recovery_codes: self.0.auth.change_factors(&owner, SecurityEvent::PasskeyAdded, &device, add).await?,
        }))
    }

    /// Rename a passkey
    #[oai(path = "/account/passkeys/:id", method = "put", operation_id = "renamePasskey")]
    async fn rename_passkey(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        body: Json<PasskeyName>,
    ) -> Result<EmptyResponse, Problem> {
        let owner = self.0.access.owner(headers).await?;
        let rename = |account: &mut Account| {
            let position = position_of(&account.factors, &id)?;
            account.factors.passkeys[position].name = checked_name(&body.name)?;
            Ok(EmptyResponse::NoContent)
        };
        self.0.people.update(&owner.account.email, rename).await
    }

    /// Remove a passkey
    ///
    /// Needs a confirmation.
    #[oai(path = "/account/passkeys/:id", method = "delete", operation_id = "removePasskey")]
    async fn remove_passkey(&self, headers: &HeaderMap, device: Sender, id: Path<String>) -> Result<EmptyResponse, Problem> {
        let owner = self.0.access.confirmed_owner(headers).await?;
        let remove = |factors: &mut Factors| {
            factors.passkeys.remove(position_of(factors, &id)?);
            Ok(())
        };
        self.0.auth.change_factors(&owner, SecurityEvent::PasskeyRemoved, &device, remove).await?;
        Ok(EmptyResponse::NoContent)
    }

    /// Get the secret for an authenticator app
    ///
    /// Needs a confirmation. The account changes only when the app's first code arrives.
    #[oai(path = "/account/authenticator-setup", method = "post", operation_id = "beginAuthenticator")]
    async fn begin_authenticator(&self, headers: &HeaderMap) -> Result<Json<AuthenticatorSetup>, Problem> {
        let AuthenticatorSecret { ticket, base32, uri } =
            self.0.auth.begin_authenticator(&self.0.access.confirmed_owner(headers).await?.account)?;
        Ok(Json(AuthenticatorSetup { ticket, secret: base32, uri }))
    }

    /// Add or replace the authenticator app
    ///
    /// Needs a confirmation. An account's first factor ends its other sessions and tokens, and comes with recovery codes.
    #[oai(path = "/account/authenticator", method = "put", operation_id = "setAuthenticator")]
    async fn set_authenticator(
        &self,
        headers: &HeaderMap,
        device: Sender,
        body: Json<NewAuthenticator>,
    ) -> Result<Json<RecoveryCodes>, Problem> {
        let owner = self.0.access.confirmed_owner(headers).await?;
        let authenticator = self.0.auth.finish_authenticator(&owner.account, &body.ticket, &body.code).await?;
        let set = |factors: &mut Factors| {
            factors.authenticator = Some(authenticator.clone());
            Ok(())
        };
        let recovery_codes = self.0.auth.change_factors(&owner, SecurityEvent::AuthenticatorAdded, &device, set).await?;
        Ok(Json(RecoveryCodes { recovery_codes }))
    }

    /// Remove the authenticator app
    ///
    /// Needs a confirmation.
    #[oai(path = "/account/authenticator", method = "delete", operation_id = "removeAuthenticator")]
    async fn remove_authenticator(&self, headers: &HeaderMap, device: Sender) -> Result<EmptyResponse, Problem> {
        let owner = self.0.access.confirmed_owner(headers).await?;
        let remove = |factors: &mut Factors| factors.authenticator.take().map(drop).ok_or_else(|| Code::NotInAccount.into());
        self.0.auth.change_factors(&owner, SecurityEvent::AuthenticatorRemoved, &device, remove).await?;
        Ok(EmptyResponse::NoContent)
    }

    /// Replace the recovery codes
    ///
    /// Needs a second factor and a confirmation.
    #[oai(path = "/account/recovery-codes", method = "post", operation_id = "renewRecoveryCodes")]
    async fn recovery_codes(&self, headers: &HeaderMap, device: Sender) -> Result<Json<RecoveryCodes>, Problem> {
        let owner = self.0.access.confirmed_owner(headers).await?;
        if owner.account.factors.is_empty() {
            return Err(Code::SecondFactorMissing.into());
        }
        let recovery_codes = self.0.people.update(&owner.account.email, renew_recovery_codes).await?;
        self.0.auth.send_alert(&owner.account.email, SecurityEvent::RecoveryCodesRenewed, &device).await?;
        Ok(Json(RecoveryCodes { recovery_codes }))
    }
}

fn position_of(factors: &Factors, id: &str) -> Result<usize, Code> {
    factors.passkeys.iter().position(|passkey| passkey.id() == id).ok_or(Code::NotInAccount)
}

fn check_room(factors: &Factors) -> Result<(), Problem> {
    if factors.passkeys.len() < MAX_PASSKEYS {
        return Ok(());
    }
    Err(Problem::new(Code::AccountFull, format!("an account has at most {MAX_PASSKEYS} passkeys: remove one")))
}
