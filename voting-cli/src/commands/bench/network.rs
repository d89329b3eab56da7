//! A deployed network for benchmarks: authorities and gateways as processes, on a real Redis Cluster.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use voting_cluster::clock::SystemClock;
use voting_cluster::deploy::{ChainSettings, GatewayParts, GatewaySettings, Messages, Overrides, Plan, RedisSettings};
use voting_cluster::local::{Process, RedisServers, free_ports, spread_chains, start_part};
use voting_core::epoch::QuorumRule;

use super::cores::Cores;
use super::{Args, Testbed};
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::local;

/// Timeout for the processes to become ready.
const START_TIMEOUT: Duration = Duration::from_secs(60);

pub(super) fn failed(error: impl std::fmt::Display) -> CliError {
    CliError::failure(error, "report this, with what RUST_LOG=info shows")
}

/// A deployed network that runs until it is dropped.
pub(super) struct Network {
    pub(super) testbed: Testbed,
    /// Addresses of the gateways' processes.
    pub(super) gateways: Vec<String>,
    /// The gateways' processes, in the same order.
    pub(super) processes: Vec<Process>,
    authorities: Vec<Process>,
    pub(super) parts: GatewayParts,
    /// The folder with the keys and configurations.
    pub(super) folder: PathBuf,
    pub(super) settings: GatewaySettings,
    _servers: RedisServers,
}

impl Network {
    /// Starts Redis, the authorities and the gateways. `set` overrides the gateways' settings.
    pub(super) async fn start(args: &Args, gateways: usize, set: &[&str], folder: &Path, context: &Context) -> Result<Self> {
        let (servers, config) = local::prepare_redis(&["auto".to_owned()], context).await?;
        let (Some(servers), Some(config)) = (servers, config) else { return Err(failed("there is no Redis")) };
        let dir = folder.join("network");
        let port_step = args.authorities as u16;
        let (links, ports) = (free_ports(port_step * args.chains.unwrap_or(1)), free_ports(gateways as u16));
        let plan = Plan {
            network: "voting bench".to_owned(),
            authorities: args.authorities,
            gateways: gateways + 1, // this process uses the last one itself
            quorum: QuorumRule::Byzantine,
            leader: args.leader,
            redis: RedisSettings {
                servers: config.addresses().iter().map(|address| format!("redis://{address}")).collect(),
                ..RedisSettings::default()
            },
            port: ports,
            messages: Messages::Direct { port: links },
            demo: false,
        };
        let written = plan.write(&dir, &SystemClock::new()).map_err(failed)?;
        context.out.note("starting authorities and gateways …");
        let program = std::env::current_exe().map_err(failed)?;
        let others = args.chains.map(|chains| spread_chains(&dir, chains, port_step)).unwrap_or_default();
        let mut cores = args.chains.map(|_| Cores::allowed()).transpose()?;
        let mut start = |command, config: &PathBuf, set| match &mut cores {
            Some(cores) => cores.start(&program, command, config, set),
            None => start_part(&program, command, config, set),
        };
        let authorities = written.nodes.iter().chain(&others).map(|path| start("node", path, &[])).collect();
        let processes = written.gateways.iter().take(gateways).map(|path| start("gateway", path, set)).collect();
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
        Ok(Self { testbed, gateways, processes, authorities, parts, folder: dir, settings, _servers: servers })
    }

    /// Ends every process.
    pub(super) async fn stop(mut self) -> Result<()> {
        self.parts.shutdown().await.map_err(failed)?;
        for process in self.processes.iter_mut().chain(&mut self.authorities) {
            process.terminate();
        }
        Ok(())
    }
}
