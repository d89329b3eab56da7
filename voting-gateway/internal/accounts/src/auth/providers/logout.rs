//! Signing out at both ends: RP-Initiated Logout 1.0 towards the provider, and Back-Channel Logout 1.0 from it.

use voting_api::codes::Code;
use voting_core::seams::{Condition, StoreError, StoreKey};
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::sha256_hex;
use voting_gateway_base::store::{RecordKind, from_json, to_json};

use super::verify::{CLOCK_LEEWAY, LogoutClaims, MAX_TOKEN_AGE};
use crate::auth::grant::{PROVIDER_SESSION_TTL, ProviderSession};
use crate::auth::service::Auth;
use crate::auth::sessions::{self, ListedSession};

const HINT_PURPOSE: &str = "logout hint";
/// Web servers commonly refuse URLs above 8 KiB. Without the hint, a provider asks the person before it signs them out.
const MAX_HINT_BYTES: usize = 6 * 1024;

/// Returns the store key for the value of a provider's claim.
fn key(issuer: &str, claim: &str, value: &str) -> Result<StoreKey, StoreError> {
    let hash = sha256_hex(&format!("{issuer}\n{value}"));
    RecordKind::ProviderClaim.key(&[&claim, &hash])
}

impl Auth {
    /// Encrypts an ID token for [`Self::provider_logout_url`].
    pub(super) fn logout_hint(&self, id_token: &str) -> Result<Option<String>, Problem> {
        (id_token.len() <= MAX_HINT_BYTES).then(|| self.encrypt(HINT_PURPOSE, id_token.as_bytes())).transpose()
    }

    /// Notes whose session this is, because a logout token may name only the session.
    pub(super) async fn index_session(&self, session: &ProviderSession) -> Result<(), StoreError> {
        let ProviderSession { identity, sid: Some(sid), .. } = session else { return Ok(()) };
        let (key, subject) = (key(&identity.issuer, "sid", sid)?, to_json(&identity.subject)?);
        self.store.put(key, subject, Condition::Any, Some(PROVIDER_SESSION_TTL)).await
    }

    /// Returns the provider's page for signing out, unless it has none or is down.
    pub async fn provider_logout_url(&self, session: &ProviderSession) -> Option<String> {
        let provider = self.sign_in.provider_of(&session.identity)?;
        let metadata = provider.discovery.get(self.machine_clock()).await.ok()?;
        let mut url = metadata.end_session_endpoint.as_ref()?.url().clone();
        let hint = session.logout_hint.as_ref().and_then(|hint| String::from_utf8(self.decrypt(HINT_PURPOSE, hint)?).ok());
        url.query_pairs_mut()
            .append_pair("client_id", &provider.settings.client_id)
            .append_pair("post_logout_redirect_uri", &provider.signed_out_url)
            .extend_pairs(hint.map(|hint| ("id_token_hint", hint)));
        Some(url.into())
    }

    /// Ends the sessions that a provider's logout token names.
    pub async fn accept_logout_token(&self, id: &str, token: &str) -> Result<(), Problem> {
        let (provider, store) = (self.sign_in.provider(id)?, self.store.as_ref());
        let logout = provider.verify_logout_token(token, self.machine_clock()).await.map_err(|error| match error.code {
            Code::ProviderUnavailable => error.report(id),
            _ => Problem::new(Code::InvalidLogoutToken, error.to_string()),
        })?;
        let mark = key(&provider.settings.issuer, "jti", &logout.jti)?;
        if store.get(&mark).await?.is_some() {
            return Err(Problem::new(Code::InvalidLogoutToken, "the token was used before"));
        }
        self.end_provider_sessions(&provider.settings.issuer, logout).await?;
        // Marked last, so that the provider can retry after a failure.
        Ok(store.put(mark, Vec::new(), Condition::Any, Some(2 * (MAX_TOKEN_AGE + CLOCK_LEEWAY))).await?)
    }

    async fn end_provider_sessions(&self, issuer: &str, LogoutClaims { sub, sid, .. }: LogoutClaims) -> Result<(), Problem> {
        let store = self.store.as_ref();
        let subject = match (sub, &sid) {
            (None, Some(sid)) => store.get(&key(issuer, "sid", sid)?).await?.map(|found| from_json(&found.value)).transpose()?,
            (subject, _) => subject,
        };
        let Some(subject) = subject else { return Ok(()) };
        let Some(account) = self.people.find_linked(issuer, &subject).await? else { return Ok(()) };
        let is_named = |listed: &ListedSession| {
            let session = listed.details.grant.provider.as_ref().filter(|session| session.identity.issuer == issuer);
            session.is_some_and(|session| sid.is_none() || session.sid.is_none() || session.sid == sid)
        };
        sessions::end_where(store, &account.email, is_named).await.map(drop)
    }
}
