//! Exports only the ballots of an election, from its verified bundle.

use std::fs::File;
use std::io::BufReader;
use std::path::Path;

use serde_json::json;
use voting_ballot_files::rules::RulesFile;
use voting_client::api::counted_ballots;
use voting_client::audit::{Extent, Replay};
use voting_core::ElectionId;
use voting_core::ballot::Selection;
use voting_core::election::Phase;
use voting_core::formats::ballots::{BallotFile, BallotFileError};
use voting_core::state::ElectionState;
use voting_core::verify::Options;

use super::{Args, Contents, recount};
use crate::bundle::{download, verify};
use crate::client::Client;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::meeting::find_vote_or_warn;
use crate::naming::find_question;
use crate::output::{fields, pluralize};
use crate::{files, state};

pub(super) async fn save(args: &Args, client: &Client, id: ElectionId, context: &Context) -> Result<()> {
    let id = match &args.vote {
        Some(typed) => find_vote_or_warn(&client.meeting_full(id).await?, typed, &context.out)?,
        None => id,
    };
    let folder = tempfile::tempdir().map_err(|error| state::io_error("make a folder in", &std::env::temp_dir(), &error))?;
    let bundle = folder.path().join("election.bundle");
    download(client, id, Extent::Election, &bundle, context).await?;
    let Replay { report, election, votes, .. } = verify(&bundle, Options::default(), context)?;
    if let Some(failure) = &report.failure {
        let next = "export it again, from another gateway too, and tell whoever runs it";
        return Err(CliError::verification(format!("the election does not verify: {failure}"), next));
    }
    let found = election.into_iter().chain(votes).find(|found| found.id() == id);
    let Some(election) = found else { return Err(CliError::failure("the bundle lacks this election", "export it again")) };
    if election.is_meeting() {
        let next = format!("choose one with --vote; `voting meetings show {id}` lists them");
        return Err(CliError::usage("each vote of a meeting has its own ballots", next));
    }
    if election.phase() == Phase::Cancelled {
        let what = format!("`{}` was cancelled, so its ballots decide nothing", election.definition().title);
        return Err(CliError::usage(what, "choose another --vote, or export the bundle, which has every ballot"));
    }
    let contests = &election.rules().contests;
    let at = find_question(contests, args.question.as_deref())?;
    if election.has_unopened_ballots(at) {
        let what = format!("so few answered `{}` that their ballots were never decrypted", contests[at].title);
        return Err(CliError::usage(what, "choose another --question"));
    }
    let is_mixed = counted_ballots::is_mixed(&election, at);
    let mut chosen = if is_mixed { mixed_ballots(&election, at, context)? } else { cast_ballots(&bundle, &election, at)? };
    let wrong = |error: BallotFileError| CliError::usage(&error, &error.next);
    let is_weighted = counted_ballots::is_weighted(counted_ballots::roll(&election, at), &chosen);
    if !is_mixed {
        chosen.extend(paper_ballots(&election, at, is_weighted, context));
    }
    let cast = chosen.iter().map(|(selection, weight)| (selection, *weight));
    let (contest, bylaws) = (&contests[at], election.terms().bylaws(at));
    let ballots = BallotFile::of_contest_under(contest, bylaws, cast, is_weighted).map_err(wrong)?;
    let text = if args.format == Contents::Blt { ballots.to_blt() } else { ballots.to_csv() }.map_err(wrong)?;
    let scale = client.units(id).await?.scale().in_contest(election.terms(), at);
    let rules_file = counted_ballots::needs_rules(&election, at).then(|| args.out.with_extension("rules.toml"));
    // The rules come first, so that nothing is written if others are in their way.
    if let Some(path) = &rules_file {
        let rules = RulesFile::of(contest, bylaws).to_toml();
        if !std::fs::read(path).is_ok_and(|there| there == rules.as_bytes()) {
            files::write(path, rules, args.force)?;
        }
    }
    files::write(&args.out, &text, args.force)?;
    warn_of_bare_lists(counted_ballots::bare_lists(&election, at, &chosen), context);
    if let Some(names) = counted_ballots::corrected_names(&election, at) {
        context.out.warn(names);
    }
    if let Some(meeting) = election.meeting_id() {
        context.out.note(format!(
            "a recount gives the figures of this one vote; for what stands after any further round or casting vote, see: \
             voting meetings show {meeting}"
        ));
    }
    if scale.one() > 1 {
        context.out.note(format!("ballot files have whole numbers, so one vote is {} in this file and in its count", scale.one()));
    }
    let (file, rules_file) = (args.out.display().to_string(), rules_file.map(|path| path.display().to_string()));
    let count = |path: &str| match &rules_file {
        Some(rules) => recount::command(&election, at, (path, rules.as_str()), is_weighted),
        None => recount::plain_command(&election, at, path, is_weighted),
    };
    let mut counting = count(&file);
    // In a table, an option with a name such as `Total` reads as a heading. BLT has no headings.
    if args.format != Contents::Blt
        && let Err(reason) = &mut counting
        && let Some(trial) = trial_as_blt(&ballots, folder.path())
        && count(&trial).is_ok()
    {
        reason.push_str(". These ballots can be recounted if you export them with --format blt");
    }
    let mut answer = json!({
        "election": id, "file": args.out, "question": contest.title, "ballots": chosen.len(), "command": counting.as_ref().ok(),
    });
    if let Some(rules) = &rules_file {
        answer["rules"] = json!(rules);
    }
    if let Err(reason) = &counting {
        answer["no_command"] = json!(reason);
    }
    context.out.result(&answer, || {
        let mut rows = vec![("file", file), ("ballots", pluralize(chosen.len() as u64, "ballot", "ballots"))];
        rows.extend(rules_file.map(|rules| ("rules", rules)));
        let next = match counting {
            Ok(command) => format!("Count them with: {command}"),
            Err(reason) => format!(
                "There is no command to recount them: {reason}.\nTo check the result, export the bundle and give it to `voting verify`."
            ),
        };
        format!("{}{next}\n", fields(&rows))
    })
}

/// Writes the ballots to a temporary folder as BLT, and returns the file's path. It is only for advice, so a failure is no error.
fn trial_as_blt(ballots: &BallotFile, folder: &Path) -> Option<String> {
    let path = folder.join("ballots.blt");
    std::fs::write(&path, ballots.to_blt().ok()?).ok()?;
    Some(path.display().to_string())
}

/// Warns of ballots that choose a list and strike out everyone on it.
fn warn_of_bare_lists(bare: usize, context: &Context) {
    if bare > 0 {
        let ballots = pluralize(bare as u64, "ballot strikes", "ballots strike");
        context
            .out
            .warn(format!("{ballots} out a whole list, which the file shows as blank, so counting it may give other figures"));
    }
}

/// Returns the online answers to a contest with their weights in it, in the order of the ledger.
fn cast_ballots(bundle: &Path, election: &ElectionState, contest: usize) -> Result<Vec<(Selection, u64)>> {
    let file = File::open(bundle).map_err(|error| state::io_error("read", bundle, &error))?;
    counted_ballots::cast(BufReader::new(file), election, contest)
        .map_err(|error| CliError::failure(format!("the bundle cannot be read again: {error}"), "try again"))
}

/// Returns the rankings that the tellers have entered, and warns if they have entered only totals.
fn paper_ballots(election: &ElectionState, contest: usize, is_weighted: bool, context: &Context) -> Vec<(Selection, u64)> {
    counted_ballots::paper(election, contest, is_weighted).unwrap_or_else(|ballots| {
        let ballots = pluralize(ballots, "paper ballot is", "paper ballots are");
        context.out.warn(format!("{ballots} not in the file, so counting it may give a different result from the election's"));
        Vec::new()
    })
}

/// Returns the ballots of a mixed contest, and warns of the invalid ones.
fn mixed_ballots(election: &ElectionState, contest: usize, context: &Context) -> Result<Vec<(Selection, u64)>> {
    let Some(ballots) = counted_ballots::mixed(election, contest) else {
        return Err(CliError::usage("the rankings are secret until they are mixed and decrypted", "export them after the count"));
    };
    let invalid = election.tally().and_then(|tally| tally.0.get(contest)).map_or(0, |tally| tally.overvotes);
    if invalid > 0 {
        context.out.warn(format!("{} left out", pluralize(invalid, "invalid ballot is", "invalid ballots are")));
    }
    Ok(ballots)
}
