//! `voting today`: what needs an organiser.

use voting_core::ElectionId;
use voting_gateway::api::{Today, TodayItem, TodayKind};
use voting_gateway::{Stop, Stopped};

use crate::client::Client;
use crate::context::Context;
use crate::exit::Result;
use crate::local_time::localize_times;
use crate::output::table;
use crate::partner::describe_alarm;

/// Show what needs you, the most urgent first, and what is under way (organisers).
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting today
  voting today --output json | jq -r '.needs[].kind'")]
pub(crate) struct Args {}

pub(crate) async fn run(_: Args, context: &Context) -> Result<()> {
    let client = context.client()?;
    let today = client.office().today().await?;
    let mut lines: Vec<_> = today.needs.iter().filter_map(|item| item.detail.clone()).collect();
    // An administrator hears of a single loss twice: as a trouble, and with its election.
    lines.dedup();
    lines.extend(ways_out(&client, &today).await);
    let advice: String = lines.iter().map(|line| format!("\n\n{line}")).collect();
    context.out.result(&today, || describe(&today, &format!("{}/app/admin", client.address())) + &advice)
}

/// Says what must be done about each election whose partner has stopped.
async fn ways_out(client: &Client, today: &Today) -> Vec<String> {
    let mut lines = Vec::new();
    for item in today.needs.iter().filter(|item| item.kind == TodayKind::PartnerStopped) {
        let (Some(id), Some(title)) = (item.election_id.as_deref(), &item.title) else { continue };
        let Ok(election) = id.parse::<ElectionId>() else { continue };
        // Only a hint: the list stands without it.
        let Ok(Some(status)) = client.election_partner(election).await else { continue };
        let Some(Stop { alarm, remedy }) = Stop::anywhere(&status.standing) else { continue };
        // The partner names the vote, and the command will be pasted into a shell.
        let stopped = match alarm.vote.as_deref().filter(|vote| vote.parse::<ElectionId>().is_ok()) {
            Some(vote) => Stopped::Vote { meeting: id, vote },
            None if item.meeting => Stopped::Meeting(id),
            None => Stopped::Election(id),
        };
        let alarm = describe_alarm(alarm, &client.alarmed_votes(&status.standing).await);
        lines.push(format!("`{title}`: {alarm}\n next: {}", remedy.advice(stopped)));
    }
    lines
}

/// `home` is the address of the page Today.
fn describe(today: &Today, home: &str) -> String {
    let list = |heading: &str, items: &[TodayItem]| {
        let rows = items.iter().map(|item| {
            let id: String = item.election_id.as_deref().unwrap_or_default().chars().take(8).collect();
            let place = command(item, &id).unwrap_or_else(|| page(item, home));
            [localize_times(&sentence(item)), item.title.clone().unwrap_or_default(), id, place]
        });
        table([heading, "title", "id", "where"], rows)
    };
    let needs = if today.needs.is_empty() { "Nothing needs you today.".to_owned() } else { list("needs you", &today.needs) };
    if today.under_way.is_empty() { needs } else { format!("{needs}\n\n{}", list("under way", &today.under_way)) }
}

/// Returns the command that deals with an item of the election `id`, if there is one.
fn command(item: &TodayItem, id: &str) -> Option<String> {
    let words = match item.kind {
        TodayKind::DecideNominations | TodayKind::Nominations => "nominations show",
        TodayKind::CloseNominations => "nominations close",
        TodayKind::Invite => "voters invite",
        TodayKind::MailBounced => return Some(format!("voting voters list {id} --bounced")),
        TodayKind::MailResult => "voters mail-result",
        TodayKind::PrintLetters => "voters letters",
        TodayKind::ServerTrouble if matches!(item.trouble.as_deref(), Some("partner" | "guarding")) => {
            return Some("voting partner list".to_owned());
        }
        TodayKind::ServerTrouble if item.trouble.as_deref() == Some("outdated") => return Some("voting repair".to_owned()),
        TodayKind::Outdated => return Some("voting repair".to_owned()),
        _ if item.meeting => return None,
        TodayKind::PartnerStopped | TodayKind::PartnerAwaited => "elections show",
        TodayKind::ApproveLateVoters => "voters late",
        TodayKind::ApproveWithdrawal => "elections withdraw",
        TodayKind::ApproveStrike => "voters strike",
        TodayKind::FinalRoll => "elections final-roll",
        TodayKind::DecideTie => "elections decide-tie",
        TodayKind::CloseVoting | TodayKind::CountVotes => "elections close",
        TodayKind::CountPaper => "paper status",
        TodayKind::HeldResult => "elections results",
        TodayKind::PublishResult => "elections publish-result",
        TodayKind::OpenVoting => "elections open",
        TodayKind::Announce => "elections announce",
        TodayKind::Voting | TodayKind::Counting | TodayKind::Announced | TodayKind::Draft => "elections show",
        _ => return None,
    };
    Some(format!("voting {words} {id}"))
}

/// Returns the address of the page that deals with an item. The page Today leads to all of a meeting's.
fn page(item: &TodayItem, home: &str) -> String {
    let Some(id) = item.election_id.as_ref().filter(|_| !item.meeting) else { return home.to_owned() };
    let tab = match item.kind {
        TodayKind::MailStuck => "/mail",
        TodayKind::ErasureDue => "/result",
        _ => "",
    };
    format!("{home}/{id}{tab}")
}

fn sentence(item: &TodayItem) -> String {
    let count = item.count.unwrap_or_default();
    let with_count = |text: &str| format!("{text} ({count})");
    let with_time = |text: &str, word: &str| item.at.as_ref().map_or_else(|| text.to_owned(), |at| format!("{text}, {word} {at}"));
    match item.kind {
        TodayKind::ServerTrouble => match item.trouble.as_deref() {
            Some("partner") => "The partner cannot do its part".to_owned(),
            Some("guarding") => "This server cannot do its part as a partner".to_owned(),
            Some("backup") => "The server cannot make backups".to_owned(),
            Some("old-backups") => "Old backups still hold erased data".to_owned(),
            Some("redis") => "Redis needs attention".to_owned(),
            Some("outdated") => "The server has lost recent changes".to_owned(),
            trouble => format!("Check the server's {}", trouble.unwrap_or("state")),
        },
        TodayKind::Outdated => "Recover lost changes".to_owned(),
        TodayKind::MeetingInSession => "The meeting is in session".to_owned(),
        TodayKind::ApproveLateVoters => with_count("Answer requests to add voters"),
        TodayKind::ApproveWithdrawal => with_count("Answer requests to withdraw a candidate"),
        TodayKind::ApproveStrike => with_count("Answer requests to strike voters"),
        TodayKind::FinalRoll => "Declare the roll final, so that the count can begin".to_owned(),
        TodayKind::DecideTie => "The count is waiting for a tie to be decided".to_owned(),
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
        TodayKind::PartnerStopped => "The partner has raised an alarm, and counts nothing while it stands".to_owned(),
        TodayKind::TooFewPeople => "One question needs a third person to vote, or the partner will raise an alarm".to_owned(),
        TodayKind::PartnerAwaited => "The count is waiting for the partner".to_owned(),
        TodayKind::TrusteesAwaited => "Remind the trustees".to_owned(),
        TodayKind::Announce => "The key is ready: announce it".to_owned(),
        TodayKind::MailResult => "Email the result".to_owned(),
        TodayKind::ErasureDue => with_time("Personal data will be erased", "at"),
        TodayKind::Voting => {
            with_time(&format!("{count} of {} have voted online", item.roll_size.unwrap_or_default()), "open until")
        }
        TodayKind::Counting => "Being counted".to_owned(),
        TodayKind::Announced => with_time("Announced", "begins"),
        TodayKind::Nominations => with_time("Nominations are open", "until"),
        TodayKind::Draft => "Draft".to_owned(),
        _ => "Update this program to see what this is".to_owned(),
    }
}
