//! The verbs that `voting meetings` takes from `voting elections`.
//!
//! To the server, a meeting and each of its votes is an election. So each verb only finds the meeting or the vote, and then runs
//! the election's command with its id. Titles are looked up among meetings alone, so that none can mean an election by accident.

use super::steps::StepArgs;
use super::{Args, CancelArgs, Command, ElectionArg, correct, decide, erase, helpers, visibility, withdraw};
use crate::client::Client;
use crate::context::Context;
use crate::exit::Result;
use crate::meeting::{find_vote_or_current, find_vote_or_warn, resolve_meeting};

/// The help for the vote, in the verbs that are always about one.
const VOTE: &str = "The vote: its number in `voting meetings show`, its title, its id, or a prefix of either [default: the one that was called last]";

#[derive(Debug, clap::Subcommand)]
#[allow(private_interfaces, reason = "`meetings` only hands a verb back to `run`")]
pub(crate) enum Verb {
    /// Show the result of a vote
    #[command(mut_args(as_meeting), after_long_help = "Examples:\n  voting meetings results \"Annual Meeting\" Treasurer")]
    Results {
        #[command(flatten)]
        which: ElectionArg,
        #[arg(help = VOTE)]
        vote: Option<String>,
    },
    /// Record how a person has decided a tie, so that a vote's count can go on (organisers)
    ///
    /// A count waits for this if the question's rules leave ties to a person. Without --winner or --decide, the command shows who is
    /// tied. For the chair's casting vote, use `voting meetings decide`.
    #[command(
        mut_args(as_meeting),
        after_long_help = "\
Examples:
  voting meetings decide-tie \"Annual Meeting\" Treasurer --winner \"Ada Archer\" --decided-by \"The tellers, by tossing a coin\""
    )]
    DecideTie {
        #[command(flatten)]
        args: decide::TieArgs,
        #[arg(help = VOTE)]
        vote: Option<String>,
    },
    /// Exclude a candidate from the count of a vote (organisers)
    ///
    /// This takes two organisers: one makes the request with a reason, and another agrees. Without --candidate, the command lists
    /// the requests.
    #[command(
        mut_args(as_meeting),
        after_long_help = "\
Examples:
  voting meetings withdraw \"Annual Meeting\" Treasurer --candidate \"Ada Archer\" --reason \"She no longer stands.\"
  voting meetings withdraw \"Annual Meeting\" Treasurer --agree 1"
    )]
    Withdraw {
        #[command(flatten)]
        args: withdraw::WithdrawArgs,
        #[arg(help = VOTE)]
        vote: Option<String>,
    },
    /// Correct a typo in an announced meeting or in one of its votes, in public (organisers)
    ///
    /// The correction appears beside the original words, with its time. Ballots that were already cast still count, so use it only if
    /// the meaning stays the same.
    #[command(
        mut_args(as_meeting),
        after_long_help = "\
Examples:
  voting meetings correct \"Anual Meeting\" --from Anual --to Annual
  voting meetings correct \"Annual Meeting\" Treasurer --from \"Ada Archre\" --to \"Ada Archer\""
    )]
    Correct {
        #[command(flatten)]
        args: correct::Args,
        /// The vote that has the typo: its number in `voting meetings show`, its title, its id, or a prefix of either [default: the
        /// meeting's own title and description]
        vote: Option<String>,
    },
    /// Continue the key ceremony without the trustees that it waits for (organisers)
    ///
    /// They take no part in the meeting from then on. Enough trustees must be left to decrypt.
    #[command(mut_args(as_meeting), after_long_help = "Examples:\n  voting meetings leave-out \"Annual Meeting\"")]
    LeaveOut(StepArgs),
    /// Call a whole meeting off, for a stated reason; for one vote, use cancel-vote (organisers)
    #[command(
        mut_args(as_meeting),
        after_long_help = "\
Examples:
  voting meetings cancel \"Annual Meeting\" --reason \"The hall is flooded.\" --mail"
    )]
    Cancel(CancelArgs),
    /// Delete a meeting that was never announced (organisers)
    #[command(mut_args(as_meeting), after_long_help = "Examples:\n  voting meetings delete \"Annual Meeting\"")]
    Delete(StepArgs),
    /// Show or change who may see a meeting (organisers)
    ///
    /// A members-only meeting is hidden from everybody but its members, its trustees and those who run it. Give its viewing link to
    /// observers: it shows the meeting, but lets nobody vote. The setting is fixed once the meeting is announced.
    #[command(mut_args(as_meeting), after_long_help = "Examples:\n  voting meetings visibility \"Annual Meeting\" --members-only")]
    Visibility(visibility::Args),
    #[command(
        mut_args(as_meeting),
        after_long_help = "\
Examples:
  voting meetings helpers \"Annual Meeting\"
  voting meetings helpers \"Annual Meeting\" --add door@example.org --duty door"
    )]
    Helpers(helpers::Args),
    #[command(mut_args(as_meeting), after_long_help = "Examples:\n  voting meetings erase \"Annual Meeting\"")]
    Erase(erase::EraseArgs),
    /// Keep a meeting's personal data during a dispute (organisers)
    ///
    /// Nobody can erase it, and the retention period does not apply, until an administrator lifts the hold.
    #[command(
        mut_args(as_meeting),
        after_long_help = "\
Examples:
  voting meetings hold \"Annual Meeting\" --reason \"A decision is being challenged.\"
  voting meetings hold \"Annual Meeting\" --lift"
    )]
    Hold(erase::HoldArgs),
}

/// Shows the first argument as a meeting in the help.
fn as_meeting(arg: clap::Arg) -> clap::Arg {
    if arg.get_id() != "election" {
        return arg;
    }
    arg.value_name("MEETING").help("The meeting: its title, its id, or a prefix of either")
}

pub(crate) async fn run(verb: Verb, context: &Context) -> Result<()> {
    let client = context.client()?;
    if !matches!(verb, Verb::Results { .. }) {
        client.signed_in().await?;
    }
    let command = match verb {
        Verb::Results { mut which, vote } => {
            which.election = vote_id(&client, context, &which.election, vote.as_deref()).await?;
            Command::Results(which)
        }
        Verb::DecideTie { mut args, vote } => {
            args.which.election = vote_id(&client, context, &args.which.election, vote.as_deref()).await?;
            Command::DecideTie(args)
        }
        Verb::Withdraw { mut args, vote } => {
            args.which.election = vote_id(&client, context, &args.which.election, vote.as_deref()).await?;
            Command::Withdraw(args)
        }
        Verb::Correct { mut args, vote } => {
            args.which.election = match vote.as_deref() {
                Some(vote) => vote_id(&client, context, &args.which.election, Some(vote)).await?,
                None => meeting_id(&client, &args.which.election).await?,
            };
            Command::Correct(args)
        }
        Verb::LeaveOut(mut args) => {
            args.which.election = meeting_id(&client, &args.which.election).await?;
            Command::LeaveOut(args)
        }
        Verb::Cancel(mut args) => {
            args.step.which.election = meeting_id(&client, &args.step.which.election).await?;
            Command::Cancel(args)
        }
        Verb::Delete(mut args) => {
            args.which.election = meeting_id(&client, &args.which.election).await?;
            Command::Delete(args)
        }
        Verb::Visibility(mut args) => {
            args.election = meeting_id(&client, &args.election).await?;
            Command::Visibility(args)
        }
        Verb::Helpers(mut args) => {
            args.election = meeting_id(&client, &args.election).await?;
            Command::Helpers(args)
        }
        Verb::Erase(mut args) => {
            args.which.election = meeting_id(&client, &args.which.election).await?;
            Command::Erase(args)
        }
        Verb::Hold(mut args) => {
            args.which.election = meeting_id(&client, &args.which.election).await?;
            Command::Hold(args)
        }
    };
    Box::pin(super::run(Args { command }, context)).await
}

/// Returns the id of a meeting, and refuses that of anything else.
async fn meeting_id(client: &Client, typed: &str) -> Result<String> {
    let id = resolve_meeting(client, typed).await?;
    // A whole id is taken as typed, and the election's command would act on whatever has it.
    client.meeting_full(id).await?;
    Ok(id.to_string())
}

/// Returns the id of a meeting's vote. Without a name, it is the vote that was called last.
async fn vote_id(client: &Client, context: &Context, meeting: &str, vote: Option<&str>) -> Result<String> {
    let meeting = client.meeting_full(resolve_meeting(client, meeting).await?).await?;
    let id = match vote {
        Some(typed) => find_vote_or_warn(&meeting, typed, &context.out)?,
        None => find_vote_or_current(&meeting, None)?,
    };
    Ok(id.to_string())
}
