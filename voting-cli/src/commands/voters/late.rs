//! `voting voters late`: adds voters after the election was announced.

use std::path::PathBuf;

use voting_client::api::full::LateRequest;
use voting_client::office::Election;
use voting_core::election::Phase;
use voting_gateway::api::{Scale, VoterItem};

use super::{print_notes, read_file};
use crate::consent::Consent;
use crate::context::Context;
use crate::exit::Result;
use crate::lists::{ListArgs, describe_ignored};
use crate::naming::managed;
use crate::output::{join_with_and, pluralize, table};
use crate::requests::{describe_state, note_who_can_agree, warn_of_risks};

/// Add forgotten voters after the election was announced.
///
/// This takes two organisers: one makes the request with a list and a reason, and another agrees. The number of voters, the time
/// and the reason are then public, so the reason should name nobody. Without a list, the command shows the requests.
///
/// A late voter gets their groups from the member list, or from the columns of the same names in the file, where `-` means none.
/// If neither tells, the request is refused. Both organisers are warned if it would void or reveal the result.
///
/// A request that is made here emails nobody. Once it is agreed, `voting voters invite` sends the new voters their links.
///
/// Both organisers must run the election: see `voting elections helpers`. A request lapses when voting closes.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting voters late \"Board 2026\" forgotten.csv --reason \"Joined in May\"
  voting voters late \"Board 2026\"                 shows what others ask for
  voting voters late \"Board 2026\" --agree 1")]
pub(super) struct LateArgs {
    /// The election: its title, its id, or a prefix of either
    election: String,
    /// The voters, as a list of any kind that `voting voters add` takes, or `-` for standard input
    #[arg(requires = "reason")]
    file: Option<PathBuf>,
    /// The reason why they were not on the roll, which is public
    #[arg(long, value_name = "TEXT", requires = "file")]
    reason: Option<String>,
    /// Agree to another organiser's request, by its number
    #[arg(long, value_name = "NUMBER", conflicts_with_all = ["file", "decline"])]
    agree: Option<u32>,
    /// Decline a request, or take back your own
    #[arg(long, value_name = "NUMBER", conflicts_with = "file")]
    decline: Option<u32>,
    #[command(flatten)]
    reading: ListArgs,
    #[command(flatten)]
    consent: Consent,
}

pub(super) async fn run(args: LateArgs, context: &Context) -> Result<()> {
    let list = args.file.as_deref().map(read_file).transpose()?;
    let election = managed(&context.client()?, &args.election).await?;
    let shown = election.show().await.ok().map(|shown| shown.election);
    // A row without a weight gets 1, so weights are shown unless the roll is known to have none.
    let is_weighted = shown.as_ref().is_none_or(|election| election.full.roll_weight != Some(election.full.roll_size));
    let answered = match (args.agree, args.decline) {
        (Some(number), _) => {
            confirm_risks(&election, number, args.consent, context).await?;
            Some(election.agree_to_late_voters(number).await?)
        }
        (_, Some(number)) => Some(election.decline_late_voters(number).await?),
        (None, None) => None,
    };
    if let Some(request) = answered {
        context.out.result(&request, || match request.state.as_str() {
            "declined" => "Nobody was added.\n".to_owned(),
            _ => format!("On the roll now: {}.\n", names(&request.voters, is_weighted)),
        })?;
        if request.state != "declined" {
            context.out.next(&[format!("invite whoever has no link yet: voting voters invite {}", election.id())]);
        }
        return Ok(());
    }
    let Some(bytes) = list else {
        let requests = election.late_voters_full().await?;
        for request in &requests.requests {
            warn_of_risks(request.number, &request.risks, &context.out);
        }
        let is_too_late = shown.is_some_and(|election| election.phase > Phase::Open);
        return context.out.result(&requests, || describe(&requests.requests, is_too_late, is_weighted));
    };
    let list = args.reading.list(bytes);
    print_notes(&election, &list, context).await?;
    let request = election.request_late_voters_full(list, &args.reason.unwrap_or_default()).await?;
    context.out.result(&request, || {
        let (id, number) = (election.id(), request.number);
        format!(
            "Asked for {}: {}.\nThey can vote once another organiser agrees: voting voters late {id} --agree {number}\n\
             Then send them their links: voting voters invite {id}\n{}",
            pluralize(request.voters.len() as u64, "voter", "voters"),
            names_with_groups(&request, is_weighted),
            describe_ignored(request.ignored.as_ref()),
        )
    })?;
    warn_of_risks(request.number, &request.risks, &context.out);
    note_who_can_agree(election.id(), &context.out);
    Ok(())
}

/// Tells the second organiser what agreeing would risk, and asks at a terminal.
async fn confirm_risks(election: &Election, number: u32, consent: Consent, context: &Context) -> Result<()> {
    let requests = election.late_voters_full().await?.requests;
    let request = requests.iter().find(|request| request.number == number && request.may_agree);
    let Some(request) = request.filter(|request| !request.risks.is_empty()) else { return Ok(()) };
    warn_of_risks(number, &request.risks, &context.out);
    consent.confirm(&context.out, "This cannot be undone. Add them?", "the roll stays as it is")
}

/// Names the voters, each with their groups if the election has any.
fn names_with_groups(request: &LateRequest, is_weighted: bool) -> String {
    let mut all = Vec::new();
    for voter in &request.voters {
        let name = name(voter, is_weighted);
        all.push(match request.groups.iter().find(|own| own.label == voter.label) {
            Some(own) if own.groups.is_empty() => format!("{name} (in no group)"),
            Some(own) => format!("{name} (in {})", join_with_and(&own.groups)),
            None => name,
        });
    }
    all.join(", ")
}

fn names(voters: &[VoterItem], is_weighted: bool) -> String {
    voters.iter().map(|voter| name(voter, is_weighted)).collect::<Vec<_>>().join(", ")
}

fn name(voter: &VoterItem, is_weighted: bool) -> String {
    let name = if voter.name.is_empty() { &voter.label } else { &voter.name };
    if !is_weighted && voter.weight == 1 {
        return name.clone();
    }
    let scale = voter.decimals.and_then(Scale::new).unwrap_or_default();
    format!("{name} with a weight of {}", scale.format(voter.weight))
}

fn describe(requests: &[LateRequest], is_too_late: bool, is_weighted: bool) -> String {
    if requests.is_empty() {
        return "Nobody has asked to add voters.\n".to_owned();
    }
    let rows = requests.iter().map(|request| {
        [
            request.number.to_string(),
            names_with_groups(request, is_weighted),
            request.reason.clone(),
            request.asked_by.clone(),
            describe_state(&request.state, is_too_late),
            request.answered_by.clone().unwrap_or_default(),
        ]
    });
    table(["number", "voters", "reason", "asked by", "state", "answered by"], rows) + "\n"
}
