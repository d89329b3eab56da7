//! `voting backup recover`: rebuilds a lost server from its continuous copy.

use std::path::PathBuf;

use serde::Serialize;
use voting_cluster::deploy::{CopySettings, ServerFiles};
use voting_core::Timestamp;
use voting_gateway::backup::copy::Download;
use voting_gateway::backup::{Location, NetworkStore, Options, ServerSummary};

use super::create::contents;
use super::place::{PlaceArgs, Running, running_server};
use super::rebuild::{Outcome, RebuildArgs};
use super::target::close;
use crate::context::Context;
use crate::copy::{explain, make_folder, this_program};
use crate::exit::{CliError, Result};
use crate::local_time::{format_relative, parse_past_time};
use crate::output::fields;
use crate::server::service_commands;

/// Rebuild a lost server from its continuous copy
///
/// You need only the place of the copy and the recovery key. The command asks for the key, or reads it from standard input. It
/// verifies the copy, and writes the settings, the keys, a service for systemd and all data into a folder. Settings that are there
/// already stay.
///
/// The restore is recorded publicly in each unfinished election. Once the new server has started, the old one refuses to run. To
/// rehearse, use `voting backup drill`. To take a working server to another machine, use `voting move`.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting backup recover /mnt/nas/voting --into /srv/voting
  voting backup recover s3://our-bucket/voting --endpoint https://s3.example.org --into /srv/voting
  voting backup recover /mnt/nas/voting --into /srv/voting --at '3h ago'

A bucket's access key comes from --access-key-id and --secret-key-file, or from the variables
AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.")]
pub(super) struct Args {
    #[command(flatten)]
    place: PlaceArgs,
    /// The folder for the new server
    #[arg(long, value_name = "DIR", required_unless_present = "dry_run")]
    into: Option<PathBuf>,
    /// Go back to this time, and lose what came after it: "90m ago", "YYYY-MM-DD 18:00" in local time, or YYYY-MM-DDT18:00:00Z
    #[arg(long, value_name = "TIME", value_parser = parse_past_time)]
    at: Option<Timestamp>,
    /// Recover although the old server still answers; it stops once the new one starts
    #[arg(long)]
    replace_running: bool,
    /// Record that confirmed ballots may be missing: if a piece is damaged, or the server went on without waiting for its copy
    #[arg(long)]
    accept_loss: bool,
    /// Only fetch and verify the copy
    #[arg(long)]
    dry_run: bool,
    #[command(flatten)]
    rebuild: RebuildArgs,
}

/// The output of `recover`.
#[derive(Debug, Serialize)]
struct RecoverOutput<'a> {
    dry_run: bool,
    #[serde(flatten)]
    copy: &'a ServerSummary,
    #[serde(flatten)]
    files: Option<&'a ServerFiles>,
    #[serde(skip_serializing_if = "Option::is_none")]
    ledger: Option<&'a Outcome>,
}

pub(super) async fn run(args: Args, context: &Context) -> Result<()> {
    let found = args.place.read()?;
    let into = args.into.as_deref().filter(|_| !args.dry_run).map(make_folder).transpose()?;
    let mut download = found.fetch(&into.clone().unwrap_or_else(std::env::temp_dir), args.at, context).await?;
    if into.is_some()
        && !args.replace_running
        && let Some(Running { url, .. }) = running_server(&download).await
    {
        let next = "to rehearse, use `voting backup drill`. To take it to another machine, use `voting move`. To replace it, stop it \
                    first, or add --replace-running";
        return Err(CliError::usage(format!("the server is still running at {url}"), next));
    }
    if download.is_abandoned() {
        context
            .out
            .warn("the server stopped using this copy, and went on without it; if it had a later copy, recover from that one");
    }
    if args.accept_loss {
        download.assume_loss();
    } else if let Some(damage) = download.damage() {
        let whole = format_relative(download.summary().store.created_at);
        let next = format!(
            "put the piece back from your provider's earlier versions, if you can; or add --accept-loss to go back to {whole}, \
             the last time the copy was complete"
        );
        return Err(CliError::verification(damage, next));
    }
    let copy = download.summary();
    let Some(into) = into else {
        let output = RecoverOutput { dry_run: true, copy, files: None, ledger: None };
        return context.out.result(&output, || format!("{}\n\nA server can be rebuilt from this copy.", fields(&contents(copy))));
    };
    if args.at.is_some() && !download.has_all_confirmed() {
        let question = format!(
            "Everything after {} will be lost, including ballots.\nGo back to then?",
            format_relative(copy.store.created_at)
        );
        args.rebuild.consent.confirm(&context.out, &question, "nothing was recovered")?;
    }
    let files = ServerFiles::within(&into);
    let prepared = download.rebuild(&files.data()).await.map_err(explain)?;
    let mut place = found.place;
    place.wait = download.waits();
    write_settings(&download, &files, &place, context)?;
    let target = NetworkStore::open(&Location::Folder(files.data()), false).await?;
    let ledger = args.rebuild.finish(prepared, target.store.as_ref(), Options::default(), context).await?;
    close(&target).await?;
    context.out.note(super::ERASURE_WAITS);
    context.out.note(super::REPEAT_CHANGES);
    context.out.result(&RecoverOutput { dry_run: false, copy, files: Some(&files), ledger: Some(&ledger) }, || {
        let (config, as_service) = (files.config.display(), service_commands(&files, "  "));
        format!(
            "{}\n\n{}\n\nMake sure that the old machine stays off. Then start the server:\n  \
             voting serve --config {config}\n\
             or as a service:\n{as_service}",
            fields(&contents(copy)),
            ledger.describe(false),
        )
    })
}

fn write_settings(download: &Download, files: &ServerFiles, found: &CopySettings, context: &Context) -> Result<()> {
    let (config, data) = (files.config.display(), files.data());
    match download.settings() {
        _ if files.config.exists() => context.out.note(format!("{config} stays as it is; its `data` must be {}", data.display())),
        None => context.out.warn(format!("the copy has no settings; write {config} yourself, with `data` as {}", data.display())),
        Some(settings) => settings.write(files, &this_program()?, found).map_err(|error| explain(error.into()))?,
    }
    Ok(())
}
