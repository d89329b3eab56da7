//! `voting meetings list` and `show`.

use voting_client::api::full::{Meeting, MeetingVote};
use voting_client::api::{Adjournment, MeetingRules, Scale, VoteObstacle};
use voting_core::election::Phase;
use voting_gateway_statements::quorum::{first_call, second_call};
use voting_wording::Language;

use super::{MeetingArg, door, outline};
use crate::agenda::has_own_agenda;
use crate::context::Context;
use crate::disclosure::{describe_verdicts, warnings};
use crate::exit::Result;
use crate::meeting::{describe_members, describe_quorum, resolve_meeting};
use crate::output::{fields, table};
use crate::partner::{self, WithPartner};
use crate::question::describe_proxies;
use crate::restores;
use crate::units;
use crate::vote_numbers::describe_minutes;

/// Show a meeting: its attendance, its quorum, its agenda and its votes.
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
        let members = door::everybody(&args.which.managed(&client).await?).await?;
        return context.out.result(&members, || door::members_table(&members));
    }
    let id = resolve_meeting(&client, &args.which.meeting).await?;
    let (meeting, erasure) = (client.meeting_full(id).await?, crate::erasure::note(&client.office().election(id)).await);
    let (notes, units) = (meeting.votes.iter().map(describe_disclosure).collect::<String>(), meeting.units);
    let election = client.election(id).await?.election;
    let restores = restores::describe_for_chair(&election.full.restores, &meeting) + &crate::mistakes::describe(&election.full);
    let status = partner::fetch(&client, &election, &context.out).await;
    let guard = status.as_ref().map(|status| partner::describe(status, election.phase)).unwrap_or_default();
    let text =
        || format!("{}\n{}{notes}{restores}{erasure}{guard}", describe(&meeting, units.scale()).trim_end(), units::doubt(units));
    context.out.result(&WithPartner { shown: &meeting, partner: status.as_ref() }, text)
}

/// Formats a vote's warnings, or what the public may know of it while its figures are held.
fn describe_disclosure(vote: &MeetingVote) -> String {
    let title = &vote.title;
    match (&vote.verdicts, vote.held) {
        (Some(verdicts), _) => format!("\n{}", describe_verdicts(verdicts)),
        (None, Some(_)) => format!("\n{title}: {}\n", Language::ENGLISH.text("minutes-vote-held")),
        (None, None) => vote.warning.iter().flat_map(warnings).map(|text| format!("\n{title}: {text}\n")).collect(),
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
            [meeting.id.clone(), meeting.title.clone(), describe_phase(meeting), attendance, meeting.votes.len().to_string()]
        });
        table(["id", "title", "phase", "attending", "votes"], rows)
    })
}

/// Formats a meeting as text.
pub(super) fn describe(meeting: &Meeting, scale: Scale) -> String {
    let mut rows = vec![("id", meeting.id.clone()), ("title", meeting.title.clone()), ("phase", describe_phase(meeting))];
    rows.extend(meeting.starts_at.clone().map(|time| ("starts", time)));
    rows.extend(meeting.place.as_deref().map(|place| ("place", in_one_line(place))));
    rows.extend(meeting.proxies.map(|rules| ("proxies", describe_proxies(rules.into()))));
    // Before that, the ledger knows neither the roll nor the quorum that follows from it.
    let is_announced = meeting.phase().is_ok_and(|phase| phase >= Phase::Scheduled);
    if !is_announced && let Some(rule) = first_call(Language::ENGLISH, meeting.quorum_rule) {
        rows.push(("quorum", rule));
    }
    rows.extend(describe_rules(meeting.rules.unwrap_or_default()));
    if is_announced {
        rows.extend([("roll", describe_members(meeting.roll, scale)), ("present", describe_members(meeting.present, scale))]);
        rows.extend(meeting.proxies.map(|_| ("represented", describe_members(meeting.represented, scale))));
        let call = if meeting.second_call == Some(true) { " (second call)" } else { "" };
        rows.push(("quorum", describe_quorum(meeting.quorum, scale) + call));
    }
    let mut text = fields(&rows);
    text.extend(meeting.adjournments.iter().map(|adjournment| describe_adjournment(adjournment, scale)));
    text.push_str(&outline::describe_outcomes(meeting));
    if has_own_agenda(meeting) {
        text.push_str(&format!("\n{}", outline::describe(meeting)));
    }
    if meeting.votes.is_empty() {
        return text;
    }
    let votes = (1u32..).zip(&meeting.votes).map(|(number, vote)| {
        let voted = turnout(vote).unwrap_or_default();
        [number.to_string(), vote.title.clone(), outline::kind_of(meeting, vote), outline::stage_of(meeting, vote), voted]
    });
    format!("{text}\n{}\n{}", table(["", "vote", "kind", "phase", "voted"], votes), describe_minutes(meeting))
}

fn describe_phase(meeting: &Meeting) -> String {
    if meeting.is_adjourned() { "adjourned".to_owned() } else { meeting.phase.clone() }
}

/// Returns a row for each further rule that a meeting has.
pub(super) fn describe_rules(rules: MeetingRules) -> Vec<(&'static str, String)> {
    let has = |rule: Option<bool>, text: &str| (rule == Some(true)).then(|| text.to_owned());
    let rows = [
        ("holders", has(rules.outside_holders, "need not be members")),
        ("ties", has(rules.casting_vote, &Language::ENGLISH.text("mail-notice-casting-vote"))),
        ("second call", rules.second_call_quorum.map(|rule| second_call(Language::ENGLISH, rule, false))),
    ];
    rows.into_iter().filter_map(|(label, text)| Some((label, text?))).collect()
}

fn describe_adjournment(adjournment: &Adjournment, scale: Scale) -> String {
    let mut rows = vec![("until", adjournment.until.clone())];
    rows.extend(adjournment.place.as_deref().map(|place| ("place", in_one_line(place))));
    rows.push(("present", describe_members(adjournment.present, scale)));
    rows.extend((adjournment.represented.voters > 0).then(|| ("represented", describe_members(adjournment.represented, scale))));
    rows.push(("quorum", describe_quorum(adjournment.quorum, scale)));
    rows.extend(adjournment.resumed_at.clone().map(|time| ("resumed", time)));
    format!("\nAdjourned at {}\n{}", adjournment.at, fields(&rows))
}

/// Fits a place, which may be an address of several lines, into a row.
pub(super) fn in_one_line(place: &str) -> String {
    place.replace('\n', ", ")
}

/// Formats how many have voted, and of how many if that is fixed. The gateway hides that number once a vote is cancelled.
pub(super) fn turnout(vote: &MeetingVote) -> Option<String> {
    if vote.phase() == Ok(Phase::Cancelled) {
        return None;
    }
    Some(vote.entitled.map_or_else(|| vote.voted.to_string(), |entitled| format!("{} of {}", vote.voted, entitled.voters)))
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
        Ok(Phase::Draft) => format!(
            "voting voters add {id} FILE\n  voting meetings ask {id} --title TITLE --motion --later\n  \
             voting meetings announce {id}\n  or, to begin at once: voting meetings open {id}"
        ),
        Ok(Phase::Ready) => format!("each trustee: voting trustee ceremony {id} --key FILE\n  then run this command again"),
        Ok(Phase::Scheduled) => format!("to mail the notice: voting voters invite {id}\n  voting meetings open {id}"),
        Ok(Phase::Open) if meeting.is_adjourned() => format!("to resume it: voting meetings open {id}"),
        Ok(Phase::Open) => format!("voting meetings check-in {id} MEMBER\n  voting meetings ask {id} --title TITLE --motion"),
        Ok(Phase::Closed) if meeting.votes.iter().any(|vote| vote.phase() == Ok(Phase::Tallied)) => {
            format!("the record is public once the figures that are held back are: voting meetings publish-vote {id} VOTE")
        }
        Ok(Phase::Published) => format!("voting export {id} -o meeting.bundle\n  voting verify meeting.bundle"),
        _ => return String::new(),
    };
    format!("\nNext:\n  {steps}\n")
}
