//! How requests reach a gateway.

mod below;
mod network;

use async_trait::async_trait;
use bytes::Bytes;
use futures_util::stream::BoxStream;
use tokio::io::{AsyncRead, AsyncWrite};
use url::Url;

pub(crate) use self::below::Below;
pub use self::network::{HttpTransport, parse_url, root_cause, with_tls};

/// The body of a response, piece by piece.
pub type BodyStream = BoxStream<'static, Result<Bytes, TransportError>>;

/// A connection that has switched from HTTP to another protocol.
pub trait Socket: AsyncRead + AsyncWrite + Send + Unpin {}

impl<T: AsyncRead + AsyncWrite + Send + Unpin> Socket for T {}

/// Carries requests to one gateway.
///
/// The client adds tokens, size limits, timeouts and retries. A transport must not repeat a request or follow a redirection.
#[async_trait]
pub trait Transport: Send + Sync + 'static {
    /// Sends a request, whose URI is a path with a query. Any response is a success here, whatever its status.
    ///
    /// The future may be dropped at any time. The gateway may then still act on the request.
    async fn send(&self, request: http::Request<Bytes>) -> Result<http::Response<BodyStream>, TransportError>;

    /// Sends a request to switch protocols, and returns the connection after status 101. Only live updates need this.
    async fn upgrade(&self, _request: http::Request<Bytes>) -> Result<Box<dyn Socket>, TransportError> {
        Err(TransportError::Unreachable("this transport cannot carry a WebSocket".to_owned()))
    }

    /// The gateway's address, which names it in errors and in the wallet. Without one, it is `http://embedded/`.
    fn url(&self) -> Option<Url> {
        None
    }
}

/// Why a request got no complete response. If in doubt, use [`Self::Lost`].
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum TransportError {
    /// The gateway has seen nothing of the request.
    #[error("{0}")]
    Unreachable(String),
    /// The gateway may have acted on the request.
    #[error("{0}")]
    Lost(String),
}
