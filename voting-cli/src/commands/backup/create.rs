//! `voting backup create` and `voting backup verify`.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use serde::Serialize;
use voting_core::ids::Height;
use voting_core::seams::StoreError;
use voting_gateway::backup::{self, Location, Moment, NetworkStore, OpenError, ServerSummary};

use super::file_error;
use super::target::{StoreArgs, close, store_error};
use crate::context::Context;
use crate::exit::{CliError, Exit, Result};
use crate::output::{Output, fields, pluralize};
use crate::session::now;
use crate::state;

const NOBODY: &str = "this backup has no accounts and no voters";
const KEEP_SAFE: &str =
    "The backup is not encrypted, so keep it secret. It lacks the server's own keys: keep a copy of those in another place.";

/// Write a backup
///
/// People can keep voting. A backup of `voting serve` shows the whole server at one moment. A backup of a network may or may not
/// include data that is added meanwhile. Only the owner can read the file, and it appears only when it is complete. It contains
/// addresses and password hashes, so protect it like a key. If Redis has lost data that an election needs, nothing is written.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting backup create --config /srv/voting/voting.toml -o server.backup
  voting backup create --data /srv/voting/data -o server.backup --force
  voting backup create --config gateway-0.toml -o accounts.backup --output json | jq .sha256")]
pub(super) struct Create {
    #[command(flatten)]
    place: StoreArgs,
    /// The file to write
    #[arg(long, short = 'o', value_name = "BACKUP")]
    out: PathBuf,
    /// Overwrite an existing backup
    #[arg(long)]
    force: bool,
}

/// Verify a backup offline
///
/// Reads every line and compares the checksum. In a backup of a whole server, it also checks the ledger's certificates and the
/// audit log's signature. The first error is reported with its line number and exit code 5. For accounts and rolls, the checksum
/// detects accidental damage, not tampering. A network's backup without any account or voter fails too, unless its ledger was empty.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting backup verify server.backup
  voting backup verify server.backup --output json | jq .voters")]
pub(super) struct Verify {
    /// The backup
    #[arg(value_name = "BACKUP")]
    file: PathBuf,
}

pub(super) async fn create(args: Create, context: &Context) -> Result<()> {
    let Create { place, out, force } = args;
    if out.exists() && !force {
        return Err(state::exists_error(&out));
    }
    let location = place.locate()?;
    if out.exists() && !may_replace(&out, &location) {
        let what = format!("{} cannot be read as a backup, and may be one of the server's own files", out.display());
        return Err(CliError::usage(what, "choose another file, or delete this one first if you are sure"));
    }
    #[cfg(unix)]
    if let Location::Folder(data) = &location
        && let Some(made) = backup::socket::fetch(data, &out, force).map_err(file_error)?
    {
        context.out.note(KEEP_SAFE);
        return show(&out, &made, context);
    }
    let target = NetworkStore::open(&location, true).await?;
    let moment = match &location {
        Location::Folder(data) => Moment::of_folder(data, Arc::clone(&target.store), now()).await.map_err(file_error)?,
        Location::Redis(_) => None,
    };
    let made = match moment {
        Some(moment) => moment.write(&out, force).await,
        None => target.back_up(&out, force, now()).await,
    };
    let made = made.map_err(|error| store_error(error, &location, Exit::Unreachable))?;
    close(&target).await?;
    context.out.note(KEEP_SAFE);
    show(&out, &made, context)
}

/// Only a backup is replaced, or an empty file such as `mktemp` makes. Keys, ledgers and logs can have any name.
fn may_replace(file: &Path, location: &Location) -> bool {
    match file.metadata() {
        // Devices, pipes and sockets have no length either.
        Ok(metadata) if metadata.is_file() && metadata.len() == 0 => {
            let data = match location {
                Location::Folder(data) => data,
                Location::Redis(gateway) => &gateway.data,
            };
            !is_within(file, data)
        }
        Ok(metadata) => metadata.is_file() && backup::is_backup(file),
        Err(_) => false,
    }
}

/// The file itself may be a link to another place.
fn is_within(file: &Path, folder: &Path) -> bool {
    let Ok(file) = std::path::absolute(file) else { return false };
    let Ok(folder) = folder.canonicalize() else { return false };
    file.ancestors().take(2).any(|path| path.canonicalize().is_ok_and(|path| path.starts_with(&folder)))
}

/// Backs up the store of a stopped server that is about to become a network. Returns `false` if the folder has no store.
pub(crate) async fn for_network(data: &Path, to: &Path) -> Result<bool> {
    let location = Location::Folder(data.to_owned());
    let target = match NetworkStore::open(&location, true).await {
        Err(OpenError::NoNetwork { .. }) => return Ok(false),
        Err(error @ OpenError::Store { source: StoreError::Unavailable(_), .. }) => {
            return Err(CliError::failure(error, "stop `voting serve` first, and run this as a user who may write to its folder"));
        }
        opened => opened?,
    };
    target.back_up(to, true, now()).await.map_err(|error| store_error(error, &location, Exit::Failure))?;
    close(&target).await?;
    Ok(true)
}

pub(super) fn verify(args: &Verify, context: &Context) -> Result<()> {
    let summary = backup::verify_server(&args.file).map_err(file_error)?;
    // With a ledger, the file is of some use all the same.
    if has_nobody(&summary) && summary.chains.is_empty() {
        let next = "it was probably made after the store had lost its data, so use an older backup";
        return Err(CliError::verification(format!("{}: {NOBODY}", args.file.display()), next));
    }
    show(&args.file, &summary, context)
}

/// Warns of a backup that looks like that of an emptied store.
pub(super) fn warn_if_empty(summary: &ServerSummary, out: &Output) {
    if has_nobody(summary) {
        out.warn(format!("{NOBODY}. If the server had any, its store had lost them: use an older backup"));
    }
}

/// A server that has never been used has nobody either, but its ledger is empty.
fn has_nobody(summary: &ServerSummary) -> bool {
    summary.store.accounts == 0 && summary.store.voters == 0 && summary.store.height != Some(Height(0))
}

/// The output of `create` and `verify`.
#[derive(Debug, Serialize)]
struct BackupSummary<'a> {
    file: &'a Path,
    #[serde(flatten)]
    summary: &'a ServerSummary,
}

fn show(file: &Path, summary: &ServerSummary, context: &Context) -> Result<()> {
    warn_if_empty(summary, &context.out);
    context.out.result(&BackupSummary { file, summary }, || {
        let mut rows = vec![("file", file.display().to_string())];
        rows.extend(contents(summary));
        rows.extend([("bytes", summary.store.bytes.to_string()), ("sha256", summary.store.sha256.clone())]);
        fields(&rows)
    })
}

/// Describes what a backup or a copy holds.
pub(super) fn contents(ServerSummary { store, chains, audit_lines, .. }: &ServerSummary) -> Vec<(&'static str, String)> {
    let mut rows =
        vec![("network", store.network.clone()), ("genesis", store.genesis.to_string()), ("made", store.created_at.to_string())];
    if chains.is_empty() {
        let height = store.height.map_or_else(|| "unknown".to_owned(), |height| height.to_string());
        rows.extend([("height", height), ("ledger", "not in this backup".to_owned())]);
    } else {
        let blocks = pluralize(chains.iter().map(|end| end.height.0).sum::<u64>(), "block", "blocks");
        let on = if chains.len() > 1 { format!(" on {} chains", chains.len()) } else { String::new() };
        rows.extend([("ledger", format!("{blocks}{on}")), ("audit log", pluralize(*audit_lines, "line", "lines"))]);
    }
    rows.push(("accounts", store.accounts.to_string()));
    rows.push(("voters", format!("{} on {}", store.voters, pluralize(store.rolls, "roll", "rolls"))));
    rows.extend((store.mailings > 0).then(|| ("mailings", store.mailings.to_string())));
    rows
}
