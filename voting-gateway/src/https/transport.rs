//! The HTTP client for the certificate authority. It limits time and size, and notes when the authority asks for a pause.

use std::path::Path;
use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use chrono::{DateTime, Utc};
use futures_util::future::BoxFuture;
use hyper::body::Body as _;
use instant_acme::{BodyWrapper, BytesResponse, Error, HttpClient};
use parking_lot::Mutex;
use reqwest::header::{HeaderValue, RETRY_AFTER};
use reqwest::redirect::Policy;
use reqwest::{Certificate, Client};
use url::Url;
use voting_client::transport::{root_cause, with_tls};

use super::failure::Failure;

const TIMEOUT: Duration = Duration::from_secs(30);
/// A chain of certificates has a few kilobytes.
const MAX_RESPONSE_BYTES: usize = 1 << 20;
/// The longest pause between two looks at an order. The library gives an order up at once if a pause would outlast its patience.
const MAX_POLL_PAUSE: Duration = Duration::from_mins(2);

#[derive(Clone)]
pub(super) struct Transport {
    client: Client,
    asked_pause: Arc<Mutex<Option<Duration>>>,
}

impl Transport {
    /// Returns a client that also trusts the roots in `ca_file`.
    pub(super) fn new(directory: &str, ca_file: Option<&Path>) -> Result<Self, String> {
        let directory = Url::parse(directory).map_err(|error| format!("`{directory}`: {error}"))?;
        let mut builder = with_tls(Client::builder(), &directory).timeout(TIMEOUT).redirect(Policy::none());
        if let Some(path) = ca_file {
            let pem = std::fs::read(path).map_err(|error| format!("{}: {error}", path.display()))?;
            let roots = Certificate::from_pem_bundle(&pem).map_err(|error| format!("{}: {error}", path.display()))?;
            builder = builder.tls_certs_merge(roots);
        }
        Ok(Self { client: builder.build().map_err(|error| root_cause(&error))?, asked_pause: Arc::default() })
    }

    /// Returns the pause that came with the last refusal, and forgets it.
    pub(super) fn take_asked_pause(&self) -> Option<Duration> {
        self.asked_pause.lock().take()
    }

    async fn send(&self, request: hyper::Request<Bytes>) -> Result<BytesResponse, Failure> {
        let host = request.uri().host().unwrap_or_default().to_owned();
        let lost = |error: reqwest::Error| Failure::Unreachable(format!("{host}: {}", root_cause(&error)));
        let request = reqwest::Request::try_from(request).map_err(|error| Failure::Answer(error.to_string()))?;
        let mut response = self.client.execute(request).await.map_err(lost)?;
        let status = response.status();
        let pause = response.headers().get(RETRY_AFTER).and_then(parse_pause);
        if !status.is_success() {
            *self.asked_pause.lock() = pause;
        } else if pause.is_some_and(|pause| pause > MAX_POLL_PAUSE) {
            response.headers_mut().insert(RETRY_AFTER, MAX_POLL_PAUSE.as_secs().into());
        }
        if status.is_server_error() {
            return Err(Failure::Unreachable(format!("{host} answers {status}")));
        }
        let (mut parts, ()) = hyper::Response::new(()).into_parts();
        (parts.status, parts.headers) = (status, response.headers().clone());
        let mut body = Vec::new();
        while let Some(chunk) = response.chunk().await.map_err(lost)? {
            if body.len() + chunk.len() > MAX_RESPONSE_BYTES {
                return Err(Failure::Answer(format!("it has more than {MAX_RESPONSE_BYTES} bytes")));
            }
            body.extend_from_slice(&chunk);
        }
        Ok(BytesResponse { parts, body: Box::new(Bytes::from(body)) })
    }
}

impl HttpClient for Transport {
    fn request(&self, request: hyper::Request<BodyWrapper<Bytes>>) -> BoxFuture<'static, Result<BytesResponse, Error>> {
        let transport = self.clone();
        Box::pin(async move {
            // Authorities demand a Content-Length, so the body cannot be passed on as a stream.
            let (parts, mut body) = request.into_parts();
            let mut whole = Vec::new();
            while let Some(Ok(frame)) = std::future::poll_fn(|cx| Pin::new(&mut body).poll_frame(cx)).await {
                whole.extend_from_slice(&frame.into_data().unwrap_or_default());
            }
            transport
                .send(hyper::Request::from_parts(parts, Bytes::from(whole)))
                .await
                .map_err(|failure| Error::Other(Box::new(failure)))
        })
    }
}

/// Reads `Retry-After`, which is a number of seconds or a date (RFC 9110, section 10.2.3). A past date asks for no pause.
fn parse_pause(value: &HeaderValue) -> Option<Duration> {
    let text = value.to_str().ok()?;
    if let Ok(seconds) = text.parse() {
        return Some(Duration::from_secs(seconds));
    }
    DateTime::parse_from_rfc2822(text).ok()?.signed_duration_since(Utc::now()).to_std().ok()
}
