//! `voting meetings list` and `show`.

use voting_client::api::full::{Meeting, MeetingVote};
use voting_client::api::{Scale, VoteObstacle};
use voting_core::election::Phase;

use super::{MeetingArg, door};
use crate::context::Context;
use crate::disclosure::{describe_verdicts, warnings};
use crate::exit::Result;
use crate::meeting::{describe_kind, describe_members, describe_quorum, describe_stage, resolve_meeting};
use crate::output::{fields, table};
use crate::question::describe_proxies;
use crate::restores;
use crate::units;
use crate::vote_numbers::describe_minutes;

/// Show a meeting: its attendance, its quorum and its votes.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting meetings show \"Annual Meeting\"
  voting meetings show 3f9a --members")]
pub(super) struct Args {
    #[command(flatten)]
    which: MeetingArg,
    /// List the members with their attendance instead (organisers)
    #[arg(long)]
    members: bool,
}

pub(super) async fn run(args: &Args, context: &Context) -> Result<()> {
    let client = context.client()?;
    if args.members {
        let members = args.which.managed(&client).await?.members_full(None).await?;
        return context.out.result(&members, || door::members_table(&members));
    }
    let id = resolve_meeting(&client, &args.which.meeting).await?;
    let (meeting, erasure) = (client.meeting_full(id).await?, crate::erasure::note(&client.office().election(id)).await);
    let (notes, units) = (meeting.votes.iter().map(describe_disclosure).collect::<String>(), meeting.units);
    let restores = restores::describe_for_chair(&client.election(id).await?.election.full.restores, &meeting);
    let text = || format!("{}\n{}{notes}{restores}{erasure}", describe(&meeting, units.scale()).trim_end(), units::doubt(units));
    context.out.result(&meeting, text)
}

/// Formats a vote's warnings, or what the public may know of it while its figures are held.
fn describe_disclosure(vote: &MeetingVote) -> String {
    let title = &vote.title;
    match (&vote.verdicts, vote.held) {
        (Some(verdicts), _) => format!("\n{}", describe_verdicts(verdicts)),
        (None, Some(_)) => format!("\n{title}: The result is held back, because the figures could show how members voted.\n"),
        (None, None) => vote.warning.into_iter().flat_map(warnings).map(|text| format!("\n{title}: {text}\n")).collect(),
    }
}

pub(super) async fn list(context: &Context) -> Result<()> {
    let meetings = context.client()?.meetings_full().await?;
    context.out.result(&meetings, || {
        if meetings.is_empty() {
            return "no meetings that you may see".to_owned();
        }
        let rows = meetings.iter().map(|meeting| {
            let attendance = format!("{} of {}", meeting.present.voters + meeting.represented.voters, meeting.roll.voters);
            [meeting.id.clone(), meeting.title.clone(), meeting.phase.clone(), attendance, meeting.votes.len().to_string()]
        });
        table(["id", "title", "phase", "attending", "votes"], rows)
    })
}

/// Formats a meeting as text.
pub(super) fn describe(meeting: &Meeting, scale: Scale) -> String {
    let mut rows = vec![("id", meeting.id.clone()), ("title", meeting.title.clone()), ("phase", meeting.phase.clone())];
    rows.extend(meeting.starts_at.clone().map(|time| ("starts", time)));
    rows.extend(meeting.proxies.map(|rules| ("proxies", describe_proxies(rules.into()))));
    // Before that, the ledger knows neither the roll nor the quorum that follows from it.
    if meeting.phase().is_ok_and(|phase| phase >= Phase::Scheduled) {
        rows.extend([("roll", describe_members(meeting.roll, scale)), ("present", describe_members(meeting.present, scale))]);
        rows.extend(meeting.proxies.map(|_| ("represented", describe_members(meeting.represented, scale))));
        rows.push(("quorum", describe_quorum(meeting.quorum, scale)));
    }
    if meeting.votes.is_empty() {
        return fields(&rows);
    }
    let votes = (1u32..).zip(&meeting.votes).map(|(number, vote)| {
        [
            number.to_string(),
            vote.title.clone(),
            describe_kind(vote.secret, vote.prepared, vote.follows.is_some()),
            describe_stage(vote).to_owned(),
            turnout(vote),
        ]
    });
    format!("{}\n{}\n{}", fields(&rows), table(["", "vote", "kind", "phase", "voted"], votes), describe_minutes(meeting))
}

/// Formats how many have voted, and of how many if that is fixed.
pub(super) fn turnout(vote: &MeetingVote) -> String {
    vote.entitled.map_or_else(|| vote.voted.to_string(), |entitled| format!("{} of {}", vote.voted, entitled.voters))
}

/// Tells an organiser how to go on.
pub(super) fn next_steps(meeting: &Meeting) -> String {
    let id = &meeting.id;
    let on_paper = meeting.votes.iter().filter(|vote| matches!(vote.waiting_for, Some(VoteObstacle::Paper)));
    let paper: Vec<_> = on_paper
        .map(|vote| format!("the paper ballots of `{}` are not counted yet: voting paper status {}", vote.title, vote.id))
        .collect();
    let steps = match meeting.phase() {
        Ok(Phase::Closed) if !paper.is_empty() => paper.join("\n  "),
        Ok(Phase::Draft) => format!("voting voters add {id} FILE\n  voting meetings open {id}"),
        Ok(Phase::Ready) => format!("each trustee: voting trustee ceremony {id} --key FILE\n  then run this command again"),
        Ok(Phase::Scheduled) => format!("voting meetings open {id}"),
        Ok(Phase::Open) => format!("voting meetings check-in {id} MEMBER\n  voting meetings ask {id} --title TITLE --motion"),
        Ok(Phase::Closed) if meeting.votes.iter().any(|vote| vote.phase() == Ok(Phase::Tallied)) => {
            format!("the record is public once the figures that are held back are: voting meetings publish-vote {id} VOTE")
        }
        Ok(Phase::Published) => format!("voting export {id} -o meeting.bundle\n  voting verify meeting.bundle"),
        _ => return String::new(),
    };
    format!("\nNext:\n  {steps}\n")
}
