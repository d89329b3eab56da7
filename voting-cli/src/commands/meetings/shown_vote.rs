//! Prints one vote of a meeting after a step of the chair.

use serde::Serialize;
use voting_client::api::{RoundStatus, Scale, VoteObstacle, full};
use voting_client::office::Meeting;
use voting_core::election::Phase;
use voting_gateway::{Remedy, Stop, Stopped};

use super::outline::{kind_of, stage_of};
use super::show::turnout;
use crate::agenda::item_of;
use crate::client::Client;
use crate::context::Context;
use crate::disclosure::{describe_verdicts, missed_quorum, revealed, warnings};
use crate::exit::Result;
use crate::meeting::{describe_members, describe_quorum};
use crate::output::{Format, Output, fields, pluralize};
use crate::partner::{self, Status};
use crate::proceedings::quote;
use crate::result;
use crate::units::WithUnits;

/// A vote, with its result once it is counted.
#[derive(Serialize)]
struct Shown<'a> {
    #[serde(flatten)]
    vote: &'a full::MeetingVote,
    #[serde(skip_serializing_if = "Option::is_none")]
    result: Option<&'a full::ElectionResult>,
    #[serde(skip_serializing_if = "Option::is_none")]
    partner: Option<&'a Status>,
    #[serde(flatten)]
    succession: Option<Succession<'a>>,
}

/// What is new about a vote that takes the place of the one that was set up.
#[derive(Clone, Copy, Serialize)]
struct Succession<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    final_wording: Option<&'a str>,
    /// The number of early ballots that do not count.
    set_aside: u64,
}

impl<'a> Succession<'a> {
    fn of(meeting: &'a full::Meeting, vote: &full::MeetingVote) -> Option<Self> {
        let item = item_of(meeting, &vote.id).filter(|item| item.id != vote.id && vote.follows.is_none())?;
        Some(Self { final_wording: item.final_wording.as_deref(), set_aside: item.set_aside })
    }

    fn describe(self) -> String {
        let wording = self.final_wording.map(|text| format!("This vote is on the final wording, as amended:\n{}", quote(text)));
        let early = match self.set_aside {
            0 => "No early ballots had to be set aside.".to_owned(),
            some => format!(
                "{} set aside. Those members can vote again if they are present or represented.",
                pluralize(some, "early ballot was", "early ballots were")
            ),
        };
        format!("\n{}{early}\n", wording.unwrap_or_default())
    }
}

/// A hall's view of a vote says nothing of a tie, which may be part of a held result. So this asks the gateway.
pub(super) async fn has_open_tie(meeting: &Meeting, vote: &full::MeetingVote) -> bool {
    if vote.phase() != Ok(Phase::Closed) || vote.waiting_for.is_some() {
        return false;
    }
    let Ok(id) = vote.id.parse() else { return false };
    meeting.vote(id).election().tie().await.is_ok_and(|tie| tie.is_some())
}

/// Prints a vote, its result once it has one, and the next step.
pub(super) async fn print(client: &Client, meeting: &Meeting, vote: &full::MeetingVote, context: &Context) -> Result<()> {
    let handle = meeting.vote(client.parse_id(&vote.id)?);
    let mut vote = vote.clone();
    if vote.secret && vote.phase()? == Phase::Draft {
        // Only a hint, which an older server cannot give.
        vote.warning = handle.warning_before_call().await.ok().filter(|warning| !warning.is_empty());
    }
    if matches!(vote.phase()?, Phase::Draft | Phase::Open) {
        client.warn_of_counting_rules(handle.id(), &context.out).await;
    }
    let vote = &vote;
    let now = meeting.show_full().await?;
    let units = now.units;
    let succession = Succession::of(&now, vote);
    if vote.phase()? == Phase::Cancelled {
        warn_of_earlier_result(&now, vote, &context.out);
    }
    vote.missed_quorum.iter().for_each(|missed| context.out.warn(missed_quorum(missed)));
    if let Some(warning) = &vote.warning {
        warnings(warning).iter().for_each(|text| context.out.warn(text));
        if warning.by_head_helps {
            context.out.note(format!(
                "to give every member one vote instead: voting meetings by-head {} {}",
                meeting.id(),
                vote.id
            ));
        }
    }
    let status = partner::fetch_by_id(client, meeting.id(), &context.out).await;
    let status = status.as_ref();
    if !matches!(vote.phase()?, Phase::Tallied | Phase::Published) {
        if let Some(status) = status.filter(|_| vote.secret && vote.phase() != Ok(Phase::Cancelled)) {
            match partner::obstacle(status, &vote.id) {
                Some(obstacle) => context.out.warn(obstacle),
                None => context.out.note(format!("the partner, {}, is connected", status.partner.name)),
            }
        }
        let news = succession.filter(|_| vote.phase() == Ok(Phase::Open)).map(Succession::describe).unwrap_or_default();
        let next = if has_open_tie(meeting, vote).await {
            format!(
                "\nNext:\n  the count is waiting for a tie to be decided: voting meetings decide-tie {} {}\n",
                meeting.id(),
                vote.id
            )
        } else {
            next_steps(meeting, vote, status)
        };
        let text = || format!("{}{news}{next}", describe(&now, vote, units.scale()));
        return context.out.result(&WithUnits { shown: &Shown { vote, result: None, partner: status, succession }, units }, text);
    }
    let election = client.election(handle.id()).await?.election;
    let (result, text) = result::fetch(client, &election).await?;
    // The chair should not learn how members voted without asking for it.
    let is_held = vote.held.is_some() && vote.phase()? == Phase::Tallied;
    let text = if is_held {
        let why = revealed(&election);
        format!(
            "The result is held back.{why}\nTo look at the figures privately: voting meetings results {} {}\n",
            meeting.id(),
            vote.id
        )
    } else {
        text
    };
    if is_held && context.out.format() == Format::Json {
        context.out.warn(format!("only organisers see these figures.{}", revealed(&election)));
    }
    let shown = Shown { vote, result: Some(&result), partner: status, succession };
    let guard = status.map(|status| partner::describe(status, election.phase)).unwrap_or_default();
    context.out.result(&WithUnits { shown: &shown, units }, || {
        format!("{}\n{text}{guard}{}", describe(&now, vote, units.scale()), next_steps(meeting, vote, status))
    })?;
    // Only a hint: the result stands without it.
    if !is_held && handle.election().run_offs().await.is_ok_and(|offers| offers.iter().any(|offer| offer.run_off.is_none())) {
        context
            .out
            .note(format!("a run-off can settle what is still open: voting meetings repeat {} --keep top-two", meeting.id()));
    }
    Ok(())
}

/// Says what stands now that a further round is cancelled.
fn warn_of_earlier_result(meeting: &full::Meeting, cancelled: &full::MeetingVote, out: &Output) {
    let Some(item) = item_of(meeting, &cancelled.id) else { return };
    for outcome in item.outcomes.iter().filter(|outcome| outcome.round_of(&cancelled.id).is_some()) {
        let mut earlier = outcome.rounds.iter().take_while(|round| round.vote.as_ref() != Some(&cancelled.id));
        if earlier.any(|round| round.status == RoundStatus::Stands) {
            out.warn(format!("without this round, the earlier result of `{}` stands. {}", outcome.title, outcome.summary_in("en")));
        }
        for winner in outcome.winners.iter().filter(|winner| cancelled.withdrawals.iter().any(|gone| gone.name == winner.name)) {
            out.warn(format!("{} has withdrawn, but keeps that seat unless you repeat the vote", winner.name));
        }
    }
}

/// Prints a vote whose outcome was announced without its figures.
pub(super) async fn print_verdict(meeting: &Meeting, vote: &full::MeetingVote, context: &Context) -> Result<()> {
    let now = meeting.show_full().await?;
    let units = now.units;
    let verdicts = describe_verdicts(vote.verdicts.as_deref().unwrap_or_default());
    let shown = Shown { vote, result: None, partner: None, succession: Succession::of(&now, vote) };
    context.out.result(&WithUnits { shown: &shown, units }, || format!("{}\n{verdicts}", describe(&now, vote, units.scale())))
}

fn next_steps(meeting: &Meeting, vote: &full::MeetingVote, status: Option<&Status>) -> String {
    let (meeting, id) = (meeting.id(), &vote.id);
    let remedy = status.filter(|_| vote.secret).and_then(|status| Stop::of(&status.standing, id)).map(|stop| stop.remedy);
    // An alarm that may yet go away need not keep a vote from being held.
    let is_due = |remedy: &Remedy| match vote.phase() {
        Ok(Phase::Closed) => !matches!(vote.waiting_for, Some(VoteObstacle::Ballots)),
        Ok(phase) => phase < Phase::Closed && remedy.is_cancellation(),
        Err(_) => false,
    };
    if let Some(remedy) = remedy.filter(is_due) {
        return format!("\nNext:\n  {}\n", remedy.advice(Stopped::Vote { meeting: &meeting.to_string(), vote: id }));
    }
    let next = match (vote.phase(), vote.waiting_for) {
        (_, Some(VoteObstacle::Paper)) => format!("enter the paper ballots: voting paper status {id}"),
        (Ok(Phase::Closed), None | Some(VoteObstacle::Trustees)) if vote.secret && status.is_some() => {
            format!(
                "the count finishes by itself once the partner has done its part; then see the result: voting meetings results {meeting} {id}"
            )
        }
        (_, Some(VoteObstacle::Trustees)) => format!("each trustee: voting trustee decrypt {meeting} --key FILE"),
        (_, Some(VoteObstacle::Ballots)) => {
            format!("too few have voted to keep their votes secret: voting meetings cancel-vote {meeting} {id} --reason TEXT")
        }
        (Ok(Phase::Tallied), _) => format!(
            "announce only the outcome: voting meetings announce-vote {meeting} {id}\n  \
             or publish the figures: voting meetings publish-vote {meeting} {id}"
        ),
        (Ok(Phase::Published | Phase::Cancelled), _) => String::new(),
        (Ok(phase), _) if phase < Phase::Open || vote.ahead => format!("voting meetings open-vote {meeting} {id}"),
        _ => format!("voting meetings close-vote {meeting}"),
    };
    if next.is_empty() { next } else { format!("\nNext:\n  {next}\n") }
}

fn describe(meeting: &full::Meeting, vote: &full::MeetingVote, scale: Scale) -> String {
    let mut rows = vec![
        ("id", vote.id.clone()),
        ("vote", format!("{} ({})", vote.title, kind_of(meeting, vote))),
        ("phase", stage_of(meeting, vote)),
    ];
    rows.extend(vote.cancel_reason.clone().map(|reason| ("reason", reason)));
    rows.extend(vote.withdrawals.iter().map(|withdrawal| ("left out", format!("{}: {}", withdrawal.name, withdrawal.reason))));
    rows.extend(vote.audience.clone().map(|name| ("limited to", name)));
    rows.extend(vote.entitled.map(|entitled| ("entitled", describe_members(entitled, scale))));
    // This is the meeting's quorum. "None required" would be false of a question that has its own.
    if let Some(quorum) = vote.quorum
        && (quorum.needed.voters > 0 || quorum.needed.weight > 0)
    {
        rows.push(("quorum", describe_quorum(quorum, scale)));
    }
    rows.extend(turnout(vote).map(|voted| ("voted", voted)));
    fields(&rows)
}
