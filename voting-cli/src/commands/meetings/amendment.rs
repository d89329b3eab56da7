//! `voting meetings amendment`: moves an amendment, puts it to a ballot, or withdraws it.

use clap::Subcommand;
use voting_client::api::AmendmentBallot;
use voting_client::api::full::NextVote;
use voting_core::election::Precedence;

use super::{FloorArg, differences, shown_vote};
use crate::agenda::{find_item_or_floor, pending_amendment};
use crate::consent::Consent;
use crate::context::Context;
use crate::documents::TextArgs;
use crate::exit::{CliError, Result};
use crate::output::pluralize;
use crate::proceedings::describe_amendment;
use crate::rules::PrecedenceChoice;

/// Move an amendment to a motion, put it to a ballot, or withdraw it (organisers).
///
/// A motion has one pending amendment at a time, and cannot be put or decided meanwhile. To decide the amendment without ballots,
/// use `voting meetings decide --amendment`.
#[derive(Debug, clap::Args)]
pub(super) struct Args {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    Move(MoveArgs),
    Vote(VoteArgs),
    /// Withdraw a motion's pending amendment, unless members have voted on it
    #[command(after_long_help = "Examples:\n  voting meetings amendment withdraw \"Annual Meeting\"")]
    Withdraw(FloorArg),
}

/// Move an amendment, and show what it changes.
///
/// Give the whole motion as it is to read. The command marks what is struck out as `[-old-]`, and what is added as `{+new+}`.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting meetings amendment move \"Annual Meeting\" \"Buy a boat\" --text \"The club buys a boat for at most 900 euros.\"")]
struct MoveArgs {
    #[command(flatten)]
    which: FloorArg,
    #[command(flatten)]
    text: TextArgs,
}

/// Call a vote on a motion's pending amendment.
///
/// It needs more than half of the votes cast. Close it with `voting meetings close-vote`.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "Examples:\n  voting meetings amendment vote \"Annual Meeting\"")]
struct VoteArgs {
    #[command(flatten)]
    which: FloorArg,
    /// Do not seal the ballots, even if those on the motion are
    #[arg(long)]
    by_name: bool,
    /// Seal the ballots, even if the motion is put by name
    #[arg(long, conflicts_with = "by_name")]
    secret: bool,
    /// Allow paper ballots too, and say which ballot counts if somebody votes both ways [default: as for the motion]
    #[arg(long, value_enum, value_name = "RULE")]
    paper: Option<PrecedenceChoice>,
    #[command(flatten)]
    consent: Consent,
}

pub(super) async fn run(args: Args, context: &Context) -> Result<()> {
    match args.command {
        Command::Move(args) => move_amendment(&args, context).await,
        Command::Vote(args) => vote(&args, context).await,
        Command::Withdraw(which) => withdraw(&which, context).await,
    }
}

async fn move_amendment(args: &MoveArgs, context: &Context) -> Result<()> {
    let missing = || CliError::usage("an amendment needs the whole motion as it is to read", "give it with --text or --text-file");
    let wording = args.text.read()?.ok_or_else(missing)?;
    let (meeting, shown) = args.which.meeting.shown(&context.client()?).await?;
    let item = find_item_or_floor(&shown, args.which.item.as_deref(), &context.out)?;
    let amendment = meeting.move_amendment(&item.id, wording).await?;
    if item.early_ballots > 0 && item.final_wording.is_none() {
        let ballots = pluralize(item.early_ballots, "early ballot", "early ballots");
        context.out.warn(format!("if this is carried, the {ballots} on `{}` will be set aside", item.title));
    }
    context.out.result(&amendment, || {
        let (text, id) = (describe_amendment(&format!("Amendment to `{}`", item.title), &amendment), &shown.id);
        format!(
            "{text}\nNext:\n  by ballot: voting meetings amendment vote {id}\n  \
             by hands, with --carried or --rejected: voting meetings decide {id} --amendment --by hands\n"
        )
    })
}

async fn vote(args: &VoteArgs, context: &Context) -> Result<()> {
    let client = context.client()?;
    let (meeting, shown) = args.which.meeting.shown(&client).await?;
    let item = find_item_or_floor(&shown, args.which.item.as_deref(), &context.out)?;
    let amendment = pending_amendment(item)?;
    let motion = meeting.vote(client.parse_id(&item.id)?);
    differences::confirm(&motion, NextVote::Amendment, args.consent, &context.out).await?;
    let mut ballot = AmendmentBallot::default();
    ballot.secret = (args.secret || args.by_name).then_some(args.secret);
    ballot.paper = args.paper.map(|choice| Precedence::from(choice).into());
    let vote = meeting.open_amendment_vote(&amendment.id, ballot).await?.show_full().await?;
    shown_vote::print(&client, &meeting, &vote, context).await
}

async fn withdraw(which: &FloorArg, context: &Context) -> Result<()> {
    let (meeting, shown) = which.meeting.shown(&context.client()?).await?;
    let item = find_item_or_floor(&shown, which.item.as_deref(), &context.out)?;
    let id = &pending_amendment(item)?.id;
    let now = meeting.withdraw_amendment(id).await?;
    let withdrawn = now.agenda.iter().flat_map(|item| &item.amendments).find(|amendment| amendment.id == *id);
    context.out.result(&withdrawn, || format!("The amendment to `{}` is withdrawn.", item.title))
}
