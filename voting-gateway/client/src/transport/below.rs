//! The way to a gateway that is mounted below another one.

use std::sync::Arc;

use async_trait::async_trait;
use bytes::Bytes;
use url::Url;

use super::{BodyStream, Socket, Transport, TransportError};

/// Puts a path before that of every request.
pub(crate) struct Below {
    outer: Arc<dyn Transport>,
    /// It begins with a slash, and does not end with one.
    path: String,
    url: Url,
}

impl Below {
    /// `url` is the address of the outer gateway.
    pub(crate) fn new(outer: Arc<dyn Transport>, mut url: Url, path: String) -> Self {
        let whole = format!("{}{path}/", url.path().trim_end_matches('/'));
        url.set_path(&whole);
        Self { outer, path, url }
    }

    fn redirected(&self, mut request: http::Request<Bytes>) -> Result<http::Request<Bytes>, TransportError> {
        let uri = format!("{}{}", self.path, request.uri()).parse::<http::Uri>();
        *request.uri_mut() = uri.map_err(|error| TransportError::Unreachable(error.to_string()))?;
        Ok(request)
    }
}

#[async_trait]
impl Transport for Below {
    async fn send(&self, request: http::Request<Bytes>) -> Result<http::Response<BodyStream>, TransportError> {
        self.outer.send(self.redirected(request)?).await
    }

    async fn upgrade(&self, request: http::Request<Bytes>) -> Result<Box<dyn Socket>, TransportError> {
        self.outer.upgrade(self.redirected(request)?).await
    }

    fn url(&self) -> Option<Url> {
        Some(self.url.clone())
    }
}
