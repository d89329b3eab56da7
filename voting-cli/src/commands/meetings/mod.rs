//! `voting meetings`: a meeting from its notice to its minutes.

mod agenda;
mod amendment;
mod attendance;
mod code;
mod copy;
mod create;
mod decide;
mod differences;
mod door;
mod early;
mod groups;
mod holders;
mod labels;
mod mail;
mod minutes;
mod notice;
mod outline;
mod practise;
mod show;
mod shown_vote;
mod sitting;
mod votes;

use clap::Subcommand;
use voting_client::api::full;
use voting_client::office::Meeting;

use super::elections::in_meetings;
use crate::client::Client;
use crate::consent::Consent;
use crate::context::Context;
use crate::election::NO_BACKUP;
use crate::exit::Result;
use crate::meeting::resolve_meeting;
use crate::proxy;

/// Hold meetings: notice, attendance, proxies, votes and minutes.
///
/// A meeting has one roll and one link for each member. `voting voters`, `voting mail`, `voting trustee`, `voting vote` and
/// `voting export` accept a meeting where they accept an election.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
The commands, step by step:
  prepare       create or copy, agenda, ask --later, groups, helpers, visibility, practise
  invite        announce, mail, notice, proxy, holders
  at the door   open, check-in, check-out, code
  debate        agenda take-up, amendment
  by ballot     ask or open-vote, then close-vote, results
  by hands      decide, retract
  end           adjourn or close, then minutes, attendance, mail
  mistakes      correct, withdraw, cancel, delete
  afterwards    hold, erase")]
pub(crate) struct Args {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    Create(Box<create::Args>),
    Copy(copy::Args),
    /// List the meetings you may see
    #[command(after_long_help = "Examples:\n  voting meetings list\n  voting meetings list --output json | jq -r '.[].id'")]
    List,
    Show(show::Args),
    Agenda(agenda::Args),
    Groups(groups::Args),
    #[command(alias = "practice")]
    Practise(practise::Args),
    /// Announce a meeting: its roll and its groups are fixed, and members can grant proxies and vote early (organisers)
    #[command(after_long_help = "Examples:\n  voting meetings announce \"Annual Meeting\"")]
    Announce(StepArgs),
    Notice(notice::Args),
    Mail(mail::Args),
    Proxy(proxy::Args),
    Holders(holders::Args),
    /// Open a meeting for check-ins and votes, or resume an adjourned one (organisers)
    ///
    /// A draft is announced first. The command warns if the meeting is not due for more than three hours.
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
    Code(code::Args),
    Ask(Box<votes::AskArgs>),
    OpenVote(votes::OpenArgs),
    CloseVote(votes::CloseArgs),
    AnnounceVote(votes::AnnounceArgs),
    PublishVote(votes::PublishArgs),
    ByHead(votes::ByHeadArgs),
    CancelVote(votes::CancelArgs),
    Repeat(votes::RepeatArgs),
    Amendment(amendment::Args),
    Decide(decide::Args),
    Retract(decide::RetractArgs),
    Adjourn(sitting::AdjournArgs),
    /// End a meeting, and cancel the votes on its agenda that were never opened (organisers)
    #[command(after_long_help = "Examples:\n  voting meetings close \"Annual Meeting\"")]
    Close(StepArgs),
    Minutes(Box<minutes::Args>),
    Attendance(attendance::Args),
    #[command(flatten)]
    Shared(in_meetings::Verb),
}

#[derive(Debug, clap::Args)]
struct MeetingArg {
    /// The meeting: its title, its id, or a prefix of either
    meeting: String,
}

#[derive(Debug, clap::Args)]
struct ItemArg {
    #[command(flatten)]
    meeting: MeetingArg,
    /// The item: its number on the agenda, its title, its id, or a prefix of either
    item: String,
}

#[derive(Debug, clap::Args)]
struct FloorArg {
    #[command(flatten)]
    meeting: MeetingArg,
    /// The item: its number on the agenda, its title, its id, or a prefix of either [default: the one before the meeting]
    item: Option<String>,
}

#[derive(Debug, clap::Args)]
struct StepArgs {
    #[command(flatten)]
    which: MeetingArg,
    #[command(flatten)]
    consent: Consent,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    let may_announce = matches!(args.command, Command::Announce(_) | Command::Open(_));
    let meeting = match args.command {
        Command::Create(args) => return create::run(*args, context).await,
        Command::Copy(args) => return copy::run(args, context).await,
        Command::List => return show::list(context).await,
        Command::Show(args) => return show::run(&args, context).await,
        Command::Agenda(args) => return agenda::run(args, context).await,
        Command::Notice(args) => return notice::run(args, context).await,
        Command::Mail(args) => return mail::run(&args, context).await,
        Command::Holders(args) => return holders::run(args, context).await,
        Command::Code(args) => return code::run(&args, context).await,
        Command::Amendment(args) => return amendment::run(args, context).await,
        Command::Decide(args) => return decide::run(&args, context).await,
        Command::Retract(args) => return decide::retract(&args, context).await,
        Command::Minutes(args) => return minutes::run(*args, context).await,
        Command::Groups(args) => return groups::run(args, context).await,
        Command::Practise(args) => return practise::run(&args, context).await,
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
        Command::Shared(verb) => return in_meetings::run(verb, context).await,
        Command::Announce(args) => {
            let client = context.client()?;
            let draft = args.which.managed(&client).await?;
            client.warn_of_counting_rules(draft.id(), &context.out).await;
            groups::warn_of_proxy_risks(&draft, None, &context.out).await;
            crate::link_advice::warn_of_addresses(&draft.roll(), &context.out).await;
            sitting::warn_of_draft(&draft, &context.out).await;
            args.confirm(&draft, "Announce", "Its roll and its groups are fixed from then on.", context).await?;
            draft.announce_now().await?
        }
        Command::Open(args) => sitting::open(&args, context).await?,
        Command::Adjourn(args) => sitting::adjourn(args, context).await?,
        Command::Close(args) => sitting::close(&args, context).await?,
    };
    if may_announce && lacks_backup(&context.client()?, &meeting).await {
        context.out.warn(NO_BACKUP);
    }
    context.out.result(&meeting, || show::describe(&meeting, meeting.units.scale()) + &show::next_steps(&meeting))
}

/// A program token may run a meeting that it may not read, and is then not warned.
async fn lacks_backup(client: &Client, meeting: &full::Meeting) -> bool {
    let Ok(id) = meeting.id.parse() else { return false };
    client.office().election(id).show().await.is_ok_and(|shown| shown.election.full.lacks_backup == Some(true))
}

impl MeetingArg {
    /// Returns the handle of the meeting, for somebody who runs it.
    async fn managed(&self, client: &Client) -> Result<Meeting> {
        client.signed_in().await?;
        Ok(client.office().meeting(resolve_meeting(client, &self.meeting).await?))
    }

    /// Like [`Self::managed`], with the meeting as it is now.
    async fn shown(&self, client: &Client) -> Result<(Meeting, full::Meeting)> {
        let meeting = self.managed(client).await?;
        let shown = meeting.show_full().await?;
        Ok((meeting, shown))
    }
}

impl StepArgs {
    /// Asks the user to agree to a step.
    async fn confirm(&self, meeting: &Meeting, verb: &str, warning: &str, context: &Context) -> Result<()> {
        if self.consent.needs_prompt(&context.out) {
            let question = format!("{verb} `{}`? {warning}", meeting.show_full().await?.title);
            self.consent.confirm(&context.out, &question, "the meeting stays as it is")?;
        }
        Ok(())
    }
}
