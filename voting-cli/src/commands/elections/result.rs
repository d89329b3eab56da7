//! `voting elections results`: prints a result.

use serde::Serialize;
use voting_core::election::Phase;
use voting_gateway::api::RestoreModel;
use voting_gateway::api::full::{ContestResult, ElectionResult};

use super::{ElectionArg, run_off};
use crate::context::Context;
use crate::exit::Result;
use crate::naming::readable;

/// A result, and the restores that its reader should know of.
#[derive(Serialize)]
struct Shown<'a> {
    #[serde(flatten)]
    result: &'a ElectionResult,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    restores: &'a [RestoreModel],
}

pub(super) async fn run(context: &Context, which: &ElectionArg) -> Result<()> {
    let (client, id) = readable(context, &which.election).await?;
    let client = &client;
    let election = client.election(id).await?.election;
    let (result, text) = crate::result::fetch(client, &election).await?;
    context.out.result(&Shown { result: &result, restores: &election.full.restores }, || text)?;
    let has_unfilled = |contest: &ContestResult| contest.options.iter().map(|option| option.seats).sum::<u16>() < contest.seats;
    if election.full.managed
        && election.full.meeting.is_none()
        && election.phase == Phase::Published
        && result.contests.iter().any(has_unfilled)
    {
        run_off::mention(&client.office().election(id), context).await;
    }
    Ok(())
}
