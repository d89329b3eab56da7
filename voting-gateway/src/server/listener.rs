//! The HTTP server: connection limits, timeouts and graceful shutdown.

use std::convert::Infallible;
use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::{TokioIo, TokioTimer};
use poem::endpoint::BoxEndpoint;
use poem::http::header::CONNECTION;
use poem::http::uri::Scheme;
use poem::http::{HeaderValue, StatusCode};
use poem::web::{LocalAddr, RemoteAddr};
use poem::{Addr, IntoResponse, Request};
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::TcpListener;
use tokio::sync::watch;
use tokio::task::JoinSet;
use tracing::debug;
use voting_cluster::shutdown;
use voting_gateway_base::limits::{IDLE_TIMEOUT, MAX_HEADER_BYTES, SHUTDOWN_TIMEOUT};
use voting_gateway_base::problem::{self, Problem};
use voting_gateway_ledger::network;

use super::door::{self, Door, Handshake, Stream};
use super::proxies::{self, Proxies};
use super::slots::{Seat, Slot, SlotPool};
use super::stream::{RequestCounters, TimeoutStream};
use crate::router;
use crate::state::GatewayState;

/// Pause after `accept` fails, for example for lack of file descriptors.
const ACCEPT_PAUSE: Duration = Duration::from_millis(50);
/// Connections that may wait to be accepted: the most that Linux allows by default. With the usual 128, the kernel would drop some
/// when a hall connects at once, and those phones would try again only after a second.
const BACKLOG: i32 = 4_096;
/// Statuses that may be sent before the whole request has arrived.
const EARLY_STATUSES: [StatusCode; 3] =
    [StatusCode::REQUEST_TIMEOUT, StatusCode::PAYLOAD_TOO_LARGE, StatusCode::UNSUPPORTED_MEDIA_TYPE];

/// Serves HTTP until `stop` becomes true, then lets running requests finish.
///
/// # Errors
/// If the listener has no local address. A failed connection does not stop the server.
pub async fn serve(listener: TcpListener, state: GatewayState, stop: watch::Receiver<bool>) -> io::Result<()> {
    serve_doors(vec![Door::plain(listener)], state, stop).await
}

/// Does what [`serve`] does, on several ports.
pub(crate) async fn serve_doors(doors: Vec<Door>, state: GatewayState, mut stop: watch::Receiver<bool>) -> io::Result<()> {
    for door in &doors {
        door.listener.local_addr()?;
        lengthen_backlog(&door.listener);
    }
    let limits = state.config.limits;
    let endpoint: Arc<BoxEndpoint<'static>> = Arc::new(router::build(&state));
    let proxies = Arc::new(state.config.proxies.clone());
    let pool = SlotPool::new("http_connections", limits.connections, limits.connections_per_address);
    let hall = SlotPool::new("meeting_connections", limits.sockets, limits.sockets);
    let mut connections = JoinSet::new();
    let audit = tokio::spawn(network::watch(Arc::clone(&state.monitor), Arc::clone(&state.audit), stop.clone()));
    for first in (0..doors.len()).cycle() {
        while connections.try_join_next().is_some() {}
        let (door, accepted) = tokio::select! {
            accepted = door::accept(&doors, first) => accepted,
            () = shutdown::requested(&mut stop) => break,
        };
        let (stream, remote) = match accepted {
            Ok(accepted) => accepted,
            Err(error) => {
                debug!(%error, "a connection was not accepted");
                tokio::time::sleep(ACCEPT_PAUSE).await;
                continue;
            }
        };
        // A port for both protocols reports IPv4 addresses in the form of IPv6.
        let remote = SocketAddr::new(remote.ip().to_canonical(), remote.port());
        let Ok(local) = stream.local_addr() else { continue };
        // Close a connection over the limit at once: a response would use the resources that the limit protects. A proxy serves
        // many clients, so it has no per-address limit.
        let caller = Some(remote.ip()).filter(|address| !state.config.proxies.include(*address));
        // When a vote opens, every phone in a hall connects again at the same moment.
        let Some(slot) = pool.acquire(caller).or_else(|| hall.acquire_another(caller)) else { continue };
        let _ = stream.set_nodelay(true); // a failure only adds latency
        let server = Server {
            endpoint: Arc::clone(door.endpoint.as_ref().unwrap_or(&endpoint)),
            handshake: door.handshake.clone(),
            proxies: Arc::clone(&proxies),
            hall: Arc::clone(&hall),
            local,
            header_timeout: limits.header_timeout,
        };
        connections.spawn(server.connection(stream, remote, stop.clone(), slot));
    }
    drop(doors);
    let requests = async { while connections.join_next().await.is_some() {} };
    let _ = tokio::time::timeout(SHUTDOWN_TIMEOUT, async { tokio::join!(requests, state.live.stop()) }).await;
    let _ = audit.await; // it writes the last refusals before it ends
    Ok(())
}

fn lengthen_backlog(listener: &TcpListener) {
    if let Err(error) = socket2::SockRef::from(listener).listen(BACKLOG) {
        debug!(%error, "the listener keeps its short backlog");
    }
}

/// Does what [`serve`] does besides listening, for a gateway whose requests arrive in another way.
pub(crate) async fn serve_without_listener(state: GatewayState, stop: watch::Receiver<bool>) {
    network::watch(Arc::clone(&state.monitor), Arc::clone(&state.audit), stop).await;
    let _ = tokio::time::timeout(SHUTDOWN_TIMEOUT, state.live.stop()).await;
}

/// The settings that all connections share.
struct Server {
    endpoint: Arc<BoxEndpoint<'static>>,
    handshake: Option<Arc<dyn Handshake>>,
    proxies: Arc<Proxies>,
    /// The pool of the connections that follow a meeting.
    hall: Arc<SlotPool>,
    /// The listening address.
    local: SocketAddr,
    header_timeout: Duration,
}

impl Server {
    async fn connection(
        self,
        mut stream: impl AsyncRead + AsyncWrite + Unpin + Send + 'static,
        remote: SocketAddr,
        mut stop: watch::Receiver<bool>,
        slot: Slot,
    ) {
        let (mut remote, mut read, mut slot) = (remote, Vec::new(), Some(slot));
        if self.proxies.sends_proxy_header(remote.ip()) {
            let header = tokio::time::timeout(self.header_timeout, proxies::read_proxy_header(&mut stream)).await;
            let Ok(Ok((caller, rest))) = header else {
                return debug!(%remote, introduced = ?header, "a proxy did not say whose connection this is");
            };
            read = rest;
            if let Some(caller) = caller {
                remote = SocketAddr::new(caller, 0);
                // The client may itself be a proxy.
                if !self.proxies.include(caller) {
                    slot = slot.and_then(|slot| slot.assign_to(caller)).or_else(|| self.hall.acquire_another(Some(caller)));
                }
            }
        }
        let Some(slot) = slot else { return };
        let stream: Box<dyn Stream> = match &self.handshake {
            None => Box::new(stream),
            Some(handshake) => {
                let securing = handshake.accept(Box::new(TimeoutStream::below_tls(stream, std::mem::take(&mut read))));
                let secured = tokio::select! {
                    secured = tokio::time::timeout(self.header_timeout, securing) => secured,
                    () = shutdown::requested(&mut stop) => return,
                };
                match secured.unwrap_or_else(|late| Err(late.into())) {
                    Ok(secured) => secured,
                    Err(error) => return debug!(%error, "a TLS handshake failed"),
                }
            }
        };
        if let Err(error) = self.requests(stream, slot, remote, read, &mut stop).await {
            debug!(%error, "a connection ended");
        }
    }

    async fn requests(
        self,
        stream: Box<dyn Stream>,
        slot: Slot,
        peer: SocketAddr,
        read: Vec<u8>,
        stop: &mut watch::Receiver<bool>,
    ) -> hyper::Result<()> {
        let Self { endpoint, handshake, proxies, hall, local, header_timeout } = self;
        let is_secure = handshake.is_some();
        let (requests, seat) = (Arc::new(RequestCounters::default()), Seat::new(slot, hall));
        let stream = TimeoutStream::new(stream, read, header_timeout, Arc::clone(&requests));
        let own_seat = seat.clone();
        let service = service_fn(move |request: hyper::Request<hyper::body::Incoming>| {
            requests.received();
            let caller = SocketAddr::new(proxies.caller(peer.ip(), request.headers()), peer.port());
            let addresses = (LocalAddr(Addr::SocketAddr(local)), RemoteAddr(Addr::SocketAddr(caller)));
            let (endpoint, requests, seat) = (Arc::clone(&endpoint), Arc::clone(&requests), seat.clone());
            async move {
                let scheme = if is_secure { Scheme::HTTPS } else { Scheme::HTTP };
                let mut request = Request::from((request, addresses.0, addresses.1, scheme));
                request.extensions_mut().insert(seat.clone());
                // A separate task confines a panic to this request.
                let mut response = match tokio::spawn(async move { endpoint.call(request).await }).await {
                    Ok(Ok(response)) => response,
                    Ok(Err(error)) => problem::error_response(error).await,
                    Err(panic) => Problem::internal(panic).into_response(),
                };
                // The header timeout does not apply to a WebSocket.
                if response.status() != StatusCode::SWITCHING_PROTOCOLS {
                    let is_early = EARLY_STATUSES.contains(&response.status());
                    requests.responded(is_early);
                    // Browsers keep several connections open. Idle ones must not crowd out new clients.
                    if is_early || seat.is_scarce() {
                        response.headers_mut().insert(CONNECTION, HeaderValue::from_static("close"));
                    }
                }
                Ok::<_, Infallible>(hyper::Response::from(response))
            }
        });
        let mut builder = http1::Builder::new();
        builder
            .timer(TokioTimer::new())
            .header_read_timeout(IDLE_TIMEOUT)
            .max_buf_size(MAX_HEADER_BYTES.max(8 * 1024))
            .half_close(false);
        let connection = builder.serve_connection(TokioIo::new(stream), service).with_upgrades();
        tokio::pin!(connection);
        let ended = tokio::select! {
            result = connection.as_mut() => result,
            () = shutdown::requested(stop) => {
                connection.as_mut().graceful_shutdown();
                connection.await
            }
        };
        own_seat.close();
        ended
    }
}

#[cfg(test)]
mod tests {
    use poem::EndpointExt as _;
    use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _, DuplexStream};
    use tokio::time::{sleep, timeout};

    use super::*;

    const REQUEST: &[u8] = b"GET / HTTP/1.1\r\nHost: x\r\n\r\n";
    const WINDOW: usize = 1_024;

    /// Connects in memory, so that time can be simulated, to a server whose responses have `bytes` bytes.
    fn connect(pool: &Arc<SlotPool>, bytes: usize) -> DuplexStream {
        connect_through(None, pool, bytes)
    }

    fn connect_through(handshake: Option<Arc<dyn Handshake>>, pool: &Arc<SlotPool>, bytes: usize) -> DuplexStream {
        connect_to(poem::endpoint::make_sync(move |_| vec![0u8; bytes].into_response()).boxed(), handshake, pool)
    }

    fn connect_to(endpoint: BoxEndpoint<'static>, handshake: Option<Arc<dyn Handshake>>, pool: &Arc<SlotPool>) -> DuplexStream {
        let ((ours, theirs), endpoint) = (tokio::io::duplex(WINDOW), Arc::new(endpoint));
        let local = SocketAddr::from(([127, 0, 0, 1], 1));
        let hall = SlotPool::new("hall", 0, 0);
        let server = Server { endpoint, handshake, proxies: Arc::default(), hall, local, header_timeout: Duration::from_secs(10) };
        let slot = pool.acquire(Some(local.ip())).unwrap();
        tokio::spawn(async move {
            let (_running, stop) = watch::channel(false);
            server.connection(theirs, local, stop, slot).await;
        });
        ours
    }

    async fn ask(stream: &mut DuplexStream, request: &[u8]) -> String {
        stream.write_all(request).await.unwrap();
        let mut answer = Vec::with_capacity(WINDOW);
        stream.read_buf(&mut answer).await.unwrap();
        String::from_utf8(answer).unwrap()
    }

    #[tokio::test(start_paused = true)]
    async fn a_connection_rests_longer_than_proxies_keep_theirs_but_not_within_a_header() {
        let mut stream = connect(&SlotPool::new("places", 1, 1), 0);
        for _ in 0..3 {
            assert!(ask(&mut stream, REQUEST).await.starts_with("HTTP/1.1 200 "));
            sleep(Duration::from_secs(121)).await;
        }
        assert_eq!(timeout(Duration::from_secs(11), ask(&mut stream, &REQUEST[..20])).await.unwrap(), "");
    }

    #[tokio::test(start_paused = true)]
    async fn a_held_request_learns_that_its_client_has_hung_up() {
        let (sender, mut seats) = tokio::sync::mpsc::unbounded_channel::<Seat>();
        let hold = move |request: Request| {
            sender.send(request.extensions().get::<Seat>().unwrap().clone()).unwrap();
            std::future::pending::<poem::Response>()
        };
        let mut stream = connect_to(poem::endpoint::make(hold).boxed(), None, &SlotPool::new("places", 1, 1));
        stream.write_all(REQUEST).await.unwrap();
        let seat = seats.recv().await.unwrap();
        assert!(timeout(Duration::from_secs(1), seat.closed()).await.is_err());
        drop(stream);
        timeout(Duration::from_secs(1), seat.closed()).await.unwrap();
    }

    /// Waits for one byte. Then it buffers what is written until it is flushed, as TLS does.
    struct Buffering;

    impl Handshake for Buffering {
        fn accept(&self, mut stream: Box<dyn Stream>) -> futures_util::future::BoxFuture<'static, io::Result<Box<dyn Stream>>> {
            Box::pin(async move {
                stream.read_u8().await?;
                let buffered: Box<dyn Stream> = Box::new(tokio::io::BufWriter::with_capacity(64 * WINDOW, stream));
                Ok(buffered)
            })
        }
    }

    #[tokio::test(start_paused = true)]
    async fn neither_an_unfinished_handshake_nor_an_unread_answer_keeps_its_place() {
        for (sent, seconds) in [(Vec::new(), 11), ([b"!".as_slice(), REQUEST].concat(), 121)] {
            let pool = SlotPool::new("places", 1, 1);
            let mut stream = connect_through(Some(Arc::new(Buffering)), &pool, 10 * WINDOW);
            stream.write_all(&sent).await.unwrap();
            sleep(Duration::from_secs(seconds - 2)).await;
            assert_eq!(*pool.in_use().borrow(), 1);
            sleep(Duration::from_secs(2)).await;
            assert_eq!(*pool.in_use().borrow(), 0);
        }
    }

    #[tokio::test(start_paused = true)]
    async fn connections_that_rest_leave_room_for_others() {
        for pool in [SlotPool::new("places", 100, 4), SlotPool::new("places", 4, 100)] {
            let mut browsers = Vec::new();
            for number in 0..10 {
                let mut stream = connect(&pool, 0);
                assert_eq!(ask(&mut stream, REQUEST).await.contains("connection: close"), number >= 2);
                browsers.push(stream);
            }
        }
    }

    #[tokio::test(start_paused = true)]
    async fn an_answer_may_be_taken_slowly_but_not_never() {
        let pool = SlotPool::new("places", 1, 1);
        let mut stream = connect(&pool, 100 * WINDOW);
        stream.write_all(REQUEST).await.unwrap();
        for _ in 0..10 {
            sleep(Duration::from_secs(50)).await;
            stream.read_exact(&mut [0; WINDOW]).await.unwrap();
        }
        sleep(Duration::from_secs(1_000)).await;
        assert_eq!(*pool.in_use().borrow(), 0);
    }
}
