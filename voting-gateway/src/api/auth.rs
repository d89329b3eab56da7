//! Routes for signing in and out, and for passwords.

use std::time::Duration;

use poem::http::HeaderMap;
use poem::web::cookie::CookieJar;
use poem_openapi::OpenApi;
use poem_openapi::payload::Json;
use voting_api::codes::Code;
use voting_api::proofs::KeyProof;
use voting_gateway_accounts::auth::caller::Caller;
use voting_gateway_accounts::auth::grant::{Grant, SignInMethod};
use voting_gateway_accounts::auth::sessions;
use voting_gateway_accounts::auth::sign_in::Admission;
use voting_gateway_base::problem::Problem;
use voting_gateway_rolls::roll::{AccessCode, ShortCode};

use super::models::{AccessCodeModel, Forgotten, Login, NewPassword, Refresh, Session, User};
use super::sender::Sender;
use super::session::{Delivery, EmptyResponse, cookie_name, session_model, sign_out, user};
use crate::access::links;
use crate::state::GatewayState;

pub(crate) struct AuthApi(pub(super) GatewayState);

#[OpenApi]
impl AuthApi {
    /// Sign in
    ///
    /// Returns the refresh token as an HttpOnly cookie, or in the body if `client` is `cli`. An unknown account and a wrong
    /// password get the same response. An account with a second factor uses `POST /auth/sign-in`.
    #[oai(path = "/auth/login", method = "post", operation_id = "login")]
    async fn login(&self, device: Sender, cookies: &CookieJar, body: Json<Login>) -> Result<Json<Session>, Problem> {
        let account = self.0.auth.verify_password(&body.email, &body.password, &device).await?.ok_or(Code::InvalidCredentials)?;
        match self.0.auth.admit(&account, Grant::by(SignInMethod::Password), &device).await? {
            Admission::Session(tokens) => {
                Ok(Json(session_model(&self.0, &account, tokens, Delivery::to(body.client.as_deref(), cookies))))
            }
            Admission::FactorNeeded(_) => Err(Code::SecondFactorRequired.into()),
        }
    }

    /// Sign in with a voting link
    ///
    /// Gives access only to the election that the code belongs to. The code works repeatedly, on any device, until it is
    /// replaced. Voters whose keys were generated offline send a key proof instead. An election that replaces another also takes
    /// that one's codes. A short link works until it expires, and its access token for twelve hours.
    #[oai(path = "/auth/link", method = "post", operation_id = "enterByLink")]
    async fn link(&self, device: Sender, body: Json<AccessCodeModel>) -> Result<Json<Session>, Problem> {
        if let Some(proof) = KeyProof::parse(&body.code) {
            let entered = Box::pin(self.0.access.authenticate_key(&proof)).await;
            let caller = self.0.access.conceal_refusal(Some(proof.election), entered).await?;
            return Ok(stateless_session(&caller, body.0.code));
        }
        if let Some(code) = ShortCode::parse(&body.code) {
            let (caller, access_token) = self.0.access.enter_short(body.election_id.as_deref(), code, &device).await?;
            return Ok(stateless_session(&caller, access_token));
        }
        let code = body.code.parse::<AccessCode>().map_err(|error| Problem::new(Code::InvalidAccessCode, error.to_string()))?;
        self.0.access.check_not_deleted(body.election_id.as_deref(), code).await?;
        let election = match body.election_id.as_deref() {
            Some(id) => Some(self.0.access.linked_election(id).await?.id()),
            None => None,
        };
        let entered = self.0.access.enter_code(election, code, &device).await;
        let caller = self.0.access.conceal_refusal(election, entered).await?;
        let access_token = caller.account.only_election().map(|election| links::token(election, code)).unwrap_or_default();
        Ok(stateless_session(&caller, access_token))
    }

    /// Set a password
    ///
    /// Consumes the token from a password link. Ends the account's sessions and program tokens, and signs the caller in. An
    /// account with a second factor gets the new password, but `second_factor_required` instead of a session.
    #[oai(path = "/auth/password", method = "post", operation_id = "setPassword")]
    async fn password(&self, device: Sender, cookies: &CookieJar, body: Json<NewPassword>) -> Result<Json<Session>, Problem> {
        let (account, tokens) = self.0.auth.set_password(body.token.trim(), &body.password, &device).await?;
        Ok(Json(session_model(&self.0, &account, tokens, Delivery::to(body.client.as_deref(), cookies))))
    }

    /// Request a password reset
    ///
    /// Mails a link to the address if it has an account. The response is the same if it has none. A person who signs in only
    /// at a provider gets no link.
    #[oai(path = "/auth/forgotten", method = "post", operation_id = "forgotPassword")]
    async fn forgotten(&self, device: Sender, body: Json<Forgotten>) -> Result<EmptyResponse, Problem> {
        self.0.auth.request_reset(&body.email, &device).await?;
        Ok(EmptyResponse::NoContent)
    }

    /// Refresh a session
    ///
    /// Rotates the refresh token. Using an old one ends the session on all devices that share it. Reuse suggests that the token was
    /// stolen. A browser's cookie still works for ten seconds after its use, because a page that unloads misses the response.
    #[oai(path = "/auth/refresh", method = "post", operation_id = "refresh")]
    async fn refresh(&self, cookies: &CookieJar, body: Json<Refresh>) -> Result<Json<Session>, Problem> {
        let cookie = cookies.get(&cookie_name(&self.0)).map(|cookie| cookie.value_str().to_owned());
        let (delivery, grace) = match body.refresh_token {
            Some(_) => (Delivery::Body, Duration::ZERO),
            None => (Delivery::Cookie(cookies), sessions::BROWSER_GRACE),
        };
        let token = body.0.refresh_token.or(cookie).ok_or(Code::NoRefreshToken)?;
        let (account, tokens) = self.0.auth.refresh(&token, grace).await?;
        Ok(Json(session_model(&self.0, &account, tokens, delivery)))
    }

    /// Sign out of this session
    #[oai(path = "/auth/logout", method = "post", operation_id = "logout")]
    async fn logout(&self, headers: &HeaderMap, cookies: &CookieJar) -> Result<EmptyResponse, Problem> {
        sign_out(&self.0, headers, cookies, false).await?;
        Ok(EmptyResponse::NoContent)
    }

    /// Sign out everywhere
    #[oai(path = "/auth/logout-everywhere", method = "post", operation_id = "logoutEverywhere")]
    async fn logout_everywhere(&self, headers: &HeaderMap, cookies: &CookieJar) -> Result<EmptyResponse, Problem> {
        sign_out(&self.0, headers, cookies, true).await?;
        Ok(EmptyResponse::NoContent)
    }

    /// Get the signed-in user
    #[oai(path = "/auth/me", method = "get", operation_id = "me")]
    async fn me(&self, headers: &HeaderMap) -> Result<Json<User>, Problem> {
        let caller = self.0.access.signed_in(headers).await?;
        Ok(Json(user(&caller.full_account())))
    }
}

/// Describes a session that the server does not store, and so cannot refresh.
fn stateless_session(caller: &Caller, access_token: String) -> Json<Session> {
    Json(Session { access_token, expires_at: caller.expires_at.to_string(), refresh_token: None, user: user(&caller.account) })
}
