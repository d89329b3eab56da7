//! `voting meetings`: attendance, proxies, and one vote after the other.

mod attendance;
mod create;
mod door;
mod groups;
mod proxy;
mod show;
mod votes;

use clap::Subcommand;
use voting_client::office::Meeting;

use crate::client::Client;
use crate::consent::Consent;
use crate::context::Context;
use crate::exit::Result;
use crate::meeting::resolve_meeting;

/// Hold meetings: attendance, proxies and votes.
///
/// A meeting has one roll and one link for each member. `voting voters`, `voting mail`, `voting trustee`, `voting vote` and
/// `voting export` accept a meeting where they accept an election.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    Create(create::Args),
    /// List the meetings you may see
    #[command(after_long_help = "Examples:\n  voting meetings list\n  voting meetings list --output json | jq -r '.[].id'")]
    List,
    Show(show::Args),
    Groups(groups::Args),
    /// Announce a meeting: its roll and its groups are fixed, and members can grant proxies and vote early (organisers)
    #[command(after_long_help = "Examples:\n  voting meetings announce \"Annual Meeting\"")]
    Announce(StepArgs),
    /// Open a meeting for check-ins and votes, and announce it first if necessary (organisers)
    #[command(after_long_help = "Examples:\n  voting meetings open \"Annual Meeting\"")]
    Open(StepArgs),
    /// Record that members have arrived: yourself with your link, or others at the door
    ///
    /// They are entitled in the votes that are called from then on.
    #[command(after_long_help = "\
Examples:
  voting meetings check-in 'https://vote.example.org/vote/3f9a…#…'
  voting meetings check-in \"Annual Meeting\" 1017 ada@example.org")]
    CheckIn(door::Args),
    /// Record that members have left: yourself with your link, or others at the door
    #[command(after_long_help = "\
Examples:
  voting meetings check-out 'https://vote.example.org/vote/3f9a…#…'
  voting meetings check-out \"Annual Meeting\" 1017")]
    CheckOut(door::Args),
    Attendance(attendance::Args),
    Proxy(proxy::Args),
    Ask(Box<votes::AskArgs>),
    OpenVote(votes::OpenArgs),
    CloseVote(votes::CloseArgs),
    AnnounceVote(votes::AnnounceArgs),
    PublishVote(votes::PublishArgs),
    ByHead(votes::ByHeadArgs),
    CancelVote(votes::CancelArgs),
    Repeat(votes::RepeatArgs),
    /// End a meeting, and cancel the votes on its agenda that were never opened (organisers)
    #[command(after_long_help = "Examples:\n  voting meetings close \"Annual Meeting\"")]
    Close(StepArgs),
}

#[derive(Debug, clap::Args)]
struct MeetingArg {
    /// The meeting: its title, its id, or a prefix of either
    meeting: String,
}

#[derive(Debug, clap::Args)]
struct StepArgs {
    #[command(flatten)]
    which: MeetingArg,
    #[command(flatten)]
    consent: Consent,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    let meeting = match args.command {
        Command::Create(args) => return create::run(args, context).await,
        Command::List => return show::list(context).await,
        Command::Show(args) => return show::run(&args, context).await,
        Command::Groups(args) => return groups::run(args, context).await,
        Command::CheckIn(args) => return door::run(&args, door::Way::In, context).await,
        Command::CheckOut(args) => return door::run(&args, door::Way::Out, context).await,
        Command::Attendance(args) => return attendance::run(&args, context).await,
        Command::Proxy(args) => return proxy::run(&args, context).await,
        Command::Ask(args) => return votes::ask(*args, context).await,
        Command::OpenVote(args) => return votes::open(&args, context).await,
        Command::CloseVote(args) => return votes::close(&args, context).await,
        Command::AnnounceVote(args) => return votes::announce(&args, context).await,
        Command::PublishVote(args) => return votes::publish(&args, context).await,
        Command::ByHead(args) => return votes::by_head(&args, context).await,
        Command::CancelVote(args) => return votes::cancel(&args, context).await,
        Command::Repeat(args) => return votes::repeat(&args, context).await,
        Command::Announce(args) => {
            args.confirmed("Announce", "Its roll and its groups are fixed from then on.", context).await?.announce_full().await?
        }
        Command::Open(args) => {
            args.confirmed("Open", "Votes added later are recorded as coming from the floor.", context).await?.open_full().await?
        }
        Command::Close(args) => args.confirmed("Close", "No further vote can be held.", context).await?.close_full().await?,
    };
    context.out.result(&meeting, || show::describe(&meeting, meeting.units.scale()) + &show::next_steps(&meeting))
}

impl MeetingArg {
    /// Returns the handle of the meeting, for somebody who runs it.
    async fn managed(&self, client: &Client) -> Result<Meeting> {
        client.signed_in().await?;
        Ok(client.office().meeting(resolve_meeting(client, &self.meeting).await?))
    }
}

impl StepArgs {
    /// Returns the handle of the meeting once the user has agreed to a step.
    async fn confirmed(&self, verb: &str, warning: &str, context: &Context) -> Result<Meeting> {
        let meeting = self.which.managed(&context.client()?).await?;
        if self.consent.needs_prompt(&context.out) {
            let question = format!("{verb} `{}`? {warning}", meeting.show_full().await?.title);
            self.consent.confirm(&context.out, &question, "the meeting stays as it is")?;
        }
        Ok(meeting)
    }
}
