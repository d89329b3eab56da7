//! `voting elections results`: prints a result.

use serde::Serialize;
use voting_core::election::Phase;
use voting_gateway::api::full::{ContestResult, ElectionResult};
use voting_gateway::api::{AwaitedDecision, AwaitedPaper, ParsedElection, RestoreModel, StruckModel};

use super::{ElectionArg, run_off, vacancy};
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::journey;
use crate::naming::readable;
use crate::output::Format;
use crate::partner::{self, Status, WithPartner};

/// A result, and the strikes and restores that its reader should know of.
#[derive(Serialize)]
struct Shown<'a> {
    #[serde(flatten)]
    result: &'a ElectionResult,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    restores: &'a [RestoreModel],
    #[serde(skip_serializing_if = "Option::is_none")]
    struck: Option<&'a StruckModel>,
}

pub(super) async fn run(context: &Context, which: &ElectionArg) -> Result<()> {
    let (client, id) = readable(context, &which.election).await?;
    let client = &client;
    let election = client.election(id).await?.election;
    let status = partner::fetch(client, &election, &context.out).await;
    let (result, text) = match crate::result::fetch(client, &election).await {
        // Programs get the server's own words.
        Err(error) if context.out.format() != Format::Json => return Err(explain(error, &election, status.as_ref())),
        fetched => fetched?,
    };
    let shown = Shown { result: &result, restores: &election.full.restores, struck: election.full.struck.as_ref() };
    let guard = status.as_ref().map(|status| partner::describe(status, election.phase)).unwrap_or_default();
    context.out.result(&WithPartner { shown: &shown, partner: status.as_ref() }, || text + &guard)?;
    let has_unfilled = |contest: &ContestResult| contest.options.iter().map(|option| option.seats).sum::<u16>() < contest.seats;
    if election.full.managed && election.full.meeting.is_none() && election.phase == Phase::Published {
        let handle = client.office().election(id);
        if result.contests.iter().any(has_unfilled) {
            run_off::mention(&handle, context).await;
        }
        vacancy::mention(&handle, context).await;
        journey::wind_up(&handle, &context.out).await;
    }
    Ok(())
}

/// Rewords a refusal if the election shows why it has no result.
fn explain(error: CliError, election: &ParsedElection, status: Option<&Status>) -> CliError {
    let (id, title) = (election.id, &election.full.title);
    let (what, next) = match (error.code.as_deref(), election.full.awaits_paper) {
        (Some("not_in_a_meeting"), _) => (
            format!("`{title}` is a meeting, and each of its votes has its own result"),
            format!("name a vote: voting meetings results {id} VOTE; to list them: voting meetings show {id}"),
        ),
        (Some("results_hidden"), _) if election.full.awaits == Some(AwaitedDecision::FinalRoll) => (
            "voting has closed, but there is no result yet: the roll is not final".to_owned(),
            format!("an organiser declares it final: voting elections final-roll {id}"),
        ),
        (Some("results_hidden"), _) if election.full.awaits == Some(AwaitedDecision::Tie) => (
            "voting has closed, but there is no result yet: a person must decide a tie".to_owned(),
            format!("an organiser records the decision: voting elections decide-tie {id}"),
        ),
        (Some("results_hidden"), Some(AwaitedPaper::Settlement)) => (
            "voting has closed, but there is no result yet: the list of who voted on paper is not final".to_owned(),
            format!("an organiser makes it final, and two tellers then count the paper ballots: voting paper settle {id}"),
        ),
        (Some("results_hidden"), Some(AwaitedPaper::Figures)) => (
            "voting has closed, but there is no result yet: the paper ballots are still being counted".to_owned(),
            format!("wait for the tellers; an organiser can see which figures are missing: voting paper status {id}"),
        ),
        (Some("results_hidden"), None) if election.phase == Phase::Closed && election.partner().is_some() => {
            let Some(obstacle) = status.and_then(|status| partner::obstacle(status, &id.to_string())) else { return error };
            match status.and_then(|status| partner::way_out(status, election)) {
                Some(step) => (format!("voting has closed, but there is no result: {obstacle}"), step),
                None => (
                    format!("voting has closed, but there is no result yet: {obstacle}"),
                    format!("see where it stands: voting elections show {id}"),
                ),
            }
        }
        _ => return error,
    };
    CliError { what, next, ..error }
}
