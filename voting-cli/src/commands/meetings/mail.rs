//! `voting meetings mail`: mails the notice or the results, and shows how far the mailings have come.

use serde_json::{Value, json};
use voting_client::api::full::MailingModel;
use voting_client::api::{ElectionNews, MailKind, MeetingNews};
use voting_client::office::Meeting;
use voting_core::election::Phase;

use super::MeetingArg;
use crate::consent::Consent;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::journey;
use crate::local_time::format_field;
use crate::output::{pluralize, table};

/// Mail the notice or the results to all members, or show what has been mailed (organisers).
///
/// The server sends the mails in the background, each in the member's language. Every run with --notice or --results starts another
/// mailing. `voting voters invite` and `voting voters mail-result` send the same, but write to nobody twice.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting meetings mail \"Annual Meeting\" --notice
  voting meetings mail \"Annual Meeting\" --results
  voting meetings mail \"Annual Meeting\"")]
pub(super) struct Args {
    #[command(flatten)]
    which: MeetingArg,
    /// Mail the notice, with the calendar entry and each member's link, once the meeting is announced
    #[arg(long)]
    notice: bool,
    /// Mail what was decided, once the meeting is closed
    #[arg(long, conflicts_with = "notice")]
    results: bool,
    #[command(flatten)]
    consent: Consent,
}

pub(super) async fn run(args: &Args, context: &Context) -> Result<()> {
    let meeting = args.which.managed(&context.client()?).await?;
    if !args.notice && !args.results {
        let all = meeting.roll().mailings().await?.mailings;
        return context.out.result(&all.iter().map(to_json).collect::<Vec<_>>(), || describe(&all));
    }
    if args.results {
        journey::warn_of_held_results(&meeting.roll(), true, &context.out).await;
    }
    let what = if args.notice { "the notice" } else { "the results" };
    if args.consent.needs_prompt(&context.out) {
        let question = format!("Mail {what} of `{}` to all its members?", meeting.show_full().await?.title);
        args.consent.confirm(&context.out, &question, "nothing was sent")?;
    }
    let started = if args.notice { meeting.mail_notice().await } else { meeting.mail_results().await };
    let mailing = match started {
        Ok(mailing) => mailing,
        Err(error) => return Err(explain(error.into(), &meeting, args.notice).await),
    };
    context.out.result(&to_json(&mailing), || {
        let members = pluralize(mailing.counts.voters, "member", "members");
        format!(
            "The server is mailing {what}. The roll has {members}.\nTo see who is reached: voting meetings mail {}",
            meeting.id()
        )
    })
}

/// Names the step that must come first, if a mailing was refused as too early.
async fn explain(error: CliError, meeting: &Meeting, is_notice: bool) -> CliError {
    let (needed, step, state) =
        if is_notice { (Phase::Scheduled, "announce", "announced") } else { (Phase::Closed, "close", "closed") };
    let Ok(shown) = meeting.show_full().await else { return error };
    if error.code.as_deref() != Some("wrong_phase") || !shown.phase().is_ok_and(|phase| phase < needed) {
        return error;
    }
    let next = format!("{step} it first: voting meetings {step} {}", shown.id);
    CliError { what: format!("`{}` has not been {state} yet", shown.title), next, ..error }
}

/// The API's model of a mailing can only be read.
fn to_json(mailing: &MailingModel) -> Value {
    let MailingModel { number, kind, news, state, by, created_at, counts, trouble, .. } = mailing;
    let counts = json!({
        "voters": counts.voters, "sent": counts.sent, "refused": counts.refused, "waiting": counts.waiting,
        "no_address": counts.no_address, "undeliverable": counts.undeliverable, "voted": counts.voted, "others": counts.others,
    });
    json!({
        "number": number, "kind": kind, "news": news, "state": state, "by": by, "created_at": created_at,
        "counts": counts, "trouble": trouble,
    })
}

fn describe(mailings: &[MailingModel]) -> String {
    if mailings.is_empty() {
        return "Nothing has been mailed.".to_owned();
    }
    let rows = mailings.iter().map(|mailing| {
        let about = match (mailing.kind, mailing.news) {
            _ if mailing.tells == Some(ElectionNews::Cancelled) => "cancellation",
            _ if mailing.tells.is_some() => "correction",
            (_, Some(MeetingNews::Adjourned)) => "adjournment",
            (_, Some(_)) => "new time or place",
            (MailKind::Invitation, None) => "notice",
            (MailKind::Reminder, None) => "reminder",
            (MailKind::Correction, None) => "new links",
            (MailKind::Result, None) => "results",
        };
        let counts = &mailing.counts;
        [
            about.to_owned(),
            format_field(Some(mailing.created_at.as_str())),
            mailing.trouble.as_ref().map_or_else(|| mailing.state.clone(), |trouble| format!("{}: {trouble}", mailing.state)),
            counts.sent.to_string(),
            counts.waiting.to_string(),
            counts.no_address.to_string(),
            (counts.refused + counts.undeliverable).to_string(),
        ]
    });
    table(["mailing", "started", "state", "sent", "waiting", "no address", "failed"], rows)
}
