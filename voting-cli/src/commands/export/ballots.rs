//! Exports only the ballots of an election, from its verified bundle.

use std::fs::File;
use std::io::BufReader;
use std::iter::repeat_n;
use std::path::Path;

use serde_json::json;
use voting_ballot_files::rules::RulesFile;
use voting_client::audit::{Extent, Replay};
use voting_core::ElectionId;
use voting_core::ballot::Selection;
use voting_core::bundle::{BundleReader, ballots_that_count};
use voting_core::count::bylaws::{BallotKind, Condition, Measure};
use voting_core::election::BallotForm;
use voting_core::formats::ballots::{BallotFile, BallotFileError};
use voting_core::report::{command_for, command_under};
use voting_core::state::{ElectionState, PaperContest};
use voting_core::verify::Options;

use super::{Args, Contents};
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
    let contests = &election.rules().contests;
    let at = find_question(contests, args.question.as_deref())?;
    if election.has_unopened_ballots(at) {
        let what = format!("so few answered `{}` that their ballots were never decrypted", contests[at].title);
        return Err(CliError::usage(what, "choose another --question"));
    }
    let is_mixed = election.definition().is_mixed() && contests[at].method.form() == BallotForm::Ranking;
    let mut chosen = if is_mixed { mixed_ballots(&election, at, context)? } else { cast_ballots(&bundle, &election, at)? };
    let wrong = |error: BallotFileError| CliError::usage(&error, &error.next);
    let roll = election.roll_of(at);
    let is_weighted = roll.weight.is_some_and(|weight| weight != roll.voters) || chosen.iter().any(|(_, weight)| *weight != 1);
    if !is_mixed {
        chosen.extend(paper_ballots(&election, at, is_weighted, context));
    }
    let cast = chosen.iter().map(|(selection, weight)| (selection, *weight));
    let (contest, bylaws) = (&contests[at], election.terms().bylaws(at));
    let ballots = BallotFile::of_contest_under(contest, bylaws, cast, is_weighted).map_err(wrong)?;
    let text = if args.format == Contents::Blt { ballots.to_blt() } else { ballots.to_csv() }.map_err(wrong)?;
    let rules_file = (!bylaws.is_empty()).then(|| args.out.with_extension("rules.toml"));
    files::write(&args.out, &text, args.force)?;
    if let Some(path) = &rules_file {
        files::write(path, RulesFile::of(contest, bylaws).to_toml(), args.force)?;
        gaps(&election, at, &chosen, is_weighted).into_iter().for_each(|gap| context.out.warn(gap));
    }
    let scale = client.units(id).await?.scale().in_contest(election.terms(), at);
    if scale.one() > 1 {
        context.out.note(format!("ballot files have whole numbers, so one vote is {} in this file and in its count", scale.one()));
    }
    let (file, rules_file) = (args.out.display().to_string(), rules_file.map(|path| path.display().to_string()));
    let counting = match &rules_file {
        Some(rules) => command_under((file.as_str(), rules.as_str()), (contest, bylaws), election.findings(at), roll, is_weighted),
        None => command_for(&file, contest, roll, is_weighted),
    };
    let mut answer =
        json!({ "election": id, "file": args.out, "question": contest.title, "ballots": chosen.len(), "command": counting });
    if let Some(rules) = &rules_file {
        answer["rules"] = json!(rules);
    }
    context.out.result(&answer, || {
        let mut rows = vec![("file", file), ("ballots", pluralize(chosen.len() as u64, "ballot", "ballots"))];
        rows.extend(rules_file.map(|rules| ("rules", rules)));
        format!("{}Count them with: {counting}\n", fields(&rows))
    })
}

/// Says what a contest's own rules need, and a file of its ballots cannot hold.
fn gaps(election: &ElectionState, at: usize, chosen: &[(Selection, u64)], is_weighted: bool) -> Vec<String> {
    let (bylaws, is_by_head) = (election.terms().bylaws(at), election.terms().question(at).is_by_head);
    let has = |test: &dyn Fn(&Condition) -> bool| bylaws.conditions.iter().any(test);
    let has_weights = election.roll_weight().is_some_and(|weight| weight != election.roll_size());
    let in_other_unit = |condition: &Condition| match condition.counts_heads(is_by_head) {
        true => is_weighted && condition.measure.needs_ballots(),
        false => is_by_head && has_weights,
    };
    let unknown = [
        (!bylaws.groups().is_empty(), "who is in which group"),
        (has(&|condition| condition.measure == Measure::Attendance), "who attended"),
        (has(&in_other_unit), "both the heads and the weights"),
    ];
    let unknown = unknown.into_iter().filter(|(is_needed, _)| *is_needed);
    let mut gaps: Vec<String> = unknown
        .map(|(_, what)| format!("the file does not show {what}, so only `voting verify` can check all the conditions"))
        .collect();
    let is_bare = |(selection, _): &&(Selection, u64)| matches!(selection, Selection::Marks(cells) if cells.len() == 1);
    let bare = chosen.iter().filter(is_bare).count() as u64;
    if bylaws.ballot == BallotKind::StrikeOuts && bare > 0 {
        let ballots = pluralize(bare, "ballot strikes", "ballots strike");
        gaps.push(format!("{ballots} out a whole list, which the file shows as blank, so counting it may give a different result"));
    }
    gaps
}

/// Returns the online answers to a contest with their weights in it, in the order of the ledger.
fn cast_ballots(bundle: &Path, election: &ElectionState, contest: usize) -> Result<Vec<(Selection, u64)>> {
    let mut chosen = Vec::new();
    let file = File::open(bundle).map_err(|error| state::io_error("read", bundle, &error))?;
    let broken = |error: voting_core::bundle::ReadBundleError| {
        CliError::failure(format!("the bundle cannot be read again: {error}"), "try again")
    };
    let reader = BundleReader::open(BufReader::new(file)).map_err(broken)?;
    let is_by_head = election.terms().question(contest).is_by_head;
    let take = |ballot: voting_core::ballot::Ballot, weight| {
        let answer = ballot.selections.into_iter().nth(contest).filter(|selection| !selection.is_absent());
        chosen.extend(answer.map(|selection| (selection, if is_by_head { 1 } else { weight })));
    };
    ballots_that_count(reader, election, take).map_err(broken)?;
    Ok(chosen)
}

/// Returns the rankings that the tellers have entered. Of marks and scores they enter only totals, which are no ballots.
fn paper_ballots(election: &ElectionState, contest: usize, is_weighted: bool, context: &Context) -> Vec<(Selection, u64)> {
    let Some(paper) = election.paper() else { return Vec::new() };
    let counted = paper.contests().get(contest);
    let is_ranked = election.rules().contests[contest].method.form() == BallotForm::Ranking;
    let Some((_, figures)) = counted.and_then(PaperContest::agreed).filter(|_| is_ranked) else {
        let ballots = counted.map_or(paper.marked(), |counted| counted.turnout().voters);
        if ballots > 0 {
            let ballots = pluralize(ballots, "paper ballot is", "paper ballots are");
            context.out.warn(format!("{ballots} not in the file, so counting it may give a different result from the election's"));
        }
        return Vec::new();
    };
    let rankings = figures.rankings.iter().map(|(ranking, weight)| (Selection::Ranking(ranking.clone()), *weight));
    let kinds = rankings.chain([(Selection::Blank, figures.blank)]).filter(|(_, weight)| *weight > 0);
    if is_weighted { kinds.collect() } else { one_by_one(kinds) }
}

/// Returns the rankings of a mixed contest, decrypted or from paper, sorted, and then its blank ballots. Each weighs 1.
fn mixed_ballots(election: &ElectionState, contest: usize, context: &Context) -> Result<Vec<(Selection, u64)>> {
    let Some(tally) = election.tally().and_then(|tally| tally.0.get(contest)) else {
        return Err(CliError::usage("the rankings are secret until they are mixed and decrypted", "export them after the count"));
    };
    if tally.overvotes > 0 {
        context.out.warn(format!("{} left out", pluralize(tally.overvotes, "invalid ballot is", "invalid ballots are")));
    }
    let rankings = tally.rankings.sorted().into_iter().map(|(ranking, ballots)| (Selection::Ranking(ranking.clone()), ballots));
    Ok(one_by_one(rankings.chain([(Selection::Blank, tally.blank)])))
}

/// Turns selections and their numbers into ballots of weight 1.
fn one_by_one(kinds: impl Iterator<Item = (Selection, u64)>) -> Vec<(Selection, u64)> {
    kinds.flat_map(|(selection, ballots)| repeat_n((selection, 1), ballots as usize)).collect()
}
