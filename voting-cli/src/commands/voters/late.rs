//! `voting voters late`: adds voters after the election was announced.

use std::collections::BTreeSet;
use std::path::PathBuf;

use voting_client::office::Election;
use voting_core::election::Phase;
use voting_gateway::api::{LateRequest, MemberGroup, VoterItem};

use super::{print_notes, read_file};
use crate::context::Context;
use crate::exit::Result;
use crate::journey::is_meeting;
use crate::lists::{ListArgs, describe_ignored};
use crate::naming::managed;
use crate::output::{join_with_and, pluralize, sanitize, table};
use crate::requests::{describe_state, note_who_can_agree};

/// Add forgotten voters after the election was announced.
///
/// This takes two organisers: one makes the request with a list and a reason, and another agrees. The number of voters, the time
/// and the reason are then public, so the reason should name nobody. Without a list, the command shows the requests.
///
/// A late voter is in a group only if the member list says so when the request is made. A column in the file does not count.
///
/// Both must run the election: see `voting elections helpers`. A request lapses when voting closes.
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
}

pub(super) async fn run(args: LateArgs, context: &Context) -> Result<()> {
    let list = args.file.as_deref().map(read_file).transpose()?;
    let election = managed(&context.client()?, &args.election).await?;
    let answered = match (args.agree, args.decline) {
        (Some(number), _) => Some(election.agree_to_late_voters(number).await?),
        (_, Some(number)) => Some(election.decline_late_voters(number).await?),
        (None, None) => None,
    };
    if let Some(request) = answered {
        context.out.result(&request, || match request.state.as_str() {
            "declined" => "Nobody was added.\n".to_owned(),
            _ => format!("On the roll now: {}.\n", names(&request.voters)),
        })?;
        if request.state != "declined" {
            context.out.next(&[format!("send them their links: voting voters invite {}", election.id())]);
        }
        return Ok(());
    }
    let Some(bytes) = list else {
        let requests = election.late_voters().await?;
        let is_too_late = election.show().await.is_ok_and(|shown| shown.election.phase > Phase::Open);
        return context.out.result(&requests, || describe(&requests.requests, is_too_late));
    };
    let list = args.reading.list(bytes);
    print_notes(&election, &list, context).await?;
    let request = election.request_late_voters_full(list, &args.reason.unwrap_or_default()).await?;
    context.out.result(&request, || {
        let (id, number) = (election.id(), request.number);
        format!(
            "Asked for {}: {}.\nThey can vote once another organiser agrees: voting voters late {id} --agree {number}\n{}",
            pluralize(request.voters.len() as u64, "voter", "voters"),
            names(&request.voters),
            describe_ignored(request.ignored.as_ref()),
        )
    })?;
    if let Some(warning) = describe_groups(&groups_of(&election).await, &election.id().to_string(), request.number) {
        context.out.warn(warning);
    }
    note_who_can_agree(election.id(), &context.out);
    Ok(())
}

/// Returns the groups of the member list that questions are limited to. A hint is not worth an error.
async fn groups_of(election: &Election) -> Vec<MemberGroup> {
    if election.show().await.is_ok_and(|shown| is_meeting(&shown.election)) {
        let audiences = election.client().office().meeting(election.id()).audiences().await;
        audiences.unwrap_or_default().into_iter().flat_map(|audience| audience.groups).collect()
    } else {
        election.audiences().await.unwrap_or_default().into_iter().flat_map(|audience| audience.groups).collect()
    }
}

/// Says that only the member list puts a late voter in a group, and how to ask again while there is still time.
fn describe_groups(groups: &[MemberGroup], id: &str, request: u32) -> Option<String> {
    let columns: BTreeSet<String> = groups.iter().map(|group| format!("`{}`", group.column)).collect();
    let columns = Vec::from_iter(columns);
    (!columns.is_empty()).then(|| {
        format!(
            "some questions are only for a group, which is taken from {} in the member list, never from this file. A late voter who \
             is not in the group there cannot answer its questions, and that is final once the request is agreed. To put it right:\n  \
             take the request back: voting voters late {id} --decline {request}\n  \
             have an administrator add or edit the member: voting members add MEMBER --name NAME --group COLUMN=VALUE\n  \
             ask again: voting members enrol MEMBER --election {id} --reason TEXT",
            join_with_and(columns.as_slice())
        )
    })
}

fn names(voters: &[VoterItem]) -> String {
    let name = |voter: &VoterItem| if voter.name.is_empty() { sanitize(&voter.label) } else { sanitize(&voter.name) };
    voters.iter().map(name).collect::<Vec<_>>().join(", ")
}

fn describe(requests: &[LateRequest], is_too_late: bool) -> String {
    if requests.is_empty() {
        return "Nobody has asked to add voters.\n".to_owned();
    }
    let rows = requests.iter().map(|request| {
        let by = request.answered_by.as_deref().map(sanitize).unwrap_or_default();
        [
            request.number.to_string(),
            names(&request.voters),
            sanitize(&request.reason),
            sanitize(&request.asked_by),
            describe_state(&request.state, is_too_late),
            by,
        ]
    });
    table(["number", "voters", "reason", "asked by", "state", "answered by"], rows) + "\n"
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_election_with_groups_warns_that_the_file_cannot_set_them() {
        let groups: [MemberGroup; 2] = ["House=A", "House=B"].map(|group| group.parse().unwrap());
        let warning = describe_groups(&groups, "e1", 2).unwrap();
        assert!(warning.contains("from `House` in the member list") && warning.contains("late e1 --decline 2"), "{warning}");
        assert_eq!(describe_groups(&[], "e1", 2), None);
    }
}
