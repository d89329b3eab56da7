//! `voting backup restore`: brings back what is missing from a backup file.

use std::path::{Path, PathBuf};

use serde::Serialize;
use voting_gateway::api::OutdatedData;
use voting_gateway::backup::{self, Location, NetworkStore, Options, Rebuild, RestoreSummary};

use super::file_error;
use super::rebuild::{Outcome, RebuildArgs};
use super::target::{StoreArgs, close, store_error};
use crate::context::Context;
use crate::exit::{Exit, Result};
use crate::output::{fields, pluralize};

/// Restore missing data from a backup
///
/// The whole file is verified first, and it must belong to the same network. Existing values stay unless you give --overwrite,
/// nothing is deleted, and voters and accounts that were removed since the backup stay removed. A network of several machines can
/// keep running; `voting serve` must be stopped. To complete an interrupted restore, run the command again.
///
/// If a server has lost its ledgers, put its identity.json into an empty data folder first. The restore then brings back the
/// whole server, and records in each unfinished election that later ballots may be missing. If you have a continuous copy, use
/// `voting backup recover` instead: it is newer.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting backup restore server.backup --data /srv/voting/data
  voting backup restore server.backup --data /srv/voting/data --vote-until +2d
  voting backup restore accounts.backup --config gateway-0.toml --dry-run")]
pub(super) struct Args {
    /// The backup
    #[arg(value_name = "BACKUP")]
    file: PathBuf,
    #[command(flatten)]
    place: StoreArgs,
    /// Write the backup's values over those that differ, changed passwords included
    #[arg(long)]
    overwrite: bool,
    /// Show what would be restored, and write nothing
    #[arg(long)]
    dry_run: bool,
    #[command(flatten)]
    rebuild: RebuildArgs,
}

/// The output of `restore`.
#[derive(Debug, Serialize)]
struct RestoreOutput<'a> {
    file: &'a Path,
    dry_run: bool,
    #[serde(flatten)]
    restored: RestoreSummary,
    /// Present if the ledger was restored too.
    #[serde(skip_serializing_if = "Option::is_none")]
    ledger: Option<&'a Outcome>,
    /// What the backup could not bring up to date.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    outdated: &'a [OutdatedData],
}

pub(super) async fn run(args: Args, context: &Context) -> Result<()> {
    let Args { file, place, overwrite, dry_run, rebuild } = args;
    let summary = backup::verify_server(&file).map_err(file_error)?; // report a bad file before connecting
    super::create::warn_if_empty(&summary, &context.out);
    let location = place.locate()?;
    let target = NetworkStore::open(&location, false).await?;
    let broke_off = |error| store_error(error, &location, Exit::Unknown);
    if overwrite && !dry_run && rebuild.consent.needs_prompt(&context.out) {
        let lost = target.restore(&file, Options { overwrite, dry_run: true }).await.map_err(broke_off)?.overwritten;
        if lost > 0 {
            let differing = pluralize(lost, "record differs", "records differ");
            let question = format!(
                "{differing} from the backup. The current values would be lost, and voters and accounts that were removed since \
                 would come back.\nOverwrite them?"
            );
            rebuild.consent.confirm(&context.out, &question, "nothing was written")?;
        }
    }
    let (options, mut ledger) = (Options { overwrite, dry_run }, None);
    let prepared = match &location {
        Location::Folder(data) => Rebuild::prepare(&file, data).await.map_err(file_error)?,
        Location::Redis(_) => None,
    };
    let mut left_out = 0;
    let mut outdated = Vec::new();
    let restored = match prepared {
        Some(prepared) => ledger.insert(rebuild.finish(prepared, target.store.as_ref(), options, context).await?).store,
        None => {
            let report = target.restore_and_review(&location, &file, options).await.map_err(broke_off)?;
            left_out = report.left_out;
            outdated = report.outdated;
            report.summary
        }
    };
    if ledger.is_some() && backup::copy::is_set_up_in(target.store.as_ref()).await.unwrap_or(false) {
        context.out.warn(
            "this server had a continuous copy. Check it under Settings → Backup: it may stay off until you save it again, and \
             then has a new recovery key",
        );
    }
    close(&target).await?;
    if !dry_run {
        context.out.note(super::ERASURE_WAITS);
        context.out.note(super::REPEAT_CHANGES);
    }
    if left_out > 0 {
        let records = pluralize(left_out, "voter, account or other record seems", "voters, accounts or other records seem");
        context.out.note(format!("{records} to have been removed since the backup, and will come back only with --overwrite"));
    }
    for data in &outdated {
        context.out.warn(format!("{} {}", data.detail, data.remedy));
    }
    // A single server has no read models, so the restore cannot tell which elections are over.
    if matches!(location, Location::Folder(_)) && outdated.iter().any(|data| data.election_id.is_some()) {
        context.out.note("a finished election may need no repair. Once the server is running, `voting repair` lists those that do");
    }
    if summary.chains.is_empty() && matches!(location, Location::Folder(_)) {
        context.out.warn("this backup has no ledger, so it brings back no election, ballot or result");
    }
    context.out.result(&RestoreOutput { file: &file, dry_run, restored, ledger: ledger.as_ref(), outdated: &outdated }, || {
        let rows = [
            (if dry_run { "would be restored" } else { "restored" }, restored.restored.to_string()),
            ("there, the same", restored.present_same.to_string()),
            ("there, kept", restored.present_other.to_string()),
            (if dry_run { "would be overwritten" } else { "overwritten" }, restored.overwritten.to_string()),
            (if dry_run { "counts to correct" } else { "counts corrected" }, restored.counts_corrected.to_string()),
        ];
        let report = match &ledger {
            Some(ledger) => format!("{}\n\n{}", fields(&super::create::contents(&summary)), ledger.describe(dry_run)),
            None => fields(&rows),
        };
        format!("{report}{}", if dry_run { "\nNothing was written." } else { "" })
    })
}
