//! `voting elections final-roll` and `decide-tie`: the decisions that a count may wait for.

use serde_json::json;
use voting_client::api::{OpenTieModel, PickedFor, TooFewLeft};
use voting_client::office::{Election, Progress};
use voting_core::election::Phase;

use super::ElectionArg;
use super::steps::conclude;
use crate::client::Client;
use crate::consent::Consent;
use crate::context::Context;
use crate::decisions::{awaited_step, describe_too_few, describe_total};
use crate::exit::{CliError, Exit, Result};
use crate::naming::managed;
use crate::output::{join_with_and, sanitize};

/// Declare that nobody else will be struck from the roll, so that the count can begin (organisers).
///
/// An election that announced striking is neither decrypted nor counted when it closes. It waits for this step, which one organiser
/// can take alone once every request to strike voters is answered. The count then goes on as it would have at the close.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "Examples:\n  voting elections final-roll \"Board 2026\"")]
pub(super) struct FinalRollArgs {
    #[command(flatten)]
    which: ElectionArg,
    #[command(flatten)]
    consent: Consent,
}

/// Record how a person has decided a tie, so that the count can go on (organisers).
///
/// A count waits for this if the question's rules leave ties to a person. The decision is published with the result, and cannot be
/// changed. Without --pick, the command shows who is tied. In a meeting, name the vote.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting elections decide-tie \"Board 2026\"          shows who is tied
  voting elections decide-tie \"Board 2026\" --pick \"Ada Archer\" --by \"The chair, by casting vote\"")]
pub(super) struct TieArgs {
    #[command(flatten)]
    which: ElectionArg,
    /// The name of one of those who are tied. Repeat it if several must be picked, the first one first
    #[arg(long, value_name = "NAME", requires = "by")]
    pick: Vec<String>,
    /// Who decided and how, which is public
    #[arg(long, value_name = "TEXT", requires = "pick")]
    by: Option<String>,
    #[command(flatten)]
    consent: Consent,
}

pub(super) async fn final_roll(client: &Client, context: &Context, args: &FinalRollArgs) -> Result<()> {
    let (handle, out) = (managed(client, &args.which.election).await?, &context.out);
    let election = handle.show().await?.election;
    if let Some(struck) = election.full.struck.as_ref().filter(|struck| !struck.is_final && election.phase == Phase::Closed) {
        let needed = election.full.sealing.as_ref().map_or(0, |sealing| sealing.min_ballots);
        if let Some(too_few) = TooFewLeft::of(election.full.voted, needed) {
            out.warn(describe_too_few(too_few));
        }
        if args.consent.needs_prompt(out) {
            let question = format!(
                "In `{}`, {}. Once the roll is final, nobody else can be struck, and the count begins.\nDeclare it final at {}?",
                election.full.title,
                describe_total(struck),
                client.address()
            );
            args.consent.confirm(out, &question, "the count is still waiting")?;
        }
    }
    let progress = handle.declare_roll_final().await?;
    report(client, context, &handle, progress).await
}

pub(super) async fn tie(client: &Client, context: &Context, args: &TieArgs) -> Result<()> {
    let (handle, out) = (managed(client, &args.which.election).await?, &context.out);
    let (id, tie) = (handle.id(), handle.tie().await?);
    let Some(by) = &args.by else {
        out.result(&json!({ "tie": tie }), || {
            tie.as_ref().map_or_else(|| "The count is not waiting for a tie to be decided.\n".to_owned(), describe)
        })?;
        let command =
            |tie: OpenTieModel| format!("voting elections decide-tie {id}{} --by TEXT", " --pick NAME".repeat(tie.places.into()));
        out.next(tie.map(command).as_slice());
        return Ok(());
    };
    let Some(tie) = tie else {
        let next = awaited_step(&handle.show().await?.election)
            .unwrap_or_else(|| format!("see where it stands: voting elections show {id}"));
        return Err(CliError::new(Exit::Refused, "the count is not waiting for a tie to be decided", next).with_code("no_such_tie"));
    };
    let picked = args.pick.iter().map(|name| find_tied(&tie, name)).collect::<Result<Vec<_>>>()?;
    if args.consent.needs_prompt(out) {
        let names: Vec<_> = picked.iter().map(|(_, name)| sanitize(name)).collect();
        let question = format!(
            "{}The decision cannot be changed, and is published with the result.\nPick {} at {}?",
            describe(&tie),
            join_with_and(names.as_slice()),
            client.address()
        );
        args.consent.confirm(out, &question, "the count is still waiting")?;
    }
    let decision = tie.decide(picked.iter().map(|(index, _)| *index).collect(), by);
    let progress = handle.decide_tie(&decision).await?;
    report(client, context, &handle, progress).await
}

/// Says how far the count has come.
async fn report(client: &Client, context: &Context, handle: &Election, progress: Progress) -> Result<()> {
    let (id, election) = (handle.id(), progress.shown.election);
    context.out.result(&election.full, || format!("{} ({id}) is {}", election.full.title, election.phase))?;
    if let Some(reason) = &election.full.cancel_reason {
        context.out.note(sanitize(reason));
    }
    if election.phase == Phase::Tallied && progress.waits_for.is_none() {
        context.out.next(&[format!("publish the result: voting elections publish-result {id}")]);
    }
    conclude(client, context, handle, &election, progress.waits_for, true).await;
    Ok(())
}

/// Returns the index and the name of the one who is meant. Like two candidates, two names may differ only in case.
fn find_tied<'a>(tie: &'a OpenTieModel, typed: &str) -> Result<(u16, &'a str)> {
    let (typed, all) = (typed.trim(), tie.among.iter());
    let alike: Vec<_> = all.clone().filter(|tied| tied.name.to_lowercase() == typed.to_lowercase()).collect();
    let found = if alike.len() == 1 { alike.first() } else { alike.iter().find(|tied| tied.name == typed) };
    found.copied().map(|tied| (tied.index, tied.name.as_str())).ok_or_else(|| {
        let names: Vec<_> = all.map(|tied| sanitize(&tied.name)).collect();
        CliError::usage(
            format!("`{}` is not one of those who are tied", sanitize(typed)),
            format!("pick from {}", names.join(", ")),
        )
    })
}

fn describe(tie: &OpenTieModel) -> String {
    let purpose = match tie.purpose {
        PickedFor::Exclusion => "to be excluded from the count",
        PickedFor::Surplus => "to have their surplus transferred first",
        PickedFor::Order => "to be placed first",
        _ => "to win",
    };
    let tied: String = tie.among.iter().map(|tied| format!("  {}\n", sanitize(&tied.name))).collect();
    format!("In `{}`, these are tied:\n{tied}Pick {} of them {purpose}.\n", sanitize(&tie.title), tie.places)
}
