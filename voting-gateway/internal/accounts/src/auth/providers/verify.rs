//! Verifies what a provider has signed: ID tokens, logout tokens and userinfo.
//!
//! The `openidconnect` crate verifies ID tokens. It has no logout tokens, so for the rest it checks only the signature.

use std::time::Duration;

use data_encoding::BASE64URL_NOPAD;
use openidconnect::core::{CoreIdToken, CoreIdTokenVerifier, CoreJsonWebKeySet, CoreJwsSigningAlgorithm as Algorithm};
use openidconnect::{ClaimsVerificationError, ClientId, JsonWebKey as _, JsonWebKeyId, Nonce, SignatureVerificationError};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use voting_core::seams::Clock;
use voting_core::time::Timestamp;
use voting_gateway_base::outbound::root_cause;

use super::claims::{list, text, time};
use super::error::{ProviderError, ensure};
use super::provider::Provider;

/// How far the clocks of provider and gateway may differ.
pub(super) const CLOCK_LEEWAY: Duration = Duration::from_secs(120);
/// Tokens come straight from the provider, so an older one is a replay, whatever its expiry.
pub(super) const MAX_TOKEN_AGE: Duration = Duration::from_secs(600);
const LOGOUT_EVENT: &str = "http://schemas.openid.net/event/backchannel-logout";

/// Only asymmetric ones: whoever knows the client secret must not be able to sign.
const ALGORITHMS: [Algorithm; 9] = [
    Algorithm::RsaSsaPkcs1V15Sha256,
    Algorithm::RsaSsaPkcs1V15Sha384,
    Algorithm::RsaSsaPkcs1V15Sha512,
    Algorithm::RsaSsaPssSha256,
    Algorithm::RsaSsaPssSha384,
    Algorithm::RsaSsaPssSha512,
    Algorithm::EcdsaP256Sha256,
    Algorithm::EcdsaP384Sha384,
    Algorithm::EdDsa,
];

#[derive(Deserialize)]
struct Header {
    alg: Algorithm,
    kid: Option<JsonWebKeyId>,
    crit: Option<Value>,
}

/// A provider's request to end sessions. It has `sub`, `sid` or both.
#[derive(Deserialize)]
pub(super) struct LogoutClaims {
    pub(super) jti: String,
    pub(super) sub: Option<String>,
    pub(super) sid: Option<String>,
}

impl Provider {
    /// Returns the claims of a valid ID token.
    pub(super) async fn verify_id_token(
        &self,
        token: &CoreIdToken,
        nonce: &Nonce,
        clock: &dyn Clock,
    ) -> Result<Value, ProviderError> {
        let verify = |keys: &CoreJsonWebKeySet| {
            let client = ClientId::new(self.settings.client_id.clone());
            let verifier = CoreIdTokenVerifier::new_public_client(client, self.issuer.clone(), keys.clone())
                .set_allowed_algs(ALGORITHMS)
                // The crate knows neither `azp` nor a leeway, so these two checks follow below.
                .set_other_audience_verifier_fn(|_| true)
                .set_time_fn(|| chrono::DateTime::UNIX_EPOCH);
            token.claims(&verifier, nonce).map(drop)
        };
        self.with_keys(verify, clock).await?;
        let claims: Value = decode_part(&token.to_string(), 1)?;
        let is_ours = text(&claims["azp"]).map_or(list(&claims["aud"]).len() == 1, |party| party == self.settings.client_id);
        ensure(is_ours, "the ID token was issued to another client (azp)")?;
        check_times(&claims, clock.now())?;
        Ok(claims)
    }

    /// Follows OpenID Connect Back-Channel Logout 1.0. The caller detects replays.
    pub(super) async fn verify_logout_token(&self, token: &str, clock: &dyn Clock) -> Result<LogoutClaims, ProviderError> {
        let claims = self.verify_signed(token, clock).await?;
        check_times(&claims, clock.now())?;
        ensure(claims["events"][LOGOUT_EVENT].is_object() && claims.get("nonce").is_none(), "it is another kind of token")?;
        let logout = LogoutClaims::deserialize(claims).map_err(ProviderError::invalid)?;
        ensure(logout.sub.is_some() || logout.sid.is_some(), "it has neither sub nor sid")?;
        Ok(logout)
    }

    /// Returns the claims of a token that this provider has signed for this client.
    pub(super) async fn verify_signed(&self, token: &str, clock: &dyn Clock) -> Result<Value, ProviderError> {
        let (header, claims): (Header, Value) = (decode_part(token, 0)?, decode_part(token, 1)?);
        let (message, signature) = token.rsplit_once('.').filter(|_| token.split('.').count() == 3).ok_or_else(malformed)?;
        let signature = BASE64URL_NOPAD.decode(signature.as_bytes()).map_err(|_| malformed())?;
        ensure(ALGORITHMS.contains(&header.alg) && header.crit.is_none(), "the token's algorithm or header is not allowed")?;
        ensure(claims["iss"] == self.settings.issuer, "the token has another issuer")?;
        ensure(list(&claims["aud"]).iter().any(|client| *client == self.settings.client_id), "the token has another audience")?;
        let verify = |keys: &CoreJsonWebKeySet| {
            let mut named = keys.keys().iter().filter(|key| header.kid.is_none() || key.key_id() == header.kid.as_ref());
            let verified = named.find_map(|key| key.verify_signature(&header.alg, message.as_bytes(), &signature).ok());
            verified.ok_or(ClaimsVerificationError::SignatureVerification(SignatureVerificationError::NoMatchingKey))
        };
        self.with_keys(verify, clock).await?;
        Ok(claims)
    }

    /// Verifies with the cached keys, and then with new ones: the provider may have rotated them, even under the same id.
    async fn with_keys(
        &self,
        verify: impl Fn(&CoreJsonWebKeySet) -> Result<(), ClaimsVerificationError> + Send + Sync,
        clock: &dyn Clock,
    ) -> Result<(), ProviderError> {
        let mut outcome = verify(&self.discovery.get(clock).await?.keys);
        if matches!(outcome, Err(ClaimsVerificationError::SignatureVerification(_))) {
            outcome = verify(&self.discovery.get_new_keys(clock).await?.keys);
        }
        outcome.map_err(|error| ProviderError::invalid(root_cause(&error)))
    }
}

pub(super) fn decode_part<T: DeserializeOwned>(token: &str, index: usize) -> Result<T, ProviderError> {
    let json = token.split('.').nth(index).and_then(|part| BASE64URL_NOPAD.decode(part.as_bytes()).ok());
    json.and_then(|json| serde_json::from_slice(&json).ok()).ok_or_else(malformed)
}

fn malformed() -> ProviderError {
    ProviderError::invalid("it is not a signed JSON Web Token")
}

pub(super) fn check_times(claims: &Value, now: Timestamp) -> Result<(), ProviderError> {
    let (issued_at, expires_at) =
        time(&claims["iat"]).zip(time(&claims["exp"])).ok_or_else(|| ProviderError::invalid("the token lacks iat or exp"))?;
    let early = time(&claims["nbf"]).map_or(issued_at, |start| start.max(issued_at)).since(now);
    let late = now.since(expires_at.min(issued_at.saturating_add(MAX_TOKEN_AGE)));
    let fault = if early > CLOCK_LEEWAY {
        format!("becomes valid only in {} s", early.as_secs())
    } else if late > CLOCK_LEEWAY {
        format!("expired {} s ago", late.as_secs())
    } else {
        return Ok(());
    };
    let leeway = CLOCK_LEEWAY.as_secs();
    Err(ProviderError::invalid(format!("the token {fault}; the clocks of provider and gateway may differ by at most {leeway} s")))
}
