//! `voting backup drill`: rehearses a recovery, without touching the server or its copy.

use std::time::Duration;

use serde::Serialize;
use voting_gateway::backup::ServerSummary;
use voting_gateway::backup::copy::Download;

use super::create::contents;
use super::place::{PlaceArgs, Running, running_server};
use crate::context::Context;
use crate::copy::explain;
use crate::exit::{CliError, Result};
use crate::local_time::format_relative;
use crate::output::fields;
use crate::signals::stop_requested;

/// The time in which a working copy gets a new block.
const COPY_LAG: Duration = Duration::from_secs(3);
const OTHER_COPY: &str = "look under Settings → Backup for the copy that the server writes now, and keep its recovery key";

/// Rehearse a recovery, without disturbing the server
///
/// The command asks for the recovery key, or reads it from standard input. It rebuilds the server in a temporary folder, checks
/// that the copy has kept up with the running one, and deletes that folder again. It only reads the copy, sends no mail, and
/// leaves nothing behind. Run it on any computer, at any time.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting backup drill /mnt/nas/voting --key-file recovery-key.txt
  voting backup drill s3://our-bucket/voting --endpoint https://s3.example.org

A bucket's access key comes from --access-key-id and --secret-key-file, or from the variables
AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. The variable TMPDIR chooses the temporary folder.")]
pub(super) struct Args {
    #[command(flatten)]
    place: PlaceArgs,
}

#[derive(Debug, Serialize)]
struct DrillOutput<'a> {
    #[serde(flatten)]
    copy: &'a ServerSummary,
    /// Whether the server confirms ballots only once they are in the copy.
    waits: bool,
    /// The address of the running server that the copy has kept up with.
    compared_with: Option<&'a str>,
}

pub(super) async fn run(args: Args, context: &Context) -> Result<()> {
    let (found, scratch) = (args.place.read()?, std::env::temp_dir());
    let rehearsing = async {
        let mut download = found.fetch(&scratch, None, context).await?;
        let running = running_server(&download).await;
        if is_behind(&download, running.as_ref()) {
            tokio::time::sleep(COPY_LAG).await;
            download = found.fetch(&scratch, None, context).await?;
        }
        judge(&download, running.as_ref())?;
        context.out.note("rebuilding the server in a temporary folder …");
        download.rehearse().await.map_err(explain)?;
        report(&download, running.as_ref(), context)
    };
    // The temporary folder has the server's keys, and is deleted only if the command ends by itself.
    tokio::select! {
        done = rehearsing => done,
        () = stop_requested() => Err(CliError::failure("the drill was interrupted", "run it again")),
    }
}

fn is_behind(download: &Download, running: Option<&Running>) -> bool {
    let copied = download.summary().chains.first().map_or(0, |end| end.height.0);
    running.is_some_and(|running| copied < running.height)
}

fn judge(download: &Download, running: Option<&Running>) -> Result<()> {
    let last = format_relative(download.summary().store.created_at);
    if let Some(damage) = download.damage() {
        return Err(CliError::verification(
            damage,
            "a running server writes the copy again within a quarter of an hour; repeat the drill then",
        ));
    }
    if download.is_abandoned() {
        return Err(CliError::verification(format!("the server no longer writes to this copy, which ends at {last}"), OTHER_COPY));
    }
    match running.filter(|_| is_behind(download, running)) {
        Some(Running { url, .. }) => Err(CliError::verification(
            format!("this copy ends at {last}, and the server at {url} has gone on without it"),
            OTHER_COPY,
        )),
        None => Ok(()),
    }
}

fn report(download: &Download, running: Option<&Running>, context: &Context) -> Result<()> {
    let (copy, waits, compared_with) = (download.summary(), download.waits(), running.map(|running| running.url.as_str()));
    context.out.result(&DrillOutput { copy, waits, compared_with }, || {
        let compared = compared_with.map_or_else(
            || "The server did not answer, so check yourself that the copy is recent.".to_owned(),
            |url| format!("The copy has kept up with the server at {url}."),
        );
        let risk = if waits { "" } else { "\nThe server does not wait for its copy, so its last ballots could be lost with it." };
        format!(
            "{}\n\nThe drill succeeded: this key and this copy rebuild the server. Nothing was changed.\n{compared}{risk}",
            fields(&contents(copy))
        )
    })
}
