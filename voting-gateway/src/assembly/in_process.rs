//! Carries a client's requests to a server in the same process. They take the same way as any other, but need no socket.

use std::sync::Arc;

use async_trait::async_trait;
use bytes::Bytes;
use futures_util::{StreamExt as _, TryFutureExt as _, TryStreamExt as _};
use hyper::service::service_fn;
use hyper::{client, server};
use hyper_util::rt::TokioIo;
use poem::endpoint::BoxEndpoint;
use poem::http::uri::Scheme;
use poem::web::{LocalAddr, RemoteAddr};
use poem::{Endpoint as _, http};
use tokio::sync::watch;
use voting_client::transport::Socket;
use voting_client::{BodyStream, Transport, TransportError};
use voting_gateway_base::problem;

/// What a live connection holds in each direction before the writer waits, like a socket's buffer.
const PIPE_BYTES: usize = 64 * 1024;

/// Hands requests to a gateway's endpoint.
pub(super) struct InProcess {
    endpoint: Arc<BoxEndpoint<'static>>,
    stopping: watch::Receiver<bool>,
}

impl InProcess {
    pub(super) fn new(endpoint: BoxEndpoint<'static>, stopping: watch::Receiver<bool>) -> Self {
        Self { endpoint: Arc::new(endpoint), stopping }
    }

    fn check_running(&self) -> Result<(), TransportError> {
        if *self.stopping.borrow() || self.stopping.has_changed().is_err() {
            return Err(TransportError::Unreachable("the server has stopped".to_owned()));
        }
        Ok(())
    }
}

#[async_trait]
impl Transport for InProcess {
    async fn send(&self, request: http::Request<Bytes>) -> Result<http::Response<BodyStream>, TransportError> {
        self.check_running()?;
        let (head, body) = request.into_parts();
        let mut request = poem::Request::builder().method(head.method).uri(head.uri).body(body);
        *request.headers_mut() = head.headers;
        let response = call(Arc::clone(&self.endpoint), request).await?;
        let (head, body) = response.into_parts();
        let mut response = http::Response::new(body.into_bytes_stream().map_err(lost).boxed());
        (*response.status_mut(), *response.headers_mut()) = (head.status, head.headers);
        Ok(response)
    }

    /// poem can only take over a connection that hyper serves, so this request does go through HTTP, on a pipe in memory.
    async fn upgrade(&self, request: http::Request<Bytes>) -> Result<Box<dyn Socket>, TransportError> {
        self.check_running()?;
        let (near, far) = tokio::io::duplex(PIPE_BYTES);
        let endpoint = Arc::clone(&self.endpoint);
        let service = service_fn(move |request: hyper::Request<hyper::body::Incoming>| {
            let request = poem::Request::from((request, LocalAddr::default(), RemoteAddr::default(), Scheme::HTTP));
            call(Arc::clone(&endpoint), request).map_ok(hyper::Response::from)
        });
        tokio::spawn(server::conn::http1::Builder::new().serve_connection(TokioIo::new(far), service).with_upgrades());

        let (mut sender, connection) = client::conn::http1::handshake(TokioIo::new(near)).await.map_err(lost)?;
        tokio::spawn(connection.with_upgrades());
        let response = sender.send_request(request.map(|_| String::new())).await.map_err(lost)?;
        if response.status() != http::StatusCode::SWITCHING_PROTOCOLS {
            return Err(TransportError::Unreachable(format!("a WebSocket is refused with {}", response.status())));
        }
        Ok(Box::new(TokioIo::new(hyper::upgrade::on(response).await.map_err(lost)?)))
    }
}

/// Runs a handler in a task of its own. As with a connection that breaks, a caller that gives up must not stop it halfway.
async fn call(endpoint: Arc<BoxEndpoint<'static>>, request: poem::Request) -> Result<poem::Response, TransportError> {
    match tokio::spawn(async move { endpoint.call(request).await }).await.map_err(lost)? {
        Ok(response) => Ok(response),
        Err(error) => Ok(problem::error_response(error).await),
    }
}

fn lost(error: impl ToString) -> TransportError {
    TransportError::Lost(error.to_string())
}
