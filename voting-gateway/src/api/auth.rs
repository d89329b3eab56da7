//! Routes for signing in and out, and for passwords.

use std::time::Duration;

use poem::http::HeaderMap;
use poem::web::RemoteAddr;
use poem::web::cookie::{Cookie, CookieJar, SameSite};
use poem_openapi::payload::Json;
use poem_openapi::{ApiResponse, OpenApi};

use super::models::{AccessCodeModel, Forgotten, Login, NewPassword, Refresh, Session, User};
use crate::accounts::{Account, AccountError, account_id, normalize_email};
use crate::audit;
use crate::auth::caller::Caller;
use crate::auth::links::{self, AccessCode};
use crate::auth::proofs::KeyProof;
use crate::auth::sessions::{self, REFRESH_TTL, Tokens};
use crate::codes::Code;
use crate::limits::RESET_RETRY_AFTER;
use crate::mail::PersonMail;
use crate::problem::Problem;
use crate::server::proxies::limit_key;
use crate::state::GatewayState;

pub(crate) struct AuthApi(pub(super) GatewayState);

/// An empty response.
#[derive(ApiResponse)]
enum EmptyResponse {
    /// Done.
    #[oai(status = 204)]
    NoContent,
}

/// Describes an account to its owner.
pub(crate) fn user(account: &Account) -> User {
    User {
        id: account.id.clone(),
        email: account.email.clone(),
        name: account.name.clone(),
        roles: account.roles.iter().map(|role| role.as_str().to_owned()).collect(),
        election_id: account.only_election().map(|election| election.to_string()),
    }
}

#[OpenApi]
impl AuthApi {
    /// Sign in
    ///
    /// Returns the refresh token as an HttpOnly cookie, or in the body if `client` is `cli`. An unknown account and a wrong
    /// password get the same response.
    #[oai(path = "/auth/login", method = "post", operation_id = "login")]
    async fn login(&self, remote: &RemoteAddr, cookies: &CookieJar, body: Json<Login>) -> Result<Json<Session>, Problem> {
        let state = &self.0;
        let address = address_of(remote);
        let account_key = normalize_email(&body.email).unwrap_or_else(|_| "unusable".to_owned());
        let store = state.backend.store.as_ref();
        // Check the limits after waiting for the permit: other attempts may have failed in the meantime.
        let hash_permit = state.accounts.hash_permit().await;
        self.check_failures(&address, Some(&account_key))?;
        let found = state.accounts.authenticate_in(hash_permit, store, &body.email, &body.password).await?;
        let account = found.ok_or_else(|| {
            state.rate_limiters.login_address.record(&address);
            state.rate_limiters.login_account.record(&account_key);
            audit::note_about(&account_id(&account_key));
            Problem::from(Code::InvalidCredentials)
        })?;
        audit::note_caller(account.audit_id());
        let tokens = sessions::start(store, &account, state.backend.clock.now()).await?;
        Ok(Json(self.session(&account, tokens, body.client.as_deref() == Some("cli"), cookies)))
    }

    /// Sign in with a voting link
    ///
    /// Gives access only to the election that the code belongs to. The code works repeatedly, on any device, until it is
    /// replaced. Voters whose keys were generated offline send a key proof instead.
    #[oai(path = "/auth/link", method = "post", operation_id = "enterByLink")]
    async fn link(&self, remote: &RemoteAddr, body: Json<AccessCodeModel>) -> Result<Json<Session>, Problem> {
        let address = address_of(remote);
        self.check_failures(&address, None)?;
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
        let entered = self.0.authenticate_code(election.map(|election| election.id()), code).await;
        if let Err(Problem::Unauthorized(_)) = &entered {
            self.0.rate_limiters.login_address.record(&address);
        }
        let Caller { account, expires_at, .. } = entered?;
        let access_token = account.only_election().map(|election| links::token(election, code)).unwrap_or_default();
        Ok(Json(Session { access_token, expires_at: expires_at.to_string(), refresh_token: None, user: user(&account) }))
    }

    /// Set a password
    ///
    /// Consumes the token from a password link. Signs the caller in and ends the account's other sessions.
    #[oai(path = "/auth/password", method = "post", operation_id = "setPassword")]
    async fn password(&self, remote: &RemoteAddr, cookies: &CookieJar, body: Json<NewPassword>) -> Result<Json<Session>, Problem> {
        let (state, address) = (&self.0, address_of(remote));
        self.check_failures(&address, None)?;
        let (store, now) = (state.backend.store.as_ref(), state.backend.clock.now());
        let set =
            state.accounts.set_password(store, body.token.trim(), &body.password, now).await.map_err(|error| match error {
                AccountError::Password => Problem::new(Code::InvalidPassword, error.to_string()),
                error => error.into_problem(),
            })?;
        let account = set.ok_or_else(|| {
            state.rate_limiters.login_address.record(&address);
            Problem::from(Code::InvalidSetupLink)
        })?;
        audit::note_caller(account.audit_id());
        sessions::end_all(store, &account.email).await?;
        let tokens = sessions::start(store, &account, now).await?;
        Ok(Json(self.session(&account, tokens, body.client.as_deref() == Some("cli"), cookies)))
    }

    /// Request a password reset
    ///
    /// Mails a link to the address if it has an account. The response is the same if it has none.
    #[oai(path = "/auth/forgotten", method = "post", operation_id = "forgotPassword")]
    async fn forgotten(&self, remote: &RemoteAddr, body: Json<Forgotten>) -> Result<EmptyResponse, Problem> {
        let state = self.0.clone();
        if !state.post.can_send() {
            return Err(Code::NoMail.into());
        }
        let email = normalize_email(&body.email).map_err(AccountError::into_problem)?;
        if !state.rate_limiters.allows_reset(&address_of(remote), &email) {
            let detail =
                "this was asked for several times: look into the mailbox, also where unwanted mail goes, or wait some minutes";
            return Err(Problem::too_many(detail, RESET_RETRY_AFTER));
        }
        // Run in the background, so that the response time does not reveal whether the account exists.
        tokio::spawn(async move {
            if let Err(problem) = state.send_to_person(&email, PersonMail::Reset).await {
                tracing::warn!(code = problem.code(), "a mail for a forgotten password was not sent");
            }
        });
        Ok(EmptyResponse::NoContent)
    }

    /// Refresh a session
    ///
    /// Rotates the refresh token. Using an old one ends the session on all devices that share it.
    #[oai(path = "/auth/refresh", method = "post", operation_id = "refresh")]
    async fn refresh(&self, cookies: &CookieJar, body: Json<Refresh>) -> Result<Json<Session>, Problem> {
        let state = &self.0;
        let store = state.backend.store.as_ref();
        let cookie = cookies.get(&self.cookie_name()).map(|cookie| cookie.value_str().to_owned());
        let in_body = body.refresh_token.is_some();
        let token = body.0.refresh_token.or(cookie);
        let token = token.ok_or(Code::NoRefreshToken)?;
        let grace = if in_body { Duration::ZERO } else { sessions::BROWSER_GRACE };
        let (holder, tokens) = sessions::refresh(store, &token, grace, state.backend.clock.now()).await?;
        let account = state.accounts.find(store, &holder.email).await?.filter(|account| holder.is(account));
        let gone = || Problem::new(Code::SessionEnded, "the account is gone, or has another password by now");
        let account = account.ok_or_else(gone)?;
        Ok(Json(self.session(&account, tokens, in_body, cookies)))
    }

    /// Sign out of this session
    #[oai(path = "/auth/logout", method = "post", operation_id = "logout")]
    async fn logout(&self, headers: &HeaderMap, cookies: &CookieJar) -> Result<EmptyResponse, Problem> {
        let caller = self.0.signed_in(headers).await?;
        if let Some(session) = &caller.session {
            sessions::end(self.0.backend.store.as_ref(), session).await?;
        }
        cookies.add(self.cookie(String::new(), Duration::ZERO));
        Ok(EmptyResponse::NoContent)
    }

    /// Sign out everywhere
    #[oai(path = "/auth/logout-everywhere", method = "post", operation_id = "logoutEverywhere")]
    async fn logout_everywhere(&self, headers: &HeaderMap, cookies: &CookieJar) -> Result<EmptyResponse, Problem> {
        let caller = self.0.signed_in(headers).await?;
        if let Some(session) = &caller.session {
            sessions::end_all(self.0.backend.store.as_ref(), &session.holder.email).await?;
        }
        cookies.add(self.cookie(String::new(), Duration::ZERO));
        Ok(EmptyResponse::NoContent)
    }

    /// Get the signed-in user
    #[oai(path = "/auth/me", method = "get", operation_id = "me")]
    async fn me(&self, headers: &HeaderMap) -> Result<Json<User>, Problem> {
        let caller = self.0.signed_in(headers).await?;
        Ok(Json(user(&caller.account)))
    }
}

/// Returns the client address that rate limits apply to.
fn address_of(remote: &RemoteAddr) -> String {
    remote.0.as_socket_addr().map_or_else(String::new, |address| limit_key(address.ip()).to_string())
}

impl AuthApi {
    /// Refuses an address or account with too many failed attempts.
    fn check_failures(&self, address: &String, account: Option<&String>) -> Result<(), Problem> {
        let busy = |what: &str, wait| {
            Problem::too_many(format!("too many failed attempts to sign in from this {what}; wait a minute"), wait)
        };
        self.0.rate_limiters.login_address.check(address).map_err(|wait| busy("address", wait))?;
        account.map_or(Ok(()), |account| self.0.rate_limiters.login_account.check(account).map_err(|wait| busy("account", wait)))
    }

    /// Returns the cookie's name, which includes the path prefix so that gateways on one host do not share a cookie.
    ///
    /// The `Path` attribute cannot do this: `__Host-` requires `/`, and requests that bypass the proxy would lose the cookie.
    fn cookie_name(&self) -> String {
        let name = if self.0.config.secure_cookies { "__Host-refresh" } else { "refresh" };
        format!("{name}{}", self.0.post.path().replace('/', "+"))
    }

    /// Builds the refresh cookie. A lifetime of zero deletes it, provided that all other attributes are the same.
    fn cookie(&self, token: String, lives: Duration) -> Cookie {
        let mut cookie = Cookie::new_with_str(self.cookie_name(), token);
        cookie.set_http_only(true);
        cookie.set_same_site(SameSite::Strict);
        cookie.set_secure(self.0.config.secure_cookies);
        cookie.set_path("/");
        cookie.set_max_age(lives);
        cookie
    }

    fn session(&self, account: &Account, tokens: Tokens, in_body: bool, cookies: &CookieJar) -> Session {
        if !in_body {
            cookies.add(self.cookie(tokens.refresh.clone(), REFRESH_TTL));
        }
        Session {
            access_token: tokens.access,
            expires_at: tokens.expires_at.to_string(),
            refresh_token: in_body.then_some(tokens.refresh),
            user: user(account),
        }
    }
}
