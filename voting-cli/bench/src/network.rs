//! A deployed network for benchmarks: authorities and gateways as processes, on a real Redis Cluster.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use voting_cluster::clock::SystemClock;
use voting_cluster::deploy::{ChainSettings, GatewayParts, GatewaySettings, Messages, Overrides, Plan, RedisSettings};
use voting_cluster::local::{Process, RedisServers, free_ports, redis_server, spread_chains, start_part};
use voting_core::epoch::QuorumRule;

use crate::bench::Bench;
use crate::cores::Cores;
use crate::error::{BenchError, Result, failed};
use crate::testbed::Testbed;

/// Timeout for the processes to become ready.
const START_TIMEOUT: Duration = Duration::from_secs(60);

/// A deployed network that runs until it is dropped.
pub(crate) struct Network {
    pub(crate) testbed: Testbed,
    /// Addresses of the gateways' processes.
    pub(crate) gateways: Vec<String>,
    /// The gateways' processes, in the same order.
    pub(crate) processes: Vec<Process>,
    authorities: Vec<Process>,
    pub(crate) parts: GatewayParts,
    /// The folder with the keys and configurations.
    pub(crate) folder: PathBuf,
    pub(crate) settings: GatewaySettings,
    /// The settings file of the first gateway's process.
    pub(crate) gateway_config: PathBuf,
    /// The authorities' settings files, in the order of their processes.
    pub(crate) authority_configs: Vec<PathBuf>,
    servers: RedisServers,
}

impl Network {
    /// Starts Redis, the authorities and the gateways. `set` overrides the gateways' settings.
    pub(crate) async fn start(
        bench: &Bench,
        program: &Path,
        chains: Option<u16>,
        gateways: usize,
        set: &[&str],
        folder: &Path,
    ) -> Result<Self> {
        redis_server().ok_or(BenchError::NoRedis)?;
        bench.step("starting a Redis Cluster of three masters and three replicas …");
        let started = tokio::task::spawn_blocking(|| RedisServers::cluster(3)).await;
        let servers = started.map_err(|error| failed(format!("the Redis Cluster does not start: {error}")))?;
        let dir = folder.join("network");
        let port_step = bench.authorities as u16;
        let (links, ports) = (free_ports(port_step * chains.unwrap_or(1)), free_ports(gateways as u16));
        let plan = Plan {
            network: "voting bench".to_owned(),
            authorities: bench.authorities,
            gateways: gateways + 1, // this process uses the last one itself
            quorum: QuorumRule::Byzantine,
            leader: bench.leader,
            redis: RedisSettings { servers: servers.urls(), ..RedisSettings::default() },
            port: ports,
            messages: Messages::Direct { port: links },
            demo: false,
        };
        let written = plan.write(&dir, &SystemClock::new()).map_err(failed)?;
        bench.step("starting authorities and gateways …");
        let others = chains.map(|chains| spread_chains(&dir, chains, port_step)).unwrap_or_default();
        let authority_configs: Vec<_> = written.nodes.iter().cloned().chain(others).collect();
        let public_url = format!("public_url=http://127.0.0.1:{ports}");
        let set = [set, &[public_url.as_str()]].concat();
        let mut cores = chains.map(|_| Cores::allowed()).transpose()?;
        let mut start = |command, config: &PathBuf, set| match &mut cores {
            Some(cores) => cores.start(program, command, config, set),
            None => start_part(program, command, config, set),
        };
        let authorities = authority_configs.iter().map(|path| start("node", path, &[])).collect();
        let processes = written.gateways.iter().take(gateways).map(|path| start("gateway", path, set.as_slice())).collect();
        let own = written.gateways.last().ok_or_else(|| failed("no gateway was planned"))?;
        let settings = GatewaySettings::load(own, &Overrides::default()).map_err(failed)?;
        let chains = ChainSettings::load(own, &Overrides::default()).map_err(failed)?;
        let parts = GatewayParts::start_with(&settings, &chains).await.map_err(failed)?;
        let testbed = Testbed {
            replica: Arc::clone(parts.follower.replica()),
            queue: Arc::clone(&parts.queue),
            clock: Arc::clone(&parts.clock) as _,
            officer: parts.officer.clone(),
            registrar: parts.registrar.clone(),
        };
        let gateways: Vec<String> = (0..gateways).map(|n| format!("http://127.0.0.1:{}", usize::from(ports) + n)).collect();
        let mut source = parts.follower.source();
        let answers = tokio::time::timeout(START_TIMEOUT, source.wait_for(|source| source.answers)).await;
        answers.map_err(|_| failed("the authorities do not start"))?.map_err(failed)?;
        Ok(Self {
            testbed,
            gateways,
            processes,
            authorities,
            parts,
            folder: dir,
            settings,
            gateway_config: written.gateways[0].clone(),
            authority_configs,
            servers,
        })
    }

    /// Stops following the network, and returns its processes, the gateways first.
    pub(crate) async fn leave(mut self) -> Result<(Vec<Process>, RedisServers)> {
        self.parts.shutdown().await.map_err(failed)?;
        self.processes.append(&mut self.authorities);
        Ok((self.processes, self.servers))
    }

    /// Ends every process.
    pub(crate) async fn stop(self) -> Result<()> {
        let (mut processes, _servers) = self.leave().await?;
        for process in &mut processes {
            process.terminate();
        }
        Ok(())
    }
}
