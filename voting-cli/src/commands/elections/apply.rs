//! `voting elections apply`: makes a draft say what a file says.

use std::path::PathBuf;

use serde::Serialize;
use voting_client::draft_file::{Applied, Change, Effect, Mode};
use voting_core::election::Phase;
use voting_gateway::api::ParsedElection;
use voting_gateway::api::full::Election;

use super::create::{describe_new, warn_of_past_start};
use super::show::warn_of_rules;
use crate::client::Client;
use crate::context::Context;
use crate::draft_files;
use crate::exit::Result;
use crate::local_time::localize_times;
use crate::output::Output;

const UNCHECKED: &str = "The server checks the dates and the rules only when you apply the file.";

/// Create or change a draft from a file (organisers).
///
/// The file's `id`, or else its title, says which draft it is about. If there is none, the command creates it. Otherwise it says
/// what it has changed, and running it again changes nothing. It stops if somebody has changed the draft in a way that the file
/// does not know of. `voting elections draft` writes such a file.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting elections apply board.toml
  voting elections apply board.toml --dry-run")]
pub(super) struct Args {
    /// The file, in TOML or JSON
    file: PathBuf,
    /// Only say what would change. The server does not check the rules yet
    #[arg(long, conflicts_with = "force")]
    dry_run: bool,
    /// Overwrite what others have changed, and restart a key ceremony that has begun
    #[arg(long)]
    force: bool,
}

#[derive(Serialize)]
struct Report<'a> {
    effect: Effect,
    changes: &'a [Change],
    /// Null if a dry run would create it.
    election: Option<&'a Election>,
}

/// Says who opens and closes voting, if that has changed. Adding or removing a date is enough for that.
fn new_timing(changes: &[Change]) -> &'static str {
    match changes.iter().find(|change| change.path == ["timing"]).and_then(|change| change.after.as_ref()?.as_str()) {
        Some("fixed") => "\nVoting now opens and closes by itself.",
        Some(_) => "\nYou now open and close voting yourself.",
        None => "",
    }
}

pub(super) async fn run(client: &Client, context: &Context, args: &Args) -> Result<()> {
    let file = draft_files::read(&args.file, &context.out)?;
    client.signed_in().await?;
    let mode = match (args.dry_run, args.force) {
        (true, _) => Mode::DryRun,
        (_, true) => Mode::Force,
        _ => Mode::Careful,
    };
    let Applied { effect, changes, shown, .. } = file.apply(client, mode).await?;
    let election = shown.as_ref().map(|shown| &shown.election);
    let text = match (effect, election) {
        (_, None) => format!("This would create a new draft.\n{UNCHECKED}"),
        (Effect::Created, Some(election)) => format!("Created a new draft.\n\n{}", describe_new(election, &context.out)?),
        (Effect::Changed, Some(election)) => {
            let lines = changes.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n  ");
            let lines = if context.out.is_for_terminal() { localize_times(&lines) } else { lines };
            let title = &election.full.title;
            if args.dry_run {
                format!("This would change the draft `{title}`:\n  {lines}\n{UNCHECKED}")
            } else {
                warn_of_past_start(election, &context.out);
                warn_of_rules(election, &context.out);
                warn_of_nominees(client, election, &context.out).await;
                format!("Changed the draft `{title}`:\n  {lines}{}", new_timing(&changes))
            }
        }
        (_, Some(election)) if matches!(election.phase, Phase::Draft | Phase::Ready) => {
            warn_of_rules(election, &context.out);
            format!("Nothing to change: the draft `{}` is as the file says.", election.full.title)
        }
        (_, Some(election)) => {
            format!("Nothing to change: `{}` is as the file says. It is no longer a draft.", election.full.title)
        }
    };
    context.out.result(&Report { effect, changes: &changes, election: election.map(|election| &election.full) }, || text)
}

/// The answer to a change lacks these warnings, so the draft is fetched again.
async fn warn_of_nominees(client: &Client, draft: &ParsedElection, out: &Output) {
    if draft.full.nominations_hash.is_none() {
        return;
    }
    let Some(shown) = out.checked("the nominees", client.office().election(draft.id).show().await) else { return };
    for difference in &shown.election.full.differences {
        out.warn(&difference.message);
    }
}
