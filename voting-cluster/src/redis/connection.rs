//! The process's connection to a Redis Cluster or a single server.
//!
//! Calls are retried within [`RedisConfig::patience`], so a failover causes a delay rather than an error. A retried write may run
//! twice, so every write must be safe to repeat. A connection that keeps failing is rebuilt from all known servers.

mod replicas;

use std::collections::{BTreeSet, HashMap};
use std::fmt;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use ::redis::aio::{AsyncPushSender, ConnectionLike, MultiplexedConnection};
use ::redis::cluster::ClusterClientBuilder;
use ::redis::cluster_async::ClusterConnection;
use ::redis::cluster_routing::{RoutingInfo, SingleNodeRoutingInfo};
use ::redis::{
    Arg, AsyncConnectionConfig, Client, Cmd, ConnectionInfo, ErrorKind, FromRedisValue, ProtocolVersion, ServerErrorKind, Value,
};
use futures_util::future::BoxFuture;
use parking_lot::Mutex;
use tokio::sync::RwLock;
use tokio::time::{Instant, timeout, timeout_at};
use tracing::{debug, warn};

use self::replicas::Replicas;
use super::address::{sibling, uses_tls};
use super::info::info;
use super::topology::{ServerStatus, Topology, Usage};
use super::{Keys, RedisConfig, RedisError};

/// The timeout for connecting to a server.
const CONNECT_TIMEOUT: Duration = Duration::from_millis(500);
/// The same with TLS. A process shakes hands with all servers at once, and giving up too early only adds to a busy machine's load.
const TLS_CONNECT_TIMEOUT: Duration = Duration::from_secs(2);
/// The timeout for one response. Our scripts take milliseconds.
const RESPONSE_TIMEOUT: Duration = Duration::from_millis(800);
/// The timeout for one attempt, including redirections and the driver's own retries.
const ATTEMPT_TIMEOUT: Duration = Duration::from_millis(1_000);
/// The driver's own retries in one attempt.
const DRIVER_RETRIES: u32 = 3;
/// First pause between attempts; it doubles up to [`MAX_RETRY_DELAY`].
const MIN_RETRY_DELAY: Duration = Duration::from_millis(25);
/// Longest pause between attempts: a fraction of a failover.
const MAX_RETRY_DELAY: Duration = Duration::from_millis(400);
/// Attempts on one connection before a new one is made.
const ATTEMPTS_PER_CONNECTION: u32 = 2;
/// The shorter timeout of a call while Redis is known to be down.
const FAIL_FAST_TIMEOUT: Duration = Duration::from_millis(1_000);
/// The maximum number of discovered servers to remember.
const MAX_DISCOVERED_SERVERS: usize = 64;

/// A connection to a cluster or to one server; clones share it.
#[derive(Clone)]
pub(super) enum Link {
    Cluster(ClusterConnection),
    Single(MultiplexedConnection),
}

impl Link {
    pub(super) async fn send(&mut self, command: &Cmd) -> ::redis::RedisResult<Value> {
        match self {
            // The driver would pick any server, and a replica that hangs would cost every caller this connection.
            Self::Cluster(link) if asks_for_shards(command) => {
                link.route_command(command.clone(), RoutingInfo::SingleNode(SingleNodeRoutingInfo::RandomPrimary)).await
            }
            Self::Cluster(link) => link.req_packed_command(command).await,
            Self::Single(link) => link.req_packed_command(command).await,
        }
    }

    pub(super) async fn subscribe(&mut self, channel: &str) -> ::redis::RedisResult<()> {
        match self {
            Self::Cluster(link) => link.ssubscribe(channel).await,
            Self::Single(link) => link.send_packed_command(::redis::cmd("SSUBSCRIBE").arg(channel)).await.map(drop),
        }
    }

    pub(super) async fn unsubscribe(&mut self, channel: &str) -> ::redis::RedisResult<()> {
        match self {
            Self::Cluster(link) => link.sunsubscribe(channel).await,
            Self::Single(link) => link.send_packed_command(::redis::cmd("SUNSUBSCRIBE").arg(channel)).await.map(drop),
        }
    }
}

/// A handle on Redis; cheap to clone.
#[derive(Clone)]
pub struct Redis(Arc<Inner>);

struct Inner {
    config: RedisConfig,
    keys: Keys,
    /// Known once a server has answered.
    is_cluster: OnceLock<bool>,
    /// Whether a call has timed out and none has succeeded since.
    is_down: AtomicBool,
    current: Arc<RwLock<Option<(u64, Link)>>>,
    /// Servers discovered from the cluster's topology.
    discovered: Mutex<BTreeSet<(String, u16)>>,
    replicas: Replicas,
    /// By the server's address.
    inspecting: Mutex<HashMap<String, MultiplexedConnection>>,
}

impl fmt::Debug for Redis {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Redis").field("config", &self.0.config).field("is_cluster", &self.is_cluster()).finish_non_exhaustive()
    }
}

impl Redis {
    /// Creates a handle that connects on first use and reconnects when needed.
    #[must_use]
    pub fn lazy(config: RedisConfig) -> Self {
        let keys = Keys::new(config.namespace.clone());
        Self(Arc::new(Inner {
            config,
            keys,
            is_cluster: OnceLock::new(),
            is_down: AtomicBool::new(false),
            current: Arc::default(),
            discovered: Mutex::default(),
            replicas: Replicas::default(),
            inspecting: Mutex::default(),
        }))
    }

    /// Connects, and returns once a server has answered.
    ///
    /// # Errors
    /// [`RedisError::Unavailable`] if none does within the timeout.
    pub async fn connect(config: RedisConfig) -> Result<Self, RedisError> {
        let redis = Self::lazy(config);
        redis.ask(::redis::cmd("EXISTS").arg(redis.keys().nodes(voting_core::PartitionId::MAIN))).await?;
        Ok(redis)
    }

    /// The configuration it was made with.
    #[must_use]
    pub fn config(&self) -> &RedisConfig {
        &self.0.config
    }

    /// Whether it is a cluster; `None` as long as no server has answered.
    #[must_use]
    pub fn is_cluster(&self) -> Option<bool> {
        self.0.is_cluster.get().copied()
    }

    /// Whether it is a cluster, asking if that is not known yet.
    async fn detect_cluster(&self) -> ::redis::RedisResult<bool> {
        if let Some(is_cluster) = self.is_cluster() {
            return Ok(is_cluster);
        }
        let is_cluster = ask_whether_cluster(&self.0.config).await?;
        Ok(*self.0.is_cluster.get_or_init(|| is_cluster))
    }

    pub(crate) fn keys(&self) -> &Keys {
        &self.0.keys
    }

    /// The connections that examine the servers. They are kept, to save a handshake at every look.
    pub(super) fn inspecting(&self) -> &Mutex<HashMap<String, MultiplexedConnection>> {
        &self.0.inspecting
    }

    /// Sends a command, and retries transient failures until the timeout.
    ///
    /// # Errors
    /// [`RedisError::Unavailable`] on timeout, [`RedisError::Refused`] for a permanent error.
    pub async fn ask(&self, command: &Cmd) -> Result<Value, RedisError> {
        let patience = self.0.config.patience;
        // After one full timeout, calls fail fast until one succeeds.
        let is_down = self.0.is_down.load(Ordering::Relaxed);
        let result = self.ask_within(command, if is_down { patience.min(FAIL_FAST_TIMEOUT) } else { patience }).await;
        match &result {
            Ok(_) | Err(RedisError::Refused(_)) => self.0.is_down.store(false, Ordering::Relaxed),
            Err(_) => self.0.is_down.store(true, Ordering::Relaxed),
        }
        result
    }

    /// Like [`Redis::ask`], with a custom timeout.
    ///
    /// # Errors
    /// As [`Redis::ask`].
    pub async fn ask_within(&self, command: &Cmd, patience: Duration) -> Result<Value, RedisError> {
        let started = Instant::now();
        let deadline = started + patience;
        let (mut pause, mut attempts) = (MIN_RETRY_DELAY, 0);
        // The deadline may cut the last attempt short. That must not hide a wrong password or certificate.
        let mut why_unconnected = "no connection in time".to_owned();
        loop {
            let (generation, reason) = match timeout_at(deadline, self.link()).await {
                Err(_) => (None, why_unconnected.clone()),
                Ok(Err(error)) => {
                    why_unconnected = error.to_string();
                    (None, why_unconnected.clone())
                }
                Ok(Ok((generation, mut link))) => {
                    match timeout_at(deadline.min(Instant::now() + ATTEMPT_TIMEOUT), link.send(command)).await {
                        Ok(Ok(value)) => match value.extract_error() {
                            Ok(value) => return Ok(value),
                            Err(error) if !is_transient(&error) => return Err(RedisError::Refused(Arc::new(error))),
                            Err(error) => (Some(generation), error.to_string()),
                        },
                        Ok(Err(error)) if !is_transient(&error) => return Err(RedisError::Refused(Arc::new(error))),
                        Ok(Err(error)) => (Some(generation), error.to_string()),
                        Err(_) => {
                            // Only a new connection gets around a hung server.
                            attempts = ATTEMPTS_PER_CONNECTION - 1;
                            (Some(generation), "no answer in time".to_owned())
                        }
                    }
                }
            };
            attempts += 1;
            if Instant::now() + pause >= deadline {
                let servers = self.0.config.addresses().join(", ");
                return Err(RedisError::Unavailable { servers, waited: started.elapsed(), reason });
            }
            debug!(%reason, attempts, "a call to Redis is tried again");
            if attempts % ATTEMPTS_PER_CONNECTION == 0
                && let Some(generation) = generation
            {
                self.discard(generation).await;
            }
            tokio::time::sleep(pause).await;
            pause = (pause * 2).min(MAX_RETRY_DELAY);
        }
    }

    /// Sends a command and converts its answer.
    ///
    /// # Errors
    /// As [`Redis::ask`], and [`RedisError::Unexpected`].
    pub async fn get<T: FromRedisValue>(&self, command: &Cmd) -> Result<T, RedisError> {
        convert(self.ask(command).await?)
    }

    /// Returns the current connection and its generation, connecting if necessary.
    async fn link(&self) -> ::redis::RedisResult<(u64, Link)> {
        if let Some((generation, link)) = self.0.current.read().await.as_ref() {
            return Ok((*generation, link.clone()));
        }
        let mut current = Arc::clone(&self.0.current).write_owned().await;
        if let Some((generation, link)) = current.as_ref() {
            return Ok((*generation, link.clone()));
        }
        // It outlives this call. Otherwise, while calls fail fast, a connection that takes longer than they do would never be made.
        let redis = self.clone();
        let connecting = tokio::spawn(async move {
            let link = redis.open(None).await?;
            let generation = next_generation();
            *current = Some((generation, link.clone()));
            Ok::<_, ::redis::RedisError>((generation, link))
        });
        connecting.await.map_err(|_| timed_out())?
    }

    /// Discards a connection, unless it has already been replaced.
    async fn discard(&self, generation: u64) {
        let mut current = self.0.current.write().await;
        if current.as_ref().is_some_and(|(number, _)| *number == generation) {
            warn!(servers = %self.0.config.addresses().join(", "), "the connection to Redis is made anew");
            *current = None;
        }
    }

    /// Opens a new connection. With `pushes`, it can carry subscriptions.
    pub(super) fn open(&self, pushes: Option<Arc<dyn AsyncPushSender>>) -> BoxFuture<'_, ::redis::RedisResult<Link>> {
        Box::pin(async move {
            if self.detect_cluster().await? {
                let patience = self.0.config.servers.first().map_or(CONNECT_TIMEOUT, connect_timeout);
                let mut builder = ClusterClientBuilder::new(self.servers())
                    .connection_timeout(patience)
                    .response_timeout(RESPONSE_TIMEOUT)
                    .overall_response_timeout(Some(ATTEMPT_TIMEOUT))
                    .retries(DRIVER_RETRIES)
                    .min_retry_wait(20)
                    .max_retry_wait(200);
                if let Some(certificates) = &self.0.config.certificates {
                    builder = builder.certs(certificates.clone());
                }
                if let Some(pushes) = pushes {
                    let deliver = move |push| pushes.send(push);
                    builder = builder.use_protocol(ProtocolVersion::RESP3).push_sender(deliver);
                }
                let connecting = async { builder.build()?.get_async_connection().await };
                let link = timeout(3 * patience, connecting).await.map_err(|_| timed_out())??;
                return Ok(Link::Cluster(link));
            }
            open_first(&self.0.config.servers, pushes).await.map(Link::Single)
        })
    }

    /// Returns the configured servers, followed by the discovered ones.
    fn servers(&self) -> Vec<ConnectionInfo> {
        let mut servers = self.0.config.servers.clone();
        let Some(first) = self.0.config.servers.first() else { return servers };
        for (host, port) in self.0.discovered.lock().iter() {
            let discovered = sibling(first, host, *port);
            if !servers.iter().any(|server| server.addr() == discovered.addr()) {
                servers.push(discovered);
            }
        }
        servers
    }

    /// Fetches the topology, and remembers its servers for the next connection.
    ///
    /// # Errors
    /// As [`Redis::ask`].
    pub async fn topology(&self) -> Result<Topology, RedisError> {
        let is_cluster = self.detect_cluster().await.map_err(|error| RedisError::Unavailable {
            servers: self.0.config.addresses().join(", "),
            waited: CONNECT_TIMEOUT,
            reason: error.to_string(),
        })?;
        let topology = if is_cluster {
            let shards = self.ask(::redis::cmd("CLUSTER").arg("SHARDS")).await?;
            Topology::parse(shards, self.0.config.servers.iter().any(uses_tls))?
        } else {
            Topology::single(&self.0.config)
        };
        let mut discovered = self.0.discovered.lock();
        for server in topology.shards.iter().flat_map(|shard| &shard.servers) {
            if discovered.len() < MAX_DISCOVERED_SERVERS {
                discovered.insert((server.host.clone(), server.port));
            }
        }
        Ok(topology)
    }

    /// Returns each master's usage counters, for benchmarks.
    ///
    /// # Errors
    /// As [`Redis::ask`].
    pub async fn usage(&self) -> Result<Vec<Usage>, RedisError> {
        let unavailable = |error: ::redis::RedisError| RedisError::Unavailable {
            servers: self.0.config.addresses().join(", "),
            waited: CONNECT_TIMEOUT,
            reason: error.to_string(),
        };
        let mut usages = Vec::new();
        for master in self.topology().await?.shards.iter().filter_map(super::ShardStatus::master) {
            let mut link = self.open_server(master).await.map_err(unavailable)?;
            let info = ::redis::cmd("INFO").arg("everything").clone();
            let info: String = convert(link.send_packed_command(&info).await.map_err(unavailable)?)?;
            usages.push(Usage::parse(master.address(), &info));
        }
        Ok(usages)
    }

    /// Connects to one server of the topology.
    pub(super) async fn open_server(&self, server: &ServerStatus) -> ::redis::RedisResult<MultiplexedConnection> {
        open_first(&self.addresses_of(server), None).await
    }

    /// Returns the addresses at which to try a server of the topology.
    fn addresses_of(&self, server: &ServerStatus) -> Vec<ConnectionInfo> {
        let configured = &self.0.config.servers;
        match configured.first() {
            Some(first) if self.is_cluster() == Some(true) => vec![sibling(first, &server.host, server.port)],
            _ => configured.clone(),
        }
    }
}

fn asks_for_shards(command: &Cmd) -> bool {
    let mut args = command.args_iter();
    matches!(args.next(), Some(Arg::Simple(b"CLUSTER"))) && matches!(args.next(), Some(Arg::Simple(b"SHARDS")))
}

pub(crate) fn convert<T: FromRedisValue>(value: Value) -> Result<T, RedisError> {
    T::from_redis_value(value).map_err(|error| RedisError::Unexpected(error.to_string()))
}

/// Returns a number that is unique to each connection.
fn next_generation() -> u64 {
    static NEXT: AtomicU64 = AtomicU64::new(1);
    NEXT.fetch_add(1, Ordering::Relaxed)
}

fn connect_timeout(server: &ConnectionInfo) -> Duration {
    if uses_tls(server) { TLS_CONNECT_TIMEOUT } else { CONNECT_TIMEOUT }
}

fn timed_out() -> ::redis::RedisError {
    std::io::Error::new(std::io::ErrorKind::TimedOut, "no server answers").into()
}

/// Whether a retry may succeed, as after a dead server, a failover or a slot migration.
fn is_transient(error: &::redis::RedisError) -> bool {
    match error.kind() {
        ErrorKind::Io | ErrorKind::Parse | ErrorKind::ClusterConnectionNotFound => true,
        ErrorKind::Server(kind) => matches!(
            kind,
            ServerErrorKind::Ask
                | ServerErrorKind::Moved
                | ServerErrorKind::TryAgain
                | ServerErrorKind::ClusterDown
                | ServerErrorKind::MasterDown
                | ServerErrorKind::BusyLoading
                | ServerErrorKind::ReadOnly
        ),
        // A script takes long; `min-replicas-to-write` waits for a replica.
        _ => matches!(error.code(), Some("BUSY" | "NOREPLICAS")),
    }
}

/// Connects to the first server that answers.
async fn open_first(
    servers: &[ConnectionInfo],
    pushes: Option<Arc<dyn AsyncPushSender>>,
) -> ::redis::RedisResult<MultiplexedConnection> {
    let mut last = None;
    for server in servers {
        match open_single(server.clone(), pushes.clone()).await {
            Ok(link) => return Ok(link),
            Err(error) => last = Some(error),
        }
    }
    Err(last.unwrap_or_else(timed_out))
}

async fn open_single(
    server: ConnectionInfo,
    pushes: Option<Arc<dyn AsyncPushSender>>,
) -> ::redis::RedisResult<MultiplexedConnection> {
    let patience = connect_timeout(&server);
    let mut config =
        AsyncConnectionConfig::new().set_connection_timeout(Some(patience)).set_response_timeout(Some(RESPONSE_TIMEOUT));
    let mut server = server;
    if let Some(pushes) = pushes {
        server = server.clone().set_redis_settings(server.redis_settings().clone().set_protocol(ProtocolVersion::RESP3));
        config = config.set_push_sender(move |push| pushes.send(push));
    }
    let connecting = Client::open(server)?;
    timeout(2 * patience, connecting.get_multiplexed_async_connection_with_config(&config)).await.map_err(|_| timed_out())?
}

/// Asks the configured servers until one answers.
async fn ask_whether_cluster(config: &RedisConfig) -> ::redis::RedisResult<bool> {
    let mut last = None;
    for server in &config.servers {
        let asked = async {
            let mut link = open_single(server.clone(), None).await?;
            Ok::<_, ::redis::RedisError>(info(&mut link, "cluster").await?.number("cluster_enabled") == 1)
        };
        match asked.await {
            Ok(is_cluster) => return Ok(is_cluster),
            Err(error) => last = Some(error),
        }
    }
    Err(last.unwrap_or_else(timed_out))
}
