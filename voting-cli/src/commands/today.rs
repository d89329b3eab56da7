//! `voting today`: what needs an organiser.

use voting_gateway::api::{Today, TodayItem, TodayKind};

use crate::context::Context;
use crate::exit::Result;
use crate::output::table;

/// Show what needs you, the most urgent first, and what is under way (organisers).
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting today
  voting today --output json | jq -r '.needs[].kind'")]
pub(crate) struct Args {}

pub(crate) async fn run(_: Args, context: &Context) -> Result<()> {
    let today = context.client()?.office().today().await?;
    context.out.result(&today, || describe(&today))
}

fn describe(today: &Today) -> String {
    let list = |heading: &str, items: &[TodayItem]| {
        let rows = items.iter().map(|item| {
            let id: String = item.election_id.as_deref().unwrap_or_default().chars().take(8).collect();
            [sentence(item), item.title.clone().unwrap_or_default(), id]
        });
        table([heading, "title", "id"], rows)
    };
    let needs = if today.needs.is_empty() { "Nothing needs you today.".to_owned() } else { list("needs you", &today.needs) };
    if today.under_way.is_empty() { needs } else { format!("{needs}\n\n{}", list("under way", &today.under_way)) }
}

fn sentence(item: &TodayItem) -> String {
    let count = item.count.unwrap_or_default();
    let with_count = |text: &str| format!("{text} ({count})");
    let with_time = |text: &str, word: &str| item.at.as_ref().map_or_else(|| text.to_owned(), |at| format!("{text}, {word} {at}"));
    match item.kind {
        TodayKind::ServerTrouble => format!("Check the server's {}", item.trouble.as_deref().unwrap_or("state")),
        TodayKind::MeetingInSession => "The meeting is in session".to_owned(),
        TodayKind::ApproveLateVoters => with_count("Answer requests to add voters"),
        TodayKind::ApproveWithdrawal => with_count("Answer requests to withdraw a candidate"),
        TodayKind::MailStuck => "Emails are not going out".to_owned(),
        TodayKind::CloseVoting => "Close voting".to_owned(),
        TodayKind::CountPaper => "Count the paper ballots".to_owned(),
        TodayKind::CountVotes => "Certify the count".to_owned(),
        TodayKind::HeldResult => "Review a result that would reveal how people voted".to_owned(),
        TodayKind::PublishResult => "Publish the result".to_owned(),
        TodayKind::MeetingSoon => with_time("Get ready for the meeting", "planned for"),
        TodayKind::Invite => with_count("Email the invitations"),
        TodayKind::MailBounced => with_count("Check the addresses that bounced"),
        TodayKind::PrintLetters => with_count("Print the letters"),
        TodayKind::OpenVoting => "Open voting".to_owned(),
        TodayKind::DecideNominations => with_count("Decide on nominations"),
        TodayKind::CloseNominations => "The deadline has passed: close the nominations".to_owned(),
        TodayKind::TrusteesAwaited => "Remind the trustees".to_owned(),
        TodayKind::Announce => "The key is ready: announce it".to_owned(),
        TodayKind::MailResult => "Email the result".to_owned(),
        TodayKind::ErasureDue => with_time("Personal data will be erased", "at"),
        TodayKind::Voting => {
            with_time(&format!("{count} of {} have voted online", item.roll_size.unwrap_or_default()), "open until")
        }
        TodayKind::Counting => "Being counted".to_owned(),
        TodayKind::Announced => with_time("Announced", "begins"),
        TodayKind::Draft => "Draft".to_owned(),
        _ => "Update this program to see what this is".to_owned(),
    }
}
