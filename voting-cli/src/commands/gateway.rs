//! `voting gateway`: runs one gateway of a deployed network.

use std::net::SocketAddr;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use serde::Serialize;
use tokio::net::TcpListener;
use tokio::sync::watch;
use voting_cluster::deploy::{ChainSettings, GatewayParts, GatewaySettings, Overrides, TrusteesSettings};
use voting_cluster::leadership::{DEFAULT_LEASE, Leadership};
use voting_cluster::lock::LockGuard;
use voting_cluster::membership::Announcement;
use voting_cluster::shutdown;
use voting_core::{Canonical as _, Height};
use voting_gateway::audit::Trail;
use voting_gateway::backup::schedule as backups;
use voting_gateway::{Backend, Config, GatewayState, Limits, demo, scheduler, serve};

use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::server::{self, SHUTDOWN_TIMEOUT, audit_log_error, backup_plan, deploy_error, invalid_config};
use crate::signals::stop_requested;
use crate::version::{COMMIT, build};

/// Time to wait for the authorities at startup. After it, the gateway serves requests anyway.
const CATCH_UP_TIMEOUT: Duration = Duration::from_secs(20);
/// Time to wait while another gateway creates the demo data.
const SEED_LOCK_TIMEOUT: Duration = Duration::from_secs(120);

/// Run a gateway: the web application and the API
///
/// A gateway's state can be rebuilt, so any number of them can serve one network, and each can be restarted at any time. Settings
/// come from the command line, the environment, the file, and defaults, in this order.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting gateway --config ./network/gateway-0.toml
  voting gateway --config gateway-0.toml --listen 0.0.0.0:8080
  VOTING__OFFICE=\"City of Example\" voting gateway --config gateway-0.toml")]
pub(crate) struct Args {
    /// The configuration, as `voting cluster init` writes it
    #[arg(long, value_name = "FILE")]
    config: PathBuf,
    /// Address to listen on, instead of the configured one
    #[arg(long, value_name = "ADDRESS:PORT")]
    listen: Option<SocketAddr>,
    /// Override one setting of the file or the environment; may be given several times
    #[arg(long, value_name = "KEY=VALUE")]
    set: Vec<String>,
}

/// The output at startup.
#[derive(Debug, Serialize)]
struct StartupInfo {
    gateway: String,
    url: String,
    network: String,
    height: Height,
    process: u32,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    let overrides = Overrides::parse(&args.set).map_err(invalid_config)?;
    let mut settings = GatewaySettings::load(&args.config, &overrides).map_err(invalid_config)?;
    let sign_in = server::sign_in(&args.config, &overrides, settings.public_url.as_deref())?;
    settings.listen = args.listen.unwrap_or(settings.listen);
    let listener = TcpListener::bind(settings.listen).await.map_err(|error| {
        CliError::failure(
            format!("{} cannot be listened on: {error}", settings.listen),
            "stop what is using it, or choose another with --listen",
        )
    })?;
    let address = listener.local_addr().map_err(|error| CliError::failure(error, "try again"))?;
    let proxies = server::proxies(&settings.trusted_proxies, settings.proxy_protocol)?;
    let chains = ChainSettings::load(&args.config, &overrides).map_err(invalid_config)?;
    let parts = GatewayParts::start_with(&settings, &chains).await.map_err(deploy_error)?;
    tokio::spawn(Announcement { name: settings.name.clone(), build: build() }.keep(Arc::clone(&parts.store), parts.partition));
    catch_up(&parts, context).await;
    let post = server::post(settings.public_url.as_ref(), settings.mail.as_ref())?;
    let config = Config { proxies, commit: COMMIT, ..config(&settings, &parts) };
    let state = GatewayState::with_sign_in(backend(&parts, audit_log(&settings, &parts)?), config, post, sign_in);

    if settings.demo {
        seed(&parts, &state).await?;
    }
    let (stop, stopping) = watch::channel(false);
    let server = tokio::spawn(serve(listener, state.clone(), stopping.clone()));
    let (_fitness, fit) = watch::channel(true);
    let leadership = Leadership::run_for(Arc::clone(&parts.locks), "scheduler", DEFAULT_LEASE, fit);
    let scheduler = tokio::spawn(schedule(state, (settings.backup.as_ref().map(backup_plan), settings.demo), leadership, stopping));
    let started = StartupInfo {
        gateway: settings.name.clone(),
        url: format!("http://{address}"),
        network: parts.genesis.network.clone(),
        height: parts.follower.replica().state().height(),
        process: std::process::id(),
    };
    context.out.line(&started, || format!("{} of {} serves {}", started.gateway, started.network, started.url))?;

    let follower_ended = tokio::select! {
        () = stop_requested() => false,
        () = follower_ended(&parts) => true,
    };
    context.out.note("stopping …");
    let _ = stop.send(true); // the server may have stopped already
    let _ = tokio::time::timeout(SHUTDOWN_TIMEOUT, async { tokio::join!(server, scheduler) }).await;
    match parts.shutdown().await {
        Ok(()) if follower_ended => Err(CliError::failure("following the authorities has ended", "see the log for the reason")),
        Ok(()) => Ok(()),
        Err(error) => Err(CliError::failure(error, "delete its data folder, which is only a cache, and start it again")),
    }
}

/// Waits until every chain has caught up with the authorities, or until the timeout.
async fn catch_up(parts: &GatewayParts, context: &Context) {
    if tokio::time::timeout(CATCH_UP_TIMEOUT, parts.caught_up()).await.is_err() {
        context.out.note("on some chain, no authority has answered yet; the gateway starts with what it has");
    }
}

/// Opens the configured audit log, or one in memory.
fn audit_log(settings: &GatewaySettings, parts: &GatewayParts) -> Result<Trail> {
    let (genesis, key) = (parts.genesis.digest(), parts.officer.clone());
    match &settings.audit_log {
        Some(path) => Trail::open(path, genesis, &settings.name, key).map_err(|error| audit_log_error(&error)),
        None => Ok(Trail::in_memory(genesis, &settings.name, key)),
    }
}

fn backend(parts: &GatewayParts, audit: Trail) -> Backend {
    Backend {
        genesis: Arc::clone(&parts.genesis),
        partition: parts.partition,
        replica: Arc::clone(parts.follower.replica()),
        ledger: Arc::clone(&parts.ledger),
        queue: Arc::clone(&parts.queue),
        store: Arc::clone(&parts.store),
        clock: Arc::clone(&parts.clock) as _,
        officer: parts.officer.clone(),
        registrar: parts.registrar.clone(),
        pseudonym_secret: parts.pseudonym_secret,
        network: parts.view(),
        audit,
        checks: vec![("authorities", parts.health())],
    }
}

fn config(settings: &GatewaySettings, parts: &GatewayParts) -> Config {
    let limits = Limits {
        connections: settings.connections,
        connections_per_address: settings.connections_per_address,
        sockets: settings.sockets,
        sockets_per_address: settings.sockets_per_address,
        ..Limits::default()
    };
    let simulated = settings.demo.then(|| demo::trustees(&parts.pseudonym_secret));
    Config {
        name: settings.name.clone(),
        is_demo: settings.demo,
        limits,
        secure_cookies: settings.secure_cookies,
        allowed_origins: settings.allowed_origins.clone(),
        witnesses: settings.witnesses.clone(),
        trustees: settings.trustees.as_ref().map(TrusteesSettings::trustees).or(simulated),
        office: settings.office.clone(),
        ..Config::default()
    }
}

/// Creates the demo data. A lock keeps several gateways from doing so at once.
async fn seed(parts: &GatewayParts, state: &GatewayState) -> Result<()> {
    let failed = |what: String| {
        CliError::failure(format!("the demonstration cannot be set up: {what}"), "start the authorities, then try again")
    };
    let guard = LockGuard::acquire(Arc::clone(&parts.locks), "demonstration", DEFAULT_LEASE, SEED_LOCK_TIMEOUT)
        .await
        .map_err(|error| failed(error.to_string()))?;
    let seeded = guard.run(demo::seed(state)).await.map_err(|error| failed(error.to_string()))?;
    seeded.map_err(|problem| failed(format!("{problem:?}")))
}

/// Runs the election scheduler, backups and demo trustees while this gateway holds the scheduler lease.
async fn schedule(
    state: GatewayState,
    (plan, is_demo): (Option<backups::Plan>, bool),
    leadership: Leadership,
    mut stopping: watch::Receiver<bool>,
) {
    let mut leading = leadership.leading();
    loop {
        tokio::select! {
            () = shutdown::requested(&mut stopping) => return,
            led = leading.wait_for(|leading| leading.token.is_some()) => if led.is_err() { return },
        }
        let (stop, stopped) = watch::channel(false);
        let elections = tokio::spawn(scheduler::run(state.clone(), stopped.clone()));
        let trustees = is_demo.then(|| tokio::spawn(demo::run_trustees(state.clone(), stopped.clone())));
        let backups = plan.clone().map(|plan| tokio::spawn(backups::run(state.clone(), plan, stopped)));
        tokio::select! {
            () = shutdown::requested(&mut stopping) => {}
            _ = leading.wait_for(|leading| leading.token.is_none()) => {}
        }
        let _ = stop.send(true); // each task finishes its current step
        let _ = elections.await;
        for task in [trustees, backups].into_iter().flatten() {
            let _ = task.await;
        }
    }
}

async fn follower_ended(parts: &GatewayParts) {
    while !parts.has_failed() {
        tokio::time::sleep(Duration::from_millis(200)).await;
    }
}
