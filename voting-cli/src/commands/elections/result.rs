//! `voting elections results`: prints a result.

use serde::Serialize;
use voting_core::election::Phase;
use voting_gateway::api::{ContestResult, RestoreModel};

use super::{ElectionArg, run_off};
use crate::context::Context;
use crate::election::fetch_noted;
use crate::exit::Result;
use crate::naming::readable;

/// A result, and the restores that its reader should know of.
#[derive(Serialize)]
struct Shown<'a> {
    #[serde(flatten)]
    result: &'a voting_client::AccountedResult,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    restores: &'a [RestoreModel],
}

pub(super) async fn run(context: &Context, which: &ElectionArg) -> Result<()> {
    let (client, id) = readable(context, &which.election).await?;
    let client = &client;
    let shown = fetch_noted(client, id).await?;
    let (election, notes) = (&shown.election, &shown.notes);
    let (result, text) = crate::result::fetch(client, &shown).await?;
    context.out.result(&Shown { result: &result, restores: &notes.restores }, || text)?;
    let has_unfilled = |contest: &ContestResult| contest.options.iter().map(|option| option.seats).sum::<u16>() < contest.seats;
    if election.model.managed
        && notes.meeting.is_none()
        && election.phase == Phase::Published
        && result.contests.iter().any(has_unfilled)
    {
        run_off::mention(&client.office().election(id), context).await;
    }
    Ok(())
}
