//! Routes for signing in with a second factor or a passkey.

use poem::http::HeaderMap;
use poem::web::cookie::CookieJar;
use poem_openapi::OpenApi;
use poem_openapi::payload::Json;
use voting_api::codes::Code;
use voting_gateway_accounts::auth::grant::{Grant, SignInMethod};
use voting_gateway_accounts::auth::passkeys::Challenge;
use voting_gateway_base::problem::Problem;

use super::models::{
    Login, PasskeyOptions, PasskeyOptionsRequest, PasskeyResponse, SecondFactor, Session, SignInMethods, SignInStep,
};
use super::sender::Sender;
use super::session::{Delivery, provider_name, session_model, step_model};
use crate::state::GatewayState;

pub(crate) struct SignInApi(pub(super) GatewayState);

#[OpenApi]
impl SignInApi {
    /// List the ways of signing in
    #[oai(path = "/auth/methods", method = "get", operation_id = "getSignInMethods")]
    async fn methods(&self) -> Json<SignInMethods> {
        Json(SignInMethods {
            passkey_origin: self.0.auth.passkey_origin(),
            providers: self.0.auth.policy().providers.iter().map(provider_name).collect(),
            contact: self.0.auth.policy().contact.clone(),
        })
    }

    /// Begin to sign in with a password
    ///
    /// Like `POST /auth/login`, but an account with a second factor gets a ticket for the next step. Send a random secret of at
    /// least 16 characters as `X-Device`, the same with every sign-in: others' failed attempts then never slow this device down.
    #[oai(path = "/auth/sign-in", method = "post", operation_id = "signIn")]
    async fn sign_in(&self, device: Sender, cookies: &CookieJar, body: Json<Login>) -> Result<Json<SignInStep>, Problem> {
        let account = self.0.auth.verify_password(&body.email, &body.password, &device).await?.ok_or(Code::InvalidCredentials)?;
        let admission = self.0.auth.admit(&account, Grant::by(SignInMethod::Password), &device).await?;
        Ok(Json(step_model(&self.0, &account, admission, Delivery::to(body.client.as_deref(), cookies))))
    }

    /// Finish signing in with a second factor
    ///
    /// The ticket stays valid after a wrong code.
    #[oai(path = "/auth/second-factor", method = "post", operation_id = "proveSecondFactor")]
    async fn second_factor(&self, device: Sender, cookies: &CookieJar, body: Json<SecondFactor>) -> Result<Json<Session>, Problem> {
        let (account, grant) = self.0.auth.pending_sign_in(&body.ticket).await?;
        self.0.auth.verify_proof(&account, &body.proof, &device).await?;
        self.0.auth.spend_ticket(&body.ticket).await?;
        let account = self.0.auth.link_provider(account, &grant, &device).await?;
        let tokens = self.0.auth.open_session(&account, Grant { has_factor: true, ..grant }, &device).await?;
        Ok(Json(session_model(&self.0, &account, tokens, Delivery::to(body.client.as_deref(), cookies))))
    }

    /// Get a challenge for a passkey
    ///
    /// The response to it signs in, serves as a second factor, or confirms. With a ticket or a session, the challenge lists that
    /// account's passkeys.
    #[oai(path = "/auth/passkey-options", method = "post", operation_id = "challengePasskey")]
    async fn passkey_options(
        &self,
        headers: &HeaderMap,
        body: Json<PasskeyOptionsRequest>,
    ) -> Result<Json<PasskeyOptions>, Problem> {
        let account = match &body.ticket {
            Some(ticket) => Some(self.0.auth.pending_sign_in(ticket).await?.0),
            None => self.0.access.caller(headers).await?.map(|caller| caller.account),
        };
        let Challenge { ticket, options } = self.0.auth.challenge_passkey(account.as_ref())?;
        Ok(Json(PasskeyOptions { ticket, options }))
    }

    /// Sign in with a passkey
    ///
    /// Needs no address, password or further factor.
    #[oai(path = "/auth/passkey", method = "post", operation_id = "signInWithPasskey")]
    async fn passkey(&self, device: Sender, cookies: &CookieJar, body: Json<PasskeyResponse>) -> Result<Json<Session>, Problem> {
        let account = self.0.auth.verify_passkey(None, &body.ticket, &body.credential).await?;
        let tokens = self.0.auth.open_session(&account, Grant::by(SignInMethod::Passkey), &device).await?;
        Ok(Json(session_model(&self.0, &account, tokens, Delivery::Cookie(cookies))))
    }
}
