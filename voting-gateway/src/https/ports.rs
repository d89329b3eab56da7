//! What happens on the two public ports.

use std::io::{self, ErrorKind};
use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr};
use std::sync::Arc;

use futures_util::future::BoxFuture;
use poem::endpoint::BoxEndpoint;
use poem::http::StatusCode;
use poem::http::header::{CONNECTION, LOCATION};
use poem::{EndpointExt as _, Request, Response};
use rustls::ServerConfig;
use tokio::net::TcpListener;
use tokio_rustls::TlsAcceptor;

use super::acme::OpenChallenge;
use super::certificate::Current;
use crate::server::door::{Handshake, Stream};

const CHALLENGE_PATH: &str = "/.well-known/acme-challenge/";
const NOT_YET: &str = "This voting server has no certificate yet. If it is yours, `voting doctor --config FILE` says why.\n";

/// Listens at an address. On a machine without IPv6, the address for every interface becomes that of IPv4.
pub(super) async fn bind(address: SocketAddr) -> io::Result<TcpListener> {
    match TcpListener::bind(address).await {
        Err(error)
            if address.ip() == Ipv6Addr::UNSPECIFIED
                && !matches!(error.kind(), ErrorKind::AddrInUse | ErrorKind::PermissionDenied) =>
        {
            TcpListener::bind((Ipv4Addr::UNSPECIFIED, address.port())).await
        }
        bound => bound,
    }
}

/// Begins TLS with whichever certificate is current.
pub(super) struct Tls(TlsAcceptor);

impl Tls {
    pub(super) fn new(current: Arc<Current>) -> Result<Self, rustls::Error> {
        #[expect(deprecated, reason = "ring has no post-quantum key exchange; see rustls in Cargo.toml")]
        let builder = ServerConfig::builder_with_provider(Arc::new(rustls::crypto::ring::default_provider()));
        let mut config = builder.with_safe_default_protocol_versions()?.with_no_client_auth().with_cert_resolver(current);
        config.alpn_protocols = vec![b"http/1.1".to_vec()];
        Ok(Self(TlsAcceptor::from(Arc::new(config))))
    }
}

impl Handshake for Tls {
    fn accept(&self, stream: Box<dyn Stream>) -> BoxFuture<'static, io::Result<Box<dyn Stream>>> {
        let accepting = self.0.accept(stream);
        Box::pin(async move {
            let secured: Box<dyn Stream> = Box::new(accepting.await?);
            Ok(secured)
        })
    }
}

/// Returns what plain HTTP gets. It leads only to `origin`, whichever host a request names.
pub(super) fn redirect(origin: String, current: Arc<Current>, challenge: OpenChallenge) -> BoxEndpoint<'static> {
    let respond = move |request: Request| {
        let response = Response::builder().header(CONNECTION, "close");
        if let Some(asked) = request.uri().path().strip_prefix(CHALLENGE_PATH) {
            let open = challenge.lock().clone();
            return match open {
                Some((token, answer)) if token == asked => response.content_type("application/octet-stream").body(answer),
                _ => response.status(StatusCode::NOT_FOUND).finish(),
            };
        }
        if current.get().is_none() {
            return response.status(StatusCode::SERVICE_UNAVAILABLE).content_type("text/plain; charset=utf-8").body(NOT_YET);
        }
        let target = request.uri().path_and_query().map(|target| target.as_str()).filter(|target| target.starts_with('/'));
        response.status(StatusCode::PERMANENT_REDIRECT).header(LOCATION, format!("{origin}{}", target.unwrap_or("/"))).finish()
    };
    poem::endpoint::make_sync(respond).boxed()
}
