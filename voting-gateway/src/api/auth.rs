//! Routes for signing in and out, and for passwords.

use std::time::Duration;

use poem::http::HeaderMap;
use poem::web::cookie::CookieJar;
use poem_openapi::OpenApi;
use poem_openapi::payload::Json;

use super::models::{AccessCodeModel, Forgotten, Login, NewPassword, Refresh, Session, User};
use super::session::{Delivery, EmptyResponse, user};
use crate::accounts::{AccountError, normalize_email};
use crate::audit;
use crate::auth::caller::Caller;
use crate::auth::device::Device;
use crate::auth::grant::{Grant, SignInMethod};
use crate::auth::links::{self, AccessCode, MAX_SEARCHED, MAX_SEARCHED_AFTER_FAILURES};
use crate::auth::proofs::KeyProof;
use crate::auth::sessions;
use crate::auth::sign_in::Admission;
use crate::codes::Code;
use crate::limits::RESET_RETRY_AFTER;
use crate::mail::{PersonMail, SecurityEvent};
use crate::problem::Problem;
use crate::state::GatewayState;

pub(crate) struct AuthApi(pub(super) GatewayState);

#[OpenApi]
impl AuthApi {
    /// Sign in
    ///
    /// Returns the refresh token as an HttpOnly cookie, or in the body if `client` is `cli`. An unknown account and a wrong
    /// password get the same response. An account with a second factor uses `POST /auth/sign-in`.
    #[oai(path = "/auth/login", method = "post", operation_id = "login")]
    async fn login(&self, device: Device, cookies: &CookieJar, body: Json<Login>) -> Result<Json<Session>, Problem> {
        let account = self.0.verify_password(&body.email, &body.password, &device).await?.ok_or(Code::InvalidCredentials)?;
        match self.0.admit(&account, Grant::by(SignInMethod::Password), &device).await? {
            Admission::Session(tokens) => {
                Ok(Json(self.0.session_model(&account, tokens, Delivery::to(body.client.as_deref(), cookies))))
            }
            Admission::FactorNeeded(_) => Err(Code::SecondFactorRequired.into()),
        }
    }

    /// Sign in with a voting link
    ///
    /// Gives access only to the election that the code belongs to. The code works repeatedly, on any device, until it is
    /// replaced. Voters whose keys were generated offline send a key proof instead.
    #[oai(path = "/auth/link", method = "post", operation_id = "enterByLink")]
    async fn link(&self, device: Device, body: Json<AccessCodeModel>) -> Result<Json<Session>, Problem> {
        if let Some(proof) = KeyProof::parse(&body.code) {
            let Caller { account, expires_at, .. } = self.0.authenticate_key(&proof)?;
            let access_token = body.0.code;
            return Ok(Json(Session {
                access_token,
                expires_at: expires_at.to_string(),
                refresh_token: None,
                user: user(&account),
            }));
        }
        let code = body.code.parse::<AccessCode>().map_err(|error| Problem::new(Code::InvalidAccessCode, error.to_string()))?;
        let election = body.election_id.as_deref().map(|id| self.0.election(id, false)).transpose()?;
        let (limiters, address) = (&self.0.rate_limiters, &device.address);
        let max_searched = if limiters.check_address(address).is_ok() { MAX_SEARCHED } else { MAX_SEARCHED_AFTER_FAILURES };
        let entered = self.0.authenticate_code(election.map(|election| election.id()), code, max_searched).await;
        let Caller { account, expires_at, .. } = entered.map_err(|problem| match problem {
            Problem::Unauthorized(_) => limiters.refuse_link(address, problem),
            problem => problem,
        })?;
        let access_token = account.only_election().map(|election| links::token(election, code)).unwrap_or_default();
        Ok(Json(Session { access_token, expires_at: expires_at.to_string(), refresh_token: None, user: user(&account) }))
    }

    /// Set a password
    ///
    /// Consumes the token from a password link. Ends the account's sessions and program tokens, and signs the caller in. An
    /// account with a second factor gets the new password, but `second_factor_required` instead of a session.
    #[oai(path = "/auth/password", method = "post", operation_id = "setPassword")]
    async fn password(&self, device: Device, cookies: &CookieJar, body: Json<NewPassword>) -> Result<Json<Session>, Problem> {
        let state = &self.0;
        let (store, now) = (state.backend.store.as_ref(), state.backend.clock.now());
        let set =
            state.accounts.set_password(store, body.token.trim(), &body.password, now).await.map_err(AccountError::into_problem)?;
        let account = set.ok_or_else(|| state.rate_limiters.refuse_link(&device.address, Code::InvalidSetupLink.into()))?;
        audit::note_caller(account.audit_id());
        state.revoke_access(&account.email).await?;
        match state.admit(&account, Grant::by(SignInMethod::Password), &device).await? {
            Admission::Session(tokens) => {
                Ok(Json(state.session_model(&account, tokens, Delivery::to(body.client.as_deref(), cookies))))
            }
            Admission::FactorNeeded(_) => {
                state.send_alert(&account.email, SecurityEvent::PasswordChanged, &device).await?;
                Err(Problem::new(Code::SecondFactorRequired, "the password is set: sign in with it and your second factor"))
            }
        }
    }

    /// Request a password reset
    ///
    /// Mails a link to the address if it has an account. The response is the same if it has none. A person who signs in only
    /// at a provider gets no link.
    #[oai(path = "/auth/forgotten", method = "post", operation_id = "forgotPassword")]
    async fn forgotten(&self, device: Device, body: Json<Forgotten>) -> Result<EmptyResponse, Problem> {
        let state = self.0.clone();
        if !state.post.can_send() {
            return Err(Code::NoMail.into());
        }
        let email = normalize_email(&body.email).map_err(AccountError::into_problem)?;
        if !state.rate_limiters.allows_reset(&device.address, &email) {
            let detail =
                "this was asked for several times: look into the mailbox, also where unwanted mail goes, or wait some minutes";
            return Err(Problem::too_many(detail, RESET_RETRY_AFTER));
        }
        // Run in the background, so that the response time does not reveal whether the account exists.
        tokio::spawn(async move {
            let send = async {
                match state.accounts.find(state.backend.store.as_ref(), &email).await? {
                    Some(account) if account.allows_reset() => state.send_to_person(&email, PersonMail::Reset).await,
                    _ => Ok(()),
                }
            };
            if let Err(problem) = send.await {
                tracing::warn!(code = problem.code(), "a mail for a forgotten password was not sent");
            }
        });
        Ok(EmptyResponse::NoContent)
    }

    /// Refresh a session
    ///
    /// Rotates the refresh token. Using an old one ends the session on all devices that share it. Reuse suggests that the token was
    /// stolen. A browser's cookie still works for ten seconds after its use, because a page that unloads misses the response.
    #[oai(path = "/auth/refresh", method = "post", operation_id = "refresh")]
    async fn refresh(&self, cookies: &CookieJar, body: Json<Refresh>) -> Result<Json<Session>, Problem> {
        let state = &self.0;
        let store = state.backend.store.as_ref();
        let cookie = cookies.get(&state.cookie_name()).map(|cookie| cookie.value_str().to_owned());
        let (delivery, grace) = match body.refresh_token {
            Some(_) => (Delivery::Body, Duration::ZERO),
            None => (Delivery::Cookie(cookies), sessions::BROWSER_GRACE),
        };
        let token = body.0.refresh_token.or(cookie).ok_or(Code::NoRefreshToken)?;
        let tokens = sessions::refresh(store, &token, grace, state.backend.clock.now()).await?;
        let gone = || Problem::new(Code::SessionEnded, "the account is gone, or has another password by now");
        let caller = state.authenticate_token(&tokens.access).await?.ok_or_else(gone)?;
        Ok(Json(state.session_model(&caller.full_account(), tokens, delivery)))
    }

    /// Sign out of this session
    #[oai(path = "/auth/logout", method = "post", operation_id = "logout")]
    async fn logout(&self, headers: &HeaderMap, cookies: &CookieJar) -> Result<EmptyResponse, Problem> {
        self.0.sign_out(headers, cookies, false).await?;
        Ok(EmptyResponse::NoContent)
    }

    /// Sign out everywhere
    #[oai(path = "/auth/logout-everywhere", method = "post", operation_id = "logoutEverywhere")]
    async fn logout_everywhere(&self, headers: &HeaderMap, cookies: &CookieJar) -> Result<EmptyResponse, Problem> {
        self.0.sign_out(headers, cookies, true).await?;
        Ok(EmptyResponse::NoContent)
    }

    /// Get the signed-in user
    #[oai(path = "/auth/me", method = "get", operation_id = "me")]
    async fn me(&self, headers: &HeaderMap) -> Result<Json<User>, Problem> {
        let caller = self.0.signed_in(headers).await?;
        Ok(Json(user(&caller.full_account())))
    }
}
