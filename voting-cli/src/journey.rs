//! The hints that lead an organiser from one command to the next.
//!
//! ```text
//!  create ─▶ voters add ─▶ announce ─▶ invite ─▶ open ─▶ remind ─▶ close ─▶ results ─▶ mail-result, minutes
//! ```
//!
//! They follow from where the election is, so a step that was taken in the browser is not suggested again.

use voting_client::api::full::Mailings;
use voting_client::api::{AwaitedPaper, MailKind, OutcomeWait, ParsedElection};
use voting_client::office::Election;
use voting_core::election::{Phase, Timing};

use crate::decisions::awaited_step;
use crate::election::is_meeting;
use crate::exit::CliError;
use crate::output::Output;
use crate::partner;

/// Prints what an organiser does next with an election or a meeting.
pub(crate) async fn lead_on(handle: &Election, election: &ParsedElection, out: &Output) {
    if is_vote_of_meeting(election) {
        return;
    }
    if matches!(election.phase, Phase::Scheduled | Phase::Open)
        && let Some(status) = partner::fetch(handle.client(), election, out).await
        && let Some(step) = partner::way_out(&status, election)
    {
        return out.next(&[format!("the partner has stopped; {step}")]);
    }
    let id = election.id;
    let steps = match election.phase {
        Phase::Draft | Phase::Ready => before_announcement(election),
        Phase::Scheduled | Phase::Open => while_running(election, mailings(handle).await.as_ref()),
        Phase::Published => vec![format!("see the result: voting elections results {id}")],
        Phase::Closed => Vec::from_iter(awaited_step(election)),
        Phase::Tallied | Phase::Cancelled => Vec::new(),
    };
    out.next(&steps);
}

/// Prints what is left to do once an organiser has seen the result.
pub(crate) async fn wind_up(handle: &Election, out: &Output) {
    let id = handle.id();
    let is_untold = mailings(handle).await.is_some_and(|all| all.can_send && !has_sent(&all, MailKind::Result));
    let mut steps = Vec::from_iter(is_untold.then(|| format!("email the result: voting voters mail-result {id}")));
    steps.push(format!("save the minutes: voting export {id} --format pdf -o minutes.pdf"));
    out.next(&steps);
}

/// Warns that an email with the result will lack a meeting's votes, or an election's later rounds, that are still held.
pub(crate) async fn warn_of_held_results(handle: &Election, is_meeting: bool, out: &Output) {
    let what = "whether a result is held back";
    let mut titles = Vec::new();
    if is_meeting {
        let Some(meeting) = out.checked(what, handle.client().meeting_full(handle.id()).await) else { return };
        for vote in meeting.votes {
            if vote.held.is_some() && vote.phase() == Ok(Phase::Tallied) {
                titles.push(vote.title);
            }
        }
    } else {
        let Some(result) = out.checked(what, handle.client().reported_result_full(handle.id()).await) else { return };
        for outcome in result.outcomes {
            if outcome.awaits == Some(OutcomeWait::Publication) {
                titles.push(outcome.title);
            }
        }
    }
    for title in titles {
        out.warn(format!("the latest result of `{title}` is still held back, so the email will leave out its figures"));
    }
}

/// Names the step that is missing, if a command that needs the phase `needed` was refused as too early.
pub(crate) async fn explain(error: CliError, handle: &Election, needed: Phase) -> CliError {
    if !error.has_code("wrong_phase") {
        return error;
    }
    match handle.show().await {
        Ok(shown) if shown.election.phase < needed && !is_vote_of_meeting(&shown.election) => {
            CliError { next: missing_step(&shown.election), ..error }
        }
        _ => error,
    }
}

/// Returns the advice to take an election or a meeting to its next phase first.
pub(crate) fn missing_step(election: &ParsedElection) -> String {
    let (noun, id) = (noun(election), election.id);
    match election.phase {
        Phase::Draft | Phase::Ready => format!("announce it first: voting {noun} announce {id}"),
        Phase::Scheduled if is_by_hand(election) => format!("open it first: voting {noun} open {id}"),
        Phase::Open if is_by_hand(election) => format!("close it first: voting {noun} close {id}"),
        Phase::Closed => awaited_step(election).unwrap_or_else(|| match election.full.awaits_paper {
            Some(AwaitedPaper::Settlement) => format!("when all paper voters are marked: voting paper settle {id}"),
            Some(AwaitedPaper::Figures) => format!("see which paper figures are missing: voting paper status {id}"),
            None => format!("have it counted first: voting {noun} close {id}"),
        }),
        Phase::Tallied => format!("publish its result first: voting elections publish-result {id}"),
        _ => format!("see where it stands: voting {noun} show {id}"),
    }
}

/// The commands of its meeting have their own hints.
const fn is_vote_of_meeting(election: &ParsedElection) -> bool {
    election.full.meeting.is_some() && !is_meeting(election)
}

/// Returns the command that runs it.
const fn noun(election: &ParsedElection) -> &'static str {
    if is_meeting(election) { "meetings" } else { "elections" }
}

fn is_by_hand(election: &ParsedElection) -> bool {
    election.definition.as_ref().is_none_or(|definition| definition.timing == Timing::Officer)
}

fn before_announcement(election: &ParsedElection) -> Vec<String> {
    let id = election.id;
    let has_posts = election.full.contests.iter().any(|contest| contest.nominated == Some(true));
    let awaits_candidates = has_posts && election.full.nominations_hash.is_none();
    let call = awaits_candidates.then(|| format!("collect the nominations: voting nominations call {id} --closes TIME"));
    call.into_iter().chain([format!("announce it: voting {} announce {id}", noun(election))]).collect()
}

fn while_running(election: &ParsedElection, mailings: Option<&Mailings>) -> Vec<String> {
    let (noun, id, is_open) = (noun(election), election.id, election.phase == Phase::Open);
    let mail = match mailings {
        // The voters of a frozen roll have their keys already.
        _ if election.full.frozen_roll.is_some() => None,
        Some(all) if !all.can_send => (!is_open).then(|| format!("hand out the links: voting voters links {id} --out links.csv")),
        Some(all) if !has_sent(all, MailKind::Invitation) => Some(format!("invite the voters: voting voters invite {id}")),
        Some(all) if is_open && !is_meeting(election) && !has_sent(all, MailKind::Reminder) => {
            Some(format!("later, remind those who have not voted: voting voters remind {id}"))
        }
        _ => None,
    };
    let step = match (is_by_hand(election), is_open) {
        (true, false) => format!("open it: voting {noun} open {id}"),
        (true, true) => format!("when voting is over, close it: voting {noun} close {id}"),
        (false, _) if election.full.struck.is_some() => {
            format!("once it has closed by itself, declare the roll final: voting elections final-roll {id}")
        }
        (false, _) => format!("once it has closed by itself, see the result: voting elections results {id}"),
    };
    mail.into_iter().chain([step]).collect()
}

/// A hint is not worth an error, and a program with a token reads none.
async fn mailings(handle: &Election) -> Option<Mailings> {
    if handle.client().has_token() { None } else { handle.mailings().await.ok() }
}

fn has_sent(all: &Mailings, kind: MailKind) -> bool {
    all.mailings.iter().any(|mailing| mailing.kind == kind)
}
