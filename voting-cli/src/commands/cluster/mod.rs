//! `voting cluster`: sets up and inspects a network of separate processes.

mod chains;
mod change;
mod clock;

use std::path::{Path, PathBuf};

use serde::Serialize;
use voting_cluster::clock::SystemClock;
use voting_cluster::deploy::defaults;
use voting_cluster::deploy::survey::{AuthorityState, ClusterStatus};
use voting_cluster::deploy::{Messages, NetworkFiles, Newcomer, Overrides, Plan, PlanError, RedisSettings, ServeSettings};
use voting_cluster::embedded::EmbeddedError;
use voting_core::Canonical as _;
use voting_core::epoch::{LeaderPolicy, QuorumRule};
use voting_core::seams::Clock as _;

use crate::context::Context;
use crate::exit::{CliError, Exit, Result};
use crate::heartbeats::NetworkArgs;
use crate::output::{Output, fields, table};
use crate::server::invalid_config;

/// The backup that a move leaves in the old data folder. The network's own folder is handed out to the authorities.
const MOVE_BACKUP: &str = "for-network.backup";

/// Set up and inspect a network of separate processes
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, clap::Subcommand)]
enum Command {
    Init(Init),
    Status(Status),
    Clock(clock::Args),
    Chains(chains::Args),
    Join(Join),
    Change(change::Args),
}

/// Write keys, configurations and services for a new network
///
/// One folder receives the genesis, which names the authorities, and the secret keys, configuration and systemd service of each
/// authority and gateway. Give each machine only its own key. The gateways make backups in data/backups.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting cluster init ./network --redis redis://10.0.0.1:6379 --redis redis://10.0.0.2:6379
  voting cluster init ./network --authorities 7 --gateways 3 --network \"City of Example 2026\"
  voting cluster init ./network --from /srv/voting/voting.toml --redis redis://10.0.0.1:6379
  voting cluster init ./demo --demo            with demo accounts and elections, for trying out")]
struct Init {
    /// A new or empty folder
    #[arg(value_name = "DIR")]
    dir: PathBuf,
    /// Name of the network, as voters see it
    #[arg(long, default_value = "Election network", value_name = "NAME")]
    network: String,
    /// Number of authorities
    #[arg(long, default_value_t = 4, value_name = "N")]
    authorities: usize,
    /// Number of gateways
    #[arg(long, default_value_t = 2, value_name = "N")]
    gateways: usize,
    /// How many authorities make a quorum: byzantine, majority, or a number
    #[arg(long, default_value = "byzantine", value_name = "RULE")]
    quorum: QuorumRule,
    /// Leader policy: round-robin, round-robin:VIEWS, fixed, or elected (the holder of the coordinator's lease in Redis)
    #[arg(long, default_value = "round-robin", value_name = "POLICY")]
    leader: LeaderPolicy,
    /// A Redis server; repeat the option for several servers of a cluster
    #[arg(long = "redis", default_value = defaults::REDIS_SERVER, value_name = "URL")]
    redis: Vec<String>,
    /// Prefix for all Redis keys, so that several networks can share one Redis
    #[arg(long, default_value = defaults::REDIS_NAMESPACE, value_name = "WORD")]
    namespace: String,
    /// Port of the first gateway; the others take the next ones
    #[arg(long, default_value_t = defaults::PORT, value_name = "PORT")]
    port: u16,
    /// How messages travel: over direct links, or through Redis
    #[arg(long, value_enum, default_value_t = TransportChoice::Direct, value_name = "WAY")]
    messages: TransportChoice,
    /// Port on which the first authority accepts direct links; the others take the next ones
    #[arg(long, default_value_t = 7100, value_name = "PORT")]
    link_port: u16,
    /// Set up demo accounts with well-known passwords; never for a real election
    #[arg(long)]
    demo: bool,
    /// Migrate a network from `voting serve`: give its settings file or its data folder. The server must be stopped, and cannot
    /// start again. Its accounts and rolls are first saved to for-network.backup in its data folder, for you to restore in the network
    #[arg(long, value_name = "SERVER", conflicts_with_all = ["network", "authorities", "quorum", "leader", "demo"])]
    from: Option<PathBuf>,
}

/// How messages between nodes travel.
#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
enum TransportChoice {
    /// TCP with TLS between the nodes: finality needs no Redis.
    Direct,
    /// Publish and subscribe.
    Redis,
}

/// Show the authorities, the coordinator, and the shards of Redis
///
/// The data comes from Redis: the authorities' signed heartbeats and the Redis servers' own status.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting cluster status --config ./network/gateway-0.toml
  voting cluster status --config authority-0.toml --output json | jq '.authorities[].height'")]
struct Status {
    #[command(flatten)]
    network: NetworkArgs,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    match args.command {
        Command::Init(init) => create_network(init, context).await,
        Command::Status(status) => show(status, context).await,
        Command::Clock(clock) => clock::run(clock, context).await,
        Command::Chains(chains) => chains::run(chains, context).await,
        Command::Join(join) => prepare(join, context),
        Command::Change(change) => change::run(change, context).await,
    }
}

/// Write the key and configuration of a new authority
///
/// The settings are copied from an existing authority. The new one follows the network as soon as it runs, and votes once a
/// change adds it (`voting cluster change new --add`).
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting cluster join authority-4 --like ./network/authority-0.toml --listen 10.0.0.5:7100")]
struct Join {
    /// Its name, which must be unique in the network
    #[arg(value_name = "NAME")]
    name: String,
    /// The configuration of an authority of the network; everything is written beside it
    #[arg(long, value_name = "FILE")]
    like: PathBuf,
    /// Address on which it accepts direct links, if the network uses them
    #[arg(long, value_name = "ADDRESS")]
    listen: Option<std::net::SocketAddr>,
}

/// The output of `join`.
#[derive(Debug, Serialize)]
struct JoinSummary {
    name: String,
    config: PathBuf,
    public_key: String,
    fingerprint: String,
}

fn prepare(join: Join, context: &Context) -> Result<()> {
    let linked = join.listen.map(|address| {
        format!(
            "\nEverybody else with direct links needs to know it, and to be restarted:\n  \
        [links.addresses] {0} = \"{address}\"   [links.joined] {0} = \"its public key\"\n",
            join.name
        )
    });
    let newcomer = Newcomer { name: join.name, like: join.like, listen: join.listen };
    let joining = newcomer.write().map_err(|error| {
        let next = match &error {
            PlanError::NoListen => return CliError::usage(error, "give --listen ADDRESS"),
            PlanError::File { source, .. } if source.kind() == std::io::ErrorKind::AlreadyExists => "choose another name",
            _ => "check the file and its folder",
        };
        CliError::failure(error, next)
    })?;
    let prepared = JoinSummary {
        name: newcomer.name,
        config: joining.config,
        public_key: joining.key.to_string(),
        fingerprint: joining.key.fingerprint(),
    };
    context.out.result(&prepared, || {
        let JoinSummary { name, config, public_key, fingerprint } = &prepared;
        let rows =
            [("written", config.display().to_string()), ("public key", public_key.clone()), ("fingerprint", fingerprint.clone())];
        let config = config.display();
        format!(
            "{}\nStart it: voting node --config {config}\nThen change the authorities: \
             voting cluster change new change.json --add {name}={public_key}\n{}",
            fields(&rows),
            linked.unwrap_or_default()
        )
    })
}

/// The output of `init`.
#[derive(Debug, Serialize)]
struct InitSummary {
    dir: PathBuf,
    genesis: String,
    authorities: usize,
    quorum: u16,
    nodes: Vec<PathBuf>,
    gateways: Vec<PathBuf>,
    /// The accounts and rolls of a server that was moved.
    #[serde(skip_serializing_if = "Option::is_none")]
    backup: Option<PathBuf>,
}

async fn create_network(init: Init, context: &Context) -> Result<()> {
    let redis = RedisSettings { servers: init.redis, namespace: init.namespace, ..RedisSettings::default() };
    let plan = Plan {
        network: init.network,
        authorities: init.authorities,
        gateways: init.gateways,
        quorum: init.quorum,
        leader: init.leader,
        redis,
        port: init.port,
        messages: match init.messages {
            TransportChoice::Direct => Messages::Direct { port: init.link_port },
            TransportChoice::Redis => Messages::Redis,
        },
        demo: init.demo,
    };
    let (written, backup) = match &init.from {
        Some(from) => move_server(&plan, &init.dir, from, &context.out).await?,
        None => (plan.write(&init.dir, &SystemClock::new()).map_err(plan_error)?, None),
    };
    if init.from.is_some() && backup.is_none() {
        context.out.warn(
            "the data folder has no store.redb, so no accounts or rolls were saved. If the network lacks them, restore a backup",
        );
    }
    let epoch = &written.genesis.epoch;
    let founded = InitSummary {
        dir: init.dir.clone(),
        genesis: written.genesis.digest().to_string(),
        authorities: epoch.len(),
        quorum: epoch.quorum,
        nodes: written.nodes,
        gateways: written.gateways,
        backup,
    };
    context.out.result(&founded, || next_steps(&init.dir, &founded, epoch))
}

/// Backs the server up, and then moves it. The move takes only keys and ledgers, and cannot be undone.
async fn move_server(plan: &Plan, dir: &Path, from: &Path, out: &Output) -> Result<(NetworkFiles, Option<PathBuf>)> {
    let settings = settings_of(from)?;
    let mut data = from;
    if from.is_file()
        && let Some((_, settings)) = &settings
    {
        data = settings.data.as_path();
    }
    let backup = data.join(MOVE_BACKUP);
    let is_repeated = backup.exists();
    let saved = super::backup::for_network(data, &backup).await;
    let has_backup = saved.map_err(|error| CliError { what: format!("nothing was moved: {}", error.what), ..error })?;
    let written = match &settings {
        Some((file, _)) => plan.write_moved_with_settings(dir, file),
        None => plan.write_moved(dir, data),
    };
    if written.is_err() && !is_repeated {
        let _ = std::fs::remove_file(&backup); // the server stays, and its erasures would miss this file
    }
    let written = written.map_err(plan_error)?;
    match &settings {
        None => out.warn(
            "the server's settings were not found beside its data folder, so the gateways have the default [backup] and no \
             private_webhooks. If you had changed either, copy it to each gateway",
        ),
        Some((_, settings)) if settings.copy.is_some() => {
            out.warn("a network has no continuous copy. Copy the gateways' backups to another machine yourself");
        }
        Some(_) => {}
    }
    Ok((written, has_backup.then_some(backup)))
}

/// Returns the settings of the server that `--from` names, and their file. Those of a data folder are usually beside it.
fn settings_of(from: &Path) -> Result<Option<(PathBuf, ServeSettings)>> {
    let load = |file: &Path| ServeSettings::load(file, &Overrides::default()).map_err(invalid_config);
    if from.is_file() {
        return Ok(Some((from.to_owned(), load(from)?)));
    }
    let Ok(data) = from.canonicalize() else { return Ok(None) };
    // The folder may be a link, with the settings beside the link.
    for file in [from, data.as_path()].map(|folder| folder.with_file_name("voting.toml")) {
        if let Ok(settings) = load(&file)
            && settings.data.canonicalize().is_ok_and(|named| named == data)
        {
            return Ok(Some((file, settings)));
        }
    }
    Ok(None)
}

fn plan_error(error: PlanError) -> CliError {
    let next = match &error {
        PlanError::NotEmpty(_) => "choose another folder",
        PlanError::Moving(EmbeddedError::Moved { .. }) => {
            "use that network. Only if it has never run, you can start over: delete its folder, and the file `moved-to` in the data folder"
        }
        PlanError::Moving(_) => "stop `voting serve` first, and give the folder that its setting `data` names",
        PlanError::File { .. } | PlanError::Key(_) => "check the folder and its permissions",
        _ => return CliError::usage(error, "see `voting cluster init --help`"),
    };
    CliError::failure(error, next)
}

fn next_steps(dir: &Path, founded: &InitSummary, epoch: &voting_core::epoch::Epoch) -> String {
    let rows = [
        ("written to", dir.display().to_string()),
        ("genesis", founded.genesis.clone()),
        ("leaders", epoch.leader.to_string()),
        (
            "authorities",
            format!(
                "{}, a quorum is {}: safe with {} lying, goes on with {} down",
                founded.authorities,
                founded.quorum,
                epoch.byzantine_safe(),
                epoch.down_tolerated()
            ),
        ),
    ];
    let commands = founded.nodes.iter().map(|path| ("node", path)).chain(founded.gateways.iter().map(|path| ("gateway", path)));
    let commands: String = commands.map(|(command, path)| format!("  voting {command} --config {}\n", path.display())).collect();
    let start = format!("Start each of these, on its own machine with its own key:\n{commands}");
    let (Some(backup), Some(gateway)) = (&founded.backup, founded.gateways.first()) else {
        return format!("{}\n{start}", fields(&rows));
    };
    let gateway = gateway.display();
    format!(
        "{}\nBefore you start any gateway, bring over the accounts and rolls:\n  voting backup restore {} --config {gateway}\n\
         Of the server's settings, only [backup] and private_webhooks move. Copy others to each gateway, such as public_url and [mail].\n\
         {start}\
         Once they are running, back up the network:\n  voting backup create --config {gateway} -o FILE\n\
         Each gateway begins a new audit log, so keep audit.jsonl and audit.jsonl.head from the old data folder.\n\
         Then delete the old server's other data and its backups, because later erasures do not reach them.\n",
        fields(&rows),
        backup.display()
    )
}

async fn show(args: Status, context: &Context) -> Result<()> {
    let status = args.network.survey().await?.status(SystemClock::new().now()).await?;
    context.out.result(&status, || describe(&status))?;
    if status.alive < usize::from(status.quorum) {
        return Err(CliError::new(
            Exit::Unreachable,
            format!("{} authorities are alive, a quorum is {}", status.alive, status.quorum),
            "start the others; nothing becomes final until then",
        ));
    }
    Ok(())
}

/// Formats an authority's clock state and its machine's offset.
fn clock_of(row: &AuthorityState) -> String {
    match (row.clock, row.clock_ahead_ms) {
        (Some(state), Some(ahead)) => format!("{state}, {ahead:+} ms"),
        (Some(state), None) => state.to_string(),
        (None, _) => "–".to_owned(),
    }
}

fn describe(status: &ClusterStatus) -> String {
    let text = |value: Option<u64>| value.map_or_else(|| "–".to_owned(), |value| value.to_string());
    let rows = status.authorities.iter().map(|row| {
        let load = row.load.unwrap_or_default();
        let measured = |text: String| if row.load.is_some() { text } else { "–".to_owned() };
        [
            if row.coordinates { format!("{} *", row.name) } else { row.name.clone() },
            row.health.to_string(),
            text(row.height),
            text(row.lag),
            text(row.view),
            row.leader.clone().unwrap_or_else(|| "–".to_owned()),
            row.heartbeat_age_ms.map_or_else(|| "–".to_owned(), |age| format!("{age} ms")),
            clock_of(row),
            measured(format!("{:.1} %", f64::from(load.cpu_permille) / 10.0)),
            measured(format!("{} MB", load.memory_bytes / 1_000_000)),
            measured(format!("{:.1} ms", f64::from(load.write_p99_us) / 1_000.0)),
            measured(format!("{} / {}", load.waiting, load.taken)),
        ]
    });
    let heads = [
        "Authority",
        "Health",
        "Height",
        "Lag",
        "View",
        "Leader",
        "Heard",
        "Clock",
        "CPU",
        "Memory",
        "Write p99",
        "Waiting / taken",
    ];
    let authorities = table(heads, rows);
    let shards = status.redis.shards.iter().flat_map(|shard| {
        let slots: Vec<_> = shard.slots.iter().map(|(first, last)| format!("{first}–{last}")).collect();
        let head = shard.servers.iter().filter(|server| server.role == "master").map(|server| server.offset).max().unwrap_or(0);
        shard.servers.iter().map(move |server| {
            [
                format!("{}:{}", server.host, server.port),
                server.role.clone(),
                server.health.clone(),
                if server.role == "master" { slots.join(", ") } else { String::new() },
                if server.role == "master" { String::new() } else { format!("{} bytes behind", (head - server.offset).max(0)) },
            ]
        })
    });
    let redis = table(["Redis", "Role", "Health", "Slots", "Replication"], shards);
    format!(
        "{}: {} of {} authorities alive, a quorum is {}\n\n{authorities}\n\n  * coordinates\n\n{redis}\n\n{} of 16384 slots are served",
        status.network,
        status.alive,
        status.authorities.len(),
        status.quorum,
        status.slots_served
    )
}
