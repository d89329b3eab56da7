//! `voting move`: takes a server to another machine.

use std::path::{Path, PathBuf};

use serde::Serialize;
use voting_cluster::deploy::{PortableSettings, ServerFiles};
use voting_gateway::backup::BackupError;
use voting_gateway::backup::moving::{self, Arrival, MoveError};

use crate::consent::Consent;
use crate::context::Context;
use crate::copy::{self, KeySource};
use crate::exit::{CliError, Result};
use crate::office::ServerArgs;
use crate::output::fields;
use crate::server::{invalid_config, service_commands};

/// Move `voting serve` to another machine
///
/// `out` stops the server for good, and writes all of it into one encrypted file. `in` unpacks that file on the new machine.
/// Nothing is lost, even in the middle of an election, and nobody has to sign in again.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting move out --config /srv/voting/voting.toml -o club.move
  voting move in club.move --into /srv/voting")]
pub(crate) struct Args {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, clap::Subcommand)]
enum Command {
    Out(Out),
    In(In),
    Cancel(Cancel),
}

/// Stop the server on this machine for good, and pack it into a file
///
/// The file has the data, the keys and the settings, and is encrypted with the server's recovery key. The data folder stays where
/// it is, but no server starts on it again.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting move out --config /srv/voting/voting.toml -o club.move")]
struct Out {
    #[command(flatten)]
    server: ServerArgs,
    /// The file to write
    #[arg(short = 'o', long = "out", alias = "file", value_name = "FILE")]
    file: PathBuf,
    #[command(flatten)]
    consent: Consent,
}

/// Unpack a server on its new machine
///
/// The command asks for the recovery key, or reads it from standard input. It writes the settings, a service for systemd and all
/// data into a folder, and starts nothing. Use each file only once: it is not a backup.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting move in club.move --into /srv/voting")]
struct In {
    /// The file that `voting move out` wrote
    #[arg(value_name = "FILE")]
    file: PathBuf,
    /// The folder for the server
    #[arg(long, value_name = "DIR")]
    into: PathBuf,
    #[command(flatten)]
    key: KeySource,
}

/// Let the server run on its old machine again
///
/// Do this only if it has never been started on the new one. Otherwise, move it back with `out` and `in`.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting move cancel --config /srv/voting/voting.toml")]
struct Cancel {
    #[command(flatten)]
    server: ServerArgs,
    #[command(flatten)]
    consent: Consent,
}

#[derive(Debug, Serialize)]
struct Packed<'a> {
    file: &'a Path,
    recovery_key: String,
}

#[derive(Debug, Serialize)]
struct Unpacked<'a> {
    #[serde(flatten)]
    files: &'a ServerFiles,
    copy_folder: Option<&'a str>,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    match args.command {
        Command::Out(args) => leave(&args, context).await,
        Command::In(args) => arrive(&args, context),
        Command::Cancel(args) => cancel(&args, context),
    }
}

async fn leave(args: &Out, context: &Context) -> Result<()> {
    let ((settings, overrides), config) = (args.server.load()?, &args.server.config);
    let portable = PortableSettings::collect(config, &overrides).map_err(invalid_config)?;
    let (key, _) = copy::key_of(&settings.data)?;
    if moving::has_left(&settings.data) {
        context.out.warn("this server has been packed before; unpack only one of the files, and none if it already runs elsewhere");
    }
    let question = format!("Nobody can vote until {} runs on the new machine.\nStop it here for good?", settings.organisation);
    args.consent.confirm(&context.out, &question, "the server was not stopped")?;
    context.out.note("stopping the server, and packing it …");
    moving::leave(&settings.data, portable, &key, &args.file).await.map_err(|error| {
        let mut error = explain(error);
        if moving::has_left(&settings.data) {
            error.next +=
                &format!("\nThe server stays off. To keep it here instead: voting move cancel --config {}", config.display());
        }
        error
    })?;
    context.out.result(&Packed { file: &args.file, recovery_key: key.to_string() }, || {
        let name = args.file.file_name().unwrap_or_default().display();
        format!(
            "{}\n\nThe server has stopped, and will not start on this machine again.\n\nWhat to do next:\n\
             1. If it ran as a service:    sudo systemctl disable --now voting\n\
             2. Copy the file to the new machine, and unpack it there with the recovery key:\n     \
                voting move in {name} --into /srv/voting",
            fields(&[("file", args.file.display().to_string()), ("recovery key", key.to_string())]),
        )
    })
}

fn arrive(args: &In, context: &Context) -> Result<()> {
    if !args.file.is_file() {
        return Err(CliError::usage(
            format!("there is no file {}", args.file.display()),
            "copy it here from the old machine first",
        ));
    }
    let key = args.key.read()?;
    let files = ServerFiles::within(&copy::make_folder(&args.into)?);
    if files.config.exists() {
        return Err(explain_occupied(format!("{} holds a server already", args.into.display())));
    }
    let Arrival { settings, copy_folder, .. } = moving::arrive(&args.file, &key, &files.data()).map_err(explain)?;
    settings
        .write_unchanged(&files, &copy::this_program()?, copy_folder.as_deref())
        .map_err(|error| copy::explain(error.into()))?;
    context.out.result(&Unpacked { files: &files, copy_folder: copy_folder.as_deref() }, || {
        let (config, as_service) = (files.config.display(), service_commands(&files, "     "));
        let mount =
            copy_folder.as_ref().map(|folder| format!(" Its copy goes to {folder}, so mount that here first.")).unwrap_or_default();
        format!(
            "The server is here, with nothing lost.{mount}\n\nWhat to do next:\n\
             1. Point its domain at this machine.\n\
             2. Start it:                  voting serve --config {config}\n   \
                or as a service:\n{as_service}\n\
             3. Once it works, delete {} on both machines, and the server's folder on the old one.",
            args.file.display()
        )
    })
}

fn cancel(args: &Cancel, context: &Context) -> Result<()> {
    let (settings, _) = args.server.load()?;
    if moving::has_left(&settings.data) {
        let question = "If the server has run on the new machine, whatever happened there would be lost.\nCancel the move?";
        args.consent.confirm(&context.out, question, "the move was not cancelled")?;
    }
    let cancelled = moving::cancel(&settings.data).map_err(|error| explain(error.into()))?;
    context.out.result(&serde_json::json!({"cancelled": cancelled}), || {
        let said = "The server can be started on this machine again. Delete the file of the move, and anything unpacked from it.";
        if cancelled { said } else { "This server has not been moved." }.to_owned()
    })
}

fn explain_occupied(what: impl std::fmt::Display) -> CliError {
    CliError::usage(what, "give another folder with --into, or move that one away and keep it")
}

fn explain(error: MoveError) -> CliError {
    match &error {
        MoveError::Server(BackupError::Exists { .. }) => CliError::usage(error, "give another name with -o"),
        MoveError::NoServer { .. } => CliError::usage(error, "give the settings of a server that has run"),
        MoveError::StillRunning => {
            CliError::failure(error, "stop it yourself (sudo systemctl stop voting), then run the command again")
        }
        MoveError::NotAMove => CliError::usage(error, "for a backup file, use `voting backup restore`"),
        MoveError::OtherKey => CliError::usage(error, "give the key that `voting move out` printed"),
        MoveError::Damaged => CliError::verification(error, "copy it from the old machine again"),
        MoveError::Occupied { .. } => explain_occupied(error),
        _ => CliError::failure(error, "check the path, its permissions and the free disk space, then run the command again"),
    }
}
