//! `voting bench`: measures how fast votes become final, and the machine's own limits.

mod election;

use std::num::NonZeroU32;
use std::path::PathBuf;

use voting_bench::{
    BATCH, Bench, BenchError, DeployedFigures, ETCD_PART, EmbeddedFigures, Form, Layout, LiveFigures, MIN_ELECTION_VOTERS,
    Measurement, NO_COPY_PART, STEADY_RATE, VoterFigures, VoterPart,
};
use voting_core::epoch::LeaderPolicy;
use voting_core::sealed::mix::MAX_MIXED_BALLOTS;

use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::output::{fields, table};

/// The aims for a deployed network's time for a voter, in verifications of their summed ballot: in a burst, and at a steady rate.
const BURST_AIM: u32 = 4;
const STEADY_AIM: u32 = 7;
/// The aim for a lone ballot's 99th percentile, as a multiple of its median.
const LONE_BALLOT_AIM: u32 = 2;

/// Measure votes per second, time to finality, and the machine's own limits
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting bench
  voting bench --voters 1000                  whole voters on `voting serve`, from the link to the verified receipt
  voting bench --voters 1000 --rows steady    only the voters who arrive at 50 a second
  voting bench --election 10000,100000        whole elections on a network, step by step; needs redis-server
  voting bench --votes 50000 --in-flight 512 --output json
  voting bench --runs 3 --etcd                medians, beside three members of etcd; needs etcd
  voting bench --deployed                     processes on a Redis Cluster; needs redis-server
  taskset -c 0-7 voting bench --deployed --chains 2
  voting bench --copy                         what the continuous copy costs, with and without waiting for it
  voting bench --live 2000 --pace 500         who follows an election live, and what it costs; needs redis-server

The network runs in this process with its ledgers in a temporary folder. Only a fully optimised build gives useful figures.")]
pub(crate) struct Args {
    /// Measure whole voters with sealed ballots instead of prepared votes: this many at 50 a second and in a burst, a tenth as many
    /// in a trickle, and ten times as many in a last burst
    #[arg(long, value_name = "N", conflicts_with_all = ["votes", "chains", "etcd", "copy", "live"],
        value_parser = clap::value_parser!(u32).range(1..=10_000))]
    voters: Option<u32>,
    /// Measure only these rows of --voters, separated by commas: trickle, steady, burst, ranked-trickle, ranked-steady,
    /// ranked-burst, large-burst
    #[arg(long, value_name = "ROWS", requires = "voters", value_delimiter = ',', value_parser = parse_row,
        conflicts_with_all = ["votes", "http", "chains", "etcd", "copy", "live"])]
    rows: Vec<VoterPart>,
    /// Hold a whole secret election of each of these sizes on a deployed network, from the member list to the erasure, and kill a
    /// Redis primary and an authority on the way. Shows the processor time, memory and disk of each step and role. Needs Linux
    #[arg(long, value_name = "VOTERS", value_delimiter = ',',
        conflicts_with_all = ["voters", "rows", "http", "votes", "in_flight", "authorities", "deployed", "chains", "runs", "etcd",
            "copy", "live", "pace"],
        value_parser = clap::value_parser!(u32).range(MIN_ELECTION_VOTERS as i64..=MAX_MIXED_BALLOTS as i64))]
    election: Vec<u32>,
    /// Measure only the votes over HTTP at full load
    #[arg(long, conflicts_with_all = ["voters", "in_flight", "deployed", "chains", "copy", "live"])]
    http: bool,
    /// Votes to cast in each part
    #[arg(long, default_value_t = 20_000, value_name = "N", value_parser = clap::value_parser!(u32).range(1_000..=1_000_000))]
    votes: u32,
    /// Number of concurrent votes, in process
    #[arg(long, default_value_t = 2_000, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=10_000))]
    in_flight: u32,
    /// Number of concurrent requests, over HTTP
    #[arg(long, default_value_t = 512, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=2_000))]
    http_in_flight: u32,
    /// Number of authorities
    #[arg(long, default_value_t = 4, value_name = "N")]
    authorities: usize,
    /// Leader policy: round-robin, round-robin:VIEWS, fixed, or (with --deployed) elected
    #[arg(long, default_value = "round-robin", value_name = "POLICY")]
    leader: LeaderPolicy,
    /// Measure a deployed network: authorities and two gateways as processes, on a temporary Redis Cluster of three masters and
    /// three replicas
    #[arg(long)]
    deployed: bool,
    /// Spread the deployed network's votes over this many chains. Each chain gets its own authority processes, and each process is
    /// limited to one core. Run under `taskset` to vary the cores
    #[arg(long, value_name = "N", requires = "deployed", value_parser = clap::value_parser!(u16).range(1..=32))]
    chains: Option<u16>,
    /// Repeat all parts on new networks, and show the medians
    #[arg(long, default_value_t = 1, value_name = "N", conflicts_with = "live", value_parser = clap::value_parser!(u32).range(1..=25))]
    runs: u32,
    /// Compare with durable puts to three members of etcd, with as many concurrent requests as over HTTP
    #[arg(long, conflicts_with = "live")]
    etcd: bool,
    /// Measure a server with a continuous copy, in a folder that also stands in for a distant bucket
    #[arg(long, conflicts_with_all = ["deployed", "live", "etcd"])]
    copy: bool,
    /// Measure live updates with this many WebSocket clients, on a deployed network with one gateway
    #[arg(long, value_name = "CLIENTS", conflicts_with = "deployed", value_parser = clap::value_parser!(u32).range(1..=20_000))]
    live: Option<u32>,
    /// Votes per second that arrive while live updates are measured
    #[arg(long, default_value_t = 500, value_name = "N", requires = "live", value_parser = clap::value_parser!(u32).range(1..=10_000))]
    pace: u32,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    let out = context.out;
    if cfg!(debug_assertions) {
        out.warn("this program is not fully optimised, so its figures are misleading; run `make release`, then target/release/voting bench");
    }
    let bench = Bench {
        votes: args.votes as usize,
        in_flight: args.in_flight as usize,
        http_in_flight: args.http_in_flight as usize,
        authorities: args.authorities,
        leader: args.leader,
        runs: args.runs,
        etcd: args.etcd,
        on_step: Box::new(move |step| out.note(step)),
    };
    if !args.election.is_empty() {
        let mut elections = Vec::new();
        for voters in args.election {
            elections.push(Box::pin(bench.election(&program()?, voters as usize)).await?);
        }
        let report = election::Report::of(elections);
        out.result(&report, || report.describe())
    } else if let Some(voters) = args.voters {
        let layout = if args.deployed { Layout::Deployed } else { Layout::OneProcess };
        let rows = if args.rows.is_empty() { VoterPart::ALL } else { args.rows.as_slice() };
        let parts = bench.voter_parts(&program()?, layout, voters as usize, rows).await?;
        out.result(&parts, || describe_voters(&parts, layout))
    } else if args.http {
        let parts = bench.http().await?;
        out.result(&parts, || parts_table(&parts, ETCD_PART))
    } else if args.copy {
        let parts = bench.copy().await?;
        out.result(&parts, || parts_table(&parts, NO_COPY_PART))
    } else if let Some((clients, pace)) = args.live.zip(NonZeroU32::new(args.pace)) {
        let figures = bench.live(&program()?, clients as usize, pace).await?;
        out.result(&figures, || describe_live(&figures))
    } else if args.deployed {
        let figures = bench.deployed(&program()?, args.chains).await?;
        out.result(&figures, || describe_deployed(&figures))
    } else {
        let figures = bench.embedded().await?;
        out.result(&figures, || describe_embedded(&figures))
    }
}

/// Returns the program that the benchmark starts its servers with.
///
/// They inherit the environment, which overrides their files. With a setting in it, they could use somebody's real Redis or folders.
fn program() -> Result<PathBuf> {
    for variable in std::env::vars_os() {
        let name = variable.0.to_string_lossy();
        if name.to_ascii_uppercase().starts_with("VOTING__") {
            return Err(CliError::usage(format!("{name} would override a setting of the benchmark's own servers"), "unset it"));
        }
    }
    std::env::current_exe().map_err(|error| CliError::failure(error, "report this"))
}

fn parse_row(name: &str) -> std::result::Result<VoterPart, String> {
    VoterPart::ALL.iter().copied().find(|part| part.name() == name).ok_or_else(|| {
        let names: Vec<_> = VoterPart::ALL.iter().map(|part| part.name()).collect();
        format!("the rows are {}", names.join(", "))
    })
}

impl From<BenchError> for CliError {
    fn from(error: BenchError) -> Self {
        let next = match error {
            BenchError::NoEtcd(_) => return Self::usage(error, "install it with: apt-get install -y etcd-server"),
            BenchError::NoRedis => "install it with: sudo apt-get install -y redis-server",
            BenchError::NoTaskset => "install it with: apt-get install -y util-linux",
            BenchError::Folder(_) => "check TMPDIR",
            BenchError::Authorities(_) => "choose another --authorities",
            BenchError::Queue(_) => "use a smaller --in-flight",
            BenchError::Http(_) => "use a smaller --http-in-flight",
            BenchError::Etcd { .. } => "run without --etcd",
            _ => "report this, with what RUST_LOG=info shows",
        };
        Self::failure(error, next)
    }
}

fn describe_voters(parts: &[VoterFigures], layout: Layout) -> String {
    let rows = parts.iter().map(|part| {
        let voting = &part.voting;
        [
            if part.form == Form::Summed { "summed" } else { "ranked" }.to_owned(),
            voting.votes.to_string(),
            format!("{:.0}{}", voting.votes_per_second, if part.arrivals_per_second.is_none() { ", burst" } else { "" }),
            format!("{:.2} ms, {:.1} ×", part.server_ms, part.server_ms / part.verification_ms),
            format!("{:.2} ms", part.client_ms),
            format!("{:.0} / {:.0} ms", voting.finality_ms_p50, voting.finality_ms_p99),
            format!("{:.1} kB, {:.1} ×", part.disk_bytes / 1e3, part.disk_bytes / part.ballot_bytes as f64),
            format!("{:.0} MB", part.server_memory_mb),
            format!("{:.1}", voting.votes as f64 / voting.blocks as f64),
        ]
    });
    let server = match layout {
        Layout::OneProcess => "`voting serve` is one process, and verifies each ballot once.",
        Layout::Deployed => {
            "The server is all authorities, gateways and Redis servers. Each authority verifies every ballot itself."
        }
    };
    let head = ["ballot", "voters", "a second", "server", "client", "p50 / p99", "disk", "memory", "voters/block"];
    format!(
        "{}\nProcessor time and disk are per voter, with their ratios to verifying that ballot once, and to its size.\n{server}{}{}{}",
        table(head, rows),
        deployed_aims(parts),
        check_share(parts).unwrap_or_default(),
        memory_growth(parts).unwrap_or_default()
    )
}

/// Sets a deployed network's time for a summed ballot beside its aims.
fn deployed_aims(parts: &[VoterFigures]) -> String {
    let mut text = String::new();
    for part in parts.iter().filter(|part| part.layout == Layout::Deployed && part.form == Form::Summed) {
        let ratio = part.server_ms / part.verification_ms;
        let voters = part.voting.votes;
        match part.arrivals_per_second {
            None => text += &format!("\nIn a burst of {voters}, a voter takes {ratio:.1} verifications; the aim is {BURST_AIM}."),
            Some(STEADY_RATE) => {
                text += &format!("\nAt {STEADY_RATE} a second, a voter takes {ratio:.1} verifications; the aim is {STEADY_AIM}.");
            }
            Some(_) => {}
        }
    }
    text
}

/// Compares the check of the roll with the cheapest voter, where it weighs most.
fn check_share(parts: &[VoterFigures]) -> Option<String> {
    let cheapest = parts.iter().min_by(|a, b| a.server_ms.total_cmp(&b.server_ms))?;
    let check = cheapest.check_ms;
    let percent = 100.0 * check / cheapest.server_ms;
    Some(format!(
        "\nChecking that the roll is up to date takes {check:.3} ms per voter, at most {percent:.1} % of the server's time."
    ))
}

/// Compares the memory of the largest and the smallest burst of summed ballots, if they differ in size.
fn memory_growth(parts: &[VoterFigures]) -> Option<String> {
    let bursts = || parts.iter().filter(|part| part.form == Form::Summed && part.arrivals_per_second.is_none());
    let (few, many) = (bursts().min_by_key(|part| part.voting.votes)?, bursts().max_by_key(|part| part.voting.votes)?);
    let compare = |when: &str, less: f64, more: f64| {
        let (few, many, ratio) = (few.voting.votes, many.voting.votes, more / less);
        format!("\nMemory {when}: {more:.0} MB for {many} voters, {ratio:.2} times the {less:.0} MB for {few}.")
    };
    let at_end = compare("at the end", few.server_memory_mb, many.server_memory_mb);
    let at_peak = few.server_peak_memory_mb.zip(many.server_peak_memory_mb).map(|(less, more)| compare("at its peak", less, more));
    (few.voting.votes < many.voting.votes).then(|| format!("{at_end}{}", at_peak.unwrap_or_default()))
}

fn describe_embedded(figures: &EmbeddedFigures) -> String {
    let machine = figures.machine;
    format!(
        "{}\nmachine: {} cores, {:.0} strict verifications/s per core ({:.0} in batches of {BATCH}), {:.0} flushes/s\n\
         {} authorities in one process, which verifies each signature once: at the full load that alone takes {:.0} % of all cores",
        parts_table(&figures.parts, ETCD_PART),
        machine.cores,
        machine.verifications_per_second_and_core,
        machine.batched_verifications_per_second_and_core,
        machine.flushes_per_second,
        figures.authorities,
        figures.verification_share_in_process * 100.0
    )
}

fn describe_deployed(figures: &DeployedFigures) -> String {
    let cost = &figures.redis;
    let commands = cost.by_command.iter().map(|(name, calls)| [name.clone(), format!("{calls:.2}")]);
    let shares: Vec<_> = cost.shares.iter().map(|(address, share)| format!("{address} {:.0} %", share * 100.0)).collect();
    format!(
        "{}\n{} authorities on {}, {} gateways and six Redis servers, each a process, on {} cores\n\n{}\n\
         Redis: {:.2} commands, {:.0} bytes in and {:.0} bytes out per vote; spread: {}",
        parts_table(&figures.parts, ETCD_PART),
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

fn describe_live(figures: &LiveFigures) -> String {
    fields(&[
        ("clients", format!("{}, connected in {:.1} s", figures.clients, figures.connected_in_seconds)),
        ("votes", format!("{:.0} a second for {:.0} s", figures.votes_per_second, figures.seconds)),
        (
            "frames",
            format!(
                "{} delivered, {:.0} and {:.1} MB a second",
                figures.frames, figures.frames_per_second, figures.megabytes_per_second
            ),
        ),
        (
            "delivery",
            format!(
                "p50 {:.0} ms, p99 {:.0} ms, at most {:.0} ms after the block's time",
                figures.delivery_ms_p50, figures.delivery_ms_p99, figures.delivery_ms_max
            ),
        ),
        (
            "gateway",
            format!(
                "{:.0} MB, {:.1} KiB of it per client; {:.2} cores, {:.2} with nobody looking on",
                figures.gateway_memory_mb,
                figures.memory_kib_per_client,
                figures.gateway_cores_watched,
                figures.gateway_cores_alone
            ),
        ),
        ("machine", format!("{} cores, which clients, authorities and Redis share", figures.machine.cores)),
    ])
}

/// Shows the parts. If one has the name `peer`, the others get their ratio to it.
fn parts_table(parts: &[Measurement], peer: &str) -> String {
    let rows = parts.iter().map(|part| {
        [
            part.name.to_owned(),
            part.votes.to_string(),
            part.in_flight.to_string(),
            format!("{:.0}", part.votes_per_second),
            format!("{:.1} ms", part.finality_ms_p50),
            format!("{:.1} ms", part.finality_ms_p99),
            if part.blocks == 0 { String::new() } else { format!("{:.1}", part.votes as f64 / part.blocks as f64) },
        ]
    });
    let mut text = table(["part", "votes", "in flight", "votes/s", "finality p50", "p99", "votes/block"], rows);
    for part in parts.iter().filter(|part| part.name.ends_with("light load")) {
        let ratio = part.finality_ms_p99 / part.finality_ms_p50;
        text += &format!("\n{}: a lone ballot's p99 is {ratio:.1} × its median; the aim is {LONE_BALLOT_AIM}", part.name);
    }
    if let Some(peer) = parts.iter().find(|part| part.name == peer) {
        for part in parts.iter().filter(|part| part.name.ends_with("full load")) {
            text +=
                &format!("\n{}: {:.2} times the rate of {}", part.name, part.votes_per_second / peer.votes_per_second, peer.name);
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn full_loads_are_compared_with_the_peer() {
        let part = |name, seconds| Measurement::of(name, 1, Duration::from_secs(seconds), vec![Duration::from_millis(1); 100], 10);
        let text = parts_table(&[part("light load", 1), part("full load", 2), part("peer", 5)], "peer");
        assert_eq!(
            text.lines().filter(|line| line.contains("times")).collect::<Vec<_>>(),
            ["full load: 2.50 times the rate of peer"]
        );
    }

    #[test]
    fn the_slowest_lone_ballots_are_compared_with_the_median() {
        let latencies = (0..100).map(|ballot| Duration::from_millis(if ballot < 90 { 4 } else { 10 })).collect();
        let text = parts_table(&[Measurement::of("light load", 1, Duration::from_secs(1), latencies, 100)], "peer");
        assert!(text.ends_with("light load: a lone ballot's p99 is 2.5 × its median; the aim is 2"), "{text}");
    }
}
