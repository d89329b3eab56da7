//! `voting paper`: paper ballots beside online ones.

mod count;
mod status;

use std::path::PathBuf;

use clap::Subcommand;
use voting_client::office::Election;
use voting_core::election::Phase;
use voting_core::formats::table::text_of;
use voting_gateway::api::full::PaperStatus;
use voting_gateway::api::{PaperMarks, PaperRule, PaperStage, PaperVoters};

use crate::consent::Consent;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::lists::read_file;
use crate::naming::managed;
use crate::output::pluralize;
use crate::requests::warn_of_unanswered_withdrawal;

/// Add paper ballots to an election: mark their voters, settle the marks, and enter the tellers' figures.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    Status(status::StatusArgs),
    /// Mark voters as having voted on paper (organisers).
    ///
    /// If one of them is unknown, nobody is marked. Marking somebody twice changes nothing.
    #[command(after_long_help = "\
Examples:
  voting paper mark \"Board 2026\" --voter 1042 --voter ann@example.org
  voting paper mark \"Board 2026\" --file scanned.txt")]
    Mark(VoterArgs),
    /// Take marks back, until they are settled (organisers).
    #[command(after_long_help = "\
Examples:
  voting paper unmark \"Board 2026\" --voter 1042")]
    Unmark(VoterArgs),
    Settle(SettleArgs),
    Count(count::CountArgs),
}

#[derive(Debug, clap::Args)]
struct VoterArgs {
    /// The election: its title, its id, or a prefix of either
    election: String,
    /// The access code on a voter's letter, or the link in its QR code
    #[arg(value_name = "CODE", required_unless_present_any = ["labels", "file"])]
    codes: Vec<String>,
    /// A voter's label on the roll, such as a member number; may be given several times
    #[arg(long = "voter", value_name = "LABEL")]
    labels: Vec<String>,
    /// A text file with one code or link on each line, or - for stdin
    #[arg(long, value_name = "FILE", conflicts_with = "codes")]
    file: Option<PathBuf>,
}

/// Make the marks of a closed election final (organisers).
///
/// This also decides which vote counts for those who voted both ways. Open the envelopes only afterwards.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting paper settle \"Board 2026\"")]
struct SettleArgs {
    /// The election: its title, its id, or a prefix of either
    election: String,
    #[command(flatten)]
    consent: Consent,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    let client = context.client()?;
    match args.command {
        Command::Status(args) => status::run(&managed(&client, &args.election).await?, &args, context).await,
        Command::Mark(args) => {
            let election = managed(&client, &args.election).await?;
            let marks = election.mark_paper(&args.voters()?).await?;
            // Only a hint: the marks stand.
            if let Ok(shown) = election.show().await
                && shown.election.phase == Phase::Closed
                && shown.election.full.lacks_voters == Some(true)
            {
                context.out.warn(
                    "these marks leave the online ballots of only one or two people on a question, so the partner would raise \
                     an alarm: check them before you settle",
                );
            }
            context.out.result(&marks, || describe(&marks, "Marked"))
        }
        Command::Unmark(args) => {
            let marks = managed(&client, &args.election).await?.unmark_paper(&args.voters()?).await?;
            context.out.result(&marks, || describe(&marks, "Unmarked"))
        }
        Command::Settle(args) => settle(&managed(&client, &args.election).await?, args.consent, context).await,
        Command::Count(args) => count::run(&managed(&client, &args.election).await?, &args, context).await,
    }
}

impl VoterArgs {
    fn voters(&self) -> Result<PaperVoters> {
        let mut codes = self.codes.clone();
        if let Some(path) = &self.file {
            let bytes = read_file(path)?;
            let unreadable =
                |error| CliError::usage(format!("{}: {error}", path.display()), "save it as text, one code on each line");
            let (text, _) = text_of(&bytes).map_err(unreadable)?;
            codes.extend(text.split(['\r', '\n']).filter(|line| !line.trim().is_empty()).map(str::to_owned));
        }
        Ok(PaperVoters { codes: Some(codes), labels: Some(self.labels.clone()) })
    }
}

fn describe(marks: &PaperMarks, done: &str) -> String {
    let (changed, all) = (pluralize(marks.changed, "voter", "voters"), pluralize(marks.marked, "voter has", "voters have"));
    format!("{}{done} {changed}. In all, {all} voted on paper.\n", status::voter_table(&marks.voters))
}

async fn settle(election: &Election, consent: Consent, context: &Context) -> Result<()> {
    let before = election.paper_full().await?;
    if before.stage == PaperStage::Settling {
        warn_of_unopened(election, &before, context).await?;
        warn_of_unanswered_withdrawal(election, &context.out).await;
        let marked = pluralize(before.marked, "voter is", "voters are");
        let question = format!("{marked} marked. Once that is settled, no mark can be added or taken back.\nSettle it?");
        consent.confirm(&context.out, &question, "the marks can still be changed")?;
    }
    status::print(election, &election.settle_paper_full(Some(before.marked)).await?, context).await
}

/// Says which online ballots the settlement will leave sealed, while their voters can still vote on paper instead.
async fn warn_of_unopened(election: &Election, status: &PaperStatus, context: &Context) -> Result<()> {
    if status.unopened.is_empty() {
        return Ok(());
    }
    let contests = election.show().await?.election.contests;
    for ballots in &status.unopened {
        let title = contests.get(usize::from(ballots.contest)).map_or("?", |contest| contest.title.as_str());
        context.out.warn(format!("{title}: {ballots}"));
    }
    if status.precedence == PaperRule::PaperWins {
        context
            .out
            .note("to have their votes counted, give those who voted online a ballot paper, and mark them before you settle");
    }
    Ok(())
}
