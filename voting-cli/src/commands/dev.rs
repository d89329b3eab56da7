//! `voting dev`: a whole network in this process, for trying out and for demonstrations.

use std::net::IpAddr;
use std::path::PathBuf;

use serde::Serialize;
use voting_cluster::deploy::defaults;
use voting_core::Canonical as _;
use voting_core::board::VerifierKey;
use voting_core::chains::MAX_CHAINS;
use voting_core::epoch::QuorumRule;
use voting_gateway::Server;

use crate::context::Context;
use crate::exit::Result;
use crate::local::prepare_redis;
use crate::output::fields;
use crate::server::{self, Settings};
use crate::{address, state};

/// Start a whole network on this machine: four authorities, the gateway, demo accounts and elections
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting dev                                  http://localhost:8000; resumes with its stored data
  voting dev --ephemeral --port 8080          nothing is kept
  voting dev --partner                        with a second server that holds half the key
  voting dev --authorities 7 --quorum majority --data ./network
  voting dev --redis auto                     queue, accounts and sessions on a Redis Cluster of its own

You can vote in four elections: two with open ballots, a secret one, and one that is guarded by trustees. This process simulates those
trustees, so they guard nothing. There is also a meeting in session, which the administrator chairs.

With --partner, a second demonstration runs at 127.0.0.1 on the next port, and guards a fifth election. It has the same accounts, and
an outbox of its own. Its first mail asks the scrutineer to approve the members' addresses; after that, it tells them what is recorded
in their name.

Accounts of the demonstration: alice@example.com (alicepass), bob@example.com (bobpass),
carol@example.com (carolpass), and the administrator admin@example.com (adminpass).

The sign-in page also offers Demo University, an OpenID Connect provider that only this machine can reach.")]
pub(crate) struct Args {
    /// Port to listen on; 0 takes any free one
    #[arg(long, default_value_t = defaults::PORT, value_name = "PORT")]
    port: u16,
    /// Address to listen on; by default only this machine can connect
    #[arg(long, default_value = "127.0.0.1", value_name = "ADDRESS")]
    host: IpAddr,
    /// Folder for ledgers, accounts and keys [default: in the state directory]
    #[arg(long, value_name = "DIR", conflicts_with = "ephemeral")]
    data: Option<PathBuf>,
    /// Store nothing on disk: all data is lost on exit
    #[arg(long)]
    ephemeral: bool,
    /// Also start a second server on this machine, pair the two, and open an election that both guard
    #[arg(long, conflicts_with = "redis")]
    partner: bool,
    /// Number of authorities of a new network [default: 4]
    #[arg(long, value_name = "N")]
    authorities: Option<usize>,
    /// How many authorities make a quorum: byzantine (the default), majority, or a number
    #[arg(long, value_name = "RULE")]
    quorum: Option<QuorumRule>,
    /// Add chains until the network has this many; elections are spread over them
    #[arg(long, default_value_t = 1, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=i64::from(MAX_CHAINS)))]
    chains: u16,
    /// Use Redis for queue and store: `auto` starts a temporary cluster of three masters and three replicas, and a URL selects an
    /// existing server or cluster; may be given several times
    #[arg(long, value_name = "auto|URL")]
    redis: Vec<String>,
    /// Accept cosignatures by this witness key, as printed by `voting witness key`; may be given several times
    #[arg(long, value_name = "KEY")]
    witness: Vec<VerifierKey>,
    /// Let the pages of this site call the API from a browser, such as `http://localhost:3000`; may be given several times
    #[arg(long, value_name = "ORIGIN")]
    allowed_origin: Vec<String>,
    /// Let short links lead back to this address, or to one below it; may be given several times
    #[arg(long, value_name = "URL")]
    return_url: Vec<String>,
}

/// The output at startup.
#[derive(Debug, Serialize)]
struct StartupInfo {
    url: String,
    genesis: String,
    authorities: usize,
    quorum: u16,
    data: Option<PathBuf>,
    #[serde(skip_serializing_if = "Option::is_none")]
    partner: Option<PartnerInfo>,
}

/// The second server of `--partner`.
#[derive(Debug, Serialize)]
struct PartnerInfo {
    url: String,
    genesis: String,
    /// The election that both guard, and the partner's page about it.
    election: String,
    page: String,
}

impl PartnerInfo {
    fn of(server: &Server) -> Option<Self> {
        let (partner, election) = (server.partner()?, voting_gateway::demo::partnered_id(server.gateway())?);
        let url = partner.public_url()?.to_owned();
        let page = format!("{url}/app/guarded/{election}");
        Some(Self { url, genesis: partner.genesis().digest().to_string(), election: election.to_string(), page })
    }

    fn rows(&self) -> [(&'static str, String); 3] {
        [
            ("partner", format!("{}, with the same accounts", self.url)),
            ("its page", self.page.clone()),
            ("its mail", format!("{}/app/outbox", self.url)),
        ]
    }
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    let data = match (&args.data, args.ephemeral) {
        (_, true) => None,
        (Some(dir), false) => Some(dir.clone()),
        (None, false) => Some(state::root()?.join("dev")),
    };
    let (_servers, redis) = prepare_redis(&args.redis, context).await?;
    context.out.note("starting the authorities …");
    let builder = if args.partner { Server::builder().demo_partner() } else { Server::builder().demo() };
    let builder = builder.listen((args.host, args.port)).chains(args.chains);
    let builder = builder.allowed_origins(args.allowed_origin).return_urls(args.return_url);
    let builder = builder.configure(|config| config.witnesses = args.witness).configure_network(|network| {
        network.network = "voting dev".to_owned();
        (network.data, network.redis, network.authorities, network.quorum) = (data, redis, args.authorities, args.quorum);
    });
    // Its administrator's password is public, so whoever reaches the server could send requests into this network.
    let builder = builder.private_webhooks(args.host.is_loopback());
    let server = server::start(builder, Settings::Options, context).await?;
    announce(context, &server)?;
    server::run(server, context).await?;
    context.out.note(if args.ephemeral { "stopped; nothing was kept" } else { "stopped; everything recorded is on disk" });
    Ok(())
}

fn announce(context: &Context, server: &Server) -> Result<()> {
    let (genesis, url, data) = (server.genesis(), server.public_url().unwrap_or_default(), server.data());
    let epoch = &genesis.epoch;
    let started = StartupInfo {
        url: url.to_owned(),
        genesis: genesis.digest().to_string(),
        authorities: epoch.len(),
        quorum: epoch.quorum,
        data: data.map(PathBuf::from),
        partner: PartnerInfo::of(server),
    };
    let meeting = voting_gateway::demo::meeting_id(server.gateway());
    let kept = data.map_or_else(|| "nothing; all data is lost when it stops".to_owned(), |dir| dir.display().to_string());
    context.out.line(&started, || {
        let mut rows = vec![
            ("address", url.to_owned()),
            ("API", format!("{url}/docs")),
            (
                "authorities",
                format!(
                    "{}, a quorum is {}: safe with {} lying, goes on with {} down",
                    epoch.len(),
                    epoch.quorum,
                    epoch.byzantine_safe(),
                    epoch.down_tolerated()
                ),
            ),
            ("genesis", started.genesis.clone()),
            ("kept in", kept),
            ("voters", "alice@example.com (alicepass), bob@example.com (bobpass), carol@example.com (carolpass)".to_owned()),
            ("admin", "admin@example.com (adminpass)".to_owned()),
            ("provider", "Demo University, on the sign-in page; it needs no password".to_owned()),
            ("meeting", format!("{url}/app/meetings/{meeting}")),
            ("to chair it", format!("{url}/app/admin/meetings/{meeting}")),
            ("sign in", format!("voting login --email alice@example.com{}", address::option(url))),
        ];
        rows.extend(started.partner.iter().flat_map(PartnerInfo::rows));
        format!(
            "\n  DEMONSTRATION – every key is on this machine and every password is known. Not for a real election.\n\n{}\nStop with Ctrl-C.",
            fields(&rows)
        )
    })
}
