//! `voting elections`: lists, shows, creates and runs elections.

mod apply;
mod copy;
mod correct;
mod create;
mod decide;
mod draft;
mod erase;
mod files;
mod helpers;
pub(crate) mod in_meetings;
mod practise;
mod replace;
mod result;
mod run_off;
mod show;
mod steps;
mod vacancy;
mod visibility;
mod withdraw;

use clap::Subcommand;
use voting_core::Timestamp;
use voting_core::election::Phase;
use voting_gateway::api::{NO_END, NO_START};

use self::steps::{Patience, Step, StepArgs};
use crate::client::Client;
use crate::context::Context;
use crate::exit::Result;
use crate::local_time::{format_compact, format_relative};
use crate::output::{Output, table};
use crate::{proxy, standing};

/// Length of the id prefix that a terminal shows. It is enough to name an election.
const SHORT_ID_LEN: usize = 8;

/// List, show, create and run elections.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// List the elections you may see
    #[command(after_long_help = "Examples:\n  voting elections list\n  voting elections list --output json | jq -r '.[].id'")]
    List,
    /// Show an election: its questions, options and state
    #[command(after_long_help = "Examples:\n  voting elections show \"Board 2026\"\n  voting elections show 3f9a")]
    Show(ElectionArg),
    Files(files::Args),
    Create(Box<create::Args>),
    Copy(copy::Args),
    Draft(draft::Args),
    Apply(apply::Args),
    #[command(alias = "practice")]
    Practise(practise::Args),
    /// Announce an election: its text and its roll are fixed from then on (organisers)
    ///
    /// An election with trustees holds its key ceremony first. If they do not finish it at once, the command says whom it is
    /// waiting for, and how to go on. A partner makes its half of the key at once, so it must be connected.
    #[command(after_long_help = "\
Examples:
  voting elections announce \"Board 2026\"
  voting elections announce Shed --wait 600     while the trustees are at their screens")]
    #[command(alias = "publish")]
    Announce(AnnounceArgs),
    /// Continue the key ceremony without the trustees that it waits for (organisers)
    ///
    /// They take no part in the election from then on. Enough trustees must be left to decrypt.
    #[command(after_long_help = "Examples:\n  voting elections leave-out 3f9a")]
    LeaveOut(StepArgs),
    /// Open an election for voting (organisers)
    #[command(after_long_help = "Examples:\n  voting elections open \"Board 2026\"")]
    Open(StepArgs),
    /// Close an election, count it and publish the result; a secret one without ballots is cancelled (organisers)
    ///
    /// If the server holds the key, it decrypts at once, and cancels an election in which nobody voted: that has no result
    /// and no minutes. An election with trustees is counted once they have decrypted. If they do not do so at once, the command says whom it is
    /// waiting for, and how to go on. With --hold-result the count is certified, but not published. Its bundle is held too,
    /// unless the election shows its figures early.
    ///
    /// A partner decrypts by itself. If it is away, the count waits for it, and finishes when it is back.
    ///
    /// A result that could reveal votes waits for `voting elections publish-result`. Closing again publishes it too, which is
    /// deprecated. In a script that may run twice, add --hold-revealing.
    #[command(
        after_long_help = "Examples:\n  voting elections close \"Board 2026\"\n  voting elections close \"Board 2026\" --hold-result --yes"
    )]
    Close(CloseArgs),
    FinalRoll(decide::FinalRollArgs),
    DecideTie(decide::TieArgs),
    /// Publish a result that was held back (organisers)
    ///
    /// If the result could reveal how individuals voted, the command says why. In a terminal, it asks first.
    #[command(after_long_help = "Examples:\n  voting elections publish-result \"Board 2026\"")]
    PublishResult(StepArgs),
    /// Extend the voting period (organisers)
    #[command(
        after_long_help = "Examples:\n  voting elections prolong \"Board 2040\" --closes 2040-05-09T18:00:00Z\n  voting elections prolong 3f9a --closes +2h"
    )]
    Prolong(ProlongArgs),
    /// Exclude a candidate from the count after the election was announced (organisers)
    ///
    /// This takes two organisers: one makes the request with a reason, and another agrees. The name, time and reason are then
    /// public. Ballots that name the candidate stay valid, and their other choices count. Without --candidate, the command lists the
    /// requests.
    #[command(after_long_help = "\
Examples:
  voting elections withdraw \"Board 2026\" --candidate \"Ada Archer\" --reason \"Ada Archer has died.\"
  voting elections withdraw \"Board 2026\"                 shows what others ask for
  voting elections withdraw \"Board 2026\" --agree 1")]
    Withdraw(withdraw::WithdrawArgs),
    Correct(correct::Args),
    Replace(replace::Args),
    /// Delete an election that was never announced (organisers)
    #[command(after_long_help = "Examples:\n  voting elections delete 3f9a")]
    Delete(StepArgs),
    /// End an election without a result, for a stated reason (organisers)
    #[command(after_long_help = "Examples:\n  voting elections cancel \"Board 2026\" --reason \"A candidate withdrew.\"")]
    Cancel(CancelArgs),
    /// Show the result of an election
    ///
    /// While it runs, results are for those who voted, unless the election makes them public.
    #[command(
        after_long_help = "Examples:\n  voting elections results \"Board 2026\"\n  voting elections results 3f9a --output json"
    )]
    Results(ElectionArg),
    RunOff(run_off::Args),
    FillVacancy(vacancy::Args),
    Visibility(visibility::Args),
    Helpers(helpers::Args),
    #[command(
        mut_args(proxy::in_election),
        after_long_help = "\
Examples:
  voting elections proxy 'https://vote.example.org/vote/3f9a…#…' --holder \"Ada Archer\"
  voting elections proxy \"Board 2026\" 1017 --holder 1042
  voting elections proxy \"Board 2026\""
    )]
    Proxy(proxy::Args),
    Erase(erase::EraseArgs),
    Hold(erase::HoldArgs),
    Retention(erase::RetentionArgs),
}

#[derive(Debug, clap::Args)]
struct ElectionArg {
    /// The election: its title, its id, or a prefix of either. If it is for members only, sign in or give your link
    election: String,
}

#[derive(Debug, clap::Args)]
struct AnnounceArgs {
    #[command(flatten)]
    step: StepArgs,
    #[command(flatten)]
    patience: Patience,
}

#[derive(Debug, clap::Args)]
struct CloseArgs {
    #[command(flatten)]
    step: StepArgs,
    #[command(flatten)]
    patience: Patience,
    /// Count, but do not publish the result yet
    #[arg(long)]
    hold_result: bool,
    /// Never publish a result that could reveal votes, however often the command is repeated
    #[arg(long)]
    hold_revealing: bool,
}

#[derive(Debug, clap::Args)]
struct ProlongArgs {
    #[command(flatten)]
    step: StepArgs,
    /// The new, later closing time: RFC 3339, or an offset from now such as +2h
    #[arg(long = "closes", alias = "until", value_name = "TIME", value_parser = crate::local_time::parse_time)]
    until: Timestamp,
}

#[derive(Debug, clap::Args)]
struct CancelArgs {
    #[command(flatten)]
    step: StepArgs,
    /// The reason, which is public
    #[arg(long)]
    reason: String,
    /// Also tell the voters by email
    #[arg(long)]
    mail: bool,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    let client = context.client()?;
    match args.command {
        Command::List => list(&client, context).await,
        Command::Show(which) => show::run(context, &which).await,
        Command::Visibility(args) => visibility::run(&client, context, &args).await,
        Command::Helpers(args) => helpers::run(&client, context, &args).await,
        Command::Proxy(args) => proxy::run(&args, context).await,
        Command::Files(args) => files::run(&client, context, &args).await,
        Command::Create(args) => create::run(&client, context, *args).await,
        Command::Copy(args) => copy::run(&client, context, &args).await,
        Command::Draft(args) => draft::run(&client, context, &args).await,
        Command::Apply(args) => apply::run(&client, context, &args).await,
        Command::Practise(args) => practise::run(&client, context, &args).await,
        Command::Announce(AnnounceArgs { step, patience }) => steps::take(&client, context, &step, Step::Announce(patience)).await,
        Command::LeaveOut(args) => steps::leave_out(&client, context, &args).await,
        Command::Open(args) => steps::take(&client, context, &args, Step::Open).await,
        Command::Close(CloseArgs { step, patience, hold_result, hold_revealing }) => {
            steps::take(&client, context, &step, Step::Close { hold_result, hold_revealing, patience }).await
        }
        Command::FinalRoll(args) => decide::final_roll(&client, context, &args).await,
        Command::DecideTie(args) => decide::tie(&client, context, &args).await,
        Command::PublishResult(args) => steps::take(&client, context, &args, Step::PublishResult).await,
        Command::Prolong(ProlongArgs { step, until }) => steps::take(&client, context, &step, Step::Prolong { until }).await,
        Command::Withdraw(args) => withdraw::run(&client, context, &args).await,
        Command::Correct(args) => correct::run(&client, context, &args).await,
        Command::Replace(args) => replace::run(&client, context, args).await,
        Command::Delete(args) => steps::delete(&client, context, &args).await,
        Command::Cancel(CancelArgs { step, reason, mail }) => {
            steps::take(&client, context, &step, Step::Cancel { reason, mail }).await
        }
        Command::Results(which) => result::run(context, &which).await,
        Command::Erase(args) => erase::erase(&client, context, &args).await,
        Command::Hold(args) => erase::hold(&client, context, args).await,
        Command::Retention(args) => erase::retention(&client, context, &args).await,
        Command::FillVacancy(args) => vacancy::run(&client, context, args).await,
        Command::RunOff(args) => run_off::run(&client, context, args).await,
    }
}

async fn list(client: &Client, context: &Context) -> Result<()> {
    let elections = client.elections().await?;
    context.out.result(&elections, || {
        if elections.is_empty() {
            return "no elections that you may see".to_owned();
        }
        // A narrow terminal would wrap in the middle of full ids and times.
        let is_for_terminal = context.out.is_for_terminal();
        let rows = elections.iter().map(|election| {
            let voting = standing::in_brief(&election.standing());
            let turnout = match election.phase {
                Phase::Cancelled => String::new(),
                _ => format!("{} of {}", election.full.voted, election.full.roll_size),
            };
            let mut id = election.id.to_string();
            let closes = format_date(election.closes_at, if is_for_terminal { format_compact } else { format_rfc3339 });
            if is_for_terminal {
                id.truncate(SHORT_ID_LEN);
            }
            [id, election.full.title.clone(), election.phase.to_string(), closes, turnout, voting.to_owned()]
        });
        table(["id", "title", "phase", "closes", "turnout", "you"], rows)
    })
}

/// Formats a time: local time for a terminal, and RFC 3339 for scripts, which rely on it.
fn format_time(moment: Timestamp, out: &Output) -> String {
    format_date(moment, if out.is_for_terminal() { format_relative } else { format_rfc3339 })
}

/// Formats the start or end of an election, which may have neither.
fn format_date(moment: Timestamp, format: fn(Timestamp) -> String) -> String {
    if [NO_START, NO_END].contains(&moment) { "by hand".to_owned() } else { format(moment) }
}

/// Formats a time as RFC 3339, in whole seconds.
fn format_rfc3339(moment: Timestamp) -> String {
    Timestamp::from_millis(moment.as_millis() / 1_000 * 1_000).unwrap_or(moment).to_string()
}
