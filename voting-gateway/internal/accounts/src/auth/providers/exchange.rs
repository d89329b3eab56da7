//! The messages of the authorization code flow: the request, the response, and the exchange of its code for claims.

use std::collections::HashMap;
use std::time::Duration;

use openidconnect::core::{CoreAuthPrompt, CoreAuthenticationFlow, CoreClient, CoreJsonWebKeySet, CoreTokenResponse};
use openidconnect::{
    AuthType, AuthorizationCode, ClientId, CsrfToken, Nonce, OAuth2TokenResponse as _, PkceCodeChallenge, PkceCodeVerifier,
    RequestTokenError, Scope, TokenResponse as _,
};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use url::{Url, form_urlencoded};
use voting_core::seams::Clock;
use voting_core::time::Timestamp;
use voting_gateway_base::secrets::constant_time_eq;
use voting_gateway_settings::ProviderKind;

use super::claims::{Claims, text, time};
use super::discovery::Metadata;
use super::error::{ProviderError, ensure};
use super::provider::Provider;
use super::verify::CLOCK_LEEWAY;
use crate::accounts::Identity;

/// The secrets of a sign-in that waits for the provider's response.
#[derive(Serialize, Deserialize)]
pub(super) struct Attempt {
    pub(super) provider: String,
    pub(super) state: CsrfToken,
    nonce: Nonce,
    verifier: PkceCodeVerifier,
    reauthenticate: bool,
    started_at: Timestamp,
}

/// The outcome of a successful attempt.
pub(super) struct Authentication {
    pub(super) identity: Identity,
    pub(super) name: String,
    pub(super) sid: Option<String>,
    pub(super) id_token: String,
    /// Whether the attempt counts as a confirmation.
    pub(super) is_fresh: bool,
}

impl Provider {
    /// Returns the provider's page for signing in, and the secrets for [`Self::authenticate`].
    pub(super) async fn begin(&self, reauthenticate: bool, clock: &dyn Clock) -> Result<(Url, Attempt), ProviderError> {
        let metadata = self.discovery.get(clock).await?;
        let client = self.client().set_auth_uri(metadata.authorization_endpoint.clone());
        let (challenge, verifier) = PkceCodeChallenge::new_random_sha256();
        let extra = self.settings.scopes.iter().map(String::as_str).filter(|scope| !["openid", "email", "profile"].contains(scope));
        let mut request = client
            .authorize_url(CoreAuthenticationFlow::AuthorizationCode, CsrfToken::new_random, Nonce::new_random)
            .add_scopes(["email", "profile"].into_iter().chain(extra).map(|scope| Scope::new(scope.to_owned())))
            .set_pkce_challenge(challenge);
        if reauthenticate {
            request = match self.settings.effective_kind() {
                ProviderKind::Google => request.add_prompt(CoreAuthPrompt::SelectAccount),
                _ => request.add_prompt(CoreAuthPrompt::Login).set_max_age(Duration::ZERO),
            };
        }
        let (url, state, nonce) = request.url();
        Ok((url, Attempt { provider: self.id.clone(), state, nonce, verifier, reauthenticate, started_at: clock.now() }))
    }

    /// Finds out who has signed in, from the query with which the provider sent the browser back.
    pub(super) async fn authenticate(
        &self,
        attempt: Attempt,
        query: &str,
        clock: &dyn Clock,
    ) -> Result<Authentication, ProviderError> {
        let metadata = self.discovery.get(clock).await?;
        let code = self.read_response(&metadata, &attempt.state, query)?;
        let tokens = self.redeem(&metadata, code, attempt.verifier).await?;
        let signed = tokens.id_token().ok_or_else(|| ProviderError::invalid("the ID token is missing"))?;
        let id_token = self.verify_id_token(signed, &attempt.nonce, clock).await?;
        let is_fresh = self.is_fresh(&id_token, attempt.started_at, attempt.reauthenticate)?;

        let mut claims = Claims { settings: &self.settings, id_token, userinfo: Value::Null };
        if let Some(endpoint) = metadata.userinfo_endpoint.as_ref().filter(|_| !claims.is_complete()) {
            let body = self.http.get(endpoint.url(), Some(tokens.access_token().secret())).await?;
            claims.userinfo = match serde_json::from_slice(&body) {
                Ok(plain) => plain,
                Err(_) => self.verify_signed(String::from_utf8_lossy(&body).trim(), clock).await?,
            };
            ensure(claims.userinfo["sub"] == claims.id_token["sub"], "userinfo describes another subject")?;
        }
        let (identity, sid) = (claims.identity(clock.now())?, text(&claims.id_token["sid"]));
        Ok(Authentication { identity, name: claims.name(), sid, id_token: signed.to_string(), is_fresh })
    }

    /// Whether the sign-in counts as a confirmation. Fails if one was requested and it does not.
    fn is_fresh(&self, id_token: &Value, started_at: Timestamp, is_requested: bool) -> Result<bool, ProviderError> {
        // The browser can remove `prompt` from the URL, so only the signed time counts.
        let refusal = match (time(&id_token["auth_time"]), self.settings.effective_kind()) {
            (Some(at), _) if started_at.since(at) <= CLOCK_LEEWAY => return Ok(true),
            _ if !is_requested => return Ok(false),
            // Google cannot be made to ask again. The nonce still proves that the browser is signed in there now, which a copy of
            // our cookie is not. ADR 22 states the price.
            (_, ProviderKind::Google) => return Ok(true),
            (None, ProviderKind::Entra) => "auth_time is missing; add it to the optional claims of the application's ID token",
            _ => "auth_time shows no new sign-in, or the provider's clock is behind",
        };
        Err(ProviderError::invalid(refusal))
    }

    fn read_response(&self, metadata: &Metadata, state: &CsrfToken, query: &str) -> Result<AuthorizationCode, ProviderError> {
        let pairs = form_urlencoded::parse(query.as_bytes());
        let fields: HashMap<String, String> = pairs.into_owned().collect();
        ensure(fields.len() == pairs.count(), "a parameter occurs twice")?;
        let field = |name| fields.get(name).map(String::as_str);
        let has_state = constant_time_eq(field("state").unwrap_or_default().as_bytes(), state.secret().as_bytes());
        ensure(has_state, "it belongs to another sign-in (state)")?;
        // RFC 9207: a dishonest provider could forward the browser to an honest one, and would then be sent that one's code.
        let may_omit = !metadata.authorization_response_iss_parameter_supported;
        ensure(
            field("iss").map_or(may_omit, |issuer| issuer == self.settings.issuer),
            "it does not come from this provider (iss)",
        )?;
        if let Some(error) = field("error") {
            return Err(ProviderError::stated(error, field("error_description")));
        }
        field("code").map(|code| AuthorizationCode::new(code.to_owned())).ok_or_else(|| ProviderError::invalid("it has no code"))
    }

    async fn redeem(
        &self,
        metadata: &Metadata,
        code: AuthorizationCode,
        verifier: PkceCodeVerifier,
    ) -> Result<CoreTokenResponse, ProviderError> {
        let mut client = self.client().set_token_uri(metadata.token_endpoint.clone());
        if let Some(secret) = &self.secret {
            client = client.set_client_secret(secret.clone());
        }
        let supports = |method: &str| metadata.token_endpoint_auth_methods_supported.iter().any(|listed| listed == method);
        if supports("client_secret_post") && !supports("client_secret_basic") {
            client = client.set_auth_type(AuthType::RequestBody);
        }
        let http = self.http.clone();
        let send = move |request| http.clone().call(request);
        client.exchange_code(code).set_pkce_verifier(verifier).request_async(&send).await.map_err(|error| match error {
            RequestTokenError::Request(error) => error,
            RequestTokenError::ServerResponse(refusal) => {
                ProviderError::stated(refusal.error().as_ref(), refusal.error_description().map(String::as_str))
            }
            RequestTokenError::Parse(error, _) => ProviderError::invalid(format!("the tokens are unreadable: {error}")),
            RequestTokenError::Other(reason) => ProviderError::invalid(reason),
        })
    }

    /// Returns a client for building requests. It verifies nothing, so it needs no keys.
    fn client(&self) -> CoreClient {
        CoreClient::new(ClientId::new(self.settings.client_id.clone()), self.issuer.clone(), CoreJsonWebKeySet::default())
            .set_redirect_uri(self.signed_in_url.clone())
    }
}
