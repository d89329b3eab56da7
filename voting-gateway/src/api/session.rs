//! The parts that all routes for signing in share: proofs in requests, and sessions and cookies in responses.

use std::time::Duration;

use poem::http::HeaderMap;
use poem::web::cookie::{Cookie, CookieJar, SameSite};
use poem_openapi::ApiResponse;
use voting_gateway_accounts::auth::grant::Grant;
use voting_gateway_accounts::auth::providers::provider::Provider;
use voting_gateway_accounts::auth::sessions::{REFRESH_TTL, Tokens};
use voting_gateway_accounts::auth::sign_in::Admission;
use voting_gateway_base::problem::Problem;

use super::models::{FactorRequest, ProofMethod, ProviderName, Session, SignInStep, User};
use crate::accounts::Account;
use crate::state::GatewayState;

/// An empty response.
#[derive(ApiResponse)]
pub(super) enum EmptyResponse {
    /// Done.
    #[oai(status = 204)]
    NoContent,
}

/// The place where a client receives its refresh token.
#[derive(Clone, Copy)]
pub(super) enum Delivery<'a> {
    Body,
    Cookie(&'a CookieJar),
}

impl<'a> Delivery<'a> {
    /// Follows a request's field `client`.
    pub(super) fn to(client: Option<&str>, cookies: &'a CookieJar) -> Self {
        if client == Some("cli") { Self::Body } else { Self::Cookie(cookies) }
    }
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

pub(super) fn provider_name(provider: &Provider) -> ProviderName {
    ProviderName { id: provider.id.clone(), name: provider.settings.name.clone() }
}

/// Returns the proofs that [`Auth::verify_proof`](voting_gateway_accounts::auth::Auth::verify_proof) accepts for an account, strongest first.
pub(super) fn proof_methods(account: &Account) -> Vec<ProofMethod> {
    let factors = &account.factors;
    let methods = [
        (ProofMethod::Passkey, !factors.passkeys.is_empty()),
        (ProofMethod::Authenticator, factors.authenticator.is_some()),
        (ProofMethod::RecoveryCode, !factors.recovery_codes.is_empty()),
        (ProofMethod::Password, factors.is_empty() && account.has_password()),
    ];
    methods.into_iter().filter_map(|(method, is_available)| is_available.then_some(method)).collect()
}

pub(super) fn session_model(state: &GatewayState, account: &Account, tokens: Tokens, delivery: Delivery<'_>) -> Session {
    let refresh_token = match delivery {
        Delivery::Body => Some(tokens.refresh),
        Delivery::Cookie(cookies) => {
            cookies.add(refresh_cookie(state, tokens.refresh, REFRESH_TTL));
            None
        }
    };
    Session {
        access_token: tokens.access,
        expires_at: tokens.expires_at.to_string(),
        refresh_token,
        user: user(&state.auth.with_group_roles(account.clone())),
    }
}

pub(super) fn step_model(state: &GatewayState, account: &Account, admission: Admission, delivery: Delivery<'_>) -> SignInStep {
    match admission {
        Admission::Session(tokens) => {
            SignInStep { session: Some(session_model(state, account, tokens, delivery)), second_factor: None }
        }
        Admission::FactorNeeded(ticket) => {
            SignInStep { session: None, second_factor: Some(FactorRequest { ticket, methods: proof_methods(account) }) }
        }
    }
}

/// Ends the caller's session, or all of the account's. Returns the grant of the caller's session.
pub(super) async fn sign_out(
    state: &GatewayState,
    headers: &HeaderMap,
    cookies: &CookieJar,
    everywhere: bool,
) -> Result<Option<Grant>, Problem> {
    let caller = state.access.signed_in(headers).await?;
    if let Some(session) = caller.session() {
        state.auth.sign_out(session, everywhere).await?;
    }
    clear_cookie(state, cookies);
    Ok(caller.session().map(|session| session.grant.clone()))
}

/// Returns the cookie's name, which includes the path prefix so that gateways on one host do not share a cookie.
///
/// The `Path` attribute cannot do this: `__Host-` requires `/`, and requests that bypass the proxy would lose the cookie.
/// A practice does use it, so that the browser sends its cookie nowhere else.
pub(super) fn cookie_name(state: &GatewayState) -> String {
    if state.practice.is_some() {
        return "practice".to_owned();
    }
    let name = if state.config.secure_cookies { "__Host-refresh" } else { "refresh" };
    format!("{name}{}", state.path.replace('/', "+"))
}

/// Deletes the refresh cookie. Browsers do so only if all attributes but the lifetime are the same.
pub(super) fn clear_cookie(state: &GatewayState, cookies: &CookieJar) {
    cookies.add(refresh_cookie(state, String::new(), Duration::ZERO));
}

fn refresh_cookie(state: &GatewayState, token: String, lifetime: Duration) -> Cookie {
    let mut cookie = Cookie::new_with_str(cookie_name(state), token);
    cookie.set_http_only(true);
    cookie.set_same_site(SameSite::Strict);
    cookie.set_secure(state.config.secure_cookies);
    let (path, lifetime) = match &state.practice {
        Some(practice) => (state.path.as_str(), lifetime.min(practice.time_left())),
        None => ("/", lifetime),
    };
    cookie.set_path(path);
    cookie.set_max_age(lifetime);
    cookie
}
