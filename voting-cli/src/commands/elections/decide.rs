//! `voting elections final-roll` and `decide-tie`: the decisions that a count may wait for.

use serde_json::json;
use voting_client::api::{AskedFor, AwaitedDecision, OpenTieModel, ParsedElection, TooFewLeft};
use voting_client::office::{Election, Progress};
use voting_core::count::bylaws::Bylaws;
use voting_core::election::{Contest, Phase};

use super::ElectionArg;
use super::steps::conclude;
use crate::client::Client;
use crate::consent::Consent;
use crate::context::Context;
use crate::decisions::{awaited_step, describe_too_few, describe_total};
use crate::exit::{CliError, Exit, Result};
use crate::mistakes::{corrected_name, mark_name, option_ever_named};
use crate::naming::managed;
use crate::open_tie::{describe, describe_tied, has_one_winner, names_of, picked_for, swap_if_asked_for_winner, what_to_pick};
use crate::output::sanitize;
use crate::requests::warn_of_unanswered_withdrawal;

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
/// changed. Without --winner or --decide, the command shows who is tied, their figures, and what each choice leads to.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting elections decide-tie \"Board 2026\"          shows who is tied
  voting elections decide-tie \"Board 2026\" --winner \"Ada Archer\" --decided-by \"The tellers, by tossing a coin\"")]
pub(super) struct TieArgs {
    #[command(flatten)]
    pub(super) which: ElectionArg,
    /// Who wins, if the tie is about one winner
    #[arg(long, value_name = "NAME", group = "decision", requires = "by")]
    winner: Option<String>,
    /// The name of one of those who are tied; in a tie for exclusion, who is excluded. Repeat it if several must be picked, the first
    /// one first
    #[arg(long = "decide", alias = "pick", value_name = "NAME", group = "decision", requires = "by")]
    pick: Vec<String>,
    /// Who decided and how, which is public
    #[arg(long = "decided-by", alias = "by", value_name = "TEXT", requires = "decision")]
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
        warn_of_unanswered_withdrawal(&handle, out).await;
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
        let command = |tie: OpenTieModel| {
            let names = if has_one_winner(&tie) { " --winner NAME".to_owned() } else { " --decide NAME".repeat(tie.places.into()) };
            format!("voting elections decide-tie {id}{names} --decided-by TEXT")
        };
        out.next(tie.map(command).as_slice());
        return Ok(());
    };
    let Some(tie) = tie else {
        let next = awaited_step(&election).unwrap_or_else(|| format!("see where it stands: voting elections show {id}"));
        return Err(CliError::new(Exit::Refused, "the count is not waiting for a tie to be decided", next).with_code("no_such_tie"));
    };
    let named = find_named(&tie, &election, args)?;
    let tie = renamed(&tie, &election, Names::Both);
    let picked = if args.winner.is_some() { picks_for_winner(&tie, &named)? } else { named };
    let leads_to = handle.tie_leads_to(&tie, &picked).await?;
    let summary = describe_decision(&tie, &picked, leads_to.as_deref());
    warn_of_unanswered_withdrawal(&handle, out).await;
    if args.consent.needs_prompt(out) {
        let question = format!(
            "{}{summary}\nThe decision cannot be changed, and is published with the result.\nRecord it at {}?",
            describe_tied(&tie),
            client.address()
        );
        args.consent.confirm(out, &question, "the count is still waiting")?;
    }
    let progress = handle.decide_tie(&tie.decide(picked, by)).await?;
    out.note(summary);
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
        context.out.note(reason);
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
    let bylaws = election.full.contests.get(at).and_then(|contest| contest.bylaws().ok()).unwrap_or_default();
    let Some(contest) = election.contests.get(at) else { return tie };
    for tied in &mut tie.among {
        let Some(index) = option_of(tied.index, contest, &bylaws) else { continue };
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

/// Returns the option that has this index in a tie. Where people stand on lists, the lists come first, and are no options.
fn option_of(index: u16, contest: &Contest, bylaws: &Bylaws) -> Option<usize> {
    if !bylaws.ballot.is_for_people_on_lists() {
        return Some(usize::from(index));
    }
    if usize::from(index) < bylaws.list_names(contest).len() {
        return None;
    }
    let name = bylaws.contender_name(contest, index)?;
    contest.options.iter().position(|option| option.name == name)
}

/// Returns the indexes of those whom the arguments name, by any name that they have had.
fn find_named(tie: &OpenTieModel, election: &ParsedElection, args: &TieArgs) -> Result<Vec<u16>> {
    let [original, corrected, both] = [Names::Original, Names::Corrected, Names::Both].map(|names| renamed(tie, election, names));
    let mut named = Vec::new();
    for name in args.winner.iter().chain(&args.pick) {
        let announced = announced_name(election, usize::from(tie.contest), name).unwrap_or(name.as_str());
        named.push(find_tied(&both, name).or_else(|_| find_tied(&original, announced)).or_else(|_| find_tied(&corrected, name))?);
    }
    Ok(named)
}

/// Returns the name under which an option was announced, given any that it has had.
fn announced_name<'a>(election: &'a ParsedElection, at: usize, typed: &str) -> Option<&'a str> {
    let contest = election.contests.get(at)?;
    let option = option_ever_named(at, contest, &election.full.corrections, typed.trim())?;
    Some(contest.options.get(usize::from(option))?.name.as_str())
}

/// Returns the picks that let somebody win.
fn picks_for_winner(tie: &OpenTieModel, winner: &[u16]) -> Result<Vec<u16>> {
    if !has_one_winner(tie) {
        return Err(CliError::usage("this tie is not about one winner", format!("use --decide. {}", what_to_pick(tie))));
    }
    Ok(swap_if_asked_for_winner(tie, winner))
}

/// Returns the index of the one who is meant. Like two candidates, two names may differ only in case.
fn find_tied(tie: &OpenTieModel, typed: &str) -> Result<u16> {
    let (typed, all) = (typed.trim(), tie.among.iter());
    let alike: Vec<_> = all.clone().filter(|tied| tied.name.to_lowercase() == typed.to_lowercase()).collect();
    let found = if alike.len() == 1 { alike.first() } else { alike.iter().find(|tied| tied.name == typed) };
    found.map(|tied| tied.index).ok_or_else(|| {
        let names: Vec<_> = all.map(|tied| sanitize(&tied.name)).collect();
        CliError::usage(
            format!("`{}` is not one of those who are tied", sanitize(typed)),
            format!("pick from {}", names.join(", ")),
        )
    })
}

/// Repeats a decision with what it leads to.
fn describe_decision(tie: &OpenTieModel, picked: &[u16], leads_to: Option<&str>) -> String {
    let decision = if tie.ask_for == Some(AskedFor::Winner) {
        format!("{} wins, and {} is excluded.", names_of(tie, &swap_if_asked_for_winner(tie, picked)), names_of(tie, picked))
    } else {
        format!("You pick {} {}.", names_of(tie, picked), picked_for(tie))
    };
    match leads_to {
        Some(leads_to) => format!("{decision} {leads_to}"),
        None => format!("{decision} The server has not said what that leads to."),
    }
}
