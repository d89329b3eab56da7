//! `voting backup`: backs up a server, and brings it back.

mod claim;
mod create;
mod drill;
mod key;
mod place;
mod rebuild;
mod recover;
mod restore;
mod target;

use voting_gateway::backup::BackupError;

pub(super) use self::create::for_network;
use crate::context::Context;
use crate::exit::{CliError, Exit, Result};
use crate::server::audit_log_error;
use crate::state;

// What `restore` and `recover` say at the end.
const REPEAT_CHANGES: &str = "if you struck or added a voter, withdrew a candidate, replaced a voting link, removed an organiser or \
erased a member or an election after the backup was made, check that this still holds, and do it again if not";
const ERASURE_WAITS: &str = "if you have set a retention period, it erases nothing for the next 24 hours. Holds that were placed \
after the backup may be missing: place them again with `voting elections hold`";

/// Back up and restore a server
///
/// A backup of `voting serve` is the whole server: ledger, accounts, rolls, mail records and audit log. In a network of several
/// machines the authorities hold the ledger, so a backup has only accounts, rolls and mail records.
///
/// A backup has no sessions, so people must sign in again. It has no keys either: keep data/identity.json of a server, or a
/// gateway's key files, in another safe place. The continuous copy (the setting backup.to) has keys and settings too, and
/// `voting backup recover` rebuilds a server from it.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, clap::Subcommand)]
enum Command {
    Create(create::Create),
    Verify(create::Verify),
    Restore(restore::Args),
    Key(key::Args),
    Drill(drill::Args),
    Recover(recover::Args),
    Claim(claim::Args),
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    match args.command {
        Command::Create(args) => create::create(args, context).await,
        Command::Verify(args) => create::verify(&args, context),
        Command::Restore(args) => restore::run(args, context).await,
        Command::Key(args) => key::run(&args, context),
        Command::Drill(args) => drill::run(args, context).await,
        Command::Recover(args) => recover::run(args, context).await,
        Command::Claim(args) => claim::run(&args, context),
    }
}

/// Adds advice to an error about a backup file.
fn file_error(error: BackupError) -> CliError {
    match &error {
        BackupError::Exists { path } => state::exists_error(path),
        BackupError::File { .. } => CliError::failure(error, "check the path, its permissions, and the free disk space"),
        BackupError::NotABackup { .. } => CliError::usage(error, "give a file that `voting backup create` wrote"),
        BackupError::Version { .. } => CliError::usage(error, "use the version of this program that wrote it"),
        BackupError::OtherNetwork { .. } => {
            CliError::usage(error, "give a backup of this network, or the configuration of that one")
        }
        BackupError::Changed { .. } => CliError::new(Exit::Unknown, error, "leave the file alone and run the command again"),
        BackupError::BrokenOff => CliError::failure(error, "look for `backup` in the server's log, then run the command again"),
        BackupError::Record { .. } => CliError::failure(
            error,
            "keep the backups that you have. If a newer version has run on this data, use that version; otherwise report this as a bug",
        ),
        BackupError::DataLost { remedy, .. } => CliError::failure(format!("no backup was written: {error}"), remedy.clone()),
        BackupError::Server { .. } => CliError::failure(error, "fix that on the server, then run the command again"),
        BackupError::LedgersInTheWay { path, .. } => {
            let next = format!("move the files authority-* out of {}, keep them, and run the command again", path.display());
            CliError::failure(error, next)
        }
        BackupError::Audit(error) => audit_log_error(error),
        BackupError::Store(_) | BackupError::Ledger(_) | BackupError::Network(_) | BackupError::NotRecorded { .. } => {
            CliError::failure(error, "check the disk, and that no server is using this folder; then run the command again")
        }
        _ => CliError::verification(error, "do not rely on this file; take another copy of it, or an older backup"),
    }
}
