//! Direct links between nodes: TCP with TLS 1.3, authenticated by key.
//!
//! ```text
//!  send ─▶ queue of the peer ─▶ writer ═══ TLS ═══▶ reader ─▶ inbox ─▶ receive
//! ```
//!
//! Two nodes share one connection. If both listen, the one with the smaller name dials. A node that does not listen, such as a
//! gateway, always dials. A new connection replaces the old one, so a restarted node is reachable at once. Redials back off
//! with jitter, and a malformed frame closes the connection.
//!
//! Sending fails when the peer's queue is full, and reading pauses when the inbox is. The limits and timeouts are the constants
//! here and in `peer.rs`; `frame.rs` has the layout.

mod frame;
mod identity;
mod idle;
mod peer;

use std::collections::{BTreeMap, HashMap};
use std::fmt;
use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use async_trait::async_trait;
use bytes::{Bytes, BytesMut};
use futures_util::FutureExt as _;
use parking_lot::Mutex;
use thiserror::Error;
use tokio::io::{AsyncBufReadExt as _, AsyncRead, AsyncWrite, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc, oneshot, watch};
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep, timeout};
use tokio_rustls::{TlsAcceptor, TlsConnector};
use tracing::{debug, info, warn};
use voting_core::crypto::{PublicKey, SigningKey};
use voting_core::seams::transport::MAX_MESSAGE_BYTES;
use voting_core::seams::{Envelope, MessageKind, NodeName, Transport, TransportError};

use super::MAX_WAIT;
use crate::shutdown;
pub(crate) use frame::Frame;
use identity::Identity;
use idle::IdleTimeoutReader;
pub use peer::LinkStatus;
use peer::Peer;

/// The timeout of a TLS handshake.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(5);
/// The maximum number of unauthenticated connections.
const MAX_HANDSHAKES: usize = 64;
/// First pause before a peer is dialled again; it doubles up to [`MAX_REDIAL_DELAY`].
const MIN_REDIAL_DELAY: Duration = Duration::from_millis(50);
/// The longest delay between dials, which bounds how long a restarted peer waits.
const MAX_REDIAL_DELAY: Duration = Duration::from_secs(1);
/// Time between two pings.
const PING_INTERVAL: Duration = Duration::from_secs(1);
/// A link that is silent for this long is dead, even if its connection looks open.
const IDLE_TIMEOUT: Duration = Duration::from_secs(3);
/// The capacity of the inbox that all peers share. Reading pauses when it is full.
const INBOX_MESSAGES: usize = 4_096;
/// Bytes received and not yet taken.
const INBOX_BYTES: usize = 64 * 1024 * 1024;
/// Bytes gathered for one write.
const WRITE_BYTES: usize = 64 * 1024;

const _: () = assert!(MAX_MESSAGE_BYTES < INBOX_BYTES, "every message fits the inbox");

/// A node to talk to.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DirectPeer {
    /// Its name in the network.
    pub name: NodeName,
    /// The key that it proves in the handshake.
    pub key: PublicKey,
    /// `HOST:PORT`, resolved at every dial. `None` for a peer that dials in.
    pub address: Option<String>,
}

/// The configuration of a [`DirectTransport`].
#[derive(Clone)]
pub struct DirectConfig {
    /// Its name.
    pub name: NodeName,
    /// Its secret key.
    pub key: SigningKey,
    /// The address to listen on; `None` for a node that only dials.
    pub listen: Option<SocketAddr>,
    /// Its peers.
    pub peers: Vec<DirectPeer>,
}

impl fmt::Debug for DirectConfig {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { name, key, listen, peers } = self;
        f.debug_struct("DirectConfig")
            .field("name", name)
            .field("key", &key.public())
            .field("listen", listen)
            .field("peers", peers)
            .finish()
    }
}

/// Why direct links cannot be set up.
#[derive(Debug, Error)]
#[non_exhaustive]
pub enum DirectError {
    /// The address cannot be listened on.
    #[error("{address} cannot be listened on: {source}")]
    Listen {
        /// The address.
        address: SocketAddr,
        /// The I/O error.
        source: io::Error,
    },
    /// The key cannot be used for TLS.
    #[error("the key cannot be used for links: {0}")]
    Key(rustls::Error),
    /// Two peers with one name or one key, or this node itself among its peers.
    #[error("{0} is among the peers twice, or is this node itself")]
    Duplicate(NodeName),
    /// Neither side could ever dial.
    #[error("{0} has no address, and this node accepts no connections: they could never meet")]
    Unreachable(NodeName),
}

type InboxItem = (Envelope, u64, OwnedSemaphorePermit);

/// A [`Transport`] over direct links.
pub struct DirectTransport {
    shared: Arc<Shared>,
    inbox: tokio::sync::Mutex<mpsc::Receiver<InboxItem>>,
    local: Option<SocketAddr>,
    tasks: Mutex<JoinSet<()>>,
}

struct Shared {
    name: NodeName,
    peers: BTreeMap<NodeName, Arc<Peer>>,
    identity: Identity,
    inbox: mpsc::Sender<InboxItem>,
    room: Arc<Semaphore>,
    pending_acks: Mutex<HashMap<u64, oneshot::Sender<()>>>,
    next: AtomicU64,
    closed: watch::Sender<bool>,
}

/// Unregisters an expected acknowledgement when dropped.
struct PendingAck<'a>(&'a Shared, u64);

impl Drop for PendingAck<'_> {
    fn drop(&mut self) {
        self.0.pending_acks.lock().remove(&self.1);
    }
}

impl DirectTransport {
    /// Listens and begins to dial; does not wait for any peer.
    ///
    /// # Errors
    /// [`DirectError`].
    pub async fn start(config: DirectConfig) -> Result<Self, DirectError> {
        check(&config)?;
        let keys = config.peers.iter().map(|peer| (peer.name.clone(), peer.key));
        let identity = Identity::new(&config.key, keys).map_err(DirectError::Key)?;
        let (sender, inbox) = mpsc::channel(INBOX_MESSAGES);
        let mut start = [0; 8];
        // Start at a random number, so that acknowledgements from before a restart do not match. This is best effort.
        let _ = getrandom::fill(&mut start);
        let shared = Arc::new(Shared {
            name: config.name.clone(),
            peers: config.peers.iter().map(|peer| (peer.name.clone(), Arc::new(Peer::new(peer.name.clone())))).collect(),
            identity,
            inbox: sender,
            room: Arc::new(Semaphore::new(INBOX_BYTES)),
            pending_acks: Mutex::default(),
            next: AtomicU64::new(u64::from_be_bytes(start) | 1),
            closed: watch::Sender::new(false),
        });
        let mut tasks = JoinSet::new();
        let mut local = None;
        if let Some(address) = config.listen {
            let listener = TcpListener::bind(address).await.map_err(|source| DirectError::Listen { address, source })?;
            local = listener.local_addr().ok();
            let server = shared.identity.server().map_err(DirectError::Key)?;
            tasks.spawn(accept(Arc::clone(&shared), listener, TlsAcceptor::from(server)).boxed());
        }
        for peer in config.peers {
            let Some(address) = peer.address.filter(|_| config.listen.is_none() || config.name < peer.name) else { continue };
            let connector = TlsConnector::from(shared.identity.client(&peer.name).map_err(DirectError::Key)?);
            tasks.spawn(dial(Arc::clone(&shared), Arc::clone(&shared.peers[&peer.name]), address, connector).boxed());
        }
        Ok(Self { shared, inbox: tokio::sync::Mutex::new(inbox), local, tasks: Mutex::new(tasks) })
    }

    /// The address to listen on.
    #[must_use]
    pub const fn local_addr(&self) -> Option<SocketAddr> {
        self.local
    }

    /// Returns the status of each link, sorted by peer name.
    #[must_use]
    pub fn links(&self) -> Vec<LinkStatus> {
        self.shared.peers.values().map(|peer| peer.status()).collect()
    }

    /// Closes all connections and frees the port. Later calls return [`TransportError::Closed`].
    pub async fn close(&self) {
        self.shared.closed.send_replace(true);
        let mut tasks = std::mem::take(&mut *self.tasks.lock());
        tasks.shutdown().await;
    }

    fn check(&self, bytes: &Bytes) -> Result<(), TransportError> {
        if *self.shared.closed.borrow() {
            return Err(TransportError::Closed);
        }
        if bytes.len() > MAX_MESSAGE_BYTES {
            return Err(TransportError::TooLarge { actual: bytes.len() });
        }
        Ok(())
    }

    fn post(&self, to: &NodeName, kind: MessageKind, ack_id: u64, bytes: Bytes) -> Result<(), TransportError> {
        self.check(&bytes)?;
        let peer = self.shared.peers.get(to).ok_or_else(|| TransportError::UnknownNode(to.clone()))?;
        if peer.put(Frame::Message { kind, ack_id, bytes }) { Ok(()) } else { Err(TransportError::Full(to.clone())) }
    }
}

fn check(config: &DirectConfig) -> Result<(), DirectError> {
    for (index, peer) in config.peers.iter().enumerate() {
        let is_double = config.peers[..index].iter().any(|other| other.name == peer.name || other.key == peer.key);
        if is_double || peer.name == config.name || peer.key == config.key.public() {
            return Err(DirectError::Duplicate(peer.name.clone()));
        }
        if peer.address.is_none() && config.listen.is_none() {
            return Err(DirectError::Unreachable(peer.name.clone()));
        }
    }
    Ok(())
}

#[async_trait]
impl Transport for DirectTransport {
    fn name(&self) -> &NodeName {
        &self.shared.name
    }

    async fn send(&self, to: &NodeName, kind: MessageKind, bytes: Bytes) -> Result<(), TransportError> {
        self.post(to, kind, 0, bytes)
    }

    async fn broadcast(&self, kind: MessageKind, bytes: Bytes) -> Result<(), TransportError> {
        self.check(&bytes)?;
        for name in self.shared.peers.keys() {
            let _ = self.post(name, kind, 0, bytes.clone()); // best effort: skip a peer whose queue is full
        }
        Ok(())
    }

    async fn send_acknowledged(
        &self,
        to: &NodeName,
        kind: MessageKind,
        bytes: Bytes,
        patience: Duration,
    ) -> Result<(), TransportError> {
        let number = self.shared.next.fetch_add(1, Ordering::Relaxed).max(1);
        let (taken, waiting) = oneshot::channel();
        self.shared.pending_acks.lock().insert(number, taken);
        let _pending = PendingAck(&self.shared, number);
        self.post(to, kind, number, bytes)?;
        let mut closed = self.shared.closed.subscribe();
        tokio::select! {
            taken = timeout(patience.min(MAX_WAIT), waiting) => match taken {
                Ok(Ok(())) => Ok(()),
                _ => Err(TransportError::NotAcknowledged { to: to.clone(), after: patience }),
            },
            () = shutdown::requested(&mut closed) => Err(TransportError::Closed),
        }
    }

    async fn receive(&self) -> Result<Envelope, TransportError> {
        let mut closed = self.shared.closed.subscribe();
        let (envelope, ack_id, _room) = tokio::select! {
            biased;
            () = shutdown::requested(&mut closed) => return Err(TransportError::Closed),
            // Both the lock and `recv` are cancel-safe, so no message is lost.
            received = async { self.inbox.lock().await.recv().await } => received.ok_or(TransportError::Closed)?,
        };
        if ack_id != 0
            && let Some(peer) = self.shared.peers.get(&envelope.from)
        {
            peer.put_control(Frame::Ack(ack_id));
        }
        Ok(envelope)
    }
}

/// Accepts connections until the transport is closed.
async fn accept(shared: Arc<Shared>, listener: TcpListener, acceptor: TlsAcceptor) {
    let strangers = Arc::new(Semaphore::new(MAX_HANDSHAKES));
    let mut connections = JoinSet::new();
    loop {
        while connections.try_join_next().is_some() {}
        let (stream, from) = match listener.accept().await {
            Ok(accepted) => accepted,
            Err(error) => {
                debug!(%error, "a connection was not accepted");
                sleep(MIN_REDIAL_DELAY).await;
                continue;
            }
        };
        let Ok(stranger) = Arc::clone(&strangers).try_acquire_owned() else {
            debug!(%from, "too many connections have not said who they are; this one is closed");
            continue;
        };
        let (shared, acceptor) = (Arc::clone(&shared), acceptor.clone());
        connections.spawn(async move {
            let _ = stream.set_nodelay(true); // without it messages are only slower
            let stream = match timeout(HANDSHAKE_TIMEOUT, acceptor.accept(stream)).await {
                Ok(Ok(stream)) => stream,
                Ok(Err(error)) => return debug!(%from, %error, "a stranger"),
                Err(_) => return debug!(%from, "a handshake took too long"),
            };
            drop(stranger);
            let name = shared.identity.name_of(stream.get_ref().1.peer_certificates());
            let peer = name.and_then(|name| shared.peers.get(&name).cloned());
            if let Some(peer) = peer {
                run_connection(&shared, &peer, stream).await;
            }
        });
    }
}

/// Keeps a connection to a peer until the transport is closed.
async fn dial(shared: Arc<Shared>, peer: Arc<Peer>, address: String, connector: TlsConnector) {
    let mut pause = MIN_REDIAL_DELAY;
    loop {
        match timeout(HANDSHAKE_TIMEOUT, connect(&address, &connector)).await {
            Ok(Ok(stream)) => {
                pause = MIN_REDIAL_DELAY;
                run_connection(&shared, &peer, stream).await;
            }
            Ok(Err(error)) => peer.update_status(|status| status.last_error = Some(error.to_string())),
            Err(_) => peer.update_status(|status| status.last_error = Some("no connection in time".to_owned())),
        }
        // Half of the delay is random, so that the peers of a restarted node do not all dial at once.
        sleep(pause / 2 + pause.mul_f64(jitter() / 2.0)).await;
        pause = (pause * 2).min(MAX_REDIAL_DELAY);
    }
}

/// Returns a random number between 0 and 1.
fn jitter() -> f64 {
    let mut byte = [0; 1];
    let _ = getrandom::fill(&mut byte); // without randomness there is no jitter
    f64::from(byte[0]) / 255.0
}

async fn connect(address: &str, connector: &TlsConnector) -> io::Result<tokio_rustls::client::TlsStream<TcpStream>> {
    let stream = TcpStream::connect(address).await?;
    stream.set_nodelay(true)?;
    // Keys are pinned and SNI is off, so the name is a placeholder.
    let name = rustls::pki_types::ServerName::try_from("link").map_err(io::Error::other)?;
    let mut stream = connector.connect(name, stream).await?;
    // In TLS 1.3 the client finishes before the server has verified its key. The server's first ping confirms it.
    if stream.fill_buf().await?.is_empty() {
        return Err(io::ErrorKind::UnexpectedEof.into());
    }
    Ok(stream)
}

/// Runs a connection until it fails, goes silent or is replaced.
async fn run_connection<S: AsyncRead + AsyncWrite + Unpin>(shared: &Shared, peer: &Peer, stream: S) {
    let mut number = 0;
    peer.current.send_modify(|current| {
        *current += 1;
        number = *current;
    });
    peer.reset_queue();
    peer.update_status(|status| {
        status.connected = Some(Instant::now());
        status.connections += 1;
    });
    info!(peer = %peer.name, "linked");
    let (read, write) = tokio::io::split(stream);
    let mut current = peer.current.subscribe();
    let ended: io::Error = tokio::select! {
        ended = read_frames(shared, peer, read) => ended,
        ended = write_frames(peer, write) => ended,
        _ = current.wait_for(|current| *current != number) => io::Error::other("a newer connection has taken its place"),
    };
    // A newer connection may already have updated the status.
    if *peer.current.borrow() == number {
        warn!(peer = %peer.name, %ended, "the link has ended");
        peer.update_status(|status| {
            status.connected = None;
            status.last_error = Some(ended.to_string());
        });
    }
}

async fn read_frames<R: AsyncRead + Unpin>(shared: &Shared, peer: &Peer, read: R) -> io::Error {
    let mut read = BufReader::with_capacity(WRITE_BYTES, IdleTimeoutReader::new(read));
    loop {
        let frame = match Frame::read(&mut read).await {
            Ok(frame) => frame,
            Err(error) => return error,
        };
        match frame {
            Frame::Message { kind, ack_id, bytes } => {
                let envelope = Envelope { from: peer.name.clone(), kind, bytes };
                let size = u32::try_from(envelope.bytes.len()).unwrap_or(u32::MAX);
                // A full inbox pauses reading. The sender sees the back-pressure as a full queue.
                let Ok(room) = Arc::clone(&shared.room).acquire_many_owned(size).await else {
                    return io::Error::other("closed");
                };
                if shared.inbox.send((envelope, ack_id, room)).await.is_err() {
                    return io::Error::other("closed");
                }
            }
            Frame::Ack(number) => {
                if let Some(pending_acks) = shared.pending_acks.lock().remove(&number) {
                    let _ = pending_acks.send(()); // the sender may have stopped waiting
                }
            }
            Frame::Ping(number) => peer.put_control(Frame::Pong(number)),
            Frame::Pong(sent) => {
                let round_trip = Duration::from_micros(since_start().saturating_sub(sent));
                peer.update_status(|status| status.round_trip = Some(round_trip));
            }
        }
    }
}

/// Microseconds since some fixed point of this process.
fn since_start() -> u64 {
    static START: std::sync::OnceLock<Instant> = std::sync::OnceLock::new();
    u64::try_from(START.get_or_init(Instant::now).elapsed().as_micros()).unwrap_or(u64::MAX)
}

async fn write_frames<W: AsyncWrite + Unpin>(peer: &Peer, mut write: W) -> io::Error {
    let mut out = BytesMut::with_capacity(WRITE_BYTES);
    let mut ping_at = Instant::now();
    loop {
        let now = Instant::now();
        if now >= ping_at {
            Frame::Ping(since_start()).write(&mut out);
            ping_at = now + PING_INTERVAL;
        }
        while out.len() < WRITE_BYTES
            && let Some(frame) = peer.next()
        {
            frame.write(&mut out);
        }
        if out.is_empty() {
            let _ = tokio::time::timeout_at(ping_at, peer.changed.notified()).await; // a ping is due
            continue;
        }
        if let Err(error) = idle::send(&mut write, &out).await {
            return error;
        }
        out.clear();
    }
}

impl fmt::Debug for DirectTransport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("DirectTransport").field("name", &self.shared.name).field("local", &self.local).finish_non_exhaustive()
    }
}
