//! The network of a whole election: its processes and files, what they use, and the faults that befall them.

use std::path::{Path, PathBuf};
use std::time::Duration;

use redis::{InfoDict, cmd};
use tokio::task::block_in_place;
use voting_client::Client;
use voting_cluster::local::{Process, RedisServers, ServerId, start_part};

use super::command;
use super::figures::{Role, RoleFigures};
use super::meter::Meter;
use crate::bench::Bench;
use crate::deployed::GATEWAYS;
use crate::error::{BenchError, Result, failed};
use crate::network::Network;
use crate::site::{add_administrator, wait_until_ready};
use crate::usage::occupied;

/// The files that the benchmark makes in its folder.
pub(super) const BUNDLE: &str = "election.bundle";
pub(super) const BACKUP: &str = "network.backup";
/// The authority that is killed.
pub(super) const FAILING_AUTHORITY: usize = 0;
/// Lines of each log that a failure shows.
const LOG_TAIL_LINES: usize = 8;

/// A network that runs until it is dropped.
pub(super) struct Deployment {
    /// The addresses of the gateways.
    pub(super) gateways: Vec<String>,
    /// A client of the administrator.
    pub(super) admin: Client,
    /// The settings file of the first gateway.
    pub(super) gateway_config: PathBuf,
    pub(super) folder: PathBuf,
    pub(super) meter: Meter,
    program: PathBuf,
    network_folder: PathBuf,
    authority_configs: Vec<PathBuf>,
    authorities: Vec<Process>,
    _gateways: Vec<Process>,
    redis: RedisServers,
}

impl Deployment {
    /// Starts the network with the settings of `voting cluster init`, which include backups, and with a mail server on loopback.
    pub(super) async fn start(bench: &Bench, program: &Path, mail_port: u16, folder: &Path) -> Result<Self> {
        let port = format!("mail.port={mail_port}");
        let pace = format!("mail.per_minute={}", u32::MAX);
        let set = ["mail.server=127.0.0.1", &port, "mail.security=none", "mail.sender=votes@example.org", &pace];
        let network = Network::start(bench, program, None, GATEWAYS, &set, folder).await?;
        let gateways = network.gateways.clone();
        let gateway_config = network.gateway_config.clone();
        let authority_configs = network.authority_configs.clone();
        let network_folder = network.folder.clone();
        let (mut processes, redis) = network.leave().await?;
        let authorities = processes.split_off(GATEWAYS);
        for gateway in &gateways {
            wait_until_ready(gateway).await?;
        }
        let admin = add_administrator(program, &gateway_config, &gateways[0]).await?;

        let mut meter = Meter::default();
        meter.watch(Role::Client, std::process::id());
        for gateway in &processes {
            meter.watch(Role::Gateway, gateway.id());
        }
        for authority in &authorities {
            meter.watch(Role::Authority, authority.id());
        }
        let mut deployment = Self {
            gateways,
            admin,
            gateway_config,
            folder: folder.to_owned(),
            meter,
            program: program.to_owned(),
            network_folder,
            authority_configs,
            authorities,
            _gateways: processes,
            redis,
        };
        for server in 0..deployment.redis.len() {
            deployment.adopt_redis(server)?;
        }
        Ok(deployment)
    }

    /// Runs a command of the program in the benchmark's folder, and returns its JSON.
    pub(super) async fn command(&mut self, role: Role, args: &[&str]) -> Result<Vec<u8>> {
        let finished = command::run(&self.program, &self.folder, role, args).await?;
        self.meter.add(finished.used);
        Ok(finished.output)
    }

    /// Kills the busiest primary, whose loss the voters feel most.
    pub(super) fn kill_redis_primary(&mut self) -> Result<ServerId> {
        block_in_place(|| {
            let mut loads = Vec::new();
            for server in self.redis.masters() {
                loads.push((self.redis_figure(server, "instantaneous_ops_per_sec")?, server));
            }
            let server = loads.into_iter().max().ok_or_else(|| failed("Redis has no primary"))?.1;
            self.meter.retire(self.redis_figure(server, "process_id")?)?;
            self.redis.kill(server);
            Ok(server)
        })
    }

    /// Starts a killed primary again, but only after the failover, which it would otherwise prevent.
    pub(super) fn restart_redis(&mut self, server: ServerId) -> Result<()> {
        block_in_place(|| {
            self.redis.until("a replica to take over", |servers| 2 * servers.masters().len() == servers.len());
            self.redis.restart(server);
            self.adopt_redis(server)
        })
    }

    /// Waits until every replica follows its primary.
    pub(super) fn settle_redis(&self) {
        block_in_place(|| self.redis.settle());
    }

    pub(super) fn kill_authority(&mut self) -> Result<()> {
        let authority = &mut self.authorities[FAILING_AUTHORITY];
        self.meter.retire(authority.id())?;
        block_in_place(|| authority.kill());
        Ok(())
    }

    pub(super) fn restart_authority(&mut self) {
        let authority = block_in_place(|| start_part(&self.program, "node", &self.authority_configs[FAILING_AUTHORITY], &[]));
        self.meter.watch(Role::Authority, authority.id());
        self.authorities[FAILING_AUTHORITY] = authority;
    }

    /// Returns what each role has used since the step began.
    pub(super) fn figures(&self) -> Result<Vec<RoleFigures>> {
        let used = self.meter.read()?;
        let mut roles = Vec::new();
        for role in Role::ALL {
            let processes: Vec<_> = used.iter().filter(|process| process.role == role).collect();
            let mut disk: u64 = processes.iter().map(|process| process.unnamed_file_bytes).sum();
            for path in self.files_of(role) {
                disk += occupied(&path).map_err(BenchError::Folder)?;
            }
            if !processes.is_empty() || disk > 0 {
                roles.push(RoleFigures {
                    role,
                    processor_seconds: processes.iter().map(|process| process.time).sum::<Duration>().as_secs_f64(),
                    peak_memory_mb: processes.iter().map(|process| process.peak_memory).max().unwrap_or(0) as f64 / 1e6,
                    disk_mb: disk as f64 / 1e6,
                });
            }
        }
        Ok(roles)
    }

    /// Returns the last lines of every server's log.
    pub(super) fn log_tails(&self) -> String {
        let gateways = (0..GATEWAYS).map(|number| format!("gateway-{number}"));
        let mut text = String::new();
        for name in self.authority_names().chain(gateways) {
            let log = std::fs::read_to_string(self.network_folder.join(format!("{name}.log")));
            text += &tail(&name, &log.unwrap_or_else(|error| error.to_string()));
        }
        for server in 0..self.redis.len() {
            text += &tail(&format!("Redis {server}"), &self.redis.log(server));
        }
        text
    }

    fn authority_names(&self) -> impl Iterator<Item = String> {
        self.authority_configs.iter().filter_map(|config| Some(config.file_stem()?.to_string_lossy().into_owned()))
    }

    fn files_of(&self, role: Role) -> Vec<PathBuf> {
        let data = self.network_folder.join("data");
        match role {
            Role::Redis => vec![self.redis.folder().to_owned()],
            Role::Authority => self.authority_names().map(|name| data.join(name)).collect(),
            Role::Gateway => {
                (0..GATEWAYS).map(|number| data.join(format!("gateway-{number}"))).chain([data.join("audit")]).collect()
            }
            Role::Verifier => vec![self.folder.join(BUNDLE)],
            Role::Backup => vec![data.join("backups"), self.folder.join(BACKUP)],
            Role::Client => Vec::new(),
        }
    }

    /// Measures a server that has just started, and lifts its limit on memory, which the manual's settings do not have.
    fn adopt_redis(&mut self, server: ServerId) -> Result<()> {
        self.redis.try_ask::<()>(server, cmd("CONFIG").arg("SET").arg("maxmemory").arg(0)).map_err(failed)?;
        self.meter.watch(Role::Redis, self.redis_figure(server, "process_id")?);
        Ok(())
    }

    fn redis_figure(&self, server: ServerId, name: &str) -> Result<u32> {
        let info: InfoDict = self.redis.try_ask(server, &cmd("INFO")).map_err(failed)?;
        info.get(name).ok_or_else(|| failed(format!("Redis does not report {name}")))
    }
}

fn tail(name: &str, log: &str) -> String {
    let lines: Vec<_> = log.lines().collect();
    format!("the log of {name} ends with:\n{}\n", lines[lines.len().saturating_sub(LOG_TAIL_LINES)..].join("\n"))
}
