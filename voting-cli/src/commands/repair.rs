//! `voting repair`: says what the store has lost, and puts it right.

use std::path::PathBuf;

use clap::Subcommand;
use voting_core::ElectionId;
use voting_gateway::api::{CheckedData, OutdatedList, RepairRequest};

use crate::context::Context;
use crate::exit::Result;
use crate::lists::{ListArgs, print_findings, read_file};
use crate::naming::managed;
use crate::office::Office;
use crate::output::{pluralize, table};
use crate::requests::note_who_can_agree;

/// Show what may be outdated after a failover or a restore, and repair it (organisers).
///
/// The store holds the rolls, the accounts and the member list. It loses recent changes when a Redis replica that lags takes over,
/// or when an older backup is restored. Recorded ballots are never affected.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting repair
  voting repair roll \"Board 2026\" voters.csv --reason \"The database lost an hour of changes\"
  voting repair checked members")]
pub(crate) struct Args {
    #[command(subcommand)]
    command: Option<Command>,
}

#[derive(Debug, Subcommand)]
enum Command {
    Roll(Box<RollArgs>),
    Checked(CheckedArgs),
}

/// Repair an outdated roll with the complete list of its voters.
///
/// A draft is repaired at once. After the announcement, the list must have as many voters and votes as the ledger counts, another
/// organiser must agree, and the time and the reason become public. Links that are in doubt are replaced. Without a list, the
/// command shows the requests.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting voters list \"Board 2026\" --out voters.csv     the roll as it is now, for you to correct
  voting repair roll \"Board 2026\" voters.csv --reason \"The database lost an hour of changes\"
  voting repair roll \"Board 2026\"                      shows what others ask for
  voting repair roll \"Board 2026\" --agree 1")]
struct RollArgs {
    /// The election or meeting: its title, its id, or a prefix of either
    election: String,
    /// All voters, as a list of any kind that `voting voters add` takes, or `-` for standard input
    file: Option<PathBuf>,
    /// Why the roll needs a repair, which is public; a draft needs none
    #[arg(long, value_name = "TEXT", requires = "file")]
    reason: Option<String>,
    /// Agree to another organiser's request, by its number
    #[arg(long, value_name = "NUMBER", conflicts_with_all = ["file", "decline"])]
    agree: Option<u32>,
    /// Decline a request, or take back your own
    #[arg(long, value_name = "NUMBER", conflicts_with = "file")]
    decline: Option<u32>,
    #[command(flatten)]
    reading: ListArgs,
}

/// Confirm that you have checked something outdated, and repeated the changes that were lost.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting repair checked accounts --config gateway-0.toml
  voting repair checked nominations \"Board 2026\"")]
struct CheckedArgs {
    /// What you have checked, as `voting repair` names it
    topic: String,
    /// The election or meeting, unless it is about the accounts, the member list or holds
    election: Option<String>,
    /// On the server itself: the configuration of `voting serve` or of a gateway. The accounts can be confirmed only there
    #[arg(long, value_name = "FILE")]
    config: Option<PathBuf>,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    let list = match args.command {
        None => context.client()?.office().outdated().await?,
        Some(Command::Roll(args)) => return roll(*args, context).await,
        Some(Command::Checked(args)) => {
            let client = match &args.config {
                Some(config) => Office::load(config, &[])?.client(context.out)?,
                None => context.client()?,
            };
            let election = match &args.election {
                Some(typed) => Some(managed(&client, typed).await?.id().to_string()),
                None => None,
            };
            client.office().confirm_checked(&CheckedData::new(args.topic, election)).await?
        }
    };
    context.out.result(&list, || describe_outdated(&list))
}

fn describe_outdated(list: &OutdatedList) -> String {
    if list.outdated.is_empty() {
        return "Nothing is known to be outdated.".to_owned();
    }
    let paragraphs = list.outdated.iter().map(|data| format!("{}\n{}", data.detail, data.remedy));
    paragraphs.collect::<Vec<_>>().join("\n\n")
}

async fn roll(args: RollArgs, context: &Context) -> Result<()> {
    let contents = args.file.as_deref().map(read_file).transpose()?;
    let election = managed(&context.client()?, &args.election).await?;
    let id = election.id();
    let request = match (contents, args.agree, args.decline) {
        (Some(contents), ..) => {
            let list = args.reading.list(contents);
            print_findings(&election.review_list_full(list.clone()).await?.reading, &context.out);
            election.request_repair(list, &args.reason.unwrap_or_default()).await?
        }
        (_, Some(number), _) => election.agree_to_repair(number).await?,
        (.., Some(number)) => election.decline_repair(number).await?,
        (None, None, None) => {
            let all = election.repair_requests().await?;
            return context.out.result(&all, || {
                let described: Vec<_> = all.requests.iter().map(|request| describe_request(request, id)).collect();
                if described.is_empty() { "Nobody has asked to repair the roll.".to_owned() } else { described.join("\n\n") }
            });
        }
    };
    context.out.result(&request, || describe_request(&request, id))?;
    if request.state == "asked" {
        note_who_can_agree(id, &context.out);
    } else if request.state == "repaired" && request.new_links > 0 {
        context.out.next(&[
            format!("if you had mailed the links, send the new ones: voting voters invite {id}"),
            format!("if you had posted them, print the new ones: voting voters letters {id}"),
        ]);
    }
    Ok(())
}

fn describe_request(request: &RepairRequest, id: ElectionId) -> String {
    let mut lines = Vec::new();
    if let Some(number) = request.number {
        lines.push(format!("Request {number}, by {}: {}", request.asked_by, request.reason));
    }
    if request.voters.is_empty() {
        lines.push("Nobody is added, removed or changed.".to_owned());
    } else {
        let rows = request
            .voters
            .iter()
            .map(|voter| [voter.label.clone(), voter.name.clone(), voter.action.clone(), voter.details.join("; ")]);
        lines.push(table(["voter", "name", "repair", "details"], rows));
    }
    if request.new_links > 0 {
        let voters = pluralize(request.new_links, "voter gets", "voters get");
        lines.push(format!("{voters} a new link. Check the addresses: the correction of one may be what was lost."));
    }
    if request.kept > 0 {
        let kept = pluralize(request.kept, "voter has", "voters have");
        lines.push(format!("{kept} other details in the list. The roll has lost nothing about them, so its details stay."));
    }
    lines.push(match (request.state.as_str(), request.number) {
        ("repaired", _) | (_, None) => "The roll is repaired.".to_owned(),
        ("declined", _) => "It was declined, so nothing has changed.".to_owned(),
        ("asked", Some(number)) => {
            format!("Nothing changes until another organiser agrees: voting repair roll {id} --agree {number}")
        }
        (_, Some(number)) => format!("It was interrupted. To finish it: voting repair roll {id} --agree {number}"),
    });
    lines.join("\n")
}
