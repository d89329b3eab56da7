//! The HTTP client for one provider. It limits time and size, and follows no redirects.

use openidconnect::{HttpRequest, HttpResponse};
use reqwest::header::ACCEPT;
use reqwest::redirect::Policy;
use reqwest::{Certificate, Client, Request, StatusCode};
use serde::de::DeserializeOwned;
use url::{Host, Url};
use voting_gateway_base::limits::{MAX_PROVIDER_RESPONSE_BYTES, PROVIDER_TIMEOUT};
use voting_gateway_base::outbound::root_cause;

use super::error::ProviderError;

#[derive(Debug, Clone)]
pub(super) struct Http(Client);

/// Whether a URL leads to this machine, where plain HTTP is safe.
pub(super) fn is_loopback(url: &Url) -> bool {
    url.host().is_some_and(|host| match host {
        Host::Domain(name) => name == "localhost",
        Host::Ipv4(address) => address.is_loopback(),
        Host::Ipv6(address) => address.is_loopback(),
    })
}

/// Whether nobody on the network can read or change requests to a URL.
pub(super) fn is_secure(url: &Url) -> bool {
    url.scheme() == "https" || (url.scheme() == "http" && is_loopback(url))
}

impl Http {
    pub(super) fn new(issuer: &Url, roots: Vec<Certificate>) -> Result<Self, String> {
        #[expect(deprecated, reason = "ring has no post-quantum key exchange; see rustls in Cargo.toml")]
        let _ = rustls::crypto::ring::default_provider().install_default(); // fails only if one is already installed
        let builder = Client::builder().timeout(PROVIDER_TIMEOUT).redirect(Policy::none());
        let builder = builder.user_agent(concat!("voting/", env!("CARGO_PKG_VERSION")));
        // Plain HTTP must also work on a machine without root certificates.
        let builder = if issuer.scheme() == "https" { builder.tls_certs_merge(roots) } else { builder.tls_certs_only(roots) };
        let builder = if is_loopback(issuer) { builder.no_proxy() } else { builder };
        builder.build().map(Self).map_err(|error| root_cause(&error))
    }

    /// Sends a request that the `openidconnect` crate has built.
    pub(super) async fn call(self, request: HttpRequest) -> Result<HttpResponse, ProviderError> {
        self.send(request.try_into().map_err(ProviderError::invalid)?).await
    }

    /// Returns the body of a successful response.
    pub(super) async fn get(&self, url: &Url, bearer: Option<&str>) -> Result<Vec<u8>, ProviderError> {
        let mut request = self.0.get(url.clone()).header(ACCEPT, "application/json, */*;q=0.5");
        if let Some(token) = bearer {
            request = request.bearer_auth(token);
        }
        let response = self.send(request.build().map_err(ProviderError::invalid)?).await?;
        match response.status() {
            StatusCode::OK => Ok(response.into_body()),
            status => Err(ProviderError::unavailable(format!("{url} answers {status}"))),
        }
    }

    pub(super) async fn get_json<T: DeserializeOwned>(&self, url: &Url) -> Result<T, ProviderError> {
        serde_json::from_slice(&self.get(url, None).await?).map_err(|error| ProviderError::invalid(format!("{url}: {error}")))
    }

    async fn send(&self, request: Request) -> Result<HttpResponse, ProviderError> {
        let url = request.url().clone();
        let lost = |error: reqwest::Error| ProviderError::unavailable(format!("{url}: {}", root_cause(&error)));
        let mut response = self.0.execute(request).await.map_err(lost)?;
        let status = response.status();
        if status.is_server_error() || status.is_redirection() || status == StatusCode::TOO_MANY_REQUESTS {
            return Err(ProviderError::unavailable(format!("{url} answers {status}")));
        }
        let mut whole = HttpResponse::default();
        (*whole.status_mut(), *whole.headers_mut()) = (status, response.headers().clone());
        while let Some(chunk) = response.chunk().await.map_err(lost)? {
            if whole.body().len() + chunk.len() > MAX_PROVIDER_RESPONSE_BYTES {
                return Err(ProviderError::invalid(format!("{url} sends more than {MAX_PROVIDER_RESPONSE_BYTES} bytes")));
            }
            whole.body_mut().extend_from_slice(&chunk);
        }
        Ok(whole)
    }
}
