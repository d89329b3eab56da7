//! `voting poll`: a quick vote in one command.

use std::path::PathBuf;

use serde_json::{Value, json};
use voting_client::office::{Election, Invitation};
use voting_core::ElectionId;
use voting_gateway::api::{NewPoll, PollVoters};

use crate::consent::Consent;
use crate::context::Context;
use crate::election::NO_BACKUP;
use crate::exit::{CliError, Result};
use crate::link_advice::warn_of_addresses;
use crate::lists::read_file;
use crate::output::pluralize;
use crate::{partner, voting_links};

/// Start a secret vote on one question, and print or email the voters' links (organisers).
///
/// Voting opens at once, and stays open until `voting elections close`. It is an ordinary election, for members only, with the
/// question as its title. For dates, several questions or other rules, use `voting elections create`.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting poll \"Where do we eat?\" Pizza Sushi --voters friends.txt
  voting poll \"Shall we buy a boat?\" Yes No --members --invite")]
pub(crate) struct Args {
    /// The question
    question: String,
    /// Two or more answers, of which each voter chooses one
    #[arg(required = true, num_args = 2.., value_name = "ANSWER")]
    answers: Vec<String>,
    /// The voters: one name or email address on each line, or a membership list; `-` is standard input
    #[arg(long, value_name = "FILE", required_unless_present = "members", conflicts_with = "members")]
    voters: Option<PathBuf>,
    /// Let everybody on the member list vote
    #[arg(long)]
    members: bool,
    /// Email the links, and print only those of voters without an address
    #[arg(long)]
    invite: bool,
    #[command(flatten)]
    consent: Consent,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    let voters = match (&args.voters, args.members) {
        (Some(file), false) => PollVoters::listed(&read_file(file)?),
        _ => PollVoters::members(),
    };
    let client = context.client()?;
    let office = client.office();
    let preview = office.preview_poll(&voters, args.answers.len()).await?;
    let notes = preview.all_notes();
    for note in &notes {
        context.out.warn(note);
    }
    if args.voters.is_some() && !preview.notes.is_empty() {
        context.out.note("to change who votes, edit the file first: once the vote is open, nobody can be taken off its roll");
    }
    let who = pluralize(preview.voters, "voter", "voters");
    let mails = if args.invite { format!(", and email {} of them", preview.by_mail) } else { String::new() };
    args.consent.confirm(&context.out, &format!("Open the vote for {who}{mails}?"), "nothing was started")?;

    let mut poll = NewPoll::new(args.question, args.answers, voters);
    poll.invite = Some(args.invite);
    let started = office.start_poll(&poll).await?;
    let id = started.election_id.parse::<ElectionId>().map_err(|error| CliError::failure(error, "see `voting elections list`"))?;
    context.out.note(format!("{} ({id}) is open, with {who}", poll.question));
    // The rest can only be known of an election that exists.
    for note in started.notes.iter().filter(|note| !notes.contains(note)) {
        context.out.warn(note);
    }
    if started.lacks_backup {
        context.out.warn(NO_BACKUP);
    }
    let status = partner::fetch_by_id(&client, id, &context.out).await;
    partner::warn_of_obstacle(status.as_ref(), id, &context.out);
    warn_of_addresses(&office.election(id), &context.out).await;
    client.warn_of_counting_rules(id, &context.out).await;
    if started.mailing.is_some() {
        context.out.note(format!("the server is sending {}", pluralize(preview.by_mail, "invitation", "invitations")));
    } else if args.invite {
        context.out.warn("no voter has an email address, so nothing is sent");
    }

    let links = if started.mailing.is_some() && preview.by_mail == started.voters {
        Vec::new()
    } else {
        let links = links_to_hand_out(&office.election(id), started.mailing.is_some()).await;
        // Running this command again would start a second vote.
        links.map_err(|error| CliError { next: format!("the vote is open; list its links: voting voters links {id}"), ..error })?
    };
    if !links.is_empty() {
        context.out.note(voting_links::KEEP_SECRET);
    }
    let listed: Vec<Value> =
        links.iter().map(|to| json!({ "label": to.label, "name": to.name, "email": to.email, "link": to.link })).collect();
    let result = json!({ "id": started.election_id, "voters": started.voters, "mailing": started.mailing, "links": listed });
    context.out.result(&result, || links.iter().map(voting_links::describe).collect::<Vec<_>>().join("\n"))?;
    context.out.next(&[format!("when everybody has voted, close it: voting elections close {id}")]);
    Ok(())
}

/// Returns the links that no email carries.
async fn links_to_hand_out(election: &Election, is_mailed: bool) -> Result<Vec<Invitation>> {
    let mut links = voting_links::of(election).await?;
    links.retain(|to| !is_mailed || to.email.is_none());
    Ok(links)
}
