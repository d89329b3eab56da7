//! Benchmarks a deployed network: authorities and gateways as processes, on a real Redis Cluster.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use serde::Serialize;
use voting_cluster::clock::SystemClock;
use voting_cluster::deploy::{GatewayParts, GatewaySettings, Messages, Overrides, Plan, RedisSettings};
use voting_cluster::local::{Process, RedisServers, free_ports, start_part};
use voting_cluster::redis::{Redis, Usage};
use voting_core::epoch::QuorumRule;

use super::figures::{Measurement, parts_table};
use super::{Args, LIGHT_VOTES, Machine, Testbed, cast_over_http, etcd, repeat};
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::local;
use crate::output::table;

/// Number of gateways that receive votes.
const GATEWAYS: usize = 2;
/// Timeout for the processes to become ready.
const START_TIMEOUT: Duration = Duration::from_secs(60);

/// The Redis load per vote, in the last run.
#[derive(Debug, Default, Serialize)]
struct RedisCost {
    commands_per_vote: f64,
    bytes_in_per_vote: f64,
    bytes_out_per_vote: f64,
    /// Calls per vote of each command, including those inside scripts. Omits commands below 0.01.
    by_command: Vec<(String, f64)>,
    /// Each master's share of the commands.
    shares: Vec<(String, f64)>,
}

#[derive(Debug, Serialize)]
struct Figures {
    machine: Machine,
    authorities: usize,
    gateways: usize,
    parts: Vec<Measurement>,
    redis: RedisCost,
}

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
    parts: GatewayParts,
    settings: GatewaySettings,
    _servers: RedisServers,
}

impl Network {
    /// Starts Redis, the authorities and the gateways. `set` overrides the gateways' settings.
    pub(super) async fn start(args: &Args, gateways: usize, set: &[&str], folder: &Path, context: &Context) -> Result<Self> {
        let (servers, config) = local::prepare_redis(&["auto".to_owned()], context).await?;
        let (Some(servers), Some(config)) = (servers, config) else { return Err(failed("there is no Redis")) };
        let dir = folder.join("network");
        let (links, ports) = (free_ports(args.authorities as u16), free_ports(gateways as u16));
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
        let authorities = written.nodes.iter().map(|path| start_part(&program, "node", path, &[])).collect();
        let processes = written.gateways.iter().take(gateways).map(|path| start_part(&program, "gateway", path, set)).collect();
        let own = written.gateways.last().ok_or_else(|| failed("no gateway was planned"))?;
        let settings = GatewaySettings::load(own, &Overrides::default()).map_err(failed)?;
        let parts = GatewayParts::start(&settings).await.map_err(failed)?;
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
        Ok(Self { testbed, gateways, processes, authorities, parts, settings, _servers: servers })
    }

    /// Ends every process.
    pub(super) async fn stop(mut self) -> Result<()> {
        self.parts.follower.shutdown().await.map_err(failed)?;
        for process in self.processes.iter_mut().chain(&mut self.authorities) {
            process.terminate();
        }
        Ok(())
    }
}

pub(super) async fn run(args: &Args, machine: Machine, context: &Context) -> Result<()> {
    let mut redis = RedisCost::default();
    let measure_once = async |folder: &Path| {
        let parts;
        (parts, redis) = measure(args, folder, context).await?;
        Ok(parts)
    };
    let parts = repeat(args, context, measure_once).await?;
    let figures = Figures { machine, authorities: args.authorities, gateways: GATEWAYS, parts, redis };
    context.out.result(&figures, || show(&figures))
}

async fn measure(args: &Args, folder: &Path, context: &Context) -> Result<(Vec<Measurement>, RedisCost)> {
    let set = ["connections_per_address=2000"]; // all requests come from this machine
    let network = Network::start(args, GATEWAYS, &set, folder, context).await?;
    let (testbed, gateways) = (&network.testbed, &network.gateways);
    context.out.note(format!("light load: {LIGHT_VOTES} votes, one after the other …"));
    let light = cast_over_http(testbed, "deployed, light load", gateways, 1, LIGHT_VOTES, 1, None).await?;
    let votes = args.votes as usize;
    context.out.note(format!("full load: {votes} votes at {GATEWAYS} gateways …"));
    let redis = Redis::connect(network.settings.redis.to_config().map_err(failed)?).await.map_err(failed)?;
    let before = redis.usage().await.map_err(failed)?;
    let full = cast_over_http(testbed, "deployed, full load", gateways, 2, votes, args.http_in_flight as usize, None).await?;
    let cost = cost(&before, &redis.usage().await.map_err(failed)?, votes);
    network.stop().await?;
    Ok((vec![light, full], cost))
}

fn cost(before: &[Usage], after: &[Usage], votes: usize) -> RedisCost {
    let votes = votes.max(1) as f64;
    let earlier = |address: &str| before.iter().find(|usage| usage.address == address);
    let mut by_command = std::collections::BTreeMap::<String, u64>::new();
    let (mut bytes_in, mut bytes_out, mut shares) = (0, 0, Vec::new());
    for usage in after {
        let was = earlier(&usage.address);
        let mut commands = 0;
        for (name, calls) in &usage.commands {
            let calls = calls - was.and_then(|was| was.commands.get(name)).copied().unwrap_or(0);
            *by_command.entry(name.clone()).or_default() += calls;
            commands += calls;
        }
        bytes_in += usage.bytes_in - was.map_or(0, |was| was.bytes_in);
        bytes_out += usage.bytes_out - was.map_or(0, |was| was.bytes_out);
        shares.push((usage.address.clone(), commands as f64));
    }
    let all: u64 = by_command.values().sum();
    let mut by_command: Vec<_> = by_command.into_iter().map(|(name, calls)| (name, calls as f64 / votes)).collect();
    by_command.retain(|(_, calls)| *calls >= 0.01);
    by_command.sort_by(|a, b| b.1.total_cmp(&a.1));
    for (_, share) in &mut shares {
        *share /= (all as f64).max(1.0);
    }
    RedisCost {
        commands_per_vote: all as f64 / votes,
        bytes_in_per_vote: bytes_in as f64 / votes,
        bytes_out_per_vote: bytes_out as f64 / votes,
        by_command,
        shares,
    }
}

fn show(figures: &Figures) -> String {
    let cost = &figures.redis;
    let commands = cost.by_command.iter().map(|(name, calls)| [name.clone(), format!("{calls:.2}")]);
    let shares: Vec<_> = cost.shares.iter().map(|(address, share)| format!("{address} {:.0} %", share * 100.0)).collect();
    format!(
        "{}\n{} authorities, {} gateways and six Redis servers, each a process, on {} cores\n\n{}\n\
         Redis: {:.2} commands, {:.0} bytes in and {:.0} bytes out per vote; spread: {}",
        parts_table(&figures.parts, etcd::NAME),
        figures.authorities,
        figures.gateways,
        figures.machine.cores,
        table(["Redis command", "per vote"], commands),
        cost.commands_per_vote,
        cost.bytes_in_per_vote,
        cost.bytes_out_per_vote,
        shares.join(", ")
    )
}
