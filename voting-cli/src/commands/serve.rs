//! `voting serve`: the server of an organisation, on one machine.

use std::net::SocketAddr;
use std::path::PathBuf;

use serde::Serialize;
use voting_cluster::clock::SystemClock;
use voting_cluster::deploy::defaults;
use voting_cluster::deploy::{NewServer, Overrides, PlanError, ServeSettings, ServerFiles};
use voting_core::Canonical as _;
use voting_core::seams::Clock as _;
use voting_gateway::{ServerBuilder, local_url, welcome_link};

use crate::context::Context;
use crate::copy;
use crate::exit::{CliError, Result};
use crate::output::fields;
use crate::server::{self, Settings, invalid_config, start_error};
use crate::service;

/// Run the voting server of an organisation on this machine
///
/// One process runs the web application and four authorities, each with its own ledger. It starts without accounts or elections:
/// the link that --init prints creates the first administrator. Settings come from the command line, the environment, the file, and
/// defaults, in this order.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting serve --init /srv/voting --organisation \"Chess Club\" --domain vote.example.org --start
  voting serve --init /srv/voting --organisation \"Chess Club\" --public-url https://vote.example.org     behind a proxy
  voting serve --config /srv/voting/voting.toml

`--init` writes the settings, each explained, and a service for systemd, and shows the recovery key
and the first administrator's link. It overwrites nothing, and starts nothing without --start.
SIGTERM stops a running server gracefully.")]
pub(crate) struct Args {
    /// The settings, as --init writes them
    #[arg(long, value_name = "FILE", required_unless_present = "init")]
    config: Option<PathBuf>,
    /// Write the files of a new server into this folder
    #[arg(long, value_name = "DIR", conflicts_with_all = ["config", "set"])]
    init: Option<PathBuf>,
    /// Name of the organisation, as voters see it
    #[arg(long, value_name = "NAME", requires = "init", default_value = "Our organisation")]
    organisation: String,
    /// Public address of the server [default: the local address, for trying it out]
    #[arg(long, value_name = "URL", requires = "init")]
    public_url: Option<String>,
    /// Serve HTTPS under this name, with a certificate from Let's Encrypt. This accepts its terms: <https://letsencrypt.org/repository/>
    #[arg(long, value_name = "NAME", requires = "init", conflicts_with_all = ["public_url", "config"], value_parser = parse_domain)]
    domain: Option<String>,
    /// Obtain the certificate from this ACME directory instead, and accept the terms of that authority
    #[arg(long, value_name = "URL", requires = "domain")]
    acme_directory: Option<String>,
    /// Also install the service for systemd, and start it; needs root
    #[arg(long, requires = "init", conflicts_with = "config")]
    start: bool,
    /// Address to listen on, instead of the configured one
    #[arg(long, value_name = "ADDRESS:PORT")]
    listen: Option<SocketAddr>,
    /// Override one setting of the file or the environment; may be given several times
    #[arg(long, value_name = "KEY=VALUE")]
    set: Vec<String>,
}

/// The output of `--init`.
#[derive(Debug, Serialize)]
struct NewServerInfo<'a> {
    #[serde(flatten)]
    files: &'a ServerFiles,
    recovery_key: String,
    /// Makes its holder the first administrator.
    welcome_link: String,
}

/// The output at startup.
#[derive(Debug, Serialize)]
struct StartupInfo {
    url: String,
    public_url: String,
    genesis: String,
    data: PathBuf,
    process: u32,
}

/// The default listen address. Commands and a reverse proxy on the same machine use it.
const DEFAULT_LISTEN: SocketAddr = SocketAddr::new(std::net::IpAddr::V4(std::net::Ipv4Addr::LOCALHOST), defaults::PORT);

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    match (args.init.clone(), args.config.clone()) {
        (Some(dir), _) => init(&dir, args, context).await,
        (None, Some(config)) => serve(&config, &args, context).await,
        (None, None) => Err(CliError::usage("neither --config nor --init is given", "give --config FILE")),
    }
}

fn parse_domain(text: &str) -> std::result::Result<String, String> {
    let name = text.strip_suffix('.').unwrap_or(text).to_ascii_lowercase();
    let is_label = |label: &str| !label.is_empty() && label.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    if name.split('.').all(is_label) {
        Ok(name)
    } else {
        Err("give only the name, as in vote.example.org; write one with accents in its form with xn--".to_owned())
    }
}

async fn init(dir: &std::path::Path, args: Args, context: &Context) -> Result<()> {
    if args.start {
        service::check_start(dir)?;
    }
    let program = copy::this_program()?;
    let has_domain = args.domain.is_some();
    let public_url = args.domain.map(|name| format!("https://{name}")).or(args.public_url);
    let new = NewServer { organisation: args.organisation, public_url, listen: args.listen.unwrap_or(DEFAULT_LISTEN) };
    let written =
        if has_domain { new.write_with_acme(dir, &program, args.acme_directory.as_deref()) } else { new.write(dir, &program) };
    let files = written.map_err(|error| match error {
        PlanError::Redis(_) if has_domain => CliError::usage(error, "correct --domain or --acme-directory"),
        PlanError::Redis(_) => CliError::usage(error, "give --public-url https://HOST"),
        PlanError::Exists(_) => CliError::failure(error, "to change the settings, edit that file"),
        _ => CliError::failure(error, "check the folder and its permissions"),
    })?;
    let (key, _) = copy::key_of(&files.data())?;
    let public_url = ServeSettings::load(&files.config, &Overrides::default()).map_err(invalid_config)?.public_url;
    let link = welcome_link(&files.data(), &public_url, SystemClock::new().now())
        .map_err(|error| CliError::failure(error, "check the folder and its permissions"))?;
    context.out.line(&NewServerInfo { files: &files, recovery_key: key.to_string(), welcome_link: link.clone() }, || {
        let (config, service) = (files.config.display(), files.service.display());
        let mut rows = vec![("settings", config.to_string()), ("service", service.to_string()), ("recovery key", key.to_string())];
        if has_domain {
            let authority = args.acme_directory.as_deref().unwrap_or("Let's Encrypt (https://letsencrypt.org/repository/)");
            rows.push(("certificate", format!("from {authority}, whose terms you accept by using --domain")));
        }
        let (start, last) = if args.start {
            (String::new(), 2)
        } else {
            let as_service = server::service_commands(&files, "     ");
            (format!("2. Start it:                  voting serve --config {config}\n   or as a service:\n{as_service}\n"), 3)
        };
        format!(
            "{}\n\nWhat to do next:\n\
             1. Print the recovery key, or put it in a password manager. With it, you can rebuild the server if this machine is lost.\n\
             {start}{last}. Open this link within a week. It makes you the administrator, and leads you through the rest:\n   {link}",
            fields(&rows),
        )
    })?;
    // After the output, so that a failure loses neither key nor link.
    if args.start {
        service::start(&files)?;
        if has_domain {
            service::await_certificate(&files, context).await?;
        }
    }
    Ok(())
}

async fn serve(config: &std::path::Path, args: &Args, context: &Context) -> Result<()> {
    let (overrides, settings) = (Overrides::parse(&args.set).map_err(invalid_config)?, Settings::File(config));
    let mut builder = ServerBuilder::from_server_file(config, &overrides).map_err(|error| start_error(error, settings))?;
    if let Some(address) = args.listen {
        builder = builder.listen(address);
    }
    let server = server::start(builder, settings, context).await?;
    let started = StartupInfo {
        url: server.address().map(local_url).unwrap_or_default(),
        public_url: server.public_url().unwrap_or_default().to_owned(),
        genesis: server.genesis().digest().to_string(),
        data: server.data().map(PathBuf::from).unwrap_or_default(),
        process: std::process::id(),
    };
    let organisation = &server.config().office;
    context.out.line(&started, || format!("{organisation} votes at {} (this machine: {})", started.public_url, started.url))?;
    server::run(server, context).await?;
    context.out.note("stopped; everything recorded is on disk");
    Ok(())
}
