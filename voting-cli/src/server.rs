//! Runs a server until it is told to stop, and explains why it does not start.

use std::path::Path;

use voting_cluster::deploy::{DeployError, ServerFiles};
use voting_cluster::embedded::{EmbeddedError, FIRST_START};
use voting_cluster::node::NodeError;
use voting_core::ids::PartitionId;
use voting_core::seams::{LedgerError, StoreError};
use voting_gateway::audit::TrailError;
use voting_gateway::{Notice, Server, ServerBuilder, StartError, StopError};

use crate::context::Context;
use crate::copy;
use crate::exit::{CliError, Result};
use crate::signals::stop_requested;
use crate::version::COMMIT;

/// Where a command's server gets its settings. Advice names them.
#[derive(Clone, Copy)]
pub(crate) enum Settings<'a> {
    /// The options of `voting dev`.
    Options,
    File(&'a Path),
}

/// Returns the commands that run a server under systemd, each on a line that begins with `indent`.
pub(crate) fn service_commands(files: &ServerFiles, indent: &str) -> String {
    let commands = crate::service::commands(files);
    commands.iter().map(|words| format!("{indent}sudo {}", words.join(" "))).collect::<Vec<_>>().join("\n")
}

/// Starts a server, and shows what it has started without.
pub(crate) async fn start(builder: ServerBuilder, settings: Settings<'_>, context: &Context) -> Result<Server> {
    let started = builder.configure(|config| config.commit = COMMIT).start().await;
    let server = started.map_err(|error| start_error(error, settings))?;
    for notice in server.notices() {
        match notice {
            Notice::NoBackupSocket(error) => {
                context.out.warn(format!("`voting backup create` will work only while this server is stopped: {error}"));
            }
            _ => context.out.note(notice.to_string()),
        }
    }
    Ok(server)
}

/// Runs a server until a stop signal arrives or a part of it fails.
pub(crate) async fn run(server: Server, context: &Context) -> Result<()> {
    tokio::select! {
        () = stop_requested() => {}
        () = server.failed() => {}
    }
    context.out.note("stopping …");
    let stopped = server.shutdown().await;
    if let Err(moved @ StopError::Moved) = &stopped {
        context.out.note(moved.to_string());
        return Ok(());
    }
    stopped.map_err(|error| match error {
        StopError::Copy(fork) => copy::explain(fork),
        StopError::Authority(_) => CliError::failure(
            error,
            "nothing recorded is lost; check the disk, then start again: a damaged ledger is rebuilt from the others",
        ),
        StopError::Follower(_) => CliError::failure(error, "delete its data folder, which is only a cache, and start it again"),
        _ => CliError::failure(error, "run with RUST_LOG=info to see why"),
    })
}

/// Adds advice to an error from describing or starting a server.
pub(crate) fn start_error(error: StartError, settings: Settings<'_>) -> CliError {
    let (address, data, demo) = match settings {
        Settings::Options => ("--port", "--data", "start again; with --ephemeral if it happens again"),
        Settings::File(_) => ("--listen", "the setting `data`", "start the authorities, then try again"),
    };
    match (error, settings) {
        (error @ StartError::Listen { .. }, _) => {
            CliError::failure(error, format!("stop what is using it, or choose another with {address}"))
        }
        (error @ StartError::HttpsPort { .. }, _) => CliError::failure(
            error,
            "stop any other web server on this machine. Ports below 1024 need root, or a service with \
             AmbientCapabilities=CAP_NET_BIND_SERVICE. Behind a proxy, remove the section [https]",
        ),
        (error @ StartError::NoRecoveryKey, Settings::File(config)) => CliError::failure(
            error,
            format!(
                "create one, and keep it safe: voting backup key --config {}\nIf this server's data was lost, rebuild it instead: \
                 voting backup recover --help",
                config.display()
            ),
        ),
        (error @ StartError::Moved, _) => CliError::failure(
            error,
            "leave it off here: sudo systemctl disable --now voting\nIf it has never run on the new machine, `voting move cancel` \
             keeps it on this one",
        ),
        (StartError::RecoveryKey(error), _) => copy::unreadable_key(error),
        (StartError::Embedded(error), _) => embedded_error(&error, data),
        (StartError::Deployed(error), _) => deploy_error(error),
        (StartError::AuditLog(error), _) => audit_log_error(&error),
        (StartError::Copy(error), _) => copy::explain(error),
        (error @ StartError::Demo(_), _) => CliError::failure(error, demo),
        (error, _) => invalid_config(error),
    }
}

/// Adds advice to an error from starting the authorities in this process. `data` names the option that selects the data folder.
fn embedded_error(error: &EmbeddedError, data: &str) -> CliError {
    let next = match error {
        EmbeddedError::Config(_) => "choose other values for --authorities and --quorum".to_owned(),
        EmbeddedError::Redis(_) => "start Redis, or give its right address with --redis".to_owned(),
        EmbeddedError::Mismatch { .. } => format!("leave the option out, or give another folder with {data}"),
        EmbeddedError::Moved { path, .. } => format!(
            "start that network instead. If it lacks the accounts and rolls, run `voting backup create --data {} -o FILE`, and then \
             `voting backup restore FILE --config gateway-0.toml`",
            path.display()
        ),
        EmbeddedError::NoKeys { .. } => format!("put your copy of that file back, or give another folder with {data}"),
        EmbeddedError::NoLedger { path, partition, .. } => format!(
            "restore a backup with `voting backup restore FILE --data {}`, or the continuous copy with `voting backup recover`. \
             Only if neither has the ledger, create the empty file {} to start without {}",
            path.display(),
            path.join(FIRST_START).display(),
            if *partition == PartitionId::MAIN { "any election" } else { "the elections of that chain" }
        ),
        EmbeddedError::TooFewLedgers { path, .. } => format!(
            "if you have a continuous copy, use `voting backup recover`. Otherwise save what is left with `voting backup create \
             --data {data} -o FILE`, move everything but identity.json out of that folder, and run `voting backup restore FILE \
             --data {data}`. The restore is recorded publicly, because the last ballots may be missing",
            data = path.display()
        ),
        EmbeddedError::Ledger { source: LedgerError::Foreign(_), .. } => {
            "put that file back where it belongs; a missing ledger is rebuilt from the others".to_owned()
        }
        EmbeddedError::Ledger { source: LedgerError::WrongParent { .. }, .. } => {
            "the ledgers disagree. If one was copied in from before a restore, move it away; it is rebuilt from the others"
                .to_owned()
        }
        EmbeddedError::Store(StoreError::Damaged(_)) => {
            "move store.redb and store.redb.identity out of the data folder, then bring back accounts and rolls with \
             `voting backup restore FILE --data DIR`"
                .to_owned()
        }
        EmbeddedError::Ledger { .. } => format!(
            "if another process uses this folder, stop it or give another folder with {data}. If the disk cannot read this one \
             ledger, move its file away: it is rebuilt from the others"
        ),
        EmbeddedError::Store(_) => format!("if another process uses this folder, stop it or give another folder with {data}"),
        EmbeddedError::Node { .. } => {
            "keep the data folder as it is, and check that this program is not older than the one that last ran on it".to_owned()
        }
        _ => format!("fix that and start again, or give another folder with {data}"),
    };
    CliError::failure(error, next)
}

/// The error for an invalid setting.
pub(crate) fn invalid_config(error: impl std::fmt::Display) -> CliError {
    CliError::usage(error, "correct the setting in the file, the environment (VOTING__…) or with --set")
}

/// Adds advice to an error from starting an authority or a gateway.
pub(crate) fn deploy_error(error: DeployError) -> CliError {
    let next = match &error {
        DeployError::Config(_) => return invalid_config(error),
        DeployError::Key(_) | DeployError::NotAnAuthority { .. } => {
            "give each machine the key that `voting cluster init` wrote for it"
        }
        DeployError::Redis(_) => "start Redis, or correct redis.servers; `redis-cli -u URL ping` tells whether it answers",
        DeployError::Ledger { source: LedgerError::Damaged(_), .. }
        | DeployError::Node(NodeError::Ledger(LedgerError::Damaged(_)) | NodeError::Journal(_)) => {
            "move the damaged file and its .identity file away, and start again: the blocks are fetched from the authorities. \
             Never put an older copy of a ledger in its place: the authority could contradict its own votes"
        }
        DeployError::Ledger { source: LedgerError::Foreign(_), .. } => "give each authority and gateway its own data folder",
        DeployError::Ledger { .. } | DeployError::Node(NodeError::Ledger(_)) => {
            "if it is already running, stop it; otherwise check the disk and the folder's owner"
        }
        _ => "fix that and start again",
    };
    CliError::failure(error, next)
}

/// Adds advice to an error from opening the audit log.
pub(crate) fn audit_log_error(error: &TrailError) -> CliError {
    let next = match error {
        TrailError::Damaged { .. } => {
            "find out who changed it. To start a new log, move this file and its `.head` file elsewhere, and keep them"
        }
        _ => "check that the disk is not full and that the gateway may write there",
    };
    CliError::failure(format!("cannot append to the audit log: {error}"), next)
}
