//! A Redis Cluster of real servers on this machine.

use std::net::{Ipv4Addr, TcpListener};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use ::redis::{Client, Cmd, FromRedisValue, RedisResult, Value, cmd};
use tempfile::TempDir;

use super::bus::Bus;
use super::tls::Tls;
use super::{Process, Spawn, free_ports};
use crate::redis::{Namespace, RedisConfig, Topology};

/// How long a server may take to start.
const START_TIMEOUT: Duration = Duration::from_secs(20);
/// How long the cluster may take to form or recover.
const CLUSTER_TIMEOUT: Duration = Duration::from_secs(40);
/// How long a server may take to accept us, if it is expected to answer. It may be waiting for a busy disk, or for handshakes.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(5);
/// The interval at which a condition is polled.
const POLL_INTERVAL: Duration = Duration::from_millis(20);
/// The servers' `cluster-node-timeout`.
pub const NODE_TIMEOUT: Duration = Duration::from_millis(2_000);

/// A server by its number.
pub type ServerId = usize;

/// Local Redis servers. Dropping this kills them.
#[derive(Debug)]
pub struct RedisServers {
    folder: TempDir,
    servers: Vec<Server>,
    is_cluster: bool,
    bus: Bus,
    tls: Option<Tls>,
}

#[derive(Debug)]
struct Server {
    port: u16,
    /// Its real bus port, behind the relay.
    bus: u16,
    /// The bus port that it announces.
    relay: u16,
    process: Option<Process>,
}

/// The installed redis-server, if there is one.
#[must_use]
pub fn redis_server() -> Option<PathBuf> {
    let path = std::env::var_os("PATH").unwrap_or_default();
    std::env::split_paths(&path).map(|folder| folder.join("redis-server")).find(|file| file.is_file())
}

/// The program, or a panic that says how to install it.
fn program() -> PathBuf {
    redis_server().unwrap_or_else(|| panic!("redis-server is missing; install it with: sudo apt-get install -y redis-server"))
}

impl RedisServers {
    /// Starts a cluster with one replica per master, and waits until it is healthy.
    ///
    /// # Panics
    /// If redis-server is not installed, or the cluster does not form.
    #[must_use]
    pub fn cluster(masters: usize) -> Self {
        let mut servers = Self::start(2 * masters, true);
        servers.form(masters);
        servers
    }

    /// Starts one standalone server.
    ///
    /// # Panics
    /// If redis-server is not installed, or does not start.
    #[must_use]
    pub fn single() -> Self {
        Self::start(1, false)
    }

    /// Like [`Self::cluster`], but clients need TLS, and sign in as the user that `acl` describes: `NAME on >PASSWORD RULES…`.
    ///
    /// # Panics
    /// As [`Self::cluster`].
    #[cfg(feature = "testing")]
    #[must_use]
    pub fn cluster_with_tls(masters: usize, acl: &str) -> Self {
        let mut servers = Self::start_with(2 * masters, true, |folder| Some(Tls::create(folder, acl)));
        servers.form(masters);
        servers
    }

    /// Like [`Self::cluster_with_tls`], for one standalone server.
    ///
    /// # Panics
    /// As [`Self::single`].
    #[cfg(feature = "testing")]
    #[must_use]
    pub fn single_with_tls(acl: &str) -> Self {
        Self::start_with(1, false, |folder| Some(Tls::create(folder, acl)))
    }

    /// Returns a placeholder without servers.
    ///
    /// # Panics
    /// If there is no temporary folder.
    #[must_use]
    pub fn none() -> Self {
        Self::start(0, false)
    }

    fn start(count: usize, is_cluster: bool) -> Self {
        Self::start_with(count, is_cluster, |_| None)
    }

    fn start_with(count: usize, is_cluster: bool, tls: impl FnOnce(&Path) -> Option<Tls>) -> Self {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let tls = tls(folder.path());
        let bus = Bus::default();
        let server = |id: usize| {
            let (own, bus_port) = (free_ports(1), free_ports(1));
            let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("some port is free");
            let relay = listener.local_addr().expect("a listener has an address").port();
            if is_cluster {
                bus.relay(listener, id, bus_port);
            }
            Server { port: own, bus: bus_port, relay, process: None }
        };
        let servers = (0..count).map(server).collect();
        let mut servers = Self { folder, servers, is_cluster, bus, tls };
        for id in 0..count {
            servers.restart(id);
        }
        servers
    }

    /// Starts a stopped server with its existing data.
    ///
    /// # Panics
    /// If it does not start.
    pub fn restart(&mut self, id: ServerId) {
        let folder = self.folder.path().join(id.to_string());
        std::fs::create_dir_all(&folder).expect("the folder can be made");
        let server = &mut self.servers[id];
        assert!(server.process.as_mut().is_none_or(|process| !process.is_alive()), "server {id} is running already");
        let port = server.port.to_string();
        let dir = folder.display().to_string();
        let timeout = NODE_TIMEOUT.as_millis().to_string();
        let mut args = vec![
            "--port",
            &port,
            "--bind",
            "127.0.0.1",
            "--protected-mode",
            "no",
            "--dir",
            &dir,
            "--save",
            "",
            "--appendonly",
            "yes",
            "--appendfsync",
            "everysec",
            "--maxmemory",
            "256mb",
            "--maxmemory-policy",
            "noeviction",
            "--enable-debug-command",
            "local",
            "--repl-diskless-sync-delay",
            "0",
        ];
        let (bus, relay, caller) = (server.bus.to_string(), server.relay.to_string(), Bus::caller(id).to_string());
        if self.is_cluster {
            args.extend(["--cluster-port", &bus, "--cluster-announce-bus-port", &relay, "--cluster-announce-ip", "127.0.0.1"]);
            args.extend(["--bind-source-addr", &caller]);
            args.extend(["--cluster-enabled", "yes", "--cluster-node-timeout", &timeout]);
            args.extend(["--cluster-require-full-coverage", "no", "--cluster-config-file", "nodes.conf"]);
        }
        let mut args: Vec<_> = args.into_iter().map(str::to_owned).collect();
        if let Some(tls) = &self.tls {
            args.extend(tls.args(server.port, &folder));
        }
        let spawn = Spawn {
            name: format!("redis-server {id}"),
            program: &program(),
            args,
            env: Vec::new(),
            log: &folder.join("server.log"),
        };
        server.process = Some(Process::start(spawn));
        let started = Instant::now();
        while self.try_ask::<String>(id, &cmd("PING")).is_err() {
            assert!(started.elapsed() < START_TIMEOUT, "server {id} does not start:\n{}", self.log(id));
            std::thread::sleep(POLL_INTERVAL);
        }
    }

    /// Gives the slots to the first masters, introduces all to each other, and makes the rest replicas.
    fn form(&mut self, masters: usize) {
        for id in 0..masters {
            let (first, last) = (16_384 * id / masters, 16_384 * (id + 1) / masters - 1);
            self.ask::<()>(id, cmd("CLUSTER").arg("ADDSLOTSRANGE").arg(first).arg(last));
        }
        for id in 0..self.servers.len() {
            self.ask::<()>(id, cmd("CLUSTER").arg("SET-CONFIG-EPOCH").arg(id + 1));
        }
        for id in 1..self.servers.len() {
            self.ask::<()>(id, cmd("CLUSTER").arg("MEET").arg("127.0.0.1").arg(self.servers[0].port).arg(self.servers[0].relay));
        }
        let everyone = self.servers.len();
        let lines = |servers: &Self, id| servers.ask::<String>(id, cmd("CLUSTER").arg("NODES")).lines().count();
        self.until("everyone to know everyone", |servers| (0..everyone).all(|id| lines(servers, id) == everyone));
        for id in masters..everyone {
            let master: String = self.ask(id - masters, cmd("CLUSTER").arg("MYID"));
            self.ask::<()>(id, cmd("CLUSTER").arg("REPLICATE").arg(master));
        }
        self.settle();
    }

    /// Waits until all slots are served and every running replica follows its master.
    ///
    /// # Panics
    /// On timeout.
    pub fn settle(&self) {
        self.until("the cluster to be healthy", |servers| {
            servers.running().into_iter().all(|id| {
                let info = servers.try_ask::<String>(id, cmd("CLUSTER").arg("INFO")).unwrap_or_default();
                let replication = servers.try_ask::<String>(id, cmd("INFO").arg("replication")).unwrap_or_default();
                info.contains("cluster_state:ok")
                    && info.contains("cluster_slots_ok:16384")
                    && (replication.contains("role:master") || replication.contains("master_link_status:up"))
            })
        });
    }

    /// Waits for a condition.
    ///
    /// # Panics
    /// On timeout.
    pub fn until(&self, what: &str, condition: impl Fn(&Self) -> bool) {
        let started = Instant::now();
        while !condition(self) {
            assert!(started.elapsed() < CLUSTER_TIMEOUT, "waited in vain for {what}");
            std::thread::sleep(POLL_INTERVAL);
        }
    }

    /// Number of servers, running or not.
    #[must_use]
    pub fn len(&self) -> usize {
        self.servers.len()
    }

    /// Whether there are no servers.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.servers.is_empty()
    }

    /// Addresses of all servers.
    #[must_use]
    pub fn urls(&self) -> Vec<String> {
        let url = |server: &Server| match &self.tls {
            Some(tls) => tls.url(server.port),
            None => format!("redis://127.0.0.1:{}", server.port),
        };
        self.servers.iter().map(url).collect()
    }

    /// A configuration for clients.
    ///
    /// # Panics
    /// If the namespace is not usable.
    #[must_use]
    pub fn config(&self, namespace: &str) -> RedisConfig {
        RedisConfig::new(self.urls(), Namespace::new(namespace).expect("a usable namespace")).expect("usable addresses")
    }

    /// Servers that accept connections.
    #[must_use]
    pub fn running(&self) -> Vec<ServerId> {
        (0..self.len()).filter(|id| self.try_ask::<Value>(*id, &cmd("PING")).is_ok()).collect()
    }

    /// Returns the running servers that report being masters with slots.
    #[must_use]
    pub fn masters(&self) -> Vec<ServerId> {
        let is_master = |id: &ServerId| {
            let nodes = self.try_ask::<String>(*id, cmd("CLUSTER").arg("NODES")).unwrap_or_default();
            // The own line: flags `myself,master`, slots from the ninth word on.
            nodes.lines().any(|line| line.contains("myself,master") && line.split(' ').count() > 8)
        };
        if self.is_cluster { self.running().into_iter().filter(is_master).collect() } else { self.running() }
    }

    /// Returns the other running servers: the replicas.
    #[must_use]
    pub fn replicas(&self) -> Vec<ServerId> {
        let masters = self.masters();
        self.running().into_iter().filter(|id| !masters.contains(id)).collect()
    }

    /// The master of the slot that a key falls into.
    ///
    /// # Panics
    /// If there is none.
    #[must_use]
    pub fn master_of(&self, key: &str) -> ServerId {
        if !self.is_cluster {
            return 0;
        }
        self.master_of_slot(crate::redis::slot_of(key))
    }

    /// The master of a slot.
    ///
    /// # Panics
    /// If there is none.
    #[must_use]
    pub fn master_of_slot(&self, slot: u16) -> ServerId {
        let port = self.topology().shard_of(slot).and_then(|shard| shard.master().map(|master| master.port));
        let port = port.expect("the slot has a master");
        self.servers.iter().position(|server| server.port == port).expect("it is one of ours")
    }

    /// Returns the topology that the cluster reports.
    ///
    /// # Panics
    /// If no server answers.
    #[must_use]
    pub fn topology(&self) -> Topology {
        let id = *self.running().first().expect("a server runs");
        Topology::parse(self.ask(id, cmd("CLUSTER").arg("SHARDS")), self.tls.is_some()).expect("the shards can be read")
    }

    /// Returns the replica of a master.
    ///
    /// # Panics
    /// If it has none.
    #[cfg(feature = "testing")]
    #[must_use]
    pub fn replica_of(&self, master: ServerId) -> ServerId {
        let line = format!("master_port:{}\r", self.servers[master].port);
        let follows = |id: &ServerId| self.ask::<String>(*id, cmd("INFO").arg("replication")).contains(&line);
        self.running().into_iter().find(follows).expect("the master has a replica")
    }

    /// Kills a server with SIGKILL.
    ///
    /// # Panics
    /// If it is not running.
    pub fn kill(&mut self, id: ServerId) {
        self.process(id).kill();
    }

    /// Pauses a server. Its connections stay open, but it does not respond.
    ///
    /// # Panics
    /// If it is not running.
    pub fn pause(&mut self, id: ServerId) {
        self.process(id).pause();
    }

    /// Resumes a paused server.
    ///
    /// # Panics
    /// If it is gone.
    pub fn resume(&mut self, id: ServerId) {
        self.process(id).resume();
    }

    /// Isolates a server from its peers while clients still reach it. Until it notices, a master accepts writes that will be
    /// lost.
    pub fn cut_off(&self, id: ServerId) {
        self.bus.isolate(id);
    }

    /// Undoes [`RedisServers::cut_off`].
    ///
    /// # Panics
    /// If nothing was cut.
    pub fn reconnect(&self, id: ServerId) {
        assert!(self.bus.refused() > 0, "nobody tried to reach the server that was cut off");
        self.bus.restore(id);
    }

    /// Deletes all keys on all masters.
    ///
    /// # Panics
    /// If a master returns an error.
    pub fn flush(&self) {
        for id in self.masters() {
            self.ask::<()>(id, &cmd("FLUSHALL"));
        }
    }

    /// Deletes all keys that match a pattern of Redis, on all masters; returns how many there were.
    ///
    /// # Panics
    /// If a master returns an error.
    pub fn delete(&self, pattern: &str) -> usize {
        let mut deleted = 0;
        for id in self.masters() {
            let keys: Vec<String> = self.ask(id, cmd("KEYS").arg(pattern));
            for key in &keys {
                deleted += self.ask::<usize>(id, cmd("DEL").arg(key)); // one by one: they lie in different slots
            }
        }
        deleted
    }

    /// Moves a slot with its keys to another master, as an operator would; clients see ASK, then MOVED.
    ///
    /// # Panics
    /// If a server returns an error.
    pub fn migrate_slot(&self, slot: u16, to: ServerId) {
        let from = self.master_of_slot(slot);
        assert_ne!(from, to, "the slot is there already");
        let (from_id, to_id): (String, String) =
            (self.ask(from, cmd("CLUSTER").arg("MYID")), self.ask(to, cmd("CLUSTER").arg("MYID")));
        self.ask::<()>(to, cmd("CLUSTER").arg("SETSLOT").arg(slot).arg("IMPORTING").arg(from_id));
        self.ask::<()>(from, cmd("CLUSTER").arg("SETSLOT").arg(slot).arg("MIGRATING").arg(&to_id));
        loop {
            let keys: Vec<String> = self.ask(from, cmd("CLUSTER").arg("GETKEYSINSLOT").arg(slot).arg(10));
            if keys.is_empty() {
                break;
            }
            let mut migrate = cmd("MIGRATE");
            migrate.arg("127.0.0.1").arg(self.servers[to].port).arg("").arg(0).arg(5_000).arg("KEYS").arg(keys);
            self.ask::<()>(from, &migrate);
        }
        for id in [to, from] {
            self.ask::<()>(id, cmd("CLUSTER").arg("SETSLOT").arg(slot).arg("NODE").arg(&to_id));
        }
    }

    /// Sends a command to one server.
    ///
    /// # Panics
    /// If it does not respond, or returns an error.
    pub fn ask<T: FromRedisValue>(&self, id: ServerId, command: &Cmd) -> T {
        self.ask_within(id, command, ANSWER_TIMEOUT).unwrap_or_else(|error| panic!("server {id}: {error}"))
    }

    /// Sends a command to one server.
    ///
    /// # Errors
    /// The server's error, or a timeout.
    pub fn try_ask<T: FromRedisValue>(&self, id: ServerId, command: &Cmd) -> RedisResult<T> {
        self.ask_within(id, command, if self.tls.is_some() { ANSWER_TIMEOUT } else { Duration::from_secs(1) })
    }

    fn ask_within<T: FromRedisValue>(&self, id: ServerId, command: &Cmd, connect_timeout: Duration) -> RedisResult<T> {
        let second = Duration::from_secs(1);
        let client = Client::open(match self.tls {
            Some(_) => Tls::admin_url(&self.folder.path().join(id.to_string())),
            None => format!("redis://127.0.0.1:{}", self.servers[id].port),
        })?;
        let mut connection = client.get_connection_with_timeout(connect_timeout)?;
        connection.set_read_timeout(Some(5 * second))?;
        connection.set_write_timeout(Some(second))?;
        command.query(&mut connection)
    }

    /// Returns a server's log.
    #[must_use]
    pub fn log(&self, id: ServerId) -> String {
        std::fs::read_to_string(self.folder.path().join(id.to_string()).join("server.log")).unwrap_or_default()
    }

    /// Where the servers keep their data.
    #[must_use]
    pub fn folder(&self) -> &Path {
        self.folder.path()
    }

    fn process(&mut self, id: ServerId) -> &mut Process {
        self.servers[id].process.as_mut().expect("the server was started")
    }
}
