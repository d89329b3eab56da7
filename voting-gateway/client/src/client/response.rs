//! Reading a response, and turning an error response into an error.

use std::time::Duration;

use bytes::Bytes;
use futures_util::TryStreamExt as _;
use http::header::{CONTENT_LENGTH, DATE, HeaderName, LOCATION, RETRY_AFTER};
use http::{HeaderMap, StatusCode};
use serde::de::DeserializeOwned;
use voting_api::{JobResponse, ProblemBody};
use voting_core::Timestamp;

use super::Client;
use crate::error::{Error, Result};
use crate::notice::Notice;
use crate::problem::Problem;
use crate::system::timestamp;
use crate::transport::{BodyStream, TransportError};

/// Largest response held in memory. A list of 100,000 voters takes about 10 MiB.
const MAX_RESPONSE_BYTES: usize = 32 * 1024 * 1024;

/// A complete, successful response.
#[derive(Debug)]
pub struct Response {
    /// The status, from 200 to 299.
    pub status: StatusCode,
    /// The headers.
    pub headers: HeaderMap,
    /// The body.
    pub bytes: Vec<u8>,
    server: String,
}

impl Response {
    /// Accepts the response of a job if its status is a success.
    pub(super) fn of_job(server: &str, JobResponse { status, body, .. }: JobResponse) -> Result<Self> {
        let malformed =
            |error: http::status::InvalidStatusCode| Error::Malformed { server: server.to_owned(), reason: error.to_string() };
        let status = StatusCode::from_u16(status).map_err(malformed)?;
        let response = Self { status, headers: HeaderMap::new(), bytes: body.into_bytes(), server: server.to_owned() };
        if status.is_success() { Ok(response) } else { Err(refusal(response)) }
    }

    /// Parses the body as JSON. An empty body parses as `()` or `None`.
    pub fn json<T: DeserializeOwned>(&self) -> Result<T> {
        let json = if self.bytes.is_empty() { b"null" } else { self.bytes.as_slice() };
        serde_json::from_slice(json).map_err(|error| Error::Malformed { server: self.server.clone(), reason: error.to_string() })
    }

    /// The gateway's time, to the second, from the header `Date`.
    #[must_use]
    pub fn date(&self) -> Option<Timestamp> {
        httpdate::parse_http_date(text(&self.headers, &DATE)?).ok().map(timestamp)
    }
}

/// A successful response whose body is still arriving.
pub struct Download {
    response: http::Response<BodyStream>,
    received: u64,
    server: String,
}

impl Download {
    /// The length of the body, if the gateway has announced it.
    #[must_use]
    pub fn length(&self) -> Option<u64> {
        text(self.response.headers(), &CONTENT_LENGTH)?.parse().ok()
    }

    /// Number of bytes read so far.
    #[must_use]
    pub const fn received(&self) -> u64 {
        self.received
    }

    /// Returns the next piece of the body, or `None` at its end.
    pub async fn chunk(&mut self) -> Result<Option<Bytes>> {
        let piece = self.response.body_mut().try_next().await;
        let piece = piece.map_err(|error| Error::Interrupted { received: self.received, reason: error.to_string() })?;
        self.received += piece.as_ref().map_or(0, |piece| piece.len() as u64);
        Ok(piece)
    }

    /// Accepts a response if its status is a success.
    pub(super) async fn accept(client: &Client, response: http::Response<BodyStream>) -> Result<Self> {
        let (status, server) = (response.status(), client.address().to_owned());
        if let Some(target) = text(response.headers(), &LOCATION).filter(|_| status.is_redirection()) {
            let reason = format!("it redirects to {target:.200}, and redirections are not followed");
            return Err(Error::Malformed { server, reason });
        }
        let download = Self { response, received: 0, server };
        if status.is_success() {
            return Ok(download);
        }
        let response = download.read_all().await?;
        // A problem has no room for its field, and cannot grow.
        let body: serde_json::Value = serde_json::from_slice(&response.bytes).unwrap_or_default();
        if let Some(field) = body.get("field").and_then(serde_json::Value::as_str) {
            client.notify(Notice::InvalidField(field));
        }
        Err(refusal(response))
    }

    pub(super) async fn read_all(self) -> Result<Response> {
        let (server, (head, mut body)) = (self.server, self.response.into_parts());
        let mut bytes = Vec::new();
        while let Some(piece) = body.try_next().await.map_err(|error| transport_error(&server, error))? {
            if bytes.len() + piece.len() > MAX_RESPONSE_BYTES {
                return Err(Error::Malformed { server, reason: format!("it is longer than {MAX_RESPONSE_BYTES} bytes") });
            }
            bytes.extend_from_slice(&piece);
        }
        Ok(Response { status: head.status, headers: head.headers, bytes, server })
    }
}

pub(super) fn transport_error(server: &str, error: TransportError) -> Error {
    let server = server.to_owned();
    match error {
        TransportError::Unreachable(reason) => Error::Unreachable { server, reason },
        TransportError::Lost(reason) => Error::Lost { server, reason },
    }
}

fn refusal(Response { status, headers, bytes, server }: Response) -> Error {
    let mut body: ProblemBody = serde_json::from_slice(&bytes).unwrap_or_default();
    if body.code.is_empty() && matches!(status, StatusCode::BAD_GATEWAY | StatusCode::GATEWAY_TIMEOUT) {
        return Error::Lost { server, reason: format!("its proxy says {status}") };
    }
    body.status = status.as_u16();
    if body.title.is_empty() {
        status.canonical_reason().unwrap_or("refused").clone_into(&mut body.title);
    }
    let retry_after = text(&headers, &RETRY_AFTER).and_then(|seconds| seconds.parse().ok()).map(Duration::from_secs);
    Problem { body, retry_after }.into()
}

fn text<'a>(headers: &'a HeaderMap, name: &HeaderName) -> Option<&'a str> {
    headers.get(name)?.to_str().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_date_of_http_is_understood() {
        let date = |text: &str| {
            let headers = HeaderMap::from_iter([(DATE, text.parse().unwrap())]);
            Response { status: StatusCode::OK, headers, bytes: Vec::new(), server: String::new() }.date()
        };
        assert_eq!(date("Sun, 06 Nov 1994 08:49:37 GMT"), Some("1994-11-06T08:49:37Z".parse().unwrap()));
        assert_eq!(date("yesterday"), None);
    }
}
