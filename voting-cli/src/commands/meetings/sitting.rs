//! `voting meetings open`, `adjourn` and `close`: the beginning and the end of a sitting.

use voting_client::api::NewAdjournment;
use voting_client::api::full::Meeting;
use voting_core::Timestamp;
use voting_core::election::Phase;

use super::groups::warn_of_proxy_risks;
use super::shown_vote::has_open_tie;
use super::{MeetingArg, StepArgs};
use crate::consent::Consent;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::local_time::{format_relative, parse_time};
use crate::output::Output;
use crate::session::now;

/// Adjourn a meeting, or move the date of an adjourned one (organisers).
///
/// Everybody is checked out. Links, proxies and early ballots stay valid, and `voting meetings open` resumes the meeting. Members
/// who were invited by mail are told. If the quorum was not met, that of the second call applies from then on, if there is one.
/// The second call cannot begin before its time.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting meetings adjourn \"Annual Meeting\" --starts 2040-05-15T17:00:00Z --place \"Boathouse\"
  voting meetings adjourn \"Annual Meeting\" --starts +30m --no-mail")]
pub(super) struct AdjournArgs {
    #[command(flatten)]
    which: MeetingArg,
    /// When the meeting is to go on
    #[arg(long = "starts", alias = "to", value_name = "TIME", value_parser = parse_time)]
    to: Timestamp,
    /// Where, if that is another place
    #[arg(long, value_name = "TEXT")]
    place: Option<String>,
    /// Do not mail the members
    #[arg(long)]
    no_mail: bool,
    #[command(flatten)]
    consent: Consent,
}

/// Closes a meeting, after a warning for each vote whose count is waiting for a tie to be decided.
pub(super) async fn close(args: &StepArgs, context: &Context) -> Result<Meeting> {
    let meeting = args.which.managed(&context.client()?).await?;
    // A program token may run a meeting that it may not read.
    let shown = meeting.show_full().await.ok();
    if let Some(shown) = &shown {
        super::early::warn_of_unused(shown, &context.out);
        warn_of_lost_casting_votes(shown, &context.out);
    }
    let votes = shown.map(|shown| shown.votes).unwrap_or_default();
    for vote in &votes {
        if has_open_tie(&meeting, vote).await {
            let command = format!("voting meetings decide-tie {} {}", meeting.id(), vote.id);
            context.out.warn(format!("a vote has no result until its tie is decided: {command}"));
        }
    }
    args.confirm(&meeting, "Close", "No further vote can be held.", context).await?;
    Ok(meeting.close_full().await?)
}

fn warn_of_lost_casting_votes(meeting: &Meeting, out: &Output) {
    if meeting.rules.and_then(|rules| rules.casting_vote) != Some(true) {
        return;
    }
    let consequence = "no casting vote can be given once the meeting is closed";
    for item in meeting.agenda.iter().filter(|item| !item.ties.is_empty()) {
        out.warn(format!("`{}` is tied, and {consequence}", item.title));
    }
    for vote in &meeting.votes {
        if vote.phase() == Ok(Phase::Closed) || (vote.held.is_some() && vote.verdicts.is_none()) {
            out.warn(format!("the result of `{}` is not known yet: if it is a tie, {consequence}", vote.title));
        }
    }
}

/// A program token may run a meeting that it may not read, and is then not warned.
pub(super) async fn warn_of_draft(meeting: &voting_client::office::Meeting, out: &Output) {
    let roll = meeting.roll();
    if let Ok(shown) = roll.show().await {
        crate::earlier_labels::warn(&roll, shown.election.phase, out).await;
        for difference in &shown.election.full.differences {
            out.warn(&difference.message);
        }
    }
}

/// Opens or resumes a meeting. Being early is only a warning in a script, which may be older than that check.
pub(super) async fn open(args: &StepArgs, context: &Context) -> Result<Meeting> {
    let client = context.client()?;
    let meeting = args.which.managed(&client).await?;
    client.warn_of_counting_rules(meeting.id(), &context.out).await;
    warn_of_draft(&meeting, &context.out).await;
    // A program token may run a meeting that it may not read.
    let shown = meeting.show_full().await;
    let is_adjourned = shown.as_ref().is_ok_and(Meeting::is_adjourned);
    if let Some(warning) = shown.as_ref().ok().and_then(too_early) {
        context.out.warn(warning);
    }
    if shown.as_ref().is_ok_and(|shown| shown.phase() == Ok(Phase::Draft)) {
        warn_of_proxy_risks(&meeting, None, &context.out).await;
        crate::link_advice::warn_of_addresses(&meeting.roll(), &context.out).await;
    }
    if args.consent.needs_prompt(&context.out) {
        let shown = shown?;
        let question = if shown.is_adjourned() {
            format!("Resume `{}` now? Members must check in again.", shown.title)
        } else {
            format!("Open `{}`? Votes added later are recorded as coming from the floor.", shown.title)
        };
        args.consent.confirm(&context.out, &question, "the meeting stays as it is")?;
    }
    match meeting.open_now().await.map_err(CliError::from) {
        Err(error) if is_adjourned && error.has_code("too_early") => {
            Err(CliError { next: format!("to change the time: voting meetings adjourn {} --starts TIME", meeting.id()), ..error })
        }
        outcome => outcome,
    }
}

fn too_early(meeting: &Meeting) -> Option<String> {
    let is_waiting = meeting.is_adjourned() || meeting.phase().is_ok_and(|phase| phase < Phase::Open);
    let start = meeting.starts_at.as_deref()?.parse::<Timestamp>().ok()?;
    let verb = if meeting.is_adjourned() { "go on" } else { "begin" };
    (is_waiting && meeting.is_long_before_start(now()))
        .then(|| format!("`{}` is not due to {verb} until {}", meeting.title, format_relative(start)))
}

pub(super) async fn adjourn(args: AdjournArgs, context: &Context) -> Result<Meeting> {
    let meeting = args.which.managed(&context.client()?).await?;
    if args.consent.needs_prompt(&context.out) {
        let title = meeting.show_full().await?.title;
        let mail = if args.no_mail { "" } else { ", and invited members get a mail" };
        let question = format!("Adjourn `{title}` until {}? Everybody is checked out{mail}.", format_relative(args.to));
        args.consent.confirm(&context.out, &question, "the meeting stays as it is")?;
    }
    let mut new = NewAdjournment::new(args.to);
    new.place = args.place;
    new.tell_members = args.no_mail.then_some(false);
    Ok(meeting.adjourn(&new).await?)
}
