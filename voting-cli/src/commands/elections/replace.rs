//! `voting elections replace`: sets up the draft that is to take an announced election's place.

use voting_client::api::NewReplacement;

use super::ElectionArg;
use super::show::describe;
use crate::client::Client;
use crate::consent::Consent;
use crate::context::Context;
use crate::exit::Result;
use crate::naming::managed;
use crate::requests::warn_of_unanswered_withdrawal;

/// Replace an election that has a serious mistake, so that people vote again (organisers).
///
/// This sets up a draft with the same questions, rules, voters and team, and a key of its own. Edit it in the web application, and then
/// announce it. That cancels the earlier election, whose ballots do not count. Old links and access codes admit the same voters to the
/// new election, unless you remove a voter from the draft and add them again, or keep neither their name nor their address.
///
/// It works until the election is counted, and after its cancellation. Running it again sets up no second draft.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting elections replace \"Board 2026\" --reason \"A candidate was missing from the ballot.\" --stop
  voting elections replace 3f9a --reason \"The links went to the wrong people.\" --stop --new-links")]
pub(super) struct Args {
    #[command(flatten)]
    which: ElectionArg,
    /// The public reason for cancelling the election; needed unless it is cancelled already
    #[arg(long, value_name = "TEXT")]
    reason: Option<String>,
    /// Cancel the election now, instead of when its replacement is announced
    #[arg(long)]
    stop: bool,
    /// Let no old link or access code into the new election
    #[arg(long)]
    new_links: bool,
    #[command(flatten)]
    consent: Consent,
}

pub(super) async fn run(client: &Client, context: &Context, args: Args) -> Result<()> {
    let handle = managed(client, &args.which.election).await?;
    if args.stop {
        warn_of_unanswered_withdrawal(&handle, &context.out).await;
    }
    if args.stop && args.consent.needs_prompt(&context.out) {
        let title = handle.show().await?.election.full.title;
        let question =
            format!("`{title}` will be cancelled now, and its ballots will not count.\nStop it at {}?", client.address());
        args.consent.confirm(&context.out, &question, "the election stays as it is")?;
    }
    let mut request = NewReplacement::default();
    (request.reason, request.stop, request.new_links) = (args.reason, Some(args.stop), Some(args.new_links));
    let draft = handle.replace(&request).await?.show().await?.election;
    let (id, text) = (draft.id, describe(&draft, draft.full.units.scale(), &context.out)?);
    let next = format!("Edit it at {}/app/admin/{id}\nThen announce it: voting elections announce {id}", client.address());
    context.out.result(&draft.full, || format!("{text}\n{next}"))?;
    for note in draft.full.replaces.iter().flat_map(|earlier| &earlier.notes) {
        context.out.warn(note.message());
    }
    for difference in &draft.full.differences {
        context.out.warn(&difference.message);
    }
    Ok(())
}
