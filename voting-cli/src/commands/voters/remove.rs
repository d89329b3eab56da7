//! `voting voters remove`: takes voters off a draft's roll.

use std::path::PathBuf;

use voting_client::ShownElection;
use voting_client::office::Election;
use voting_core::election::Phase;
use voting_gateway::api::ListReading;

use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::lists::{ListArgs, describe_finding, describe_ignored, read_file};
use crate::naming::managed;
use crate::output::{fields, pluralize};

/// Maximum number of unknown labels to print.
const LISTED_MAX: usize = 20;

/// Remove voters from an election's roll, until it is announced (organisers).
///
/// If one of them has a pre-registered key, nobody is removed. Those who are not on the roll are named in a warning. For later,
/// see `voting voters strike`.
#[derive(Debug, clap::Args)]
#[command(group = clap::ArgGroup::new("voters").required(true), after_long_help = "\
Examples:
  voting voters remove \"Board 2026\" 17 42 ada@example.org
  voting voters remove \"Board 2026\" --file resigned.xlsx
  voting voters remove \"Board 2026\" --file members.xlsx --keep Status=resigned")]
pub(super) struct RemoveArgs {
    /// The election: its title, its id, or a prefix of either
    election: String,
    /// The voters' member numbers, or the email addresses of those who have none
    #[arg(value_name = "LABEL", group = "voters")]
    labels: Vec<String>,
    /// A workbook, a CSV file or a text with one label on each line, or `-` for standard input
    #[arg(long, value_name = "FILE", group = "voters")]
    file: Option<PathBuf>,
    #[command(flatten)]
    reading: ListArgs,
}

pub(super) async fn run(args: RemoveArgs, context: &Context) -> Result<()> {
    let list = args.file.as_deref().map(read_file).transpose()?.map(|contents| args.reading.list(contents));
    let election = managed(&context.client()?, &args.election).await?;
    let bar = context.out.progress(1, "removing voters {bar:40} {percent} %");
    let done = match list {
        Some(list) => election.remove_listed_full(list).await,
        None => election.remove_voters(args.labels).await.map(Into::into),
    };
    bar.finish_and_clear();
    let done = match done {
        Ok(done) => done,
        Err(error) => return Err(point_to_striking(error.into(), &election).await),
    };
    for finding in &done.findings {
        context.out.warn(describe_finding(finding, &ListReading::default()));
    }
    if done.absent > 0 {
        let named = done.absent_labels.iter().take(LISTED_MAX).cloned().collect::<Vec<_>>().join(", ");
        let more = if done.absent > LISTED_MAX as u64 { ", …" } else { "" };
        context.out.warn(format!("{} not on the roll: {named}{more}", pluralize(done.absent, "was", "were")));
    }
    let voters = |number| pluralize(number, "voter", "voters");
    let rows = [("removed", voters(done.removed)), ("on the roll", voters(done.total))];
    context.out.result(&done, || fields(&rows) + &describe_ignored(done.ignored.as_ref()))
}

/// Names the other way off a roll that is fixed, if the election allows it.
async fn point_to_striking(error: CliError, election: &Election) -> CliError {
    if !error.has_code("wrong_phase") && !error.has_code("roll_frozen") {
        return error;
    }
    let Ok(ShownElection { election: shown, .. }) = election.show().await else { return error };
    let may_strike = shown.full.struck.is_some_and(|struck| !struck.is_final);
    if !may_strike || !matches!(shown.phase, Phase::Scheduled | Phase::Open | Phase::Closed) {
        return error;
    }
    let when = if shown.phase == Phase::Scheduled { "once voting has opened, " } else { "" };
    CliError { next: format!("{when}strike them instead: voting voters strike {} VOTER --reason TEXT", shown.id), ..error }
}
