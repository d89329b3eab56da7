//! A test deployment: authorities and gateways as separate processes, on a real Redis Cluster.

use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, Instant};

use serde_json::Value;
use tempfile::TempDir;
use voting_core::epoch::Genesis;
use voting_core::ids::{Height, PartitionId};
use voting_core::seams::Ledger as _;

use super::history::{Record, Violation};
use super::http::get;
use super::readdress::readdress;
use super::schedule::{Fault, Targets};
use crate::ledger::RedbLedger;
use crate::local::{Process, RedisServers, free_ports, log_tail, start_part};

/// Longest wait for a process to be ready, and for any other condition.
const WAIT_TIMEOUT: Duration = Duration::from_secs(60);
/// The interval at which a condition is polled.
const POLL_INTERVAL: Duration = Duration::from_millis(20);
/// Masters of Redis, each with a replica.
const MASTERS: usize = 3;
/// How long an authority is paused: long enough to be considered down.
const PAUSE_DURATION: Duration = Duration::from_millis(3_500);

/// A process of the network.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Part {
    /// An authority, by its index in the epoch.
    Authority(usize),
    /// A gateway, by its number.
    Gateway(usize),
}

/// A network of processes. They are killed when this is dropped or the test dies.
#[derive(Debug)]
pub struct Deployment {
    /// Its Redis servers.
    pub servers: RedisServers,
    program: PathBuf,
    /// Parts that run a different program. The last entry for a part applies.
    replaced: Vec<(Part, PathBuf)>,
    folder: TempDir,
    genesis: Genesis,
    urls: Vec<String>,
    nodes: Vec<Process>,
    gateways: Vec<Process>,
}

impl Deployment {
    /// Founds a network with demo accounts and elections, and starts everything with the program `voting`; returns once
    /// every gateway is ready.
    ///
    /// # Panics
    /// If something does not start.
    #[must_use]
    pub fn start(program: &Path, authorities: u16, gateways: u16) -> Self {
        Self::start_with(program, authorities, gateways, &[])
    }

    /// Like [`Deployment::start`], with extra arguments for `voting cluster init`.
    ///
    /// # Panics
    /// If something cannot be started.
    #[must_use]
    pub fn start_with(program: &Path, authorities: u16, gateways: u16, init_args: &[&str]) -> Self {
        Self::start_prepared(program, authorities, gateways, init_args, |_| {})
    }

    /// Like [`Deployment::start`] for four authorities, on the given servers.
    ///
    /// # Panics
    /// If something cannot be started.
    #[must_use]
    pub fn start_on_redis(program: &Path, servers: RedisServers, gateways: u16) -> Self {
        Self::start_on_ports(program, servers, (4, 4), gateways, &["--demo", "--authorities", "4"], |_| {})
    }

    /// Like [`Deployment::start_with`], with one clock offset in milliseconds per authority.
    ///
    /// # Panics
    /// If something cannot be started.
    #[must_use]
    pub fn start_on_wrong_clocks(program: &Path, gateways: u16, offsets_ms: &[i64], init_args: &[&str]) -> Self {
        Self::start_prepared(program, offsets_ms.len() as u16, gateways, init_args, |folder| {
            for (n, offset) in offsets_ms.iter().enumerate() {
                let path = folder.join(format!("authority-{n}.toml"));
                let settings = std::fs::read_to_string(&path).expect("founding a network writes configurations");
                std::fs::write(&path, format!("clock_offset_ms = {offset}\n{settings}")).expect("they can be written");
            }
        })
    }

    /// Migrates the embedded network of four authorities in `data` to separate processes.
    ///
    /// # Panics
    /// If something cannot be started.
    #[must_use]
    pub fn start_moved(program: &Path, data: &Path, gateways: u16) -> Self {
        Self::start_moved_with(program, data, gateways, &[])
    }

    /// Like [`Deployment::start_moved`], with extra arguments for `voting cluster init`.
    ///
    /// # Panics
    /// If something cannot be started.
    #[must_use]
    pub fn start_moved_with(program: &Path, data: &Path, gateways: u16, init_args: &[&str]) -> Self {
        Self::start_founded(program, 4, gateways, &[&["--from", &data.display().to_string()], init_args].concat(), |_| {})
    }

    fn start_prepared(program: &Path, authorities: u16, gateways: u16, init_args: &[&str], prepare: impl FnOnce(&Path)) -> Self {
        let count = authorities.to_string();
        let founding = [&["--demo", "--authorities", &count], init_args].concat();
        Self::start_founded(program, authorities, gateways, &founding, prepare)
    }

    /// Like [`Deployment::start_with`] for four authorities, with free ports for the links of `chains` chains. Their step is
    /// [`Self::CHAIN_PORT_STEP`], which `prepare` must write to the configurations in the given folder.
    ///
    /// # Panics
    /// If something cannot be started.
    #[must_use]
    pub fn start_for_chains(program: &Path, gateways: u16, chains: u16, init_args: &[&str], prepare: impl FnOnce(&Path)) -> Self {
        let founding = [&["--demo", "--authorities", "4"], init_args].concat();
        Self::start_on_ports(
            program,
            RedisServers::cluster(MASTERS),
            (4, chains * Self::CHAIN_PORT_STEP),
            gateways,
            &founding,
            prepare,
        )
    }

    /// `chains.port_step` of [`Deployment::start_for_chains`]. It leaves a port for a fifth authority.
    pub const CHAIN_PORT_STEP: u16 = 5;

    fn start_founded(program: &Path, authorities: u16, gateways: u16, founding: &[&str], prepare: impl FnOnce(&Path)) -> Self {
        Self::start_on_ports(program, RedisServers::cluster(MASTERS), (authorities, authorities), gateways, founding, prepare)
    }

    fn start_on_ports(
        program: &Path,
        servers: RedisServers,
        (authorities, link_ports): (u16, u16),
        gateways: u16,
        founding: &[&str],
        prepare: impl FnOnce(&Path),
    ) -> Self {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let dir = folder.path().join("network");
        let (port, link_port) = (free_ports(gateways), free_ports(link_ports));
        let mut init = Command::new(program);
        init.env_clear().args(["cluster", "init"]).arg(&dir).args(founding);
        init.args(["--gateways", &gateways.to_string(), "--port", &port.to_string(), "--link-port", &link_port.to_string()]);
        init.args(servers.urls().iter().flat_map(|url| ["--redis", url]));
        let founded = init.output().unwrap_or_else(|error| panic!("{} cannot be run: {error}", program.display()));
        assert!(founded.status.success(), "no network is founded: {}", String::from_utf8_lossy(&founded.stderr));
        prepare(&dir);
        Self::with_authorities(program, servers, folder, authorities).with_gateways(port, gateways)
    }

    /// Starts a saved network on an empty Redis, with one gateway.
    ///
    /// `unpack` must put the network's files into `network/` below the given folder. Only the addresses in its configurations are
    /// changed. `restore` is called before the gateway starts.
    ///
    /// # Panics
    /// If something cannot be read or started.
    #[must_use]
    pub fn start_saved(program: &Path, unpack: impl FnOnce(&Path), restore: impl FnOnce(&Self)) -> Self {
        let servers = RedisServers::cluster(MASTERS);
        let folder = tempfile::tempdir().expect("a temporary folder");
        unpack(folder.path());
        let port = free_ports(1);
        let authorities = readdress(&folder.path().join("network"), &servers.urls(), port);
        let network = Self::with_authorities(program, servers, folder, authorities);
        restore(&network);
        network.with_gateways(port, 1)
    }

    fn with_authorities(program: &Path, servers: RedisServers, folder: TempDir, authorities: u16) -> Self {
        let genesis = File::open(folder.path().join("network/genesis.json")).expect("founding a network writes its genesis");
        let mut network = Self {
            servers,
            program: program.to_owned(),
            replaced: Vec::new(),
            genesis: serde_json::from_reader(genesis).expect("the genesis can be read"),
            folder,
            urls: Vec::new(),
            nodes: Vec::new(),
            gateways: Vec::new(),
        };
        network.nodes = (0..authorities.into()).map(|n| network.spawn(Part::Authority(n))).collect();
        network
    }

    fn with_gateways(mut self, port: u16, gateways: u16) -> Self {
        self.urls = (0..gateways).map(|n| format!("http://127.0.0.1:{}", port + n)).collect();
        self.gateways = (0..gateways.into()).map(|n| self.spawn(Part::Gateway(n))).collect();
        for n in 0..gateways.into() {
            self.until_ready(n);
        }
        self
    }

    fn spawn(&self, part: Part) -> Process {
        let command = match part {
            Part::Authority(_) => "node",
            Part::Gateway(_) => "gateway",
        };
        let program = self.replaced.iter().rfind(|(replaced, _)| *replaced == part).map_or(&self.program, |(_, program)| program);
        start_part(program, command, &self.config(part), &[])
    }

    /// The genesis of the network.
    #[must_use]
    pub const fn genesis(&self) -> &Genesis {
        &self.genesis
    }

    /// Addresses of the gateways.
    #[must_use]
    pub fn urls(&self) -> &[String] {
        &self.urls
    }

    /// The folder with the genesis, keys, configurations, data and logs.
    #[must_use]
    pub fn folder(&self) -> PathBuf {
        self.folder.path().join("network")
    }

    /// The configuration of a part.
    #[must_use]
    pub fn config(&self, part: Part) -> PathBuf {
        self.folder().join(match part {
            Part::Authority(n) => format!("authority-{n}.toml"),
            Part::Gateway(n) => format!("gateway-{n}.toml"),
        })
    }

    /// Returns a part's log.
    #[must_use]
    pub fn log(&self, part: Part) -> String {
        std::fs::read_to_string(self.log_path(part)).unwrap_or_default()
    }

    fn log_path(&self, part: Part) -> PathBuf {
        self.config(part).with_extension("log")
    }

    /// Returns the numbers of targets for a [`Schedule`](super::schedule::Schedule).
    #[must_use]
    pub fn targets(&self) -> Targets {
        Targets { authorities: self.nodes.len(), gateways: self.gateways.len(), masters: MASTERS }
    }

    fn process(&mut self, part: Part) -> &mut Process {
        match part {
            Part::Authority(n) => &mut self.nodes[n],
            Part::Gateway(n) => &mut self.gateways[n],
        }
    }

    /// Kills a part with SIGKILL.
    ///
    /// # Panics
    /// If it had ended before.
    pub fn kill(&mut self, part: Part) {
        self.process(part).kill();
    }

    /// Pauses a part, to simulate a hung machine.
    ///
    /// # Panics
    /// If it does not run.
    pub fn pause(&mut self, part: Part) {
        self.process(part).pause();
    }

    /// Resumes a paused part.
    ///
    /// # Panics
    /// If it is gone.
    pub fn resume(&mut self, part: Part) {
        self.process(part).resume();
    }

    /// Tells an authority to step its clock, as an operator would.
    ///
    /// # Panics
    /// If it is gone.
    pub fn step_clock(&mut self, authority: usize) {
        self.process(Part::Authority(authority)).notify();
    }

    /// Starts one more node, from the next `authority-N.toml` in the folder.
    ///
    /// # Panics
    /// If it does not start.
    pub fn join(&mut self) -> Part {
        let part = Part::Authority(self.nodes.len());
        let process = self.spawn(part);
        self.nodes.push(process);
        part
    }

    /// Starts a stopped part with its existing data.
    ///
    /// # Panics
    /// If it runs, or does not start.
    pub fn restart(&mut self, part: Part) {
        assert!(!self.process(part).is_alive(), "{part:?} runs already");
        *self.process(part) = self.spawn(part);
        if let Part::Gateway(n) = part {
            self.until_ready(n);
        }
    }

    /// Stops a process gracefully and restarts it with another binary, as an upgrade does.
    ///
    /// # Panics
    /// If it does not end, or the other one does not start.
    pub fn replace(&mut self, part: Part, program: &Path) {
        self.process(part).terminate();
        self.replaced.push((part, program.to_owned()));
        self.restart(part);
    }

    /// Waits until a gateway reports that it is ready.
    ///
    /// # Panics
    /// If it never does.
    pub fn until_ready(&self, gateway: usize) {
        self.until(&format!("gateway {gateway} to be ready"), |network| network.responds_with(gateway, "/readyz", 200));
    }

    /// Whether a gateway answers a GET with this status.
    #[must_use]
    pub fn responds_with(&self, gateway: usize, path: &str, status: u16) -> bool {
        get(&self.urls[gateway], path).is_some_and(|answer| answer.status == status)
    }

    /// Waits for a condition.
    ///
    /// # Panics
    /// On timeout, with the last lines of all logs.
    pub fn until(&self, what: &str, condition: impl Fn(&Self) -> bool) {
        let started = Instant::now();
        while !condition(self) {
            assert!(started.elapsed() < WAIT_TIMEOUT, "waited in vain for {what}\n{}", self.logs());
            std::thread::sleep(POLL_INTERVAL);
        }
    }

    /// Returns the JSON output of `voting cluster status`, or null if there is none.
    #[must_use]
    pub fn status(&self) -> Value {
        self.report("status")
    }

    /// Returns the JSON output of `voting cluster clock`, or null if there is none.
    #[must_use]
    pub fn clocks(&self) -> Value {
        self.report("clock")
    }

    fn report(&self, at: &str) -> Value {
        let mut report = Command::new(&self.program);
        report.env_clear().args(["cluster", at, "--output", "json", "--config"]).arg(self.config(Part::Gateway(0)));
        let stdout = report.output().map(|output| output.stdout).unwrap_or_default();
        serde_json::from_slice(&stdout).unwrap_or(Value::Null)
    }

    /// The health of each authority, as [`Deployment::status`] says.
    #[must_use]
    pub fn health(&self) -> Vec<String> {
        let status = self.status();
        let health = |authority: &Value| authority["health"].as_str().unwrap_or("not told").to_owned();
        status["authorities"].as_array().map(|all| all.iter().map(health).collect()).unwrap_or_default()
    }

    /// The last lines of every log.
    #[must_use]
    pub fn logs(&self) -> String {
        let parts = (0..self.nodes.len()).map(Part::Authority).chain((0..self.gateways.len()).map(Part::Gateway));
        parts.map(|part| format!("== {part:?}\n{}\n", log_tail(&self.log_path(part)))).collect()
    }

    /// Injects a fault, checks that it took effect, and repairs it.
    ///
    /// # Panics
    /// If it had no effect or cannot be repaired.
    pub fn inflict(&mut self, fault: Fault) {
        let nth = |ids: &[usize], n: usize| ids[n % ids.len()];
        match fault {
            Fault::KillAuthority { authority } => {
                let part = Part::Authority(authority);
                self.kill(part);
                self.until_missed(authority);
                self.restart(part);
            }
            Fault::PauseAuthority { authority } => {
                let (part, began) = (Part::Authority(authority), Instant::now());
                self.pause(part);
                self.until_missed(authority);
                std::thread::sleep(PAUSE_DURATION.saturating_sub(began.elapsed())); // the duration is part of the fault
                self.resume(part);
            }
            Fault::KillGateway { gateway } => {
                self.kill(Part::Gateway(gateway));
                assert!(get(&self.urls[gateway], "/readyz").is_none(), "a killed gateway answers");
                self.restart(Part::Gateway(gateway));
            }
            Fault::KillMaster { master } => {
                let master = nth(&self.servers.masters(), master);
                self.servers.kill(master);
                self.until_replaced();
                self.servers.restart(master);
            }
            Fault::PauseMaster { master } => {
                let master = nth(&self.servers.masters(), master);
                self.servers.pause(master);
                self.until_replaced();
                self.servers.resume(master);
            }
            Fault::CutOffMaster { master } => {
                let master = nth(&self.servers.masters(), master);
                self.servers.cut_off(master);
                // The isolated server still reports being a master.
                self.servers.until("the others to elect a replica", |servers| {
                    servers.masters().into_iter().filter(|id| *id != master).count() == MASTERS
                });
                self.servers.reconnect(master);
                self.servers.until("it to learn that it is a replica", |servers| servers.replicas().contains(&master));
            }
            Fault::KillReplica { replica } => {
                let replica = nth(&self.servers.replicas(), replica);
                self.servers.kill(replica);
                assert!(!self.servers.running().contains(&replica), "a killed server answers");
                self.servers.restart(replica);
            }
            Fault::Flush => self.servers.flush(),
            Fault::MoveSlot { slot, by } => {
                let masters = self.servers.masters();
                let from = self.servers.master_of_slot(slot);
                let at = masters.iter().position(|id| *id == from).unwrap_or_default();
                self.servers.migrate_slot(slot, nth(&masters, at + by));
                assert_ne!(self.servers.master_of_slot(slot), from, "the slot did not move");
            }
            Fault::KillEverything => {
                let parts: Vec<_> = (0..self.nodes.len()).map(Part::Authority).collect();
                let parts = [parts, (0..self.gateways.len()).map(Part::Gateway).collect()].concat();
                let servers = self.servers.running();
                parts.iter().for_each(|part| self.kill(*part));
                servers.iter().for_each(|id| self.servers.kill(*id));
                assert!(self.servers.running().is_empty(), "a killed server answers");
                servers.iter().for_each(|id| self.servers.restart(*id));
                self.servers.settle();
                parts.iter().for_each(|part| self.restart(*part));
            }
        }
        self.servers.settle();
    }

    fn until_missed(&self, authority: usize) {
        self.until("the authority to be missed", |network| network.health().get(authority).is_some_and(|health| health != "alive"));
    }

    fn until_replaced(&self) {
        self.servers.until("a replica to take its place", |servers| servers.masters().len() == MASTERS);
    }

    /// Stops all authorities, then reads and replays their ledgers.
    ///
    /// # Errors
    /// [`Violation`] if the blocks of one of them break the ledger's rules.
    ///
    /// # Panics
    /// If a ledger cannot be read.
    pub fn records(&mut self) -> Result<Vec<Record>, Violation> {
        self.nodes.iter_mut().filter_map(|node| node.is_alive().then_some(node)).for_each(Process::terminate);
        let data = self.folder().join("data");
        let names = self.genesis.epoch.authorities.iter().map(|authority| authority.name.as_str());
        names.map(|name| read_record(&data.join(name).join("ledger.redb"), &self.genesis, name)).collect()
    }
}

/// Reads and replays the ledger of a stopped authority.
///
/// # Errors
/// [`Violation`] if its blocks break the ledger's rules.
///
/// # Panics
/// If the file is not this authority's ledger, or cannot be read.
pub fn read_record(ledger: &Path, genesis: &Genesis, authority: &str) -> Result<Record, Violation> {
    let partition = PartitionId(0);
    let reading = async {
        let ledger = RedbLedger::open(ledger, genesis.chain_id(partition), authority)?;
        ledger.blocks(Height(1), usize::MAX).await
    };
    let runtime = tokio::runtime::Builder::new_current_thread().build().expect("a runtime without I/O");
    let blocks = runtime.block_on(reading).unwrap_or_else(|error| panic!("{}: {error}", ledger.display()));
    Record::replayed(genesis, partition, authority, blocks)
}
