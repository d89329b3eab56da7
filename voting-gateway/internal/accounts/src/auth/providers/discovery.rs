//! Fetches and caches a provider's endpoints and keys.
//!
//! One request fetches while the others wait for its outcome, so a crowd of voters causes no crowd of requests.

use std::sync::Arc;
use std::time::Duration;

use openidconnect::core::CoreJsonWebKeySet;
use openidconnect::{AuthUrl, EndSessionUrl, JsonWebKeySetUrl, TokenUrl, UserInfoUrl};
use serde::Deserialize;
use tokio::sync::Mutex;
use url::Url;
use voting_core::seams::Clock;
use voting_core::time::Timestamp;

use super::error::{ProviderError, ensure};
use super::http::{Http, is_loopback, is_secure};

/// A key that the provider withdraws is trusted for at most this long.
const CACHE_TTL: Duration = Duration::from_secs(600);
/// The pause after a failed fetch.
const RETRY_DELAY: Duration = Duration::from_secs(2);
/// The pause between fetches for unknown keys. Anybody can send a logout token that names one.
const KEY_SEARCH_DELAY: Duration = Duration::from_secs(10);

/// The part of a discovery document that the gateway uses, and the keys that it points to.
#[derive(Debug, Deserialize)]
pub(super) struct Metadata {
    issuer: String,
    pub(super) authorization_endpoint: AuthUrl,
    pub(super) token_endpoint: TokenUrl,
    jwks_uri: JsonWebKeySetUrl,
    pub(super) userinfo_endpoint: Option<UserInfoUrl>,
    pub(super) end_session_endpoint: Option<EndSessionUrl>,
    #[serde(default)]
    pub(super) token_endpoint_auth_methods_supported: Vec<String>,
    #[serde(default)]
    pub(super) authorization_response_iss_parameter_supported: bool,
    #[serde(skip)]
    pub(super) keys: CoreJsonWebKeySet,
}

/// The source of one provider's [`Metadata`].
#[derive(Debug)]
pub(super) struct Discovery {
    http: Http,
    url: Url,
    issuer: String,
    cache: Mutex<Cache>,
}

#[derive(Debug, Default)]
struct Cache {
    success: Option<(Timestamp, Arc<Metadata>)>,
    failure: Option<(Timestamp, ProviderError)>,
    key_search: Option<Timestamp>,
}

/// Whether less than `period` has passed. A clock that was set back ends the period.
fn is_within(period: Duration, since: Timestamp, clock: &dyn Clock) -> bool {
    (since..since.saturating_add(period)).contains(&clock.now())
}

impl Discovery {
    pub(super) fn new(http: Http, mut url: Url, issuer: String) -> Self {
        url.set_path(&format!("{}/.well-known/openid-configuration", url.path().trim_end_matches('/')));
        Self { http, url, issuer, cache: Mutex::default() }
    }

    pub(super) async fn get(&self, clock: &dyn Clock) -> Result<Arc<Metadata>, ProviderError> {
        let mut cache = self.cache.lock().await;
        match &cache.success {
            Some((at, metadata)) if is_within(CACHE_TTL, *at, clock) => Ok(Arc::clone(metadata)),
            _ => self.renew(&mut cache, clock).await,
        }
    }

    /// Like [`Self::get`], after no cached key has matched a signature.
    pub(super) async fn get_new_keys(&self, clock: &dyn Clock) -> Result<Arc<Metadata>, ProviderError> {
        let mut cache = self.cache.lock().await;
        if let (Some(at), Some((_, metadata))) = (cache.key_search, &cache.success)
            && is_within(KEY_SEARCH_DELAY, at, clock)
        {
            return Ok(Arc::clone(metadata));
        }
        cache.key_search = Some(clock.now());
        self.renew(&mut cache, clock).await
    }

    async fn renew(&self, cache: &mut Cache, clock: &dyn Clock) -> Result<Arc<Metadata>, ProviderError> {
        if let Some((_, error)) = cache.failure.as_ref().filter(|(at, _)| is_within(RETRY_DELAY, *at, clock)) {
            return Err(error.clone());
        }
        let fetched = self.fetch().await.map(Arc::new);
        match &fetched {
            Ok(metadata) => cache.success = Some((clock.now(), Arc::clone(metadata))),
            Err(error) => cache.failure = Some((clock.now(), error.clone())),
        }
        fetched
    }

    /// Asks the provider, without the cache.
    pub(super) async fn fetch(&self) -> Result<Metadata, ProviderError> {
        let mut metadata: Metadata = self.http.get_json(&self.url).await?;
        if metadata.issuer != self.issuer {
            let reason = format!("the setting `issuer` is `{}`, but the provider states `{}`", self.issuer, metadata.issuer);
            return Err(ProviderError::invalid(reason));
        }
        let endpoints = [
            Some(metadata.authorization_endpoint.url()),
            Some(metadata.token_endpoint.url()),
            Some(metadata.jwks_uri.url()),
            metadata.userinfo_endpoint.as_ref().map(UserInfoUrl::url),
            metadata.end_session_endpoint.as_ref().map(EndSessionUrl::url),
        ];
        // Browsers go to two of them, so this also keeps `javascript:` out.
        let is_allowed = |url: &Url| url.scheme() == "https" || (is_loopback(&self.url) && is_secure(url));
        ensure(endpoints.into_iter().flatten().all(is_allowed), "one of its endpoints does not use https")?;
        metadata.keys = self.http.get_json(metadata.jwks_uri.url()).await?;
        ensure(!metadata.keys.keys().is_empty(), "it publishes no usable key")?;
        Ok(metadata)
    }
}
