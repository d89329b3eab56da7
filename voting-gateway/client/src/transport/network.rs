//! The default transport: HTTP over the network, with reqwest.

use std::time::Duration;

use async_trait::async_trait;
use bytes::Bytes;
use futures_util::{StreamExt as _, stream};
use url::Url;
use voting_api::uploads::upload_time;

use super::{BodyStream, Socket, Transport, TransportError};
use crate::error::{AddressError, Error, Result};

/// A server that accepts no connection within this time is unreachable.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
/// A download has no overall timeout, but must not stall for longer than this.
const READ_TIMEOUT: Duration = Duration::from_secs(60);

/// HTTP or HTTPS to one address. It uses no proxy and follows no redirection.
#[derive(Debug, Clone)]
pub struct HttpTransport {
    http: reqwest::Client,
    url: Url,
}

impl HttpTransport {
    /// Creates a transport. Does not connect yet.
    pub fn new(url: &str) -> Result<Self> {
        let url = parse_url(url)?;
        let http = with_tls(reqwest::Client::builder(), &url)
            .connect_timeout(CONNECT_TIMEOUT)
            .user_agent(concat!("voting/", env!("CARGO_PKG_VERSION")))
            .redirect(reqwest::redirect::Policy::none()) // never send tokens or ballots to another address
            .http1_only() // a WebSocket needs it
            .no_proxy()
            .tcp_nodelay(true)
            .build()
            .map_err(|error| Error::Setup { reason: root_cause(&error) })?;
        Ok(Self { http, url })
    }

    /// Sends a request, and waits for the head of its response.
    async fn start(&self, request: http::Request<Bytes>) -> Result<reqwest::Response, TransportError> {
        let (head, body) = request.into_parts();
        let url = format!("{}{}", self.url.as_str().trim_end_matches('/'), head.uri);
        let request = self.http.request(head.method, url).headers(head.headers);
        let patience = READ_TIMEOUT + upload_time(body.len());
        within(patience, if body.is_empty() { request } else { request.body(body) }.send()).await?.map_err(|error| classify(&error))
    }
}

#[async_trait]
impl Transport for HttpTransport {
    async fn send(&self, request: http::Request<Bytes>) -> Result<http::Response<BodyStream>, TransportError> {
        let response = self.start(request).await?;
        let (status, headers) = (response.status(), response.headers().clone());
        let body = stream::try_unfold(response, |mut response| async {
            let piece = within(READ_TIMEOUT, response.chunk()).await?.map_err(|error| TransportError::Lost(root_cause(&error)))?;
            Ok(piece.map(|piece| (piece, response)))
        });
        let mut response = http::Response::new(body.boxed());
        (*response.status_mut(), *response.headers_mut()) = (status, headers);
        Ok(response)
    }

    async fn upgrade(&self, request: http::Request<Bytes>) -> Result<Box<dyn Socket>, TransportError> {
        let response = self.start(request).await?;
        if response.status() != http::StatusCode::SWITCHING_PROTOCOLS {
            return Err(TransportError::Unreachable(format!("a WebSocket is refused with {}", response.status())));
        }
        Ok(Box::new(response.upgrade().await.map_err(|error| classify(&error))?))
    }

    fn url(&self) -> Option<Url> {
        Some(self.url.clone())
    }
}

/// Parses and normalises a gateway's address.
pub fn parse_url(text: &str) -> Result<Url, AddressError> {
    let mut url: Url = text.parse().map_err(|reason| AddressError::Syntax { text: text.to_owned(), reason })?;
    if !matches!(url.scheme(), "http" | "https") || url.host_str().is_none() {
        return Err(AddressError::Scheme(text.to_owned()));
    }
    if url.scheme() == "https" && !cfg!(feature = "tls") {
        return Err(AddressError::NoTls);
    }
    if !url.username().is_empty() || url.password().is_some() {
        return Err(AddressError::Credentials);
    }
    url.set_query(None);
    url.set_fragment(None);
    let path = format!("{}/", url.path().trim_end_matches('/'));
    url.set_path(&path);
    Ok(url)
}

/// Sets up TLS with the system's root certificates. They are not loaded for plain HTTP, so a machine without any can still reach
/// its own gateway.
#[cfg(feature = "tls")]
pub fn with_tls(builder: reqwest::ClientBuilder, url: &Url) -> reqwest::ClientBuilder {
    #[expect(deprecated, reason = "ring has no post-quantum key exchange; see rustls in Cargo.toml")]
    let _ = rustls::crypto::ring::default_provider().install_default(); // fails only if one is already installed
    if url.scheme() == "https" { builder } else { builder.tls_certs_only([]) }
}

/// Changes nothing without the feature `tls`.
#[cfg(not(feature = "tls"))]
pub fn with_tls(builder: reqwest::ClientBuilder, _: &Url) -> reqwest::ClientBuilder {
    builder
}

/// Returns the innermost cause: "connection refused" helps more than "error sending request".
#[must_use]
pub fn root_cause(error: &reqwest::Error) -> String {
    if error.is_timeout() {
        return "timed out".to_owned();
    }
    let mut cause: &dyn std::error::Error = error;
    while let Some(source) = cause.source() {
        cause = source;
    }
    cause.to_string()
}

async fn within<T>(patience: Duration, work: impl Future<Output = T>) -> Result<T, TransportError> {
    tokio::time::timeout(patience, work).await.map_err(|_| TransportError::Lost("timed out".to_owned()))
}

fn classify(error: &reqwest::Error) -> TransportError {
    let reason = root_cause(error);
    if error.is_connect() || error.is_builder() { TransportError::Unreachable(reason) } else { TransportError::Lost(reason) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_have_one_spelling() {
        let spell = |text: &str| parse_url(text).map(|url| url.to_string());
        assert_eq!(spell("http://LOCALHOST:8000").unwrap(), "http://localhost:8000/");
        assert_eq!(spell("http://localhost:8000//"), spell("http://localhost:8000"));
        assert_eq!(spell("http://a/b?x=1#y").unwrap(), "http://a/b/");
        for wrong in ["localhost:8000", "ftp://a", "", "http://", "http://me:secret@a/"] {
            assert!(parse_url(wrong).is_err(), "{wrong}");
        }
    }
}
