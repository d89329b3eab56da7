//! The ports of a server. They share its limits and timeouts.

use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::task::Poll;

use futures_util::future::BoxFuture;
use poem::endpoint::BoxEndpoint;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::{TcpListener, TcpStream};

/// A connection, with or without TLS.
pub(crate) trait Stream: AsyncRead + AsyncWrite + Unpin + Send {}

impl<S: AsyncRead + AsyncWrite + Unpin + Send> Stream for S {}

/// Secures a new connection. The listener limits how long that takes.
pub(crate) trait Handshake: Send + Sync {
    fn accept(&self, stream: Box<dyn Stream>) -> BoxFuture<'static, io::Result<Box<dyn Stream>>>;
}

/// A port, and what happens behind it.
pub(crate) struct Door {
    pub(crate) listener: TcpListener,
    pub(crate) handshake: Option<Arc<dyn Handshake>>,
    /// What answers in place of the gateway.
    pub(crate) endpoint: Option<Arc<BoxEndpoint<'static>>>,
}

impl Door {
    /// Returns a door to the gateway, for plain HTTP.
    pub(crate) fn plain(listener: TcpListener) -> Self {
        Self { listener, handshake: None, endpoint: None }
    }
}

/// Waits for a connection at any door. It looks at door number `first` first, so that a busy one does not starve the others.
pub(super) async fn accept(doors: &[Door], first: usize) -> (&Door, io::Result<(TcpStream, SocketAddr)>) {
    std::future::poll_fn(move |cx| {
        for door in doors.iter().cycle().skip(first).take(doors.len()) {
            if let Poll::Ready(accepted) = door.listener.poll_accept(cx) {
                return Poll::Ready((door, accepted));
            }
        }
        Poll::Pending
    })
    .await
}
