//! `voting elections final-roll` and `decide-tie`: the decisions that a count may wait for.

use serde_json::json;
use voting_client::api::{AwaitedDecision, OpenTieModel, ParsedElection, TooFewLeft};
use voting_client::office::{Election, Progress};
use voting_core::election::Phase;

use super::ElectionArg;
use super::steps::conclude;
use crate::client::Client;
use crate::consent::Consent;
use crate::context::Context;
use crate::decisions::{awaited_step, describe_purpose, describe_too_few, describe_total};
use crate::exit::{CliError, Exit, Result};
use crate::mistakes::{corrected_name, mark_name};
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
    let election = handle.show().await?.election;
    let Some(by) = &args.by else {
        out.result(&json!({ "tie": tie }), || {
            tie.as_ref().map_or_else(
                || "The count is not waiting for a tie to be decided.\n".to_owned(),
                |tie| describe(&renamed(tie, &election, Names::Both)),
            )
        })?;
        let command =
            |tie: OpenTieModel| format!("voting elections decide-tie {id}{} --by TEXT", " --pick NAME".repeat(tie.places.into()));
        out.next(tie.map(command).as_slice());
        return Ok(());
    };
    let Some(tie) = tie else {
        let next = awaited_step(&election).unwrap_or_else(|| format!("see where it stands: voting elections show {id}"));
        return Err(CliError::new(Exit::Refused, "the count is not waiting for a tie to be decided", next).with_code("no_such_tie"));
    };
    let [original, corrected, tie] = [Names::Original, Names::Corrected, Names::Both].map(|names| renamed(&tie, &election, names));
    let picked = args
        .pick
        .iter()
        .map(|name| find_tied(&tie, name).or_else(|_| find_tied(&original, name)).or_else(|_| find_tied(&corrected, name)));
    let picked = picked.collect::<Result<Vec<_>>>()?;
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
    let has_another = progress.shown.election.full.awaits == Some(AwaitedDecision::Tie);
    out.note(if has_another {
        "the decision is recorded, and the count has come to another tie"
    } else {
        "the decision is recorded"
    });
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

/// Which name to give an option whose name was corrected.
#[derive(Clone, Copy)]
enum Names {
    Original,
    Corrected,
    Both,
}

fn renamed(tie: &OpenTieModel, election: &ParsedElection, names: Names) -> OpenTieModel {
    let (mut tie, at) = (tie.clone(), usize::from(tie.contest));
    // Where people stand on lists, the tied are those lists, which are no options.
    let bylaws = election.full.contests.get(at).and_then(|contest| contest.bylaws().ok()).unwrap_or_default();
    let Some(contest) = election.contests.get(at).filter(|_| !bylaws.ballot.is_for_people_on_lists()) else { return tie };
    for tied in &mut tie.among {
        let index = usize::from(tied.index);
        let (Some(option), Some(corrected)) = (contest.options.get(index), corrected_name(&election.full.corrections, at, index))
        else {
            continue;
        };
        tied.name.clone_from(&option.name);
        match names {
            Names::Original => {}
            Names::Corrected => corrected.clone_into(&mut tied.name),
            Names::Both => mark_name(&mut tied.name, &election.full.corrections, at, index),
        }
    }
    tie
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
    let tied: String = tie.among.iter().map(|tied| format!("  {}\n", sanitize(&tied.name))).collect();
    let (title, places) = (sanitize(&tie.title), tie.places);
    match &tie.stake {
        Some(stake) => format!("In `{title}`, these are tied:\n{tied}{}\nPick {places} of them.\n", sanitize(stake)),
        None => format!("In `{title}`, these are tied:\n{tied}Pick {places} of them {}.\n", describe_purpose(tie.purpose)),
    }
}
