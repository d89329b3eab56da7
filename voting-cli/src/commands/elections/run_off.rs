//! `voting elections run-off`: lists the run-offs on offer, and sets one up.

use voting_client::office::Election;
use voting_core::election::{Contest, Phase};
use voting_gateway::api::full::RunOffOffer;
use voting_gateway::api::{NewRunOff, ParsedElection, RunOffBar, RunOffKeep};

use super::ElectionArg;
use super::show::describe;
use crate::client::Client;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::naming::{find_question, managed};
use crate::output::pluralize;
use crate::rules::KeepChoice;

/// Set up a run-off for seats that stayed unfilled (organisers).
///
/// A run-off is on offer once the result is published, if nobody reached the majority for a seat or a tie failed. It is a new draft
/// with that one question, and the same voters, rules and level of secrecy. Trustees use their key again, without a ceremony. A
/// partner makes a new one.
///
/// Elected and withdrawn candidates do not stand again. The others are kept in the order of the count, and those who are level stay
/// or go together. Re-open nominations stays on the ballot, and so does anybody whom a limit needs for a seat.
///
/// Without --keep, the command lists what is on offer. Running it again sets up no second draft.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting elections run-off \"Board 2026\" --keep top-two
  voting elections run-off \"Board 2026\"                   only lists what is on offer
  voting elections run-off Assembly --question Chair --keep drop-last --title \"Chair, second ballot\"")]
pub(super) struct Args {
    #[command(flatten)]
    which: ElectionArg,
    /// The candidates who stand again
    #[arg(long, value_enum, value_name = "WHO")]
    keep: Option<KeepChoice>,
    /// The question, by number or title, if several need a run-off
    #[arg(long, value_name = "QUESTION", requires = "keep")]
    question: Option<String>,
    /// Title of the run-off [default: the question and the number of the round]
    #[arg(long, requires = "keep")]
    title: Option<String>,
}

pub(super) async fn run(client: &Client, context: &Context, args: Args) -> Result<()> {
    let handle = managed(client, &args.which.election).await?;
    let (earlier, offers) = (handle.show().await?.election, handle.full_run_offs().await?);
    let Some(keep) = args.keep else {
        return context.out.result(&offers, || match earlier.phase {
            // A question may still need one: a by-election for the same post blocks it.
            Phase::Published if offers.is_empty() => "No run-off is on offer.".to_owned(),
            Phase::Published => {
                let question = if offers.len() > 1 { " --question NUMBER" } else { "" };
                let listed: String = offers.iter().map(|offer| describe_offer(offer, &earlier.contests)).collect();
                if offers.iter().all(|offer| offer.run_off.is_some()) {
                    return listed;
                }
                format!("{listed}Set one up with: voting elections run-off {}{question} --keep WHO", earlier.id)
            }
            phase => format!("A run-off can only follow a published result, and the election is {phase}."),
        });
    };
    let contest = match (&args.question, offers.as_slice()) {
        (None, [only]) => only.contest,
        (None, []) => 0, // the gateway says why there is none
        (None, several) => {
            let numbers: Vec<_> = several.iter().map(|offer| heading(offer, &earlier.contests)).collect();
            let what = format!("{} questions need a run-off", several.len());
            return Err(CliError::usage(what, format!("choose one with --question: {}", numbers.join(", "))));
        }
        (Some(question), _) => find_question(&earlier.contests, Some(question))? as u16,
    };
    let run_off = handle.run_off(&NewRunOff { contest, keep: keep.into(), title: args.title }).await?.election;
    let scale = run_off.full.units.scale();
    let text = describe(&run_off, scale, &context.out)?;
    context.out.result(&run_off.full, || format!("{text}{}", next_steps(&run_off)))?;
    for difference in &run_off.full.differences {
        context.out.note(&difference.message);
    }
    if run_off.full.proxies.is_some() && run_off.phase == Phase::Draft {
        context.out.note("the proxies of the earlier round carry over when the run-off is announced");
    }
    let missing = earlier.full.roll_size.saturating_sub(run_off.full.roll_size);
    if missing > 0 && run_off.phase == Phase::Draft {
        let voters = pluralize(missing, "voter of the earlier round is", "voters of the earlier round are");
        context.out.warn(format!("{voters} not on this roll; pre-registered keys are not copied, so register new ones"));
    }
    Ok(())
}

/// Tells an organiser who reads a result that a run-off is on offer.
pub(super) async fn mention(election: &Election, context: &Context) {
    // Only a hint: the result stands without it, and an older gateway has no such route.
    if election.run_offs().await.is_ok_and(|offers| offers.iter().any(|offer| offer.run_off.is_none())) {
        context.out.note(format!("a run-off can settle what is still undecided: voting elections run-off {}", election.id()));
    }
}

fn heading(offer: &RunOffOffer, contests: &[Contest]) -> String {
    let title = contests.get(usize::from(offer.contest)).map_or("?", |contest| contest.title.as_str());
    format!("{}. {title}", u32::from(offer.contest) + 1)
}

fn describe_offer(offer: &RunOffOffer, contests: &[Contest]) -> String {
    let mut text = format!("{} ({} to fill)\n", heading(offer, contests), pluralize(offer.seats, "seat", "seats"));
    if let Some(run_off) = &offer.run_off {
        return format!("{text}   Its run-off is the election {run_off}. To choose again, delete or cancel that.\n\n");
    }
    for choice in &offer.choices {
        let keep = match choice.keep {
            RunOffKeep::All => "all",
            RunOffKeep::DropLast => "drop-last",
            RunOffKeep::TopTwo => "top-two",
        };
        text.push_str(&format!("   --keep {keep:<9}  {}\n", choice.options.join(", ")));
    }
    for barred in &offer.barred {
        let why = match barred.reason {
            RunOffBar::OtherOffice => "they have won another office",
            _ => "a limit on seats has been reached",
        };
        text.push_str(&format!("   {} cannot stand again: {why}.\n", barred.name));
    }
    text + "\n"
}

fn next_steps(run_off: &ParsedElection) -> String {
    let id = run_off.id;
    match run_off.phase {
        Phase::Draft => format!("\nNext:\n  voting elections announce {id}\n  voting elections open {id}\n"),
        _ => String::new(),
    }
}
