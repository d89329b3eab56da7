//! `voting meetings check-in` and `check-out`.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{BuildHasher as _, RandomState};

use voting_client::api::Presence;
use voting_client::api::full::MeetingMember;
use voting_client::naming::is_same_title;
use voting_client::office::Meeting;

use super::MeetingArg;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::meeting::resolve_meeting;
use crate::member::{by_link, describe_standing, holder_of, refuse_link, warn_of_proxies};
use crate::output::table;

#[derive(Debug, clap::Args)]
pub(super) struct Args {
    /// Your link, in single quotes; or the meeting: its title, its id, or a prefix of either
    #[arg(value_name = "MEETING")]
    meeting: String,
    /// The members, by number, email address or a name that fits only one, or a representative's label (organisers and helpers) [default: yourself]
    #[arg(value_name = "MEMBER")]
    members: Vec<String>,
}

/// The direction in which a member passes the door.
#[derive(Debug, Clone, Copy)]
pub(super) enum Way {
    In,
    Out,
}

pub(super) async fn run(args: &Args, way: Way, context: &Context) -> Result<()> {
    if args.members.is_empty() {
        let member = match by_link(&args.meeting, context).await? {
            Some(member) => member,
            None => {
                let client = context.client()?;
                client.user()?;
                client.voter(resolve_meeting(&client, &args.meeting).await?)?
            }
        };
        let standing = match way {
            Way::In => member.check_in_full().await?,
            Way::Out => member.check_out_full().await?,
        };
        context.out.result(&standing, || describe_standing(&standing, true))?;
        warn_of_proxies(&standing.warnings, context);
        return Ok(());
    }
    refuse_link(&args.meeting)?;
    let meeting = MeetingArg { meeting: args.meeting.clone() }.managed(&context.client()?).await?;
    let mut named = Vec::new();
    for typed in &args.members {
        named.push(label_of(&meeting, typed).await?);
    }
    // The ledger shows the order of the steps, and that of a list would name the members.
    let (mut shuffled, lot): (Vec<_>, _) = (named.iter().enumerate().collect(), RandomState::new());
    // Unknown names go first, so that the server refuses a typo before anybody is recorded. Not everybody may list a long roll.
    let roll = if args.members.len() > 1 { everybody(&meeting).await.unwrap_or_default() } else { Vec::new() };
    let known: BTreeSet<&str> = roll.iter().map(|member| member.label.as_str()).collect();
    let is_known = |label: &str| known.contains(label.trim()) || known.contains(label.trim().to_lowercase().as_str());
    shuffled.sort_by_cached_key(|(at, label)| (is_known(label.as_str()), lot.hash_one(at)));
    let mut recorded: BTreeMap<usize, MeetingMember> = BTreeMap::new();
    for (at, label) in shuffled {
        let member = match way {
            Way::In => meeting.check_in_full(label).await,
            Way::Out => meeting.check_out_full(label).await,
        };
        let member = member.map_err(CliError::from).map_err(|error| {
            let labels: Vec<_> = recorded.values().map(|it| it.label.as_str()).collect();
            let others = if labels.is_empty() { "nobody".to_owned() } else { labels.join(", ") };
            let left = args.members.iter().enumerate().filter(|(place, _)| *place != at && !recorded.contains_key(place));
            let left: Vec<_> = left.map(|(_, name)| name.as_str()).collect();
            let left = if left.is_empty() { String::new() } else { format!("; not recorded: {}", left.join(", ")) };
            let so_far = if args.members.len() > 1 { format!(" (recorded so far: {others}{left})") } else { String::new() };
            CliError { what: format!("{label}: {}{so_far}", error.what), ..error }
        })?;
        recorded.insert(at, member);
    }
    let members: Vec<_> = recorded.into_values().collect();
    context.out.result(&members, || members_table(&members))?;
    members.iter().for_each(|member| warn_of_proxies(&member.warnings, context));
    Ok(())
}

/// Returns the label of the one person who has this name, or these words in their name. Anything else is left to the server.
async fn label_of(meeting: &Meeting, typed: &str) -> Result<String> {
    if typed.contains('@') || !typed.contains(char::is_alphabetic) {
        return Ok(typed.to_owned());
    }
    let Ok(list) = meeting.attendance(Some(typed)).await else { return Ok(typed.to_owned()) };
    let found: Vec<MeetingMember> = list.members.into_iter().chain(list.representatives).collect();
    if found.iter().any(|member| is_same_title(typed, &member.label)) {
        return Ok(typed.to_owned());
    }
    let has_words = |name: &str| typed.split_whitespace().all(|word| name.split_whitespace().any(|part| is_same_title(word, part)));
    let fitting: Vec<&MeetingMember> = found.iter().filter(|member| has_words(&member.name)).collect();
    match fitting.as_slice() {
        [] => Ok(typed.to_owned()),
        [only] => Ok(only.label.clone()),
        several => {
            let all: Vec<String> = several.iter().map(|member| format!("{} ({})", member.label, member.name)).collect();
            let next = format!("nobody was recorded; name one of: {}", all.join(", "));
            Err(CliError::usage(format!("`{typed}` fits {} people", several.len()), next))
        }
    }
}

/// Lists the members, and then the representatives who are not members.
pub(super) async fn everybody(meeting: &Meeting) -> Result<Vec<MeetingMember>> {
    let list = meeting.attendance(None).await?;
    Ok(list.members.into_iter().chain(list.representatives).collect())
}

pub(super) fn members_table(members: &[MeetingMember]) -> String {
    let rows = members.iter().map(|member| {
        let status = match member.status {
            Presence::Present => "present",
            Presence::Represented => "represented",
            Presence::Absent => "absent",
        };
        let role = if member.representative == Some(true) { " (not a member)" } else { "" };
        [member.label.clone(), format!("{}{role}", member.name), status.to_owned(), holder_of(member), member.holds.to_string()]
    });
    table(["member", "name", "attendance", "proxy held by", "holds"], rows)
}
