//! `voting voters fill`: copies voters from the member list or from another election.

use voting_gateway::api::full::RollFilled;
use voting_gateway::api::{MemberGroup, RollSource};

use super::follow_up;
use crate::context::Context;
use crate::exit::{CliError, Exit, Result};
use crate::naming::managed;
use crate::output::{fields, pluralize};

/// Maximum number of conflicts to print.
const LISTED_MAX: usize = 20;

/// Fill an election's roll from the member list, or from an earlier election (organisers).
///
/// The roll gets a copy, so it never changes by itself. Run the command again to bring a draft up to date.
#[derive(Debug, clap::Args)]
#[command(group = clap::ArgGroup::new("source").required(true), after_long_help = "\
Examples:
  voting voters fill \"Board 2026\" --members
  voting voters fill \"Board 2026\" --group Section=Rowing --group Section=Tennis --group Status=active
  voting voters fill \"Board 2026\" --members --replace --dry-run
  voting voters fill \"Board 2026\" --from \"Board 2025\"")]
pub(super) struct FillArgs {
    /// The election: its title, its id, or a prefix of either
    election: String,
    /// Take all members
    #[arg(long, group = "source")]
    members: bool,
    /// Take the members in this group; repeat it for more. A member must be in one of the groups of each column named
    #[arg(long = "group", value_name = "COLUMN=VALUE", group = "source")]
    groups: Vec<MemberGroup>,
    /// Take the roll of this election
    #[arg(long, value_name = "ELECTION", group = "source")]
    from: Option<String>,
    /// Also remove everybody else from the roll, except voters with a pre-registered key
    #[arg(long)]
    replace: bool,
    /// Show what would change, and change nothing
    #[arg(long)]
    dry_run: bool,
}

pub(super) async fn run(args: FillArgs, context: &Context) -> Result<()> {
    let client = context.client()?;
    let election = managed(&client, &args.election).await?;
    let source = match &args.from {
        Some(earlier) => RollSource::election(managed(&client, earlier).await?.id()),
        None => RollSource::members(args.groups),
    };
    let source = if args.replace { source.replacing() } else { source };
    let bar = context.out.progress(1, "filling the roll {bar:40} {percent} %");
    let filled = if args.dry_run { election.preview_fill_full(&source).await } else { election.fill_roll_full(&source).await }?;
    bar.finish_and_clear();
    context.out.result(&filled, || describe(&filled, args.dry_run))?;
    if !filled.errors.is_empty() {
        return Err(CliError::new(Exit::Refused, "some voters conflict with the roll", "remove the others, or add --replace"));
    }
    if let Some(renewed) = filled.renewed {
        let who = pluralize(renewed, "voter gets", "voters get");
        context.out.warn(format!(
            "{who} a new link, because both their name and their address have changed; any earlier link stops working"
        ));
    }
    if filled.others > filled.removed {
        let others = pluralize(filled.others, "other voter stays", "other voters stay");
        context.out.warn(format!("{others} on the roll; --replace removes them"));
    }
    if filled.skipped > 0 {
        context.out.warn(format!("{} with a pre-registered key cannot be copied", pluralize(filled.skipped, "voter", "voters")));
    }
    if !args.dry_run {
        follow_up(&election, context).await;
    }
    Ok(())
}

fn describe(filled: &RollFilled, is_preview: bool) -> String {
    let [added, corrected, removed, total] = if is_preview {
        ["to add", "to correct", "to remove", "on the roll then"]
    } else {
        ["added", "corrected", "removed", "on the roll"]
    };
    let mut rows = vec![(added, filled.added), ("already there", filled.already)];
    rows.extend([(corrected, filled.corrected), (removed, filled.removed)].into_iter().filter(|(_, count)| *count > 0));
    rows.push((total, filled.total));
    let rows: Vec<_> = rows.into_iter().map(|(name, count)| (name, pluralize(count, "voter", "voters"))).collect();
    let errors = filled.errors.iter().take(LISTED_MAX).map(|error| format!("  {}\n", error.message));
    fields(&rows) + &errors.collect::<String>()
}
