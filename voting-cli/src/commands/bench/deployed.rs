//! Benchmarks a deployed network, and what a vote costs Redis.

use std::path::Path;

use serde::Serialize;
use voting_cluster::redis::{Redis, Usage};

use super::figures::{Measurement, parts_table};
use super::network::{Network, failed};
use super::{Args, LIGHT_VOTES, Machine, cast_over_http, chains, etcd, repeat};
use crate::context::Context;
use crate::exit::Result;
use crate::output::table;

/// Number of gateways that receive votes.
const GATEWAYS: usize = 2;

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
    chains: u16,
    parts: Vec<Measurement>,
    redis: RedisCost,
}

pub(super) async fn run(args: &Args, machine: Machine, context: &Context) -> Result<()> {
    let mut redis = RedisCost::default();
    let measure_once = async |folder: &Path| {
        let parts;
        (parts, redis) = measure(args, folder, context).await?;
        Ok(parts)
    };
    let parts = repeat(args, context, measure_once).await?;
    let figures =
        Figures { machine, authorities: args.authorities, gateways: GATEWAYS, chains: args.chains.unwrap_or(1), parts, redis };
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
    let full = match args.chains {
        Some(count) => chains::measure(&network, count, votes, args.http_in_flight as usize).await?,
        None => cast_over_http(testbed, "deployed, full load", gateways, 2, votes, args.http_in_flight as usize, None).await?,
    };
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
        "{}\n{} authorities on {}, {} gateways and six Redis servers, each a process, on {} cores\n\n{}\n\
         Redis: {:.2} commands, {:.0} bytes in and {:.0} bytes out per vote; spread: {}",
        parts_table(&figures.parts, etcd::NAME),
        figures.authorities,
        if figures.chains == 1 { "one chain".to_owned() } else { format!("each of {} chains", figures.chains) },
        figures.gateways,
        figures.machine.cores,
        table(["Redis command", "per vote"], commands),
        cost.commands_per_vote,
        cost.bytes_in_per_vote,
        cost.bytes_out_per_vote,
        shares.join(", ")
    )
}
